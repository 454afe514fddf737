document: sle-ha-12-concepts

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-12}}}]}

clauses:
  - id: sle-ha-12-concepts.geo-extension
    kind: statement
    says: On SLE HA 12, Geo clusters (booth) need a separate extension.
    section: Availability as a Module or Extension
    words: is available as a separate extension
    stance: required
    asked:
      - Geo clustering license on SLES 12?
      - Is booth included in the SLE HA 12 subscription?
      - We want multi-site DR on SUSE 12 and cannot find the packages
      - Do I have to buy a separate add-on for ticket-based site failover?

  - id: sle-ha-12-concepts.hybrid
    kind: statement
    says: Physical and virtual nodes may be in one cluster.
    section: Wide Range of Clustering Scenarios
    words: allowing virtual servers to be clustered with physical servers
    stance: allowed
    asked:
      - Bare metal plus VM in SLE HA 12?
      - Can a SLES 12 cluster mix physical servers and guests?
      - We want to virtualize just the standby of our SUSE 12 pair
      - Are hybrid P2V Pacemaker clusters supported?
