document: storage-replica

applies: {all: [{not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: storage-replica.configurations
    kind: statement
    says: Storage Replica works in a stretch cluster, from cluster to cluster and from server to server, in an Active Directory forest; synchronously up to about 5 ms round trip, or asynchronously.
    section: Supported configurations; Storage Replica prerequisites
    words: "[the three configurations; an Active Directory forest; 5 ms]"
    stance: allowed
    asked:
      - Storage Replica topologies and latency
      - Can Storage Replica run between two standalone servers or two clusters?
      - Our WAN has 20 ms RTT, can we replicate synchronously or only async?
      - Does Windows volume replication work in a workgroup without AD?

  - id: storage-replica.standard-edition
    kind: statement
    says: Windows Server Standard includes Storage Replica starting with 2019, for one volume of at most 2 TB.
    section: Storage Replica prerequisites
    words: Storage Replica running on Windows Server Standard has the following limitations
    stance: limited
    asked:
      - Storage Replica Standard edition limits
      - Do I need Datacenter for Storage Replica?
      - We need to replicate a 5 TB volume on Server 2022 Standard, will it work?
      - How many volumes can the Standard SKU replicate, and is it in 2016?
