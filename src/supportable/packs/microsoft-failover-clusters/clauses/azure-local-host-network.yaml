document: azure-local-host-network

applies: {some: {nodes: {nodes.os.release: azure-local}}}

clauses:
  - id: azure-local-host-network.adapters
    kind: statement
    says: Azure Local supports RDMA over RoCE or iWARP, and teaming only with SET; it does not support LBFO, LACP, InfiniBand, guest RDMA or inbox network drivers.
    section: Overview of key network adapter capabilities
    words: SET is the only teaming technology supported by Azure Local
    asked:
      - Azure Local NIC requirements
      - Can I use LACP port channels or LBFO teaming with Azure Stack HCI?
      - Deployment complains about the inbox driver on our Mellanox cards, is it unsupported?
      - "Which RDMA types work on Azure Local: RoCEv2, iWARP or InfiniBand?"
      - Can VMs on Azure Local use RDMA?
