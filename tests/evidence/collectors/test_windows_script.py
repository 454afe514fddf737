"""Parses the PowerShell script to show that it is read-only. `test_windows_run.py` runs it."""

import hashlib
import io
import json
import re
import zipfile
from importlib import resources
from pathlib import Path

import pytest
import tree_sitter
import tree_sitter_powershell

from supportable.cli import main
from supportable.evidence.collectors.script import windows_script
from supportable.evidence.read import read_evidence
from supportable.facts.fact import Absent, Known, Unknown

# What only asks, and what works on values in memory.
ASKS = re.compile(
    r"Get-\w+|(?:Select|Where|Sort|New)-Object|(?:Join|Test)-Path|ConvertTo-(?:Json|Csv)|Out-Null|Set-StrictMode|Write-(?:Host|Warning)"
)
# What writes, each with the only places it may stand in the script, and what loads code that Windows brought.
WRITES = {"Export-Clixml": 1, "Export-WithoutSecrets": 1, "New-Item": 1, "Move-Item": 1, "Add-Type": 1}
CALLS = {
    "[IO.File]::ReadAllBytes",
    "[IO.File]::ReadAllText",
    "[IO.File]::WriteAllText",
    "[IO.Compression.ZipFile]::CreateFromDirectory",
    "[BitConverter]::ToString",
    "[Delegate]::CreateDelegate",
    "[initialsessionstate]::CreateDefault",
    "[powershell]::Create",
    "[Math]::Round",
    "[Diagnostics.Stopwatch]::StartNew",
    "[Security.Cryptography.SHA256]::Create",
    "[Security.Principal.WindowsIdentity]::GetCurrent",
}


def nodes(node):
    yield node
    for child in node.children:
        yield from nodes(child)


@pytest.fixture(scope="module")
def parsed():
    """The nodes of the script, each with its text."""
    source = windows_script().encode()
    tree = tree_sitter.Parser(tree_sitter.Language(tree_sitter_powershell.language())).parse(source)
    return [(node, source[node.start_byte : node.end_byte].decode()) for node in nodes(tree.root_node)]


def test_the_script_is_powershell(parsed):
    """A parser of the language finds no error and nothing missing."""
    assert [text for node, text in parsed if node.type == "ERROR" or node.is_missing] == []
    assert len(parsed) > 1000


def test_the_script_only_reads_and_writes_its_bundle(parsed):
    """Every command and .NET call is on an allow-list, writes occur only where reviewed, and only the script's own text is run."""
    commands = [text for node, text in parsed if node.type == "command_name"]
    calls = {text for node, text in parsed for text in re.findall(r"\[[\w.]+\]::\w+(?=\()", text) if node.type == "invokation_expression"}

    assert {command for command in commands if not ASKS.fullmatch(command)} == set(WRITES)
    assert {name: commands.count(name) for name in WRITES} == WRITES
    assert calls == CALLS
    assert re.findall(r"(?i)invoke-expression|iex|start-process|test-cluster\b|invoke-webrequest|-credential", "\n".join(commands)) == []
    assert [text for node, text in parsed if node.type == "command_invokation_operator"] == ["&"] * 6
    assert re.findall(r"& (\$[\w.\[\]']+)", windows_script()) == [
        "$VMwareTool",
        "$FilterTool",
        "$MultipathTool",
        "$VMwareTool",
        "$Get",
        "$Keep",
    ]
    assert re.findall(r"AddScript\((\$\w+)", windows_script()) == ["$OwnFunctions", "$StopWhenLate"]


def test_the_script_collects_the_documented_items(parsed):
    """Each item has a name, a reason and a command, and the essential items are among them."""
    items = re.findall(r"@\{ Name = '([\w-]+)'; Why = '([^']+)'", windows_script())
    wanted = "Get-Cluster Get-ClusterNode Get-ClusterResource Get-ClusterQuorum Get-ClusterGroup Get-ClusterNetwork Get-ExchangeServer"
    wanted += " Get-MailboxServer Get-DatabaseAvailabilityGroup Win32_OperatingSystem Win32_ComputerSystem Get-Service"
    wanted += " Get-WindowsFeature fltmc Win32_SystemDriver mpclaim SqlServerModules"

    assert set(wanted.split()) <= {name for name, _ in items}
    after_probes = windows_script().partition("$Items = @(")[2]
    assert len({name for name, _ in items}) == len(items) == after_probes.count("Get = {") - 3  # queries and validations
    assert all(len(line) <= 140 for line in windows_script().splitlines())


def patterns() -> list[tuple[re.Pattern[str], str]]:
    """The patterns of the script, which Python reads as .NET does."""
    script = windows_script()
    expression = r"((?:'[^']*'|\$\w+|\s\+\s+)+)"

    def evaluate(written):
        parts = re.findall(r"'([^']*)'|\$(\w+)", written)
        return "".join(evaluate(re.search(rf"\${name} = {expression}", script)[1]) if name else text for text, name in parts)

    found = []
    for entry in re.findall(r"@\{ What = .+? \}$", script, re.DOTALL | re.MULTILINE):
        pattern = evaluate(re.search(f"Pattern = {expression}", entry)[1])
        found.append((re.compile(pattern, re.IGNORECASE), re.search(r"Put = '(\[[\w ]+\])'", entry)[1]))
    return found


def without_secrets(text: str) -> str:
    """What the script's patterns leave of an answer."""
    for pattern, put in patterns():
        text = pattern.sub(lambda found, put=put: f"{found[1]}{put}{found[2]}", text)
    return text


def test_the_patterns_take_secrets_out_of_an_export():
    """Secure strings, properties named for a secret, pairs in texts, mail addresses; what is beside them stays."""
    sample = (
        '<Objs><Obj RefId="0"><MS><SS N="Key">01000000d08c</SS><S N="AdminPassword">geheim1</S><S N="Path">x.exe /password=geheim2 /v</S>'
        '<S N="RegisteredUser">ann@contoso.example</S><S N="Caption">Microsoft Windows Server 2022 Standard</S></MS></Obj></Objs>'
    )
    clean = without_secrets(sample)

    assert len(patterns()) == windows_script().count("@{ What = ")
    assert not re.search("d08c|geheim|ann@", clean)
    assert clean.count("[secret]") == 3 and clean.count("[mail address]") == 1
    assert "/v</S>" in clean and "Server 2022 Standard" in clean and clean.count("<") == sample.count("<")


def bundle(files: dict[str, bytes], folder: Path, part: str = "") -> Path:
    """A zip as the script would write it: PowerShell's names of zip entries, a manifest from `ConvertTo-Json` with a mark before it."""
    items = [
        {"name": name, "how": name, "outcome": "collected", "reason": part, "seconds": 0.1, "bytes": len(data),
         "sha256": hashlib.sha256(data).hexdigest(), "redacted": 0}
        for name, data in files.items()
    ]  # fmt: skip
    items.append(
        {"name": "commands/Get-Cluster.xml", "how": "Get-Cluster", "outcome": "failed", "reason": "The cluster service is not running."}
    )
    head = {"schema": "supportable/collected/1", "tool": "supportable collect --windows", "system": "windows", "host": "SOLO-E16A",
            "node": "SOLO-E16A", "when": "2026-11-25T23:40:00Z", "items": items}  # fmt: skip
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w") as file:
        file.writestr("supportable-SOLO-E16A\\MANIFEST.json", json.dumps(head).encode("utf-8-sig"))
        for name, data in files.items():
            file.writestr("supportable-SOLO-E16A\\" + name.replace("/", "\\"), data)
    place = folder / "a.zip"
    place.write_bytes(made.getvalue())
    return place


@pytest.mark.system("reads large or many inputs")
def test_the_readers_take_what_the_script_would_write(evidence_folder, tmp_path):
    """Exports of a real Exchange server, named and cleaned as by the script: its facts are there, the same as before cleaning."""
    real = evidence_folder / "css-exchange" / "datacollection-E16"
    names = (
        "Win32_OperatingSystem",
        "Win32_ComputerSystem",
        "GetService",
        "GetWindowsFeature",
        "GetExchangeServer",
        "GetMailboxServer",
        "ExSetup",
    )
    paths = [path for path in sorted(real.rglob("*.xml")) if path.stem in names]
    raw = {f"commands/{re.sub('^Get', 'Get-', path.stem)}.xml": path.read_bytes() for path in paths}
    assert all(f"Name = '{Path(name).stem}'" in windows_script() for name in raw)
    clean = {name: without_secrets(data.decode("utf-8-sig")).encode() for name, data in raw.items()}
    (tmp_path / "before").mkdir()
    after, before = read_evidence([bundle(clean, tmp_path)]), read_evidence([bundle(raw, tmp_path / "before")])

    assert len(paths) >= 6 and clean != raw
    facts = after.deployment.facts
    assert facts["workload.release"].value == "2016"
    (node,) = after.deployment.listing("nodes").items
    assert node.name == "SOLO-E16A" and isinstance(node.fact("nodes.os.release"), Known)
    # The digests of the files differ, and nothing else.
    assert after._replace(deployment=after.deployment._replace(collected=before.deployment.collected)) == before
    assert [skipped.reason for skipped in after.unread if "Get-Cluster" in skipped.file] == [
        "not collected: The cluster service is not running."
    ]


@pytest.mark.parametrize("name", ["windows.ps1", "report.ps1"])
def test_the_script_needs_nothing_newer_than_windows_powershell(name):
    """PowerShell 7 runs the tests, and would accept its own operators; Windows PowerShell reads a file without a mark as ANSI."""
    script = (resources.files("supportable.evidence.collectors") / name).read_text()
    code = re.sub(r"(?m)#.*$|'[^'\n]*'", "", script)

    assert script.isascii()
    assert re.findall(r"\?|&&|\|\||::new\(|-Parallel|-AsHashtable|-UseQuotes|-AdditionalChildPath|\$Is[A-Z]", code) == []


def test_nothing_follows_from_what_a_list_lacks(tmp_path):
    """An unreadable service may be the cluster service, so a partial list gives no absences."""
    services = ["EventLog", "RpcSs", *(f"S{number}" for number in range(60))]
    objects = "".join(
        f'<Obj RefId="{at}"><TN RefId="{at}"><T>System.ServiceProcess.ServiceController</T></TN><Props><S N="Name">{name}</S>'
        f'<S N="Status">Stopped</S></Props></Obj>'
        for at, name in enumerate(services)
    )
    data = f'<Objs Version="1.1.0.1" xmlns="http://schemas.microsoft.com/powershell/2004/04">{objects}</Objs>'.encode()
    for part, service in (("", Absent), ("1 could not be read, first: access denied", Unknown)):
        (tmp_path / f"{bool(part)}").mkdir()
        found = read_evidence([bundle({"commands/Get-Service.xml": data}, tmp_path / f"{bool(part)}", part)])

        assert isinstance(found.deployment.fact("cluster.service"), service)
        assert [skipped.file for skipped in found.unread if "access denied" in skipped.reason] == (
            ["a.zip/supportable-SOLO-E16A/commands/Get-Service.xml"] if part else []
        )


@pytest.mark.parametrize(("status", "is_missing"), [("Running", True), ("Stopped", False)])
def test_an_earlier_bundle_without_the_cluster_cmdlets_gets_the_remedy(tmp_path, status, is_missing):
    """Its manifest records no failure for them, but its services show the cluster."""
    service = f'<TN><T>System.ServiceProcess.ServiceController</T></TN><MS><S N="Name">ClusSvc</S><S N="Status">{status}</S></MS>'
    found = read_evidence([bundle({"commands/Get-Service.xml": f"<Objs><Obj>{service}</Obj></Objs>".encode()}, tmp_path)])

    assert any("RSAT-Clustering-PowerShell" in remedy for remedy in found.deployment.collected[0].remedies) == is_missing


def test_the_command_prints_the_script(capsys):
    """The complete script, and nothing else, is printed on any system."""
    assert main(["collect", "--windows"]) == 0
    assert capsys.readouterr().out == windows_script()
