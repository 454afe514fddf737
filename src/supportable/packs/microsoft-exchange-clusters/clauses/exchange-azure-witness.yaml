document: exchange-azure-witness

applies: {workload.product: exchange-server, workload.release: {at_least: "2013"}, workload.topology: database-availability-group}

clauses:
  - id: exchange-azure-witness.domain-controller
    kind: statement
    says: A witness share on a domain controller is possible but not recommended, because it raises privileges unnecessarily.
    section: Microsoft Azure file server witness
    words: it is not a recommended configuration
    stance: advice
    asked:
      - DAG FSW on a DC
      - Can a domain controller be the Exchange file share witness?
      - Our only other server is a DC, is it safe to put the witness there?
      - What is the security risk of hosting the quorum share on an Active Directory server?

  - id: exchange-azure-witness.virtual-machine
    kind: statement
    says: A file server in an Azure virtual machine may be the witness, reached from both data centres over VPN.
    section: opening
    words: This configuration requires a multi-site VPN
    effective: {from: "2015-01-01"}
    stance: allowed
    why: The page appeared in January 2015 (copy at blogs.microsoft.co.il/yanivlea/2015/01/).
    asked:
      - DAG witness on an Azure VM
      - Can the Exchange FSW be hosted in Azure IaaS?
      - We have two datacenters and no third site, can an Azure file server break the tie?
      - Does a witness VM in Azure need site-to-site VPN from both locations?
