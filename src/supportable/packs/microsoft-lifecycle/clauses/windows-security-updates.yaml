document: windows-security-updates
clauses:
  - id: windows-security-updates.on-sale
    kind: statement
    says: >-
      Extended Security Updates can be had for each Windows release here that is past its end of support. They provide critical and
      important security updates, and no other fixes. Technical support with them is only for these updates. Virtual machines in Azure and
      on Azure Local have them at no charge.
    section: What are Extended Security Updates?
    words: available to purchase for servers not hosted in Azure
    why: >-
      The program's FAQ (learn.microsoft.com/lifecycle/faq/extended-security-updates) says that it does not extend the life cycle and
      includes support only for these updates.
    applies:
      all:
        - some: {nodes: {in_matrix: windows-security-updates.periods}}
        - every:
            nodes:
              any:
                - not: {nodes.os.release: {at_most: windows-server-2025}}
                - in_matrix: microsoft-lifecycle-data.windows
                - in_matrix: endoflife-windows-server.releases
                - in_matrix: windows-security-updates.periods
    offer:
      name: Extended Security Updates
      included: the Extended Security Updates that Azure and Azure Local include
      covers: >-
        They provide critical and important security updates, and no other fixes. Technical support with them is only for these updates.
        Virtual machines in Azure and on Azure Local have them at no charge.
      lifts: [fixed-lifecycle-policy.windows, microsoft-lifecycle-data.windows]
      bought:
        every:
          nodes:
            any:
              - not: {in_matrix: windows-security-updates.periods}
              - {nodes.os.extended_support: extended-security-updates}
              - {nodes.cloud: azure}
              - {nodes.hypervisor: azure-local}
    asked:
      - Windows Server ESU coverage and cost
      - Are Extended Security Updates free in Azure or Azure Stack HCI?
      - Our 2012 R2 nodes are EOL, can we still buy security patches?
      - Does ESU include bug fixes or general technical support?
