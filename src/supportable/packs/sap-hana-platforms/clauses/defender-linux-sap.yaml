document: defender-linux-sap

applies:
  all:
    - {workload.product: [sap-hana, sap-s4hana, sap-netweaver]}
    - any:
        - {some: {nodes: {nodes.os.release: {family: sles}}}}
        - {some: {nodes: {nodes.os.release: {family: rhel}}}}
        - {some: {nodes: {nodes.os.release: {family: oracle-linux}}}}

clauses:
  - id: defender-linux-sap.exclusions
    kind: duty
    component: [microsoft-defender-for-endpoint]
    party: customer
    modality: may
    act: exclude-from-scanning
    when: [reasonable-basis]
    until: [removal-done, component-ruled-out]
    says: may set the exclusions that Microsoft lists for SAP, its database and Pacemaker
    section: Recommended Microsoft Defender for Endpoint Antivirus Exclusions for SAP on Linux
    words: Customers with Pacemaker clusters should also configure these exclusions
    asked:
      - Which folders should Defender for Endpoint skip on a HANA server?
      - Does mdatp need exclusions for Pacemaker?
      - Can we set exclusions instead of removing Defender from SAP servers?
      - Where is the list of Defender exclusions for SAP on Linux?

  - id: defender-linux-sap.passive-mode
    kind: duty
    component: [microsoft-defender-for-endpoint]
    party: customer
    modality: may
    act: configure-component
    when: [reasonable-basis]
    until: [removal-done, component-ruled-out]
    says: may run Defender in passive mode with eBPF and a daily scan, as Microsoft recommends for SAP (this turns real-time protection off)
    section: Prerequisites for deploying Microsoft Defender for Endpoint on Linux on SAP VMs
    words: in Passive Mode on all SAP applications
    asked:
      - Should Defender run in passive mode on SAP servers?
      - Which mdatp settings are recommended for HANA?
      - Is real-time protection recommended for SAP on Linux?
      - Should Defender use eBPF on an SAP system?
