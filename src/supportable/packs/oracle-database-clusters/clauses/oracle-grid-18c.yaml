document: oracle-grid-18c

applies: {workload.release: oracle-database-18c}

clauses:
  - id: oracle-grid-18c.system
    kind: statement
    says: The 18c installation guide lists Oracle Linux and RHEL 6 and 7, and SLES 12.
    section: List of Tables, chapter 4
    words: Minimum Operating System Requirements
    applies: {every: {nodes: {nodes.os.release: [oracle-linux-6, oracle-linux-7, rhel-6, rhel-7, sles-12]}}}
    answers: [product-on-system]
    asked:
      - Oracle 18c supported Linux versions
      - Can I install Oracle 18c on Red Hat 8?
      - We must move an 18c RAC to new servers, which distributions are listed?
      - Does Grid Infrastructure 18c run on SUSE 12 or OEL 7?
