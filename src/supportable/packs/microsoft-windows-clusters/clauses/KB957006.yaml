document: KB957006

applies: {all: [{workload.product: exchange-server}, {some: {nodes: {nodes.virtual: true}}}]}

clauses:
  - id: kb957006.exchange-2007-sp1
    kind: requirement
    says: In virtual machines, Exchange 2007 SP1 and later releases are supported.
    section: Microsoft Exchange Server
    words: Microsoft Exchange Server 2007 Service Pack 1 and later versions are supported
    applies: {workload.release: "2007"}
    requires: {workload.service_pack: {at_least: 1}}
    caps: not-supported
    failed: Exchange 2007 runs in a virtual machine without Service Pack 1.
    fix: Install the last Exchange 2007 service pack.
    why: The article lists the versions that are supported in virtual machines, and Exchange's own policy of 2008 supports them only starting with SP1.
    stance: allowed
    asked:
      - Exchange virtualization support by version
      - Can Exchange 2007 RTM run in a VM, or is SP1 needed?
      - We want to move our Exchange servers to VMware or Hyper-V, is that supported?
      - From which version on can Exchange be virtualized?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, nodes: [{virtual: true}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 2}, nodes: [{virtual: true}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, nodes: [{virtual: true}, {virtual: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", service_pack: 0}, nodes: [{virtual: true}]}
      unknown:
        - {workload: {release: "2007", service_pack: 1}, nodes: [{virtual: true}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2003", service_pack: 1}, nodes: [{virtual: true}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, nodes: [{virtual: false}]}

  - id: kb957006.hosters
    kind: statement
    says: The validation programme does not apply to providers that host under a service provider licence; they support their customers.
    section: Introduction
    words: SPLA customers should contact their SPLA hoster for support
    stance: process
    asked:
      - SPLA hosting and SVVP for service providers
      - Does SVVP apply to hosting providers?
      - Our Windows VMs are rented from a cloud hoster, who supports us?
      - As an MSP under a service provider license, must our hypervisor be validated?
      - Do tenants call Microsoft or their IaaS provider?
      - Do we call our hosting company or Microsoft about a rented Windows server?
      - As a SPLA provider, must we support our own customers?
      - Does a hoster need a validated hypervisor under its service provider licence?
      - Who helps tenants whose Microsoft software is licensed through their provider?
      - Is our managed hosting firm exempt from the virtualization validation programme?
      - Should I send a SPLA-hosted customer back to their service provider?
