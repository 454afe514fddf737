# Phrases for SAP on Azure virtual machines.

context: {workload.product: [sap-hana, sap-s4hana, sap-netweaver], nodes.cloud: azure}

topics:
  several-sids:
    name: several SAP systems (SIDs) in one cluster
    phrases: [multi-sid, mcos, "(several|multiple) (sids!|sap systems!)"]
  sids:
    name: SAP systems (SIDs) in one cluster
    kind: integer
    phrases: ["{!one!} {number} (sids!|sap systems!)"]
  azure-site-recovery:
    name: Azure Site Recovery
    phrases: ["(asr|site recovery)"]
  azure-netapp-files:
    name: Azure NetApp Files
    phrases: ["(anf|netapp files!)"]
  sap-shares-on-azure-files:
    name: SAP central services shares on Azure Files
    formerly: the shares of SAP central services on Azure Files
    phrases: ["{=azure} files! [nfs]", "nfs {=~ azure files!}"]
    unless: [hdd]
    also: ["(share|sapmnt)"]
  oracle-database-under-sap:
    name: Oracle Database for SAP
    formerly: Oracle Database under SAP
    phrases: ["{workload.product=oracle-database}"]
    when: {nodes.os.release: {family: [rhel, sles]}}
