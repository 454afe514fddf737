matrix: availability-groups-upgrades.mixed-updates
document: availability-groups-upgrades
section: Prerequisites
words: "[a rolling upgrade also installs a service pack or cumulative update]"
unlisted: unknown
unlisted_why: The page forbids a permanent mix of versions, and distinguishes updates from versions; it does not say whether replicas may stay on different updates.
columns: [nodes.workload_build, cluster.rolling_upgrade]
rows:
  - {id: rolling, nodes.workload_build: {present: true}, cluster.rolling_upgrade: workload}
