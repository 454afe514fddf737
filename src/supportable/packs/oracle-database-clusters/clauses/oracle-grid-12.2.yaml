document: oracle-grid-12.2

applies: {workload.release: oracle-database-12.2}

clauses:
  - id: oracle-grid-12.2.system
    kind: statement
    says: The 12.2 installation guide lists Oracle Linux and RHEL 6 to 8 (8 starting with 8.2), and SLES 12 and 15.
    section: List of Tables, chapter 4
    words: Minimum Operating System Requirements
    applies: {every: {nodes: {any: [{nodes.os.release: [oracle-linux-6, oracle-linux-7, rhel-6, rhel-7, sles-12, sles-15]}, {nodes.os.release: [oracle-linux-8, rhel-8], nodes.os.minor_release: {at_least: 2}}]}}}
    answers: [product-on-system]
    asked:
      - Oracle 12cR2 supported Linux versions
      - Can I install Oracle 12.2 on Red Hat 8?
      - We must move a 12.2.0.1 RAC to new servers, which distributions are listed?
      - Does Grid Infrastructure 12c Release 2 run on SUSE 15 or OEL 7?
