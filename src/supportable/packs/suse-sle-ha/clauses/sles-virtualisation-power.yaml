# The note applies to every guest, regardless of the cluster software.
document: sles-15-virtualisation

clauses:
  - id: sles-15-virtualisation.no-kvm-on-power
    kind: requirement
    says: KVM and Xen do not run on Power.
    section: Architecture support, note on POWER
    words: platform is not supported
    applies: {some: {nodes: {nodes.os.release: [sles-15, sles-16], nodes.hypervisor: [kvm, xen], nodes.os.architecture: ppc64le}}}
    requires: never
    caps: not-supported
    failed: The nodes are KVM or Xen guests on Power.
    fix: Use another hypervisor, or another architecture.
    why: The guide says this about SUSE's own hosts, and lists no others for Power. The topic on SLES 16 says the same (sles-16-virtualization).
    stance: not-allowed
    asked:
      - SLES 15 KVM on ppc64le?
      - Can SUSE 15 cluster nodes be KVM guests on IBM POWER?
      - We want QEMU instead of PowerVM LPARs on our POWER9 machine
      - Is PowerKVM supported with SLES 15?
    examples:
      fails:
        - {nodes: [{os: {release: sles-15, architecture: ppc64le}, hypervisor: kvm}, {os: {release: sles-15, architecture: ppc64le}, hypervisor: none}]}
        - {nodes: [{os: {release: sles-16, architecture: ppc64le}, hypervisor: xen}]}
      unknown:
        - {nodes: [{os: {release: sles-15}, hypervisor: kvm}]}
      not-applicable:
        - {nodes: [{os: {release: sles-15, architecture: x64}, hypervisor: kvm}]}
        - {nodes: [{os: {release: rhel-9, architecture: ppc64le}, hypervisor: kvm}]}
        - {nodes: [{os: {release: sles-15, architecture: ppc64le}, hypervisor: none}]}
