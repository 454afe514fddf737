parts:
  - of: oracle-clusterware-guide.switch
    rules:
      - {uses: crossover-interconnect, caps: not-supported, failed: The interconnect has no switch., fix: Connect the nodes by a switch.}
  - of: oracle-clusterware-guide.two-interfaces
    rules:
      - uses: no-private-interconnect
        caps: not-supported
        failed: The nodes have no network interface for a private interconnect.
        fix: Give each node a second interface.
      - {uses: single-nic, caps: not-supported, failed: The nodes of RAC have only one network interface., fix: Give each node a second interface.}
  - of: oracle-clusterware-guide.shared-storage
    rules:
      - uses: cluster-without-shared-disks
        caps: not-supported
        failed: The nodes of RAC share no storage.
        fix: Connect every node to a SAN or a certified NFS filer.
      - {uses: san}
      - {uses: iscsi}
  - of: oracle-grid-storage.no-raw-devices
    rules:
      - {uses: raw-devices-under-asm}
      - {uses: raw-devices, caps: not-supported, failed: Files lie directly on raw or block devices., fix: Put the devices under ASM.}
  - of: oracle-grid-19c.storage
    rules:
      - uses: voting-files-on-file-system
        caps: not-supported
        failed: Voting files or OCR lie on ACFS, OCFS2 or a local file system.
        fix: Put them on ASM, or on NFS of a certified filer.
      - {uses: asm}
      - {uses: data-files-on-cluster-file-system}
      - {uses: nfs, provided: the filer is certified}
  - of: oracle-grid-19c.bonding
    rules:
      - {uses: nic-teaming}
      - {uses: haip}
  - of: oracle-extended-clusters.sites
    rules:
      - {uses: oracle-extended-cluster}
  - of: oracle-grid-servers.different-hardware
    rules:
      - {uses: different-hardware}
  - of: oracle-seha.available
    rules:
      # The version 19 names no Release Update.
      - uses: oracle-seha
        applies: {not: {workload.version: {at_least: "19.1", below: "19.7"}}}
        provided: it has Release Update 19.7 or later
