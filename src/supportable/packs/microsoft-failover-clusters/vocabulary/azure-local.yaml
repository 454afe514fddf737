# Azure Local as the system of the nodes, or as the hypervisor under them.
terms:
  azure-local: "(azure local|azure-stack hci [os])"
  guests: "(guest|{nodes.os.release=windows}|(file|print|dhcp)-server)"
  any-guests: "(<guests>|{nodes.os.release=rhel}|{nodes.os.release=sles}|{nodes.os.release=ubuntu})"
  directly: "(directly|one node with <azure-local>|<azure-local> (host|node|machine|itself))"
  changing: "((upgrade|update|migrate) {names} [it] (from|to)|from [(release|version)] {number})"
  long: "([(over|more than|about)] ([{number}] year|(7|8|9|10|11|12|13|14|15|16|17|18|20|24|30|36) month) [and half])"
  patch: "(update|patch)"
  offline: "(<no> (internet|connection|connectivity) [(access|connection)] [to azure]|offline|disconnected)"
  other-maker: "(dell ... (hp|hpe|lenovo|fujitsu|supermicro|dataon)|(hp|hpe) ... (dell|lenovo|fujitsu|supermicro|dataon)|lenovo ... (dell|hp|hpe|fujitsu|supermicro|dataon)|(fujitsu|supermicro|dataon) ... (dell|hp|hpe|lenovo))"

values:
  nodes.os.feature_update:
    - id: azure-local-20h2
      name: Azure Stack HCI 20H2
      aliases: [Azure Stack HCI version 20H2, Azure Stack HCI OS 20H2, Azure Local 20H2, Azure Local version 20H2,
        Microsoft Azure Stack HCI 20H2, Microsoft Azure Stack HCI version 20H2, Microsoft Azure Local 20H2, Azure Stack HCI OS version 20H2]
      implies: {nodes.os.release: azure-local}
    - id: azure-local-21h2
      name: Azure Stack HCI 21H2
      aliases: [Azure Stack HCI version 21H2, Azure Stack HCI OS 21H2, Azure Local 21H2, Azure Local version 21H2,
        Microsoft Azure Stack HCI 21H2, Microsoft Azure Stack HCI version 21H2, Microsoft Azure Local 21H2, Azure Stack HCI OS version 21H2]
      implies: {nodes.os.release: azure-local}
    - id: azure-local-22h2
      name: Azure Stack HCI 22H2
      aliases: [Azure Stack HCI version 22H2, Azure Stack HCI OS 22H2, Azure Local 22H2, Azure Local version 22H2,
        Microsoft Azure Stack HCI 22H2, Microsoft Azure Stack HCI version 22H2, Microsoft Azure Local 22H2, Azure Stack HCI OS version 22H2]
      implies: {nodes.os.release: azure-local}
    - id: azure-local-23h2
      name: Azure Stack HCI 23H2
      aliases: [Azure Stack HCI version 23H2, Azure Stack HCI OS 23H2, Azure Local 23H2, Azure Local version 23H2,
        Microsoft Azure Stack HCI 23H2, Microsoft Azure Stack HCI version 23H2, Microsoft Azure Local 23H2, Azure Stack HCI OS version 23H2]
      implies: {nodes.os.release: azure-local}

derived:
  - when: {uses: rack-aware-cluster, cluster.sites: 2}
    then: {cluster.geographically_dispersed: false}
    why: the two rooms of a rack aware cluster count as one location
    rank: 90
  - when: {nodes.os.release: azure-local, nodes.os.feature_update: {present: true}}
    then: {uses.azure-local-23h2: true}
    why: the version is 23H2 or earlier
  - when: {nodes.os.release: azure-local, nodes.os.build: {at_least: "10.0.17784", below: "10.0.25398"}}
    then: {uses.azure-local-22h2: true}
    why: the build is older than that of version 23H2
  - when: {nodes.hypervisor: azure-local, nodes.hypervisor_version: {at_least: 20H2, at_most: 23H2}}
    then: {uses.azure-local-23h2-hosts: true}
    why: the version of the hosts is 23H2 or earlier

topics:
  azure-local-23h2-hosts: {name: hosts with Azure Local version 23H2 or earlier}
  azure-local-22h2:
    name: Azure Local version 22H2 or earlier
    includes:
      - {nodes.os.release: azure-local, nodes.os.feature_update: azure-local-20h2}
      - {nodes.os.release: azure-local, nodes.os.feature_update: azure-local-21h2}
      - {nodes.os.release: azure-local, nodes.os.feature_update: azure-local-22h2}
  azure-local-release:
    name: Azure Local release (year and month)
    formerly: release of Azure Local (year and month)
    question: Which release of Azure Local is installed (year and month)?
    kind: integer
    # A release lasts six months, so the one to install depends on the day of the work.
    change: {work: update, to: none, does: Update to a current release of Azure Local}
    phrases:
      - "{=(<azure-local>|release|version) [is] [still] [(on|at|running)]} {number} {!(h|x)}"
      - "{=(<azure-local>|release|version|build)} {version-month}"
    when: {nodes.os.release: azure-local}
    unless: [<changing>]
    also: [release, version, updated]
    matches: [Azure Local release 2601]
  azure-local-23h2:
    name: Azure Local version 23H2 or earlier
    formerly: version 23H2 of Azure Local or an earlier one
    change: {work: change-of-use, to: false, does: Upgrade to a current release of Azure Local}
    phrases: ["[version] (20|21|22|23) h 2", "[os] build 25398", "[(release|version)] 11.2510"]
    when: {nodes.os.release: azure-local}
    unless: ["(upgrade|update|migrate) {names} [it] (from|to)", "h 2 to"]
    also: ["(put off|postpone|defer|delay) [os] (upgrade|update)"]
  azure-local-24h2:
    name: Azure Local version 24H2
    formerly: version 24H2 of Azure Local
    phrases: ["[version] 24 h 2", "[os] build 26100"]
    when: {nodes.os.release: azure-local}
  azure-local-stretched-cluster:
    name: an Azure Local stretched cluster
    sets: {cluster.geographically_dispersed: true}
    formerly: a stretched cluster of Azure Local
  rack-aware-cluster: {name: a rack aware cluster, phrases: [rack-aware], when: {nodes.os.release: azure-local}, also: [across]}
  days-without-azure:
    name: days without a connection to Azure
    kind: integer
    phrases: ["<offline> ... {days}", "{days} ~ <offline>"]
    when: {nodes.os.release: azure-local}
    unless: [disconnected operation]
    matches: [Azure Local offline for 6 weeks]
  volumes: {name: number of volumes in a cluster, formerly: volumes of a cluster, kind: integer, phrases: ["{number} (volume|csv)"], when: {nodes.os.release: azure-local}, unless: [storage replica]}
  infiniband: {name: InfiniBand, phrases: [infiniband], when: {nodes.os.release: azure-local}}
  guest-rdma: {name: RDMA in virtual machines, phrases: [guest rdma], when: {nodes.os.release: azure-local}}
  inbox-network-drivers: {name: inbox network drivers, phrases: ["in-box [(nic|network)] driver"], when: {nodes.os.release: azure-local}}
  lbfo: {name: LBFO teaming}
  lacp: {name: LACP}
  switch-embedded-teaming: {name: Switch Embedded Teaming}
  hardware-security:
    name: "TPM 2.0, Secure Boot or ECC memory"
    phrases: ["tpm [2.0] [(chip|module)]", secure boot, "ecc [<ram>]"]
    when: {nodes.os.release: azure-local}
  missing-hardware-security:
    name: "machines without TPM 2.0, Secure Boot or ECC memory"
    phrases: ["(<no>|lack) (tpm [2.0]|secure boot|ecc [<ram>])", tpm 1.2, "non-ecc [<ram>]", "(secure boot|tpm) [is] [(turned|switched)] (off|disabled)"]
    when: {nodes.os.release: azure-local}
  identical-hardware: {name: nodes with identical hardware}

phrases:
  - {say: [<azure-local>], sets: {nodes.os.release: azure-local, cluster.service: mscs}}
  - say: [<azure-local>]
    near: ["{=<guests>}"]
    unless: [<directly>, "<witness> ~ {nodes.os.release=windows}", "<witness> ~ file-server"]
    sets: {nodes.hypervisor: azure-local}
  - say: [<azure-local>]
    near: ["{=<azure-local>}"]
    when: {any: [{workload.product: {present: true, none_of: [hyper-v, file-server, print-server, dhcp-server, other]}}, {nodes.os.release: {family: [rhel, sles, ubuntu]}}]}
    unless: [<directly>]
    sets: {nodes.hypervisor: azure-local}
  - {say: ["<azure-local> [version] 22 h 2"], near: ["{=<any-guests>}"], unless: [<directly>, <changing>, <witness>], sets: {nodes.hypervisor: azure-local, nodes.hypervisor_version: 22H2}}
  - {say: ["<azure-local> [version] 23 h 2"], near: ["{=<any-guests>}"], unless: [<directly>, <changing>, <witness>], sets: {nodes.hypervisor: azure-local, nodes.hypervisor_version: 23H2}}
  - {say: ["<azure-local> [version] 24 h 2"], near: ["{=<any-guests>}"], unless: [<directly>, <changing>, <witness>], sets: {nodes.hypervisor: azure-local, nodes.hypervisor_version: 24H2}}
  - {say: ["{=<azure-local>} nested {!(resiliency|mirror|two-way|parity)}", "nested {=<azure-local>}"], sets: {nodes.virtual: true}}
  - {say: [<vm>], when: {nodes.os.release: azure-local}, unless: [nested, "(in|inside) <vm>", guest cluster], sets: {}}
  - {say: [disaggregated], when: {nodes.os.release: azure-local}, unless: [s2d, storage spaces direct], sets: {cluster.storage_spaces_direct: false}}
  - {say: ["own (drive|disk)", hyper-converged], when: {nodes.os.release: azure-local}, unless: [san, disaggregated], sets: {cluster.storage_spaces_direct: true}}
  - say: ["stretch [cluster] [(over|across|between) two <site>]"]
    near: ["{=<azure-local>}"]
    when: {nodes.os.release: azure-local}
    unless: ["(20|21|22) h 2", rack]
    uses: azure-local-stretched-cluster
    sets: {cluster.geographically_dispersed: true}

  # Updates.
  - {say: ["build {!{version-month}} {version}"], when: {nodes.os.release: azure-local}, unless: [<changing>, <guests>], sets: {nodes.os.build: $1}}
  - say:
      - "(not|never) [been] (<patch>|(apply|install) [any] update) [it] (for|in) <long>"
      - "<no> <patch> (for|in) <long>"
      - "(skip ... update for|unpatched for) <long>"
      - "<long> (behind|old|out of date)"
      - "(<patch> [(was|it)]|(release|version|build) [is] from) <long> ago"
    when: {nodes.os.release: azure-local}
    unless: ["(hardware|server|machine) (is|are) <long> old"]
    sets: {nodes.os.recent_release: false}
    matches: [Azure Local with no patches for 9 months]
  - say:
      - "<patch> [(it|them)] (monthly|quarterly|(last|this|every) (week|month|quarter)|to (current|latest|newest) (release|version|build|update))"
      - "(release|version|build) [that] is [(only|just)] (1|2|3|4|5) month old"
      - "<patch> [(it|them)] to (current|latest|newest) [(release|version)] [(few|couple of|1|2|3)] (day|week|month) ago"
    when: {nodes.os.release: azure-local}
    unless: [<long>]
    sets: {nodes.os.recent_release: true}

  # Hardware.
  - {say: ["[listed] (from|in|on) <azure-local> (catalog|catalogue)"], sets: {nodes.os.release: azure-local, cluster.service: mscs, cluster.components_certified: true}, denied: {nodes.os.release: azure-local, cluster.service: mscs, cluster.components_certified: false}}
  - {say: ["[listed] (from|in|on) (catalog|catalogue)", "(catalog|catalogue) {=(hardware|machine|server)}"], when: {nodes.os.release: azure-local}, sets: {cluster.components_certified: true}}
  - {say: ["(white-box|home-(built|made|brew)|self-built|diy|custom-built)", "(unlisted|non-validated|uncertified) hardware"], when: {nodes.os.release: azure-local}, sets: {cluster.components_certified: false}}
  - say:
      - "<different> [server] (hardware|model|vendor|manufacturer|server|<cpu>|nic)"
      - "(intel and amd|amd and intel)"
      - "(with|has|from|of) (other|another) (<cpu>|model|make|vendor|manufacturer)"
    when: {nodes.os.release: azure-local}
    uses: different-hardware
  - {say: [<other-maker>], when: {nodes.os.release: azure-local}, unless: ["(or|instead|replace|switch|san|storage|old|versus|vs)"], uses: different-hardware}
  - {say: [identical, "same (make|model|manufacturer|<cpu>)"], when: {nodes.os.release: azure-local}, uses: identical-hardware, also: [model, <cpu>, <nic>]}
  - {say: ["(single|one) <nic> {!for}"], when: {nodes.os.release: azure-local}, uses: single-nic}
  - {say: ["{gb} [of] [ecc] <ram>"], when: {nodes.os.release: azure-local}, unless: [<vm>], uses: memory-gb}
  - {say: ["{gb} (volume|csv)"], when: {nodes.os.release: azure-local}, uses: volume-size-gb}
  - {say: ["lbfo [team]"], when: {nodes.os.release: azure-local}, uses: lbfo}
  - {say: ["lacp [team]"], when: {nodes.os.release: azure-local}, uses: lacp}
  - {say: [switch embedded teaming, set team], when: {nodes.os.release: azure-local}, uses: switch-embedded-teaming}

implied:
  - when: {nodes.os.release: azure-local, any: [{uses.san: true}, {uses.fibre-channel: true}, {uses.iscsi: true}]}
    unless: [pool]
    sets: {cluster.storage_spaces_direct: false}
    because: Azure Local with a SAN
  - when:
      nodes.os.release: azure-local
      any:
        - {cluster.witness.kind: disk}
        - {uses.volumes: {present: true}}
        - {uses.volume-size-gb: {present: true}}
        - {uses.node-capacity-gb: {present: true}}
        - {uses.pool-capacity-gb: {present: true}}
        - {uses.capacity-drives-per-node: {present: true}}
        - {uses.multipath-io: true}
    unless: ["(<san>|lun|disaggregated)"]
    sets: {cluster.storage_spaces_direct: true}
    because: no SAN stated
  - {when: {nodes.os.release: azure-local, uses.racks: 2}, uses: rack-aware-cluster, because: two racks}
  - {when: {nodes.hypervisor: azure-local, workload.product: [none, file-server, print-server, dhcp-server]}, clustered: true, tries: {nodes.os.release: windows}}
