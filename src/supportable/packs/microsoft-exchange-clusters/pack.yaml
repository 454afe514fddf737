pack: microsoft-exchange-clusters
issuer: microsoft
subject: Microsoft Exchange Server on clusters, based on Microsoft documentation
revision: "2027-01-05.3"

# Best first. The label is the issuer's own word for the grade; `why` says how the level was chosen.
tiers:
  - id: fully-supported
    label: fully supported
    level: full
    why: KB 810986 uses these words for its highest support level.
    means:
      - {party: support-provider, modality: must, act: help-troubleshoot, when: [case-open, issue-related-to-workload]}
  - id: short-of-fully-supported
    label: not "fully supported"; the document gives no other support level
    level: limited
    basis: requirement
    why: KB 810986 says what is fully supported. It does not call anything else "unsupported", so this pack does not either.
  - id: requirement-not-met
    label: a stated requirement is not met; the document gives no support level
    level: limited
    basis: requirement
    why: Many documents say "must" or give a maximum without saying how this affects support, so this pack does not say "unsupported".
  - id: will-try-to-help
    label: will try to help
    level: limited
    why: KB 810986 promises an effort up to a stated point, which is neither full support nor a refusal.
  - id: unsupported-with-information
    label: unsupported; troubleshooting information on request, without guarantee
    level: unsupported
    why: KB 810987 uses the word unsupported and adds information on request.
  - id: contact-the-provider
    label: contact the provider of the clustering product
    level: unsupported
    why: KB 810987 refers the customer to the other provider and promises no help from Microsoft.
  - id: not-supported
    label: not supported
    level: unsupported
    why: The documents use these words without qualification.
    means:
      - {party: support-provider, modality: may, act: refuse-help}
      - {party: customer, modality: may, act: change-deployment}

documents:
  - id: KB810986
    title: Support policy for Exchange Server on a third-party cluster service
    procedure: What Microsoft support does when Exchange runs on third-party cluster software
    complete_for: [cluster-service]
    # "a fully supported Exchange clustering environment"
    lab:
      - {with: Exchange, shown_by: {workload.product: exchange-server}}
      - {with: a cluster, shown_by: {cluster.service: {present: true}}, component: [cluster-service]}
    address: https://support.microsoft.com/kb/810986
    pinned: https://mskb.pkisolutions.com/kb/810986
    revision: undated copy
    not_before: "2007-11"
    retrieved: "2026-11-23"
    confidence: full
    note: The copy that was read is undated; it names Exchange 2007 SP1 and Windows Server 2008, so it is not older than November 2007.
  - id: KB309395
    title: The Microsoft support policy for server clusters, the HCL and the Windows Server Catalog
    address: https://support.microsoft.com/kb/309395
    revision: "9.2"
    published: "2008-08-08"
    retrieved: "2026-11-23"
    confidence: excerpt
    note: Only the beginning of the article was read.
  - id: KB280743
    title: Windows clustering and geographically separate sites
    address: https://support.microsoft.com/kb/280743
    revision: "6.4"
    published: "2007-02-28"
    retrieved: "2026-11-23"
    confidence: excerpt
    note: Read in copies that end before the figures on latency.
  - id: Q224971
    title: Microsoft Cluster Server Hardware Compatibility List and testing
    author: Microsoft, in a third party's copy
    address: https://library.thedatadungeon.com/msdn-2000-04/kbwin/Source/ntrelease/q224971.content.htm
    revision: copy of April 2000
    published: "2000-04"
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: KB810987
    title: "[Support policy for Exchange Server on clusters of Windows NT 4.0 and Windows 2000]"
    procedure: What Microsoft support does for Exchange on Windows NT 4.0 and Windows 2000 clusters
    author: Microsoft, in a third party's copy
    address: https://mskb.pkisolutions.com/kb/810987
    revision: undated copy
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
    note: The copy is truncated after the first step for unlisted clusters. KB 810986 is later; it mentions Exchange 2007 SP1.
  - id: KB943984
    title: The Microsoft support policy for Windows Server 2008 or 2008 R2 failover clusters
    procedure: What Microsoft support may ask of a Windows Server 2008 failover cluster
    address: https://support.microsoft.com/kb/943984
    revision: 1.5, and a later copy without a number
    published: "2007-11-09"
    retrieved: "2026-11-23"
    confidence: excerpt
    note: Revision 1.5 names Windows Server 2008 only; the later copy, which is undated, adds 2008 R2. Lists are missing from both copies.
  - id: KB2775067
    title: The Microsoft support policy for Windows Server failover clusters
    procedure: What Microsoft support may ask of a Windows Server failover cluster
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/microsoft-support-policy-failover-clusters
    revision: "2024-08-15; the 2025-01-15 text says the same"
    published: "2024-08-15"
    current_on: "2025-01-15"
    retrieved: "2026-11-23"
    confidence: full
    note: An earlier text of about December 2023 says the same about Windows Server 2012 and 2012 R2.
  - id: validate-hardware-failover-cluster
    title: Validate hardware for a failover cluster
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/validate-hardware-failover-cluster
    revision: "2024-10-25"
    published: "2024-10-25"
    retrieved: "2026-11-23"
    confidence: full
  - id: KB898634
    title: Active Directory domain controllers are not supported as Exchange Server cluster nodes
    address: https://support.microsoft.com/kb/898634
    revision: "1.3"
    published: "2015-01-16"
    final: true
    retrieved: "2026-11-23"
    confidence: full
    note: Archived by Microsoft.
  - id: KB281662
    title: How to use Windows Server cluster nodes as domain controllers
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/use-cluster-nodes-as-domain-controllers
    revision: "2020-09-08; the 2023-12-26 text says the same"
    published: "2020-09-08"
    current_on: "2023-12-26"
    retrieved: "2026-11-23"
    confidence: full
  - id: bb232170
    title: Exchange Server 2007 - platforms, editions, and versions
    address: https://technet.microsoft.com/library/bb232170.aspx
    revision: "2008-07-10"
    published: "2008-07-10"
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: exchange-and-windows-server-2008-part-2
    title: Exchange Server and Windows Server 2008, part II (team blog)
    address: https://techcommunity.microsoft.com/blog/exchange/exchange-server-and-windows-server-2008-part-ii/587906
    revision: dated 2008-03-05, edited 2008-04-29
    published: "2008-04-29"
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: no-windows-upgrade-under-exchange-2007
    title: Mission Impossible (team blog)
    address: https://blogs.technet.com/b/exchange/archive/2007/10/04/3404068.aspx
    revision: "2007-10-04"
    published: "2007-10-04"
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: exchange-2007-help-scc-on-windows-2008
    title: Exchange 2007 help, Installing a single copy cluster on Windows Server 2008
    author: Microsoft, in a third party's copy
    address: http://unifiedpeople.ru/exchhelp.en/html/257cd022-f4f1-4b88-bbab-aafc8f0e0244.htm
    revision: "2010-05-20"
    published: "2010-05-20"
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: KB2173280
    title: Exchange Server 2007 SP3 and Exchange Server 2010 troubleshooter for Windows 2008 R2
    address: https://support.microsoft.com/kb/2173280
    revision: undated copy
    retrieved: "2026-11-23"
    confidence: excerpt
    note: Indirect evidence; it describes a tool, not a policy.
  - id: KB300573
    title: Exchange 2000 Enterprise Server support on Windows 2000 Datacenter Server
    author: Microsoft, in a third party's copy
    address: https://ftp.zx.net.nz/pub/archive/ftp.microsoft.com/MISC/KB/en-us/300/573.HTM
    revision: undated copy
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: exchange-2003-deployment-guide
    title: Exchange Server 2003 Deployment Guide, chapter on clusters
    author: Microsoft, in a third party's copy
    address: https://123docz.net/document/1671758-microsoft-exchange-server-2003-deployment-guide-p35-doc.htm
    revision: undated copy
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: exchange-5.5-resource-kit
    title: BackOffice Resource Kit, Exchange Server 5.5 in a cluster
    author: Microsoft, in a third party's copy
    address: https://library.thedatadungeon.com/msdn-2000-04/bores/html/excc02_13.content.htm
    revision: copy of April 2000
    published: "2000-04"
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: Q248635
    title: Recommended installation order for Windows NT, Exchange Server, Cluster Server and service packs
    author: Microsoft, in a third party's copy
    address: https://www.infania.net/misc/kbarchive/kb/248/Q248635/index.html
    revision: "2001-08-08"
    published: "2001-08-08"
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: Q271634
    title: How to apply Exchange Server 5.5 fixes to a cluster
    author: Microsoft, in a third party's copy
    address: https://www.infania.net/misc/kbarchive/kb/271/Q271634/index.html
    revision: "2001-03-30"
    published: "2001-03-30"
    final: true
    retrieved: "2026-11-23"
    confidence: full
  - id: cc787244
    title: Server requirements (questions about server clusters)
    address: https://technet.microsoft.com/library/cc787244(v=ws.10).aspx
    revision: undated copy
    retrieved: "2026-11-23"
    confidence: excerpt
    note: The table of maximum sizes was read in full.
  - id: aa996872
    title: This is a 2-node active/active cluster (Exchange Server Analyzer)
    address: https://technet.microsoft.com/library/aa996872(v=exchg.80).aspx
    revision: "2006-04-28"
    published: "2006-04-28"
    retrieved: "2026-11-23"
    confidence: excerpt
    note: The scaling limits are missing from the copies that were read.
  - id: aa997507
    title: "[Clustering of Exchange Server 2003]"
    address: https://learn.microsoft.com/previous-versions/tn-archive/aa997507(v=exchg.65)
    revision: undated copy
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: KB837852
    title: Windows Clustering is not supported on front-end servers in Exchange Server 2003
    address: https://support.microsoft.com/kb/837852
    revision: 3.5 of 2007-11-14
    published: "2007-11-14"
    retrieved: "2026-12-26"
    confidence: excerpt
  - id: aa998107
    title: "[Recommended cluster settings for Exchange Server 2003]"
    address: https://technet.microsoft.com/library/aa998107(v=exchg.65).aspx
    revision: "2005-04-25"
    published: "2005-04-25"
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: exchange-2007-help-planning-scc
    title: Exchange 2007 help, Planning for single copy clusters
    author: Microsoft, in a third party's copy
    address: http://unifiedpeople.ru/exchhelp.en/html/ed24ef7a-af8b-4f54-be5e-62f91c8301e5.htm
    revision: "2008-07-24"
    published: "2008-07-24"
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: exchange-2007-help-planning-ccr
    title: Exchange 2007 help, Planning for cluster continuous replication
    author: Microsoft, in a third party's copy
    address: http://unifiedpeople.ru/exchhelp.en/html/a26a07fc-f692-4d84-a645-4c7bda090a70.htm
    revision: "2008-07-23"
    published: "2008-07-23"
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: bb124521
    title: Cluster continuous replication
    address: https://technet.microsoft.com/library/bb124521(v=exchg.80).aspx
    revision: "2008-03-21"
    published: "2008-03-21"
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: exchange-analyzer-ccr-quorum
    title: "[Shared disk quorum with cluster continuous replication, Exchange Server Analyzer]"
    author: Microsoft, in a third party's copy
    address: http://unifiedpeople.ru/extra.en/html/0a70037d-c18d-4bc1-84d5-624422099928.htm
    revision: "2008-08-26"
    published: "2008-08-26"
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: bb676571
    title: New high availability features in Exchange 2007 SP1
    address: https://technet.microsoft.com/library/bb676571(v=exchg.80).aspx
    revision: "2009-03-18"
    published: "2009-03-18"
    retrieved: "2026-11-23"
    confidence: excerpt
    note: The table of quorum models is truncated after its first rows.
  - id: exchange-setup-mailbox-role-on-cluster
    title: Only the Mailbox role can be installed on a cluster server (Setup readiness check)
    address: https://technet.microsoft.com/library/ms.exch.setupreadiness.clussvcinstalledroleblock(v=EXCHG.150)
    revision: dated 2021-07-14
    published: "2021-07-14"
    retrieved: "2026-11-23"
    confidence: full
  - id: exchange-on-a-domain-controller-blog
    title: Exchange on a DC (page of a vendor engineer)
    author: blog.rmilne.ca
    address: https://blog.rmilne.ca/2013/07/03/exchange-on-a-dc/
    revision: dated 2013-07-03, updated 2014-08-01
    published: "2014-08-01"
    retrieved: "2026-11-23"
    confidence: excerpt
    note: Quotes the Exchange 2010 help.
  - id: exchange-high-availability
    title: High availability and site resilience in Exchange Server
    address: https://learn.microsoft.com/exchange/high-availability/high-availability
    revision: dated 2021-07-14; the 2025-04-30 text says the same
    published: "2021-07-14"
    current_on: "2025-04-30"
    retrieved: "2026-12-18"
    confidence: part
  - id: exchange-plan-high-availability
    title: Plan for high availability and site resilience
    address: https://learn.microsoft.com/exchange/high-availability/plan-ha
    revision: dated 2021-07-14; the 2025-04-30 text says the same
    published: "2021-07-14"
    current_on: "2025-04-30"
    retrieved: "2026-12-26"
    confidence: full
  - id: exchange-plan-high-availability-2013
    title: Planning for high availability and site resilience (Exchange 2013)
    address: https://learn.microsoft.com/exchange/planning-for-high-availability-and-site-resilience-exchange-2013-help
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer2013/planning-for-high-availability-and-site-resilience-exchange-2013-help.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-28"
    confidence: part
  - id: exchange-dag-membership
    title: Manage database availability group membership
    address: https://learn.microsoft.com/exchange/high-availability/manage-ha/dag-memberships
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/1e212a177f721d9e3ef902e1bd5a0f4117879db9/Exchange/ExchangeServer/high-availability/manage-ha/dag-memberships.md
    revision: dated 2018-07-09, commit 1e212a177f72
    published: "2018-07-09"
    current_on: "2019-06-10"
    retrieved: "2026-12-26"
    confidence: full
  - id: exchange-manage-dags
    title: Manage database availability groups
    address: https://learn.microsoft.com/exchange/high-availability/manage-ha/manage-dags
    revision: dated 2021-07-14; the 2025-04-30 text says the same
    published: "2021-07-14"
    current_on: "2025-04-30"
    retrieved: "2026-12-18"
    confidence: full
  - id: exchange-database-availability-groups
    title: Database availability groups
    address: https://learn.microsoft.com/exchange/high-availability/database-availability-groups/database-availability-groups
    revision: dated 2021-07-14; the 2025-04-30 text says the same
    published: "2021-07-14"
    current_on: "2025-04-30"
    retrieved: "2026-12-18"
    confidence: full
  - id: exchange-database-copies
    title: Mailbox database copies in Exchange Server
    address: https://learn.microsoft.com/exchange/high-availability/database-availability-groups/database-copies
    revision: dated 2021-07-14; the 2025-04-30 text says the same
    published: "2021-07-14"
    current_on: "2025-04-30"
    retrieved: "2026-12-18"
    confidence: full
  - id: exchange-editions-and-versions
    title: Exchange Server editions and versions
    address: https://learn.microsoft.com/exchange/plan-and-deploy/editions-and-versions
    revision: dated 2018-04-19; the 2026-02-13 text says the same
    published: "2018-04-19"
    current_on: "2026-02-13"
    retrieved: "2026-12-18"
    confidence: full
  - id: exchange-dac-mode
    title: Datacenter Activation Coordination mode
    address: https://learn.microsoft.com/exchange/high-availability/database-availability-groups/dac-mode
    revision: dated 2021-07-14; the 2025-04-30 text says the same
    published: "2021-07-14"
    current_on: "2025-04-30"
    retrieved: "2026-12-18"
    confidence: part
  - id: exchange-setup-domain-controller
    title: Installing Exchange on a domain controller is not recommended (Setup readiness check)
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deployment-ref/ms-exch-setupreadiness-warninginstallexchangerolesondomaincontroller
    revision: dated 2021-07-14; the 2025-07-23 text says the same
    published: "2021-07-14"
    current_on: "2025-07-23"
    retrieved: "2026-12-18"
    confidence: full
  - id: exchange-preferred-architecture
    title: Exchange Server preferred architecture
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deployment-ref/preferred-architecture-2019
    revision: "2025-10-17"
    published: "2021-07-14"
    current_on: "2025-10-17"
    retrieved: "2026-12-18"
    confidence: part
    note: The 2021 text says the same about Exchange 2019 and all earlier versions as the 2025 text says about Exchange Server.
  - id: exchange-azure-witness
    title: Using a Microsoft Azure VM as a DAG witness server
    address: https://learn.microsoft.com/exchange/high-availability/manage-ha/azure-vms-as-dag-witness-servers
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/high-availability/manage-ha/azure-vms-as-dag-witness-servers.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-24"
    confidence: part
    note: The revision that was read is older than Subscription Edition.
  - id: exchange-load-balancing
    title: Load balancing in Exchange Server
    address: https://learn.microsoft.com/exchange/architecture/client-access/load-balancing
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/architecture/client-access/load-balancing.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
    note: The Exchange 2013 page says the same.
  - id: exchange-2010-dag-questions
    title: Day to day questions about database availability groups in Exchange 2010 (blog)
    author: fazalmkhan.wordpress.com
    address: https://fazalmkhan.wordpress.com/2010/03/27/day-to-day-questions-about-database-availablity-group-in-exchange-2010/
    revision: "2010-03-27"
    published: "2010-03-27"
    retrieved: "2026-12-25"
    confidence: secondary
    note: Its opening contains the sentences that Microsoft's page "Database availability groups" still has; the Exchange 2010 version of that page was not found.
  - id: exchange-2010-add-dag-server
    title: Add-DatabaseAvailabilityGroupServer
    address: https://learn.microsoft.com/powershell/module/exchangepowershell/add-databaseavailabilitygroupserver
    pinned: https://github.com/MicrosoftDocs/office-docs-powershell/blob/93336da2bca96c31c0fc8acc52658a30ef8a6c94/exchange/exchange-ps/ExchangePowerShell/Add-DatabaseAvailabilityGroupServer.md
    revision: undated, as of 2026-08-21; it applies to Exchange 2010 and later
    not_before: "2015-10"
    current_on: "2026-08-21"
    retrieved: "2026-12-26"
    confidence: full
    note: The revision of commit 0a2d4447ba08, which has its own text for Exchange 2010, says the same about the domain.
  - id: exchange-2010-new-dag
    title: New-DatabaseAvailabilityGroup
    address: https://learn.microsoft.com/powershell/module/exchangepowershell/new-databaseavailabilitygroup
    pinned: https://github.com/MicrosoftDocs/office-docs-powershell/blob/93336da2bca96c31c0fc8acc52658a30ef8a6c94/exchange/exchange-ps/ExchangePowerShell/New-DatabaseAvailabilityGroup.md
    revision: undated, as of 2026-08-21; it applies to Exchange 2010 and later
    not_before: "2018-10"
    current_on: "2026-08-21"
    retrieved: "2026-12-26"
    confidence: full
  - id: exchange-2013-editions
    title: "Exchange 2013: editions and versions"
    address: https://learn.microsoft.com/exchange/exchange-2013-editions-and-versions-exchange-2013-help
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer2013/exchange-2013-editions-and-versions-exchange-2013-help.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
  - id: exchange-create-dags
    title: Create a database availability group
    address: https://learn.microsoft.com/exchange/high-availability/manage-ha/create-dags
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/high-availability/manage-ha/create-dags.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-26"
    confidence: part
  - id: exchange-datacenter-switchovers
    title: Datacenter switchovers
    address: https://learn.microsoft.com/exchange/high-availability/manage-ha/datacenter-switchovers
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/high-availability/manage-ha/datacenter-switchovers.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-26"
    confidence: part
  - id: exchange-manage-database-copies
    title: Manage mailbox database copies
    address: https://learn.microsoft.com/exchange/high-availability/manage-ha/manage-database-copies
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/high-availability/manage-ha/manage-database-copies.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-26"
    confidence: part
