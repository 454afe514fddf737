# The witness of a database availability group.
context: {workload.product: exchange-server, workload.topology: database-availability-group}

terms:
  dag: "{names} {=(dag|database availability group)}"
  subsystem: "[{=exchange}] trusted subsystem"
  several-dags: "(<several>|both|another|new) <dag>"
  other: "(another|other|different|second)"
  member: "(member|node|mailbox server)"
  folder: "[witness] (folder|directory)"
  device: "((synology|qnap|truenas) [nas]|nas|usb (stick|drive|disk|key)|router|[linux] samba|linux|azure (files!|file share)) [(share|box|device|server)]"
  windows: "{nodes.os.release=windows}"
  witness-of: "<witness> [(of|for) {names}]"

topics:
  trusted-subsystem-on-witness:
    name: Exchange Trusted Subsystem as a local administrator of the witness
    phrases: [<subsystem>]
    near: ["(local (admin|administrator)|administrators!)"]
    unless: ["(<no>|refuse) ... trusted subsystem", "trusted subsystem [is] not"]
    also: ["(local|group)"]
  witness-without-trusted-subsystem:
    name: a witness on which Exchange Trusted Subsystem is not an administrator
    formerly: a witness on which Exchange Trusted Subsystem is no administrator
    phrases: ["(<no>|refuse) ... <subsystem>", "<subsystem> [is] not"]
    also: ["[local] (admin|administrator) [group]"]
  non-exchange-witness:
    name: a witness server without Exchange
    phrases: ["([with] no|without) exchange [(on it|installed)]", non exchange]
    near: [<witness>]
    unless: ["(linux|samba|nas|appliance|workgroup)"]
  dag-witness-in-other-domain:
    name: a DAG witness in another domain of the forest
    formerly: the witness of a DAG in another domain of the forest
    phrases: ["{=<witness-of> ~} in (child|root|parent|sibling|different|another|separate|sub) [ad] domain"]
    unless: ["((other|another|different|separate|trusted|2) forest|domains!)"]
    also: ["(of|in) [same] forest"]
    matches: [Exchange SE DAG with its witness in a child domain]
  witness-in-other-dag:
    name: a witness that is a member of another DAG
    phrases:
      - "<member> (of|in|from) <other> <dag>"
      - "<member> (of|in|from) (one|first) ... {=<witness>} (for|of) <other>"
    near: [<witness>]
    unless: ["((same|own) <dag>|both)"]
    also: ["(2|first)"]
  witness-for-several-dags:
    name: one witness server for several DAGs
    phrases:
      - "(own|separate|different|unique) (<folder>|[witness] share)"
      - "(same|share [(same|one)]|single|one) {=<witness> {!(folder|directory)}}"
      - "{=<witness> [be] [used] (for|by|of)} <several>"
    near: [<witness>, <several-dags>]
    unless: ["(same|one|single) (<folder>|witness share|witnessdirectory)", "<member> ... <witness>"]
    also: ["(<several>|same|another|single)"]
    matches: ["Can two Exchange SE DAGs share a witness server?"]
  shared-witness-directory:
    name: one witness directory for several DAGs
    phrases: ["(same|one|single) (<folder>|witnessdirectory)"]
    near: ["(<witness>|witnessdirectory)", <several-dags>]
    unless: ["(each|per|own|separate|different)"]
  alternate-witness:
    name: an alternate witness server
    phrases: ["alternate {=(<witness>|file share)}", "(alternatewitnessserver|alternatewitnessdirectory)"]
  dag-witness-in-azure-vm:
    name: a DAG witness in an Azure virtual machine
    formerly: the witness of a DAG in an Azure virtual machine
    phrases: ["[windows] [file server] (<vm>|file server) in azure", "azure [file server] <vm>"]
    near: [<witness>]
    unless: [cloud witness, "members! ... in azure"]
    also: ["(vpn|site-to-site|multi-site|reach|third)"]
  dag-witness-on-other-windows:
    name: a witness with a different Windows release from the DAG members
    formerly: a witness with another Windows than the members of the DAG
    phrases: ["{=<witness-of> ~} (older|newer|different|current|newest|latest) (os|operating system|windows {![server] {year}}) [version]"]
  dag-witness-on-domain-controller:
    name: a DAG witness on a domain controller
    formerly: the witness of a DAG on a domain controller
    phrases: ["<witness> [(of|for) {names}] ~ <dc>", "<dc> ~ <witness>"]
    unless: ["<no> ~ <dc>"]
    sets: {cluster.witness.kind: file-share}
  witness-by-ip-address:
    name: a witness server specified by IP address
    formerly: a witness server that is given by its IP address
    phrases: ["{=<witness-of> ~} [(specified|given|configured)] by ip [address]", "ip [address] (for|as) {=(<witness>|witnessserver)}"]
    unless: ["static"]
    also: ["(specify|instead of (name|fqdn))"]
    matches: ["Exchange SE DAG with the witness given by IP address"]
  automatic-datacenter-failover:
    name: automatic failover of a DAG between datacenters
    phrases: ["automatic <site> fail-over"]
    implies: {cluster.geographically_dispersed: true}
    matches: ["Exchange SE DAG with automatic datacenter failover"]
  manual-datacenter-switchover:
    name: a manual switchover of a DAG between datacenters
    phrases: ["manual <site> (switch-over|fail-over)"]
    implies: {cluster.geographically_dispersed: true}
    matches: ["Exchange SE DAG with a manual datacenter switchover"]

phrases:
  # The releases named for a witness are not those of the members.
  - say: ["<windows> (for|as) {=<witness>}"]
    sets: {cluster.witness.os.release: $1}
    matches: [Exchange SE DAG with Windows Server 2016 for the witness]
  - say: ["[<windows> [,]] [<windows> [,]] [<windows> [,]] <windows> [,] (and|or) <windows> (for|as) {=<witness>}"]
    unknown: true
  - say: ["<witness-of> ~ <device>", "<device> [supported] ~ <witness>"]
    unless: ["(<vm>|back-up|iscsi)"]
    sets: {cluster.witness.kind: file-share, cluster.witness.os.release: other}
  - say: ["<witness> [is] (not (in use|used)|unused|idle)", unused witness, "node majority {!(and|with|plus)}"]
    unless: ["(file-share|fsw)"]
    sets: {cluster.witness.kind: none}
  - {say: ["(witnessserver|witnessdirectory)"], sets: {cluster.witness.kind: file-share}}
  - say: ["{=<witness-of> ~} (member of (same|own|that same)|part of|included in) <dag>"]
    sets: {cluster.witness.kind: file-share, cluster.witness.is_member: true}
  - say: ["{=<witness-of> ~} (separate|dedicated) [windows] [(file|member)] server"]
    sets: {cluster.witness.kind: file-share, cluster.witness.is_member: false}
  - say: ["<witness-of> ~ [stand-alone] workgroup [server]", "[stand-alone] workgroup [server] ~ <witness>"]
    sets: {cluster.witness.kind: file-share, cluster.witness.in_domain: false, cluster.witness.same_forest: false}
  - {say: ["azure [blob] storage account"], near: [cloud witness], sets: {}}
