document: azure-local-directory

clauses:
  - id: azure-local-directory.members
    kind: statement
    says: The Azure Local machines join Active Directory during the deployment, in a dedicated organizational unit (OU).
    section: opening
    words: Machines must not be joined to Active Directory before deployment
    applies: {every: {nodes: {nodes.os.release: azure-local, nodes.domain_role: member-server}}}
    answers: [domain-role]
    asked:
      - Azure Local AD preparation
      - Should I domain join the nodes before deploying Azure Local?
      - Preparing Azure Stack HCI, do we need a dedicated OU?
      - At what point do HCI hosts become domain members?

  - id: azure-local-directory.one-domain
    kind: requirement
    says: The Azure Local machines are in one organizational unit, and therefore in one domain.
    section: Active Directory preparation module
    words: Organizational Unit (OU) to store all the objects
    applies: {some: {nodes: {nodes.os.release: azure-local}}}
    requires: {same: nodes.domain}
    caps: not-as-asked
    why: The page requires one unit and does not support moving the machines out of it; it says nothing about several domains.
    failed: "The machines belong to different domains[: {nodes.domain}]."
    fix: Deploy all machines into one domain.
    asked:
      - Azure Local nodes in different domains
      - Can Azure Stack HCI servers be in separate OUs?
      - Half of our HCI hosts would be in a child domain, is that OK?
      - Must all Azure Local computer accounts sit in the same AD container?
    examples:
      holds:
        - {nodes: [{os: {release: azure-local}, domain: a.example}, {os: {release: windows-server-2025}, domain: a.example}]}
      fails:
        - {nodes: [{os: {release: azure-local}, domain: a.example}, {os: {release: azure-local}, domain: b.example}]}
      unknown:
        - {nodes: [{os: {release: azure-local}}, {os: {release: azure-local}}]}
      not-applicable:
        - {nodes: [{os: {release: windows-server-2025}}]}
