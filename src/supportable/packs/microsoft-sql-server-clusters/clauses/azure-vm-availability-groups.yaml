document: azure-vm-availability-groups

applies: {workload.product: sql-server, workload.topology: availability-group, cluster.service: mscs, some: {nodes: {nodes.cloud: azure}}}

clauses:
  - id: azure-vm-availability-groups.placement
    kind: statement
    says: In Azure, the replicas of an availability group should be in one availability set or in different availability zones; a group that is set up manually may span regions.
    section: VM redundancy; Deployment options
    words: either be in the same availability set, or different availability zones
    stance: allowed
    asked:
      - Always On across Azure availability zones?
      - Can an AG on Azure VMs have a replica in another region?
      - Availability set or zones for SQL Server replicas?

  - id: azure-vm-availability-groups.listener
    kind: statement
    says: In Azure, the listener of an availability group in one subnet needs a load balancer or a distributed network name (DNN); with a subnet for each replica it needs neither.
    section: Single subnet requires load balancer
    words: must either use a load balancer or distributed network name (DNN)
    stance: required
    asked:
      - Does the AG listener in Azure need an ILB?
      - The listener answers only on the primary VM, why?
      - Can multi-subnet Always On in Azure do without a load balancer?
