# Words about disks in Azure.
phrases:
  - {say: ["premium (ssd|storage|disk)"], sets: {nodes.azure_premium_storage: true}}
  - {say: ["standard (ssd|hdd|storage|disks!)"], when: {nodes.cloud: azure, workload.product: {is_not: sql-server}}, sets: {nodes.azure_premium_storage: false}}
  - {say: ["azure shared [managed] disk"], sets: {cluster.shared_storage: azure-shared-disk, nodes.cloud: azure}}
  - {say: [iaas], sets: {}}
  - {say: ["svvp (validated|certified|listed) [(configuration|setup|platform)]"], sets: {nodes.hypervisor_validated: true}}
