# Phrases for disks that guests of OpenShift Virtualization share.

context: {nodes.hypervisor: openshift-virtualization}

terms:
  openshift: "{=(openshift|kubevirt|cnv)}"
  once: "(read-write-once|rwo)"
  one-host: "(same|one|single) (host|worker|node) {!each}"

topics:
  read-write-once-between-hosts:
    name: a ReadWriteOnce volume shared between hosts
    phrases: ["<once> [volume]"]
    unless: [<one-host>]
  read-write-once-on-one-host:
    name: a ReadWriteOnce volume shared on one host
    phrases: ["<once> [volume]"]
    near: [<one-host>]
    unless: ["(different|separate)"]
  shared-file-system-volume:
    name: a shared disk on a volume in filesystem mode
    phrases: ["file-system (mode [pvc]|pvc|volume)", volume-mode file-system, nfs, cephfs]
    near: ["{=(share|reservation)}"]
    unless: ["(boot|root|os disk|block|witness|instead|rather)"]
  reservation-feature-gate-off:
    name: persistent reservations without their feature gate
    phrases: ["<no> [open] feature gate", "feature gate [(is|stay)] (off|disabled|closed|not (enabled|on|set))"]
  openshift-shared-lun:
    name: a shared LUN with persistent reservations
    phrases: ["[scsi [3]] [persistent] reservation", "scsi 3 pr", "(read-write-many|rwx)", "block [(mode|pvc|volume)]", feature gate, <san>, lun]
    near: [<openshift>]
    also: ["(pvc|csi [driver]|(access|volume) mode|storage class|backed|[(different|separate)] worker [node]|share)"]

phrases:
  - {say: ["red hat {!(openshift|enterprise)}"], when: {nodes.os.release: {family: windows}}, unless: ["(rhel|linux)"], sets: {}}
