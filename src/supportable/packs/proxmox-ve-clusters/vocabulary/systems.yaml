# Phrases that appear with Proxmox VE, whatever runs on it.

context: {nodes.hypervisor: proxmox-ve}

phrases:
  # The hosts are based on Debian, which does not mean a guest here.
  - {say: ["{=(proxmox|pve) [ve] [{version}]} [(installed|based|built)] on [top of] {nodes.os.release=debian}"], sets: {}}
  # The hosts have a Corosync of their own, which does not mean Pacemaker.
  - {say: [corosync], unless: ["(pacemaker|linux|guest cluster|{nodes.os.release}|{workload.product})"], reads_as: interconnect}
  - {say: [interconnect], when: {nodes.os.release: none, workload.product: none}, sets: {}}
  - {say: ["(version|release) {version}"], when: {nodes.os.release: none, workload.product: none}, unless: ["(proxmox [ve]|pve) {version}", "(ceph|kernel|interconnect)"], sets: {nodes.hypervisor_version: $1}}

implied:
  - when: {nodes.hypervisor_version: none, any: [{nodes.os.release: {present: true}}, {workload.product: {present: true}}]}
    near: ["((does|will|would|did) proxmox [officially] (support|allow)|(supported by|(ok|okay|fine) (with|for|by)|according to) proxmox)"]
    uses: support-by-the-platform-maker
    because: the question is about Proxmox
