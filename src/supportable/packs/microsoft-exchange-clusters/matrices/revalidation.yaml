# The tables of tests to run after a change, by the tests they require. A full run includes every other run; a run on one LUN is
# the complete set of tests with the storage tests limited to one LUN, so it includes the run without storage tests. For a new
# disk the full run may be limited to the new disks, for zoning to the disks concerned. The first row names every change of the
# tables, the others what is too little for it; the changes that stand in the first row alone need no tests.
matrix: validate-hardware.tests-after-changes
document: validate-hardware-failover-cluster
section: Advanced validation scenarios
words: the kinds of changes you might make to a cluster
unlisted: unknown
unlisted_why: The tables name the tests for these changes; for any other change they do not say which tests it needs.
columns: [changes.change, changes.validated_by]
rows:
  - id: named-in-the-tables
    changes.change: [
      server-replaced, cpu-changed, memory-changed, network-adapter-changed, network-adapter-driver-updated,
      bios-changed, other-peripherals-changed, os-update-touching-storage, os-update-not-touching-storage,
      application-without-kernel-drivers, kernel-drivers-changed, node-added, node-removed, quorum-changed,
      storage-array-changed, raid-unit-added, storage-firmware-updated, disk-added, switch-replaced,
      switch-port-count-changed, switch-firmware-updated, switch-zoning-changed, hba-replaced, hba-added-or-updated,
      multipath-introduced-or-removed, path-or-dsm-changed, inter-node-network-changed, replication-software-minor,
      replication-software-major, network-firmware-or-hardware-changed
    ]
  - id: less-than-a-full-run
    changes.change: [
      server-replaced, node-added, storage-array-changed, disk-added, switch-replaced, switch-zoning-changed,
      hba-replaced, multipath-introduced-or-removed, replication-software-major
    ]
    changes.validated_by: [run-without-storage, run-on-one-lun, none]
    listed: false
  - id: less-than-a-run-on-one-lun
    changes.change: [
      os-update-touching-storage, kernel-drivers-changed, raid-unit-added, storage-firmware-updated,
      switch-firmware-updated, hba-added-or-updated, path-or-dsm-changed, replication-software-minor
    ]
    changes.validated_by: [run-without-storage, none]
    listed: false
  - id: less-than-a-run-without-storage
    changes.change: [
      network-adapter-changed, network-adapter-driver-updated, os-update-not-touching-storage,
      inter-node-network-changed, network-firmware-or-hardware-changed
    ]
    changes.validated_by: none
    listed: false
