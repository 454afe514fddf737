document: hana-sps-and-systems

applies: {workload.product: sap-hana}

clauses:
  - id: hana-sps-and-systems.unmaintained-software
    kind: statement
    says: SAP cannot support third-party software, including the operating system, that its vendor no longer maintains.
    section: Supported Operating Systems
    words: "[no support for third-party software that is no longer maintained]"
    stance: not-allowed
    evaluated_by: [endoflife-sles.within-life-cycle, endoflife-rhel.within-life-cycle]
    asked:
      - Does SAP support HANA on an operating system that is out of maintenance?
      - What does SAP note 52505 say about third-party software?
      - Will SAP help when our SLES service pack has reached its end of life?
      - Does SAP support end when another vendor stops maintaining its product?
