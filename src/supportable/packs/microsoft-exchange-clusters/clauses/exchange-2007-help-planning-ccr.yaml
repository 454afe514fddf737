document: exchange-2007-help-planning-ccr

applies: {workload.product: exchange-server, workload.release: "2007", workload.topology: cluster-continuous-replication, cluster.service: mscs}

clauses:
  - id: exchange-2007-ccr.one-database-per-storage-group
    kind: requirement
    says: With cluster continuous replication, a storage group holds a single database.
    section: General Requirements for Cluster Continuous Replication
    words: A single database per storage group must be used
    requires: {workload.databases_per_storage_group: 1}
    caps: requirement-not-met
    failed: A storage group does not hold exactly one database.
    fix: Give each database its own storage group.
    why: The document says "must" and gives no support level.
    asked:
      - CCR databases per storage group
      - Can I put two mailbox stores in one SG with CCR?
      - Exchange 2007 refuses a second database in my replicated storage group, why?
      - Does continuous replication need a separate storage group for every EDB?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication, databases_per_storage_group: 1}, cluster: {service: mscs}}
      fails:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication, databases_per_storage_group: 2}, cluster: {service: mscs}}
      unknown:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, release: "2007", topology: cluster-continuous-replication, databases_per_storage_group: 1}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2003", topology: cluster-continuous-replication, databases_per_storage_group: 1}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster, databases_per_storage_group: 1}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication, databases_per_storage_group: 1}, cluster: {service: veritas-cluster-server}}

  - id: exchange-2007-ccr.member-servers
    kind: requirement
    says: All nodes must be member servers.
    section: General Requirements for Cluster Continuous Replication
    words: All cluster nodes must be member servers in the same domain
    requires: {every: {nodes: {nodes.domain_role: member-server}}}
    caps: requirement-not-met
    failed: "A node is not a member server of a domain[: {nodes}]."
    fix: Run Exchange on member servers of one domain and keep domain controllers outside the cluster.
    why: The part that was read says "must" and gives no support level; KB 898634 gives one for domain controllers.
    asked:
      - Exchange 2007 CCR nodes domain membership
      - Can an Exchange 2007 CCR node be a DC?
      - Our CCR servers are still in a workgroup, must we join them?
      - Does cluster continuous replication need domain-joined machines?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: domain-controller}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2003", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: veritas-cluster-server}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}

  - id: exchange-2007-ccr.same-domain
    kind: requirement
    says: All nodes must belong to the same domain.
    section: General Requirements for Cluster Continuous Replication
    words: All cluster nodes must be member servers in the same domain
    requires: {same: nodes.domain}
    caps: requirement-not-met
    failed: "The nodes belong to different domains[: {nodes.domain}]."
    fix: Build the cluster from nodes of one domain.
    why: The part that was read says "must" and gives no support level.
    asked:
      - CCR nodes in different AD domains
      - Can the passive CCR node be in a child domain?
      - Our second office has its own domain, can it host half of the Exchange 2007 CCR?
      - Is cross-domain cluster continuous replication possible?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {domain: contoso.local}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {domain: fabrikam.local}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {domain: contoso.local}]}
        - {workload: {product: exchange-server, release: "2003", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {domain: contoso.local}]}
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {domain: contoso.local}]}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: veritas-cluster-server}, nodes: [{domain: contoso.local}, {domain: contoso.local}]}

  - id: exchange-2007-ccr.dns
    kind: duty
    party: customer
    modality: must
    act: provide-dns
    says: runs DNS and, if it does not accept dynamic updates, creates a host record for each clustered mailbox server and one for the cluster
    section: General Requirements for Cluster Continuous Replication
    words: Domain Name System (DNS) must be running
    asked:
      - Exchange 2007 CCR DNS requirements
      - Does Exchange 2007 CCR need dynamic DNS?
      - We use BIND without DDNS, which A records must we create for CCR?
      - Who registers the CMS name for cluster continuous replication?
      - The CCR network name does not resolve, must I add static entries by hand?
