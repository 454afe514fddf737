document: doc-sleha-load-balancing

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: doc-sleha-load-balancing.technologies
    kind: statement
    says: Load balancing is provided by Linux Virtual Server (LVS) or HAProxy.
    section: Conceptual overview
    words: supports two technologies for load balancing
    stance: allowed
    asked:
      - Load balancer in SLE HA?
      - Is HAProxy supported by SUSE?
      - We need to spread web traffic over several SLES backends without an F5
      - Can I use IPVS with ldirectord in the HA extension?
