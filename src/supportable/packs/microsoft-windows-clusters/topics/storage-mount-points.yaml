# Mount points on the disks of a cluster.
parts:
  - of: kb947021.no-mount-point-across
    example: {cluster: {service: mscs}}
    rules:
      - uses: mount-points-on-local-or-witness-disk
        caps: not-supported
        failed: A mount point links a clustered disk and a local disk, or is on the witness disk.
        fix: Mount it in a folder on another disk in the same role.
