document: exchange-datacenter-switchovers

applies: {workload.product: exchange-server, workload.release: {at_least: "2016"}, workload.topology: database-availability-group}

clauses:
  - id: exchange-datacenter-switchovers.three-locations
    kind: statement
    says: "Automatic failover between datacenters needs three locations: two for the members and a third for the witness. With two locations the switchover is manual."
    section: opening
    words: This configuration requires at least three locations
    stance: required
    asked:
      - Automatic datacenter failover in Exchange
      - Can a DAG fail over by itself with only two sites?
      - Where does the witness go for automatic site failover?

  - id: exchange-datacenter-switchovers.without-dac-mode
    kind: statement
    says: Without Datacenter Activation Coordination mode, a switchover is done with the Windows cluster tools, and the failed members are forcibly evicted.
    section: opening
    words: you must use the Windows Failover Cluster tools
    stance: process
    asked:
      - Datacenter switchover without DAC mode
      - How do I activate the DR site of a DAG that is not in DAC mode?
