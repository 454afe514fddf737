pack: microsoft-sql-server-clusters
issuer: microsoft
subject: Microsoft SQL Server on clusters, based on Microsoft documentation
revision: "2027-01-05.2"

# Best first. The label is the issuer's own word for the grade; `why` says how the level was chosen.
tiers:
  - id: supported
    label: supported
    level: full
    why: The documents use this word for the configurations that they describe.
  - id: against-advice
    label: supported, but not as the documents advise
    level: full
    why: The documents say "we don't recommend", and nothing about support.
  - id: requirement-not-met
    label: a stated requirement is not met; the document gives no support level
    level: limited
    basis: requirement
    why: The documents say "must" or "should never" without saying how this affects support, so this pack does not say "unsupported".
  - id: commercially-reasonable
    label: commercially reasonable support, as for a stand-alone SQL Server
    level: limited
    why: KB 327518 uses these words for third-party clusters, whose provider is the primary contact.
  - id: limited-or-none
    label: limited or no technical support
    level: limited
    why: KB 956893 and KB 4047326 use these words. The higher of the two is used, because both documents go on to say how such issues are investigated.
  - id: not-supported
    label: not supported
    level: unsupported
    why: The documents use these words without qualification.

documents:
  - id: KB2681562
    title: Version requirements for SQL Server in Windows operating system
    address: https://learn.microsoft.com/troubleshoot/sql/database-engine/install/windows/use-sql-server-in-windows
    pinned: https://github.com/MicrosoftDocs/SupportArticles-docs/blob/19e6edc4e6de346bb18637545699ec8652a6e11f/support/sql/database-engine/install/windows/use-sql-server-in-windows.md
    revision: "2026-08-05"
    published: "2022-05-30"
    confidence: full
    note: Also read in the 2022-05-30 revision, whose cells say the same about all releases that it lists; Windows Server 2025 and SQL Server 2025 came later.
    current_on: "2026-08-05"
    retrieved: "2026-12-18"
  - id: KB327518
    title: The Microsoft support policy for clustered configurations of SQL Server with Windows Server
    procedure: What Microsoft support does when SQL Server runs on third-party cluster software
    address: https://learn.microsoft.com/troubleshoot/sql/database-engine/failover-clusters/support-policy-clustered-configurations
    pinned: https://github.com/MicrosoftDocs/SupportArticles-docs/blob/6c5013eac152bc935fa79d91a86bcbddef1f0fca/support/sql/database-engine/failover-clusters/support-policy-clustered-configurations.md
    revision: "2023-04-27"
    published: "2023-04-27"
    confidence: full
    note: Read in Microsoft's own repository, like the other documents in this pack; also read in the 2020-11-09 revision, which says the same except for the wording on other providers.
    retrieved: "2026-11-25"
  - id: KB281662-for-sql-server
    title: How to use Windows Server cluster nodes as domain controllers
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/use-cluster-nodes-as-domain-controllers
    pinned: https://github.com/MicrosoftDocs/SupportArticles-docs/blob/0b3548f2be6899f3b5c71b24598abda824a4b62a/support/windows-server/high-availability/use-cluster-nodes-as-domain-controllers.md
    revision: "2020-09-08; the 2023-12-26 text says the same"
    published: "2020-09-08"
    confidence: full
    current_on: "2023-12-26"
    retrieved: "2026-12-25"
  - id: KB2775067-for-sql-server
    title: Microsoft support policy for Windows Server failover clusters
    procedure: What Microsoft support may ask of a failover cluster that runs SQL Server
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/microsoft-support-policy-failover-clusters
    pinned: https://github.com/MicrosoftDocs/SupportArticles-docs/blob/2066b28cb0afe4bb34beb4ffc2dcf10d1ce85c2a/support/windows-server/high-availability/microsoft-support-policy-failover-clusters.md
    revision: "2024-08-15; the 2025-01-15 text says the same"
    published: "2024-08-15"
    confidence: full
    note: The copy names Windows Server 2016 to 2022; KB 327518 points to it for 2012 and 2012 R2, too.
    current_on: "2025-01-15"
    retrieved: "2026-11-25"
  - id: before-installing-failover-clustering
    title: Before Installing Failover Clustering
    address: https://learn.microsoft.com/sql/sql-server/failover-clusters/install/before-installing-failover-clustering
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/f29335f92247a8c47b03760629f891ab15570dd7/docs/sql-server/failover-clusters/install/before-installing-failover-clustering.md
    revision: "2022-10-17"
    published: "2016-08-24"
    confidence: full
    note: Its table of editions by Windows ends with SQL Server 2019 and says the same as KB 2681562. The 2016 revision is the oldest that was read.
    current_on: "2022-10-17"
    retrieved: "2026-12-18"
  - id: failover-cluster-instances
    title: Always On failover cluster instances (SQL Server)
    address: https://learn.microsoft.com/sql/sql-server/failover-clusters/windows/always-on-failover-cluster-instances-sql-server
    revision: "2025-08-25"
    published: "2017-01-18"
    confidence: full
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 1427888fcc77). It repeats KB 327518; what both say is encoded there. The 2017-01-18 revision says the same about nodes.
    current_on: "2025-08-25"
    retrieved: "2026-12-18"
  - id: failover-cluster-instance-upgrades
    title: Upgrade a failover cluster instance
    address: https://learn.microsoft.com/sql/sql-server/failover-clusters/windows/upgrade-a-sql-server-failover-cluster-instance
    revision: "2024-12-16"
    published: "2024-12-16"
    confidence: part
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 375d318bfe10).
    retrieved: "2026-12-29"
  - id: availability-groups-prerequisites
    title: Prerequisites, restrictions, and recommendations for Always On availability groups
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/prereqs-restrictions-recommendations-always-on-availability
    revision: "2025-08-21"
    published: "2020-07-22"
    confidence: full
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 1427888fcc77). Rules that are not in the 2020-07-22 revision have their own effective date.
    current_on: "2025-08-21"
    retrieved: "2026-12-18"
  - id: domain-independent-availability-groups
    title: Create a domain-independent availability group
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/domain-independent-availability-groups
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/00e01244edabb266fbdde9727001a4f3d2272fd4/docs/database-engine/availability-groups/windows/domain-independent-availability-groups.md
    revision: "2017-09-25"
    published: "2017-09-25"
    confidence: full
    note: The 2024-04-25 revision says the same about domains.
    retrieved: "2026-12-18"
  - id: azure-vm-failover-cluster-instances
    title: Failover cluster instances with SQL Server on Azure Virtual Machines
    address: https://learn.microsoft.com/azure/azure-sql/virtual-machines/windows/failover-cluster-instance-overview
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0bc690f5911e12eabf6acee40dcef8427b2444ac/azure-sql/virtual-machines/windows/failover-cluster-instance-overview.md
    revision: "2025-09-15"
    published: "2025-09-15"
    confidence: full
    retrieved: "2026-12-18"
  - id: sql-server-editions
    title: Editions and supported features of SQL Server 2025
    address: https://learn.microsoft.com/sql/sql-server/editions-and-components-of-sql-server-2025
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/aae8273e5f5cd141023300e2d966a56d17a8c2ab/docs/sql-server/editions-and-components-of-sql-server-2025.md
    revision: "2025-11-19"
    published: "2019-05-29"
    confidence: full
    note: The pages for SQL Server 2016 to 2022 say the same about the encoded rules; the 2016 page was read in its 2019-05-29 revision, and the 2022 page in its 2025-11-27 revision.
    current_on: "2025-11-19"
    retrieved: "2026-12-18"
  - id: sql-server-2022-editions
    title: Editions and supported features of SQL Server 2022
    address: https://learn.microsoft.com/sql/sql-server/editions-and-components-of-sql-server-2022
    revision: "2025-11-27"
    published: "2022-10-13"
    confidence: full
    note: >-
      Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 3b188389eee8). The 2022-10-13 revision allowed as many
      nodes per instance as Windows supports, and a contained availability group with one database on Standard and Web editions; both were
      removed. SQL Server 2025 has no Web edition, so its own page is silent about it.
    current_on: "2025-11-27"
    retrieved: "2026-12-25"
  - id: KB956893
    title: Support policy for Microsoft SQL Server products that are running in a hardware virtualization environment
    procedure: What Microsoft support does when SQL Server runs in a virtual machine
    address: https://learn.microsoft.com/troubleshoot/sql/database-engine/install/windows/support-policy-hardware-virtualization-product
    pinned: https://github.com/MicrosoftDocs/SupportArticles-docs/blob/7407391a09ead82656469165f9832cd971886b83/support/sql/database-engine/install/windows/support-policy-hardware-virtualization-product.md
    revision: "2023-07-24"
    published: "2020-11-09"
    confidence: full
    note: Also read in the 2020-11-09 revision, which says the same except for releases before 2008. KB 4047326 states the same policy for Linux.
    current_on: "2023-07-24"
    retrieved: "2026-12-18"
  - id: KB4047326
    title: Technical support policy for Microsoft SQL Server
    procedure: What Microsoft support does when a SQL Server problem may be in the platform
    address: https://learn.microsoft.com/troubleshoot/sql/database-engine/install/windows/support-policy-sql-server
    pinned: https://github.com/MicrosoftDocs/SupportArticles-docs/blob/24367518dea8b6d50d8aa629fbf638349b1ede66/support/sql/database-engine/install/windows/support-policy-sql-server.md
    revision: "2023-06-30"
    published: "2021-12-09"
    confidence: full
    note: Also read in the 2021-12-09 revision, which says the same about the encoded rules.
    current_on: "2023-06-30"
    retrieved: "2026-12-18"
  - id: sql-linux-pacemaker-basics
    title: Pacemaker for availability groups and failover cluster instances on Linux
    address: https://learn.microsoft.com/sql/linux/business-continuity/availability-groups/pacemaker-basics
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/153482d2a918ffc63c2120ec601202b95e024d6b/docs/linux/business-continuity/availability-groups/pacemaker-basics.md
    revision: "2026-09-14"
    published: "2022-12-29"
    confidence: full
    note: The 2022-12-29 revision says the same about nodes, fencing, hosts and distributions; the note on SLES is new.
    current_on: "2026-09-14"
    retrieved: "2026-11-25"
  - id: sql-linux-failover-cluster-instances
    title: Failover cluster instances on Linux
    address: https://learn.microsoft.com/sql/linux/business-continuity/failover-cluster-instance/shared-disk-cluster-concepts
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/2a2cbfde667ab30fbcfe5e1bc23d9322afe74722/docs/linux/business-continuity/failover-cluster-instance/shared-disk-cluster-concepts.md
    revision: "2026-09-14"
    published: "2026-09-14"
    confidence: full
    retrieved: "2026-11-25"
  - id: sql-linux-availability-groups
    title: High availability and data protection for availability group configurations
    address: https://learn.microsoft.com/sql/linux/business-continuity/availability-groups/high-availability
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/153482d2a918ffc63c2120ec601202b95e024d6b/docs/linux/business-continuity/availability-groups/high-availability.md
    revision: "2026-09-14"
    published: "2026-09-14"
    confidence: full
    retrieved: "2026-11-25"
  - id: sql-linux-installation
    title: Installation guidance for SQL Server on Linux
    address: https://learn.microsoft.com/sql/linux/install-upgrade/setup
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/2a2cbfde667ab30fbcfe5e1bc23d9322afe74722/docs/linux/install-upgrade/setup.md
    revision: "2026-05-07"
    published: "2026-05-07"
    confidence: part
    note: >-
      Its platform tables are in separate files. The table for 2025 was read in the 2026-01-27 revision; for 2017, 2019 and 2022 the tables
      in "Release information for SQL Server on Linux" (2026-09-15) were used, which agree with the included files from 2022 and 2023 and,
      on updates, with those from 2026-10-08.
    retrieved: "2026-11-25"
  - id: sql-linux-serviceguard
    title: Set up a three node Always On availability group with HPE Serviceguard for Linux
    procedure: Who supports what when SQL Server runs under HPE Serviceguard
    address: https://learn.microsoft.com/sql/linux/business-continuity/availability-groups/high-availability-hpe
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/2a2cbfde667ab30fbcfe5e1bc23d9322afe74722/docs/linux/business-continuity/availability-groups/high-availability-hpe.md
    revision: "2026-01-02"
    published: "2026-01-02"
    confidence: part
    retrieved: "2026-11-25"
  - id: sql-server-requirements
    title: Hardware and software requirements for SQL Server 2025
    address: https://learn.microsoft.com/sql/sql-server/install/hardware-and-software-requirements-for-installing-sql-server-2025
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0bc690f5911e12eabf6acee40dcef8427b2444ac/docs/sql-server/install/hardware-and-software-requirements-for-installing-sql-server-2025.md
    revision: "2026-07-20"
    published: "2025-03-28"
    current_on: "2026-07-20"
    retrieved: "2026-12-24"
    confidence: full
    note: The pages for SQL Server 2016 to 2022 say the same about domain controllers and tempdb; the 2022 page was read in its 2025-03-28 revision.
  - id: basic-availability-groups
    title: Basic Availability Groups
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/basic-availability-groups-always-on-availability-groups
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0012fba8a0bfa66945bf77c1329dde07e9e582e3/docs/database-engine/availability-groups/windows/basic-availability-groups-always-on-availability-groups.md
    revision: "2018-02-01"
    published: "2018-02-01"
    retrieved: "2026-12-24"
    confidence: full
    note: It names SQL Server 2016 and 2017; the page on the 2025 editions still points to it.
  - id: availability-groups-interoperability
    title: "Always On availability groups: interoperability"
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/always-on-availability-groups-interoperability-sql-server
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/02d7f50dea000c65eb707d4dacd21836e2e61fc8/docs/database-engine/availability-groups/windows/always-on-availability-groups-interoperability-sql-server.md
    revision: "2017-04-20"
    published: "2017-04-20"
    retrieved: "2026-12-24"
    confidence: full
  - id: sql-server-2022-upgrades
    title: Supported version and edition upgrades (SQL Server 2022)
    address: https://learn.microsoft.com/sql/database-engine/install-windows/supported-version-and-edition-upgrades-2022
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/06916d4f80aa0c96daf7e79c04d82213407650bb/docs/database-engine/install-windows/supported-version-and-edition-upgrades-2022.md
    revision: "2024-07-22"
    published: "2024-07-22"
    retrieved: "2026-12-24"
    confidence: part
  - id: sql-server-2025-upgrades
    title: Supported version and edition upgrades (SQL Server 2025)
    address: https://learn.microsoft.com/sql/database-engine/install-windows/supported-version-and-edition-upgrades-2025
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/038e8f383a91460dd9ead9815191b13f3cdb2da6/docs/database-engine/install-windows/supported-version-and-edition-upgrades-2025.md
    revision: "2026-11-06"
    published: "2026-11-06"
    retrieved: "2026-12-24"
    confidence: full
  - id: sql-server-latest-updates
    title: "Microsoft SQL Server, the latest build of each release, via endoflife.date"
    author: endoflife.date
    address: "https://learn.microsoft.com/troubleshoot/sql/releases/download-and-install-latest-updates"
    pinned: https://github.com/endoflife-date/endoflife.date/blob/a70eca337600/products/mssqlserver.md
    revision: commit a70eca337600
    not_before: "2026-08-15"
    current_on: "2026-08-22"
    retrieved: "2026-12-25"
    confidence: secondary
  - id: sql-server-previews
    title: Support for the SQL Server 2019 release candidate
    address: https://github.com/MicrosoftDocs/sql-docs/blob/0388a56b3220961d5da2f879dbf524c798bbb88f/docs/includes/ctp-support-exclusion.md
    revision: commit 0388a56b3220
    not_before: "2019-01-01"
    retrieved: "2026-12-28"
    confidence: full
  - id: availability-groups-overview
    title: What is an Always On availability group?
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/overview-of-always-on-availability-groups-sql-server
    revision: "2025-10-10"
    published: "2025-10-10"
    retrieved: "2026-12-25"
    confidence: part
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 07ccd5b4c14f).
  - id: read-scale-availability-groups
    title: Use read-scale with Always On availability groups
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/read-scale-availability-groups
    revision: "2023-10-17"
    published: "2023-10-17"
    retrieved: "2026-12-25"
    confidence: full
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit cfb6d0e25afc).
  - id: distributed-availability-groups
    title: Distributed availability groups
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/distributed-availability-groups
    revision: "2025-05-19"
    published: "2025-05-19"
    retrieved: "2026-12-25"
    confidence: part
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 332245accd0e).
  - id: contained-availability-groups
    title: What is a contained availability group?
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/contained-availability-groups-overview
    revision: "2025-05-19"
    published: "2025-05-19"
    retrieved: "2026-12-25"
    confidence: full
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 1d29a6ffc789).
  - id: availability-groups-backups
    title: Offload supported backups to secondary replicas of an availability group
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/active-secondaries-backup-on-secondary-replicas-always-on-availability-groups
    revision: "2025-05-19"
    published: "2025-05-19"
    retrieved: "2026-12-25"
    confidence: full
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 332245accd0e).
  - id: availability-groups-transactions
    title: Transactions - availability groups and database mirroring
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/transactions-always-on-availability-and-database-mirroring
    revision: "2018-12-11"
    published: "2018-12-11"
    retrieved: "2026-12-25"
    confidence: full
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 74e1ae93d6ed).
  - id: availability-groups-upgrades
    title: Upgrade availability group replicas
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/upgrading-always-on-availability-group-replica-instances
    revision: "2025-08-21"
    published: "2025-08-21"
    retrieved: "2026-12-25"
    confidence: part
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 1427888fcc77).
  - id: sql-server-2016-requirements
    title: Hardware and software requirements for SQL Server 2016
    address: https://learn.microsoft.com/sql/sql-server/install/hardware-and-software-requirements-for-installing-sql-server-2016
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/de3cfb33ffb0fc80e5002363e0c371d4cf287a8f/docs/sql-server/install/hardware-and-software-requirements-for-installing-sql-server-2016.md
    revision: "2026-07-20"
    published: "2026-07-20"
    retrieved: "2026-12-25"
    confidence: part
    note: The pages for later releases have requirements that are at least as high.
  - id: sql-server-2014-requirements
    title: "SQL Server 2014: Hardware and Software Requirements"
    address: https://github.com/MicrosoftDocs/sql-docs/blob/0aa9f2ded97692e170f91d0ff7766ca0d9492236/docs/2014/sql-server/install/hardware-and-software-requirements-for-installing-sql-server.md
    revision: "2018-07-10"
    published: "2018-07-10"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-server-2014-editions
    title: Features Supported by the Editions of SQL Server 2014
    address: https://github.com/MicrosoftDocs/sql-docs/blob/030aebcb4c7af202a607e8fcec75175759a857c5/docs/2014/getting-started/features-supported-by-the-editions-of-sql-server-2014.md
    revision: "2017-05-24"
    published: "2017-05-24"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-server-2016-editions
    title: Editions and supported features of SQL Server 2016
    address: https://learn.microsoft.com/sql/sql-server/editions-and-components-of-sql-server-2016
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0515dea38fdabb7a42a6eef8c4d58458462a09ec/docs/sql-server/editions-and-components-of-sql-server-2016.md
    revision: "2019-05-29"
    published: "2019-05-29"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-server-2017-editions
    title: Editions and supported features of SQL Server 2017
    address: https://learn.microsoft.com/sql/sql-server/editions-and-components-of-sql-server-2017
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/03b2688da82067be103d9bec6f5c4f6c332202ea/docs/sql-server/editions-and-components-of-sql-server-2017.md
    revision: "2017-11-10"
    published: "2017-11-10"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-server-2019-editions
    title: Editions and supported features of SQL Server 2019
    address: https://learn.microsoft.com/sql/sql-server/editions-and-components-of-sql-server-2019
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0cbb7fff62e82f8f3a06b16c4945db8fc46079fb/docs/sql-server/editions-and-components-of-sql-server-2019.md
    revision: "2022-12-01"
    published: "2022-12-01"
    retrieved: "2026-12-25"
    confidence: part
    note: The tables after the one on high availability were read in a later public copy (Lall-091/sql-docs, commit 3b188389eee8).
  - id: sql-server-2016-upgrades
    title: Supported version and edition upgrades (SQL Server 2016)
    address: https://learn.microsoft.com/sql/database-engine/install-windows/supported-version-and-edition-upgrades
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0c2e7449b4b410b8432bc450f01962d88d73568e/docs/database-engine/install-windows/supported-version-and-edition-upgrades.md
    revision: "2016-06-27"
    published: "2016-06-27"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-server-2017-upgrades
    title: Supported version and edition upgrades (SQL Server 2017)
    address: https://learn.microsoft.com/sql/database-engine/install-windows/supported-version-and-edition-upgrades-2017
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/09a0bb13ca22daf585b30c73a0d9727a4704fff4/docs/database-engine/install-windows/supported-version-and-edition-upgrades-2017.md
    revision: "2017-07-18"
    published: "2017-07-18"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-server-2019-upgrades
    title: Supported version and edition upgrades (SQL Server 2019)
    address: https://learn.microsoft.com/sql/database-engine/install-windows/supported-version-and-edition-upgrades-2019
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0bc690f5911e12eabf6acee40dcef8427b2444ac/docs/database-engine/install-windows/supported-version-and-edition-upgrades-2019.md
    revision: "2025-06-16"
    published: "2025-06-16"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-server-restores
    title: Copy Databases with Backup and Restore
    address: https://learn.microsoft.com/sql/relational-databases/databases/copy-databases-with-backup-and-restore
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/08e78574ad316da0ebfa51a5ce5a1a8a8ad796e1/docs/relational-databases/databases/copy-databases-with-backup-and-restore.md
    revision: "2016-07-15"
    published: "2016-07-15"
    retrieved: "2026-12-25"
    confidence: full
  - id: sql-server-side-by-side
    title: Work with multiple versions and instances of SQL Server
    address: https://learn.microsoft.com/sql/sql-server/install/work-with-multiple-versions-and-instances-of-sql-server
    revision: "2025-09-07"
    published: "2025-09-07"
    retrieved: "2026-12-25"
    confidence: full
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 5de013ff4b17).
  - id: sql-server-mirroring
    title: Prerequisites, Restrictions, and Recommendations for Database Mirroring
    address: https://learn.microsoft.com/sql/database-engine/database-mirroring/prerequisites-restrictions-and-recommendations-for-database-mirroring
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/00e01244edabb266fbdde9727001a4f3d2272fd4/docs/database-engine/database-mirroring/prerequisites-restrictions-and-recommendations-for-database-mirroring.md
    revision: "2016-05-17"
    published: "2016-05-17"
    retrieved: "2026-12-25"
    confidence: full
  - id: sql-server-smb
    title: Install SQL Server with SMB fileshare storage
    address: https://learn.microsoft.com/sql/database-engine/install-windows/install-sql-server-with-smb-fileshare-as-a-storage-option
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/03f91fe62474d17a5e0f743e83431aa0ea5c9e3d/docs/database-engine/install-windows/install-sql-server-with-smb-fileshare-as-a-storage-option.md
    revision: "2017-09-05"
    published: "2017-09-05"
    retrieved: "2026-12-25"
    confidence: full
  - id: sql-server-service-accounts
    title: Configure Windows service accounts and permissions
    address: https://learn.microsoft.com/sql/database-engine/configure-windows/configure-windows-service-accounts-and-permissions
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/00026425bd63d4039deb435ca5262254b456409e/docs/database-engine/configure-windows/configure-windows-service-accounts-and-permissions.md
    revision: "2022-08-10"
    published: "2022-08-10"
    retrieved: "2026-12-25"
    confidence: part
  - id: reporting-services-availability
    title: High availability in SQL Server Reporting Services
    address: https://learn.microsoft.com/sql/reporting-services/report-server-sharepoint/high-availability-reporting-services
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/02d7f50dea000c65eb707d4dacd21836e2e61fc8/docs/reporting-services/report-server-sharepoint/high-availability-reporting-services.md
    revision: "2017-10-05"
    published: "2017-10-05"
    retrieved: "2026-12-25"
    confidence: full
  - id: sql-linux-groups-overview
    title: Availability groups for SQL Server on Linux
    address: https://learn.microsoft.com/sql/linux/business-continuity/availability-groups/overview
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/2a2cbfde667ab30fbcfe5e1bc23d9322afe74722/docs/linux/business-continuity/availability-groups/overview.md
    revision: "2026-09-14"
    published: "2026-09-14"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-linux-features
    title: Editions and supported features of SQL Server 2022 on Linux
    address: https://learn.microsoft.com/sql/linux/sql-server-linux-editions-and-components-2022
    revision: "2025-08-20"
    published: "2025-08-20"
    retrieved: "2026-12-25"
    confidence: full
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 0dd1c9a438bd).
  - id: sql-server-2014-news
    title: What's New (Database Engine), SQL Server 2014
    address: https://github.com/MicrosoftDocs/sql-docs/blob/1961ab968d58de194e4c881072be77b521b2f95a/docs/2014/database-engine/whats-new-in-sql-server-2016.md
    revision: "2016-06-22"
    published: "2016-06-22"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-server-security-updates
    title: "Extended Security Updates: Frequently asked questions"
    address: https://learn.microsoft.com/sql/sql-server/end-of-support/extended-security-updates-frequently-asked-questions
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/12c1f2617dee021e91a947d045e8a7eb195e27ae/docs/sql-server/end-of-support/extended-security-updates-frequently-asked-questions.md
    revision: "2026-06-22"
    published: "2026-06-22"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-server-renaming
    title: Rename a Computer that Hosts a Stand-Alone Instance of SQL Server
    address: https://learn.microsoft.com/sql/database-engine/install-windows/rename-a-computer-that-hosts-a-stand-alone-instance-of-sql-server
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/00e01244edabb266fbdde9727001a4f3d2272fd4/docs/database-engine/install-windows/rename-a-computer-that-hosts-a-stand-alone-instance-of-sql-server.md
    revision: "2019-12-13"
    published: "2019-12-13"
    retrieved: "2026-12-25"
    confidence: full
    note: The rules on clusters are from "Rename a SQL Server Failover Cluster Instance" of 2017-03-14.
  - id: sql-server-tls
    title: TLS 1.3 support
    address: https://learn.microsoft.com/sql/relational-databases/security/networking/tls-1-3
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/3a31e68b2f58ab9db384632010efd91baa2a9d39/docs/relational-databases/security/networking/tls-1-3.md
    revision: "2023-12-19"
    published: "2023-12-19"
    retrieved: "2026-12-25"
    confidence: full
  - id: sql-server-replication
    title: Compatibility matrix of transactional replication
    address: https://github.com/MicrosoftDocs/sql-docs/blob/af2f27cc3e964677b3ccb3238c581c4f7411b22c/docs/includes/replication-compat-matrix-transactional.md
    revision: "2026-04-03"
    published: "2026-04-03"
    retrieved: "2026-12-25"
    confidence: full
  - id: sql-server-compatibility-levels
    title: ALTER DATABASE (Transact-SQL) compatibility level
    address: https://learn.microsoft.com/sql/t-sql/statements/alter-database-transact-sql-compatibility-level
    revision: "2025-04-22"
    published: "2025-04-22"
    retrieved: "2026-12-25"
    confidence: part
  - id: availability-groups-listeners
    title: Create or Configure an Availability Group Listener
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/create-or-configure-an-availability-group-listener-sql-server
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0012fba8a0bfa66945bf77c1329dde07e9e582e3/docs/database-engine/availability-groups/windows/create-or-configure-an-availability-group-listener-sql-server.md
    revision: "2016-05-17"
    published: "2016-05-17"
    retrieved: "2026-12-25"
    confidence: part
  - id: availability-groups-distribution
    title: Set up replication distribution database in Always On availability group
    address: https://learn.microsoft.com/sql/relational-databases/replication/configure-distribution-availability-group
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/050955744d9d08a58b9d229c16ca0ab4d8dbb206/docs/relational-databases/replication/configure-distribution-availability-group.md
    revision: "2018-04-19"
    published: "2018-04-19"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-linux-subnets
    title: Configure multiple-subnet Always On availability groups and failover cluster instances
    address: https://learn.microsoft.com/sql/linux/business-continuity/availability-groups/configure-multiple-subnet
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/e55a26a613c557f165d7179438934548f43f8a6d/docs/linux/business-continuity/availability-groups/configure-multiple-subnet.md
    revision: "2026-01-02"
    published: "2026-01-02"
    retrieved: "2026-12-25"
    confidence: full
  - id: sql-linux-pacemaker-groups
    title: Configure a Pacemaker cluster for SQL Server availability groups
    address: https://learn.microsoft.com/sql/linux/business-continuity/availability-groups/cluster-pacemaker
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0d2349c8c022fe0c89b3f60b739877b852e3cb06/docs/linux/business-continuity/availability-groups/cluster-pacemaker.md
    revision: "2026-09-14"
    published: "2026-09-14"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-linux-second-agent
    title: Pacemaker HA agent v2
    address: https://github.com/MicrosoftDocs/sql-docs/blob/a8af9fbf17c83be5a3929c1bbb4dfd4a40f38517/docs/linux/includes/cluster-pacemaker-ha-agent-v2.md
    revision: "2026-09-14"
    published: "2026-09-14"
    retrieved: "2026-12-25"
    confidence: full
  - id: sql-linux-dxenterprise
    title: Deploy availability groups with DH2i DxEnterprise on Kubernetes
    address: https://learn.microsoft.com/sql/linux/business-continuity/containers/tutorial-kubernetes-dh2i
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/2a2cbfde667ab30fbcfe5e1bc23d9322afe74722/docs/linux/business-continuity/containers/tutorial-kubernetes-dh2i.md
    revision: "2026-08-11"
    published: "2026-08-11"
    retrieved: "2026-12-25"
    confidence: part
    note: The tutorial for virtual machines in Azure divides the responsibilities in the same way.
  - id: sql-server-attaching
    title: Database Detach and Attach (SQL Server)
    address: https://learn.microsoft.com/sql/relational-databases/databases/database-detach-and-attach-sql-server
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0d90917d7fb598acdd9e4e9c510ce909f48a2afe/docs/relational-databases/databases/database-detach-and-attach-sql-server.md
    revision: "2020-06-30"
    published: "2020-06-30"
    retrieved: "2026-12-25"
    confidence: full
  - id: KB5122767
    title: Latest updates and version history for SQL Server on Linux
    address: https://learn.microsoft.com/troubleshoot/sql/releases/linux/download-and-install-latest-updates-linux
    pinned: https://github.com/MicrosoftDocs/SupportArticles-docs/blob/c6cc746b47f1fc1c098f759f8dab794d69ca26ad/support/sql/releases/linux/download-and-install-latest-updates-linux.md
    revision: "2026-08-10"
    published: "2026-01-29"
    current_on: "2026-08-10"
    retrieved: "2026-12-25"
    confidence: full
    note: Before this article each release had its own history; the last encoded date comes from the SQL Server 2025 history of 2026-01-29.
  - id: sql-linux-basics
    title: SQL Server availability basics for Linux deployments
    address: https://learn.microsoft.com/sql/linux/business-continuity/high-availability-basics
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/2a2cbfde667ab30fbcfe5e1bc23d9322afe74722/docs/linux/business-continuity/high-availability-basics.md
    revision: "2026-09-14"
    published: "2026-09-14"
    retrieved: "2026-12-25"
    confidence: full
  - id: azure-vm-clusters
    title: Windows Server Failover Cluster with SQL Server on Azure VMs
    address: https://learn.microsoft.com/azure/azure-sql/virtual-machines/windows/hadr-windows-server-failover-cluster-overview
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0ef238fe7419f1a7408119cd110c47a96a48526b/azure-sql/virtual-machines/windows/hadr-windows-server-failover-cluster-overview.md
    revision: "2021-11-10"
    published: "2021-11-10"
    retrieved: "2026-12-25"
    confidence: part
  - id: workgroup-cluster-for-sql-server
    title: Create a workgroup cluster in Windows Server
    address: https://learn.microsoft.com/windows-server/failover-clustering/create-workgroup-cluster
    pinned: https://github.com/MicrosoftDocs/windowsserverdocs/blob/04c7033ff3e3543405cbcd87a9b703857133cd2a/WindowsServerDocs/failover-clustering/create-workgroup-cluster.md
    revision: "2024-07-16"
    published: "2024-07-16"
    retrieved: "2026-12-25"
    confidence: part
  - id: sql-linux-cross-platform
    title: Configure SQL Server Always On availability group on Windows and Linux (cross-platform)
    address: https://learn.microsoft.com/sql/linux/business-continuity/availability-groups/cross-platform
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/2a2cbfde667ab30fbcfe5e1bc23d9322afe74722/docs/linux/business-continuity/availability-groups/cross-platform.md
    revision: "2026-05-07"
    published: "2026-05-07"
    retrieved: "2026-12-25"
    confidence: full
  - id: KB920925
    title: Detours or similar techniques may cause unexpected behaviors with SQL Server
    procedure: What Microsoft support does when third-party software runs alongside SQL Server
    address: https://learn.microsoft.com/troubleshoot/sql/general/issue-detours-similar-techniques
    pinned: https://github.com/MicrosoftDocs/SupportArticles-docs/blob/2aef80a311616b80703daa4800e8853ae9b2f403/support/sql/general/issue-detours-similar-techniques.md
    revision: "2020-09-03"
    published: "2020-09-03"
    retrieved: "2026-12-26"
    confidence: full
  - id: KB2033238
    title: Performance and consistency issues when certain modules or filter drivers are loaded
    address: https://learn.microsoft.com/troubleshoot/sql/database-engine/performance/performance-consistency-issues-filter-drivers-modules
    revision: "2021-10-22"
    published: "2021-10-22"
    retrieved: "2026-12-26"
    confidence: full
    note: Read in MicrosoftDocs/SupportArticles-docs, commit 091e6544289f.
  - id: sql-server-antivirus
    title: Configure antivirus software to work with SQL Server
    address: https://learn.microsoft.com/troubleshoot/sql/database-engine/security/antivirus-and-sql-server
    pinned: https://github.com/MicrosoftDocs/SupportArticles-docs/blob/03012c42fc96b698501f715ecd90f4fec0292b0f/support/sql/database-engine/security/antivirus-and-sql-server.md
    revision: "2025-01-10"
    published: "2025-01-10"
    retrieved: "2026-12-26"
    confidence: part
    note: Read up to its last section, on finding out which volumes are scanned.
  - id: instances-in-availability-groups
    title: Failover Clustering and Always On availability groups (SQL Server)
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/failover-clustering-and-always-on-availability-groups-sql-server
    revision: "2025-08-21"
    published: "2025-08-21"
    retrieved: "2026-12-26"
    confidence: full
    note: Read in a public copy of the vendor's repository (Lall-091/sql-docs, commit 1427888fcc77).
  - id: availability-groups-dtc
    title: Configure distributed transactions for an availability group
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/configure-availability-group-for-distributed-transactions
    revision: undated copies
    retrieved: "2026-12-26"
    confidence: excerpt
  - id: listener-overview
    title: What is an availability group listener?
    address: https://learn.microsoft.com/sql/database-engine/availability-groups/windows/availability-group-listener-overview
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0c7c28c725775cda62ba26a7555f88d172169e22/docs/database-engine/availability-groups/windows/availability-group-listener-overview.md
    revision: "2020-02-27"
    published: "2020-02-27"
    retrieved: "2026-12-28"
    confidence: full
  - id: azure-vm-availability-groups
    title: Always On availability group on SQL Server on Azure VMs
    address: https://learn.microsoft.com/azure/azure-sql/virtual-machines/windows/availability-group-overview
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0ef238fe7419f1a7408119cd110c47a96a48526b/azure-sql/virtual-machines/windows/availability-group-overview.md
    revision: "2021-11-10"
    published: "2021-11-10"
    retrieved: "2026-12-26"
    confidence: full
  - id: azure-vm-premium-file-shares
    title: Create an FCI with a premium file share (SQL Server on Azure VMs)
    address: https://learn.microsoft.com/azure/azure-sql/virtual-machines/windows/failover-cluster-instance-premium-file-share-manually-configure
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/0bc690f5911e12eabf6acee40dcef8427b2444ac/azure-sql/virtual-machines/windows/failover-cluster-instance-premium-file-share-manually-configure.md
    revision: "2026-01-23"
    published: "2026-01-23"
    retrieved: "2026-12-31"
    confidence: full
  - id: azure-vm-group-dnn
    title: Feature interoperability with AG and DNN listener
    address: https://learn.microsoft.com/azure/azure-sql/virtual-machines/windows/availability-group-dnn-interoperability
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/cfb6d0e25afcc6ea3e5acb675b0fda2ca394fd12/azure-sql/virtual-machines/windows/availability-group-dnn-interoperability.md
    revision: "2026-03-31"
    published: "2026-03-31"
    retrieved: "2026-12-31"
    confidence: full
    note: Read in a fork of the repository.
  - id: azure-vm-instance-dnn
    title: Feature interoperability with SQL Server FCI and DNN
    address: https://learn.microsoft.com/azure/azure-sql/virtual-machines/windows/failover-cluster-instance-dnn-interoperability
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/cfb6d0e25afcc6ea3e5acb675b0fda2ca394fd12/azure-sql/virtual-machines/windows/failover-cluster-instance-dnn-interoperability.md
    revision: "2026-01-26"
    published: "2026-01-26"
    retrieved: "2026-12-31"
    confidence: full
    note: Read in a fork of the repository.
  - id: azure-vm-dnn-listener
    title: Configure a DNN listener for an availability group
    address: https://learn.microsoft.com/azure/azure-sql/virtual-machines/windows/availability-group-distributed-network-name-dnn-listener-configure
    pinned: https://github.com/MicrosoftDocs/sql-docs/blob/9047ecf58b247212c476c507336347da27bd922f/azure-sql/virtual-machines/windows/availability-group-distributed-network-name-dnn-listener-configure.md
    revision: "2025-09-22"
    published: "2025-09-22"
    retrieved: "2026-12-31"
    confidence: full
    note: Read in a fork of the repository.
