#Requires -Version 3.0
# Collects this node's evidence with collect.ps1, and sends it to a supportable server.
#
# Save this script as report.ps1, and the output of `supportable collect --windows` as collect.ps1 in the same folder. As an administrator:
#
#   powershell.exe -NoProfile -File report.ps1 -Install
#
# That asks for the token, copies both scripts to Program Files\supportable, where only administrators and SYSTEM can read them, and
# registers a daily scheduled task. Without -Install it reports once, with the token in the file `token` beside it.
# It is tested under PowerShell 7 with mocks for the cmdlets. It was never run on Windows: try it on a test machine first.

param([switch] $Install)

Set-StrictMode -Version 2.0
$ErrorActionPreference = 'Stop'
$Address = '{address}'
$Login = $false
$Collector = Join-Path -Path $PSScriptRoot -ChildPath 'collect.ps1'
if (-not (Test-Path -LiteralPath $Collector)) {
    throw "$Collector is missing. Create it with: supportable collect --windows > collect.ps1"
}

if ($Install) {
    $Token = (New-Object -TypeName Net.NetworkCredential -ArgumentList '', (Read-Host -Prompt 'Token' -AsSecureString)).Password
    $Folder = (New-Item -ItemType Directory -Force -Path (Join-Path -Path $env:ProgramFiles -ChildPath 'supportable')).FullName
    # SYSTEM and Administrators by their SIDs, which are the same in every language.
    icacls.exe $Folder /inheritance:r /grant:r '*S-1-5-18:(OI)(CI)F' '*S-1-5-32-544:(OI)(CI)F' | Out-Null
    if ($LASTEXITCODE -ne 0) {
        throw "The permissions of $Folder could not be set, so the token was not saved."
    }
    $Script = Join-Path -Path $Folder -ChildPath 'report.ps1'
    if ($PSScriptRoot -ne $Folder) {
        Copy-Item -LiteralPath $Collector -Destination $Folder
        Copy-Item -LiteralPath $PSCommandPath -Destination $Script
    }
    Set-Content -LiteralPath (Join-Path -Path $Folder -ChildPath 'token') -Value $Token
    $Task = @{
        Action = New-ScheduledTaskAction -Execute 'powershell.exe' -Argument "-NoProfile -ExecutionPolicy Bypass -File `"$Script`""
        Trigger = New-ScheduledTaskTrigger -Daily -At '00:00' -RandomDelay (New-TimeSpan -Hours 4)
        Settings = New-ScheduledTaskSettingsSet -StartWhenAvailable -ExecutionTimeLimit (New-TimeSpan -Minutes 30)
    }
    Register-ScheduledTask -TaskName 'supportable report' -User 'NT AUTHORITY\SYSTEM' -RunLevel Highest -Force @Task | Out-Null
    Start-ScheduledTask -TaskName 'supportable report'
    Write-Host 'The scheduled task "supportable report" runs now, and then every day.'
    return
}

$Headers = @{ Authorization = 'Bearer ' + (Get-Content -LiteralPath (Join-Path -Path $PSScriptRoot -ChildPath 'token') -Raw).Trim() }
# Windows PowerShell may offer only older versions of TLS. 0 means that the system chooses.
if ([int] [Net.ServicePointManager]::SecurityProtocol -ne 0) {
    [Net.ServicePointManager]::SecurityProtocol = [Net.ServicePointManager]::SecurityProtocol -bor [Net.SecurityProtocolType]::Tls12
}
$Scratch = (New-Item -ItemType Directory -Path (Join-Path -Path $PSScriptRoot -ChildPath ([Guid]::NewGuid().ToString('N')))).FullName
try {
    & $Collector -Destination $Scratch -Login:$Login
    $Bundle = @(Get-ChildItem -LiteralPath $Scratch -Filter '*.zip')[0].FullName
    $Request = @{ Method = 'Post'; Uri = $Address; Headers = $Headers; InFile = $Bundle; ContentType = 'application/zip' }
    foreach ($Pause in 2, 10, 30, 60, 0) {
        try {
            $Receipt = Invoke-RestMethod @Request -MaximumRedirection 0 -TimeoutSec 120
            break
        } catch {
            $Reply = $_.Exception | Select-Object -ExpandProperty Response -ErrorAction SilentlyContinue
            if ($Pause -eq 0 -or ($Reply -and (408, 429, 502, 503, 504) -notcontains [int] $Reply.StatusCode)) {
                throw
            }
            Start-Sleep -Seconds $Pause
        }
    }
    Write-Host "Sent the evidence of $($Receipt.node) for the deployment $($Receipt.deployment): $($Receipt.result)."
} finally {
    Remove-Item -LiteralPath $Scratch -Recurse -Force
}
