"""The commands of `collect --script --windows`, run under PowerShell 7 with the mocks for the cmdlets, and pasted into `check`."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from prerequisites import program
from supportable.evidence.collectors.script import script
from supportable.evidence.read import read_evidence

pytestmark = pytest.mark.system("needs PowerShell")

MACHINE = {"nodes.os.release": "windows-server-2022", "cluster.service": "mscs"}
SCRIPTS = {
    "hyper-v": ("hyper-v", {**MACHINE, "workload.product": "hyper-v", "cluster.storage_spaces_direct": True, "nodes.virtual": False}),
    "sql-server": ("group-on-vsphere", {**MACHINE, "workload.topology": "availability-group", "cluster.witness.kind": "file-share"}),
    "exchange": ("exchange", {**MACHINE, "workload.product": "exchange-server", "workload.edition": "enterprise"}),
}
# Objects print their properties, and not the views that PowerShell has for the real types, which the mocks lack members for.
RUN = """
$env:COMPUTERNAME = 'N1'
Add-Exchange
foreach ($File in Get-ChildItem -Filter *.commands) {
    $global:Case = $Cases[$File.BaseName]
    Get-Content $File | ForEach-Object {
        "PS C:\\> $_"
        Invoke-Expression $_.Replace('| Format-List', '| Select-Object * | Format-List') | Out-String -Width 120
    } > "$($File.BaseName).txt"
}
"""


def test_the_pasted_output_of_the_cmdlets_is_read(tmp_path):
    """sqlcmd is the same as on Linux, and is tested there."""
    pwsh = program("pwsh")
    for product, (cluster, _) in SCRIPTS.items():
        lines = script(product, windows=True, width=100).splitlines()
        (tmp_path / f"{cluster}.commands").write_text("\n".join(line for line in lines if line.startswith("Get-")))
    mocks, found, _ = Path(__file__).with_name("mocks.ps1").read_text().partition("foreach ($Scenario in")
    assert found
    shutil.copy(Path(__file__).with_name("mock_cmdlets.ps1"), tmp_path)
    shutil.copy(Path(__file__).with_name("mock_setup.ps1"), tmp_path)
    (tmp_path / "run.ps1").write_text(mocks + RUN)
    quiet = {"POWERSHELL_TELEMETRY_OPTOUT": "1", "POWERSHELL_UPDATECHECK": "Off", "HOME": str(tmp_path), "NO_COLOR": "1"}
    subprocess.run(
        [pwsh, "-NoProfile", "-NonInteractive", "-File", "run.ps1"], cwd=tmp_path, env=os.environ | quiet, timeout=300, check=True
    )

    for cluster, facts in SCRIPTS.values():
        deployment = read_evidence([tmp_path / f"{cluster}.txt"]).deployment
        values = {**deployment.values, **next(node for node in deployment.listing("nodes").items if node.name == "N1").values}
        assert {field: values.get(field) for field in facts} == facts, cluster
