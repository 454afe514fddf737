# Systems on x86-64, for 19c and 21c; a row without a release is for both. Minimum kernels and service packs are not evaluated.
matrix: oracle-grid-19c.systems
document: oracle-grid-19c
section: Operating System Checklist; tables 4-1 to 4-8
words: "[the distributions that the guide lists as supported]"
unlisted: unknown
unlisted_why: Oracle certifies systems after a guide is published; look up the combination under Certifications in My Oracle Support.
columns: [workload.release, nodes.os.release, nodes.os.minor_release, workload.version, workload.cumulative_update]
rows:
  - {id: 19c, workload.release: oracle-database-19c, nodes.os.release: [oracle-linux-8, rhel-8, sles-12]}
  - {id: sles-15, nodes.os.release: sles-15}
  - {id: oracle-linux-7, nodes.os.release: oracle-linux-7, nodes.os.minor_release: {at_least: 4}}
  # The minimum minor release of RHEL 7 was read in the guide of the client (19/lacli).
  - {id: 19c-on-rhel-7, workload.release: oracle-database-19c, nodes.os.release: rhel-7, nodes.os.minor_release: {at_least: 5}}
  - {id: 19c-on-9, workload.release: oracle-database-19c, nodes.os.release: [oracle-linux-9, rhel-9], workload.version: {at_least: "19.19"}}
  # The version 19.0.0.0 does not show the release update.
  - {id: 19c-updated-on-9, workload.release: oracle-database-19c, nodes.os.release: [oracle-linux-9, rhel-9], workload.version: {below: "19.1"}}
  - {id: 19c-not-updated-on-9, nodes.os.release: [oracle-linux-9, rhel-9], workload.version: {below: "19.1"}, workload.cumulative_update: {below: 19}, listed: false}
  # The guide for Windows (19/cwwin), Identifying Software Requirements; it names more.
  - {id: 19c-on-windows, workload.release: oracle-database-19c, nodes.os.release: [windows-server-2022, windows-server-2025]}
  # Database Installation Guide of 21c (21/ladbi), Operating System Checklist.
  - {id: from-8.2, nodes.os.release: [oracle-linux-8, rhel-8], nodes.os.minor_release: {at_least: 2}}
  # The guide for Windows (21/cwwin), Identifying Software Requirements.
  - {id: 21c-on-windows, nodes.os.release: windows-server-2022, workload.version: {at_least: "21.4"}}
  - {id: 21c-updated-on-windows, nodes.os.release: windows-server-2022, workload.version: "21"}
  - {id: 21c-not-updated-on-windows, workload.release: oracle-database-21c, nodes.os.release: windows-server-2022, workload.version: "21", workload.cumulative_update: {below: 4}, listed: false}
  - {id: 21.3-on-windows, workload.release: oracle-database-21c, nodes.os.release: windows-server-2022, workload.version: "21.3", listed: false}
