document: doc-sleha-agents

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: doc-sleha-agents.your-own
    kind: statement
    says: You may add your own resource agents and fencing agents.
    section: Abstract
    words: you can add your own agents
    stance: allowed
    asked:
      - Custom OCF agent on SLES?
      - Can I write my own resource agent for SUSE HA?
      - There is no RA for our in-house application, may we script one?
      - Are homegrown STONITH plugins permitted?
