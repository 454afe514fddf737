document: sles-15-virtualisation

applies:
  all:
    # The list is about every guest. The clouds come from the guides to High Availability.
    - {any: [{cluster.service: pacemaker}, {every: {nodes: {nodes.cloud: none}}}]}
    - {some: {nodes: {nodes.os.release: [sles-15, sles-16]}}}

clauses:
  - id: sles-15-virtualisation.hosts
    kind: requirement
    says: The virtual machines run on a hypervisor or cloud on which SUSE supports this release of SLES.
    section: Supported host environments (hypervisors)
    words: The following third-party host environments are supported
    # Hosts that are older than the list are left to the next clause, so that this one does not call them listed.
    applies:
      all:
        - {some: {nodes: {nodes.virtual: true}}}
        - not:
            some:
              nodes:
                any:
                  - {nodes.cloud: none, nodes.hypervisor: vmware, nodes.hypervisor_version: {below: "6.5"}}
                  - {nodes.cloud: none, nodes.hypervisor: vmware, nodes.hypervisor_version: {below: "6.7"}, nodes.os.release: sles-16}
                  - {nodes.cloud: none, nodes.hypervisor: oracle-linux-kvm, nodes.hypervisor_version: {below: "7"}}
    requires: {every: {nodes: {in_matrix: sles-15-virtualisation.hosts}}}
    caps: requirement-not-met
    failed: >-
      {nodes.os.release} is not listed as a guest on this release of the hypervisor[ ({nodes.hypervisor} {nodes.hypervisor_version})].
    fix: Upgrade the hosts to a release that SUSE lists, or look up the combination in SUSE's YES certification database.
    why: >-
      The guide lists what is supported and does not describe anything as unsupported; for other hosts, including older releases, it points
      to the YES certification database. KVM and Xen are listed with SLES as the host. The High Availability guide has no additional
      requirements for virtual nodes.
    asked:
      - Supported hypervisors for SLES 15?
      - Does SUSE support SLES guests on Proxmox or Nutanix AHV?
      - We are upgrading ESXi, will our SUSE VMs remain supported?
      - Which Hyper-V, VMware or cloud hosts are listed for SLES?
    examples:
      holds:
        - {cluster: {service: none}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: vmware, hypervisor_version: "8.0", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, cloud: aws, hypervisor: vmware, hypervisor_version: "6.0"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: aws, hypervisor: vmware, hypervisor_version: "6.5"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: nutanix-ahv, hypervisor_version: "5.20"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: oracle-vm-server, hypervisor_version: "3"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, cloud: none, hypervisor: oracle-vm-server, hypervisor_version: "3.4.7"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, cloud: aws, hypervisor: oracle-linux-kvm, hypervisor_version: "6"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: vmware, hypervisor_version: 8.0.3, cloud: none}, {os: {release: sles-15}, virtual: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: vmware, hypervisor_version: "6.5", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, hypervisor: vmware, hypervisor_version: "6.7", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: hyper-v}, {os: {release: sles-16}, virtual: true, hypervisor: kvm, guest_listed: true}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: xen, guest_listed: true}, {os: {release: sles-15}, virtual: true, hypervisor: xenserver}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: proxmox-ve, guest_listed: true}, {os: {release: sles-15}, virtual: true, hypervisor: xcp-ng, guest_listed: true}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: red-hat-virtualization, guest_listed: true}, {os: {release: sles-15}, virtual: true, hypervisor: openshift-virtualization, guest_listed: true}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: nutanix-ahv}, {os: {release: sles-16}, virtual: true, hypervisor: oracle-linux-kvm, hypervisor_version: "7"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: oracle-vm-server, hypervisor_version: "3.4"}, {os: {release: sles-16}, virtual: true, hypervisor: hyper-v, hypervisor_version: "2019"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: other, cloud: azure}, {os: {release: sles-16}, virtual: true, cloud: aws}, {os: {release: sles-15}, virtual: true, cloud: google-cloud}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: kvm, guest_listed: true}, {os: {release: sles-16}, virtual: true, hypervisor: nutanix-ahv}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: oracle-linux-kvm, hypervisor_version: "8.10"}, {os: {release: sles-16}, virtual: true, hypervisor: oracle-vm-server, hypervisor_version: "3.4.7"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: hyper-v, hypervisor_version: "2022"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: hyper-v, hypervisor_version: "2025"}]}
      unknown:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: hyper-v, hypervisor_version: "2012"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: hyper-v, hypervisor_version: "2012 R2"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: hyper-v, hypervisor_version: "2008"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: hyper-v, hypervisor_version: "2008 R2"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: hyper-v, hypervisor_version: "2016"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: oracle-vm-server, hypervisor_version: "2.2"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: hyper-v, hypervisor_version: "6.3"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: other, hypervisor_version: "2022"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: false}, {os: {release: sles-12}, virtual: true, cloud: none, hypervisor: hyper-v, hypervisor_version: "2022"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: false}, {os: {release: sles-12}, virtual: true, cloud: none, hypervisor: nutanix-ahv, hypervisor_version: "10"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: false}, {os: {release: sles-12}, virtual: true, cloud: none, hypervisor: oracle-linux-kvm, hypervisor_version: "8"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: false}, {os: {release: sles-12}, virtual: true, cloud: none, hypervisor: oracle-vm-server, hypervisor_version: "3.4"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, cloud: none, hypervisor: oracle-linux-kvm, hypervisor_version: "9"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, cloud: none, hypervisor: oracle-vm-server, hypervisor_version: "3.3"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, virtual: true, hypervisor: hyper-v, cloud: none}, {os: {release: sles-15}, virtual: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, virtual: true, hypervisor: kvm, guest_listed: true, cloud: none}, {os: {release: sles-15}, virtual: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: other, guest_listed: true, cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: kvm, cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: kvm, guest_listed: false, cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, hypervisor: vmware, hypervisor_version: "9.0", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, hypervisor: proxmox-ve, hypervisor_version: "8.0", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: vmware, hypervisor_version: "9.0", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, hypervisor: xen, cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: proxmox-ve, hypervisor_version: "6.4", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, virtual: true, cloud: aws}, {os: {release: sles-15}, virtual: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, virtual: true, hypervisor: vmware, hypervisor_version: "7.0", cloud: none}, {os: {release: sles-15}, virtual: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, virtual: true, hypervisor: kvm, cloud: none}, {os: {release: sles-15}, virtual: false}]}
      not-applicable:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, cloud: none, hypervisor: vmware, hypervisor_version: "6.0"}, {os: {release: sles-15}, virtual: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: vmware, hypervisor_version: "6.5"}, {os: {release: sles-16}, virtual: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: true, cloud: none, hypervisor: oracle-linux-kvm, hypervisor_version: "6.10"}, {os: {release: sles-15}, virtual: false}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, virtual: false}, {os: {release: sles-15}, virtual: false}]}
        - {cluster: {service: serviceguard}, nodes: [{os: {release: sles-15}, virtual: true, hypervisor: vmware, hypervisor_version: "8.0", cloud: none}, {os: {release: sles-15}, virtual: true, hypervisor: vmware, hypervisor_version: "8.0", cloud: aws}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, virtual: true, hypervisor: vmware, hypervisor_version: "8.0", cloud: none}]}

  - id: sles-15-virtualisation.oldest-hosts
    kind: requirement
    says: SUSE lists VMware ESXi 6.5 and later (6.7 and later for SLES 16) and Oracle Linux KVM 7 and later as hosts.
    section: Supported host environments (hypervisors)
    words: The following third-party host environments are supported
    applies: {some: {nodes: {nodes.hypervisor: [vmware, oracle-linux-kvm]}}}
    requires: {every: {nodes: {in_matrix: sles-15-virtualisation.oldest-hosts}}}
    caps: not-supported
    failed: >-
      {nodes.os.release} is not listed as a guest on this release of the hypervisor[ ({nodes.hypervisor} {nodes.hypervisor_version})].
    fix: Upgrade the hosts to a release that SUSE lists, or look up the combination in SUSE's YES certification database.
    why: The guide does not rule out older releases; it points to the YES certification database.
    asked:
      - Oldest ESXi for SLES 15?
      - Can SLES 16 run on ESXi 6.5?
      - Our hosts are still on vSphere 6.0, does SUSE list them?
      - Which Oracle Linux KVM release do SUSE guests need at least?
    examples:
      holds:
        - {cluster: {service: none}, nodes: [{os: {release: sles-15}, hypervisor: vmware, hypervisor_version: "8.0", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: vmware, hypervisor_version: "6.5", cloud: none}, {os: {release: rhel-8}, hypervisor: none}, {hypervisor: hyper-v}, {hypervisor: nutanix-ahv}, {hypervisor: kvm}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: vmware, hypervisor_version: "8.0", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, hypervisor: vmware, hypervisor_version: "6.7", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, hypervisor: vmware, hypervisor_version: "8.0", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: oracle-linux-kvm, hypervisor_version: "7", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: oracle-linux-kvm, hypervisor_version: "8", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: oracle-linux-kvm, hypervisor_version: "6", cloud: azure}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: oracle-linux-kvm, hypervisor_version: "6", cloud: aws}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: oracle-linux-kvm, hypervisor_version: "6", cloud: google-cloud}]}
      unknown:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, virtual: true, cloud: none, hypervisor: oracle-linux-kvm, hypervisor_version: "6.10"}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: vmware, hypervisor_version: "6.0", cloud: none}, {os: {release: sles-15}, hypervisor: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}, hypervisor: vmware, hypervisor_version: "6.5", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: oracle-linux-kvm, hypervisor_version: "6.10", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: vmware, hypervisor_version: "8.0", cloud: none}, {os: {release: sles-12}, hypervisor: vmware, hypervisor_version: "8.0", cloud: none}]}
      not-applicable:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hypervisor: kvm, hypervisor_version: "8", cloud: none}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}, hypervisor: vmware, hypervisor_version: "6.0", cloud: none}]}
        - {cluster: {service: serviceguard}, nodes: [{os: {release: sles-15}, hypervisor: vmware, hypervisor_version: "8.0", cloud: none}, {os: {release: sles-15}, hypervisor: vmware, hypervisor_version: "8.0", cloud: aws}]}
