document: mpio-troubleshooting

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: mpio-troubleshooting.update-the-drivers
    kind: duty
    component: [storage-software]
    party: customer
    modality: may
    act: update-component
    when: [reasonable-basis]
    until: [removal-done, component-ruled-out]
    says: may update the storage and multipath drivers to their vendor's latest supported versions, if the issue concerns storage paths (MPIO)
    section: Update drivers and firmware
    words: Update all storage, network, and multipath drivers
    asked:
      - Can we update the DSM instead of uninstalling it?
      - What comes before the removal of a multipath driver?
      - Should we update PowerPath when paths are lost?
      - Is a newer driver the first step for degraded MPIO paths?
