matrix: sql-linux-serviceguard.distributions
document: sql-linux-serviceguard
section: Install SQL Server
words: "[steps for RHEL and for SLES]"
unlisted: unknown
unlisted_why: The tutorial leaves the list to HPE, and has no steps for other systems; releases after its date are excluded.
columns: [nodes.os.release]
rows:
  - {id: with-steps, nodes.os.release: [rhel-7, rhel-8, rhel-9, sles-12, sles-15]}
