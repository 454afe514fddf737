issuer: {name: Microsoft, aliases: [MS, MSFT, Microsoft Corporation, Microsoft Corp, PSS, Microsoft PSS, Product Support Services]}

values:
  workload.product:
    - id: hyper-v
      name: Hyper-V (as the clustered role)
      aliases: [Hyper-V cluster, Hyper-V Failover Cluster, Hyper-V Cluster VMs, Hyper-V hosts]
      # In a sentence these words mean a cluster of guests, on any hypervisor.
      formerly: clustered virtual machines
    - id: file-server
      name: file server
      aliases: [Fileserver, File Services, File and Storage Services, File Share, Dateiserver, serveur de fichiers, servidor de archivos,
        Dateidienste, File Server Cluster, Fileservices, Windows File Server, SMB file server, NFS server, NFS file server]
    - {id: print-server, name: print server, aliases: [Druckserver, Print Services, Printserver, Druckdienste]}
    - {id: dhcp-server, name: DHCP server, aliases: [DHCP, DHCP-Dienst]}
  workload.topology:
    - id: file-server-for-general-use
      name: file server for general use
      aliases: [general use, File Server for general use, general purpose file server]
    - id: scale-out-file-server
      name: Scale-Out File Server
      aliases: [SOFS, Scale Out Fileserver, Dateiserver mit horizontaler Skalierung]
  cluster.service:
    - id: mscs
      name: Windows Failover Clustering
      full_name: Windows Server Failover Clustering
      aliases: [MSCS, WSFC, Microsoft Cluster Service, Microsoft Cluster Service (MSCS), Microsoft Cluster Server,
        Microsoft Cluster Services, ClusSvc, Cluster Service, Clusterdienst, cluster de basculement, clúster de conmutación por error,
        cluster di failover, Failover Cluster, Failover Clustering, Failover Clusters, Windows Failover Cluster,
        Windows Server Failover Cluster, Windows Server Failover Cluster (WSFC), Windows Server Failover Clustering (WSFC),
        Microsoft Failover Cluster, Microsoft Failover Clustering, Microsoft Windows Failover Cluster,
        Microsoft Windows Failover Clustering, MS Failover Cluster, MS Failover Clustering, MS Cluster, MS Cluster Service,
        Microsoft Cluster, Microsoft Clusterdienst, Microsoft Clusterserver, Microsoft Failover Clusterdienst, Windows Cluster,
        Windows Clustering, Windows Clusterdienst, Windows Server Cluster, Windows Cluster Service, Windows Failover Clusterunterstützung,
        Failover Clusterunterstützung, Failoverclustering, Failover Cluster Manager, Windows Failover, Win Cluster, MSCS Cluster,
        WSFC Cluster, MSCluster]
  cluster.witness.os.release:
    - family: windows-client
      prefix: windows-
      releases:
        - {release: "7", name: Windows 7}
        - {release: "8.1", name: Windows 8.1}
        - {release: "10", name: Windows 10}
        - {release: "11", name: Windows 11}
    - other
  cluster.shared_storage:
    - vhd-set
    - shared-vhdx
    - virtual-fibre-channel
    - {id: azure-shared-disk, name: Azure shared disk, aliases: [Azure shared disks]}
    - {id: azure-premium-file-share, built_on: smb-share}
    - {id: azure-elastic-san, built_on: in-guest-iscsi}
  nodes.os.release:
    - family: windows
      prefix: windows-server-
      name: Windows Server {release}
      full_name: Microsoft Windows Server {release}
      aliases: [Windows, Microsoft Windows, MS Windows, MS Windows Server, Win, Win Server, WinServer, Win Srv, WinSrv, Windows Srv, WS, W,
        WSrv, Server, Srv]
      releases:
        - id: windows-nt-4.0
          name: Windows NT 4.0
          full_name: Microsoft Windows NT Server 4.0
          aliases: [NT 4.0, NT4, WinNT 4, Windows NT 4, Windows NT Server 4.0, Windows NT Server 4, Windows NT 4.0 Server, WinNT 4.0,
            WinNT Server 4.0, Microsoft Windows NT 4.0, Microsoft Windows NT 4, MS Windows NT 4.0, NT Server 4.0,
            Windows NT 4.0 Enterprise Server]
        - id: windows-2000
          name: Windows 2000
          full_name: Microsoft Windows 2000 Server
          aliases: [Windows 2000 Server, Microsoft Windows 2000, Win 2000, Win 2000 Server, W 2000, W2000, MS Windows 2000,
            MS Windows 2000 Server, Windows Server 2000]
        - {release: "2003", aliases: [Windows NT Server 5.2, Windows NT Advanced Server 5.2]}
        - {release: 2003-r2, aliases: [Windows NT Server 5.2, Windows NT Advanced Server 5.2]}
        - {release: "2008", aliases: [Windows NT Server 6.0, Windows NT Advanced Server 6.0]}
        - {release: 2008-r2, aliases: [Windows NT Server 6.1, Windows NT Advanced Server 6.1]}
        - {release: "2012", aliases: [Windows NT Server 6.2, Windows NT Advanced Server 6.2]}
        - {release: 2012-r2, aliases: [Windows NT Server 6.3, Windows NT Advanced Server 6.3]}
        - {release: "2016", aliases: [Windows NT Server 10.0, Windows NT Advanced Server 10.0]}
        - {release: "2019", aliases: [Windows NT Server 10.0, Windows NT Advanced Server 10.0]}
        - {release: "2022", aliases: [Windows NT Server 10.0, Windows NT Advanced Server 10.0]}
        - {release: "2025", aliases: [Windows NT Server 10.0, Windows NT Advanced Server 10.0]}
    - {id: azure-local, name: Azure Local, aliases: [Azure Stack HCI, AzureStack HCI, Azure Stack HCI OS]}
  nodes.os.edition:
    - {id: standard, name: Standard, full_name: Standard Edition, aliases: [Std, Standard Server, Standard x64 Edition]}
    - {id: enterprise, name: Enterprise, full_name: Enterprise Edition, aliases: [Ent, EE, Entreprise, Enterprise Server, Enterprise x64 Edition]}
    - id: datacenter
      name: Datacenter
      full_name: Datacenter Edition
      aliases: [Data Center, Datacentre, DC Edition, DTC, DCE, Datacenter Server, Datacenter x64 Edition, Rechenzentrum,
        Centre de données]
    - {id: advanced-server, name: Advanced Server, aliases: [AS, Adv Server, Advanced]}
    - {id: web, name: Web, full_name: Web Edition, aliases: [Web Server Edition]}
    - {id: datacenter-azure-edition, name: Datacenter Azure Edition, aliases: [Azure Edition, Datacenter Azure]}
    - {id: essentials, name: Essentials, full_name: Essentials Edition, aliases: [Essential]}
    - {id: hyper-v-server, name: Hyper-V Server, full_name: Microsoft Hyper-V Server, aliases: [Hyper-V Server Edition]}
  nodes.os.extended_support:
    - id: extended-security-updates
      name: Extended Security Updates
      full_name: Extended Security Updates (ESU)
      aliases: [ESU, ESUs, Erweiterte Sicherheitsupdates]
  nodes.hypervisor:
    - id: hyper-v
      name: Hyper-V
      full_name: Microsoft Hyper-V
      aliases: [HyperV, MS Hyper-V, Windows Hyper-V, Microsoft Hyper-V Server, Hyper-V Server, Microsoft HyperV, Microsoft Virtual Machine,
        Microsoft Corporation Virtual Machine]
      implies: {nodes.virtual: true}
    - id: azure-local
      name: Azure Local
      aliases: [Azure Stack HCI]
      implies: {nodes.virtual: true}
      built_on: hyper-v

synonyms:
  domain controller: [DC, DCs, AD server, directory server, Active Directory server, domain controler]
  read-only domain controller: [RODC, read-only DC]
  writable domain controller: [RWDC, writable DC, writeable DC, writeable domain controller]
  Active Directory: [AD DS, ActiveDirectory, MSAD]
  global catalog: [GC, global catalogue]
  forest functional level: [FFL, forest level]
  workgroup: [work group, domainless, domain-independent, non-domain, without a domain]
  joined to a domain: [domain-joined, domain member, belong to a domain]
  cluster name object: [CNO, cluster computer object, cluster computer account]
  group-managed service account: [gMSA]
  failover cluster: [WSFC, Windows Server Failover Cluster, Windows cluster, MSCS, Microsoft Cluster Service, Microsoft Cluster Server,
    MSFC]
  Failover Cluster Manager: [FCM, cluadmin]
  administrative access point: [AAP, cluster access point]
  Microsoft: [MSFT, PSS, Microsft, Mircosoft]
  Distributed Transaction Coordinator: [MSDTC, DTC]
  distributed network name: [DNN]
  NET Framework: [dotnet, dot net, netfx]
  Windows Management Framework: [WMF]
  Desktop Experience: [full GUI, Server with a GUI]
  file share witness: [FSW, fileshare witness, witness share, share witness, witness directory]
  disk witness: [quorum disk, witness disk, quorum drive, quorum LUN]
  cloud witness: [Azure witness, blob witness]
  Cluster Shared Volume: [CSV, CSVFS, clustered shared volume]
  Storage Spaces Direct: [S2D]
  Scale-Out File Server: [SOFS, scaleout file server]
  Cluster-Aware Updating: [CAU]
  Azure Local: [Azure Stack HCI, AzS HCI, ASHCI, AzSHCI]
  Network Load Balancing: [NLB, WNLB, WLBS]
  DFS Replication: [DFSR, DFS-R]
  DFS namespace: [DFSN, DFS-N]
  Hyper-V: [HyperV, Hiper-V]
  Server Virtualization Validation Program: [SVVP]
  volume shadow copy service: [VSS, shadow copy]
  Extended Security Updates: [ESU]
  validation: [Test-Cluster, Validate a Configuration]
