# Phrases for the virtual controllers of shared disks.

terms:
  controller: "[[virtual] [scsi] (controller|adapter)]"
  shared-disks: "{=(rdm|p-rdm|v-rdm|raw device mapping|clustered vmdk)}"

phrases:
  - {say: ["physical [compatibility] [mode] raw device mapping", "raw device mapping in physical [compatibility] mode"], sets: {cluster.shared_storage: rdm-physical}}
  - {say: ["virtual [compatibility] [mode] raw device mapping", "raw device mapping in virtual [compatibility] mode"], sets: {cluster.shared_storage: rdm-virtual}}
  - say: ["[vmware] (pvscsi|paravirtual [scsi]) <controller>"]
    near: [<shared-disks>]
    unless: ["(lsi|buslogic|nvme|sata|boot|os disk)"]
    sets: {cluster.shared_disk_controller: pvscsi}
    also: [attached]
  - {say: ["[scsi] bus sharing [mode] [is] [set to] physical"], near: [<shared-disks>], sets: {cluster.scsi_bus_sharing: physical}}
  - {say: ["virtual [scsi] bus sharing", "[scsi] bus sharing [mode] [is] [set to] virtual"], near: [<shared-disks>], sets: {cluster.scsi_bus_sharing: virtual}}
  - {say: ["[scsi {version}] releaseresvonpoweroff [is] [set to] true"], sets: {cluster.release_reservation_on_power_off: true}}
  - {say: ["[scsi {version}] releaseresvonpoweroff [is] [set to] false"], sets: {cluster.release_reservation_on_power_off: false}}
  - {say: ["[shared!] lun {=(are|is|as) ... (rdm|p-rdm)}"], sets: {}}
