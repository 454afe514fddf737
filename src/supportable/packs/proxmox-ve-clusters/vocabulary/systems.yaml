# Words beside Proxmox VE, whatever runs on it.

context: {nodes.hypervisor: proxmox-ve}

phrases:
  # The hosts have a Corosync of their own.
  - {say: [corosync], when: {nodes.os.release: none, workload.product: none}, unless: ["(pacemaker|linux|guest cluster)"], sets: {}}
  - {say: ["(version|release) {version}"], when: {nodes.os.release: none, workload.product: none}, unless: ["(proxmox [ve]|pve) {version}", "(ceph|kernel|corosync)"], sets: {nodes.hypervisor_version: $1}}

implied:
  - when: {nodes.hypervisor_version: none, any: [{nodes.os.release: {present: true}}, {workload.product: {present: true}}]}
    near: ["{=((does|will|would|did) proxmox [officially] (support|allow)|(supported by|(ok|okay|fine) (with|for|by)|according to) proxmox)}"]
    uses: support-by-the-platform-maker
    because: Proxmox is asked
