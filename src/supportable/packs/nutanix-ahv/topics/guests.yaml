parts:
  - of: ahv-guide.not-nested
    example: {nodes: [{hypervisor: nutanix-ahv}]}
    examples:
      holds: [{nodes: [{hypervisor: hyper-v}, {hypervisor: nutanix-ahv}]}]
    rules:
      - uses: nested-virtualisation
        caps: not-supported
        failed: Virtual machines are nested (not allowed by the AHV 5.20 guide).
        fix: Run them on AHV itself, or see whether the guide for your release allows it.
  - of: nutanix-volumes.shared-disks
    example: {cluster: {service: mscs}, nodes: [{hypervisor: nutanix-ahv}]}
    examples:
      holds:
        - {cluster: {service: mscs}, nodes: [{hypervisor: hyper-v}, {hypervisor: nutanix-ahv}]}
        - {cluster: {service: oracle-clusterware}, nodes: [{hypervisor: nutanix-ahv}]}
      not-applicable:
        - {cluster: {service: mscs}, nodes: [{hypervisor: hyper-v}]}
        - {cluster: {service: veritas-cluster-server}, nodes: [{hypervisor: nutanix-ahv}]}
    rules:
      - {uses: nutanix-volume-groups}
