document: gce-shared-disks

applies: {some: {nodes: {nodes.cloud: google-cloud}}}

clauses:
  - id: gce-shared-disks.multi-writer
    kind: statement
    says: Instances may share a Hyperdisk in multi-writer mode, as required by a SQL Server failover cluster instance.
    section: Introduction
    words: useful for highly-available (HA) shared file systems and databases
    stance: allowed
    asked:
      - GCP shared disk for SQL FCI
      - Can two Compute Engine VMs attach the same Hyperdisk read-write?
      - Migrating a Windows failover cluster to Google Cloud, what replaces the SAN LUN?
      - Does GCE offer multi-attach block storage for WSFC?

  - id: gce-shared-disks.zones
    kind: statement
    says: A zonal disk is shared only within its zone, and a regional disk only in the zones of its replicas.
    section: Introduction
    words: share a zonal disk only between instances in the same zone
    asked:
      - GCP shared disk across zones
      - Can Compute Engine VMs in different zones attach the same disk?
      - My second cluster node in another Google Cloud zone cannot attach the volume, why?
      - Zonal or regional Hyperdisk for a multi-zone cluster?

  - id: gce-shared-disks.persistent-disk
    kind: statement
    says: An SSD Persistent Disk in multi-writer mode is shared by at most two N2 instances.
    section: Introduction
    words: in multi-writer mode to up to two N2
    stance: required
    asked:
      - What is the pd-ssd multi-writer VM limit?
      - Can three GCE VMs write to one Persistent Disk?
      - Attaching our shared SSD PD to a third Google Cloud node fails, why?
      - Which GCP machine types can use multi-writer persistent disks?
