"""Running a console: the commands in its docs, backups, the unit and the container file."""

import io
import json
import os
import shlex
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest
from dockerfile_parse import DockerfileParser

import command_runs
from doc_examples import ROOT, blocks
from prerequisites import program
from running_console import Console
from supportable.cli.commands import command_table, with_default_subcommand
from supportable.cli.terminal import build_parser

PAGE, API_PAGE = ROOT / "docs" / "server/operation.md", ROOT / "docs" / "programs/api.md"


def start_options(words):
    return build_parser("", command_table().every_command()["serve", "start"]).parse_args(with_default_subcommand(words)[2:])


@pytest.mark.system("needs curl")
def test_the_documented_examples_run_and_a_backup_restores_everything(tmp_path, command):
    """Each line of the API example succeeds; a backup of the running console restores the same answers, but not its tokens."""
    program("curl")
    paths = ("/deployments/file-server", "/deployments/file-server/readings", "/cases/file-server-1", "/fleets/inventory")
    with Console(tmp_path / "supportable", day="", database="") as console:
        script = dict(blocks(API_PAGE))["bash"].replace("http://127.0.0.1:8910", console.origin)
        environment = {"XDG_DATA_HOME": str(tmp_path), "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
        done = subprocess.run(
            ["bash", "-ec", script], cwd=ROOT, env=command_runs.environment(**environment), capture_output=True, text=True
        )
        assert done.returncode == 0, done.stdout[-500:] + done.stderr
        for line in PAGE.read_text().partition("## Back up and restore")[2].split("```")[1].strip().splitlines():
            assert "1 deployment, 1 fleet and 1 case, all intact" in command(*line.split()[1:], cwd=tmp_path, **environment).stdout
        before = [console.api.get(path).raise_for_status().json() for path in paths]
        assert console.anybody.get(command("serve", "link", **environment).stdout.strip()).status_code == 303

    with Console(tmp_path / "restored", day="") as restored:
        assert [restored.api.get(path).json() for path in paths] == before
        assert restored.api.get("/cases", headers=console.api.headers).status_code == 401


@pytest.mark.system("starts slow processes")
def test_damage_is_detected_and_nothing_is_overwritten(command, tmp_path):
    """A modified reading or entry and a truncated backup are each reported, and neither backup nor restore then writes anything."""
    with Console(tmp_path / "data", database="") as console:
        console.open_case("mail")
    backup, changed = tmp_path / "a.zip", shutil.copytree(console.folder, tmp_path / "changed")
    for name, script in {
        "console": "UPDATE readings SET known = known || ' '",
        "cases": "DROP TRIGGER events_never_change; UPDATE events SET at = '2020-01-01T00:00:00Z'",
    }.items():
        with closing(sqlite3.connect(changed / f"{name}.sqlite")) as connection:
            connection.executescript(script)

    backup_errors = command("serve", "backup", backup, "--data", changed).stderr
    assert "deployment `mail` is not as it was saved" in backup_errors and "case `mail-1`" in backup_errors and not backup.exists()
    command("serve", "backup", backup, "--data", console.folder)
    assert "already has console.sqlite and cases.sqlite" in command("serve", "restore", backup, "--data", changed).stderr
    backup.write_bytes(backup.read_bytes()[:-100])
    assert "is damaged" in command("serve", "restore", backup, "--data", tmp_path / "new").stderr
    assert list(tmp_path.glob("new/*.sqlite")) == []


def test_cases_in_postgresql_are_in_the_backup(server, command, tmp_path):
    """A console runs its cases in PostgreSQL, and a backup that would miss them is refused."""
    store = server.new_database()
    with Console(tmp_path / "data", "--store", store) as console:
        console.enter(console.open_case("mail"), kind="note", text="a").raise_for_status()
    backup = ("serve", "backup", tmp_path / "a.zip", *console.data_options)

    assert "are in PostgreSQL" in command(*backup).stderr
    assert "1 case, all intact" in command(*backup, "--store", store).stdout


@pytest.mark.system("starts several consoles")
def test_a_failed_start_explains_why(console, process, tmp_path):
    """The error says that the data folder or the port is already in use."""
    port = console.origin.rpartition(":")[2]

    assert "is running on" in process("serve", "--port", "0", "--data", console.folder).stderr
    assert f"port {port} of 127.0.0.1 cannot be used: address already in use" in process("serve", "--port", port, "--data", tmp_path).stderr


@pytest.mark.system("needs systemd")
def test_systemd_accepts_the_unit(command, tmp_path):
    """`systemd-analyze verify` reports nothing about it, and its command is one that starts the console, whatever the folder is called."""
    unit = tmp_path / "supportable.service"
    unit.write_text(command("serve", "unit", "--data", tmp_path / "my 100% data").stdout)

    checked = subprocess.run([program("systemd-analyze"), "verify", unit], capture_output=True, text=True)
    words = shlex.split(unit.read_text().partition("ExecStart=")[2].splitlines()[0].replace("%%", "%"))

    assert checked.returncode == 0 and unit.name not in checked.stderr
    assert (start_options(words[3:]).data, start_options(words[3:]).no_link) == (str(tmp_path / "my 100% data"), True)


def test_the_container_file_parses_and_agrees_with_the_docs():
    """It copies only existing paths and runs the console in container mode as a non-root user; the docs publish the port on 127.0.0.1."""
    lines = DockerfileParser(fileobj=io.BytesIO((ROOT / "Containerfile").read_bytes())).structure
    last = {line["instruction"]: line["value"] for line in lines}
    options = start_options(json.loads(last["CMD"])[1:])

    assert set(last) == {"COMMENT", "FROM", "WORKDIR", "COPY", "RUN", "USER", "ENV", "VOLUME", "EXPOSE", "HEALTHCHECK", "CMD"}
    assert all((ROOT / name).exists() for line in lines if line["instruction"] == "COPY" for name in line["value"].split()[:-1])
    assert options.in_container and str(options.port) == last["EXPOSE"] and int(last["USER"]) > 0
    assert f"-p 127.0.0.1:{options.port}:{options.port} -v supportable:{last['VOLUME']} " in PAGE.read_text()


@pytest.mark.system("builds the site twice")
def test_the_static_site_is_deterministic(process, tmp_path):
    """Two processes with different hash seeds write identical files."""
    for seed in "12":
        assert process("serve", "site", tmp_path / seed, PYTHONHASHSEED=seed).stderr == ""
    first, other = ({path.name: path.read_bytes() for path in (tmp_path / seed).iterdir()} for seed in "12")

    assert "index.html" in first and first == other
