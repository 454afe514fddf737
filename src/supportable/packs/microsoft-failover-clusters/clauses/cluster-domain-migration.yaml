document: cluster-domain-migration

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: cluster-domain-migration.from-2019
    kind: statement
    says: Starting with Windows Server 2019, a cluster can move to another domain if its application can, which Exchange cannot; an older cluster must be rebuilt.
    section: Why migrate between domains; Windows Server 2016 and earlier; Windows Server 2019
    words: "[from 2019 on, where the application may move]"
    asked:
      - move failover cluster to new domain
      - Can I change the AD domain of a Windows 2016 cluster without rebuilding?
      - After a merger our Hyper-V cluster must join another forest, must we destroy it?
      - Does cross-domain cluster migration work for an Exchange DAG?
