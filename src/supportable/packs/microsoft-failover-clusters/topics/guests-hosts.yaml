# The age of the Hyper-V hosts under guests for which no requirement reads it.
parts:
  - of: windows-guests-on-hyper-v.hosts-without-updates
    example: {nodes: [{hypervisor: hyper-v}]}
    examples:
      holds: [{nodes: [{hypervisor: hyper-v}, {hypervisor: vmware}]}]
    rules:
      - uses: hyper-v-hosts-without-updates
        caps: not-supported
        failed: The Hyper-V hosts no longer receive updates, and a guest needs a host that is up to date.
        fix: Move the virtual machines to newer hosts.
