document: doc-sleha-bonding

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: doc-sleha-bonding.modes
    kind: statement
    says: All seven bonding modes are available (802.3ad, or LACP, only if the switch supports it); active-backup is the default.
    section: Configuring bonding devices with YaST
    words: The following modes are available
    applies: {cluster.bonding_mode: {present: true}}
    stance: allowed
    asked:
      - Bond modes on SLE HA?
      - Can corosync on SUSE run over an LACP port channel?
      - Network team wants balance-rr or balance-alb for the cluster NICs
      - Which link aggregation or teaming policy is standard on SLES clusters?
