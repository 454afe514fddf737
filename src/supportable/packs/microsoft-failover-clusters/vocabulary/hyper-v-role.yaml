# "Hyper-V" is the hypervisor of the nodes where an application or a guest is named, and otherwise the role that the nodes run.

terms:
  application: "(sql|mssql|exchange|dag|availability group|ag|fci|always-on|linux|rhel|red-hat|sles|sle|suse|ubuntu|pacemaker|oracle|postgres|postgresql|mysql|mariadb|sap|hana)"
  release: "([windows] server|windows) {year} [r2] [(standard|datacenter)]"
  on-hyper-v: "(on|in|under|auf|unter) [{number}] [<release>] hyper-v"
  guest-cluster: "(guest {names} [failover] cluster|vhd-set|vhds!|(shared|share) vhdx|in-guest|cluster (of|from|out of) [{number}] {names} <vm>|node are {names} (<vm>|virtual))"
  role-in-guests: "((file-server|sofs|dhcp|print-server {!~ [highly available] <vm>}) ... <on-hyper-v>|(in|of|inside|as|on) [{number}] hyper-v [<release>] <vm>)"
  system-in-guests: "(<release> [guest] [<vm>]|cluster [<vm>]|wsfc|node {!in hyper-v cluster}|s2d|direct|virtualized!) [,] [(run|supported|[(as|in)] [a] <vm>)] <on-hyper-v>"
  guests-beside-hosts: "(<release> ... <release> <vm>|<release> <vm> ... <release>|on hyper-v ... (inside|s2d in|direct in|cluster in) {names} <vm>)"
  in-guests: "(<application>|<guest-cluster>|<role-in-guests>|<system-in-guests>|<guests-beside-hosts>)"
  beside-hosts: "(<application>|<release> ... <release>)"
  beyond-hyper-v-server: "(s2d|storage spaces direct|storage replica|dedup|deduplication)"
  other-hypervisor: "(vmware [(vsphere|esxi)]|vsphere|esxi|esx|kvm|proxmox|nutanix|xen)"
  nested: "(hyper-v ... (nested|inside|(in|on) <other-hypervisor>)|nested {names} hyper-v)"

phrases:
  - say: ["hyper-v [role] {!server {year}}"]
    unless: [<in-guests>]
    # A text about a known system need not name its application again.
    when: {workload.product: [none, other, hyper-v, file-server, print-server, dhcp-server]}
    sets: {workload.product: hyper-v}
  - {say: ["hyper-v [failover] cluster"], unless: [<in-guests>], sets: {workload.product: hyper-v, cluster.service: mscs}}
  - {say: [hyper-v hosts!], unless: [<in-guests>], sets: {workload.product: hyper-v}, cue: cluster}
  - {say: [hyper-v host!], unless: [<in-guests>], when: {workload.product: [none, other, hyper-v, file-server, print-server, dhcp-server]}, sets: {workload.product: hyper-v}}
  - {say: ["hyper-v ([failover] cluster|host)"], near: ["{=<in-guests>}"], sets: {nodes.hypervisor: hyper-v}, implies: {nodes.virtual: true}}
  - {say: ["{!one!} {number} hyper-v hosts!"], unless: [<in-guests>], sets: {workload.product: hyper-v, nodes: $1}}
  - {say: ["{!one!} {number} hyper-v hosts!"], near: ["{=<in-guests>}"], sets: {nodes.hypervisor: hyper-v}, implies: {nodes.virtual: true}}
  - say: ["(on|share) (same|one|single) hyper-v host {!(each|per)}"]
    near: ["{=<in-guests>}"]
    unless: ["(<witness>|<dc>|never|not)"]
    sets: {nodes.hypervisor: hyper-v, cluster.nodes_share_host: true}
    implies: {nodes.virtual: true}
  - say: ["on (different|separate) hyper-v host"]
    near: ["{=<in-guests>}"]
    sets: {nodes.hypervisor: hyper-v, cluster.nodes_share_host: false}
    implies: {nodes.virtual: true}

  # The release of the hosts under guests.
  - say:
      - "hyper-v [(host|cluster)] [(run|on|with)] windows server {year} [[failover] cluster] {!(r2|<vm>)}"
      - "{=(on|under)} windows server {year} hyper-v [[failover] cluster]"
      - "windows server {year} [hyper-v] {=host}"
    near: ["{=<beside-hosts>}", "{=<in-guests>}", "{=hyper-v}"]
    sets: {nodes.hypervisor: hyper-v, nodes.hypervisor_version: $1}
    implies: {nodes.virtual: true}
  - say: ["hyper-v [(host|cluster)] [(run|on|with)] windows server 2008 r2 [[failover] cluster] {!<vm>}", "windows server 2008 r2 [hyper-v] {=host}"]
    near: ["{=<beside-hosts>}", "{=<in-guests>}", "{=hyper-v}"]
    sets: {nodes.hypervisor: hyper-v, nodes.hypervisor_version: 2008 R2}
    implies: {nodes.virtual: true}
  - say: ["hyper-v [(host|cluster)] [(run|on|with)] windows server 2012 r2 [[failover] cluster] {!<vm>}", "windows server 2012 r2 [hyper-v] {=host}"]
    near: ["{=<beside-hosts>}", "{=<in-guests>}", "{=hyper-v}"]
    sets: {nodes.hypervisor: hyper-v, nodes.hypervisor_version: 2012 R2}
    implies: {nodes.virtual: true}

  # The virtual machines that hosts carry do not make the hosts virtual.
  - {say: ["[(highly available|clustered!)] <vm>"], when: {workload.product: hyper-v}, unless: [<in-guests>, <nested>, "(in|inside) {names} <vm>"], sets: {}}
  - say: ["(physical|bare-metal) {=(server|machine|host|node|hardware)}"]
    when: {any: [{workload.product: hyper-v}, {nodes.os.release: azure-local}]}
    unless: [<in-guests>, nested, mix]
    sets: {nodes.virtual: false}
  - say: ["[(move|migrate|switch|come) [away]] (from|off|replace|leave) <other-hypervisor>"]
    near: ["{=hyper-v}"]
    unless: ["(live-migrate|live-migration) ... from"]
    sets: {}
  - {say: [<other-hypervisor>], when: {workload.product: hyper-v}, unless: [<in-guests>, <nested>], unknown: true}

  - {say: ["[free] hyper-v server [windows server] 2016"], clustered: true, unless: [<in-guests>, <beyond-hyper-v-server>], sets: {workload.product: hyper-v, nodes.os.release: windows-server-2016}}
  - {say: ["[free] hyper-v server [windows server] 2019"], clustered: true, unless: [<in-guests>, <beyond-hyper-v-server>], sets: {workload.product: hyper-v, nodes.os.release: windows-server-2019}}
  - say: ["{=hyper-v [failover] cluster} rolling [os] <upgrade>"]
    unless: [<in-guests>, <permanently>]
    sets: {cluster.rolling_upgrade: operating-system}
  # A print server in a virtual machine that a cluster moves is no role of that cluster.
  - {say: ["print-server {=~ [highly available] <vm>}"], near: ["{=hyper-v}"], unless: ["(guest cluster|clustered! print|print-server cluster)"], sets: {}}
  # Services of Azure that hosts use; the hosts do not run there.
  - {say: ["azure (site recovery|backup|arc|monitor|update manager|migrate)", "{=to} azure {!(local|stack)}"], when: {workload.product: hyper-v}, unknown: true}
  # What a pool or a file server carries does not make its nodes virtual.
  - say: ["{=(for|hold|host|store|carry)} vms!"]
    when: {any: [{cluster.storage_spaces_direct: true}, {workload.topology: scale-out-file-server}]}
    unless: [<in-guests>, <other-hypervisor>, "(guest|azure|(in|inside|on) vms!)"]
    sets: {}

implied:
  # Only hosts of Hyper-V have these.
  - near: ["{=((v-switch|virtual switch) ... (lbfo|set!|embedded)|(lbfo|set!|embedded) ... (v-switch|virtual switch)|<vm> ... (config|configuration) version)}"]
    when: {workload.product: none, nodes.hypervisor: none, nodes.os.release: {is_not: azure-local}}
    sets: {workload.product: hyper-v}
    because: a Hyper-V feature
