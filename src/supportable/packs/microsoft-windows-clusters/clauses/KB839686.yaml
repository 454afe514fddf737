document: KB839686

applies: {workload.product: exchange-server, workload.release: ["2000", "2003"]}

clauses:
  - id: kb839686.iscsi-by-the-logo
    kind: statement
    says: iSCSI hardware that passes the logo programme for Windows is supported for Exchange without its own qualification.
    section: opening
    words: "[paraphrase: iSCSI hardware with the logo needs no Exchange qualification]"
    stance: allowed
    asked:
      - Exchange on iSCSI block storage
      - Can Exchange databases be on an iSCSI SAN?
      - Our EqualLogic array has the Windows logo, does it need separate Exchange certification?
      - Which IP storage targets and initiators qualify for mailbox stores?
