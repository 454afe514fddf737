# The supported scenarios of SAP in Azure.
parts:
  - of: azure-sap-scenarios.one-database-instance
    rules:
      - uses: several-sids
        caps: not-supported
        failed: One cluster in Azure protects several instances of SAP HANA.
        fix: Give each instance a cluster of its own, or use tenants.
      - uses: sids
        requires: {uses.sids: {at_most: 1}}
        caps: not-supported
        failed: One cluster in Azure protects {uses.sids} instances of SAP HANA.
        fix: Give each instance a cluster of its own, or use tenants.
  - of: azure-sap-scenarios.multi-sid
    rules:
      - {uses: several-sids, provided: "it holds at most five SIDs, with ENSA1 on two nodes"}
      - {uses: sids, id: up-to-five, applies: {uses.sids: {at_most: 5}}, provided: it runs ENSA1 on two nodes}
      - uses: sids
        id: more-than-five
        applies: {uses.sids: {above: 5}}
        caps: requirement-not-met
        failed: One cluster in Azure holds the central services of more than five SAP systems.
        fix: Spread them over several clusters.
  - of: azure-sap-scenarios.no-site-recovery
    rules:
      - {uses: azure-site-recovery, caps: not-supported, failed: Azure Site Recovery replicates the database., fix: Use the system replication of SAP HANA.}
  - of: azure-sap-scenarios.netapp-files
    rules:
      - {uses: azure-netapp-files, provided: the shares use NFS 4.1}
  - of: azure-sap-scenarios.shares
    rules:
      - {uses: azure-netapp-files}
      - {uses: sap-shares-on-azure-files, provided: the share lies on SSD}
  - of: azure-sap-scenarios.oracle
    rules:
      - uses: oracle-database-under-sap
        applies: {some: {nodes: {nodes.os.release: {family: [rhel, sles]}}}}
        caps: not-supported
        failed: Oracle Database runs under SAP in Azure on another Linux than Oracle Linux.
        fix: Use Oracle Linux or Windows Server.
  - of: azure-sap-scenarios.datakeeper
    rules:
      - {uses: datakeeper, provided: you have a support contract with SIOS}
