document: cluster-migration-paths

clauses:
  - id: cluster-migration-paths.no-print-spooler
    kind: statement
    says: In Windows Server 2012 and 2012 R2 the print spooler is not a clustered resource; a print server is made highly available as a virtual machine.
    section: Cluster roles that cannot be migrated
    words: the print spooler is no longer a clustered resource
    applies: {all: [{workload.product: print-server}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}]}
    asked:
      - clustered print spooler on 2012 R2
      - Can I migrate a 2008 R2 print cluster to Windows Server 2012?
      - The print server role is missing from the High Availability Wizard, what replaces it?
      - How do I make Windows printing highly available?
