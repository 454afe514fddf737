document: cluster-set

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: cluster-set.nodes
    kind: statement
    says: A cluster set is supported with up to 64 nodes in total.
    section: opening
    words: tested and supported up to 64 total cluster nodes
    stance: required
    asked:
      - cluster set node limit
      - How many servers may a cluster set have?
      - Can cluster sets take us beyond 64 hosts?
      - What is the supported size of a set of failover clusters?

  - id: cluster-set.members
    kind: statement
    says: The clusters of a cluster set are in one Active Directory forest, and run the same release of Windows Server.
    section: Requirements and limitations
    words: Member servers in the set must run the same operating system version
    stance: required
    asked:
      - cluster set requirements
      - Can a cluster set mix 2019 and 2022 clusters?
      - May member clusters be in different forests?
      - What must clusters have in common to join a set?

  - id: cluster-set.limitations
    kind: statement
    says: Virtual machines do not fail over automatically between the clusters of a cluster set, and no Storage Spaces Direct pool spans them.
    section: Requirements and limitations
    words: they can't automatically fail over
    stance: not-allowed
    asked:
      - cluster set automatic failover
      - Do VMs restart on another member cluster?
      - Can one S2D pool stretch across a cluster set?
      - What happens to virtual machines when a whole member cluster fails?
