# "Hyper-V" is the hypervisor of the nodes where an application or a guest is named, and otherwise the role that the nodes run.

terms:
  application: "(sql|mssql|exchange|dag|availability group|ag|fci|always-on|linux|rhel|red-hat|sles|sle|suse|ubuntu|pacemaker|oracle|postgres|postgresql|mysql|mariadb|sap|hana)"
  release: "[windows] server {year} [r2] [(standard|datacenter)]"
  on-hyper-v: "(on|in|under|auf|unter) [{number}] [<release>] hyper-v"
  guest-cluster: "(guest {names} [failover] cluster|vhd-set|vhds!|(shared|share) vhdx|in-guest|cluster (of|from|out of) [{number}] {names} <vm>|node are {names} (<vm>|virtual))"
  role-in-guests: "((file-server|sofs|dhcp|print-server {!~ [highly available] <vm>}) ... <on-hyper-v>|(in|of|inside|as|on) [{number}] hyper-v [<release>] <vm>)"
  system-in-guests: "(<release> [<vm>]|cluster [<vm>]|wsfc|node|s2d|direct|virtualized!) [,] [(run|supported|as <vm>|in <vm>)] <on-hyper-v>"
  guests-beside-hosts: "(<release> ... <release> <vm>|<release> <vm> ... <release>|on hyper-v ... (inside|s2d in|direct in|cluster in) {names} <vm>)"
  in-guests: "(<application>|<guest-cluster>|<role-in-guests>|<system-in-guests>|<guests-beside-hosts>)"
  beside-hosts: "(<application>|<release> ... <release>)"
  other-hypervisor: "(vmware [(vsphere|esxi)]|vsphere|esxi|esx|kvm|proxmox|nutanix|xen)"
  nested: "(hyper-v ... (nested|inside|(in|on) <other-hypervisor>)|nested {names} hyper-v)"

phrases:
  - say: ["hyper-v [role] {!server {year}}"]
    unless: [<in-guests>]
    sets: {workload.product: hyper-v}
  - {say: ["hyper-v [failover] cluster"], unless: [<in-guests>], sets: {workload.product: hyper-v, cluster.service: mscs}}
  - {say: [hyper-v host], unless: [<in-guests>], sets: {workload.product: hyper-v}}
  - {say: ["hyper-v ([failover] cluster|host)"], near: ["{=<in-guests>}"], sets: {nodes.hypervisor: hyper-v}, implies: {nodes.virtual: true}}

  # The release of the hosts under guests.
  - say:
      - "hyper-v [(host|cluster)] [(run|on|with)] windows server {year} [[failover] (host|cluster)] {!(r2|<vm>)}"
      - "{=(on|under)} windows server {year} hyper-v [[failover] (host|cluster)]"
      - "windows server {year} [hyper-v] host"
    near: ["{=<beside-hosts>}", "{=<in-guests>}", "{=hyper-v}"]
    sets: {nodes.hypervisor: hyper-v, nodes.hypervisor_version: $1}
    implies: {nodes.virtual: true}
  - say: ["hyper-v [(host|cluster)] [(run|on|with)] windows server 2008 r2 [[failover] (host|cluster)] {!<vm>}", "windows server 2008 r2 [hyper-v] host"]
    near: ["{=<beside-hosts>}", "{=<in-guests>}", "{=hyper-v}"]
    sets: {nodes.hypervisor: hyper-v, nodes.hypervisor_version: 2008 R2}
    implies: {nodes.virtual: true}
  - say: ["hyper-v [(host|cluster)] [(run|on|with)] windows server 2012 r2 [[failover] (host|cluster)] {!<vm>}", "windows server 2012 r2 [hyper-v] host"]
    near: ["{=<beside-hosts>}", "{=<in-guests>}", "{=hyper-v}"]
    sets: {nodes.hypervisor: hyper-v, nodes.hypervisor_version: 2012 R2}
    implies: {nodes.virtual: true}

  # The virtual machines that hosts carry do not make the hosts virtual.
  - {say: ["[(highly available|clustered!)] <vm>"], when: {workload.product: hyper-v}, unless: [<in-guests>, <nested>, "(in|inside) {names} <vm>"], sets: {}}
  - {say: [<vm>], when: {nodes.os.release: azure-local}, unless: [<in-guests>, nested, "(in|inside) {names} <vm>"], sets: {}}
  - say: ["(physical|bare-metal) {=(server|machine|host|node|hardware)}"]
    when: {any: [{workload.product: hyper-v}, {nodes.os.release: azure-local}]}
    unless: [<in-guests>, nested, mix]
    sets: {nodes.virtual: false}
  - say: ["[(move|migrate|switch|come) [away]] (from|off|replace|leave) <other-hypervisor>"]
    near: ["{=hyper-v}"]
    unless: ["(live-migrate|live-migration) ... from"]
    sets: {}
  - {say: [<other-hypervisor>], when: {workload.product: hyper-v}, unless: [<in-guests>, <nested>], unknown: true}
