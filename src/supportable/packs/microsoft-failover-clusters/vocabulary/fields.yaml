fields:
  cluster.quorum:
    kind: name
    meaning: the quorum model
    or_else: [cluster.witness.kind, cluster.quorum_devices, cluster.two_node]
    label: quorum
    keys: [quorum model, quorum type, quorum mode, witness type, Quorum-Modell, Quorummodell]
    collect: {how: "run `Get-ClusterQuorum`; before 2008, open the cluster's properties in Cluster Administrator", platform: windows}
    values:
      - {id: node-majority, name: node majority, aliases: [Node Majority, Knotenmehrheit, Majority Node Set, MNS]}
      - id: node-and-file-share-majority
        name: node and file share majority
        aliases: [File Share Witness, Fileshare Witness, FSW, Node and FileShare Majority, Dateifreigabezeuge,
          Knoten- und Dateifreigabemehrheit, file share]
      - id: node-and-disk-majority
        name: node and disk majority
        aliases: [Disk Witness, Datenträgerzeuge, Knoten- und Datenträgermehrheit, Quorum Disk, witness disk]
      - {id: disk-only, name: disk only, aliases: [No Majority Disk Only, Nur Datenträger]}
  cluster.witness.in_domain:
    kind: boolean
    meaning: whether the device that hosts the witness share is joined to a domain; a NAS or a router with a USB disk is not
    question: Is the device that hosts the witness share joined to a domain?
    collect: ask the administrator of the share
  cluster.workgroup:
    kind: boolean
    meaning: whether the cluster was created without Active Directory, for nodes in no domain or in several
    label: workgroup cluster
    keys: [workgroup, cluster without a domain]
    question: Is it a workgroup cluster, whose nodes are in no domain or in several?
    collect: "check whether `(Get-Cluster).AdministrativeAccessPoint` is `Dns`"
  cluster.functional_level:
    kind: name
    meaning: the functional level of a Windows cluster, given as a Windows release
    question: Which functional level does the cluster have (`(Get-Cluster).ClusterFunctionalLevel`)?
    collect: "run `(Get-Cluster).ClusterFunctionalLevel`: 8 is 2012 R2, 9 is 2016, 10 is 2019, 11 is 2022, 12 is 2025"
    like: nodes.os.release
    from: windows-server-2012-r2
  cluster.writable_domain_controller:
    kind: boolean
    meaning: whether every node can reach a writable domain controller
    change: {work: move-role, to: true, does: "Give every node a writable domain controller"}
    question: Can every node reach a writable domain controller?
    collect: {how: "run `nltest /dsgetdc:DOMAIN /writable` on every node", platform: windows}
  cluster.components_certified:
    kind: boolean
    meaning: whether every hardware and software component has the `Certified for Windows Server` logo for the installed release
    change: {given: it depends on the components in use and the catalogue}
    question: Is all hardware and software certified for this release of Windows Server?
    collect: look up each component in the Windows Server Catalog
  cluster.validation:
    kind: name
    safeguard: cluster.validation
    meaning: the result of the last complete validation run; `none` if validation was never run
    change:
      work: validation
      to: passed
      does: "Run a full cluster validation and fix any failures"
      after: [cluster.service, cluster.single_lan, cluster.shared_volumes, cluster.storage_spaces, hardware.catalog_listing,
        nodes.os.release, nodes.os.edition, nodes.os.service_pack, nodes.os.server_core, nodes.hypervisor, nodes.hypervisor_version,
        nodes.data_storage, nodes.storage_foundation, nodes.cluster_disks, nodes.third_party_storage_software, nodes.storage_drivers_signed,
        nodes.third_party_cluster_parts, nodes.address_by_dhcp]
    label: validation
    keys: [validated, cluster validation, validation result, Validierung, validation report, validation test]
    question: Did the last cluster validation pass?
    collect: {how: "run `Test-Cluster`; reports are saved in `%SystemRoot%\\Cluster\\Reports`", platform: windows}
    values:
      - id: passed
        name: passed
        aliases: ["yes", bestanden, ok, success, successful, erfolgreich, erfolgreich bestanden, succeeded, pass, réussie]
      - id: passed-with-warnings
        name: passed with warnings
        aliases: [mit Warnungen, warnings, with warnings, bestanden mit Warnungen, success with warnings, Warnung, warning]
      - {id: cancelled, name: cancelled, aliases: [abgebrochen, canceled, aborted]}
      - {id: failed, name: failed, aliases: [fehlgeschlagen, échouée, fail, nicht bestanden, fehler, error, errors]}
    names:
      none:
        name: never validated
        aliases: [never, nie, jamais, nunca, not validated, nicht validiert, no validation, keine Validierung, noch nie]
  cluster.validated_on:
    kind: date
    meaning: the date of the last complete validation run
    label: validation date
    keys: [last validation, date of the validation, validated on, letzte Validierung, day of the validation]
    collect: check the date of the newest report in `%SystemRoot%\Cluster\Reports`
  cluster.witness.on_dfs:
    kind: boolean
    meaning: whether the witness directory is a DFS share
    change: {work: cluster-setting, to: false, does: "Move the witness directory off DFS", records: quorum-changed}
    label: witness on a DFS share
    keys: [on DFS, DFS]
    question: Is the witness share on DFS?
    collect:
      how: "in the Exchange Management Shell, run `Get-DatabaseAvailabilityGroup` and read WitnessDirectory"
      platform: windows
      when: {workload.product: exchange-server}
  cluster.witness.same_forest:
    kind: boolean
    meaning: whether the witness server is in the Active Directory forest of the cluster
    change: {work: cluster-setting, to: true, does: "Move the witness into the cluster's forest", records: quorum-changed}
    question: Is the witness server in the same Active Directory forest as the nodes?
    collect: {how: "run `Get-ADForest` on a node and on the witness", platform: windows}
  cluster.witness.os.release:
    kind: name
    meaning: the operating system release of the witness server; `other` for a NAS, Linux or anything other than Windows
    change: {work: upgrade, later: true, does: "Upgrade the witness server to {value}"}
    label: operating system of the witness server
    keys: [witness OS, witness operating system, system of the witness server]
    question: Which operating system does the witness server run?
    collect: {how: "run `Get-CimInstance Win32_OperatingSystem` on the witness", platform: windows}
    like: nodes.os.release
    runs_on: the witness
    from: windows-nt-4.0
  cluster.shared_volumes:
    kind: boolean
    meaning: whether the application's files are on Cluster Shared Volumes
    change: {work: storage, does: "Put the files on Cluster Shared Volumes | Move the files off Cluster Shared Volumes"}
    label: Cluster Shared Volumes
    keys: [CSV, shared volumes]
    question: Are the files on Cluster Shared Volumes (CSV)?
    collect: {how: "run `Get-ClusterSharedVolume`", platform: windows}
  cluster.mounted_volumes:
    kind: boolean
    meaning: whether clustered disks are mounted as folders of another volume
    change: {work: offline-setting, does: "Mount clustered disks as folders | Give each clustered disk a drive letter"}
    question: Are any cluster disks mounted as folders (mount points)?
    collect: "run `mountvol` on the node that owns the disks"
    feature: true
  cluster.storage_spaces:
    kind: boolean
    meaning: whether the cluster's disks come from Storage Spaces
    change: {work: storage, does: "Use Storage Spaces disks | Replace the Storage Spaces disks with other disks"}
    question: Do the cluster's disks come from Storage Spaces?
    collect: {how: "run `Get-StoragePool` on a node", platform: windows}
  cluster.storage_spaces_direct:
    kind: boolean
    meaning: whether the nodes pool their local drives with Storage Spaces Direct
    label: Storage Spaces Direct
    keys: [S2D, Storage Spaces Direct]
    question: Does the cluster use Storage Spaces Direct?
    collect: {how: "run `Get-ClusterStorageSpacesDirect` and read State", platform: windows}
  cluster.san_in_pool:
    kind: boolean
    meaning: whether the Storage Spaces Direct pool includes SAN disks
    question: Are any SAN disks in the Storage Spaces Direct pool?
    collect: {how: "run `Get-StoragePool -IsPrimordial $false | Get-PhysicalDisk` and read BusType", platform: windows}
  hardware.catalog_listing:
    kind: name
    safeguard: hardware.catalog_listing
    meaning: how the hardware is listed in the HCL, Windows Catalog or Windows Server Catalog; `none` when it is not listed
    keys: [HCL, Windows Catalog, hardware listing, hardware listed, hardware certified]
    change: {work: hardware, to: [cluster-system, geo-cluster-system], does: "Run on hardware that is listed as {value}"}
    question: Is the hardware listed as a complete cluster in Microsoft's catalogue?
    collect: look up the complete system in the catalogue (category Cluster), or ask the hardware vendor for the listing
    values:
      - {id: cluster-system, name: listed as a cluster system, aliases: [cluster]}
      - {id: geo-cluster-system, name: listed as a geographically dispersed cluster system, aliases: [geo-cluster, geo cluster]}
      - {id: components-only, name: only its components are listed, aliases: [components]}
  hardware.catalog_checked_on:
    kind: date
    meaning: the date on which the hardware listing was checked
    collect: ask the person who checked the listing
  nodes.os.recent_release:
    kind: boolean
    meaning: whether the installed release of Azure Local is at most six months old
    change: {work: update, to: true, does: "Update Azure Local to a release from the last six months"}
    question: Is the installed release of Azure Local at most six months old?
  nodes.os.server_core:
    kind: boolean
    meaning: whether the installation is Server Core
    change: {work: upgrade, does: "Reinstall the operating system as Server Core | Reinstall the operating system with the desktop"}
    label: Server Core
    keys: [core, server core, core installation]
    question: Is Windows installed as Server Core?
    collect: {how: read the registry value InstallationType, platform: windows}
  nodes.domain_role:
    kind: name
    meaning: the server's role in its domain
    change: {work: move-role, to: [member-server], does: "Make it a {value} of the domain"}
    label: domain role
    keys: [role, role in the domain, AD role, Rolle, Domänenrolle, server role]
    question: Are the nodes member servers or domain controllers?
    collect: {how: "run `Get-CimInstance Win32_ComputerSystem | Export-Clixml computer.xml`", platform: windows}
    values:
      - {id: member-server, name: member server, aliases: [member, Mitgliedsserver, Mitglied, domain member, Domänenmitglied, "3"]}
      - id: domain-controller
        name: domain controller
        aliases: [DC, Domänencontroller, Domaincontroller, primary domain controller, backup domain controller,
          additional domain controller, PDC, BDC, AD controller, Active Directory domain controller, "4", "5"]
      - {id: read-only-domain-controller, name: read-only domain controller, aliases: [RODC, schreibgeschützter Domänencontroller]}
      - id: stand-alone-server
        name: stand-alone server
        aliases: [standalone, workgroup, Arbeitsgruppe, eigenständiger Server, workgroup server, not in a domain, Alleinstehender Server,
          "2"]
  nodes.hypervisor_validated:
    kind: boolean
    meaning: whether the hypervisor is validated in Microsoft's Server Virtualization Validation Program, or its vendor has a joint support relationship with Microsoft
    change: {given: it is a property of the hypervisor}
    question: Is the hypervisor validated by Microsoft (SVVP)?
    collect: look up the hypervisor in the Windows Server Catalog, Server Virtualization
  nodes.host_migration_supported:
    kind: boolean
    meaning: whether the hypervisor vendor supports migrating virtual machines with this application; `none` if they are not migrated live
    change: {given: the hypervisor vendor decides this}
    collect: ask the hypervisor vendor
  nodes.data_compressed:
    kind: boolean
    meaning: whether database or log files are compressed by NTFS
    change: {work: offline-setting, to: false, does: "Uncompress database and log files"}
    collect: "run `compact` in the folders of databases and logs"
    feature: true
  nodes.data_encrypted_by_efs:
    kind: boolean
    meaning: whether database or log files are encrypted by EFS
    change: {work: offline-setting, to: false, does: "Remove EFS encryption from database and log files"}
    collect: "run `cipher` in the folders of databases and logs"
    feature: true
  nodes.storage_foundation:
    kind: boolean
    meaning: whether VERITAS Storage Foundation or Volume Manager is installed
    change: {work: driver, does: "Install Storage Foundation or Volume Manager | Uninstall Storage Foundation and Volume Manager"}
    collect: check the server's list of installed programs
  nodes.cluster_disks:
    kind: name
    meaning: the type of the cluster disks
    change: {work: storage, does: "Move the cluster's data to {value} disks"}
    question: Are the cluster's disks basic or dynamic?
    collect: {how: "open Disk Management, or run `diskpart` and `list disk`", platform: windows}
    values: [basic, dynamic]
  nodes.replicated_by_hypervisor:
    kind: boolean
    meaning: whether Hyper-V Replica replicates the virtual machine
    change: {work: setting, to: false, does: "Stop Hyper-V Replica for the machine"}
    collect: {how: "run `Get-VMReplication` on the host", platform: windows}
    feature: true
  nodes.failover_clustering_installed:
    kind: boolean
    meaning: whether the Failover Clustering feature is installed
    collect: {how: "run `Get-WindowsFeature | Export-Clixml features.xml`", platform: windows}
  changes.validated_by:
    kind: name
    meaning: the most complete validation run after the change; `none` if validation was not run
    change: {work: validation, to: [full-run], does: "Run the validation that the change requires"}
    collect: read the reports in `%SystemRoot%\Cluster\Reports`
    values: [full-run, run-without-storage, run-on-one-lun]
