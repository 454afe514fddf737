document: bb232170

applies: {workload.product: exchange-server, workload.release: "2007"}

clauses:
  - id: bb232170.enterprise-edition
    kind: requirement
    says: In production, only the Enterprise Edition is supported in a Windows failover cluster; single copy clusters and cluster continuous replication both need it.
    section: opening
    words: only Enterprise Edition is supported in a Microsoft Windows failover cluster
    applies: {cluster.service: mscs}
    requires: {workload.edition: enterprise}
    caps: not-supported
    failed: "{workload.release} is not the Enterprise Edition, which a cluster needs."
    fix: Enter an Enterprise Edition product key on every node.
    why: The document says that the Standard Edition is not supported in a production failover cluster.
    asked:
      - Exchange 2007 edition for clustering
      - Can I use Exchange 2007 Standard for CCR?
      - We only bought Standard and plan an SCC, do we have to upgrade?
      - Which SKU does a production clustered mailbox server need?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", edition: enterprise}, cluster: {service: mscs}}
      fails:
        - {workload: {product: exchange-server, release: "2007", edition: standard}, cluster: {service: mscs}}
      unknown:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, release: "2007", edition: enterprise}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2003", edition: enterprise}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2007", edition: enterprise}, cluster: {service: veritas-cluster-server}}

  - id: bb232170.databases-per-server
    kind: requirement
    says: A server with the Enterprise Edition has at most 50 databases, and one with the Standard Edition at most 5.
    section: opening
    words: Only Enterprise Edition can scale to 50 databases per server
    level_words: "[a maximum of databases for each edition]"
    requires:
      any:
        - {every: {nodes: {nodes.mounted_databases: {at_most: 5}}}}
        - all:
            - {workload.edition: enterprise}
            - {every: {nodes: {nodes.mounted_databases: {at_most: 50}}}}
    caps: not-supported
    failed: "A server has more databases than its edition of Exchange supports[: {nodes}]."
    fix: Use at most 5 databases per server with the Standard Edition and 50 with the Enterprise Edition.
    why: This is a product limit.
    asked:
      - Exchange 2007 maximum databases per edition
      - Can Exchange 2007 Standard have more than five mailbox stores?
      - I cannot create a sixth database, is that an edition limit?
      - How many information stores does Enterprise allow per server?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", edition: enterprise}, cluster: {service: mscs}, nodes: [{mounted_databases: 50}]}
        - {workload: {product: exchange-server, release: "2007", edition: standard}, cluster: {service: mscs}, nodes: [{mounted_databases: 5}]}
        - {workload: {product: exchange-server, release: "2007", edition: enterprise}, cluster: {service: mscs}, nodes: [{mounted_databases: 50}, {mounted_databases: 5}]}
        - {workload: {product: exchange-server, release: "2007", edition: standard}, cluster: {service: mscs}, nodes: [{mounted_databases: 4}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", edition: standard}, cluster: {service: none}, nodes: [{mounted_databases: 6}]}
        - {workload: {product: exchange-server, release: "2007", edition: enterprise}, cluster: {service: mscs}, nodes: [{mounted_databases: 2}, {mounted_databases: 51}]}
        - {workload: {product: exchange-server, release: "2007", edition: standard}, cluster: {service: mscs}, nodes: [{mounted_databases: 6}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", edition: enterprise}, cluster: {service: mscs}, nodes: [{mounted_databases: 2}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2007", edition: enterprise}, cluster: {service: mscs}, nodes: [{mounted_databases: 50}]}
        - {workload: {product: exchange-server, release: "2003", edition: enterprise}, cluster: {service: mscs}, nodes: [{mounted_databases: 50}]}

  - id: bb232170.licence-for-each-node
    kind: duty
    party: customer
    modality: must
    act: license-each-node
    says: must hold an Enterprise Edition licence for each node on which Exchange 2007 is installed
    section: opening
    words: an Enterprise Edition license is required for each node
    applies: {cluster.service: mscs}
    asked:
      - Exchange 2007 cluster licensing per node
      - Does the passive node need its own license?
      - How many Exchange server licenses do we buy for a two-node CCR?
      - Is the standby server in an SCC free of charge?
      - An auditor asks about our idle cluster node, must it be licensed as Enterprise?

  - id: bb232170.editions-are-licences
    kind: statement
    says: The editions are licences set by a product key; each platform has a single set of program files.
    section: opening
    words: these are licensing editions that are defined by a product key
    asked:
      - Exchange 2007 Standard vs Enterprise installation media
      - Is there a separate ISO for Enterprise?
      - Setup never asked which edition I want, how is it chosen?
      - Are the binaries the same with only the license key differing?
