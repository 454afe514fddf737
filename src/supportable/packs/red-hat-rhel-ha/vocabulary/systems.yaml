# What questions about Pacemaker leave unsaid.
implied:
  - {clustered: true, when: {nodes.os.release: {family: [rhel, sles]}}, sets: {cluster.service: pacemaker}, because: a cluster on RHEL or SLES}
  - {near: [red hat], tries: {nodes.os.release: rhel}}
  - {near: ["(suse|sle)"], tries: {nodes.os.release: sles}}
  - when: {any: [{cluster.service: pacemaker}, {workload.product: [sap-hana, sap-s4hana, sap-netweaver]}]}
    unless: ["(rocky|alma|almalinux|centos|debian|fedora|opensuse|amazon linux|aix|solaris|freebsd)"]
    tries: {nodes.os.release: [rhel, sles]}
  - {when: {nodes.os.release: {family: [rhel, sles, ubuntu]}, nodes.virtual: true}, tries: {nodes.hypervisor: [vmware, kvm]}}
