"""Identifies the cmdlet that a PowerShell object came from, by type name, preceding command or properties.

The answer is a *kind*. An object is a `node`, for example, if its type is `Microsoft.FailoverClusters.PowerShell.ClusterNode`, if
`Get-ClusterNode` printed it, or if it has the properties `Name` and `NodeWeight`.

One table serves CLIXML, JSON, CSV and printed text. Property names follow Microsoft's cmdlet reference, the stubs in
dsccommunity/FailoverClusterDsc, and published examples. Two products each have a `Get-Cluster` and a `Get-VMHost`, so those names are
ambiguous.
"""

import re
from collections.abc import Collection
from typing import NamedTuple


class ObjectKind(NamedTuple):
    """A kind of object. `command` has the commands that return it, in lower case and separated by spaces.

    Each entry in `identifying` is a combination of properties that only this kind has. Spaces mean "and", and `|` means "or":
    "Name State ProcessId|DelayedAutoStart" needs Name, State, and one of the other two.
    """

    name: str
    type_name: str
    command: str = ""
    identifying: tuple[str, ...] = ()


_EXCHANGE = "Microsoft.Exchange.Data.Directory."
_CLUSTER = "Microsoft.FailoverClusters.PowerShell."
_VSPHERE = "VMware.VimAutomation.ViCore.Impl.V1.Inventory."
_OF_WINDOWS_CLUSTER = (
    "ClusterFunctionalLevel|AdministrativeAccessPoint|QuorumArbitrationTimeMax|S2DEnabled|DynamicQuorum|WitnessDynamicWeight"
    "|SharedVolumesRoot|SameSubnetDelay|SameSubnetThreshold|CrossSubnetDelay|CrossSubnetThreshold|ClusterLogLevel|ClusSvcHangTimeout"
)
_ONLY_ON_WINDOWS = re.compile(
    "Domain$|AddEvict|AutoAssign|AutoBalancer|BackupInProgress|BlockCache|ClusSvc|ClusterLog|ClusterUpgrade|CrossS|Csv|DrainOnShutdown"
    "|EnableSharedVolumes|FixQuorum|PreferredSite|PreventQuorum|Quarantine|Resiliency|RouteHistory|S2D|SecurityLevel|SharedVolume|Witness"
)
"""Prefixes of further Windows cluster properties, which are conclusive only in `Get-Cluster` output."""
_OF_VSPHERE_CLUSTER = "HAEnabled|HAFailoverLevel|HAAdmissionControlEnabled|DrsEnabled|DrsAutomationLevel|DrsMode|EVCMode|VsanEnabled"

KINDS = (
    ObjectKind(
        "health-checker", "HealthChecker.HealthCheckerExchangeServer", "", ("ExchangeInformation OSInformation HardwareInformation",)
    ),
    ObjectKind(
        "mailbox-server",
        _EXCHANGE + "Management.MailboxServer",
        "get-mailboxserver",
        ("DatabaseAvailabilityGroup AutoDatabaseMountDial|DatabaseCopyAutoActivationPolicy|AdminDisplayVersion",),
    ),
    ObjectKind(
        "availability-group",
        _EXCHANGE + "SystemConfiguration.DatabaseAvailabilityGroup",
        "get-databaseavailabilitygroup",
        ("Servers WitnessServer|WitnessDirectory|OperationalServers", "MemberServers|DatacenterActivationMode"),
    ),
    ObjectKind(
        "exchange-server",
        _EXCHANGE + "Management.ExchangeServer",
        "get-exchangeserver",
        ("AdminDisplayVersion Edition|ServerRole|Fqdn|Site|IsMailboxServer|IsClientAccessServer|IsEdgeServer",),
    ),
    ObjectKind(
        "database-copy",
        "Microsoft.Exchange.Management.SystemConfigurationTasks.DatabaseCopyStatusEntry",
        "get-mailboxdatabasecopystatus",
        ("Name|Identity CopyQueue|CopyQueueLength|ContentIndexState|ActiveDatabaseCopy",),
    ),
    ObjectKind("service-health", "Microsoft.Exchange.Monitoring.ExchangeServicesStatus"),
    ObjectKind(
        "computer-info",
        "Microsoft.PowerShell.Commands.ComputerInfo",
        "get-computerinfo",
        ("WindowsProductName|OsBuildNumber|CsDomainRole|CsManufacturer|OsName",),
    ),
    ObjectKind("file-version", "System.Diagnostics.FileVersionInfo", "", ("FileVersion FileName|OriginalFilename|InternalName",)),
    ObjectKind(
        "operating-system",
        "Win32_OperatingSystem",
        "win32_operatingsystem",
        ("Caption BuildNumber|OSArchitecture|OperatingSystemSKU|ServicePackMajorVersion",),
    ),
    ObjectKind(
        "computer-system",
        "Win32_ComputerSystem",
        "win32_computersystem",
        ("Manufacturer Model Domain|DomainRole|TotalPhysicalMemory|HypervisorPresent|PartOfDomain",),
    ),
    ObjectKind("page-file", "Win32_PageFileSetting", "win32_pagefilesetting", ("InitialSize MaximumSize",)),
    ObjectKind("enclosure", "Win32_SystemEnclosure", "win32_systemenclosure", ("SMBIOSAssetTag",)),
    ObjectKind("service", "Win32_Service", "win32_service", ("Name State ProcessId|DelayedAutoStart",)),
    ObjectKind("driver", "Win32_SystemDriver", "win32_systemdriver", ("Name State Started|PathName|StartMode",)),
    ObjectKind("service", "System.ServiceProcess.ServiceController", "get-service", ("Name|ServiceName Status DisplayName|StartType",)),
    ObjectKind("feature", "Microsoft.Windows.ServerManager.Commands.Feature", "get-windowsfeature", ("Name InstallState",)),
    ObjectKind("device-guard", "Win32_DeviceGuard", "win32_deviceguard", ("SecurityServicesRunning",)),
    ObjectKind("forest", "Microsoft.ActiveDirectory.Management.ADForest", "get-adforest", ("ForestMode",)),
    ObjectKind("vsphere-cluster", _VSPHERE + "ClusterImpl", "", (_OF_VSPHERE_CLUSTER,)),
    ObjectKind(
        "vsphere-host", _VSPHERE + "VMHostImpl", "", ("ConnectionState Version NumCpu|PowerState|Build", "Version CpuTotalMhz|MaxEVCMode")
    ),
    ObjectKind("quorum", _CLUSTER + "ClusterQuorumSettings", "get-clusterquorum", ("QuorumResource QuorumType|Cluster",)),
    ObjectKind("cluster", _CLUSTER + "Cluster", "", (_OF_WINDOWS_CLUSTER,)),
    ObjectKind(
        "node", _CLUSTER + "ClusterNode", "get-clusternode", ("Name|NodeName NodeWeight|DynamicWeight|DrainStatus|NodeHighestVersion",)
    ),
    ObjectKind("group", _CLUSTER + "ClusterGroup", "get-clustergroup", ("Name AutoFailbackType|IsCoreGroup",)),
    ObjectKind(
        "resource",
        _CLUSTER + "ClusterResource",
        "get-clusterresource",
        ("ResourceType OwnerGroup|OwnerNode|IsCoreResource", "Name State Group ResourceType"),
    ),
    ObjectKind("network", _CLUSTER + "ClusterNetwork", "get-clusternetwork", ("Address Role AddressMask|AutoMetric",)),
    ObjectKind("shared-volume", _CLUSTER + "ClusterSharedVolume", "get-clustersharedvolume", ("SharedVolumeInfo",)),
    ObjectKind(
        "spaces-direct",
        "MSCluster_StorageSpacesDirect",
        "get-clusterstoragespacesdirect get-clusters2d",
        ("State CacheMetadataReserveBytes|CacheModeHDD|CacheModeSSD",),
    ),
    ObjectKind("storage-pool", "MSFT_StoragePool", "get-storagepool", ("FriendlyName IsPrimordial",)),
    ObjectKind("physical-disk", "MSFT_PhysicalDisk", "get-physicaldisk", ("CanPool|CannotPoolReason FriendlyName|BusType",)),
    ObjectKind("disk", "MSFT_Disk", "get-disk", ("IsClustered IsBoot BusType",)),
    ObjectKind("sql-instance", "Supportable.SqlServerInstance", "", ("PatchLevel Edition",)),
    ObjectKind(
        "sql-replica",
        "Microsoft.SqlServer.Management.Smo.AvailabilityReplica",
        "get-dbaagreplica",
        ("Name AvailabilityMode FailoverMode|Role",),
    ),
    ObjectKind(
        "sql-group",
        "Microsoft.SqlServer.Management.Smo.AvailabilityGroup",
        "get-dbaavailabilitygroup",
        ("AvailabilityReplicas|PrimaryReplicaServerName", "AvailabilityGroup LocalReplicaRole|PrimaryReplica"),
    ),
    ObjectKind("program", "Win32_Product", "win32_product", ("DisplayName DisplayVersion", "Name Version IdentifyingNumber")),
    ObjectKind("program", "Microsoft.PackageManagement.Packaging.SoftwareIdentity", "get-package", ("Name Version ProviderName",)),
    ObjectKind("registry-key", "", "", ("PSChildName Release|PowerShellVersion",)),
    ObjectKind("partition", "Win32_DiskPartition"),
    ObjectKind("domain-controller", "Microsoft.ActiveDirectory.Management.ADDomainController"),
    ObjectKind("writable-controller", "Supportable.WritableDomainController"),
    ObjectKind("witness-share", "Supportable.WitnessShare"),
    ObjectKind("witness-server", "Supportable.WitnessServer"),
    ObjectKind("program-storage", "Supportable.ProgramStorage"),
    ObjectKind("database-storage", "Supportable.DatabaseStorage"),
    ObjectKind("witness-namespace", "Supportable.WitnessNamespace"),
    ObjectKind("cluster-disk", "Supportable.ClusterDisk"),
    ObjectKind("copy-disk", "Supportable.CopyDisk"),
    ObjectKind("round-trip", "Supportable.RoundTrip"),
    ObjectKind("driver-signature", "Supportable.DriverSignature"),
    ObjectKind("guest-memory", "Supportable.GuestMemory"),
    # What the collector writes for a command that succeeded and returned nothing.
    ObjectKind("no-objects", "Supportable.NoObjects"),
)
"""The first whose properties match is used."""

_BY_TYPE = {kind.type_name: kind.name for kind in KINDS if kind.type_name}
_BY_COMMAND = {command: kind.name for kind in KINDS for command in kind.command.split()}
_COMBINATIONS = [(kind.name, entry.split()) for kind in KINDS for entry in kind.identifying]
_IDENTIFYING = [(kind, [set(names.split("|")) for names in combination]) for kind, combination in _COMBINATIONS]
"""Pairs of a kind and sets of properties. An object of that kind has at least one property from each set."""
_PASS_THROUGH = re.compile(r"f[lt]|(?:format|out|convertto|export)-\w+|(?:select|sort|where)(?:-object)?|\?|more|findstr|select-string")


def kind_of_type(name: str) -> str | None:
    """Return the kind that a type name stands for. WMI writes `...#root\\cimv2\\Win32_X`, CIM `...#ROOT/cimv2/Win32_X`."""
    return _BY_TYPE.get(name) or _BY_TYPE.get(re.split(r"[\\/#]", name)[-1])


def kind_of_properties(names: Collection[str]) -> str | None:
    """Return the kind of object that has these properties.

    >>> kind_of_properties(["Name", "HAEnabled"]), kind_of_properties(["Name", "S2DEnabled"]), kind_of_properties(["Name"])
    ('vsphere-cluster', 'cluster', None)
    """
    properties = set(names)
    return next((kind for kind, alternatives in _IDENTIFYING if not any(map(properties.isdisjoint, alternatives))), None)


def kind_of_output(file: str, names: Collection[str]) -> str | None:
    """Return the kind of object, using the command in the output's name if there is one, and the properties."""
    command, properties = command_of(file), set(names)
    kind = _BY_COMMAND.get(command)
    # On some releases of Windows, the commands for Storage Spaces Direct return the cluster's object.
    is_cluster_instead = kind == "spaces-direct" and "S2DEnabled" in properties
    if kind is not None and not is_cluster_instead:
        return kind
    if command == "get-cluster":
        # Windows prints the name alone; PowerCLI prints more columns unless specific ones were selected.
        is_windows_default = properties == {"Name"} and "|" not in file
        if is_windows_default or any(map(_ONLY_ON_WINDOWS.match, properties)):
            return "cluster"
    # A host of Hyper-V has neither property.
    if command == "get-vmhost" and not properties.isdisjoint(("Version", "Build")):
        return "vsphere-host"
    return kind_of_properties(names)


def is_known_command(file: str) -> bool:
    """Whether an output is named after a command of the table."""
    return command_of(file) in (*_BY_COMMAND, "get-cluster", "get-vmhost")


def command_of(file: str) -> str:
    """Return the command that produced the objects: the last in the pipeline that does more than select or format.

    >>> command_of("a/Get-Cluster_c1_|_Get-ClusterNode|ft_-a")
    'get-clusternode'
    """
    # An output is named after its command line, with underscores for spaces. In `win32_...`, the underscore is part of the name.
    command_line = file.rpartition("/")[2].casefold()
    if command_line.startswith("win32_"):
        return command_line
    stages = [stage.strip("_").partition("_")[0] for stage in command_line.split("|")]
    return next((stage for stage in reversed(stages) if not _PASS_THROUGH.fullmatch(stage)), "")
