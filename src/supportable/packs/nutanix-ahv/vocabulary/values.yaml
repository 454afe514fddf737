issuer: {name: Nutanix}

values:
  nodes.hypervisor:
    - id: nutanix-ahv
      name: Nutanix AHV
      aliases: [AHV, Nutanix, Nutanix Acropolis, Acropolis, Nutanix Acropolis Hypervisor, Nutanix HCI]
      implies: {nodes.virtual: true}
      built_on: kvm
