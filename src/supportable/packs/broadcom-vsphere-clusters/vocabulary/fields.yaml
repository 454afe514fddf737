fields:
  cluster.shared_disk_controller:
    kind: name
    meaning: the virtual SCSI controller of the shared disks
    collect: "the settings of each virtual machine: SCSI controller, type"
    values:
      - {id: pvscsi, name: VMware Paravirtual, full_name: VMware Paravirtual SCSI, aliases: [PVSCSI, Paravirtual, Paravirtual SCSI]}
      - {id: lsi-logic-sas, name: LSI Logic SAS}
      - {id: nvme, name: NVMe}
      - other
  cluster.scsi_bus_sharing:
    kind: name
    meaning: the bus sharing of the controller of the shared disks; `none` when it is off
    question: To what is SCSI bus sharing set on the controller of the shared disks?
    collect: "the settings of each virtual machine: SCSI controller, bus sharing"
    values: [physical, virtual]
  cluster.release_reservation_on_power_off:
    kind: boolean
    meaning: whether a controller of shared disks gives reservations up at power off
    collect: "`scsiX.releaseResvOnPowerOff` in each virtual machine's configuration file (.vmx)"
  cluster.listed_by_hypervisor_vendor:
    kind: boolean
    meaning: whether a compatibility or interoperability guide of the hypervisor's vendor lists the cluster service on this system
    question: Does a guide of the hypervisor's vendor list this cluster software?
    collect: look the product up in the hypervisor vendor's guides
  cluster.within_hypervisor_limits:
    kind: boolean
    meaning: whether the cluster has at most as many nodes as the hypervisor vendor's guide allows
    question: Does the hypervisor's vendor allow this many nodes?
    collect: count the nodes and look the maximum up in the guide; for Windows clusters on vSphere, Table 1 of KB 313472 (8.x) or KB 313230 (7.x)
  nodes.listed_by_hypervisor_vendor:
    kind: boolean
    meaning: whether the hypervisor vendor's guide lists the guest's operating system with this version of the hypervisor
    question: Does the hypervisor's vendor list this guest system for this version?
    collect: look the pair up in the guide; for Windows clusters on vSphere, Table 1 of KB 313472 (8.x) or KB 313230 (7.x)
