document: Doc1559762.1

applies: {workload.product: oracle-database, workload.topology: real-application-clusters}

clauses:
  - id: doc1559762.1.same-system
    kind: requirement
    says: >-
      All RAC nodes run the same operating system release, except for 24 hours during a rolling upgrade to another release of that operating
      system.
    section: Summary
    words: only supported for the duration of an upgrade
    requires:
      any:
        - same: nodes.os.release
        - all:
            - {cluster.rolling_upgrade: operating-system}
            - any:
                - every: {nodes: {nodes.os.release: {family: rhel}}}
                - every: {nodes: {nodes.os.release: {family: oracle-linux}}}
                - every: {nodes: {nodes.os.release: {family: sles}}}
                - every: {nodes: {nodes.os.release: {family: windows}}}
    caps: not-supported
    failed: "The RAC nodes run different releases[: {nodes.os.release}]."
    fix: Finish the upgrade of all nodes within 24 hours.
    why: The note allows mixed versions of one operating system, not two operating systems. How long the upgrade has lasted is not evaluated.
    asked:
      - Oracle RAC mixed OS versions
      - Can RAC nodes run RHEL 7 and RHEL 8 together?
      - We are upgrading Linux one node at a time, how long may Grid Infrastructure stay mixed?
      - May I add a node with a newer operating system to an Oracle cluster?
    examples:
      holds:
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: operating-system}, nodes: [{os: {release: rhel-5}}, {os: {release: rhel-6}}]}
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: operating-system}, nodes: [{os: {release: oracle-linux-4}}, {os: {release: oracle-linux-5}}]}
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: operating-system}, nodes: [{os: {release: sles-11}}, {os: {release: sles-12}}]}
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: operating-system}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: windows-2000}}]}
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: operating-system}, nodes: [{os: {release: oracle-linux-8}}, {os: {release: oracle-linux-9}}]}
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: operating-system}, nodes: [{os: {release: sles-12}}, {os: {release: sles-15}}]}
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: operating-system}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: oracle-database, topology: real-application-clusters}, nodes: [{os: {release: rhel-8}}, {os: {release: rhel-8}}]}
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: operating-system}, nodes: [{os: {release: rhel-8}}, {os: {release: rhel-9}}]}
      fails:
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: operating-system}, nodes: [{os: {release: rhel-8}}, {os: {release: sles-15}}]}
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: operating-system}, nodes: [{os: {release: oracle-linux-8}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {rolling_upgrade: none}, nodes: [{os: {release: rhel-8}}, {os: {release: rhel-9}}]}
      unknown:
        - {workload: {product: oracle-database, topology: real-application-clusters}}
      not-applicable:
        - {workload: {product: oracle-database, topology: availability-group}, nodes: [{}, {}]}
        - {workload: {product: postgresql, topology: real-application-clusters}, nodes: [{os: {release: rhel-8}}]}
