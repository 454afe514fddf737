document: oracle-26ai-downloads

applies: {workload.product: oracle-database, workload.release: oracle-database-26ai}

clauses:
  - id: oracle-26ai-downloads.system
    kind: requirement
    says: Oracle offers the 26ai server for this operating system (Oracle Linux and RHEL, 8.6 and 9.2 or later).
    section: Oracle AI Database 26ai (23.26.1) for Linux x86-64 (RPM)
    words: Download the preinstallation RPM for OL8, or for OL9
    effective: {from: "2026-01-01"}
    requires: {every: {nodes: {in_matrix: oracle-26ai-downloads.systems}}}
    answers: [product-on-system]
    caps: requirement-not-met
    failed: Oracle does not offer {workload.release} for {nodes.os.release}.
    fix: Move to an operating system that Oracle has certified.
    why: >-
      The page does not rule anything out. The server guides date from January 2026; an earlier client guide says that 26ai is not supported
      on non-Oracle hardware.
    asked:
      - Oracle 26ai supported operating systems
      - Can I install Oracle 26ai on Red Hat 9?
      - Our database hosts run SLES or Windows, is there a 26ai download for them?
      - What is the minimum OEL version for on-premises Oracle AI Database?
    examples:
      holds:
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: oracle-linux-8, minor_release: 6}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: oracle-linux-9, minor_release: 2}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: oracle-linux-9, minor_release: 5}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: oracle-linux-8, minor_release: 7}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: rhel-8, minor_release: 6}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: rhel-8, minor_release: 10}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: rhel-9, minor_release: 2}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: rhel-9, minor_release: 4}}]}
      unknown:
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: oracle-linux-8, minor_release: 5}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: rhel-8, minor_release: 5}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: rhel-9, minor_release: 1}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: rhel-10, minor_release: 6}}]}
        - {workload: {product: oracle-database, release: oracle-database-26ai}, nodes: [{os: {release: oracle-linux-9}}, {os: {release: oracle-linux-9, minor_release: 4}}]}
      not-applicable:
        - {workload: {product: oracle-database, release: oracle-database-21c}, nodes: [{os: {release: oracle-linux-8, minor_release: 5}}]}
        - {workload: {product: other, release: oracle-database-26ai}, nodes: [{os: {release: oracle-linux-8, minor_release: 5}}]}
