"""The examples in `--help` work as they are printed."""

import shlex
import shutil
from pathlib import Path

import pytest

from supportable.cli.commands import command_table, with_default_subcommand
from supportable.cli.help_layout import read_examples
from supportable.cli.terminal import MET, NOT_MET, UNDECIDED, build_parser

MAIN_COMMANDS = ("check", "ask", "plan", "timeline", "init", "collect", "fleet check", "fleet plan", "case advise", "serve")
EXAMPLES = [line for examples in read_examples().values() for line in examples.values()]
SAMPLES = Path(__file__).parents[2] / "examples"
OUTSIDE_NEEDS = {
    "supportable ask": "a terminal",
    "supportable collect": "a node",
    "supportable check *.tar.gz": "the bundles of nodes",
    "supportable serve": "a port",
    "supportable serve --port 8080 --data ./console": "a port",
}


def split_arguments(line: str) -> list[str]:
    """Return what a shell passes to the program."""
    return shlex.split(line.partition(" > ")[0])[1:]


@pytest.mark.parametrize("name", MAIN_COMMANDS)
def test_a_main_command_shows_its_examples_unwrapped(name, command):
    _, shown = command(*name.split(), "--help", COLUMNS="40").stdout.split("\nExamples:\n")
    lines = read_examples()[f"supportable {name}"].values()

    assert 2 <= len(lines) <= 5
    assert all(line.startswith(f"supportable {name}") and f"\n  {line}\n" in shown for line in lines)


def test_another_command_has_no_empty_section(command):
    assert "Examples" not in command("doctor", "--help").stdout


def test_every_example_parses_with_whole_options():
    """argparse would also take the beginning of an option that was renamed."""
    commands = command_table().every_command()
    for line in EXAMPLES:
        words = with_default_subcommand(split_arguments(line))
        (path,) = (path for path in commands if tuple(words[: len(path)]) == path)
        parser = build_parser(line, commands[path])
        parser.allow_abbrev = False
        parser.parse_args(words[len(path) :])
    assert set(OUTSIDE_NEEDS) <= set(EXAMPLES)


@pytest.mark.system("runs whole commands")
@pytest.mark.parametrize("line", [line for line in EXAMPLES if line not in OUTSIDE_NEEDS])
def test_an_example_runs(line, command, tmp_path):
    shutil.copy(SAMPLES / "orders.yaml", tmp_path / "system.yaml")
    shutil.copytree(SAMPLES / "web", tmp_path / "evidence")
    (tmp_path / "servers.csv").write_text("Server,Owner,OS\nsql1,Finance,Windows Server 2016\nshop,Sales,Ubuntu 24.04\n")
    (tmp_path / "scan.csv").write_text("Server,Software\nsql1,SQL Server 2019\nshop,nginx 1.24\n")
    (tmp_path / "support.eml").write_text("Subject: Case 1\n\nYou run Exchange SE with SIOS LifeKeeper. Please uninstall SIOS.\n")
    arguments = split_arguments(line.replace("*.yaml", "system.yaml"))
    done = command(*arguments, cwd=tmp_path, SUPPORTABLE_STORE=str(tmp_path / "cases.db"))

    assert done.returncode in (MET, NOT_MET, UNDECIDED) and done.stdout, done.stderr
    if "-o" in arguments:
        assert (tmp_path / arguments[arguments.index("-o") + 1]).is_file()
