document: dhcp-failover

applies: {all: [{workload.product: dhcp-server}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: dhcp-failover.partners
    kind: statement
    says: A DHCP failover relationship has two partners and covers IPv4 scopes only; a clustered DHCP server counts as one partner, identified by its cluster name.
    section: DHCP failover specifications
    words: "[two servers; DHCPv4 only; clustered DHCP is supported]"
    asked:
      - DHCP failover with clustered DHCP
      - Can Windows DHCP failover replicate IPv6 scopes?
      - We want three servers in one hot standby or load balance relationship, possible?
      - Which name do I give when the DHCP partner is a failover cluster?
