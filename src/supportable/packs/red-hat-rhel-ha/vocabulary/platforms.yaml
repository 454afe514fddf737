# Phrases for the clouds and hypervisors under RHEL clusters.

context: {nodes.os.release: {family: rhel}}

terms:
  maker: "(canonical|ubuntu|mirantis|suse|huawei|rackspace|platform 9|third-party|(another|different|other|third-party) (vendor|distributor|distribution|maker|supplier))"
  rhosp: "(red hat openstack [platform]|rhosp)"

topics:
  aws-overlay-ip:
    name: an overlay or Elastic IP address in AWS
    phrases: ["(overlay|elastic) (ip [address]|address)", aws vpc move ip, awseip]
    unless: ["(regions!|awsvip)"]
    when: {cluster.service: pacemaker, nodes.cloud: aws}
    also: ["(vpc|route table|private subnet)"]
  powervs-workspaces:
    name: nodes in several Power Virtual Server workspaces
    formerly: nodes in several workspaces of Power Virtual Server
    phrases: ["[(two|different|separate)] (zones!|workspaces!)", "multi-zone [region]", "powervs (move ip|subnet)"]
    unless: ["(regions!|cross-region)"]
    when: {cluster.service: pacemaker, nodes.cloud: ibm-power-virtual-server}
    also: ["((same|one|single) region|(virtual|service) ip|vip|workspace|[resource] agent)"]
  x86-quorum-node:
    name: a quorum-only x86-64 node
    formerly: a node of x86-64 that only votes
    phrases: ["({nodes.os.architecture=x64}|{nodes.os.architecture=x86})"]
    near: ["(quorum|tie-breaker|majority [maker])"]
    when: {nodes.cloud: ibm-power-virtual-server}
    also: ["(vpc|only|no resource)"]

phrases:
  - {say: ["{number} z vm guest"], sets: {nodes: $1, nodes.hypervisor: z-vm}}
  - say: ["[(two|three|different|several|multiple)] (availability zones!|azs!)", multi-az]
    unless: ["(regions!|awsvip|gfs)"]
    when: {cluster.service: pacemaker, nodes.cloud: aws, workload.product: {is_not: sql-server}}
    uses: availability-zones
    also: ["(spread|vpc|route table|private subnet)"]
  - {say: ["<rhosp> (16|16.1|16.2|17|17.0|17.1|18|18.0)"], sets: {nodes.cloud: openstack, nodes.guest_listed: true}}
  - {say: ["<rhosp> (10|11|12|13|13.0|14|15)"], sets: {nodes.cloud: openstack, nodes.guest_listed: false}}
  - say: ["(upstream|community|vanilla|charmed|kolla|rdo|non red hat|<maker>) openstack [cloud]", "openstack [(cloud|distribution)] (from|by|of) <maker>", "openstack [(that|which)] [is] (not|other than) [(from|by)] red hat"]
    sets: {nodes.cloud: openstack, nodes.guest_listed: false}
  - {say: ["{!one!} {number} {names} [(ec2|ecs)] instances! {!of}"], when: {nodes.cloud: {present: true}, workload.product: [none, other, file-server]}, sets: {nodes: $1}}
  - {say: ["ibm cloud {=(region|zone|data-center|workspace|account)}"], when: {nodes.cloud: ibm-power-virtual-server}, sets: {}}
  - say: [in-guest iscsi, "iscsi [from] (within|inside) <vm>"]
    unless: [sbd]
    when: {nodes.hypervisor: vmware, workload.product: {is_not: sql-server}}
    sets: {cluster.shared_storage: in-guest-iscsi}
