# Rules about topics. Each applies only to a deployment that lists its topic under `uses`.
parts:
  - of: power-care.features
    example: {cluster: {service: powerha}}
    rules:
      - uses: live-partition-mobility
        requires: {every: {nodes: {nodes.os.release: {at_least: aix-7.3}}}}
        caps: not-covered
        failed: Live Partition Mobility is not covered before AIX 7.3.
        fix: Upgrade to AIX 7.3, or move partitions only while they are shut down.
        examples:
          holds: [{nodes: [{os: {release: aix-7.3}}]}]
          fails: [{nodes: [{os: {release: aix-7.3}}, {os: {release: aix-7.2}}]}]
      - {uses: concurrent-volume-groups, provided: the volume groups are of the enhanced kind}
      - {uses: workload-partitions, caps: not-covered, failed: Workload partitions are not covered., fix: Run the workload in the LPAR itself.}

  - of: power-care.size
    example: {cluster: {service: powerha}}
    rules:
      - uses: powerha-resource-groups
        requires: {uses.powerha-resource-groups: {at_most: 64}}
        caps: not-covered
        failed: "The cluster has {uses.powerha-resource-groups} resource groups."
        fix: Merge resource groups until at most 64 are left.
        examples:
          holds: [{uses: {powerha-resource-groups: 1}}, {uses: {powerha-resource-groups: 64}}]
          fails: [{uses: {powerha-resource-groups: 65}}]
