document: hana-repositories

applies: {workload.product: sap-hana}

clauses:
  - id: hana-repositories.architecture
    kind: requirement
    says: SAP HANA runs on x86-64 and on Power (ppc64le), not on IBM Z.
    section: "3.2"
    words: "[repositories for x86_64 and ppc64le; SAP HANA is not supported on s390x]"
    applies: {any: [{same: nodes.os.architecture}, {some: {nodes: {nodes.os.architecture: s390x}}}]}
    requires: {every: {nodes: {in_matrix: hana-repositories.architectures}}}
    caps: not-supported
    failed: SAP HANA is not supported on IBM Z.
    fix: Run it on x86-64 or on Power.
    why: The page says so. It does not mention mixing x86-64 and Power.
    asked:
      - SAP HANA CPU architectures
      - Can HANA run on s390x or LinuxONE?
      - We would like to consolidate HANA on our mainframe, is that possible?
      - Is SAP HANA available for IBM POWER as well as Intel servers?
    examples:
      holds:
        - {workload: {product: sap-hana}, nodes: [{os: {architecture: x64}}]}
        - {workload: {product: sap-hana}, nodes: [{os: {architecture: ppc64le}}]}
      fails:
        - {workload: {product: sap-hana}, nodes: [{os: {architecture: s390x}}]}
        - {workload: {product: sap-hana}, nodes: [{os: {architecture: x64}}, {os: {architecture: s390x}}]}
      unknown:
        - {workload: {product: sap-hana}, nodes: [{os: {architecture: arm64}}]}
        - {workload: {product: sap-hana}, nodes: [{os: {architecture: x64}}, {name: B}]}
      not-applicable:
        - {workload: {product: sap-netweaver}, nodes: [{os: {architecture: s390x}}]}
        - {workload: {product: sap-hana}, nodes: [{os: {architecture: x64}}, {os: {architecture: ppc64le}}]}
