document: exchange-azure-before-2015

applies: {all: [{workload.product: exchange-server, workload.release: "2013"}, {some: {nodes: {nodes.cloud: azure}}}]}

clauses:
  - id: exchange-azure-before-2015.not-in-azure
    kind: requirement
    says: Until May 2015 Exchange 2013 was not supported in Azure virtual machines.
    section: Exchange Servers in Microsoft Azure IaaS - The Past
    words: certain products that were not supported on Microsoft Azure IaaS
    effective: {until: "2015-04-30"}
    requires: never
    caps: not-supported
    failed: Exchange was not yet supported in Azure.
    fix: Run it on physical servers, on Hyper-V or on a validated hypervisor.
    why: The article names Exchange as one of these products.
    asked:
      - Since when is Exchange supported in Azure?
      - Was Exchange 2013 allowed on Azure VMs in 2014?
    examples:
      fails:
        - {as_of: "2015-04-30", workload: {product: exchange-server, release: "2013"}, nodes: [{cloud: azure}]}
        - {as_of: "2015-04-30", workload: {product: exchange-server, release: "2013"}, nodes: [{cloud: azure}, {cloud: none}]}
      unknown:
        - {as_of: "2015-04-30", workload: {product: exchange-server, release: "2013"}, nodes: [{}]}
      not-applicable:
        - {as_of: "2015-04-30", workload: {product: exchange-server, release: "2013"}, nodes: [{cloud: aws}]}
        - {as_of: "2015-04-30", workload: {product: exchange-server, release: "2010"}, nodes: [{cloud: azure}]}
        - {as_of: "2015-04-30", workload: {product: other, release: "2013"}, nodes: [{cloud: azure}]}
