document: quorum-witness

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}]}

clauses:
  - id: quorum-witness.storage-account
    kind: statement
    says: A cloud witness needs a Standard general-purpose v2 Azure storage account (LRS, or ZRS where the nodes are in several availability zones); one account may serve several clusters.
    section: Prerequisites
    words: only this storage account type is supported
    stance: required
    asked:
      - cloud witness storage account type
      - Can multiple clusters share one Azure storage account for quorum?
      - Cloud witness setup fails on our premium blob account, which kind is needed?
      - Should the witness StorageV2 account be LRS, ZRS or GRS?

  - id: quorum-witness.https
    kind: statement
    says: Every node can reach the cloud witness in Azure over HTTPS, port 443, directly or through the WinHTTP proxy.
    section: Prerequisites
    words: you must have port 443 open on all nodes
    stance: required
    asked:
      - Cloud witness firewall ports
      - Does cloud witness work through a proxy?
      - Our nodes have no direct internet and the Azure witness fails, what must be opened?
      - Do all WSFC members need outbound access to blob.core.windows.net?

  - id: quorum-witness.disk
    kind: statement
    says: A disk witness (quorum disk) is a shared basic disk of more than 512 MB, NTFS or ReFS; it should have no drive letter and hold no other data.
    section: Prerequisites
    words: Configured as a basic disk, not a dynamic disk
    level_words: In order to configure a disk witness, the following are required
    why: The overview page on witnesses reserves the disk "solely" for the cluster database and its vote.
    stance: required
    asked:
      - Quorum disk size
      - Does the witness disk need a drive letter like Q:?
      - The SAN team asks how big the quorum LUN must be and how to format it?
      - Can I keep MSDTC or application files on the disk witness?

  - id: quorum-witness.apart
    kind: statement
    says: A file share witness should be physically separate from the nodes; another failover cluster may host it, and one file server may host shares for several clusters.
    section: Prerequisites; Create a file share
    words: The file share should be physically separate from the cluster nodes
    stance: advice
    asked:
      - FSW placement
      - Can the file share witness be hosted on another cluster?
      - Our witness server is in the same rack as node one, is that bad?
      - May a single file server provide quorum shares to many WSFCs?

  - id: quorum-witness.smb-2
    kind: statement
    says: The device that hosts a file share witness supports SMB 2 or later.
    section: Prerequisites
    words: host the file share witness supporting SMB 2 or later
    stance: required
    asked:
      - FSW SMB version
      - Does a file share witness work over SMB1?
      - Our old NAS only offers CIFS, can it be the quorum share?
      - Which protocol dialect must a Samba witness appliance support?

  - id: quorum-witness.in-public-clouds
    kind: statement
    says: Failover clusters of virtual machines in other public clouds, such as AWS or Google Cloud, are among the supported scenarios for a cloud witness.
    section: Prerequisites
    words: the Microsoft Azure Virtual Machine role or any other public cloud
    applies: {some: {nodes: {nodes.cloud: [aws, google-cloud]}}}
    stance: allowed
    asked:
      - cloud witness for AWS cluster
      - Can a WSFC on EC2 use an Azure cloud witness?
      - Our SQL AG runs in GCP, may quorum be in Azure blob storage?
      - Is cloud witness supported for guest clusters hosted outside Azure, such as Amazon?
