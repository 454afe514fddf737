document: cluster-shared-volumes

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}]}

clauses:
  - id: cluster-shared-volumes.no-fat
    kind: statement
    says: A Cluster Shared Volume (CSV) is formatted with NTFS or, starting with Windows Server 2012 R2 (2016 for a Scale-Out File Server), with ReFS, which on a SAN runs in redirected mode; never with FAT or FAT32.
    section: Storage and disk configuration requirements
    words: can't use a disk as a CSV formatted as FAT or FAT32
    asked:
      - CSV file system NTFS or ReFS
      - Can a Cluster Shared Volume be FAT32?
      - Get-ClusterSharedVolumeState shows FileSystemRedirected on our ReFS SAN LUN, why?
      - Since which Windows version can I format CSVs with ReFS?

  - id: cluster-shared-volumes.no-witness
    kind: statement
    says: A Cluster Shared Volume (CSV) cannot be the quorum witness disk.
    section: Storage and disk configuration requirements
    words: A CSV can't be used as a quorum witness disk
    stance: not-allowed
    asked:
      - CSV as quorum disk
      - Can the disk witness be a Cluster Shared Volume?
      - We only have one LUN, can it hold the VMs as CSV and act as quorum?
      - Why does the quorum wizard not offer my ClusterStorage volume?

  - id: cluster-shared-volumes.no-pass-through
    kind: statement
    says: A Cluster Shared Volume (CSV) cannot be a pass-through disk of a virtual machine.
    section: Storage and disk configuration requirements
    words: you can't choose a CSV disk
    stance: not-allowed
    asked:
      - CSV as passthrough disk
      - Can I attach a Cluster Shared Volume directly to a Hyper-V VM?
      - I want to give a guest raw access to a LUN that is already a CSV, possible?
      - May a ClusterStorage disk be mapped as a physical hard disk in VM settings?

  - id: cluster-shared-volumes.system-drive
    kind: statement
    says: With Cluster Shared Volumes, the system disk has the same drive letter on all nodes.
    section: Node requirements
    words: the drive letter for the system disk must be the same
    stance: required
    asked:
      - CSV system drive letter
      - "Must Windows be on C: on every node to use Cluster Shared Volumes?"
      - One host has its OS on D:, will the ClusterStorage path work?
      - Can boot volume letters differ between CSV cluster members?

  - id: cluster-shared-volumes.ntlm
    kind: statement
    says: Before Windows Server 2019, Cluster Shared Volumes need NTLM; in later releases it may be disabled.
    section: Node requirements
    words: The NTLM protocol must be enabled on all nodes
    asked:
      - disable NTLM on failover cluster
      - Do CSVs work with Kerberos only?
      - Security blocked NTLM by GPO and our 2016 CSVs went offline, why?
      - From which Windows version does cluster storage no longer depend on NTLM authentication?

  - id: cluster-shared-volumes.subnets
    kind: statement
    says: The nodes may be in different subnets, even with Cluster Shared Volumes.
    section: Network configuration considerations
    words: CSVs can support multi-subnet stretch clusters
    stance: allowed
    asked:
      - multi-subnet failover cluster with CSV
      - Can WSFC nodes be on different subnets?
      - Our hosts sit in separate routed VLANs, will Cluster Shared Volumes work?
      - Do cluster members have to share one layer 2 network?

  - id: cluster-shared-volumes.smb
    kind: statement
    says: Cluster Shared Volumes need File and Printer Sharing, the Client for Microsoft Networks, and the Server and Workstation services.
    section: Network configuration considerations
    words: make sure that the following settings are enabled
    stance: required
    asked:
      - CSV SMB prerequisites
      - Can I untick File and Printer Sharing on cluster NICs?
      - Hardening disabled LanmanServer and CSVs are unreachable from other nodes, why?
      - Which Windows services and adapter bindings do Cluster Shared Volumes depend on?
