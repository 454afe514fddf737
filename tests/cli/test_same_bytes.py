"""The same input gives the same bytes in another process, in which sets of strings have a different order."""

import re
from contextlib import suppress

import pytest

from every_command import command_lines, run_all
from supportable.cli import main

ELSEWHERE = {
    "reproduce run": "runs a lab",
    "doctor": "says what is installed here",
    "mcp": "answers a client; tests/test_mcp.py compares its replies",
    "policy freshness": "reads clones of repositories",
    "policy publish": "signs with a key, at the time of the clock",
    "policy update": "changes what every other command reads",
    "serve": "prints secrets, which differ on purpose; tests/serve compares the site",
}
"""Commands that are not compared, and why."""


@pytest.mark.system("runs every command in every format")
@pytest.mark.xdist_group("every-command")
def test_every_command_gives_the_same_bytes_in_two_processes(tmp_path_factory):
    """Printed output and written files are identical with two hash seeds, in two folders, with or without cached packs."""
    lines, found, written = command_lines(), [], []
    for seed in ("1", "2"):
        folder, results = run_all(tmp_path_factory.getbasetemp(), seed)
        found.append(results)
        files = (path for path in folder.rglob("*") if path.is_file() and path.name != "results" and path.suffix != ".sqlite")
        written.append({str(path.relative_to(folder)): path.read_bytes() for path in files})

    assert [" ".join(line) for line, first, other in zip(lines, *found, strict=True) if first != other] == []
    assert [name for name in written[0] | written[1] if written[0].get(name) != written[1].get(name)] == []
    # Each did its work: mistakes and failures would be the same twice, too.
    assert [(" ".join(line), err) for line, (code, out, err) in zip(lines, found[0], strict=True) if code in (1, 2) or not out] == []


def test_every_command_is_compared_or_exempt(capsys):
    """Each command that the help shows is compared above, or named with the reason why it is not."""

    def commands(*group: str) -> list[str]:
        with suppress(SystemExit):
            main([*group, "--help"])
        return re.findall(r"(?m)^  (\w\S*)  ", capsys.readouterr().out)

    groups = ("policy", "waiver", "case", "reproduce", "fleet")
    every = {f"{group} {name}" for group in groups for name in commands(group)} | set(commands()) - set(groups)
    words = [line[line[0] == "solver" :] for line in command_lines()]

    assert every - {" ".join(line[: 1 + (line[0] in groups)]) for line in words} == set(ELSEWHERE)
