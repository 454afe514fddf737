# The minimum minor releases are those of the client's guide (26/lacli), which names the same packages for the server.
matrix: oracle-26ai-downloads.systems
document: oracle-26ai-downloads
section: Oracle AI Database 26ai (23.26.1) for Linux x86-64 (RPM)
words: Download the preinstallation RPM for OL8, or for OL9
unlisted: unknown
unlisted_why: The page is not a list of certified systems; look up the combination under Certifications in My Oracle Support.
columns: [nodes.os.release, nodes.os.minor_release]
rows:
  - {id: oracle-linux-8, nodes.os.release: oracle-linux-8, nodes.os.minor_release: {at_least: 6}}
  - {id: oracle-linux-9, nodes.os.release: oracle-linux-9, nodes.os.minor_release: {at_least: 2}}
  # "Database and System Requirements for Oracle Machine Learning for SQL" (machine-learning/omlad) lists them under the database 26ai.
  - {id: rhel-8, nodes.os.release: rhel-8, nodes.os.minor_release: {at_least: 6}}
  - {id: rhel-9, nodes.os.release: rhel-9, nodes.os.minor_release: {at_least: 2}}
