#Requires -Version 3.0
# supportable collect for a Windows cluster node.
#
# Review this script before you run it: it is short and self-contained. It queries Windows, the installed programs, the cluster,
# SQL Server's registry keys, Exchange and VMware Tools, and writes the results to a new folder and a zip file in the destination.
# It changes nothing else: the commands in part 1 are read-only. It never runs Test-Cluster; it reads the results of earlier runs.
# Passwords, keys, tokens, serial numbers, email addresses and accounts in paths are redacted (part 2). Nothing is uploaded.
# If a service, command or server fails, the failure is recorded and collection continues.
# It is tested under PowerShell 7 with mock cmdlets. It has never been run on Windows: try it on a test machine first.
#
#   powershell.exe -NoProfile -File collect.ps1 -Destination C:\Temp
#
# On an Exchange server, start it from within the Exchange Management Shell, because a new powershell.exe lacks the commands of Exchange:
#
#   .\collect.ps1 -Destination C:\Temp
#
# If the execution policy refuses a downloaded copy, run Unblock-File .\collect.ps1 first.
#
# With -Login it also signs in as you (Windows authentication): to the clustered instances of SQL Server, for the three queries below,
# to Active Directory, for the domain controllers, and to the witness server, for DFS. It then also pings the other members of an
# Exchange group, and verifies the signatures of drivers, for which Windows may fetch revocation lists.
# The functional level of the forest is read even without -Login, if the cmdlets of Active Directory are installed.
#
# Run it as an administrator on each node. Then check the zip files together:
#
#   supportable check NODE1.zip NODE2.zip
#
# Each item may take 120 seconds, or as many as -TimeLimit says. After that it is recorded as timed out, and collection continues.

param(
    [string] $Destination = (Get-Location).Path,
    [switch] $Login,
    [ValidateRange(1, 86400)] [int] $TimeLimit = 120
)

Set-StrictMode -Version 2.0
$ErrorActionPreference = 'Stop'

if ($ExecutionContext.SessionState.LanguageMode -ne 'FullLanguage') {
    throw ('PowerShell runs this script in a restricted language mode, as AppLocker and App Control do. Sign it with a certificate ' +
        'that the policy trusts, or ask for a rule that allows it.')
}

# Windows shows a 32-bit process another registry and another System32. For that process, Sysnative is the real System32.
function Get-Redirection { [Environment]::Is64BitOperatingSystem -and -not [Environment]::Is64BitProcess }
if (Get-Redirection) {
    throw ('This is a 32-bit PowerShell on 64-bit Windows, which sees neither SQL Server nor the cluster. From here, run: ' +
        "$env:SystemRoot\Sysnative\WindowsPowerShell\v1.0\powershell.exe -NoProfile -File `"$PSCommandPath`" and your options.")
}
if (-not (Test-Path -LiteralPath $Destination -PathType Container)) {
    throw "The destination folder $Destination does not exist. Create it, or name another one with -Destination."
}

function Get-Elevation {
    $Principal = [Security.Principal.WindowsPrincipal] [Security.Principal.WindowsIdentity]::GetCurrent()
    $Principal.IsInRole([Security.Principal.WindowsBuiltInRole]::Administrator)
}
$Elevated = Get-Elevation
$HowToElevate = 'Start PowerShell, or the Exchange Management Shell, with "Run as administrator", and run collect.ps1 again.'
if (-not $Elevated) { Write-Warning "This shell is not elevated, so the cluster cannot be read. $HowToElevate" }

# Part 1. The items to collect: output name, purpose and command. An item that `Needs` a product runs only if that product is
# installed. `Shell` marks the commands of the Exchange Management Shell, `Login` those that run only with -Login, and `Directory`
# those that also need a domain. An `Optional` item may fail without making the bundle incomplete. `Keep` filters the output, and only
# the properties under `Save` are saved. `Form` is the file format (default: CLIXML).

$ThisServer = $env:COMPUTERNAME
# A 32-bit instance on 64-bit Windows is registered under the second key.
$SqlKeys = 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server', 'HKLM:\SOFTWARE\Wow6432Node\Microsoft\Microsoft SQL Server'
$VMwareTool = Join-Path -Path $env:ProgramFiles -ChildPath 'VMware\VMware Tools\VMwareToolboxCmd.exe'
$FilterTool = Join-Path -Path $env:SystemRoot -ChildPath 'System32\fltMC.exe'
$MultipathTool = Join-Path -Path $env:SystemRoot -ChildPath 'System32\mpclaim.exe'

# What decides which items run. Only the Exchange Management Shell has the commands of Exchange. Do not load them from the snap-in: the
# release notes of Exchange 2013 call that unsupported, and warn that it can damage the deployment.
$Probes = @(
    @{ Name = 'Exchange cmdlets'; Shell = $true; Get = { [bool] (Get-Command -Name Get-ExchangeServer -ErrorAction Ignore) } }
    @{ Name = 'cluster cmdlets'; Get = { [bool] (Get-Command -Name Get-ClusterNode -ErrorAction Ignore) } }
    @{ Name = 'directory cmdlets'; Get = { [bool] (Get-Command -Name Get-ADDomainController -ErrorAction Ignore) } }
    @{ Name = 'domain membership'; Get = { (Get-CimInstance -ClassName Win32_ComputerSystem -ErrorAction Stop).PartOfDomain } }
    @{ Name = 'Failover Clustering'; Get = { Get-ClusterMembership } }
    @{ Name = 'Multipath I/O'; Get = { Test-Path -LiteralPath $MultipathTool } }
    @{ Name = 'SQL Server'; Get = { Get-SqlSetup } }
    @{ Name = 'VMware Tools'; Get = { Test-Path -LiteralPath $VMwareTool } }
    @{ Name = 'validation reports'; Get = { Get-ValidationFile | Select-Object -Property 'BaseName', 'FullName', 'LastWriteTimeUtc' } }
)

$Items = @(
    @{ Name = 'Win32_OperatingSystem'; Why = 'release, edition, build of Windows'; Get = {
        Get-CimInstance -ClassName Win32_OperatingSystem | Select-Object -Property 'CSName', 'Caption', 'Version', 'BuildNumber',
            'ProductType', 'OperatingSystemSKU', 'OSArchitecture', 'ServicePackMajorVersion', @{ Expression = {
                Get-ItemProperty -LiteralPath 'HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion' |
                    Select-Object -ExpandProperty UBR -ErrorAction Ignore }; Name = 'UBR' } } }
    @{ Name = 'Win32_ComputerSystem'; Why = 'hardware or hypervisor, domain role'; Get = {
        Get-CimInstance -ClassName Win32_ComputerSystem | Select-Object -Property 'Name', 'Manufacturer', 'Model', 'Domain', 'DomainRole',
            'PartOfDomain', 'NumberOfLogicalProcessors', 'TotalPhysicalMemory', 'AutomaticManagedPagefile' } }
    @{ Name = 'Win32_PageFileSetting'; Why = 'the size of the page file, compared with the memory'; Get = {
        $Memory = @{ Name = 'TotalPhysicalMemory'; Expression = { (Get-CimInstance -ClassName Win32_ComputerSystem).TotalPhysicalMemory } }
        Get-CimInstance -ClassName Win32_PageFileSetting | Select-Object -Property 'InitialSize', 'MaximumSize', $Memory } }
    @{ Name = 'Win32_SystemEnclosure'; Why = 'the asset tag, only if it is the one that all machines in Azure have'; Get = {
        Get-CimInstance -ClassName Win32_SystemEnclosure | Where-Object { $_.SMBIOSAssetTag -eq '7783-7084-3265-9085-8269-3286-77' } |
            Select-Object -Property SMBIOSAssetTag } }
    @{ Name = 'VMwareToolboxCmd'; Why = 'the version of vSphere'; Needs = 'VMware Tools'; Form = 'txt'
        Keep = { $input | Where-Object { $_ -like 'version*' } }; Get = {
        & $VMwareTool stat raw text session; if ($LASTEXITCODE -ne 0) { throw "exit code $LASTEXITCODE" } } }
    @{ Name = 'VMwareMemory'; Why = 'whether the host can take memory back'; Needs = 'VMware Tools'; Get = { Get-GuestMemory } }
    @{ Name = 'InstallationType'; Why = 'whether it is Server Core'; Get = {
        Get-ItemProperty -LiteralPath 'HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion' |
            Select-Object -ExpandProperty InstallationType } }
    @{ Name = 'Get-Service'; Why = 'the cluster service and third-party software, without accounts or command lines'; Get = {
        $InCluster = @{ Expression = { if ($_.Name -eq 'ClusSvc') { Get-ClusterMembership } }; Name = 'InCluster' }
        Get-Service | Select-Object -Property 'Name', 'DisplayName', 'Status', 'StartType', $InCluster } }
    @{ Name = 'InstalledPrograms'; Why = 'name, version and publisher of each program, for its end date'; Get = { Get-InstalledProgram } }
    @{ Name = 'Get-WindowsFeature'; Why = 'the cluster feature, and features that a policy rules out'
        Save = 'Name', 'InstallState'; Get = { Get-WindowsFeature } }
    @{ Name = 'Win32_DeviceGuard'; Why = 'whether Credential Guard runs, since Windows Server 2016'
        Save = 'SecurityServicesRunning'; Get = {
        if ((Get-CimInstance -ClassName Win32_OperatingSystem).Version -notlike '6.*') {
            Get-CimInstance -Namespace 'root\Microsoft\Windows\DeviceGuard' -ClassName Win32_DeviceGuard } } }
    @{ Name = 'Get-ADForest'; Why = 'the functional level of the forest'; Needs = 'directory cmdlets'
        Save = 'ForestMode'; Get = { Get-ADForest } }
    @{ Name = 'fltmc'; Why = 'third-party filter drivers'; Form = 'txt'; Get = {
        & $FilterTool filters; if ($LASTEXITCODE -ne 0) { throw "exit code $LASTEXITCODE" } } }
    @{ Name = 'Win32_SystemDriver'; Why = 'other third-party drivers, and their makers'; Get = { Get-DriverWithCompany } }
    @{ Name = 'DriverSignatures'; Why = 'whether all drivers are signed'; Login = $true; Get = { Get-DriverSignature } }
    @{ Name = 'mpclaim'; Why = 'the multipath module of each disk'; Needs = 'Multipath I/O'; Form = 'txt'; Get = {
        & $MultipathTool -s -d } }

    @{ Name = 'Get-Cluster'; Why = 'name, functional level, Storage Spaces Direct'; Needs = 'Failover Clustering'
        Save = 'Name', 'ClusterFunctionalLevel', 'AdministrativeAccessPoint', 'S2DEnabled'; Get = { Get-Cluster } }
    @{ Name = 'Get-ClusterNode'; Why = 'the complete list of nodes, and which are down'; Needs = 'Failover Clustering'
        Save = 'Name', 'State'; Get = { Get-ClusterNode } }
    @{ Name = 'Get-ClusterQuorum'; Why = 'the quorum model and its witness'; Needs = 'Failover Clustering'
        Save = 'QuorumType', 'QuorumResource Name ResourceType State'; Get = { Get-ClusterQuorum } }
    @{ Name = 'Get-ClusterGroup'; Why = 'whether a role fails back'; Needs = 'Failover Clustering'
        Save = 'Name', 'AutoFailbackType'; Get = { Get-ClusterGroup } }
    @{ Name = 'Get-ClusterResource'; Why = 'the resources of each role'; Needs = 'Failover Clustering'
        Save = 'Name', 'State', 'ResourceType', 'OwnerGroup', 'IsCoreResource'; Get = { Get-ClusterResource } }
    @{ Name = 'Get-ClusterNetwork'; Why = 'the networks between the nodes'; Needs = 'Failover Clustering'
        Save = 'Address', 'Role'; Get = { Get-ClusterNetwork } }
    @{ Name = 'Get-ClusterSharedVolume'; Why = 'shared volumes, which some applications must not use'; Needs = 'Failover Clustering'
        Save = @(); Get = { Get-ClusterSharedVolume } }
    @{ Name = 'WitnessShare'; Why = 'whether the witness share is in the DFS namespace of the domain'; Needs = 'Failover Clustering'
        Save = 'Server', 'NodeDomain'; Get = { Get-WitnessShare } }
    @{ Name = 'WitnessServer'; Why = 'the domain membership and system of the witness server'; Needs = 'Failover Clustering'
        Directory = $true; Get = { Get-WitnessServer } }
    @{ Name = 'WitnessNamespace'; Why = 'whether the witness share is a DFS namespace of its server'; Needs = 'Failover Clustering'
        Login = $true; Optional = $true; How = 'access to the witness server'; Get = { Get-WitnessNamespace } }
    @{ Name = 'WritableDomainController'; Why = 'whether this node finds one'; Directory = $true; Get = { Get-WritableController } }
    @{ Name = 'Win32_DiskPartition'; Why = 'whether all disks are basic disks'; Needs = 'Failover Clustering'; Save = 'Type'; Get = {
        Get-CimInstance -ClassName Win32_DiskPartition } }
    @{ Name = 'ClusterDisks'; Why = 'dynamic disks and mount points among the disks of the cluster'; Needs = 'Failover Clustering'
        Get = { Get-DiskResource } }
    @{ Name = 'Get-Disk'; Why = 'how a virtual machine reaches shared disks'; Get = {
        Get-Disk | Select-Object -Property 'FriendlyName', 'BusType', 'IsBoot', 'IsClustered' } }
    @{ Name = 'Get-StoragePool'; Why = 'pools of Storage Spaces'; Get = {
        Get-StoragePool | Select-Object -Property 'FriendlyName', 'IsPrimordial', 'IsClustered' } }
    @{ Name = 'Get-PhysicalDisk'; Why = 'whether the pools of the cluster contain SAN disks'; Save = 'BusType', 'CannotPoolReason'; Get = {
        Get-StoragePool | Where-Object { $_.IsClustered -and -not $_.IsPrimordial } | Get-PhysicalDisk } }

    @{ Name = 'SqlServerInstances'; Why = 'version and edition of each instance'; Needs = 'SQL Server'; Get = { Get-SqlSetup } }
    @{ Name = 'SqlServerModules'; Why = 'third-party libraries inside SQL Server'; Needs = 'SQL Server'; Form = 'csv'; Get = {
        Get-Process -Name 'sqlservr*' -Module | Select-Object -Property @{ Name = 'name'; Expression = { $_.FileName } }, 'company' } }

    @{ Name = 'Get-ExchangeServer'; Why = 'release, edition and roles of Exchange'; Needs = 'Exchange'; Shell = $true
        Save = 'Name', 'AdminDisplayVersion', 'Edition', 'ServerRole', 'IsUnifiedMessagingServer', 'Site Name'; Get = {
        Get-ExchangeServer -Identity $ThisServer } }
    @{ Name = 'Get-MailboxServer'; Why = 'membership in an availability group'; Needs = 'Exchange'; Shell = $true
        Save = 'Name', 'AdminDisplayVersion', 'DatabaseAvailabilityGroup'; Get = {
        Get-MailboxServer -Identity $ThisServer } }
    @{ Name = 'Get-DatabaseAvailabilityGroup'; Why = 'members, witness and mode of this server''s group'; Needs = 'Exchange'; Shell = $true
        Save = 'Servers', 'WitnessServer', 'DatacenterActivationMode', 'ThirdPartyReplication'
        Keep = { $Group = Get-OwnGroup; $input | Where-Object { $_.Name -eq $Group } }; Get = {
        Get-DatabaseAvailabilityGroup } }
    @{ Name = 'Get-MailboxDatabaseCopyStatus'; Why = 'the copies of all databases of this server''s group'; Needs = 'Exchange'
        Shell = $true; Save = 'Name', 'Status'
        Keep = { $Own = @(Get-OwnDatabase | Select-Object -ExpandProperty Name); $input | Where-Object { $Own -contains $_.DatabaseName } }
        Get = { Get-MailboxDatabaseCopyStatus * } }
    @{ Name = 'ExSetup'; Why = 'the build of Exchange with its security updates'; Needs = 'Exchange'
        Save = 'FileVersion', 'OriginalFilename'; Get = {
        Get-Command -Name ExSetup.exe | Select-Object -ExpandProperty FileVersionInfo } }
    @{ Name = 'NetFramework'; Why = 'the release of .NET Framework'; Needs = 'Exchange'; Save = 'PSChildName', 'Release'; Get = {
        Get-ItemProperty -LiteralPath 'HKLM:\SOFTWARE\Microsoft\NET Framework Setup\NDP\v4\Full' } }
    @{ Name = 'PowerShellEngine'; Why = 'whether a Windows Management Framework was added'; Needs = 'Exchange'
        Save = 'PSChildName', 'PowerShellVersion'; Get = {
        Get-ItemProperty -LiteralPath 'HKLM:\SOFTWARE\Microsoft\PowerShell\3\PowerShellEngine' } }
    @{ Name = 'ExchangeProgramStorage'; Why = 'the file system under the program'; Needs = 'Exchange'; Save = 'FileSystem'; Get = {
        Get-Storage -Type 'Supportable.ProgramStorage' -Paths $env:ExchangeInstallPath } }
    @{ Name = 'ExchangeDatabaseStorage'; Why = 'how databases and logs are stored, without their paths'; Needs = 'Exchange'; Shell = $true
        Save = 'FileSystem', 'Compressed', 'Encrypted', 'Deduplicated'; Get = {
        Get-Storage -Type 'Supportable.DatabaseStorage' -Paths @(Get-ExchangeFile) } }
    @{ Name = 'ExchangeSectorSizes'; Why = 'the type of disk under each database copy'; Needs = 'Exchange'; Shell = $true
        Get = { Get-CopyDisk } }
    @{ Name = 'RoundTrips'; Why = 'the latency to the other members of the group'; Needs = 'Exchange'; Login = $true
        Get = { Get-RoundTrip } }
    @{ Name = 'Get-ADDomainController'; Why = 'the releases of all domain controllers, without their names'; Needs = 'Exchange'
        Directory = $true; Save = 'OperatingSystem', 'IsReadOnly'; Get = {
        foreach ($Domain in (Get-ADForest).Domains) { Get-ADDomainController -Filter * -Server $Domain } } }
)

# Run only with -Login, against each clustered instance.
$Queries = [ordered] @{
    version = "SELECT SERVERPROPERTY('ProductVersion') AS ProductVersion, SERVERPROPERTY('ProductLevel') AS ProductLevel,
        SERVERPROPERTY('ProductUpdateLevel') AS ProductUpdateLevel, SERVERPROPERTY('Edition') AS Edition,
        SERVERPROPERTY('ComputerNamePhysicalNetBIOS') AS ComputerNamePhysicalNetBIOS"
    replicas = "SELECT g.name AS ag_name, r.replica_server_name, r.availability_mode_desc, r.failover_mode_desc,
        r.secondary_role_allow_connections_desc, g.*
        FROM sys.availability_replicas r JOIN sys.availability_groups g ON g.group_id = r.group_id"
}
$FilesQuery = 'SELECT physical_name FROM sys.master_files WHERE state = 0 AND is_read_only = 0'
# Releases differ in the columns that they have, so the query for replicas cannot name them all.
$SavedColumns = 'ProductVersion', 'ProductLevel', 'ProductUpdateLevel', 'Edition', 'ComputerNamePhysicalNetBIOS', 'ag_name',
    'replica_server_name', 'availability_mode_desc', 'failover_mode_desc', 'secondary_role_allow_connections_desc', 'basic_features',
    'is_distributed', 'is_contained', 'cluster_type_desc'

# Win32_Product is never asked, because it has Windows Installer check and repair every package. Only three values of each key are read:
# Get-ItemProperty would read all of them, and fail at a malformed one. A 32-bit Windows has no second key.
function Get-InstalledProgram {
    foreach ($Software in 'HKLM:\SOFTWARE', 'HKLM:\SOFTWARE\Wow6432Node') {
        $Uninstall = "$Software\Microsoft\Windows\CurrentVersion\Uninstall"
        if (-not (Test-Path -LiteralPath $Uninstall)) { continue }
        foreach ($Key in @(Get-ChildItem -LiteralPath $Uninstall)) {
            $Program = [ordered] @{}
            try {
                # A value may be a number, or go on after the NUL character that ends its text.
                foreach ($Name in 'DisplayName', 'DisplayVersion', 'Publisher') {
                    $Program[$Name] = ([string] $Key.GetValue($Name)).Split([char] 0)[0].Trim()
                }
            } catch {
                # The failure stays in $Error, and is recorded.
                continue
            }
            if ($Program.DisplayName) { [pscustomobject] $Program }
        }
    }
}

# Software that has no hardware registers its devices under ROOT.
function Get-DriverWithCompany {
    $OfDevices = @(Get-CimInstance -ClassName Win32_PnPEntity | Where-Object { $_.Service -and $_.PNPDeviceID -notlike 'ROOT\*' } |
        Select-Object -ExpandProperty Service)
    foreach ($Driver in @(Get-CimInstance -ClassName Win32_SystemDriver)) {
        $Path = ([string] $Driver.PathName).Replace('\??\', '')
        $File = if ($Path) { Get-Item -LiteralPath $Path -ErrorAction Ignore }
        [pscustomobject] @{
            PSTypeName = 'Win32_SystemDriver'
            Name = $Driver.Name
            DisplayName = $Driver.DisplayName
            State = $Driver.State
            PathName = $Path
            Company = if ($File) { [string] $File.VersionInfo.CompanyName } else { '' }
            HasDevice = $OfDevices -contains $Driver.Name
        }
    }
}

# A driver that neither runs nor has a file is only a leftover in the registry.
function Get-DriverSignature {
    foreach ($Driver in @(Get-DriverWithCompany)) {
        $Path = if ($Driver.PathName) { $Driver.PathName } else { "$env:SystemRoot\System32\drivers\$($Driver.Name).sys" }
        $Signature = if (Get-Item -LiteralPath $Path -ErrorAction Ignore) { Get-AuthenticodeSignature -LiteralPath $Path }
        if (-not $Signature -and $Driver.State -ne 'Running') { continue }
        $Saved = [ordered] @{ PSTypeName = 'Supportable.DriverSignature'; Status = '' }
        if ($Signature) {
            $Saved.Status = [string] $Signature.Status
            if ($Signature.PSObject.Properties['SignatureType']) { $Saved.SignatureType = [string] $Signature.SignatureType }
        }
        if ($Saved.Status -eq 'NotSigned') {
            $Saved.Name = $Driver.Name
            $Saved.DisplayName = $Driver.DisplayName
        }
        [pscustomobject] $Saved
    }
}

function Get-GuestMemory {
    $Memory = [ordered] @{ PSTypeName = 'Supportable.GuestMemory' }
    foreach ($Counter in 'balloon', 'memres') {
        $Memory[$Counter] = [string] (& $VMwareTool stat $Counter)
        if ($LASTEXITCODE -ne 0) { throw "exit code $LASTEXITCODE" }
    }
    $Memory.TotalPhysicalMemory = (Get-CimInstance -ClassName Win32_ComputerSystem).TotalPhysicalMemory
    [pscustomobject] $Memory
}

# Returns a value under the SQL Server registry keys, or nothing if it does not exist.
function Get-SqlValue([string[]] $Roots, [string] $Key, [string] $Name) {
    foreach ($Root in $Roots) {
        Get-ItemProperty -LiteralPath "$Root\$Key" -Name $Name -ErrorAction Ignore | Select-Object -ExpandProperty $Name
    }
}

function Get-SqlSetup {
    foreach ($Instance in @(Get-SqlValue -Roots $SqlKeys -Key '' -Name 'InstalledInstances' | Select-Object -Unique)) {
        $Root = $SqlKeys | Where-Object { Get-SqlValue -Roots $_ -Key 'Instance Names\SQL' -Name $Instance } | Select-Object -First 1
        $Id = Get-SqlValue -Roots $Root -Key 'Instance Names\SQL' -Name $Instance
        [pscustomobject] @{
            PSTypeName = 'Supportable.SqlServerInstance'
            InstanceName = $Instance
            PatchLevel = Get-SqlValue -Roots $Root -Key "$Id\Setup" -Name 'PatchLevel'
            Edition = Get-SqlValue -Roots $Root -Key "$Id\Setup" -Name 'Edition'
            HADR_Enabled = [int] (Get-SqlValue -Roots $Root -Key "$Id\MSSQLServer\HADR" -Name 'HADR_Enabled')
            ClusterName = [string] (Get-SqlValue -Roots $Root -Key "$Id\Cluster" -Name 'ClusterName')
        }
    }
}

# The feature may be installed on a server that is in no cluster. A member whose service was disabled keeps the cluster's database.
function Get-ClusterMembership {
    $Service = Get-Service -Name ClusSvc -ErrorAction Ignore
    if (-not $Service) { return $false }
    $StartType = [string] ($Service | Select-Object -ExpandProperty StartType -ErrorAction Ignore)
    $StartType -ne 'Disabled' -or (Test-Path -LiteralPath (Join-Path -Path $env:SystemRoot -ChildPath 'Cluster\CLUSDB'))
}

function Get-SqlRow([string] $Server, [string] $Query) {
    $Connection = "Server=$Server;Integrated Security=SSPI;Connect Timeout=15;Application Name=supportable collect"
    $Adapter = New-Object -TypeName Data.SqlClient.SqlDataAdapter -ArgumentList $Query, $Connection
    $Adapter.SelectCommand.CommandTimeout = 30
    $Table = New-Object -TypeName Data.DataTable
    $Adapter.Fill($Table) | Out-Null
    $Table.Rows | Select-Object -Property @($Table.Columns | Select-Object -ExpandProperty ColumnName)
}

function Get-SqlServerName([object] $Instance) {
    $Server = if ($Instance.ClusterName) { $Instance.ClusterName } else { $ThisServer }
    if ($Instance.InstanceName -eq 'MSSQLSERVER') { $Server } else { $Server + '\' + $Instance.InstanceName }
}

function Get-SqlStorage([object[]] $Instances) {
    foreach ($Instance in $Instances) {
        $Rows = @(Get-SqlRow -Server (Get-SqlServerName -Instance $Instance) -Query $FilesQuery)
        # An account without the permission VIEW ANY DEFINITION sees no row. An empty path stands for the files that are unknown.
        $Paths = if ($Rows.Count -eq 0) { '' } else { $Rows | Select-Object -ExpandProperty physical_name }
        Get-Storage -Type 'Supportable.DatabaseStorage' -Paths @($Paths) -ClusterName $Instance.ClusterName
    }
}

function Get-ExchangeFile {
    foreach ($Database in @(Get-MailboxDatabase -Server $ThisServer | Where-Object { -not $_.Recovery })) {
        [string] $Database.EdbFilePath
        [string] $Database.LogFolderPath
    }
}

# Asks WMI, because Get-Item cannot be stopped on a disk that does not answer. The first failure ends the item.
function Get-LogicalFile([string] $Path) {
    $Name = if ($Path.EndsWith(':\')) { $Path } else { $Path.TrimEnd('\') }
    $Filter = 'Name = "{0}"' -f $Name.Replace('\', '\\')
    Get-CimInstance -ClassName CIM_LogicalFile -Filter $Filter -ErrorAction Stop
}

# Returns each volume once for each of its paths. The storage cmdlets do not list a dynamic disk, so its volumes have no disk.
function Get-VolumeWithDisk {
    $Disks = @(Get-Disk)
    $Partitions = @(Get-Partition)
    foreach ($Volume in @(Get-CimInstance -ClassName Win32_Volume)) {
        $Paths = @($Volume.Name)
        $Disk = $null
        foreach ($Partition in @($Partitions | Where-Object { $_.AccessPaths -contains $Volume.Name })) {
            $Paths = $Partition.AccessPaths
            $Disk = $Disks | Where-Object { $null -ne $_.Number -and $_.Number -eq $Partition.DiskNumber } | Select-Object -First 1
        }
        foreach ($Path in $Paths) {
            [pscustomobject] @{ Path = $Path; DeviceID = $Volume.DeviceID; FileSystem = $Volume.FileSystem; Disk = $Disk }
        }
    }
}

# A volume may be mounted in a folder of another, so the longest path that matches counts.
function Get-VolumeOf([string] $Path, [object[]] $Volumes) {
    $Volumes | Where-Object { ($Path + '\').StartsWith($_.Path, 'OrdinalIgnoreCase') } |
        Sort-Object -Property { $_.Path.Length } -Descending | Select-Object -First 1
}

# Lists every disk resource; only its owner sees its volumes. An MBR disk is identified by its signature, and a GPT disk by its GUID.
function Get-DiskResource {
    $Resources = @(Get-CimInstance -Namespace 'root\MSCluster' -ClassName MSCluster_Resource -Filter "Type = 'Physical Disk'")
    if ($Resources.Count -eq 0) { return }
    $Volumes = @(Get-VolumeWithDisk | Where-Object { $_.Disk -and $_.Path -like '?:\*' })
    $DynamicIndexes = @(Get-CimInstance -ClassName Win32_DiskPartition | Where-Object { $_.Type -like '*Logical Disk Manager*' } |
        Select-Object -ExpandProperty DiskIndex)
    $Dynamic = @(Get-CimInstance -ClassName Win32_DiskDrive | Where-Object { $_.Signature -and $DynamicIndexes -contains $_.Index } |
        Select-Object -ExpandProperty Signature)
    foreach ($Resource in $Resources) {
        $Signature = $Resource.PrivateProperties.DiskSignature
        $Guid = ([string] $Resource.PrivateProperties.DiskIdGuid).Trim('{', '}')
        $Own = @($Volumes | Where-Object {
            if ($Signature) { $_.Disk.Signature -eq $Signature } else { $Guid -and $_.Disk.Guid -like "*$Guid*" } })
        $Saved = [ordered] @{ PSTypeName = 'Supportable.ClusterDisk'; Name = $Resource.Name; Dynamic = $Dynamic -contains $Signature }
        if ($Own.Count -gt 0) {
            $Saved.InFolder = [bool] ($Own | Where-Object { $_.Path -notlike '?:\' -and $_.Path -notlike '?:\ClusterStorage\*' })
        }
        [pscustomobject] $Saved
    }
}

# Returns how each file or folder is stored. One on a share, or on a disk that another node owns, has no file system; no share is opened.
function Get-Storage([string] $Type, [string[]] $Paths, [string] $ClusterName) {
    $Volumes = @(Get-VolumeWithDisk)
    $Deduplicated = @()
    if (Get-Command -Name Get-DedupVolume -ErrorAction Ignore) {
        $Deduplicated = @(Get-CimInstance -Namespace 'root\Microsoft\Windows\Deduplication' -ClassName MSFT_DedupVolume |
            Where-Object { $_.Enabled } | Select-Object -ExpandProperty VolumeId)
    }
    foreach ($Path in $Paths) {
        $Volume = Get-VolumeOf -Path $Path -Volumes $Volumes
        $File = if ($Volume) { Get-LogicalFile -Path $Path }
        if (-not $File) {
            [pscustomobject] @{ PSTypeName = $Type; ClusterName = $ClusterName; FileSystem = '' }
            continue
        }
        [pscustomobject] @{
            PSTypeName = $Type
            ClusterName = $ClusterName
            IsClustered = $Volume.Disk -and $Volume.Disk.IsClustered
            FileSystem = $Volume.FileSystem
            Compressed = $File.Compressed
            Encrypted = $File.Encrypted
            Deduplicated = $Deduplicated -contains $Volume.DeviceID
        }
    }
}

# A witness that was replaced may be left behind, so only the one that the quorum names counts.
function Get-WitnessShare {
    $Witness = [string] (Get-ClusterQuorum).QuorumResource
    $Shares = @(Get-CimInstance -Namespace 'root\MSCluster' -ClassName MSCluster_Resource -Filter "Type = 'File Share Witness'")
    foreach ($Share in @($Shares | Where-Object { $_.Name -eq $Witness })) {
        $Server, $Name, $null = ([string] $Share.PrivateProperties.SharePath).TrimStart('\').Split('\')
        [pscustomobject] @{
            PSTypeName = 'Supportable.WitnessShare'
            Server = $Server
            Name = $Name
            NodeDomain = (Get-CimInstance -ClassName Win32_ComputerSystem).Domain
        }
    }
}

# Looks the witness server up in the domain of this node. The server itself is not contacted.
function Get-WitnessServer {
    foreach ($Share in @(Get-WitnessShare | Where-Object { $_.Server -match '^[\w.-]+$' })) {
        $Attribute = if ($Share.Server.Contains('.')) { 'DNSHostName' } else { 'Name' }
        $Filter = '({0}={1})' -f $Attribute, $Share.Server
        foreach ($Computer in @(Get-ADComputer -LDAPFilter $Filter -Server $Share.NodeDomain -Properties OperatingSystem)) {
            [pscustomobject] @{ PSTypeName = 'Supportable.WitnessServer'; OperatingSystem = [string] $Computer.OperatingSystem }
        }
    }
}

# Asks the witness server itself, which needs WinRM and rights there. The server of a share always has the service LanmanServer.
function Get-WitnessNamespace {
    foreach ($Share in @(Get-WitnessShare | Where-Object { $_.Server -match '^[\w.-]+$' -and $_.Server -ne $_.NodeDomain })) {
        $Remote = @{ ComputerName = $Share.Server; ErrorAction = 'Stop' }
        $Filter = "Name = 'LanmanServer' OR Name = 'Dfs' OR Name = 'DFSR'"
        $Services = @(Get-CimInstance -ClassName Win32_Service -Filter $Filter @Remote | Select-Object -ExpandProperty Name)
        $Roots = @(if ($Services -contains 'Dfs') { Get-CimInstance -ClassName Win32_DfsNode -Filter 'Root = TRUE' @Remote })
        $Own = @($Roots | Where-Object { $_.Name.TrimEnd('\').EndsWith('\' + $Share.Name, 'OrdinalIgnoreCase') })
        [pscustomobject] @{ PSTypeName = 'Supportable.WitnessNamespace'; Services = $Services -join ' '; IsRoot = $Own.Count -gt 0 }
    }
}

# "Not found" is saved only if the node does find a read-only domain controller. Anything else may be an outage, and is a failure.
function Get-WritableController {
    try {
        $Found = [bool] (Get-ADDomainController -Discover -Writable -ErrorAction Stop)
    } catch {
        $Server = [string] (Get-ADDomainController -Discover -ErrorAction Stop).HostName
        if (-not (Get-ADDomainController -Identity $Server -Server $Server -ErrorAction Stop).IsReadOnly) { throw }
        $Error.Clear()
        $Found = $false
    }
    [pscustomobject] @{ PSTypeName = 'Supportable.WritableDomainController'; Found = $Found }
}

function Get-OwnGroup {
    [string] (Get-MailboxServer -Identity $ThisServer).DatabaseAvailabilityGroup
}

# A recovery database has one copy, and counts towards no limit.
function Get-OwnDatabase {
    $Owners = $ThisServer, (Get-OwnGroup)
    Get-MailboxDatabase | Where-Object { -not $_.Recovery -and $Owners -contains [string] $_.MasterServerOrAvailabilityGroup }
}

# Lists every copy of the group's databases. This server knows the sector sizes of its own copies only.
function Get-CopyDisk {
    $Volumes = @(Get-VolumeWithDisk)
    foreach ($Database in @(Get-OwnDatabase)) {
        $Volume = Get-VolumeOf -Path ([string] $Database.EdbFilePath) -Volumes $Volumes
        foreach ($Server in $Database.Servers) {
            $Copy = [ordered] @{ PSTypeName = 'Supportable.CopyDisk'; Database = $Database.Name; Server = [string] $Server }
            if ($Copy.Server -eq $ThisServer -and $Volume -and $Volume.Disk) {
                $Copy.LogicalSectorSize = $Volume.Disk.LogicalSectorSize
                $Copy.PhysicalSectorSize = $Volume.Disk.PhysicalSectorSize
            }
            [pscustomobject] $Copy
        }
    }
}

# The fastest of three replies counts, so that one delay is no fault. A firewall may drop them all.
function Get-RoundTrip {
    if (-not (Get-ClusterMembership)) { return }
    foreach ($Node in @(Get-ClusterNode | Where-Object { $_.Name -ne $ThisServer })) {
        $Filter = "Address = '{0}' AND Timeout = 2000" -f $Node.Name
        $Replies = foreach ($Attempt in 1, 2, 3) { Get-CimInstance -ClassName Win32_PingStatus -Filter $Filter }
        $Times = @($Replies | Where-Object { $_.StatusCode -eq 0 } | Select-Object -ExpandProperty ResponseTime | Sort-Object)
        $Fastest = if ($Times.Count -gt 0) { $Times[0] } else { '' }
        [pscustomobject] @{ PSTypeName = 'Supportable.RoundTrip'; From = $ThisServer; To = $Node.Name; ResponseTime = $Fastest }
    }
}

function Get-NewestReport([string] $Filter, [int] $Count) {
    $Reports = Join-Path -Path $env:SystemRoot -ChildPath 'Cluster\Reports'
    if (Test-Path -LiteralPath $Reports) {
        Get-ChildItem -LiteralPath $Reports -Filter $Filter -ErrorAction Stop |
            Sort-Object -Property LastWriteTime -Descending | Select-Object -First $Count
    }
}

# Earlier runs matter, because the newest may have been cancelled or have left out a test that failed before.
function Get-ValidationFile {
    $Data = @(Get-NewestReport -Filter 'Validation Data*.xml' -Count 20)
    $Report = Get-NewestReport -Filter 'Validation Report*' -Count 1
    # A much newer report belongs to a run whose data file is missing.
    if ($Report -and ($Data.Count -eq 0 -or $Report.LastWriteTime -gt $Data[0].LastWriteTime.AddMinutes(10))) { $Report }
    $Data
}

function Get-ValueElement([object] $Parent, [string] $Name) {
    $Value = $Parent.SelectSingleNode("$Name/Value")
    if ($Value) { '<{0}><Value>{1}</Value></{0}>' -f $Name, ($Value.InnerText.Trim() -replace '[^\w .-]', '_') }
}

# A validation lists the environment variables and processes of every node. Only the file's name and time, the result code, and the title
# and result of each test are taken.
function Get-ValidationSummary([object] $File) {
    $Time = $File.LastWriteTimeUtc.ToString('yyyy-MM-ddTHH:mm:ss', $Invariant)
    '<Report FileName="{0}" FileDate="{1}"><Channel>' -f ($File.BaseName -replace '[^\w .-]', '_'), $Time
    if ($File.BaseName -like 'Validation Data*') {
        $Document = New-Object -TypeName Xml.XmlDocument
        $Document.XmlResolver = $null
        try {
            $Document.Load($File.FullName)
            foreach ($Run in $Document.SelectNodes('/Report/Channel')) { Get-ValueElement -Parent $Run -Name 'ValidationResult' }
            foreach ($Test in $Document.SelectNodes('/Report/Channel/Channel[SummaryChannel]')) {
                $Title = Get-ValueElement -Parent $Test -Name 'Title'
                "<Channel><SummaryChannel/>$Title$(Get-ValueElement -Parent $Test -Name 'ResultDescription')</Channel>"
            }
        } catch [Xml.XmlException] {
            # The file of an interrupted run is saved as a run without a result.
            $Error.Clear()
        }
    }
    '</Channel></Report>'
}

# Returns the type name and the listed properties of an object. A property that is an object itself is saved as its name, unless further
# words list its own properties.
function Get-Saved([object] $Object, [string[]] $Properties) {
    $Saved = [ordered] @{ PSTypeName = 'Selected.' + $Object.PSTypeNames[0] }
    foreach ($Words in $Properties) {
        $Name, $Inner = $Words.Split(' ')
        if (-not $Object.PSObject.Properties[$Name]) { continue }
        $Value = $Object.PSObject.Properties[$Name].Value
        if ($null -eq $Value -or $Value -is [string] -or $Value -is [ValueType]) {
            $Saved[$Name] = $Value
        } elseif ($Inner) {
            $Saved[$Name] = Get-Saved -Object $Value -Properties $Inner
        } elseif ($Value -is [Collections.IEnumerable]) {
            $Saved[$Name] = @(foreach ($Member in $Value) { [string] $Member })
        } else {
            $Saved[$Name] = [string] $Value
        }
    }
    [pscustomobject] $Saved
}

# Part 2. Redaction, applied to all output. Each pattern keeps its first and second group.

$Secret = '(?:pass(?:word|wd|phrase|code|wort)|pwd|secret|token|community|credential|sst_auth|(?:api|access|private|shared)[ _.-]?key)'
# A quoted text or one word, but no switch and no placeholder. It never includes a tag of an export.
$Hidden = '(?!["\x27]?(?:\[secret\]|(?:yes|no|true|false)(?![^\s<"\x27,;)])))' +
    '(?:"[^"<\r\n,][^"<\r\n]*"|\x27[^\x27<\r\n]+\x27|"?(?:&\w+;|[^\s<>;,"])(?:&\w+;|[^\s<>;"])*)()'
$Patterns = @(
    @{ What = 'secure strings'; Pattern = '(<SS(?:\s[^<>]*)?>)[^<]+(</SS>)'; Put = '[secret]' }
    @{ What = 'properties named for a secret'; Put = '[secret]'
        Pattern = '(<(?:S|BA|URI)\sN="[^"<>]*' + $Secret + '[^"<>]*">)[^<]+(</(?:S|BA|URI)>)' }
    @{ What = 'serial numbers'; Pattern = '(<S\sN="SerialNumber">)[^<]+(</S>)'; Put = '[serial number]' }
    @{ What = 'attributes named for a secret'; Pattern = '(' + $Secret + '"\s+value=")[^"<]+(")'; Put = '[secret]' }
    @{ What = 'a secret in a text, but no timeout or version'; Put = '[secret]'
        Pattern = '((?!(?:token|community)[ =:]+[\d.]{1,9}(?![\w-]))' + $Secret + '"?[ \t]*[=:][ \t]*)' + $Hidden }
    @{ What = 'options'; Pattern = '((?<![\w-])--?\w{0,30}' + $Secret + ' +)(?!-)' + $Hidden; Put = '[secret]' }
    @{ What = 'short options'; Put = '[secret]'
        Pattern = '(\b(?:(?:sqlcmd|osql|bcp)[^<\n]{0,300}? (?-i:-P) *|(?:pcs|hdbsql)[^<\n]{0,300}? -p +|mysql[^<\n]{0,300}? (?-i:-p)))' +
            $Hidden }
    @{ What = 'sentences and statements'; Put = '[secret]'
        Pattern = '(\b(?:bearer +|password is +(?=[a-z]*\d)|(?:password|SecureString) +(?=["\x27])))' + $Hidden }
    @{ What = 'passwords in addresses'; Pattern = '(://[^/\s:<>]*:|\s\w+/)[^/\s"<>]+(@[\w/(])'; Put = '[secret]' }
    @{ What = 'accounts in paths'; Pattern = '(:\\Users\\)[^\\<>"\r\n]+(\\)'; Put = '[account]' }
    @{ What = 'mail addresses'; Pattern = '()[\w.+-]{1,64}@(?![\w.-]*\.service\b)(?:[\w-]+\.)+[a-z][\w-]*()'; Put = '[mail address]' }
)

# Returns the manifest entry of one item.
function Get-Entry([string] $Name, [string] $How, [string] $Outcome, [string] $Reason, [string] $Remedy,
    [double] $Seconds, [int] $Redacted) {
    $Entry = [ordered] @{
        name = $Name; how = $How; outcome = $Outcome; reason = (Get-WithoutSecrets -Text $Reason).Text
        seconds = [Math]::Round($Seconds, 3); bytes = 0; sha256 = ''; redacted = $Redacted
    }
    if ($Outcome -eq 'not-permitted') { $Remedy = 'Run collect.ps1 as an administrator.' }
    if ($Outcome -in 'not-permitted', 'failed' -and -not $Elevated) { $Remedy = $HowToElevate }
    if ($Outcome -eq 'timed-out') { $Remedy = 'Run collect.ps1 with a longer -TimeLimit, or find out why the command hangs.' }
    if ($Remedy) { $Entry.remedy = $Remedy }
    if ($Outcome -eq 'collected') {
        $Data = [IO.File]::ReadAllBytes((Join-Path -Path $Folder -ChildPath $Name))
        $Hash = [Security.Cryptography.SHA256]::Create().ComputeHash($Data)
        $Entry.bytes = $Data.Length
        $Entry.sha256 = [BitConverter]::ToString($Hash).Replace('-', '').ToLowerInvariant()
    }
    $Entry
}

# Returns the redacted text and the number of redactions.
function Get-WithoutSecrets([string] $Text) {
    $Count = 0
    foreach ($Rule in $Patterns) {
        $Regex = New-Object -TypeName Text.RegularExpressions.Regex -ArgumentList $Rule.Pattern, 'IgnoreCase, CultureInvariant'
        $Count += $Regex.Matches($Text).Count
        $Text = $Regex.Replace($Text, '${1}' + $Rule.Put + '${2}')
    }
    @{ Text = $Text; Taken = $Count }
}

# Writes redacted text to a file in the bundle and returns the number of redactions.
function Export-WithoutSecrets([string] $Text, [string] $Name) {
    $Clean = Get-WithoutSecrets -Text $Text
    [IO.File]::WriteAllText((Join-Path -Path $Folder -ChildPath $Name), $Clean.Text)
    $Clean.Taken
}

# Classifies a failure: command not installed, permission denied, or another error.
function Get-Outcome([object] $Failure) {
    if ($Failure.Exception -is [Management.Automation.CommandNotFoundException]) { return 'not-here' }
    if ($Failure.Exception -is [UnauthorizedAccessException]) { return 'not-permitted' }
    'failed'
}

# Part 3. The time limit. Every query of the machine goes through Get-AnswerInTime.

$OwnFunctions = @($MyInvocation.MyCommand.ScriptBlock.Ast.EndBlock.Statements |
    Where-Object { $_ -is [Management.Automation.Language.FunctionDefinitionAst] })
$SharedVariables = 'ThisServer', 'SqlKeys', 'VMwareTool', 'FilterTool', 'MultipathTool', 'FilesQuery', 'Invariant'
$Current = @{ Worker = $null }

# Runs one item, and returns its objects, its outcome and the reason for what is missing.
function Get-Answer([hashtable] $Item) {
    Set-StrictMode -Version 2.0
    # A list is still useful if one entry cannot be read (PowerShell/PowerShell issue 10371). Non-terminating errors are recorded
    # in $Error; terminating errors are caught below.
    $ErrorActionPreference = 'SilentlyContinue'
    $Error.Clear()
    try {
        # A script block belongs to the runspace that made it, so copies are run.
        $Get = $Item.Get.Ast.GetScriptBlock()
        $Objects = @(& $Get)
        if ($Item['Keep']) {
            $Keep = $Item.Keep.Ast.GetScriptBlock()
            $Objects = @($Objects | & $Keep)
        }
        if ($Item.Contains('Save')) { $Objects = @(foreach ($Object in $Objects) { Get-Saved -Object $Object -Properties $Item.Save }) }
        $Failures = @($Error)
    } catch {
        $Objects = @()
        $Failures = @($_)
    }
    if ($Failures.Count -eq 0) { return @{ Objects = $Objects; Outcome = 'collected'; Reason = '' } }
    $Reason = [string] $Failures[0]
    if ($Objects.Count -eq 0) { return @{ Objects = @(); Outcome = Get-Outcome -Failure $Failures[0]; Reason = $Reason } }
    @{ Objects = $Objects; Outcome = 'collected'; Reason = "$($Failures.Count) could not be read, first: $Reason" }
}

# Returns a second PowerShell in this process. It has the functions of this script, and nothing of the caller's session.
function Get-Worker {
    $State = [initialsessionstate]::CreateDefault()
    $State.LanguageMode = $ExecutionContext.SessionState.LanguageMode
    $State.ThreadOptions = 'ReuseThread'
    $Worker = [powershell]::Create($State)
    # A background thread that hangs does not keep the process from ending.
    $null = $Worker.AddScript('[Threading.Thread]::CurrentThread.IsBackground = $true').Invoke()
    $Worker.Commands.Clear()
    foreach ($Variable in Get-Variable -Name $SharedVariables) {
        $Worker.Runspace.SessionStateProxy.SetVariable($Variable.Name, $Variable.Value)
    }
    $null = $Worker.AddScript($OwnFunctions -join "`n").Invoke()
    $Worker
}

# A call into the cluster, the registry or a disk may ignore the request to stop, so a worker that is late is left behind.
function Get-AnswerOfWorker([hashtable] $Item) {
    if (-not $Current.Worker) { $Current.Worker = Get-Worker }
    $Worker = $Current.Worker
    $Worker.Commands.Clear()
    $Running = $Worker.AddCommand('Get-Answer').AddArgument($Item).BeginInvoke()
    $Watch = [Diagnostics.Stopwatch]::StartNew()
    try {
        # Short waits let Ctrl+C through.
        while ($Watch.Elapsed.TotalSeconds -lt $TimeLimit) {
            if ($Running.AsyncWaitHandle.WaitOne(50)) { return $Worker.EndInvoke($Running) }
        }
    } finally {
        if (-not $Running.IsCompleted) {
            # PowerShell would wait at its end for an open runspace, and for the thread of CloseAsync, but not for a task.
            $Close = [Delegate]::CreateDelegate([Action], $Worker.Runspace, 'Close')
            $Closing = [Threading.Tasks.Task]::Factory.StartNew($Close, [Threading.Tasks.TaskCreationOptions]::LongRunning)
            while ($Worker.Runspace.RunspaceStateInfo.State -eq 'Opened') { $null = $Closing.Wait(10) }
            $Current.Worker = $null
        }
    }
}

# The commands of Exchange exist only in the caller's session. They run there, and a timer stops them as Ctrl+C would.
function Get-AnswerOfShell([hashtable] $Item) {
    $Shell = [powershell]::Create([Management.Automation.RunspaceMode]::CurrentRunspace)
    $Finished = New-Object -TypeName Threading.ManualResetEvent -ArgumentList $false
    $StopWhenLate = {
        param($Shell, $Finished, [int] $Milliseconds)
        while (-not $Finished.WaitOne($Milliseconds)) { $Shell.Stop() }
    }
    if (-not $Current.Worker) { $Current.Worker = Get-Worker }
    $Timer = $Current.Worker
    $Timer.Commands.Clear()
    $Arguments = @{ Shell = $Shell; Finished = $Finished; Milliseconds = 1000 * $TimeLimit }
    $Running = $Timer.AddScript($StopWhenLate, $true).AddParameters($Arguments).BeginInvoke()
    try {
        $Shell.AddCommand('Get-Answer').AddArgument($Item).Invoke()
    } catch {
        if ($Shell.InvocationStateInfo.State -notlike 'Stop*') { throw }
    } finally {
        $null = $Finished.Set()
        $null = $Timer.EndInvoke($Running)
    }
}

function Get-AnswerInTime([hashtable] $Item) {
    $Answer = if ($Item['Shell']) { Get-AnswerOfShell -Item $Item } else { Get-AnswerOfWorker -Item $Item }
    if ($Answer) { $Answer } else { @{ Objects = @(); Outcome = 'timed-out'; Reason = "no answer within $TimeLimit seconds" } }
}

# Part 4. Run the commands and write the bundle.

$Destination = (Get-Item -LiteralPath $Destination).FullName
$Invariant = [Globalization.CultureInfo]::InvariantCulture
$When = (Get-Date).ToUniversalTime()
$Bundle = 'supportable-{0}-{1}' -f $ThisServer, $When.ToString('yyyyMMddTHHmmssZ', $Invariant)
$Folder = Join-Path -Path $Destination -ChildPath $Bundle
New-Item -ItemType Directory -Path (Join-Path -Path $Folder -ChildPath 'commands') | Out-Null

$Entries = @()
$Here = @{}
$Unknown = @()
foreach ($Probe in $Probes) {
    $Answer = Get-AnswerInTime -Item $Probe
    $Here[$Probe.Name] = @($Answer.Objects | Where-Object { $_ })
    if ($Answer.Reason) {
        $Unknown += $Probe.Name
        $Outcome = if ($Answer.Outcome -eq 'collected') { 'failed' } else { $Answer.Outcome }
        $Entries += Get-Entry -Name "commands/$($Probe.Name)" -How $Probe.Name -Outcome $Outcome -Reason $Answer.Reason
    }
}
$Here['Exchange'] = $Here['Exchange cmdlets'] -or $env:ExchangeInstallPath
if ($Here['Exchange'] -and -not $Here['Exchange cmdlets'] -and $Unknown -notcontains 'Exchange cmdlets') {
    $Items = @($Items | Where-Object { -not $_['Shell'] })
    $Reason = 'its edition, group and database copies need the Exchange Management Shell'
    $Remedy = 'Run collect.ps1 in the Exchange Management Shell.'
    $Entries += Get-Entry -Name 'commands/Exchange' -How 'Exchange' -Outcome 'failed' -Reason $Reason -Remedy $Remedy
}
if ($Here['Failover Clustering'] -and -not $Here['cluster cmdlets'] -and $Unknown -notcontains 'cluster cmdlets') {
    $Items = @($Items | Where-Object { $_['Needs'] -ne 'Failover Clustering' })
    $Reason = 'its nodes, quorum and resources need the cluster cmdlets'
    $Remedy = 'Add the cluster cmdlets with `Install-WindowsFeature RSAT-Clustering-PowerShell`, and collect again.'
    $Entries += Get-Entry -Name 'commands/Failover Clustering' -How 'Failover Clustering' -Outcome 'failed' -Reason $Reason -Remedy $Remedy
}
if (-not $Elevated) {
    $Entries += Get-Entry -Name 'commands/elevation' -How 'elevation' -Outcome 'not-permitted' -Reason 'the shell was not elevated'
}
$AsksDirectory = $Login -and $Here['domain membership']
if ($AsksDirectory -and -not $Here['directory cmdlets'] -and $Unknown -notcontains 'directory cmdlets') {
    $AsksDirectory = $false
    $Reason = 'the domain controllers and the witness server need its cmdlets: run Install-WindowsFeature RSAT-AD-PowerShell'
    $Entries += Get-Entry -Name 'commands/Active Directory' -How 'Active Directory' -Outcome 'not-here' -Reason $Reason
}
$Items = @($Items | Where-Object { $AsksDirectory -or -not $_['Directory'] } | Where-Object { $Login -or -not $_['Login'] })
foreach ($Product in 'Exchange', 'Failover Clustering', 'Multipath I/O', 'SQL Server', 'VMware Tools') {
    if (-not $Here[$Product] -and $Unknown -notcontains $Product) {
        $Entries += Get-Entry -Name "commands/$Product" -How $Product -Outcome 'not-here' -Reason "$Product not found"
    }
}

$Clustered = @($Here['SQL Server'] | Where-Object { $_.ClusterName -or $_.HADR_Enabled })
foreach ($Instance in @($Clustered | Where-Object { $Login })) {
    $Server = Get-SqlServerName -Instance $Instance
    foreach ($Query in @($Queries.Keys | Where-Object { $_ -ne 'replicas' -or $Instance.HADR_Enabled })) {
        $Items += @{ Name = "SqlServer-$($Instance.InstanceName)-$Query"; Form = 'csv'; How = "query for the $Query of $Server"
            Server = $Server; Query = $Queries[$Query]; Save = $SavedColumns; Get = { Get-SqlRow -Server $Item.Server -Query $Item.Query } }
    }
}
if ($Login -and $Clustered.Count -gt 0) {
    $Items += @{ Name = 'SqlServerDatabaseStorage'; Why = 'how databases and logs are stored, without their paths'
        Save = 'FileSystem', 'Compressed', 'Encrypted', 'ClusterName', 'IsClustered'; Instances = $Clustered; Get = {
        Get-SqlStorage -Instances $Item.Instances } }
}

$Runs = $Here['validation reports']
if ($Runs.Count -eq 0 -and $Unknown -notcontains 'validation reports') {
    $Items += @{ Name = 'validation'; How = 'validation reports'; Needs = 'Failover Clustering'; Get = { @() } }
}
for ($Number = 0; $Number -lt $Runs.Count; $Number++) {
    $Items += @{ Name = "validation-$($Number + 1)"; How = 'validation report'; Form = 'txt'; File = $Runs[$Number]; Get = {
        Get-ValidationSummary -File $Item.File } }
}

foreach ($Item in $Items) {
    if ($Item['Needs'] -and -not $Here[$Item['Needs']]) { continue }
    $Form = if ($Item['Form']) { $Item['Form'] } else { 'xml' }
    $Name = "commands/$($Item.Name).$Form"
    $How = if ($Item['How']) { $Item['How'] } else { ([string] $Item.Get).Trim() -replace '\s+', ' ' }
    $Watch = [Diagnostics.Stopwatch]::StartNew()
    Write-Host "collecting: $($Item.Name)"
    try {
        $Answer = Get-AnswerInTime -Item $Item
        $Result = @{ How = $How; Outcome = $Answer.Outcome; Reason = $Answer.Reason; Seconds = $Watch.Elapsed.TotalSeconds }
        if ($Answer.Outcome -ne 'collected') {
            if ($Item['Shell'] -and $Answer.Outcome -eq 'not-here') {
                # Exchange is installed, so its command is withheld from this shell.
                $Result.Outcome = 'failed'
                $Result.Remedy = 'Run collect.ps1 with an account whose Exchange roles include the missing commands.'
            }
            if ($Item['Optional'] -and $Answer.Outcome -ne 'timed-out') { $Result.Outcome = 'not-here' }
            $Entries += Get-Entry -Name $Name @Result
            continue
        }
        $Objects = $Answer.Objects
        if ($Objects.Count -eq 0) {
            # Record the empty result explicitly, because an empty file would look like a failure.
            $Objects = @([pscustomobject] @{ PSTypeName = 'Supportable.NoObjects'; Command = $Item.Name })
            $Form = 'xml'
            $Name = "commands/$($Item.Name).xml"
        }
        if ($Form -eq 'xml') {
            $File = Join-Path -Path $Folder -ChildPath $Name
            $Objects | Export-Clixml -LiteralPath $File -Depth 2
            $Text = [IO.File]::ReadAllText($File)
        } else {
            if ($Form -eq 'csv') { $Objects = @($Objects | ConvertTo-Csv -NoTypeInformation) }
            $Text = ($Objects -join "`r`n") + "`r`n"
        }
        $Taken = Export-WithoutSecrets -Text $Text -Name $Name
        $Entries += Get-Entry -Name $Name -Redacted $Taken @Result
    } catch {
        $Outcome = Get-Outcome -Failure $_
        $Entries += Get-Entry -Name $Name -How $How -Outcome $Outcome -Reason $_.Exception.Message -Seconds $Watch.Elapsed.TotalSeconds
    }
}
if ($Current.Worker) { $Current.Worker.Runspace.Dispose() }

$Manifest = [ordered] @{
    schema = 'supportable/collected/1'
    tool = 'supportable collect --windows'
    system = 'windows'
    host = $ThisServer
    node = $ThisServer
    when = $When.ToString('yyyy-MM-ddTHH:mm:ssZ', $Invariant)
    items = $Entries
}
[IO.File]::WriteAllText((Join-Path -Path $Folder -ChildPath 'MANIFEST.json'), (ConvertTo-Json -InputObject $Manifest -Depth 4))

# The zip file gets its final name only when it is complete.
$Zip = $Folder + '.zip'
Add-Type -AssemblyName System.IO.Compression.FileSystem
[IO.Compression.ZipFile]::CreateFromDirectory($Folder, $Zip + '.partial', [IO.Compression.CompressionLevel]::Optimal, $true)
Move-Item -LiteralPath ($Zip + '.partial') -Destination $Zip

Write-Host ''
Write-Host "bundle: $Zip (the folder next to it has the same contents)"
foreach ($Entry in $Entries) {
    if ($Entry.outcome -eq 'not-here' -and $Entry.reason -eq "$($Entry.how) not found") {
        Write-Host $Entry.reason
    } elseif ($Entry.reason -and $Elevated) {
        $State = if ($Entry.outcome -eq 'collected') { 'incomplete' } else { 'not collected' }
        Write-Host "${State}: $($Entry.how): $($Entry.reason)"
        if ($Entry['remedy']) { Write-Host "  $($Entry.remedy)" }
    }
}
if (-not $Elevated) { Write-Warning "This bundle is incomplete, because the shell was not elevated. $HowToElevate" }
if (-not $Login -and $Clustered.Count -gt 0) {
    Write-Host 'SQL Server was read from the registry only. For its replicas and its database files, run this again with -Login.'
}
if (-not $Login -and $Here['Exchange']) {
    Write-Host 'The domain controllers and the witness server were not looked up. For them, run this again with -Login.'
}
