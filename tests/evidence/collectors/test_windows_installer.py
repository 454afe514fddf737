"""The Windows installer waits for its first report. PowerShell 7 runs it, with mocks for the task scheduler, the collector and the server.

The task's states follow Get-ScheduledTask.md in MicrosoftDocs/windows-powershell-docs. `LastRunTime` and `LastTaskResult` follow
TaskSchd/registeredtask.md in MicrosoftDocs/win32; Get-SimpleSchTasks.ps1 in brianary/scripts reads both from `Get-ScheduledTaskInfo`.
"""

import json
import os
import subprocess

import pytest

from mail_server import WebhookReceiver, status
from prerequisites import program

pytestmark = pytest.mark.system("needs PowerShell")

# The task is still `Ready` when it is first looked at, and runs while the installer sleeps for the third time.
MOCKS = """
function icacls.exe { $global:LASTEXITCODE = 0 }
function New-ScheduledTaskAction {}; function New-ScheduledTaskTrigger {}; function New-ScheduledTaskSettingsSet {}
function Register-ScheduledTask {}
$global:Info = @{ LastRunTime = 0; LastTaskResult = 0 }
function Start-ScheduledTask { $global:Sleeps = 0 }
function Get-ScheduledTaskInfo { $Info }
function Get-ScheduledTask { @{ State = $Sleeps -eq 2 -or $Case -eq 'hangs' ? 'Running' : 'Ready' } }
function Start-Sleep {
    if (++$global:Sleeps -ne 3 -or $Case -eq 'hangs') { return }
    $Info.LastRunTime++
    $Info.LastTaskResult = 1
    if ($Case -ne 'blocked') { try { & ./supportable/report.ps1 *> $null; $Info.LastTaskResult = 0 } catch {} }
}
function Invoke-RestMethod {
    if ($Case -eq 'refused') { throw 'The certificate is not trusted.' }
    @{ node = 'w1'; deployment = 'C1'; result = 'changed' }
}
foreach ($global:Case in 'refused', 'blocked', 'hangs', 'works') {
    try { ./report.ps1 -Install } catch { "ERROR $_" }
}
"""


def test_the_installer_ends_as_its_first_report_does(command, tmp_path):
    """A failure is shown with its cause, and the log has only the last run, without the token."""
    (tmp_path / "report.ps1").write_text(command("collect", "--send", "https://server.invalid", "--schedule", "--windows").stdout)
    (tmp_path / "collect.ps1").write_text("param($Destination, [switch] $Login) Write-Host 'collecting'; '' > \"$Destination/w1.zip\"")
    quiet = {"POWERSHELL_TELEMETRY_OPTOUT": "1", "POWERSHELL_UPDATECHECK": "Off", "HOME": str(tmp_path)}
    environment = os.environ | quiet | {"ProgramFiles": str(tmp_path), "SUPPORTABLE_TOKEN": "sup_own"}
    words = [program("pwsh"), "-NoProfile", "-NonInteractive", "-Command", MOCKS]
    done = subprocess.run(words, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=300, check=True)
    _, refused, blocked, hangs, works = done.stdout.split("Waiting for the first report...\n")
    sent = "Sent the evidence of w1 for the deployment C1: changed."

    assert refused.startswith("ERROR") and "The certificate is not trusted." in refused and "last-run.log" in refused
    assert blocked.startswith("ERROR") and "execution policy" in blocked
    assert hangs.startswith("ERROR") and "did not end" in hangs
    assert works.startswith(sent) and "every day" in works
    assert (tmp_path / "supportable/last-run.log").read_text().splitlines()[1:] == ["collecting", sent]


@pytest.mark.parametrize(("code", "keys"), [(409, ("detail", "hint")), (200, ("node", "deployment", "result"))])
def test_the_servers_words_are_printed_as_text(command, tmp_path, code, keys):
    """In the log and on the terminal, which nothing in them controls."""
    body = json.dumps(dict.fromkeys(keys, "“Zoë”\x1b]0;\x07\x9b\u202e\nend")).encode()

    def reply(handler):
        status(code, content_length=str(len(body)), content_type="application/json")(handler)
        handler.wfile.write(body)

    with WebhookReceiver() as server:
        server.replies = {"/api/v1/reports": reply}
        (tmp_path / "report.ps1").write_text(command("collect", "--send", server.url, "--schedule", "--windows").stdout)
        (tmp_path / "collect.ps1").write_text("param($Destination, [switch] $Login) '' > \"$Destination/w1.zip\"")
        (tmp_path / "token").write_text("sup_own")
        quiet = {"POWERSHELL_TELEMETRY_OPTOUT": "1", "POWERSHELL_UPDATECHECK": "Off", "HOME": str(tmp_path), "no_proxy": "127.0.0.1"}
        words = [program("pwsh"), "-NoProfile", "-NonInteractive", "-Command", 'try { ./report.ps1 } catch { "$_" }']
        done = subprocess.run(words, cwd=tmp_path, env=os.environ | quiet, capture_output=True, encoding="utf-8", timeout=300, check=False)

    for text in (done.stdout, (tmp_path / "last-run.log").read_text("utf-8-sig")):
        assert text.count("“Zoë” ]0; end") == len(keys) and text.replace("\n", "").isprintable(), text
