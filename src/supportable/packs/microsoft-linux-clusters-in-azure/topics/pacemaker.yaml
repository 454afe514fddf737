# Microsoft's guides to Pacemaker on RHEL and on SLES.
parts:
  - of: azure-rhel-pacemaker.one-subnet
    rules:
      - {uses: one-azure-subnet, provided: all nodes are in one subnet}
      - uses: several-subnets
        caps: requirement-not-met
        failed: The cluster spans several virtual networks or subnets of Azure.
        fix: Put all nodes into one subnet.
  - of: azure-rhel-pacemaker.fencing
    rules:
      - {uses: azure-fence-identity}
      - {uses: softdog}
  - of: azure-rhel-pacemaker.zones
    rules:
      - {uses: availability-zones}
      - {uses: azure-availability-set}
      - {uses: zrs-sbd-disk}
      - {uses: [lrs-sbd-disk, azure-availability-set], id: lrs-without-zones, unless_uses: availability-zones}
      - uses: [lrs-sbd-disk, availability-zones]
        id: lrs-with-zones
        caps: not-supported
        failed: The disk of SBD is locally redundant, and the nodes stand in several zones.
        fix: Use a zone-redundant disk (ZRS).
  - of: azure-rhel-pacemaker.iscsi-servers
    rules:
      - {uses: shared-iscsi-sbd-servers}
      - uses: sbd-through-appliance
        caps: requirement-not-met
        failed: The way to the servers of SBD leads through a network virtual appliance.
        fix: Route this traffic directly.
  - of: azure-suse-pacemaker.fencing
    rules:
      - {uses: azure-fence-identity}
  - of: azure-suse-pacemaker.zones
    rules:
      - {uses: availability-zones}
      - {uses: azure-availability-set}
      - {uses: zrs-sbd-disk}
      - {uses: [lrs-sbd-disk, azure-availability-set], id: lrs-without-zones, unless_uses: availability-zones}
      - uses: [lrs-sbd-disk, availability-zones]
        id: lrs-with-zones
        caps: not-supported
        failed: The disk of SBD is locally redundant, and the nodes stand in several zones.
        fix: Use a zone-redundant disk (ZRS).
  - of: azure-suse-pacemaker.iscsi-servers
    rules:
      - {uses: shared-iscsi-sbd-servers}
      - uses: sbd-through-appliance
        caps: requirement-not-met
        failed: The way to the servers of SBD leads through a network virtual appliance.
        fix: Route this traffic directly.
