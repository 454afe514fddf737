# Phrases for the central services of SAP, and about any SAP system in a cluster.

terms:
  services: "([sap] ascs [[and] ers]|ers|[sap] central services)"
  s4: "{=s 4}"
  other-software: "(serviceguard|life-keeper|sios|veritas|vcs|infoscale|expresscluster|clusterpro|<no> (cluster|pacemaker))"
  sap-products: "(hana|s 4|netweaver|ascs|central services|ecc|for sap (solution|application|{version})|oracle {!linux}|sql)"
  by-the-cluster: "(cluster (managed|controlled|mounted) (file-system [resource]|mount)|file-system (resource|ra|primitive)|(pacemaker|cluster) [to] (mount|manage|control) [and unmount] {=... (file-system|directory|mount)}|(mount|managed|controlled) by (pacemaker|cluster))"

topics:
  sap-servers-beside-central-services:
    name: application servers or the Web Dispatcher in the central services cluster
    formerly: application servers or the Web Dispatcher in the cluster of the central services
    phrases: [web-dispatcher, application server, dialog instance]
    when: {workload.product: [sap-s4hana, sap-netweaver], cluster.service: pacemaker}

phrases:
  - say: [multi-sid, mcos, "(<several>|five|many) [different] {names} (sids!|sap systems!)"]
    when: {workload.product: [sap-hana, sap-s4hana, sap-netweaver], nodes.cloud: {is_not: azure}}
    unless: [clusters!]
    uses: several-sids
  - say: ["booth [[cluster] ticket manager]", "geo [cluster]"]
    when: {workload.product: [sap-hana, sap-s4hana, sap-netweaver], nodes.os.release: {family: sles}}
    uses: booth
    implies: {cluster.service: pacemaker, cluster.geographically_dispersed: true}

  - {say: [<services>, ensa 2], near: [<s4>], sets: {}}
  - {say: [<services>, ensa 1], near: ["{=(netweaver|ecc)}"], unless: [s 4], sets: {}}
  - {say: [<services>], near: ["{=ensa}"], unless: [hana], sets: {}}
  - {say: ["ensa 1"], unless: ["(hana|s 4|netweaver|windows)", <other-software>], sets: {workload.product: sap-netweaver}, implies: {cluster.service: pacemaker}}
  - {say: ["ensa 2"], unless: ["(hana|s 4|netweaver|windows)", <other-software>], sets: {workload.product: sap-s4hana}, implies: {cluster.service: pacemaker}}
  - {say: ["s 4 hana [(1809|1909|2020|2021|2022|2023|2025)]"], unless: ["(hsr|replication|scale-up|scale-out|saphanasr)", "s 4 hana (1511|1610|1709)"], sets: {workload.product: sap-s4hana}}
  - {say: ["[sap] (ecc [(6|6.0)]|netweaver (7.3|7.31|7.4|7.40|7.5|7.50|7.51|7.52))"], unless: ["(hana|s 4|ensa 2|ecc <ram>)"], near: ["{=(sap|netweaver|ascs|central services)}"], sets: {workload.product: sap-netweaver}}
  - {say: ["ascs [and ers]", "[for] sap central services"], unless: ["(hana|s 4|netweaver|ecc|ensa)"], sets: {workload.product: sap-netweaver}}
  # Here the answer depends on whether they are those of NetWeaver (ENSA1) or of S/4HANA (ENSA2).
  - {say: [<services>], when: {nodes.os.release: sles-16}, near: ["{=(16|16.0)}"], unless: ["(hana|s 4|netweaver|ecc|ensa)"], unknown: true}
  - {say: [<services>], when: {nodes.os.release: {family: rhel}}, near: ["{=(three|four|five|six) node}"], unless: ["(hana|s 4|netweaver|ecc|ensa)"], unknown: true}

  - say: [<by-the-cluster>]
    when: {workload.product: [sap-s4hana, sap-netweaver], nodes.os.release: {family: sles}}
    near: ["{=(ascs|ers|s 4|central services|ensa)}"]
    unless: ["(switch|convert|move|migrate|change|replace|go) ... (to|with|by) simple mount"]
    sets: {workload.simple_mount: false}
    implies: {cluster.service: pacemaker}
    also: ["(mount|unmount|instance|directory|file-system|old|classic|traditional)"]
  - {say: ["(instead of|rather than|in place of) [using] simple mount [(structure|setup|layout)]"], sets: {workload.simple_mount: false}, implies: {cluster.service: pacemaker}}
  - {say: ["simple mount [(structure|setup|layout|architecture)]"], sets: {workload.simple_mount: true}, implies: {cluster.service: pacemaker}, also: ["sapstartsrv [resource agent]"]}

  # A question that names no product of SAP beside these is about all of them.
  - say: ["[for] sap [(product|workload)]"]
    when: {nodes.cloud: [azure, azure-vmware-solution]}
    near: ["{=(azure vmware|avs|third-party|veritas|infoscale|serviceguard|expresscluster|instances!)}"]
    unless: [<sap-products>]
    sets: {workload.product: sap-netweaver}
  - {say: ["sap {=(on|with) oracle {!linux}}"], when: {nodes.cloud: azure}, sets: {workload.product: sap-netweaver}}
  - say: ["third-party (cluster|ha|high-availability) (product|software|framework|solution|tool|manager)"]
    when: {nodes.cloud: [azure, azure-vmware-solution], cluster.service: [none, other, pacemaker]}
    near: ["{=sap}"]
    unless: ["(pacemaker|data-keeper|oracle linux)"]
    sets: {cluster.service: other}
  # Only Linux has an edition of this name.
  - {say: [for sap], when: {nodes.os.release: {family: windows}}, unless: ["(linux|rhel|sles|hana|s 4)"], sets: {workload.product: sap-netweaver}}
