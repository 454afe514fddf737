# Phrases for vSphere and its disks.
phrases:
  - {say: ["(v-motion|drs)"], unless: [storage v-motion], sets: {nodes.live_migration: true}, implies: {nodes.hypervisor: vmware}, also: ["((another|other) host|maintenance|move|migrate)"]}
  - {say: ["physical [compatibility] [mode] rdm", p-rdm, "rdm [in] physical [compatibility] [mode]"], sets: {cluster.shared_storage: rdm-physical}}
  - {say: ["virtual [compatibility] [mode] rdm", v-rdm, "rdm [in] virtual [compatibility] [mode]"], sets: {cluster.shared_storage: rdm-virtual}}
  - {say: ["multi-writer [(flag|disk|vmdk)]"], sets: {cluster.shared_storage: vmdk-multi-writer}}
  - {say: [clustered vmdk], sets: {cluster.shared_storage: vmdk-clustered}}
  - {say: ["(vvol|virtual volume)"], when: {workload.product: {is_not: exchange-server}}, sets: {cluster.shared_storage: vvol}}
  - {say: ["[shared (disk|vmdk) ~] nfs datastore"], near: ["(shared!|fci)"], when: {workload.product: {is_not: exchange-server}}, sets: {cluster.shared_storage: nfs}}
  - {say: [cluster in box], when: {nodes.hypervisor: vmware}, sets: {cluster.nodes_share_host: true}}
  # vCenter is upgraded before its hosts, which may therefore run an older release. `{!{!vcenter}}`: the name begins with that word.
  - say: ["{!{!vcenter}} {nodes.hypervisor_version}"]
    near: [vcenter]
    unless: ["{!vcenter} {nodes.hypervisor_version}", "vcenter [server] {version} ... (to {version}|vcenter [server] {version})"]
    sets: {nodes.hypervisor: vmware}
    implies: {nodes.hypervisor_version: $1, nodes.virtual: true}
  # Where the hosts have a release of their own, that of vCenter is only its own. The table of programs has its dates.
  - say: ["{!{!vcenter}} {nodes.hypervisor_version}"]
    near: ["{!vcenter} {nodes.hypervisor_version}"]
    sets: {nodes.hypervisor: vmware}
