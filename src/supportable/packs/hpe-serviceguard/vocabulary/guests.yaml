# Phrases for Serviceguard in virtual machines, and what questions about it imply.

context: {cluster.service: serviceguard}

terms:
  other-vendors: "(microsoft|broadcom|canonical|red-hat|suse)"

topics:
  serviceguard-on-esx-hosts:
    name: Serviceguard on the ESX hosts
    phrases: ["{=(esx|esxi)} host"]
    unless: ["(vm|virtual|in guest)"]

phrases:
  # The A of A.11.20 is read as an article.
  - {say: ["{=serviceguard [for linux]} {version} {!<machine>}"], sets: {cluster.version: $1}}
  - {say: ["(mix|physical [(<machine>|one)])"], near: ["{=physical}", "{=<vm>}"], unless: [physical host], uses: physical-and-virtual-nodes}

implied:
  - {when: {nodes.hypervisor: [vmware, kvm], cluster.version: {at_least: 11.20.20}}, unless: [<other-vendors>], alone: [serviceguard-11.20.guests]}
  - {when: {cluster.version: {below: 11.20.20}}, near: ["{=(<vm>|virtual)}"], unless: [<other-vendors>], alone: [serviceguard-11.20.10.guests-not-hosts]}
  - {unless: [<other-vendors>], alone: []}
  - when: {not: {cluster.version: {at_most: "11.99"}}}
    near: ["((does|will|would|did) (hpe|hp) [officially] (support|allow)|(supported by|(ok|okay|fine) (with|for|by)|according to) (hpe|hp))"]
    uses: support-by-the-platform-maker
    because: the question is about HPE
