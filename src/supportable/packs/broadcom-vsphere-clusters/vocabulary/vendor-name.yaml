# Beside vSphere, Broadcom is its vendor and not the vendor of an adapter.

phrases:
  - {say: [broadcom], when: {nodes.hypervisor: vmware}, unless: ["(nic|hba|adapter|card|controller|driver)"], sets: {}}
