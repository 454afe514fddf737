# 80 public questions, paraphrased (no sentence is copied) and model-labelled before the first run. 79 are from GitHub issues; threads were seen
# as excerpts. expect: the vendor's answer to `point` on `as_of`. read: whose words the label rests on. rules: the clauses of which any one
# answers the point; empty where none does. A comment marks a weak label. A measuring set: never copy its wording into packs or code.
- id: ms01
  question: >-
    The Exchange docs need updating to say if DAG's on-prem are supported when you're in a hybrid config. I
    looked at the hybrid overview and the hybrid prerequisites page and neither says yes or no.
  asked: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/issues/1185
  as_of: 2019-07-29
  point: "Is a DAG supported in a hybrid deployment?"
  expect: 'limited'
  read: employee
  rules: []
  # weak: the reply says DAGs are on-premises only and do not stretch into the cloud
- id: ms02
  question: >-
    Could someone confirm .NET Framework 4.7.2 is OK with Exchange 2013 CU 21 ? I can't find anything official
    on which .net framework versions go with CU21, please add its supportability to the matrix.
  asked: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/issues/195
  as_of: 2018-10-17
  point: "Is .NET Framework 4.7.2 supported with Exchange 2013 CU21?"
  expect: 'yes'
  read: vendor
  rules: [exchange-matrix-2022.dotnet]
- id: ms03
  question: >-
    2019 active directory with exchange 2016 - how come this still isn't supported? It doesn't even bring a
    new domain or forest functional level. I don't want to waste time going 2012r2 to 2016 if I could jump to
    2019. Server 2019 shipped over 6 months ago, or was the page just forgotten?
  asked: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/issues/776
  as_of: 2019-04-08
  point: "Is Exchange 2016 supported with Windows Server 2019 domain controllers?"
  expect: 'depends'
  read: vendor
  rules: [exchange-matrix-2022.directory-servers, exchange-matrix.directory-servers]
  # from CU12 on; the post names no CU
- id: ms04
  question: >-
    The support matrix has no entry for Outlook 2019. What Exchange versions is it officially supported with?
  asked: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/issues/570
  as_of: 2019-02-13
  point: "Is Outlook 2019 supported with the Exchange releases then current (2013, 2016, 2019)?"
  expect: 'yes'
  read: vendor
  rules: [exchange-matrix-2022.clients, exchange-matrix.clients]
- id: ms05
  question: >-
    Is it possible to put Exchange Server on a Windows Server 2019 Essentials box?
  asked: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/issues/597
  as_of: 2019-02-13
  point: "Is Exchange supported on Windows Server 2019 Essentials?"
  expect: 'no'
  read: employee
  rules: [exchange-matrix.windows]
- id: ms06
  question: >-
    Hi, Windows Server 2022 has gone GA, so could somebody tell me whether Exchange Server 2019 is supported
    on it? Or do we all have to hold on for an Exchange Server 2022 before we can use the new OS. Thanks!
  asked: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/issues/2741
  as_of: 2021-09-07
  point: "Is Exchange 2019 supported on Windows Server 2022 on that day?"
  expect: 'no'
  read: employee
  rules: [exchange-matrix-2022.windows, exchange-matrix-2022.windows-before-its-update]
- id: ms07
  question: >-
    Is Exchange 2013 ever going to be supported with DCs on Windows 2019? Our situation is that we'd like to
    take the DCs up to 2019, but moving Exchange to 2019 isn't possible for us yet.
  asked: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/issues/748
  as_of: 2019-03-29
  point: "Is Exchange 2013 supported with Windows Server 2019 domain controllers?"
  expect: 'no'
  read: vendor
  rules: [exchange-matrix-2022.directory-servers]
- id: ms08
  question: >-
    We run 3 Exchange Server 2013: 2 Mailbox server and 1 Client Access server. The hybrid wizard FAQ wants
    the latest 2013 CU on a minimum of one server that has both Mailbox and Client Access roles. In our case,
    on which server(s) is the latest CU needed ??
  asked: https://github.com/MicrosoftDocs/OfficeDocs-Exchange/issues/599
  as_of: 2019-03-08
  point: "Is a hybrid Exchange 2013 with split roles supported with the latest CU on just one server?"
  expect: 'no'
  read: vendor
  rules: []
- id: ms09
  question: >-
    Can two replicas of one readable scale AG sit on the same node? The AG doc only rules this out for nodes
    of a WSFC cluster, and a readable scale AG needs no WSFC. In our test it seems to have the same
    limitation, though nothing official says so. Please help verify and put a statement in the document.
  asked: https://github.com/MicrosoftDocs/sql-docs/issues/5969
  as_of: 2021-01-26
  point: "Are two replicas of one read-scale availability group supported on the same node?"
  expect: 'no'
  read: community
  rules: []
  # weak: rests on the asker's test; the reply was not visible
- id: ms10
  question: >-
    Azure Premium Files just went GA. So is FCI over Files supported now? The SQL HA/DR doc still has the note
    that an FCI on Azure File storage isn't supported yet as it doesn't use Premium Storage, and that it's
    being worked on.
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/34353
  as_of: 2019-07-02
  point: "Is a failover cluster instance on Azure Premium Files supported on that day?"
  expect: 'no'
  read: quoted
  rules: []
  # weak: rests on the page as quoted. Dated: supported from October 2019, which azure-vm-failover-cluster-instances.premium-file-shares states
- id: ms11
  question: >-
    The Important box on the Azure page for SQL Server FCI with premium file share can be read as saying you
    need the IaaS VM extension in order to create a failover cluster instance, which doesn't look to be true.
    Is it required or isn't it?
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/54470
  as_of: 2020-05-09
  point: "Is a failover cluster instance in Azure supported without the SQL Server IaaS extension?"
  expect: 'yes'
  read: community
  rules: []
  # weak: rests on the asker's observation; the reply was not visible
- id: ms12
  question: >-
    In Azure, can one cluster hold several clustered instances of SQL Server? If yes, how is the ILB set up,
    mainly for the SQL Browser Service that named instances depend on? I understand every SQL Instance gets
    it's own IP, plus a separate health probe and rules on the ILB for its port, but what of UDP 1434? I
    suppose I could tie a 1434 rule to one named instance's probe, but would that cover ALL named instances,
    or are we stuck with the Default instance plus one named?
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/25381
  as_of: 2019-02-20
  point: "Are several failover cluster instances supported in one cluster in Azure?"
  expect: 'yes'
  read: vendor
  rules: [before-installing-failover-clustering.instances]
  # weak: rests on the general limit as our rule gives it; the reply was not visible
- id: ms13
  question: >-
    The availability group tutorial says the SQL VMs have to go in an Availability Set. Could they be placed
    in separate Availability Zones instead?
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/46186
  as_of: 2020-01-18
  point: "Are the VMs of an availability group supported in different Azure availability zones instead of an availability set?"
  expect: 'yes'
  read: employee
  rules: []
- id: ms14
  question: >-
    The page on setting up Always On with the Azure SQL VM CLI asks for Azure VMs with SQL Server 2016 or
    higher, Enterprise edition... Standard Edition does AGs too (OK, you need several AGs when you have
    several databases), so how come it isn't supported?
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/28732
  as_of: 2019-04-04
  point: "Is Standard edition supported for setting up an availability group by the Azure SQL VM CLI?"
  expect: 'no'
  read: quoted
  rules: []
- id: ms15
  question: >-
    Haven't fully deployed or tested yet, but the instructions for the Azure SQL availability group quickstart
    template only list 2016/7 as supported. Does that still hold, as i was hoping to push out 2019 SQL Dev?
    Also.. the availability zones/groups under the prerequisites on that page - definitely needed or not?
    Thanks
  asked: https://github.com/Azure/azure-quickstart-templates/issues/7300
  as_of: 2020-03-16
  point: "Is SQL Server 2019 supported by the Azure quickstart template for availability groups on that day?"
  expect: 'no'
  read: vendor
  rules: []
- id: ms16
  question: >-
    Wouldn't one more option be FCI on Azure shared disks with Availability Zones & ultra disks? The disk
    types documentation says that for now availability zones are the sole infrastructure redundancy you can
    get with ultra disks.
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/60223
  as_of: 2020-08-04
  point: "Is a failover cluster instance on shared Ultra Disks supported across availability zones?"
  expect: 'no'
  read: vendor
  rules: [azure-shared-disks.limitations]
- id: ms17
  question: >-
    Hi, we are planning a Windows Failover Cluster (FCI) 2016 on azure with CSV and Storage Space. Idea is to
    encrypt both cluster VMs using "-VolumeType OS" so azure leaves the data disks alone, and protect all data
    disks by bitlocker with ADAccountOrGroup. Encryption on Windows VMs with Storage Spaces is listed as
    supported, and FCI on azure is as well. But i can't find anything on whether the combination (Windows FCI
    with CSV plus Azure Disk encryption) is supported.
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/13472
  as_of: 2018-08-15
  point: "Is Azure Disk Encryption supported on the VMs of a failover cluster with CSV on Storage Spaces?"
  expect: 'no'
  read: quoted
  rules: []
  # the vendor's page as quoted in later threads (41650, 71566)
- id: ms18
  question: >-
    One application at my organisation needs DTC turned on on the database server. We know about the local DTC
    security settings. It's a shared SQL server that already has Always on Availability groups. I've seen
    ALTER AVAILABILITY GROUP with DTC_SUPPORT = PER_DB, but I think that switches DTC on for every database in
    the group. Is it possible to enable DTC for only one database in the AAG, and with what clause? I found a
    CREATE statement that might do it for a new AAG but don't know how to adapt it to an existing one. Thanks
    in advance!
  asked: https://github.com/MicrosoftDocs/sql-docs/issues/7349
  as_of: 2022-03-02
  point: "Is it supported to enable DTC for just one database of an availability group?"
  expect: 'no'
  read: community
  rules: []
  # weak: the asker's own answer was cut off in the excerpt
- id: ms19
  question: >-
    The article allows going from Evaluation to a paid edition for stand-alone installs but not for clustered
    ones. I take "clustered" to mean AlwaysOn FCI. How about two SQL Eval instances set up with AlwaysOn AG ?
    Those are standalone SQL instances, only running on WSFC nodes. My assumption is that it doesn't count as
    a clustered installation, so SQL 2019 Eval to SQL 2019 Enterprise would be a supported upgrade. Right?
    Please spell it out in the article.
  asked: https://github.com/MicrosoftDocs/sql-docs/issues/4114
  as_of: 2020-02-09
  point: "Is an edition upgrade from Evaluation to Enterprise supported for stand-alone instances in an availability group?"
  expect: 'yes'
  read: vendor
  rules: [sql-server-2022-upgrades.free-editions]
  # the rule is from the page for 2022; the page for 2019 says the same
- id: ms20
  question: >-
    We'd like the databases in our Always On Availability Group to be backed up from the secondary replica, to
    cut network traffic on the primary server. The maintenance scripts do the full and differential backups on
    the primary by default. Is it possible to change that? Thank you!
  asked: https://github.com/olahallengren/sql-server-maintenance-solution/issues/366
  as_of: 2020-05-28
  point: "Are backups of availability group databases supported on a secondary replica?"
  expect: 'limited'
  read: quoted
  rules: [availability-groups-backups.kinds]
- id: ms21
  question: >-
    Following the Configuration Manager availability group page and a tweet about it: could you make clear
    whether AOAG is supported for the Reporting Point DB?
  asked: https://github.com/MicrosoftDocs/memdocs/issues/2032
  as_of: 2021-09-29
  point: "Does Configuration Manager support its reporting database in an availability group?"
  expect: 'no'
  read: vendor
  rules: []
- id: ms22
  question: >-
    The document on SQL always on for SCCM HA tells us to use Enterprise edition of SQL server. But from the
    SQL side a Basic Availability Group only needs Standard edition. So why is Enterprise still needed for
    this HA solution ? Does SCCM not support Basic Availability Group as SQL HA ?
  asked: https://github.com/MicrosoftDocs/memdocs/issues/1409
  as_of: 2021-03-16
  point: "Does Configuration Manager support a basic availability group of Standard edition for its site database?"
  expect: 'no'
  read: vendor
  rules: []
- id: ms23
  question: >-
    From the Azure availability group listener document I can't tell whether I need one load balancer for the
    listener and a second for the WSFC CAP, or if a single Load Balancer with several frontends is OK. Any
    guidance?
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/59636
  as_of: 2020-07-24
  point: "Is one Azure load balancer supported for both the listener and the cluster's access point?"
  expect: 'yes'
  read: community
  rules: []
  # the asker found it in the vendor's page
- id: ms24
  question: >-
    Hi, the page on server software in Azure VMs says that to create a failover cluster you must run Windows
    Server 2012 R2, 2012 or 2008 R2. Is it supported on Server 2016, 2019 and newer too?
  asked: https://github.com/MicrosoftDocs/SupportArticles-docs/issues/148
  as_of: 2021-06-03
  point: "Are failover clusters in Azure VMs supported on Windows Server 2016 and 2019?"
  expect: 'yes'
  read: employee
  rules: [azure-virtual-machines.failover-clusters]
- id: ms25
  question: >-
    I was trying to work out whether Cloud Witness is supported on 2012 too. The "Applies to" line has only
    Server 2016/2019, yet lower down the article brings up Windows Server 2012 R2, always configuring a
    witness and Dynamic Quorum. I looked on a 2012 server and it is NOT among the witness options. A clear
    warning up top about 2012 and older OSes would be nice. Thanks
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/4890
  as_of: 2020-10-06
  point: "Is a cloud witness supported on Windows Server 2012?"
  expect: 'no'
  read: vendor
  rules: [new-in-failover-clustering.cloud-witness]
- id: ms26
  question: >-
    Does the cluster rolling upgrade process work for going from 2012R2 to 1709 instead of 2016? When I try
    adding a 1709 host, cluster validation fails and complains about different OS versions.
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/601
  as_of: 2018-04-11
  point: "Is a cluster rolling upgrade supported from Windows Server 2012 R2 straight to version 1709?"
  expect: 'no'
  read: employee
  rules: [cluster-rolling-upgrade.next-release]
  # weak: unanswered; inferred from the reply in issue 3714 that no release may be skipped
- id: ms27
  question: >-
    The Cluster OS Rolling Upgrade page talks about upgrading the nodes' operating system without stopping
    Hyper-V or Scale-Out File Server workloads. That makes it sound as though the method is mostly for those
    two. But say there's a SQL Server cluster group (or some other kind of cluster service) on the cluster: it
    isn't clear if you can upgrade the nodes' OS the rolling way. I suggest the document say whether other
    cluster groups can use it. Thanks.
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/7297
  as_of: 2023-06-02
  point: "Is a cluster OS rolling upgrade supported for a cluster that runs SQL Server?"
  expect: 'yes'
  read: quoted
  rules: [cluster-rolling-upgrade.in-place]
- id: ms28
  question: >-
    The first paragraph of the Cluster Shared Volumes page says that in Windows Server 2012 R2 the disk may be
    NTFS or ReFS. Is ReFS for CSV then supported on Windows server 2012 R2 only? Or should that be read as
    2012 R2 and later?
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/4748
  as_of: 2020-08-25
  point: "Is ReFS supported for Cluster Shared Volumes on releases after Windows Server 2012 R2?"
  expect: 'yes'
  read: vendor
  rules: [cluster-shared-volumes.no-fat, clustering-requirements.basic-disks]
  # the vendor's page as our rule gives it; the reply was not visible
- id: ms29
  question: >-
    Does anybody know when Storage Migration Service will be able to migrate onto a clustered file server? We
    hope to merge all our existing file servers into one new clustered file server very soon and would really
    like the Storage Migration Service to help with it, but right now it refuses to move data and so on to a
    clustered one.
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/2153
  as_of: 2018-12-26
  point: "Does Storage Migration Service support a clustered file server as destination on that day?"
  expect: 'no'
  read: vendor
  rules: []
- id: ms30
  question: >-
    Hi, for configuring the Azure file Share witness (cloud witness page), can Managed Identity be used
    instead of Access key / SAS token ? Also the Set-ClusterQuorum link goes to Windows 2008, please fix.
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/4241
  as_of: 2020-04-27
  point: "Is a managed identity supported for a cloud witness on that day?"
  expect: 'no'
  read: vendor
  rules: []
  # the page of the time calls the access key a required parameter
- id: ms31
  question: >-
    Good day. In the steps for creating the Azure storage account, the cloud witness document says a Blob
    storage account can't be used for a Cloud Witness. A little further on, at the endpoint URL links, it says
    the storage type of a Cloud Witness is always Blob. Kindly clarify which one we are to use. Thank you.
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/5271
  as_of: 2021-02-04
  point: "Is a storage account of the kind Blob storage supported for a cloud witness?"
  expect: 'no'
  read: vendor
  rules: [quorum-witness.storage-account]
- id: ms32
  question: >-
    I've gone through the earlier issues on the Cloud Witness page and, despite the 2023 update, they still
    look unanswered. Which replication type is best, and why not GRS? Are Private Endpoints usable? Is a
    general purpose v2 storage account OK?
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/7228
  as_of: 2023-04-20
  point: "Is a geo-redundant (GRS) storage account supported for a cloud witness?"
  expect: 'no'
  read: vendor
  rules: [quorum-witness.storage-account]
  # the post asks three things; this is the first
- id: ms33
  question: >-
    The article says several Azure VM families support nested virtualization and names development, testing,
    training and demo environments as the uses. I wonder whether AZURE will support this scenario in a
    production environment ? BR.
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/42942
  as_of: 2019-11-21
  point: "Is nested virtualization in Azure VMs supported for production on that day?"
  expect: 'no'
  read: employee
  rules: []
  # weak: the reply was cut off in the excerpt. Dated: today's nested-virtualization.not-for-clusters allows production
- id: ms34
  question: >-
    Why no nested virtualization support with 3rd party hypervisors? The doc says virtualization apps other
    than Hyper-V are unsupported inside Hyper-V VMs and will probably fail. I see no reason for it, lots of
    3rd party hypervisors handle nesting just fine. For instance, can WSL be run somehow in a Windows guest
    that's on Proxmox?
  asked: https://github.com/MicrosoftDocs/Virtualization-Documentation/issues/1685
  as_of: 2021-12-13
  point: "Does Microsoft support nested virtualization with another maker's hypervisor, such as in a Windows guest on Proxmox?"
  expect: 'no'
  read: vendor
  rules: [nested-virtualization.on-hyper-v, nested-virtualization.no-other-hypervisor]
- id: ms35
  question: >-
    This document was last updated a year ago, so I can't tell if Windows Server 1709 is/isn't a supported
    Windows guest operating system for Hyper-V on Windows Server 2016. Please clarify & add it to the page.
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/702
  as_of: 2018-04-26
  point: "Is Windows Server version 1709 supported as a guest of Hyper-V 2016?"
  expect: 'yes'
  read: employee
  rules: [windows-guests-on-hyper-v.releases]
  # weak: the reply that the page now names the semi-annual releases was cut off; the later page lists 1803 to 1909
- id: ms36
  question: >-
    Did anybody get GPU-PV working after adding the Hyper-V VM to Failover Cluster Manager (Windows Server
    2022)? Starting the VM once it's in FCM makes the Virtual Machine cluster resource fail with 0x32, request
    not supported. I realise live migration (or any host failover) is out because the GPU is assigned by
    instance path, so maybe it's by design?
  asked: https://github.com/jamesstringer90/Easy-GPU-PV/issues/238
  as_of: 2022-12-12
  point: "Is a VM with a partitioned GPU supported as a clustered role on Windows Server 2022?"
  expect: 'no'
  read: vendor
  rules: [hyper-v-gpus.partitions]
  # unanswered; the vendor's page as our rule gives it
- id: ms37
  question: >-
    paragraph two of the Azure page claims every v3 virtual machine supports nested virtualization. But the NC
    v3 ones don't. Is that right ?
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/51216
  as_of: 2020-03-31
  point: "Is nested virtualization supported on Azure's NCv3 VMs?"
  expect: 'no'
  read: employee
  rules: [azure-virtual-machines.storage]
- id: ms38
  question: >-
    For Storage Spaces Direct, can I use SATA SSDs as cache for SAS HDDs, going through a SAS HBA?
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/2589
  as_of: 2019-06-12
  point: "Does Storage Spaces Direct support SATA SSDs as cache for SAS HDDs on a SAS HBA?"
  expect: 'yes'
  read: vendor
  rules: [drive-symmetry.models-and-sizes, storage-spaces-direct.no-raid-or-san]
- id: ms39
  question: >-
    Going by insider release 17074, a JBOD enclosure for Storage Spaces Direct should not need SES on windows
    server 2019. Can anyone confirm this for the actual 2019 release ?
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/2925
  as_of: 2019-06-06
  point: "Does Storage Spaces Direct on Windows Server 2019 support a JBOD enclosure without SES?"
  expect: 'no'
  read: vendor
  rules: []
- id: ms40
  question: >-
    Hi. With Storage Spaces Direct, is it supported to connect a dual expander enclosure (JBOD) to one server
    with two cables into one HBA card ? Not shared SAS, where one enclosure goes to several servers, but it is
    a sort of multipath IO.
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/3006
  as_of: 2019-06-25
  point: "Does Storage Spaces Direct support a JBOD connected to one server by two paths?"
  expect: 'no'
  read: vendor
  rules: [storage-spaces-direct.drives]
- id: ms41
  question: >-
    About Azure VM backup of our S2D cluster: "not recommended" is a rather wishy-washy stance when the rest
    of the VM storage support table is definite. The portal lets me set up backups on the cluster nodes and
    they succeed, yet you're telling me a VM restore or File Recovery will probably fail? Has one ever worked
    in testing? If backing up clustered VMs is unreliable, there should be stronger wording or a check, say a
    checkbox confirming the VM isn't in a Failover Cluster.
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/42547
  as_of: 2019-11-13
  point: "Is Azure VM backup supported for the nodes of a Storage Spaces Direct cluster?"
  expect: 'no'
  read: employee
  rules: [storage-spaces-direct-in-guests.no-snapshots]
  # retells the asker's follow-up; the opening post was not visible
- id: ms42
  question: >-
    The older ADE overview said S2D is not supported, and the new Azure Disk Encryption page doesn't. Did that
    change? If it's still unsupported could the statement be put in?
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/41650
  as_of: 2019-11-22
  point: "Is Azure Disk Encryption supported on VMs with Storage Spaces Direct?"
  expect: 'no'
  read: quoted
  rules: []
- id: ms43
  question: >-
    When none of the AS-HCI at the primary site can be recovered, how do we do disaster recovery of AKS at the
    secondary site? Is AKS supported on an HCI stretched cluster?
  asked: https://github.com/Azure/aksArc/issues/71
  as_of: 2021-02-15
  point: "Is AKS supported on a stretched cluster of Azure Stack HCI?"
  expect: 'no'
  read: community
  rules: []
- id: ms44
  question: >-
    With S2D clusters as in the Azure cross region Storage Replica article, which clustered workloads can run
    on top? As I understand it the main uses are Scale Out File Servers and Hyper-V HCI. How about a 2-node
    SQL Server FCI on S2D in Region 1, replicated by SR to another 2-node SQL Server FCI in Region 2? A SQL
    Server MVP told me that doesn't work. True? If so, please have the documentation say which clustered
    workloads are supported.
  asked: https://github.com/MicrosoftDocs/windowsserverdocs/issues/2590
  as_of: 2019-05-01
  point: "Is a SQL Server failover cluster instance on Storage Spaces Direct supported with cluster-to-cluster Storage Replica?"
  expect: 'depends'
  read: employee
  rules: []
  # weak: rests on the reply in the twin issue 2591 (manual failover, depends on the application)
- id: lx01
  question: >-
    Hi, this HANA HA pair on Azure (SUSE) gets just a single iSCSI target for its SBD. Has it ever
    bitten you that the iSCSI was gone, say that VM had trouble or was down for maintenance? Can it be
    done some better way, short of going to SBD with 3 devices? thx
  asked: https://github.com/Azure/sap-hana/issues/79
  as_of: 2018-10-30
  point: "Is a SUSE cluster on Azure with one SBD device (one iSCSI target) supported?"
  expect: 'yes'
  read: quoted
  rules: [sle-ha-12-sbd.at-most-three-disks, doc-sleha-sbd.at-most-three-disks]
- id: lx02
  question: >-
    The HANA deployment on SLES left my cluster with two STONITH resources, SBD plus rsc_st_azure. What
    does it need both for? The way I read Microsoft's SUSE Pacemaker guide for Azure it's one or the
    other: you take the fencing agent that restarts a node through the Azure APIs, or you take an SBD
    device.
  asked: https://github.com/Azure/sap-hana/issues/739
  as_of: 2020-09-01
  point: "Is a SLES cluster on Azure supported with only one of SBD and the Azure fence agent?"
  expect: 'yes'
  read: vendor
  rules: [azure-suse-pacemaker.fencing]
- id: lx03
  question: >-
    About the SAP NW high availability guide for RHEL on Azure VMs: does anything stop us using NFS
    instead of GlusterFS for the shared file systems on RHEL 7.2, the way SUSE does it? drbd is still
    supported on RHEL, so is there some restriction once it's in the cloud? A Red Hat article seems to
    say an external NFS server is fine.
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/57057
  as_of: 2020-06-15
  point: "Is a self-built NFS cluster on DRBD, as on SUSE, supported for the shared file systems of a RHEL SAP cluster on Azure?"
  # weak: absent from Microsoft's list of supported set-ups; the thread's answer was not visible
  expect: 'no'
  read: vendor
  rules: []
- id: lx04
  question: >-
    Hi, in the SAP NetWeaver HA setup on SLES in Azure, could the NFS cluster be swapped for File
    Storage? It would make the architecture simpler. File Storage is already highly available and Linux
    mounts CIFS fine. I guess SAP wouldn't notice (sapgenpse etc.) and copying binaries to local disk
    would work, though the load on the global directory, batch job logs for instance, might hurt
    performance. New deployments tend to balk at what an NFS cluster costs.
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/31305
  as_of: 2019-05-15
  point: "Is Azure File Storage over CIFS/SMB supported in place of NFS for the shared directories of a SLES SAP cluster?"
  expect: 'no'
  read: vendor
  rules: []
- id: lx05
  question: >-
    How many nodes does the cluster support? I have 3 VMs on AWS clustered for my websites (pacemaker
    2.1.2-4.el8, fence_aws, a locking clone and shared_vg1 mounted as /mnt/webgfs). Trouble is the lvm
    only ever mounts on 2 of them at once, the third fails with couldn't mount device. If I stop g2fs-1
    or g2fs-3, g2fs-2 mounts it OK, but then the one I power back on won't until I shut another down.
  asked: https://github.com/ClusterLabs/pcs/issues/503
  as_of: 2022-04-25
  point: "Is a GFS2 file system mounted by three nodes of a RHEL 8 cluster (on AWS) supported?"
  expect: 'yes'
  read: vendor
  rules: [article-3069031.resilient-storage-at-most-16-nodes]
- id: lx06
  question: >-
    Hello, in the middle of taking corosync from 1.4.7 up to 2.4.0 and the log fills with TOTEM invalid
    digest and Invalid packet data messages. Since it's a HA setup, one node would be on 1.4.7 while the
    other is on 2.4.0. Are those two versions compatible? If not, how should I best go about the
    upgrade?
  asked: https://github.com/corosync/corosync/issues/387
  as_of: 2018-10-04
  point: "Is a cluster with one node on corosync 1.x and one on corosync 2.x supported during an upgrade?"
  expect: 'no'
  read: employee
  rules: []
- id: lx07
  question: >-
    For an h/a cluster on CentOS, any way to do the fencing purely in software, with no hardware for it?
  asked: https://lists.centos.org/pipermail/centos/2014-June/1040404.html
  as_of: 2014-06-17
  point: "Is a CentOS/RHEL cluster with software-only fencing, with no fence device, supported?"
  # weak: the question was seen only as quoted in a reply
  expect: 'no'
  read: community
  rules: [article-2881341.every-node-has-a-fence-device]
- id: lx08
  question: >-
    The page on Pacemaker for SLES in Azure is really out of date. Can you add what's new with the Azure
    API, and how RHEL and SUSE are picking up the kill switch feature to detect failures quicker? And
    how do we get a HANA and SCS Pacemaker cluster SAP certified with the Azure API as its fencing
    agent?
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/43171
  as_of: 2019-11-20
  point: "Is the Azure fence agent supported as the fencing of SAP HANA and SCS Pacemaker clusters on SLES in Azure?"
  expect: 'yes'
  read: vendor
  rules: [azure-suse-pacemaker.fencing]
- id: lx09
  question: >-
    Hi, we run 4 tier HANA system replication on HANA 2.03: two sites in the primary DC with Pacemaker
    doing automatic failover, two more in the DR center. Mostly it's a pure chain A-->B-->C-->D,
    multi-tier on some DB clusters. When the 4th tier is out of sync or inactive, A doesn't fail over to
    B even though crm_mon shows sync_state SOK. Does the whole systemReplication script status have to
    be good for the failover? PCS ought to care only about the 2 HA sites.
  asked: https://github.com/fmherschel/SAPHanaSR-old-private/issues/51
  as_of: 2018-08-20
  point: "Is a RHEL Pacemaker HANA pair with further replication tiers chained behind it supported?"
  # weak: rests on Red Hat's later documents; its position in 2018 was not found
  expect: 'yes'
  read: vendor
  rules: [sap-ha-solutions.further-sites, course-rh445.scenarios]
- id: lx10
  question: >-
    Hello, the classic SAP way was to keep /sapmnt and /usr/sap on the ASCS cluster itself, no separate
    NFS server for them. Why does Azure's HA guide for SAP on SLES want a dedicated NFS cluster for
    these mounts instead of a cluster file system built right on the ASCS/SCS servers? Then ASCS would
    be the only single point of failure, whereas with two different clusters both ASCS and NFS are.
    Thanks
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/33081
  as_of: 2019-06-11
  point: "Is it supported on Azure to serve /sapmnt from the SLES ASCS cluster nodes themselves, with no separate NFS service?"
  # weak: absent from Microsoft's list of supported set-ups; the thread's answer was not visible
  expect: 'no'
  read: vendor
  rules: []
- id: lx11
  question: >-
    Hey! Got the mssql always-on setup from this docker repo installed fine, thanks for it. But when the
    primary database can't be reached I'd like to write and update on the secondary. So how do I have
    the secondary turn into the primary by itself when that happens? Can an architecture like that be
    set up?
  asked: https://github.com/rafaelrodrigues3092/docker-mssql-alwayson/issues/1
  as_of: 2023-12-23
  point: "Is automatic failover supported for a SQL Server availability group in Docker containers with no cluster manager (CLUSTER_TYPE = NONE)?"
  expect: 'no'
  read: community
  rules: [read-scale-availability-groups.no-automatic-failover]
- id: lx12
  question: >-
    Can the pcs daemon be started inside the stock sql server for linux docker? I wanted to bring up a
    pacemaker cluster using that image and couldn't get past the command that starts the pcsd service.
  asked: https://github.com/MicrosoftDocs/sql-docs/issues/1497
  as_of: 2019-01-04
  point: "Is a Pacemaker cluster inside SQL Server Linux containers supported?"
  # weak: the model's own knowledge; the thread's answer was not visible
  expect: 'no'
  read: community
  rules: []
- id: lx13
  question: >-
    Is it recommended to use mssql docker in production? What best practices should we follow to run the
    express edition image in production? Mainly, how do we take care of data persistence, security, High
    Availability, monitoring and rolling out SQL Server updates? Kindly advise.
  asked: https://github.com/microsoft/mssql-docker/issues/641
  as_of: 2020-09-12
  point: "Is SQL Server in a Linux Docker container supported in production?"
  expect: 'yes'
  read: vendor
  rules: [kb4047326.containers]
- id: lx14
  question: >-
    Replication, sql agent and so on: can they be switched on? Is sql server's Linux version able to do
    replication or agent jobs, and if yes, how?
  asked: https://github.com/microsoft/mssql-docker/issues/27
  as_of: 2017-01-27
  point: "Is replication supported on SQL Server on Linux (the 2017 previews)?"
  expect: 'no'
  read: employee
  rules: []
- id: lx15
  question: >-
    Hello all, I deployed SQL server on kubernetes-1.18 following the Microsoft tutorial. With 1 replica
    it's fine, SQLCMD connects. When I raise replicas to two or three they all attach to the same
    persistent volume, and the pods aren't in sync: through the Load Balancer IP I land on a random pod
    and the request fails unless that pod has the data. Also tried the sample helm statefulsets,
    couldn't connect at all. How can I get HA with multiple replicas that all stay in sync?
  asked: https://github.com/microsoft/mssql-docker/issues/702
  as_of: 2021-07-27
  point: "Is it supported to get high availability by scaling a SQL Server Kubernetes deployment to several replicas on one persistent volume?"
  # weak: the model's own knowledge; the thread's answer was cut off
  expect: 'no'
  read: community
  rules: []
- id: lx16
  question: >-
    We want to get our production Oracle off bare metal and into containers, only we're on RAC. Is RAC
    going to be supported, whether by giving ASM the host's iSCSI devices directly or with a docker
    volume driver that hands shared storage to several containers on one network?
  asked: https://github.com/oracle/docker-images/issues/355
  as_of: 2017-04-20
  point: "Is Oracle RAC in Docker containers supported in production?"
  expect: 'no'
  read: employee
  rules: []
- id: lx17
  question: >-
    Can Oracle RAC be deployed on Kubernetes at all? Going by an earlier issue there are helm-charts for
    Oracle DB SingleInstance, but I see none for RAC. Could somebody tell me if it's being worked on, or
    if RAC on Kubernetes just can't be done?
  asked: https://github.com/oracle/docker-images/issues/1918
  as_of: 2021-05-05
  point: "Is Oracle RAC on Kubernetes supported?"
  expect: 'no'
  read: employee
  rules: []
- id: lx18
  question: >-
    Hello, does Azure Stack support Oracle / Oracle RAC? Couldn't turn up anything on it.
  asked: https://github.com/MicrosoftDocs/azure-docs/issues/9484
  as_of: 2018-06-01
  point: "Is Oracle RAC supported on Azure Stack?"
  # weak: the employee is Microsoft's, not Oracle's, and says there is no statement of support
  expect: 'no'
  read: employee
  rules: [oracle-server-virtualisation-2009.rac-validated]
- id: lx19
  question: >-
    Can a test env for Oracle RAC with ASM be built on 2 Microsoft Hyper-v VMs with Vagrant? I already
    did 19c RAC on Oracle Linux 7 with Vagrant from a blog walkthrough, and hoped the same would go on
    Hyper-V. Thanks
  asked: https://github.com/rsim/oracle-enhanced/issues/2105
  as_of: 2021-01-06
  point: "Is Oracle RAC 19c on Hyper-V virtual machines supported?"
  # weak: Oracle certifies listed combinations only; the matrix's row for Hyper-V was not visible
  expect: 'depends'
  read: vendor
  rules: [oracle-server-virtualisation-2009.rac-validated]
- id: lx20
  question: >-
    My RAC container hangs on creation with the racstorage volume, and I'm told the CentOS kernel is too
    old and I should install Oracle Linux. Sadly my server provider doesn't offer OL as an OS. Could I
    start an OL container and run RAC inside of that?
  asked: https://github.com/oracle/docker-images/issues/1581
  as_of: 2020-04-16
  point: "Is Oracle RAC on Docker supported inside an Oracle Linux container on a CentOS host?"
  expect: 'no'
  read: employee
  rules: []
- id: lx21
  question: >-
    Our 3 node production cluster became unusable when one link dropped in one direction only, and now I
    hear corosync isn't supported over an ISP-routed network, just LANs. That's news to me, is it
    written down anywhere? Plenty of people seem to run corosync across the Internet, proxmox users
    among them, and it mostly does fine as long as the network is stable and latency isn't too high.
    Having that at least unofficially supported would be nice.
  asked: https://github.com/corosync/corosync/issues/659
  as_of: 2021-10-11
  point: "Is a (Proxmox VE) corosync cluster whose nodes talk over the Internet supported?"
  expect: 'no'
  read: employee
  rules: [pve-cluster-manager.latency]
- id: lx22
  question: >-
    Can the proxmox Quorum be installed on plain Debian? I'd like a 3rd node in my cluster that's only
    there so the other nodes keep working. No need for it to run VMs, it only has to count as the third
    one.
  asked: https://github.com/jiangcuo/pxvirt/issues/29
  as_of: 2024-01-12
  point: "Is a vote-only third member (QDevice) on a Debian machine supported for a two-node Proxmox VE cluster?"
  expect: 'yes'
  read: vendor
  rules: [pve-cluster-manager.qdevice-host, pve-cluster-manager.three-votes, pve-cluster-manager.qdevice]
- id: lx23
  question: >-
    Is it possible to put a proxmox server and a Pimox server in one cluster?
  asked: https://github.com/pimox/pimox7/issues/25
  as_of: 2021-11-23
  point: "Is a Proxmox VE cluster that mixes x86 nodes with Raspberry Pi (Pimox, ARM) nodes supported?"
  # weak: the thread says it works; that Proxmox did not support the ARM port is the model's own knowledge
  expect: 'no'
  read: community
  rules: []
- id: lx24
  question: >-
    Thanks for the new PVE collector. Just to check: a cluster can't have a second qdevice configured,
    can it?
  asked: https://github.com/prometheus-pve/prometheus-pve-exporter/pull/442
  as_of: 2026-05-13
  point: "Is more than one QDevice in a Proxmox VE cluster supported?"
  expect: 'no'
  read: community
  rules: []
- id: lx25
  question: >-
    Curious whether you've tried a Ceph Cluster on pimox, or if it can be done. My plan is 3 x PI 4 8GB,
    each with a 256GB SSD on USB3.0, as a Ceph cluster, with a handful of home automation containers on
    it (Home Assistant, MQTT, CCTV and so on). Even without the cluster it'd be great to run them. I'll
    try it and report back
  asked: https://github.com/minkebox/pimox/issues/1
  as_of: 2021-05-15
  point: "Is a Proxmox VE Ceph cluster on three Raspberry Pi 4 with USB disks supported?"
  # weak: the thread says it works; that Proxmox did not support the ARM port is the model's own knowledge
  expect: 'no'
  read: community
  rules: []
- id: lx26
  question: >-
    Hello, Galera is at present limited in that XA transactions aren't supported. I get that it's really
    hard to do, above all with writes going to several nodes at once. Still, a number of institutions
    would love Galera with XA and could live with writing to a single node at any time (failover mode,
    or RW split with something like MaxScale). Could that work? Thanks for the great job
  asked: https://github.com/mariadb-corporation/mysql-wsrep/issues/204
  as_of: 2015-10-05
  point: "Are XA transactions supported on Galera when only one node takes writes?"
  expect: 'no'
  read: employee
  rules: []
- id: lx27
  question: >-
    Trying to find official docs on rolling back / downgrading a MariaDB cluster that has Galera turned
    on. Does it say anywhere whether that's supported or not? I haven't found a source I can trust.
    Thanks!
  asked: https://github.com/mariadb-operator/mariadb-operator/issues/1476
  as_of: 2025-10-13
  point: "Is downgrading a MariaDB Galera cluster supported?"
  expect: 'no'
  read: vendor
  rules: []
- id: lx28
  question: >-
    A few of the bookmarks app's tables (oc_bookmarks_tags for one) have no primary key, and people hit
    the known MariaDB Galera limitations with them, DELETE especially. So is the bookmarks module
    unusable if NC runs on a galera cluster? We turned bookmarks off to be safe, as I've no idea how to
    test it.
  asked: https://github.com/nextcloud/bookmarks/issues/1317
  as_of: 2021-01-15
  point: "Are tables without a primary key supported on MariaDB Galera?"
  expect: 'limited'
  read: quoted
  rules: [galera-limitations.primary-key]
- id: lx29
  question: >-
    To keep traffic down it'd be really good if garbd, the arbitrator, got no traffic and just served as
    quorum. If it's used for a backup it has to ask another donor for an SST anyway, no?
  asked: https://github.com/mariadb-corporation/galera/issues/442
  as_of: 2017-04-02
  point: "Can a Galera arbitrator vote without receiving the replication traffic?"
  expect: 'no'
  read: employee
  rules: []
- id: lx30
  question: >-
    Hi, we've got 2 sites, A (primary) and B (disaster recovery). Patroni runs on 2 servers at site A
    and works well. What I need is for Patroni to make the server at site B the leader once both site A
    servers are down, i.e. site A has failed completely.
  asked: https://github.com/patroni/patroni/issues/801
  as_of: 2018-09-05
  point: "Is automatic Patroni failover to the second of only two sites supported?"
  expect: 'no'
  read: employee
  rules: [patroni-sites.three]
- id: lx31
  question: >-
    Hello, I'm building a Patroni PostgreSQL cluster over two data centers. I want the Leader plus a
    sync Standby in DC1, and in DC2 a remote async replica with its own sync replica, so the second DC
    has HA too. I set synchronous_mode: true but it doesn't seem to tell the datacenters or replication
    modes apart. Can Patroni manage this with synchronous_mode, or does it take the PostgreSQL
    replication parameters? Thanks
  asked: https://github.com/patroni/patroni/issues/2157
  as_of: 2022-01-06
  point: "Does Patroni support a synchronous standby cascaded from an asynchronous replica in the second data centre?"
  expect: 'no'
  read: quoted
  rules: []
- id: lx32
  question: >-
    Hello patroni team, in our case there are 2 databases on one vm. How many databases can patroni look
    after, can one patroni be configured with 2? Two patronis on the same VM with the default config
    will clash over the whatchdog device. Any way round that? Can patroni be set to use the whatchdog
    daemon? thanks
  asked: https://github.com/patroni/patroni/issues/1897
  as_of: 2021-04-02
  point: "Can one Patroni process manage two PostgreSQL instances on one VM?"
  expect: 'no'
  read: employee
  rules: []
- id: lx33
  question: >-
    Two-node failover cluster, is anybody doing it? I came up with just 3 ways and none is stable: 1)
    patroni synchronous mode with a separate etcd on each node, keepalived cluster ip and rsync copying
    now and then, but second node can't start if there were transactions after the copy 2) the same with
    asynchronous mode, starts but loses data 3) only an idea: like 1 but a real etcd cluster, drop the
    failed node from it and add it back once recovered. Too risky or not?
  asked: https://github.com/patroni/patroni/issues/748
  as_of: 2018-07-23
  point: "Is a Patroni failover cluster with etcd on only the two database nodes supported?"
  expect: 'no'
  read: employee
  rules: [patroni-introduction.store]
- id: lx34
  question: >-
    Does this csi driver support the ebs multi attach that AWS brought out lately? Our stateless app
    downloads video files (100 GB or so, or more) to eks pods and keeps them on an ebs volume attached
    to the node. We'd like to provision separate ebs volumes dynamically, but there may be over 2
    replicas landing on different nodes, so can that ebs be attached to several nodes so more pods get
    at it?
  asked: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1028
  as_of: 2021-08-18
  point: "Is one EBS volume with an ordinary file system, attached to several nodes at once, supported?"
  expect: 'no'
  read: vendor
  rules: [ebs-multi-attach.file-systems]
- id: lx35
  question: >-
    Our Vcenter gets its VMFS datastores from an external SAN, there's no vSAN. At the moment only RWO
    volumes are supported on a VMFS datastore. I'd like to be able to provision RWM volumes from VMFS
    too. We have web apps that should be highly available and need shared backend storage so both can
    read/write the same files; NFS would do but we'd rather not set it up.
  asked: https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1885
  as_of: 2022-09-06
  point: "Are ReadWriteMany volumes on a VMFS datastore supported by the vSphere CSI driver?"
  expect: 'no'
  read: community
  rules: []
- id: lx36
  question: >-
    Not really an issue, more a question (Terraform 0.10.7, vSphere provider 1.1,
    vsphere_virtual_machine). Can a disk resource be provisioned and shown as a shared disk when we
    provision 'n' vm's, so that it gets attached while the vm resources are being provisioned?
  asked: https://github.com/vmware/terraform-provider-vsphere/issues/389
  as_of: 2018-02-06
  point: "Is one virtual disk shared by several vSphere VMs supported?"
  expect: 'depends'
  read: vendor
  rules: [kb1034165.cluster-aware]
