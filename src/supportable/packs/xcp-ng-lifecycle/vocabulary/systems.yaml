# Phrases that appear with XCP-ng.

context: {nodes.hypervisor: xcp-ng}

phrases:
  - {say: [xen orchestra, pool], sets: {}}
  - {say: ["(version|release) {version}"], when: {nodes.os.release: none, workload.product: none}, unless: ["xcp-ng {version}", kernel], sets: {nodes.hypervisor_version: $1}}

implied:
  - when: {nodes.hypervisor_version: none}
    near: ["((does|will|would|did) vates [officially] (support|allow)|(supported by|(ok|okay|fine) (with|for|by)|according to) vates)"]
    uses: support-by-the-platform-maker
    because: the question is about Vates
