document: exchange-2010-virtualization-before-2011

applies: {all: [{workload.product: exchange-server, workload.release: "2010", workload.topology: database-availability-group}, {some: {nodes: {any: [{nodes.host_clustering: true}, {nodes.live_migration: true}]}}}]}

clauses:
  - id: exchange-2010-virtualization.no-host-clustering
    kind: requirement
    says: Members of a database availability group must not be moved or restarted by clustered hosts.
    section: as the announcement tells it
    words: "[paraphrase: combining a DAG with host clustering was not supported]"
    requires: never
    caps: not-supported
    failed: "Clustered hosts move or restart members of the DAG[: {nodes}]."
    fix: Exclude these virtual machines from host-based clustering and migration.
    why: The announcement says that this was not supported until then.
    yields_to:
      - clause: exchange-2010-virtualization.sp1-under-host-clustering
        rule: later-document
        why: The announcement of 16 May 2011 supports it starting with SP1.
    stance: not-allowed
    asked:
      - Exchange 2010 RTM DAG and hypervisor HA
      - Was vMotion of DAG members unsupported before May 2011?
      - Under the original Exchange 2010 policy, did we have to disable VMware HA and DRS for mailbox VMs?
      - Did Microsoft forbid combining a DAG with clustered Hyper-V root servers?
    examples:
      fails:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, nodes: [{host_clustering: false, live_migration: true}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, nodes: [{host_clustering: true}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, nodes: [{host_clustering: true}, {host_clustering: false}]}
      unknown:
        - {workload: {release: "2010"}, nodes: [{host_clustering: true}]}
      not-applicable:
        - {workload: {product: sql-server, release: "2010", topology: database-availability-group}, nodes: [{host_clustering: true}]}
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group}, nodes: [{host_clustering: true}]}
        - {workload: {product: exchange-server, release: "2010", topology: none}, nodes: [{host_clustering: true}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, nodes: [{host_clustering: false, live_migration: false}]}
