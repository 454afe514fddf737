# Phrases for guests of Nutanix AHV, and what questions about it imply.

context: {nodes.hypervisor: nutanix-ahv}

topics:
  nutanix-volume-groups:
    name: Nutanix volume groups
    formerly: volume groups of Nutanix
    phrases: ["[iscsi] volume group", "{=nutanix} volumes!"]

phrases:
  - {say: ["nested [(virtualization|virt|<vm>|hypervisor)]"], uses: nested-virtualisation}
  # A hypervisor that is nested in AHV is not the one that runs the nodes.
  - {say: ["(esx|esxi|hyper-v|kvm)"], near: ["{=nested}", "{=(on|in|inside|under) (nutanix|ahv)}"], unless: ["(from|instead|than)"], sets: {}}

implied:
  - when: {nodes.nutanix_aos_version: none, uses.nutanix-volume-groups: none, any: [{nodes.os.release: {present: true}}, {workload.product: {present: true}}]}
    near: ["((does|will|would|did) nutanix [officially] (support|allow)|(supported by|(ok|okay|fine) (with|for|by)|according to) nutanix)"]
    uses: support-by-the-platform-maker
    because: the question is about Nutanix
