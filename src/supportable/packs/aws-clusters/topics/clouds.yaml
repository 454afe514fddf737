# Zones, regions and shared storage in AWS.
parts:
  - of: ebs-multi-attach.limits
    rules:
      # What the vendor of a Linux cluster says of such a volume is not for AWS to say.
      - {uses: multi-attach-volumes, applies: {cluster.service: none}, provided: "it is io1 or io2, within one zone"}
      - {uses: ebs-io1, applies: {cluster.service: none}}
      - {id: one-zone, uses: one-availability-zone, applies: {uses: multi-attach-volumes}}
      - id: instances
        uses: multi-attach-volumes
        applies: {count: {nodes: {above: 16}}}
        caps: not-possible
        failed: More than 16 instances share an EBS volume.
        fix: Use at most 16.
      - id: zones
        uses: multi-attach-volumes
        applies: {any: [{uses: availability-zones}, {uses: several-regions}]}
        caps: not-possible
        failed: An EBS volume is shared beyond its availability zone.
        fix: Keep the nodes in one zone, or use FSx.
      - {uses: ebs-without-multi-attach, caps: not-possible, failed: This type of volume has no Multi-Attach., fix: Use io2.}
      - {uses: multi-attach-boot-volume, caps: not-possible, failed: A boot volume cannot have Multi-Attach., fix: Share a data volume.}
  - of: ebs-multi-attach.file-systems
    rules:
      - uses: multi-attach-local-file-system
        caps: not-as-described
        failed: XFS and ext4 are not safe on a volume that several instances use at once.
        fix: Use a cluster file system.

  - of: aws-sql-multi-attach.io2
    rules:
      - {uses: multi-attach-volumes, provided: the volumes are io2 and all nodes stand in one zone}
      - {uses: ebs-io1, caps: not-as-described, failed: "Windows clusters need NVMe reservations, which AWS names for io2 volumes only.", fix: Use io2.}
  - of: aws-sql-multi-attach.ontap
    rules:
      - {uses: fsx-ontap-storage}

  - of: aws-sql-zones.zones
    rules:
      - {uses: availability-zones}
      - {uses: several-regions, applies: {any: [{workload.topology: availability-group}, {uses: datakeeper}]}, provided: regions replicate asynchronously}
  - of: aws-sql-zones.datakeeper
    rules:
      - {uses: datakeeper}
      - uses: several-regions
        unless_uses: datakeeper
        applies: {workload.topology: failover-cluster-instance, any: [{uses: fsx-data-shares}, {cluster.shared_storage: fsx-for-windows}]}
        caps: ruled-out
        failed: An instance on FSx for Windows has nodes in several regions.
        fix: Keep it in one region, or replicate with SIOS DataKeeper.

  - of: fsx-sql-server.witness
    rules:
      - {uses: fsx-witness}
  - of: fsx-sql-server.data
    rules:
      - {uses: fsx-data-shares, provided: the share is continuously available}

  - of: aws-sap-setup.zones
    rules:
      - {uses: availability-zones}
      - {uses: aws-overlay-ip}
