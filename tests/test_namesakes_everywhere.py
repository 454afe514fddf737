"""Every command, call and tool that takes a system takes one whose nodes share a host name.

Such names are a subclass of `str` (`facts/namesakes.py`), which strict writers of JSON and YAML refuse.
"""

import json

import anyio
import pytest

from console_in_process import console_in_process
from prerequisites import INPUTS
from supportable import Advisor, Case, read_evidence
from supportable.cli.commands import command_table
from supportable.cli.terminal import build_parser
from supportable.evidence.exported_values import values_from

FILES = sorted((INPUTS / "namesakes").iterdir())
EVERY_FILE = pytest.mark.parametrize("file", FILES, ids=lambda file: file.name)
VENDORS = {
    "three-sites.yaml": {"issuer": "microsoft", "rule": None},
    "two-sites.txt": {"issuer": "red-hat", "rule": "endoflife-rhel.within-life-cycle"},
    "two-sites.yaml": {"issuer": "microsoft", "rule": "endoflife-mssqlserver.within-life-cycle"},
}
"""The vendor of each file, and a rule that it fails, if there is one to waive."""
RESULTS = (0, 10, 11)
"""The exit codes that are no error."""
ARGUMENTS = {
    "check": ["{} --report-wrong wrong.yaml"],
    "explain": ["{} --why-not full"],
    "waiver request": ["{rule} {}"],
    "case advise": ["{} --issuer {issuer} --demand remove --component antivirus --open --issue slow"],
    "case open": ["{} --issue slow"],
    "case rehearse": ["{} --issuer {issuer}"],
    "case evidence": ["opened {}"],
    "case trial": ["opened {} --outcome appeared"],
}
"""For the commands that need more than the system. `opened` is a case about it."""


def list_command_lines() -> list[str]:
    """Return the commands that have a system among their arguments, with `{}` in its place."""
    lines = []
    for words, command in command_table().every_command().items():
        names = "|".join(action.metavar or "" for action in build_parser("", command)._actions if not action.option_strings)
        if {"PATH", "SYSTEM"} & set(names.split("|")):
            name = " ".join(words)
            lines += [f"{name} {arguments}" for arguments in ARGUMENTS.get(name, ["{}"])]
    return lines


def test_no_command_with_arguments_has_dropped_out():
    assert [name for name in ARGUMENTS if not any(line.startswith(name) for line in list_command_lines())] == []


@pytest.mark.system("runs each command on each file")
@pytest.mark.parametrize("line", list_command_lines())
def test_a_command_gives_a_result(command, tmp_path, line):
    errors = {}
    for file in FILES:
        if "{rule}" in line and not VENDORS[file.name]["rule"]:
            continue
        folder = tmp_path / file.name
        folder.mkdir()
        where = {"cwd": folder, "SUPPORTABLE_STORE": str(folder / "cases.sqlite")}
        if "opened" in line:
            command("case", "open", file, "--issue", "slow", "--name", "opened", **where)
        done = command(*(word.format(file, **VENDORS[file.name]) for word in line.split()), **where)
        if done.returncode not in RESULTS:
            errors[file.name] = done.stderr

    assert errors == {}


@EVERY_FILE
def test_a_case_of_the_library_keeps_every_node(command, tmp_path, file):
    store = tmp_path / "cases.sqlite"
    case = Case.open(Advisor(), file, "slow", store=store)
    case.trial(file, "appeared")

    with case._load() as (_, stored):
        assert [node.name for node in stored.deployment.nodes] == [node.name for node in read_evidence(file).deployment.nodes]
    assert json.loads(command("case", "verify", case.id, "--store", store, "--format", "json").stdout)["whole"]


@pytest.mark.system("starts a console")
def test_the_api_opens_a_case_and_adds_to_it(tmp_path):
    with console_in_process(tmp_path / "data") as console:
        for number, file in enumerate(FILES):
            name, upload = f"system-{number}", {"files": (file.name, file.read_bytes())}
            console.send("POST", "/deployments", data={"name": name}, files=upload)
            case = console.post("/cases", deployment=name, issue="slow", issuer=VENDORS[file.name]["issuer"])["id"]
            trial = {"kind": "trial", "deployment": name, "role": "reference", "outcome": "appeared"}
            console.send("POST", f"/cases/{case}/events", data={"kind": "evidence"}, files=upload, headers={"if-match": "*"})
            console.send("POST", f"/cases/{case}/events", json=trial, headers={"if-match": "*"})

            assert len(console.get(f"/deployments/{name}")["facts"]["nodes"]) == len(read_evidence(file).deployment.nodes)


@pytest.mark.system("calls each tool on each file")
def test_every_mcp_tool_that_takes_facts_gives_a_result():
    pytest.importorskip("mcp", reason="the extra `mcp` is not installed")
    from supportable.mcp.server import Server

    server = Server(Advisor())
    accepted = {tool.name: tool.input_schema["properties"] for tool in anyio.run(server.list_tools)}
    names = [name for name in accepted if "facts" in accepted[name]]
    errors = {}
    for file in FILES:
        given = {"facts": values_from(read_evidence(file).deployment), "vendor": VENDORS[file.name]["issuer"]}
        for name in names:
            reply = anyio.run(server.call_tool, name, {key: given[key] for key in given if key in accepted[name]})
            if reply.is_error:
                errors[name, file.name] = reply.content

    assert "check" in names and errors == {}
