document: article-3078811

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: {at_least: rhel-7}}}}]}

clauses:
  - id: article-3078811.data-disks
    kind: statement
    says: fence_scsi and fence_mpath (SCSI persistent reservations) count as fencing only if every application uses the shared disks that they control; a disk used only for fencing is not sufficient.
    section: Policies, Storage use-cases
    words: only valid fencing solutions in clusters where all managed applications utilize data
    stance: required
    asked:
      - Dedicated small LUN for fence_scsi?
      - Is SCSI-3 PR fencing enough when the application has no shared storage?
      - Our data is on NFS and we added one disk just for fence_mpath
      - Must storage fencing on RHEL cover all data LUNs?
