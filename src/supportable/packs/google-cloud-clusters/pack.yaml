pack: google-cloud-clusters
issuer: google
subject: Clusters on Compute Engine
revision: "2026-12-26"

tiers:
  - id: as-described
    label: as documented
    level: full
    why: The documents give no support level.
  - id: not-possible
    label: cannot be attached
    level: unsupported
    why: Compute Engine does not attach such a disk.

documents:
  - id: gce-shared-disks
    title: Compute Engine, Share disks between instances
    address: https://docs.cloud.google.com/compute/docs/disks/sharing-disks-between-vms
    revision: undated copy
    retrieved: "2026-12-25"
    confidence: excerpt
    note: The Persistent Disk limit was read in an older copy.
  - id: gce-hana-scale-out
    title: HA scale-out cluster configuration guide for SAP HANA on RHEL
    address: https://cloud.google.com/solutions/sap/docs/sap-hana-ha-scaleout-config-rhel
    revision: undated copy
    retrieved: "2026-12-25"
    confidence: excerpt
