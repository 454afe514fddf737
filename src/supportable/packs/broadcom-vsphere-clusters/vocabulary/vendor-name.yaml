# Next to vSphere, "Broadcom" means its vendor, not the vendor of an adapter.

phrases:
  - {say: [broadcom], when: {nodes.hypervisor: vmware}, unless: ["(nic|hba|adapter|card|controller|driver)"], sets: {}}
