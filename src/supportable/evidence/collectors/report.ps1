#Requires -Version 3.0
# Collects this node's evidence with collect.ps1, and sends it to a supportable server.
#
# Save this script as report.ps1, and the output of `supportable collect --windows` as collect.ps1 in the same folder. As an administrator:
#
#   powershell.exe -NoProfile -File report.ps1 -Install [-TokenFile FILE] [-Proxy URL]
#
# That copies both scripts and the token to Program Files\supportable, where only administrators and SYSTEM can read them, and registers
# a daily scheduled task. It waits for the first report, and fails if that fails. Each run leaves its output in last-run.log there.
# It asks for the token only if there is neither -TokenFile nor the variable SUPPORTABLE_TOKEN.
# Without -Install it reports once, with the token in the file `token` beside it. An enrolment token there is replaced by the node's own.
# It is tested under PowerShell 7 with mocks for the cmdlets. It was never run on Windows: try it on a test machine first.

param([switch] $Install, [string] $TokenFile, [Uri] $Proxy)

Set-StrictMode -Version 2.0
$ErrorActionPreference = 'Stop'
$Reports = '{reports}'
$Enrolments = '{enrolments}'
$Enrols = '{prefix}*'
$Login = $false
$Collector = Join-Path -Path $PSScriptRoot -ChildPath 'collect.ps1'
if (-not (Test-Path -LiteralPath $Collector)) {
    throw "$Collector is missing. Create it with: supportable collect --windows > collect.ps1"
}

$TaskName = 'supportable report'

# Starts the task and returns its result code. The task has its own account, proxy and certificates, so only its run shows that it works.
function Invoke-FirstReport {
    $Before = (Get-ScheduledTaskInfo -TaskName $TaskName).LastRunTime
    $WasRunning = $false
    Start-ScheduledTask -TaskName $TaskName
    # A little longer than the task's own time limit.
    foreach ($Attempt in 1..960) {
        Start-Sleep -Seconds 2
        $HasStarted = $WasRunning -or (Get-ScheduledTaskInfo -TaskName $TaskName).LastRunTime -ne $Before
        $State = (Get-ScheduledTask -TaskName $TaskName).State
        if ($HasStarted -and $State -eq 'Ready') {
            return (Get-ScheduledTaskInfo -TaskName $TaskName).LastTaskResult
        }
        $WasRunning = $WasRunning -or $State -eq 'Running'
    }
    throw "The task '$TaskName' is installed, but its first run did not end within 32 minutes. See its history in Task Scheduler."
}

if ($Install) {
    if ($TokenFile) {
        $Token = "$(Get-Content -LiteralPath $TokenFile -Raw)".Trim()
    } elseif ($env:SUPPORTABLE_TOKEN) {
        $Token = $env:SUPPORTABLE_TOKEN.Trim()
    } else {
        $Token = (New-Object -TypeName Net.NetworkCredential -ArgumentList '', (Read-Host -Prompt 'Token' -AsSecureString)).Password.Trim()
    }
    if ($Token -cnotmatch '^sup_[A-Za-z0-9_-]+$') {
        throw 'That is not a token: a token is one word that begins with sup_. Nothing was installed.'
    }
    if ($Proxy -and (-not $Proxy.IsAbsoluteUri -or $Proxy.UserInfo -or $Proxy.Scheme -notlike 'http*')) {
        throw 'Give -Proxy as a URL without a user name, such as http://proxy.example.com:3128. Nothing was installed.'
    }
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
    $Saved = Join-Path -Path $Folder -ChildPath 'token'
    # A node that has enrolled keeps its own token.
    if ($Token -cnotlike $Enrols -or -not (Test-Path -LiteralPath $Saved) -or "$(Get-Content -LiteralPath $Saved -Raw)" -clike $Enrols) {
        Set-Content -LiteralPath $Saved -Value $Token
    }
    $Arguments = "-NoProfile -NonInteractive -ExecutionPolicy Bypass -File `"$Script`""
    if ($Proxy) {
        $Arguments += " -Proxy $($Proxy.AbsoluteUri)"
    }
    $Task = @{
        Action = New-ScheduledTaskAction -Execute 'powershell.exe' -Argument $Arguments
        Trigger = New-ScheduledTaskTrigger -Daily -At '00:00' -RandomDelay (New-TimeSpan -Hours 4)
        Settings = New-ScheduledTaskSettingsSet -StartWhenAvailable -ExecutionTimeLimit (New-TimeSpan -Minutes 30)
    }
    Register-ScheduledTask -TaskName $TaskName -User 'NT AUTHORITY\SYSTEM' -RunLevel Highest -Force @Task | Out-Null
    $Log = Join-Path -Path $Folder -ChildPath 'last-run.log'
    Set-Content -LiteralPath $Log -Value 'The script did not start. Check that the execution policy allows it.' -Encoding UTF8
    Write-Host 'Waiting for the first report...'
    $Code = Invoke-FirstReport
    $LastLine = Get-Content -LiteralPath $Log | Select-Object -Last 1
    if ($Code -ne 0) {
        throw "The task is installed, but its first report failed (code $Code). $LastLine See $Log, correct the cause and install again."
    }
    Write-Host $LastLine
    Write-Host "The scheduled task '$TaskName' now reports every day. The output of its last run is in $Log."
    return
}

function Send-Report {
    $Saved = Join-Path -Path $PSScriptRoot -ChildPath 'token'
    $Token = (Get-Content -LiteralPath $Saved -Raw).Trim()
    $Headers = @{ Authorization = "Bearer $Token" }
    $Address = if ($Token -clike $Enrols) { $Enrolments } else { $Reports }
    # Windows PowerShell may offer only older versions of TLS. 0 means that the system chooses.
    if ([int] [Net.ServicePointManager]::SecurityProtocol -ne 0) {
        [Net.ServicePointManager]::SecurityProtocol = [Net.ServicePointManager]::SecurityProtocol -bor [Net.SecurityProtocolType]::Tls12
    }
    $Scratch = (New-Item -ItemType Directory -Path (Join-Path -Path $PSScriptRoot -ChildPath ([Guid]::NewGuid().ToString('N')))).FullName
    try {
        & $Collector -Destination $Scratch -Login:$Login
        $Bundle = @(Get-ChildItem -LiteralPath $Scratch -Filter '*.zip')[0].FullName
        $Request = @{ Method = 'Post'; Uri = $Address; Headers = $Headers; InFile = $Bundle; ContentType = 'application/zip' }
        if ($Proxy) {
            $Request.Proxy = $Proxy
        }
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
        if ($Token -clike $Enrols) {
            Set-Content -LiteralPath $Saved -Value $Receipt.token
        }
        ConvertTo-Printable "Sent the evidence of $($Receipt.node) for the deployment $($Receipt.deployment): $($Receipt.result)."
    } finally {
        Remove-Item -LiteralPath $Scratch -Recurse -Force
    }
}

# Returns text as one line, without the characters that could control a terminal or turn the text around.
function ConvertTo-Printable([string] $Text) {
    ($Text -replace '[\s\p{Cc}\u061C\u200E\u200F\u202A-\u202E\u2066-\u2069]+', ' ').Trim()
}

# Returns the server's own explanation from the body of its reply. That of a proxy need not be JSON.
function Get-Explanation([string] $Body) {
    try {
        $Problem = ConvertFrom-Json -InputObject $Body
        if ($Problem.hint) { "$($Problem.detail); $($Problem.hint)" } else { "$($Problem.detail)" }
    } catch {
        $Body
    }
}

$Log = Join-Path -Path $PSScriptRoot -ChildPath 'last-run.log'
Set-Content -LiteralPath $Log -Value "Started at $((Get-Date).ToString('s'))." -Encoding UTF8
try {
    Send-Report *>&1 | ForEach-Object {
        Add-Content -LiteralPath $Log -Value "$_" -Encoding UTF8
        Write-Host "$_"
    }
} catch {
    $Reason = ConvertTo-Printable "$($_.Exception.Message) $(Get-Explanation "$($_.ErrorDetails)")"
    Add-Content -LiteralPath $Log -Value "Failed: $Reason" -Encoding UTF8
    throw $Reason
}
