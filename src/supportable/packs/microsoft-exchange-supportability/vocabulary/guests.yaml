# Exchange in virtual machines: mail from Azure, roles, and the storage of guests and hosts.
context: {workload.product: exchange-server}

terms:
  relay: "(smtp relay|smart-host|exchange online protection|eop)"
  sending: "(send|deliver) [(outbound|external)] (mail|e-mail)"
  guest: "(<vm>|virtual|hyper-v|vmware|vsphere|esxi)"

topics:
  direct-mail-from-azure:
    name: mail from Azure to external domains without an SMTP relay
    phrases: ["<sending> (directly|direct) [to (internet|external domain)]", "<no> <relay>"]
    when: {nodes.cloud: azure}
    unless: ["directly to <relay>"]
    also: ["(<sending>|internet|external domain|port 25)"]
    matches: ["Exchange SE in Azure sending mail directly to the internet"]
  azure-smtp-relay:
    name: mail from Azure through an SMTP relay
    phrases: ["(through|via|with|use) <relay>"]
    when: {nodes.cloud: azure}
    unless: ["<no> <relay>"]
    also: ["(<sending>|internet|external domain)"]
    matches: ["Exchange SE in Azure sending mail through a smart host"]
  all-roles-virtual:
    name: all Exchange roles in virtual machines
    formerly: every role of Exchange in virtual machines
    phrases: ["(all|every) [server] role"]
    near: ["<guest>"]
    implies: {nodes.virtual: true}
    matches: ["Exchange SE with all roles in virtual machines"]
  undersized-exchange-guest:
    name: a virtual machine with less storage or performance than its sizing requires
    formerly: a virtual machine with less storage or performance than its sizing asks for
    phrases: ["undersized {=<vm>}", "(not enough|too little|insufficient) (disk space|storage [space]|iops)"]
    near: ["<guest>"]
    implies: {nodes.virtual: true}
    matches: ["Exchange SE in an undersized VM"]
  single-smb-server:
    name: virtual disks on an SMB share that is not highly available
    phrases: ["(not|non) (clustered|highly available)", "(single|stand-alone) file server"]
    near: ["smb (3|3.0)", "(vhd|vhdx)"]
    unless: ["<witness>"]
    implies: {nodes.virtual: true}
    matches: ["Exchange SE with fixed VHDX on SMB 3.0, on a single file server"]
  data-on-guest-system-disks:
    name: Exchange data on the guest's operating system disks
    formerly: Exchange data on the disks of the guest's operating system
    phrases: ["same (spindle|data-store|<disk>) as [guest] (os|operating system)"]
    near: ["<guest>"]
    implies: {nodes.virtual: true}
    matches: ["Exchange SE VM with databases on the same spindles as the OS"]

phrases:
  # A mapping that no two members share is a pass-through disk.
  - say: ["[physical [compatibility] [mode]] (rdm|raw device mapping) [in physical [compatibility] [mode]]", p-rdm]
    near: ["{={workload.product}}"]
    when: {not: {workload.release: {at_most: "2007"}}}
    unless: ["(share|bus|virtual (mode|compatibility|rdm))"]
    sets: {nodes.data_storage: pass-through, nodes.virtual: true}
    matches: [Exchange SE DAG on VMware with physical RDMs]
