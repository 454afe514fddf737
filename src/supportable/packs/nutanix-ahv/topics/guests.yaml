parts:
  - of: ahv-guide.not-nested
    rules:
      - uses: nested-virtualisation
        caps: not-supported
        failed: Virtual machines are nested (by the guide of AHV 5.20).
        fix: Run them on AHV itself, or see whether the guide of your release allows it.
  - of: nutanix-volumes.shared-disks
    rules:
      - {uses: nutanix-volume-groups}
