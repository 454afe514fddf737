document: openshift-shared-lun

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.hypervisor: openshift-virtualization}}}]}

clauses:
  - id: openshift-shared-lun.reservations
    kind: statement
    says: >-
      A Windows cluster on OpenShift Virtualization may share a LUN with persistent reservations if the LUN is in block mode, uses Fibre
      Channel, FCoE or iSCSI, is ReadWriteMany when shared between hosts, and the feature gate is enabled.
    section: Before you begin
    words: such as those required for a Windows failover clustering implementation
    stance: allowed
    asked:
      - WSFC shared disk on OpenShift Virtualization?
      - Can Windows failover cluster VMs on KubeVirt share a SAN LUN?
      - Cluster validation fails the SCSI-3 persistent reservation test after moving our SQL FCI to OpenShift
      - Does OCP Virt need an RWX block PVC for MSCS over FC or iSCSI?
      - Which feature gate turns on SCSI reservations for CNV guests?
