document: hana-virtualized

applies: {workload.product: sap-hana}

clauses:
  - id: hana-virtualized.platform
    kind: requirement
    says: SAP has certified this hypervisor or cloud for SAP HANA.
    section: Overview
    words: support of Hypervisors is specific for Hypervisor releases and CPU generations
    applies: {some: {nodes: {nodes.virtual: true}}}
    requires:
      every:
        nodes:
          any:
            - {nodes.virtual: false}
            - all:
                - {in_matrix: hana-virtualized.platforms}
                - any: [{nodes.cloud: {is_not: none}}, {nodes.hypervisor: {is_not: vmware}}, {in_matrix: hana-virtualized.oldest-vsphere}]
    caps: not-supported
    failed: SAP HANA is not supported on {nodes.hypervisor}.
    fix: Run it on a platform from the SAP HANA Hardware Directory.
    why: >-
      Support for the guest operating system on a platform does not imply support for SAP HANA there. Processor generations and instance
      types are not evaluated.
    asked:
      - What are the SAP HANA certified hypervisors?
      - Can HANA run on Proxmox or Hyper-V?
      - We want to virtualize production HANA on VMware or Nutanix, does SAP support that?
      - Are AWS, Azure and GCP approved IaaS platforms for HANA?
    examples:
      holds:
        - {workload: {product: sap-hana}, nodes: [{virtual: true, hypervisor: vmware, cloud: aws}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: none, hypervisor: vmware, hypervisor_version: "5.5"}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: none, hypervisor: vmware, hypervisor_version: "8.0.3"}, {virtual: false}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: none, hypervisor: kvm, virtualisation_certified: true}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: none, hypervisor: nutanix-ahv, virtualisation_certified: true}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, hypervisor: other, cloud: aws}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, hypervisor: other, cloud: azure}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, hypervisor: other, cloud: google-cloud}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, hypervisor: other, cloud: ibm-cloud}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, hypervisor: other, cloud: ibm-power-virtual-server}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, hypervisor: other, cloud: alibaba-cloud}]}
      fails:
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: none, hypervisor: z-vm}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: none, hypervisor: z-vm}, {virtual: false}]}
      unknown:
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: none, hypervisor: vmware, hypervisor_version: "5.1"}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: none, hypervisor: vmware, hypervisor_version: "9"}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: none, hypervisor: hyper-v, hypervisor_version: "8", virtualisation_certified: true}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: none, hypervisor: kvm, virtualisation_certified: false}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: oracle-cloud, hypervisor: kvm, virtualisation_certified: true}]}
        - {workload: {product: sap-hana}, nodes: [{virtual: true, cloud: oracle-cloud, hypervisor: vmware, hypervisor_version: "8"}]}
      not-applicable:
        - {workload: {product: sap-hana}, nodes: [{virtual: false}]}
        - {workload: {product: sap-s4hana}, nodes: [{virtual: true, cloud: none, hypervisor: z-vm}]}
