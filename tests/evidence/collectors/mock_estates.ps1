# Runs the collector on designs whose nodes differ, and the commands to paste in an Exchange organisation with two groups.
param([string] $Collector, [string] $Folder)

. "$PSScriptRoot/mock_setup.ps1"

$Machine = @{ Maker = 'Dell Inc.'; Model = 'PowerEdge R750'; Disk = 'DELLBOSS VD'; Witness = 'File Share Witness' }

# Collects on N1, N2 and so on. Each of $Nodes has what differs on one of them.
function Invoke-Design([string] $Design, [hashtable] $Shared, [hashtable[]] $Nodes) {
    $Out = (New-Item -ItemType Directory -Path "$Folder/$Design").FullName
    $env:SystemRoot = $env:ProgramFiles = "$Folder/machines/$Design"
    Add-Filters
    if ($Shared['HasDatabase']) { $null = New-Item -Force -Path "$env:SystemRoot/Cluster/CLUSDB" }
    foreach ($Place in 1..$Nodes.Count) {
        $global:Case = $Machine + $Shared + $Nodes[$Place - 1]
        $env:COMPUTERNAME = "N$Place"
        & $Collector -Destination $Out -Login:(-not $Case['NoLogin']) *> "$Out/N$Place.log"
    }
}

$AlwaysOn = @{ 'MSSQL16.MSSQLSERVER\MSSQLServer\HADR' = @{ HADR_Enabled = 1 } }
$NetworkName = @{ 'MSSQL16.MSSQLSERVER\Cluster' = @{ ClusterName = 'FCI1' } }
$Replica = @{ Registry = Get-Registry $AlwaysOn }
$ReplicaOnInstance = @{ Registry = Get-Registry ($AlwaysOn + $NetworkName) }
$Unclustered = @{ Registry = Get-Registry @{} }
$Single = @{ Registry = Get-Registry @{} }
$Single.Registry[''] = @{ InstalledInstances = 'MSSQLSERVER' }
$OldInstance = @{ Registry = Get-Registry @{ 'MSSQL13.BACKUP\Cluster' = @{ ClusterName = 'FCI1' } } }

$Three = @{ Nodes = 'N1', 'N2', 'N3' }
$Group = @{ Types = @('SQL Server Availability Group') }
$Both = @{ Types = 'SQL Server', 'Physical Disk', 'SQL Server Availability Group' }
Invoke-Design 'instance-in-group' ($Three + $Both + @{ Replicas = 'FCI1', 'N3' }) $ReplicaOnInstance, $ReplicaOnInstance, $Replica
Invoke-Design 'instance-beside-group' ($Three + $Both) $Replica, $Replica, ($OldInstance + @{ NoLogin = $true })
Invoke-Design 'node-without-sql' ($Three + $Group) $Replica, $Replica, @{}
Invoke-Design 'node-without-replica' ($Three + $Group) $Replica, $Replica, $Unclustered
Invoke-Design 'node-down' ($Group + @{ Down = 'N2' }) $Replica

function Get-Program([string] $Name, [string] $Version) { @{ DisplayName = $Name; DisplayVersion = $Version; Publisher = 'Example' } }
$OfSetup = (Get-Program 'Microsoft SQL Server 2022 (64-bit)' ''), (Get-Program 'SQL Server 2022 Database Engine Services' '16.0.1000.6'),
    (Get-Program 'Microsoft SQL Server 2012 Native Client ' '11.4.7462.6'), (Get-Program 'Browser for SQL Server 2022' '16.0.1000.6')
$Current = $Replica + @{ Programs = $OfSetup }
Invoke-Design 'current-programs' $Group $Current, $Current
Invoke-Design 'ended-programs' $Group ($Current + @{ Programs32 = Get-Program 'Node.js' '16.20.2' }),
    ($Replica + @{ Programs = @{ Deleted = $true }, (Get-Program 'MySQL Server 5.7' '5.7.44') })

$Veritas = @{ Service = @{ Name = 'Had'; DisplayName = 'Veritas High Availability Engine'; Status = 'Running' }
    System = 'Microsoft Windows Server 2019 Datacenter', '10.0.17763' }
Invoke-Design 'veritas' $Veritas $Unclustered, $Unclustered

$OfWindows = 'EventLog', 'RpcSs' + (1..60) | ForEach-Object { @{ Name = "$_"; DisplayName = "$_"; Status = 'Running' } }
$Disabled = @{ Types = @(); Fault = 'service-disabled'
    Service = $OfWindows + @{ Name = 'ClusSvc'; DisplayName = 'Cluster Service'; Status = 'Stopped'; StartType = 'Disabled' } }
Invoke-Design 'no-cluster-yet' $Disabled $Single
Invoke-Design 'disabled-member' ($Disabled + @{ HasDatabase = $true }) $Single

function Get-Instance([string] $Name, [string] $Id, [string] $Level, [string] $Edition) {
    @{ '' = @{ InstalledInstances = $Name }; 'Instance Names\SQL' = @{ $Name = $Id }; "$Id\Setup" = @{ PatchLevel = $Level; Edition = $Edition } }
}
$WithService = @{ Types = @(); Fault = 'service-disabled'; NoLogin = $true
    Service = $Disabled.Service + @{ Name = 'MSSQL$APP'; DisplayName = 'SQL Server (APP)'; Status = 'Running' } }
Invoke-Design '32-bit-instance' $WithService ($Single + @{ Registry32 = Get-Instance 'APP' 'MSSQL12.APP' '12.3.6024.0' 'Standard Edition' })
Invoke-Design 'express' $WithService @{ Registry = Get-Instance 'APP' 'MSSQL15.APP' '15.0.2000.5' 'Express Edition' }
Invoke-Design 'hidden-registry' $WithService @{}
try { Invoke-Design '32-bit-shell' @{ Fault = '32-bit-shell' } @{} } catch { "$_" > "$Folder/32-bit-shell/refusal.txt" }

Add-Exchange
$global:Case = $Machine + @{ WitnessServer = 'n2.example.org' }
foreach ($env:COMPUTERNAME in 'N1', 'X1', 'LONE') {
    $Terminal = foreach ($Line in Get-Content -Path "$Folder/commands.txt") {
        "[PS] C:\>$Line"
        & ([scriptblock]::Create($Line)) | Out-String -Width 200
    }
    $Terminal > "$Folder/$env:COMPUTERNAME.txt"
}
Remove-Item -Path Function:Get-DatabaseAvailabilityGroup
Invoke-Design 'command-withheld' @{ Types = @() } @{}, @{}
