pack: microsoft-exchange-supportability
issuer: microsoft
subject: Supported environments for Exchange Server - operating system, directory, .NET Framework, virtualization, storage, replication
revision: "2027-01-05"

# Best first. The label is the issuer's own word for the grade; `why` says how the level was chosen.
tiers:
  - id: supported
    label: supported
    level: full
    why: The supportability matrix has only "supported" and "not supported", and no higher level.
  - id: limited-support
    label: Limited Support
    level: limited
    why: The storage page uses these words for SMB 3.0 shares, which it supports only for virtual servers.
  - id: requirement-not-met
    label: a stated requirement is not met; the document gives no support level
    level: limited
    basis: requirement
    why: Many documents say "must", or say what is supported, without covering other cases, so this pack does not say "unsupported".
  - id: not-supported
    label: not supported
    level: unsupported
    why: The documents use these words without qualification.

documents:
  - id: exchange-supportability-matrix
    title: Exchange Server supportability matrix
    address: https://learn.microsoft.com/exchange/plan-and-deploy/supportability-matrix
    revision: "2025-11-12"
    published: "2025-11-12"
    retrieved: "2026-12-26"
    confidence: full
    note: Read in a text copy of the PDF of the whole documentation; the .NET Framework row for Subscription Edition on Windows Server 2019 is not in it.
  - id: exchange-supportability-matrix-2022
    title: Exchange Server supportability matrix, the revision up to Exchange 2019 CU12 and 2016 CU23
    address: https://learn.microsoft.com/exchange/plan-and-deploy/supportability-matrix
    revision: as of 2022-04-28
    not_before: "2022-04-20"
    current_on: "2022-04-28"
    final: true
    retrieved: "2026-12-26"
    confidence: full
    note: Read in a fork of the repository; it names updates that were released on 2022-04-20. Later revisions drop the releases that are out of support.
  - id: exchange-health-checker
    title: Exchange Health Checker, analyzer of the operating system
    address: https://github.com/microsoft/CSS-Exchange/blob/main/Diagnostics/HealthChecker/Analyzer/Invoke-AnalyzerOsInformation.ps1
    revision: commit 00e3e644
    current_on: "2024-07-29"
    retrieved: "2026-11-25"
    confidence: code
    note: Describes what Microsoft's own tool checks; it is not a policy document.
  - id: exchange-roadmap-2024
    title: Exchange Server roadmap update (team blog)
    address: https://techcommunity.microsoft.com/t5/exchange-team-blog/exchange-server-roadmap-update/ba-p/4132742
    revision: dated May 2024
    published: "2024-05"
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: exchange-2013-system-requirements
    title: Exchange 2013 system requirements
    address: https://learn.microsoft.com/exchange/exchange-2013-system-requirements-exchange-2013-help
    revision: dated 2021-07-14
    published: "2021-07-14"
    retrieved: "2026-11-23"
    confidence: part
    note: Its .NET Framework table disagrees with the supportability matrix for CU15, CU19 and CU20 and appears to be shifted.
  - id: exchange-2013-prerequisites
    title: Exchange 2013 prerequisites
    address: https://learn.microsoft.com/exchange/exchange-2013-prerequisites-exchange-2013-help
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer2013/exchange-2013-prerequisites-exchange-2013-help.md
    revision: dated 2021-07-14
    published: "2021-07-14"
    retrieved: "2026-12-26"
    confidence: part
  - id: exchange-system-requirements
    title: Exchange Server system requirements
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    revision: dated 2021-07-14, and that of 2025-10-09 for 2019 and Subscription Edition
    published: "2021-07-14"
    current_on: "2025-10-09"
    retrieved: "2026-12-18"
    confidence: full
  - id: exchange-system-requirements-2025
    title: Exchange Server 2019 and SE system requirements
    address: https://learn.microsoft.com/exchange/plan-and-deploy/system-requirements
    revision: "2025-10-09"
    not_before: "2021-07-14"
    current_on: "2025-10-09"
    retrieved: "2026-12-18"
    confidence: full
    note: Cited for what the 2021 revision does not say; it is not known when that was added. Read in a public copy of the documentation's PDF.
  - id: exchange-credential-guard
    title: Credential Guard check (Exchange Health Checker)
    address: https://microsoft.github.io/CSS-Exchange/Diagnostics/HealthChecker/CredentialGuardCheck/
    pinned: https://github.com/microsoft/CSS-Exchange/blob/f88378b1e7a2/docs/Diagnostics/HealthChecker/CredentialGuardCheck.md
    revision: undated; its note on Windows Server 2025 dates it to no earlier than November 2024
    not_before: "2024-11"
    current_on: "2026-04-02"
    retrieved: "2026-11-25"
    confidence: part
  - id: exchange-virtualization
    title: Exchange Server virtualization
    address: https://learn.microsoft.com/exchange/plan-and-deploy/virtualization
    revision: dated 2021-07-14; the 2025-04-30 text says the same
    published: "2021-07-14"
    current_on: "2025-04-30"
    retrieved: "2026-12-26"
    confidence: full
    note: The 2025-04-30 text is marked as applying to Subscription Edition, too, and still names 2016 and 2019.
  - id: exchange-storage-configuration
    title: Exchange Server storage configuration options
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deployment-ref/storage-configuration
    revision: dated 2021-07-14; the 2025 text says the same
    published: "2021-07-14"
    current_on: "2025"
    retrieved: "2026-12-26"
    confidence: full
  - id: exchange-third-party-replication
    title: High availability and site resilience, section on the third-party replication API
    procedure: Who supports what when Exchange uses third-party replication
    address: https://learn.microsoft.com/exchange/high-availability/high-availability
    revision: dated 2021-07-14; the 2025-04-30 text says the same
    published: "2021-07-14"
    current_on: "2025-04-30"
    retrieved: "2026-11-25"
    confidence: part
  - id: exchange-2010-virtualization-2011
    title: Enhanced hardware virtualization support for Exchange 2010 (page of a vendor engineer on the team's announcement)
    address: https://blogs.technet.com/b/nawar/archive/2011/05/16/enhanced-hardware-virtualization-support-for-exchange-2010.aspx
    revision: "2011-05-16"
    published: "2011-05-16"
    effective: {from: "2011-05-16"}
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
  - id: exchange-2010-virtualization-before-2011
    title: "[Virtualization of Exchange 2010, the rule before 16 May 2011]"
    address: https://blogs.technet.com/b/nawar/archive/2011/05/16/enhanced-hardware-virtualization-support-for-exchange-2010.aspx
    revision: known only from the announcement that replaced it
    not_before: "2009-11"
    final: true
    retrieved: "2026-11-23"
    confidence: excerpt
    note: The rule itself was not read; the announcement says what it was.
  - id: exchange-2010-unified-messaging-2011
    title: Announcing Enhanced Hardware Virtualization Support for Exchange 2010 (team blog)
    address: https://blogs.technet.com/b/exchange/archive/2011/05/16/announcing-enhanced-hardware-virtualization-support-for-exchange-2010.aspx
    revision: "2011-05-16"
    published: "2011-05-16"
    effective: {from: "2011-05-16"}
    final: true
    retrieved: "2026-11-25"
    confidence: secondary
    note: >-
      Known from the copy of its list at http://www.exchange-genie.com/2011/05/microsoft-add-new-virtualization-support-for-exchange-2010-sp1/,
      whose title names Service Pack 1.
  - id: exchange-2010-unified-messaging-before-2011
    title: "[Unified Messaging of Exchange 2010 in virtual machines, the rule before 16 May 2011]"
    author: windowsitpro.com
    address: http://windowsitpro.com/exchange-server/q-what-changes-virtualized-exchange-2010-were-announced-teched-2011
    revision: known only from reports on the announcement that replaced it
    not_before: "2009-11"
    retrieved: "2026-11-25"
    confidence: secondary
    note: The rule itself was not read; the report describes it as a change that the role is now supported on virtual servers.
  - id: exchange-2010-sp1-virtualization
    title: Demystifying Exchange 2010 SP1 Virtualization (team blog)
    address: https://techcommunity.microsoft.com/t5/exchange-team-blog/demystifying-exchange-2010-sp1-virtualization/ba-p/603007
    revision: "2011-10-11"
    published: "2011-10-11"
    retrieved: "2026-11-25"
    confidence: excerpt
  - id: exchange-updates
    title: Updates for Exchange Server
    address: https://learn.microsoft.com/exchange/new-features/updates
    revision: "2026-07-14"
    published: "2021-07-14"
    current_on: "2026-07-14"
    retrieved: "2026-12-18"
    confidence: full
    note: The 2021-07-14 text says the same about the latest update and the one before.
  - id: exchange-upgrading-blog
    title: Upgrading your organization from current versions to Exchange Server SE (team blog)
    address: https://techcommunity.microsoft.com/t5/exchange-team-blog/upgrading-your-organization-from-current-versions-to-exchange/ba-p/4241305
    revision: dated 2024-10-15, edited 2025-07-04 and 2026-05-22
    published: "2025-07-04"
    effective: {from: "2025-07-04"}
    current_on: "2026-05-22"
    retrieved: "2026-12-18"
    confidence: part
    note: Read in the translation by Microsoft's support team in Japan, which is abridged. The first edition still counted 2019 CU13 as supported. The question about DAGs was added in October 2025.
  - id: exchange-upgrading-to-subscription-edition
    title: Upgrading to Exchange Server Subscription Edition (SE)
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/upgrade-to-exchange-server-se
    revision: "2025-07-01"
    published: "2025-07-01"
    retrieved: "2026-12-18"
    confidence: full
  - id: exchange-2019-cu15
    title: "Released: 2025 H1 Cumulative Update for Exchange Server (team blog)"
    address: https://techcommunity.microsoft.com/blog/exchange/released-2025-h1-cumulative-update-for-exchange-server/4362055
    revision: "dated February 2025, edited 2025-03-04"
    published: "2025-02-13"
    current_on: "2025-03-04"
    retrieved: "2026-12-25"
    confidence: part
    note: Read in the translation by Microsoft's support team in Japan, which is abridged. The release dates of updates come from Microsoft's page of build numbers; those after June 2021, and the end of support for 2016 CU22, come from its Health Checker.
  - id: exchange-install-mailbox-role
    title: Install Exchange Mailbox servers using the Setup wizard
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/install-mailbox-role
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/plan-and-deploy/deploy-new-installations/install-mailbox-role.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
    note: The Exchange 2013 page says the same about renaming.
  - id: exchange-network-ports
    title: Network ports for clients and mail flow in Exchange
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deployment-ref/network-ports
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/plan-and-deploy/deployment-ref/network-ports.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
    note: The Exchange 2013 page says the same.
  - id: exchange-install-updates
    title: Upgrade Exchange to the latest Cumulative Update
    address: https://learn.microsoft.com/exchange/plan-and-deploy/install-cumulative-updates
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/plan-and-deploy/install-cumulative-updates.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
    note: The Exchange 2013 page says the same.
  - id: exchange-planning
    title: Planning and deployment for Exchange Server
    address: https://learn.microsoft.com/exchange/plan-and-deploy/plan-and-deploy
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/plan-and-deploy/plan-and-deploy.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
    note: The 2025 text says the same.
  - id: exchange-setup-domain
    title: The local computer isn't joined to an Active Directory domain
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deployment-ref/ms-exch-setupreadiness-computernotpartofdomain
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/plan-and-deploy/deployment-ref/ms-exch-setupreadiness-computernotpartofdomain.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
  - id: exchange-extended-protection
    title: Exchange Server Support for Windows Extended Protection
    address: https://learn.microsoft.com/exchange/plan-and-deploy/post-installation-tasks/security-best-practices/exchange-extended-protection
    revision: "2023-10-23"
    published: "2023-10-23"
    retrieved: "2026-12-25"
    confidence: part
    note: Read at commit ef12467c0941 of microsoft/CSS-Exchange. The page has moved into the Exchange documentation, where it says the same.
  - id: exchange-install-edge-role
    title: Install Exchange Edge Transport servers using the Setup wizard
    address: https://learn.microsoft.com/exchange/plan-and-deploy/deploy-new-installations/install-edge-transport-role
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/plan-and-deploy/deploy-new-installations/install-edge-transport-role.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
  - id: exchange-2013-client-access
    title: Client Access server
    address: https://learn.microsoft.com/exchange/client-access-server-exchange-2013-help
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer2013/client-access-server-exchange-2013-help.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
    note: The pages for later releases have no such sentence.
  - id: exchange-backups
    title: Backup, restore, and disaster recovery
    address: https://learn.microsoft.com/exchange/high-availability/disaster-recovery/disaster-recovery
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/high-availability/disaster-recovery/disaster-recovery.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
  - id: exchange-database-portability
    title: Move a mailbox database using database portability
    address: https://learn.microsoft.com/exchange/high-availability/disaster-recovery/database-portability
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/high-availability/disaster-recovery/database-portability.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
  - id: exchange-2013-cu2
    title: "Released: Exchange Server 2013 RTM Cumulative Update 2"
    address: https://blogs.technet.microsoft.com/exchange/2013/07/09/released-exchange-server-2013-rtm-cumulative-update-2/
    revision: "2013-07-09"
    published: "2013-07-09"
    retrieved: "2026-12-26"
    confidence: excerpt
    note: The Exchange team's blog; only its section on the servicing model was read.
  - id: exchange-removal-blog
    title: Reasons why we ask for removal of third party software when troubleshooting Exchange
    address: https://learn.microsoft.com/en-us/archive/blogs/ericwhitehill/reasons-why-we-ask-for-removal-of-third-party-software-when-troubleshooting-exchange
    revision: "2017-03-26"
    published: "2017-03-26"
    final: true
    retrieved: "2026-12-26"
    confidence: excerpt
    note: A support engineer's blog, read up to its examples. The date is that of its former address on TechNet.
  - id: exchange-antivirus
    title: Running Windows antivirus software on Exchange servers
    address: https://learn.microsoft.com/exchange/antispam-and-antimalware/windows-antivirus-software
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7a/Exchange/ExchangeServer/antispam-and-antimalware/windows-antivirus-software.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
    note: >-
      The revision that was read lists four exclusions that Microsoft withdrew in February 2023 ("Update on the Exchange Server Antivirus
      Exclusions", Exchange team blog, post 3751464, read in a copy). Take the list from the current page.
  - id: exchange-discontinued
    title: What's discontinued in Exchange Server
    address: https://learn.microsoft.com/exchange/new-features/discontinued-features
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/new-features/discontinued-features.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
  - id: exchange-2013-discontinued
    title: What's discontinued in Exchange 2013
    address: https://learn.microsoft.com/exchange/what-s-discontinued-in-exchange-2013-exchange-2013-help
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer2013/what-s-discontinued-in-exchange-2013-exchange-2013-help.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-26"
    confidence: part
  - id: exchange-certificates
    title: Digital certificates and encryption in Exchange Server
    address: https://learn.microsoft.com/exchange/architecture/client-access/certificates
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/architecture/client-access/certificates.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-25"
    confidence: part
  - id: exchange-domain-rename
    title: Exchange and Domain Rename Operations (team blog)
    address: https://blogs.technet.microsoft.com/exchange/2004/08/30/exchange-and-domain-rename-operations/
    revision: "2004-08-30"
    not_before: "2004-08-30"
    current_on: "2004-08-30"
    retrieved: "2026-12-25"
    confidence: excerpt
    note: The sentence is an update without a date. KB 925822 says the same about Exchange 2007 and 2010.
  - id: exchange-2010-storage
    title: Understanding Storage Configuration (Exchange 2010)
    address: https://learn.microsoft.com/previous-versions/exchange-server/exchange-140/ee832792(v=exchg.140)
    revision: "2010-02-26"
    published: "2010-02-26"
    final: true
    retrieved: "2026-12-25"
    confidence: excerpt
    note: Read in the copy at http://blog.meigh.eu/2010/03/29/exchange-2010--understanding-storage-configuration.aspx, to the third row of the table of architectures.
  - id: exchange-2007-storage
    title: Storage Technology (Exchange 2007)
    address: https://learn.microsoft.com/previous-versions/office/exchange-server-2007/bb738146(v=exchg.80)
    revision: undated copy; it applies to SP3, too
    not_before: "2010-06"
    final: true
    retrieved: "2026-12-25"
    confidence: excerpt
  - id: exchange-2007-virtualization
    title: Microsoft Support Policies and Recommendations for Exchange Servers in Hardware Virtualization Environments
    address: https://learn.microsoft.com/previous-versions/office/exchange-server-2007-technical-articles/cc794548(v=exchg.80)
    revision: "2008-08-19"
    published: "2008-08-19"
    final: true
    retrieved: "2026-12-25"
    confidence: secondary
    note: The conditions for Exchange 2007 were read in the copy at http://tarrysingh.blogspot.com/2008/08/microsofts-support-policies-of-exchange.html, which is truncated at clustered hosts.
  - id: exchange-2010-help-virtualization
    title: "[Exchange 2010 help, hardware virtualization]"
    author: Microsoft, in a third party's copy
    address: https://unifiedpeople.ru/exch2010help.en/html/d512a609-b17e-4b00-ae00-bd69d7eff77a.htm
    revision: "2012-11-13"
    published: "2012-11-13"
    final: true
    retrieved: "2026-12-25"
    confidence: excerpt
    note: The copy is truncated before the requirements on storage, snapshots and memory.
  - id: exchange-perimeter-blog
    title: Don't put CAS in the Perimeter network! (team blog)
    address: https://techcommunity.microsoft.com/blog/exchange/don039t-put-cas-in-the-perimeter-network/597927
    revision: "2009-10-21"
    published: "2009-10-21"
    retrieved: "2026-12-25"
    confidence: excerpt
  - id: KB269196
    title: How to move a Windows Server cluster from one domain to another
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/move-server-cluster-to-another-domain
    revision: "2021-09-24"
    published: "2021-09-24"
    retrieved: "2026-12-25"
    confidence: full
    note: The 2023-12-26 text says the same.
  - id: exchange-supportability-matrix-2009
    title: Exchange Server supportability matrix, the revision up to Exchange 2007 SP2 (copy by a vendor engineer)
    address: http://blogs.technet.com/b/samdrey/archive/2009/09/07/bookmark-matrice-windows-os-domain-exchange.aspx
    revision: "2009-09-07"
    published: "2009-09-07"
    final: true
    retrieved: "2026-12-25"
    confidence: excerpt
  - id: exchange-azure-before-2015
    title: Running Exchange Production Servers in Microsoft Azure (article)
    author: TechGenix
    address: https://techgenix.com/running-exchange-production-servers-microsoft-azure/
    revision: undated copy
    retrieved: "2026-12-26"
    confidence: secondary
    note: Support was announced at Ignite in May 2015 (justaucguy.wordpress.com, 2015-06-15); the date was not found, so the rule ends with April.
  - id: exchange-windows-server-backup
    title: Using Windows Server Backup to back up and restore Exchange data
    address: https://learn.microsoft.com/exchange/high-availability/disaster-recovery/windows-server-backup
    pinned: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/blob/52e8b70f9b7aa92a24a4cb16b70229c1b45d583a/Exchange/ExchangeServer/high-availability/disaster-recovery/windows-server-backup.md
    revision: "2021-07-14"
    published: "2021-07-14"
    retrieved: "2026-12-26"
    confidence: part
  - id: exchange-exclusion-scripts
    title: Test-ExchAVExclusions
    address: https://microsoft.github.io/CSS-Exchange/Diagnostics/Test-ExchAVExclusions/
    pinned: https://github.com/microsoft/CSS-Exchange/blob/063ead68f893/docs/Diagnostics/Test-ExchAVExclusions.md
    revision: undated copy
    current_on: "2023-06-29"
    retrieved: "2026-12-28"
    confidence: full
    note: >-
      Read at commit 063ead68f893, and docs/Setup/Set-ExchAVExclusions.md at 3e5e3af94a14. Both link to the lists of exclusions.
  - id: KB3086992
    title: Avoid unsupported integration methods for Exchange
    address: https://support.microsoft.com/kb/3086992
    pinned: https://github.com/MicrosoftDocs/SupportArticles-docs/blob/051c368bc34a352ef8041b35156c0ed7fc3c020a/Exchange/ExchangeServer/administration/avoid-unsupported-integration-methods.md
    revision: "2024-01-24"
    published: "2024-01-24"
    retrieved: "2026-12-29"
    confidence: full
