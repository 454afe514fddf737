document: exchange-exclusion-scripts

applies: {workload.product: exchange-server, workload.release: {at_least: "2013"}}

clauses:
  - id: exchange-exclusion-scripts.test
    kind: duty
    component: [antivirus]
    party: customer
    modality: may
    act: configure-component
    when: [reasonable-basis]
    until: [removal-done, component-ruled-out]
    says: may check Exchange's antivirus exclusions with the script Test-ExchAVExclusions (Set-ExchAVExclusions sets them for Defender)
    section: opening
    words: determine if AV Exclusions have been properly set
    asked:
      - Is there a script that tests antivirus exclusions?
      - What does Test-ExchAVExclusions do?
      - How do we show support that our exclusions work?
      - Which script sets the Defender exclusions?
