document: booting-from-san

applies: {all: [{workload.product: [file-server, hyper-v, other]}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: booting-from-san.by-its-vendor
    kind: statement
    says: Windows Server may boot from a SAN if the SAN vendor supports it.
    section: More information
    words: Microsoft supports booting from a Storage Area Network (SAN)
    stance: allowed
    asked:
      - boot from SAN Windows cluster
      - Can failover cluster nodes boot from a Fibre Channel or iSCSI LUN?
      - Our UCS blades are diskless, does Microsoft support the OS on the array?
      - May the Windows Server system drive live on external storage?
