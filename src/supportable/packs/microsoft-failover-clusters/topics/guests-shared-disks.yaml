# The disks that Windows clusters in virtual machines share on Hyper-V and in Azure.
parts:
  - of: vhd-sets.guest-clusters
    rules:
      - {uses: resizing-vhd-sets}
      - {uses: hyper-v-replica}
      - {uses: vm-snapshots, applies: {workload.product: {is_not: sql-server}}, provided: the checkpoints are application-consistent}

  - of: azure-shared-disks.windows
    rules:
      - {uses: azure-ssd}
      - {uses: azure-ultra-disks, applies: {workload.product: {is_not: sql-server}}}

  - of: azure-shared-disks.limitations
    rules:
      - {uses: azure-standard-hdd, caps: not-supported, failed: A Standard HDD cannot be an Azure shared disk., fix: Use an SSD.}
      - {uses: azure-host-caching, caps: not-supported, failed: Azure shared disks have no host caching., fix: Set it to none.}
      - {uses: no-azure-host-caching}
      - {uses: azure-write-accelerator, caps: not-supported, failed: Azure shared disks have no write accelerator., fix: Switch it off.}
      - {uses: azure-disk-encryption, caps: not-supported, failed: Azure shared disks have no Azure Disk Encryption., fix: Use server-side encryption.}
      - {uses: azure-zrs-disks}
      - {uses: availability-zones, provided: the disks are zone-redundant (ZRS)}
      - id: across-zones
        uses: availability-zones
        applies: {any: [{uses: azure-ultra-disks}, {uses: azure-lrs-disks}]}
        caps: not-supported
        failed: A disk that is not zone-redundant is shared across availability zones.
        fix: Use a Premium SSD with ZRS.

  - of: azure-vmware-clusters.ruled-out
    rules:
      - {uses: stretched-vsan, caps: not-supported, failed: Azure VMware Solution rules out stretched vSAN under a cluster with shared disks., fix: Use vSAN of one site.}
      - uses: enhanced-vmotion-compatibility
        caps: not-supported
        failed: Azure VMware Solution rules out EVC under a cluster with shared disks.
        fix: Do without it for these virtual machines.
      - uses: storage-migration
        caps: not-supported
        failed: Azure VMware Solution rules out live Storage vMotion under a cluster with shared disks.
        fix: Shut the nodes down to move their disks.
