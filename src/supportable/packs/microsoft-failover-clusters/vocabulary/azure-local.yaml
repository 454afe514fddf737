# Azure Local as the system of the nodes, or as the hypervisor under them.
terms:
  azure-local: "azure (local|stack hci)"
  guests: "(guest|{nodes.os.release=windows}|(file|print|dhcp)-server)"
  directly: "(directly|<azure-local> (host|node|machine|itself))"

phrases:
  - {say: [<azure-local>], sets: {nodes.os.release: azure-local, cluster.service: mscs}}
  - say: [<azure-local>]
    near: ["{=<guests>}"]
    unless: [<directly>, "<witness> ~ {nodes.os.release=windows}"]
    sets: {nodes.hypervisor: azure-local}
  - say: [<azure-local>]
    when: {any: [{workload.product: {present: true, none_of: [hyper-v, file-server, print-server, dhcp-server, other]}}, {nodes.os.release: {family: [rhel, sles, ubuntu]}}]}
    unless: [<directly>]
    sets: {nodes.hypervisor: azure-local}
