document: exchange-2007-help-planning-scc

applies: {workload.product: exchange-server, workload.release: "2007", workload.topology: single-copy-cluster, cluster.service: mscs}

clauses:
  - id: exchange-2007-scc.member-servers
    kind: requirement
    says: Directory servers are not supported as nodes of a single copy cluster.
    section: General Requirements for Single Copy Clusters
    words: not supported on nodes that are also Active Directory directory servers
    requires: {every: {nodes: {nodes.domain_role: {none_of: [domain-controller, read-only-domain-controller]}}}}
    caps: not-supported
    failed: "A node is a domain controller[: {nodes}]."
    fix: Run Exchange on member servers of one domain and keep domain controllers outside the cluster.
    why: The document uses these words without qualification.
    asked:
      - Exchange 2007 SCC nodes domain membership
      - Can an Exchange 2007 SCC node be a domain controller?
      - We want to run dcpromo on our single copy cluster, is that supported?
      - May SCC servers be global catalogs?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: domain-controller}]}
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: read-only-domain-controller}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2003", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: veritas-cluster-server}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}

  - id: exchange-2007-scc.nodes-in-a-domain
    kind: requirement
    says: All nodes of a single copy cluster must belong to a domain.
    section: General Requirements for Single Copy Clusters
    words: All cluster nodes must be member servers
    requires: {every: {nodes: {nodes.domain_role: {is_not: stand-alone-server}}}}
    caps: requirement-not-met
    failed: "A cluster node is not in a domain[: {nodes}]."
    fix: Join all nodes to one domain.
    why: The document says "must" and gives no support level for a workgroup.
    asked:
      - May Exchange 2007 SCC servers be workgroup machines?
      - Does a single copy cluster need domain-joined nodes?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: domain-controller}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: stand-alone-server}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2003", topology: single-copy-cluster}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: other}}

  - id: exchange-2007-scc.same-domain
    kind: requirement
    says: All nodes of a single copy cluster must belong to the same domain.
    section: General Requirements for Single Copy Clusters
    words: must be member servers in the same Active Directory domain and site
    level_words: Exchange 2007 is not supported on nodes
    requires: {same: nodes.domain}
    caps: not-supported
    failed: "The nodes belong to different domains[: {nodes.domain}]."
    fix: Build the cluster from nodes of one domain.
    why: The document says "not supported" about nodes in different domains.
    asked:
      - SCC nodes in different AD domains
      - Can an Exchange 2007 single copy cluster span two domains?
      - One SCC server is in the root domain and one in a child, is that OK?
      - Is a cross-domain shared storage mailbox cluster supported?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {domain: contoso.local}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {domain: fabrikam.local}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {domain: contoso.local}]}
        - {workload: {product: exchange-server, release: "2003", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {domain: contoso.local}]}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain: contoso.local}, {domain: contoso.local}]}
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: veritas-cluster-server}, nodes: [{domain: contoso.local}, {domain: contoso.local}]}

  - id: exchange-2007-scc.same-site
    kind: requirement
    says: All nodes of a single copy cluster must be in the same Active Directory site.
    section: General Requirements for Single Copy Clusters
    words: must be member servers in the same Active Directory domain and site
    level_words: Exchange 2007 is not supported on nodes
    requires: {same: nodes.ad_site}
    caps: not-supported
    failed: "The nodes are in different Active Directory sites[: {nodes.ad_site}]."
    fix: Assign the subnets of all nodes to one site.
    why: The document says "not supported" about nodes in different sites. Cluster continuous replication and database availability groups have no such rule.
    asked:
      - Exchange 2007 SCC across AD sites
      - Can Exchange 2007 single copy cluster nodes be in different Active Directory sites?
      - Our DR room is a separate site in Sites and Services, can an SCC node go there?
      - Must the AD site be stretched for a geo SCC?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{ad_site: North}, {ad_site: North}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{ad_site: North}, {ad_site: South}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{ad_site: North}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{ad_site: North}, {ad_site: North}]}
        - {workload: {product: exchange-server, release: "2003", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{ad_site: North}, {ad_site: North}]}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{ad_site: North}, {ad_site: North}]}
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: veritas-cluster-server}, nodes: [{ad_site: North}, {ad_site: North}]}

  - id: exchange-2007-scc.cluster-first
    kind: duty
    party: customer
    modality: must
    act: form-cluster-first
    says: creates the cluster before installing Exchange, with a physical disk resource in the cluster group that will contain Exchange
    section: General Requirements for Single Copy Clusters
    words: Make sure the cluster is formed before installing Exchange 2007
    asked:
      - Exchange 2007 SCC installation order
      - Do I create the failover cluster before installing Exchange 2007?
      - Setup finds no shared disk for my clustered mailbox server, what did I miss?
      - Can I install Exchange first and turn it into a single copy cluster later?
      - What must be in the resource group before running SCC setup?

  - id: exchange-2007-scc.dns
    kind: duty
    party: customer
    modality: must
    act: provide-dns
    says: runs DNS and, if it does not accept dynamic updates, creates a host record for each clustered mailbox server and one for the cluster
    section: General Requirements for Single Copy Clusters
    words: Make sure that you are running Domain Name System (DNS)
    asked:
      - Exchange 2007 SCC DNS requirements
      - Does an Exchange 2007 single copy cluster need dynamic DNS?
      - Our Infoblox refuses DDNS, which A records does the SCC need?
      - Who registers the CMS and cluster names for a single copy cluster?
      - The SCC network name does not resolve, must I add static entries manually?
