document: exchange-2010-virtualization-2011

applies: {all: [{workload.product: exchange-server, workload.release: "2010", workload.topology: database-availability-group}, {some: {nodes: {any: [{nodes.host_clustering: true}, {nodes.live_migration: true}]}}}]}

clauses:
  - id: exchange-2010-virtualization.sp1-under-host-clustering
    kind: requirement
    says: Members of a database availability group may be moved and restarted by clustered hosts starting with Exchange 2010 SP1.
    section: announcement
    words: "[paraphrase: combining a DAG with host clustering is supported with SP1]"
    requires: {workload.service_pack: {at_least: 1}}
    caps: not-supported
    failed: Clustered hosts move or restart members of the DAG, and Exchange 2010 does not have Service Pack 1.
    fix: Install Service Pack 1 or later, or exclude these virtual machines from host-based clustering.
    why: The announcement lifts a rule that called this not supported, for SP1 and later.
    stance: allowed
    asked:
      - Exchange 2010 SP1 DAG with VMware HA
      - Can I vMotion or live migrate Exchange 2010 DAG members?
      - Our mailbox VMs are going onto a Hyper-V failover cluster, which service pack is needed?
      - May hypervisor high availability and DRS be combined with a 2010 DAG?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group, service_pack: 1}, nodes: [{host_clustering: false, live_migration: true}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group, service_pack: 1}, nodes: [{host_clustering: true}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group, service_pack: 2}, nodes: [{host_clustering: true}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group, service_pack: 1}, nodes: [{host_clustering: true}, {host_clustering: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group, service_pack: 0}, nodes: [{host_clustering: true}]}
      unknown:
        - {workload: {release: "2010", service_pack: 1}, nodes: [{host_clustering: true}]}
      not-applicable:
        - {workload: {product: other}, nodes: [{host_clustering: true}]}
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group, service_pack: 1}, nodes: [{host_clustering: true}]}
        - {workload: {product: exchange-server, release: "2010", topology: none, service_pack: 1}, nodes: [{host_clustering: true}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group, service_pack: 1}, nodes: [{host_clustering: false, live_migration: false}]}
