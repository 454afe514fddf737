# Zones and shared disks in Google Cloud.
parts:
  - of: gce-shared-disks.multi-writer
    rules:
      - {uses: hyperdisk-multi-writer, provided: the type of disk and of machine allow multi-writer mode}
  - of: gce-shared-disks.persistent-disk
    rules:
      - uses: persistent-disk-multi-writer
        requires: {count: {nodes: {at_most: 2}}}
        caps: not-possible
        failed: More than two instances write to one Persistent Disk.
        fix: Use a Hyperdisk in multi-writer mode.
  - of: gce-shared-disks.zones
    rules:
      - {uses: availability-zones, applies: {uses: hyperdisk-multi-writer}, provided: "the disk is regional, with replicas in these zones"}
      - {uses: one-availability-zone, applies: {uses: hyperdisk-multi-writer}}
      - {id: zonal, uses: [zonal-shared-disk, availability-zones], caps: not-possible, failed: A zonal disk is shared beyond its zone., fix: Use a regional disk.}
  - of: gce-hana-scale-out.zones
    rules:
      - {uses: availability-zones}
      - {uses: google-internal-load-balancer}
