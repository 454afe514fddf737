document: KB816071

applies: {cluster.service: mscs}

clauses:
  - id: kb816071.disable-the-filter-driver
    kind: duty
    component: [antivirus, backup-agent]
    party: customer
    modality: may
    act: disable-component
    when: [reasonable-basis]
    until: [removal-done, component-ruled-out]
    says: may stop the product's services and disable its filter driver, for a file or backup problem (a security risk; written for Windows Server 2012 R2)
    section: Disable filter drivers
    words: stop the relevant services and disable the corresponding filter drivers
    asked:
      - Can we deactivate a filter driver instead of uninstalling?
      - Is stopping the backup agent's service enough for a test?
      - What is the alternative to removing a backup filter?
      - Does a filter driver stay loaded after its service is disabled?
