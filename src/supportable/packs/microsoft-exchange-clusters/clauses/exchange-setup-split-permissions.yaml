document: exchange-setup-domain-controller

applies: {workload.product: exchange-server, workload.release: {at_least: "2016"}}

clauses:
  - id: exchange-setup.no-split-permissions
    kind: statement
    says: On a domain controller, Exchange cannot use Active Directory split permissions.
    section: opening
    words: Configuring Exchange for Active Directory split permissions isn't supported
    applies: {some: {nodes: {nodes.domain_role: domain-controller}}}
    stance: not-allowed
    asked:
      - Split permissions with Exchange on a DC
      - Can I use AD split permissions if Exchange is installed on a domain controller?
      - Setup on our DC refuses ActiveDirectorySplitPermissions, why?
      - Can directory and mail admin rights be separated when both share a server?
