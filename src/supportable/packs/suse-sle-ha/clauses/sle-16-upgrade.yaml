document: sle-16-upgrade

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-16}}}]}

clauses:
  - id: sle-16-upgrade.from-15-sp7
    kind: statement
    says: An upgrade to SLES 16.0 is possible only from 15 SP7.
    section: Supported upgrade and migration paths
    words: '[only upgrades from 15 SP7 are allowed]'
    stance: required
    asked:
      - Upgrade path to SLES 16?
      - Can I migrate directly from SLES 15 SP5 to 16?
      - We are on SUSE 12 and want to jump straight to 16
      - Which service pack is the prerequisite for the next major SLES?
