document: exchange-load-balancing

applies: {workload.product: exchange-server, workload.release: {at_least: "2013"}, workload.topology: database-availability-group}

clauses:
  - id: exchange-load-balancing.no-nlb
    kind: statement
    says: Windows Network Load Balancing (NLB) cannot run on a member of a DAG; third-party load balancers are used instead.
    section: Load balancing options in Exchange Server
    words: Windows NLB is not an option when using DAGs
    asked:
      - WNLB on DAG members in Exchange
      - Can Windows NLB and a DAG run on the same Exchange servers?
      - We have two multi-role servers and want to balance client access, do we need a Kemp or F5?
      - Which load balancer works on mailbox nodes with failover clustering?

  - id: exchange-load-balancing.round-robin
    kind: statement
    says: DNS round robin may be used instead of a load balancer; it does not monitor service health.
    section: Load balancing options in Exchange Server
    words: DNS round robin distributes that traffic to your Mailbox servers
    asked:
      - Exchange DNS round robin balancing
      - Can I run Exchange without a load balancer?
      - We have no budget for an appliance, will multiple A records do?
      - Does DNS RR notice when OWA is down on one server?
