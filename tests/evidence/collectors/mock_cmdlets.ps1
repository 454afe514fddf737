# Global functions that stand in for the cmdlets on the node that $Case describes. They return objects with the real type names and a few
# of the real properties (Microsoft's pages of the cmdlets; the stubs of dsccommunity/FailoverClusterDsc). test_windows_run.py names
# further sources.

# A local call cannot be stopped. The remote calls of the Exchange Management Shell can.
function global:Wait-IfHanging {
    if (-not $Hang.Now) { return }
    if ([Environment]::CurrentManagedThreadId -eq $Hang.ShellThread) { Start-Sleep -Seconds 3600 } else { [Threading.Thread]::Sleep(-1) }
}

function global:New-Typed([string] $Type, [System.Collections.IDictionary] $Properties) {
    Wait-IfHanging
    $Made = [pscustomobject] $Properties
    if ($Properties.Contains('Name')) { $Made | Add-Member -MemberType ScriptMethod -Name ToString -Value { $this.Name } -Force }
    $Made.PSTypeNames.Insert(0, $Type)
    $Made
}
function global:New-OfCluster([string] $Type, [System.Collections.IDictionary] $Properties) {
    if (Test-Fault 'not-elevated') { throw 'Sie verfuegen nicht ueber die noetigen Rechte.' }
    if (Test-Fault 'service-disabled') { throw 'The cluster service is not running.' }
    New-Typed "Microsoft.FailoverClusters.PowerShell.$Type" $Properties
}
function global:New-Cim([string] $Class, [System.Collections.IDictionary] $Properties) {
    New-Typed "Microsoft.Management.Infrastructure.CimInstance#$Class" $Properties
}

function global:Test-Fault([string] $Name) { $Case['Fault'] -contains $Name }
# Only the active node sees a shared disk.
function global:Test-Active { -not $Case['Shared'] -or $env:COMPUTERNAME -eq 'N2' }

$global:DiskGuid = '{00000000-0000-4000-8000-000000000001}'
function global:Get-CimInstance {
    [CmdletBinding()] param([string] $ClassName, [string] $Namespace = 'root/cimv2', [string] $Filter, [string] $ComputerName)
    Wait-IfHanging
    if ($ComputerName -or $ClassName -eq 'Win32_PingStatus') { $null = $Logins.Add('another server') }
    if ($ComputerName -and (Test-Fault 'outage')) { throw [UnauthorizedAccessException] 'Access is denied.' }
    if ($ClassName -eq 'Win32_SystemDriver') { return Get-MockDriver }
    if ($ClassName -eq 'Win32_PnPEntity') {
        return @(@{ Service = 'nic'; PNPDeviceID = 'PCI\SERIAL-6' }, @{ Service = 'AcmeMon'; PNPDeviceID = 'ROOT\SYSTEM\0001' },
            @{ Service = $null; PNPDeviceID = 'HTREE\ROOT\0' }) | ForEach-Object { New-Cim "$Namespace/$ClassName" $_ }
    }
    $Properties = switch ($ClassName) {
        Win32_OperatingSystem {
            $Caption, $Version = $Case['System'] ?? ('Microsoft Windows Server 2022 Datacenter', '10.0.20348')
            [ordered] @{ CSName = $env:COMPUTERNAME; Caption = $Caption; Version = $Version
                BuildNumber = $Version.Split('.')[2]; ProductType = [uint32] 3; OperatingSystemSKU = [uint32] ($Case['Sku'] ?? 8)
                OSArchitecture = '64-bit'; ServicePackMajorVersion = [uint16] 0; RegisteredUser = 'hunter2'; SerialNumber = 'SERIAL-1' }
        }
        Win32_ComputerSystem {
            [ordered] @{ Name = $env:COMPUTERNAME; Manufacturer = $Case.Maker; Model = $Case.Model; Domain = 'example.org'
                PartOfDomain = $true; DomainRole = [uint16] 3; HypervisorPresent = $true; NumberOfLogicalProcessors = [uint32] 8
                TotalPhysicalMemory = [uint64] (128GB - 1MB); AutomaticManagedPagefile = $false; UserName = 'hunter2' }
        }
        Win32_SystemEnclosure { @{ SMBIOSAssetTag = $Case['Tag'] ?? 'ASSET-1'; SerialNumber = 'SERIAL-2' } }
        Win32_PageFileSetting { @{ InitialSize = [uint32] 32768; MaximumSize = [uint32] 32768 } }
        Win32_DeviceGuard { @{ SecurityServicesRunning = [uint32[]] @(0) } }
        Win32_DiskPartition {
            @{ DiskIndex = 0; Type = 'GPT: System' }
            @{ DiskIndex = 2; Type = (Test-Fault 'dynamic-disk') ? 'Logical Disk Manager' : 'Installable File System' }
        }
        Win32_DiskDrive { @{ Index = [uint32] 0; Signature = $null }, @{ Index = [uint32] 2; Signature = [uint32] 12343 } }
        Win32_Service { @('LanmanServer') + @($ComputerName -eq 'pc1' ? 'Dfs' : @()) | ForEach-Object { @{ Name = $_ } } }
        Win32_DfsNode { @{ Name = '\\PC1\hunter2'; Root = $true }, @{ Name = '\\PC1\Witness'; Root = $true } }
        Win32_PingStatus {
            if (Test-Fault 'outage') { @{ StatusCode = [uint32] 11010; ResponseTime = $null }; break }
            @{ StatusCode = [uint32] 0; ResponseTime = [uint32] ((Test-Fault 'distant-member') ? 620 : 0) }
        }
        Win32_Volume {
            @{ Name = 'C:\'; DeviceID = '\\?\Volume{1}\'; FileSystem = 'NTFS' }
            @{ Name = 'C:\Exchange\'; DeviceID = '\\?\Volume{2}\'; FileSystem = $Case['Faulty'] ? 'ReFS' : 'NTFS' }
            if (Test-Active) { @{ Name = 'D:\'; DeviceID = '\\?\Volume{3}\'; FileSystem = (Test-Fault 'fat') ? 'FAT32' : 'NTFS' } }
        }
        CIM_LogicalFile {
            if (Test-Fault 'outage') { return Write-Error 'Timed out' }
            if ($Filter -notmatch '^Name = "[CD]:(\\\\[^\\]+)+"$') { throw 'Invalid query' }
            @{ Compressed = $Case['Faulty'] -and $Filter -notlike '*log*'; Encrypted = $Case['Faulty'] -and $Filter -like '*log*' }
        }
        MSFT_DedupVolume { @{ VolumeId = '\\?\Volume{3}\'; Volume = 'D:'; Enabled = [bool] $Case['Faulty'] } }
        MSCluster_Resource {
            if ($Filter -like '*Physical Disk*') {
                if ($Case.Types -notcontains 'Physical Disk') { return }
                @{ Name = 'Cluster Disk 1'; PrivateProperties = [pscustomobject] @{ DiskSignature = [uint32] 0; DiskIdGuid = $DiskGuid } }
                if (Test-Fault 'dynamic-disk') {
                    @{ Name = 'Cluster Disk 2'; PrivateProperties = [pscustomobject] @{ DiskSignature = [uint32] 12343; DiskIdGuid = '' } }
                }
                break
            }
            @{ Name = 'Old witness'; PrivateProperties = [pscustomobject] @{ SharePath = '\\example.org\old' } }
            @{ Name = 'File Share Witness'; PrivateProperties = [pscustomobject] @{ SharePath = $Case['Share'] ?? '\\fs1.example.org\hunter2' } }
        }
    }
    $Properties | ForEach-Object { New-Cim "$Namespace/$ClassName" $_ }
}
# A stock node has drivers of Microsoft, of its hardware and of its guest tools.
$global:Companies = @{ 'ACPI.sys' = 'Microsoft Corporation'; 'nic.sys' = 'Example Adapters'; 'vmmemctl.sys' = 'VMware, Inc.'
    'unused.sys' = 'Example Controllers'; 'AcmeMon.sys' = 'Acme Ltd' }
function global:Get-MockDriver {
    foreach ($Name in @('ACPI', 'nic', 'vmmemctl', 'unused', 'NoFile') + @($Case['Agents'] ? ('AcmeMon', 'CSAgent') : @()) + @((Test-Fault 'unsigned-driver') ? 'PowerPath' : @())) {
        $Path = $Name -eq 'NoFile' ? $null : $Name -eq 'AcmeMon' ? "\??\C:\Users\hunter2\$Name.sys" : "C:\Windows\system32\drivers\$Name.sys"
        New-Cim 'root/cimv2/Win32_SystemDriver' ([ordered] @{ DisplayName = "$Name driver"; Name = $Name
            State = $Name -eq 'unused' ? 'Stopped' : 'Running'; Status = 'OK'; Started = $Name -ne 'unused'; PathName = $Path })
    }
}
function global:Get-Item {
    [CmdletBinding()] param([string] $LiteralPath)
    if ($LiteralPath -notlike '*.sys') { return Microsoft.PowerShell.Management\Get-Item @PSBoundParameters }
    [pscustomobject] @{ VersionInfo = [pscustomobject] @{ CompanyName = $Companies[$LiteralPath.Split('\')[-1]] } }
}
function global:Get-AuthenticodeSignature([string] $LiteralPath) {
    $Status, $Type = $LiteralPath -like '*PowerPath*' ? ('NotSigned', 'None') : ('Valid', 'Catalog')
    New-Typed 'System.Management.Automation.Signature' @{ Status = $Status; SignatureType = $Type; Path = $LiteralPath }
}
function global:Get-Process([string] $Name, [switch] $Module) {
    Wait-IfHanging
    [pscustomobject] @{ FileName = 'C:\Program Files\Microsoft SQL Server\MSSQL\Binn\sqlservr.exe'; Company = 'Microsoft Corporation' }
    [pscustomobject] @{ FileName = 'C:\Windows\SYSTEM32\ODBC32.dll'; Company = $null }
    if ($Case['Agents']) { [pscustomobject] @{ FileName = 'C:\Windows\System32\umppc18110.dll'; Company = 'CrowdStrike, Inc.' } }
}
function global:Get-ItemProperty {
    [CmdletBinding()] param([string] $LiteralPath, [string] $Name)
    Wait-IfHanging
    if ($LiteralPath -like '*Windows NT\CurrentVersion') { return [pscustomobject] @{ InstallationType = 'Server'; UBR = $Case['UBR'] ?? 3091 } }
    if ($LiteralPath -like '*\NDP\v4\Full') { return [pscustomobject] @{ Release = $Case['Faulty'] ? 461814 : 533325; PSChildName = 'Full' } }
    if ($LiteralPath -like '*\PowerShellEngine') { return [pscustomobject] @{ PowerShellVersion = '5.1.20348.1'; PSChildName = 'PowerShellEngine' } }
    $View = $LiteralPath -like 'HKLM:\SOFTWARE\Wow6432Node\*' ? 'Registry32' : 'Registry'
    $Values = ($Case[$View] ?? @{})[$LiteralPath -replace '^HKLM:\\SOFTWARE\\(Wow6432Node\\)?Microsoft\\Microsoft SQL Server\\']
    if ($Values -and $Values.Contains($Name)) { [pscustomobject] $Values }
}
# Every node has a program, a key without values, and one whose values have odd types.
function global:Get-ChildItem {
    [CmdletBinding()] param([string] $Path, [string] $LiteralPath, [string] $Filter)
    if ($LiteralPath -notlike 'HKLM:*\Uninstall') { return Microsoft.PowerShell.Management\Get-ChildItem @PSBoundParameters }
    Wait-IfHanging
    $Usual = @{ DisplayName = 'Example Agent'; DisplayVersion = '1.2'; Publisher = 'Example'; RegOwner = 'hunter2' }, @{},
        @{ DisplayName = "Example Tool`0hunter2"; DisplayVersion = 7; Publisher = 'Example', 'Tools' }
    $Keys = $LiteralPath -like '*\Wow6432Node\*' ? $Case['Programs32'] : $Usual + $Case['Programs']
    foreach ($Values in $Keys | Where-Object { $null -ne $_ }) {
        [pscustomobject] @{ Values = $Values } | Add-Member -PassThru -MemberType ScriptMethod -Name GetValue -Value {
            if ($this.Values['Deleted']) { throw [IO.IOException] 'The key has been marked for deletion.' }
            $this.Values[$args[0]]
        }
    }
}
function global:Get-Service([string] $Name = '*') {
    if ($Case['Service']) {
        return $Case.Service | Where-Object { $_.Name -like $Name } | ForEach-Object { New-Typed 'System.ServiceProcess.ServiceController' $_ }
    }
    if (Test-Fault 'forefront-on-veritas') {
        return @{ Name = 'FSCController'; DisplayName = 'FSCController' }, @{ Name = 'Had'; DisplayName = 'Veritas High Availability Engine' } |
            Where-Object { $_.Name -like $Name } |
            ForEach-Object { New-Typed 'System.ServiceProcess.ServiceController' ($_ + @{ Status = 'Running' }) }
    }
    New-Typed 'System.ServiceProcess.ServiceController' @{ Name = 'ClusSvc'; ServiceName = 'ClusSvc'; DisplayName = 'Cluster Service'
        Status = 'Running'; MachineName = '.'; ServicesDependedOn = @(); DependentServices = @() }
    if ($Case['Agents']) {
        New-Typed 'System.ServiceProcess.ServiceController' @{ Name = 'VeeamEndpointBackupSvc'; DisplayName = 'Backup'; Status = 'Stopped'
            UserName = 'hunter2'; BinaryPathName = 'agent.exe hunter2' }
    }
}
function global:Get-WindowsFeature {
    New-Typed 'Microsoft.Windows.ServerManager.Commands.Feature' @{ Name = 'Failover-Clustering'; InstallState = 'Installed' }
    New-Typed 'Microsoft.Windows.ServerManager.Commands.Feature' @{ Name = 'Multipath-IO'; InstallState = $Case['Agents'] -or (Test-Fault 'multipath') ? 'Installed' : 'Available' }
}
function global:Get-DedupVolume {}
function global:Get-ADForest {
    New-Typed 'Microsoft.ActiveDirectory.Management.ADForest' @{ ForestMode = 'Windows2016Forest'; Domains = 'example.org', 'eu.example.org' }
}
function global:Get-ADDomainController([string] $Identity, [string] $Filter, [string] $Server, [switch] $Discover, [switch] $Writable) {
    $null = $Logins.Add('directory')
    $Type = 'Microsoft.ActiveDirectory.Management.ADDomainController'
    if ($Writable -and ((Test-Fault 'outage') -or (Test-Fault 'read-only-controller'))) { throw 'No domain controller was found.' }
    if ($Discover) { return New-Typed $Type @{ HostName = @('hunter2.example.org') } }
    if ($Identity) { return New-Typed $Type @{ IsReadOnly = Test-Fault 'read-only-controller' } }
    $Release = $Server -notlike 'eu.*' ? '2022' : (Test-Fault 'new-controller') ? '2025' : $Case['Faulty'] ? '2008 R2' : '2019'
    New-Typed $Type @{ Name = 'hunter2'; OperatingSystem = "Windows Server $Release Standard"; IsReadOnly = $false }
    New-Typed $Type @{ Name = 'hunter2'; OperatingSystem = 'Windows Server 2016 Standard'; IsReadOnly = $true }
}
function global:Get-ADComputer([string] $LDAPFilter, [string] $Server, [string[]] $Properties) {
    $null = $Logins.Add('directory')
    $System = @{ '(DNSHostName=fs1.example.org)' = 'Windows Server 2022 Standard'; '(Name=pc1)' = 'Windows 10 Pro' }[$LDAPFilter]
    if ($System) { New-Typed 'Microsoft.ActiveDirectory.Management.ADComputer' @{ OperatingSystem = $System } }
}

function global:Get-Cluster {
    New-OfCluster Cluster ([ordered] @{ Name = 'C1'; Domain = 'example.org'; ClusterFunctionalLevel = [uint32] 11
        AdministrativeAccessPoint = 'ActiveDirectoryAndDns'; S2DEnabled = [uint32] [bool] $Case['Pool']; Description = 'CREDENTIAL=hunter2' })
}
function global:Get-ClusterNode {
    foreach ($Name in $Case['Nodes'] ?? ('N1', 'N2')) {
        New-OfCluster ClusterNode ([ordered] @{ Name = $Name; State = $Case['Down'] -eq $Name ? 'Down' : 'Up'; NodeWeight = [uint32] 1 })
    }
}
function global:Get-ClusterGroup {
    'Cluster Group', 'Role' | ForEach-Object { New-OfCluster ClusterGroup @{ Name = $_; AutoFailbackType = [uint32] 0 } }
}
function global:Get-ClusterResource {
    foreach ($Type in @($Case.Witness, 'Network Name') + $Case.Types) {
        $Group = (Get-ClusterGroup)[[int] ($Type -in $Case.Types)]
        New-OfCluster ClusterResource ([ordered] @{ Name = $Type; State = 'Online'; OwnerGroup = $Group
            ResourceType = New-OfCluster ClusterResourceType @{ Name = $Type } })
    }
}
function global:Get-ClusterQuorum {
    New-OfCluster ClusterQuorumSettings ([ordered] @{ Cluster = Get-Cluster; QuorumResource = (Get-ClusterResource)[0]; QuorumType = 'Majority' })
}
function global:Get-ClusterNetwork {
    if ($Case['Troubled']) { throw [UnauthorizedAccessException] 'Access is denied for admin@example.org' }
    New-OfCluster ClusterNetwork @{ Name = 'Cluster Network 1'; State = 'Up'; Address = '192.0.2.0'; Role = 'ClusterAndClient' }
}
function global:Get-ClusterSharedVolume {
    Wait-IfHanging
    if ($Case['Troubled']) { Write-Error 'The cluster service is not running.' }
    if ($Case['Pool']) { New-OfCluster ClusterSharedVolume ([ordered] @{ Name = 'Volume 1'; State = 'Online'; SharedVolumeInfo = @('C:\V1') }) }
}
function global:Get-Disk {
    $Class = 'ROOT/Microsoft/Windows/Storage/MSFT_Disk'
    $Disk = @{ BusType = 'SAS'; Signature = $null; SerialNumber = 'SERIAL-3'; LogicalSectorSize = [uint32] 512
        PhysicalSectorSize = [uint32] ((Test-Fault 'distant-member') ? 4096 : 512) }
    New-Cim $Class ($Disk + @{ Number = 0; Guid = $null; FriendlyName = $Case.Disk; IsBoot = $true; IsClustered = $false })
    New-Cim $Class ($Disk + @{ Number = 1; Guid = $DiskGuid; FriendlyName = $Case['Shared'] ?? $Case.Disk; IsBoot = $false
        IsClustered = [bool] $Case['Shared'] })
}
function global:Get-Partition {
    $Class = 'ROOT/Microsoft/Windows/Storage/MSFT_Partition'
    New-Cim $Class @{ DiskNumber = 0; AccessPaths = $null }
    New-Cim $Class @{ DiskNumber = 0; AccessPaths = 'C:\', '\\?\Volume{1}\' }
    $Paths = @('D:\', '\\?\Volume{3}\') + @((Test-Fault 'mount-point') ? 'E:\hunter2\' : @())
    if (Test-Active) { New-Cim $Class @{ DiskNumber = 1; AccessPaths = $Paths } }
}
function global:Get-StoragePool {
    $Class = 'ROOT/Microsoft/Windows/Storage/MSFT_StoragePool'
    New-Cim $Class ([ordered] @{ FriendlyName = 'Primordial'; IsPrimordial = $true; IsClustered = $true })
    if ($Case['Pool']) { New-Cim $Class ([ordered] @{ FriendlyName = 'S2D on C1'; IsPrimordial = $false; IsClustered = $true }) }
}
function global:Get-PhysicalDisk {
    process {
        foreach ($Bus in 'NVMe', 'SAS') {
            New-Cim 'ROOT/Microsoft/Windows/Storage/MSFT_PhysicalDisk' @{
                FriendlyName = 'Drive'; BusType = $Bus; MediaType = 'SSD'; CannotPoolReason = 'In a Pool'; SerialNumber = 'SERIAL-4' }
        }
    }
}

# No connection is opened: the adapter is a mock, too.
function global:New-Object([string] $TypeName, [object[]] $ArgumentList) {
    if ($TypeName -notlike '*SqlDataAdapter') { return , (Microsoft.PowerShell.Utility\New-Object @PSBoundParameters) }
    Wait-IfHanging
    $null = $Logins.Add($ArgumentList[1])
    [pscustomobject] @{ Query = $ArgumentList[0]; SelectCommand = @{ CommandTimeout = 0 } } | Add-Member -PassThru -MemberType ScriptMethod -Name Fill -Value {
        param($Table)
        $Rows = if ($this.Query -like '*sys.availability_replicas*') {
            ($Case['Replicas'] ?? ('N1', 'N2')) | ForEach-Object { [ordered] @{ ag_name = 'AG1'; replica_server_name = $_
                availability_mode_desc = 'SYNCHRONOUS_COMMIT'; name = 'AG1'; basic_features = $false; is_distributed = $false
                is_contained = [bool] $Case['Faulty']; group_id = 'SERIAL-7' } }
        } elseif ($this.Query -like '*sys.master_files*') {
            'D:\hunter2.mdf', 'D:\hunter2_log.ldf' | ForEach-Object { [ordered] @{ physical_name = $_ } }
        } else {
            [ordered] @{ ProductVersion = $Case.Registry['MSSQL16.MSSQLSERVER\Setup'].PatchLevel; ProductLevel = 'RTM'; ProductUpdateLevel = 'CU14'
                Edition = "$($Case.Registry['MSSQL16.MSSQLSERVER\Setup'].Edition) (64-bit)"; ComputerNamePhysicalNetBIOS = $env:COMPUTERNAME }
        }
        @($Rows)[0].Keys | ForEach-Object { $null = $Table.Columns.Add($_) }
        @($Rows) | ForEach-Object { $null = $Table.Rows.Add([object[]] @($_.Values)) }
        @($Rows).Count
    }
}

function global:Get-Command {
    [CmdletBinding()] param([string] $Name)
    Wait-IfHanging
    if ($Name -ne 'ExSetup.exe') { return Microsoft.PowerShell.Management\Get-Item -Path "Function:$Name" -ErrorAction Ignore }
    $Build = $Case['Exchange2016'] ? '15.01.2507.006' : '15.02.2562.017'
    $Version = New-Typed 'System.Diagnostics.FileVersionInfo' @{ FileVersion = $Build; OriginalFilename = 'ExSetup.exe' }
    [pscustomobject] @{ FileVersionInfo = $Version }
}
function global:Test-Path([string] $LiteralPath, [string] $PathType) {
    if ($LiteralPath -like 'HKLM:*\Uninstall') { return $true }
    if ($LiteralPath.StartsWith($env:SystemRoot)) { Wait-IfHanging }
    Microsoft.PowerShell.Management\Test-Path @PSBoundParameters
}

if ($Case['Without']) { Remove-Item -Path $Case.Without }
