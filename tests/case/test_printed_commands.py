"""A printed command, pasted into a shell, acts on the case that printed it."""

import json
import re
import shlex
from pathlib import Path

import pytest

import supportable
from supportable.case.printed_commands import case_command

STORE = "--store 'our team.sqlite'"
OPEN = "case open veritas.yaml --issue Hangs --as-of 2026-12-30"


def commands_in(output: str) -> list[str]:
    return re.findall(r"supportable (case [^`\n]+)", output)


def test_a_shell_reads_each_word_back():
    words = ["Mail Hamburg", "Ann's $5 fix", 'a "b"', "a;b", "*", "~", "#1", r"C:\cases", "CASE", ""]

    assert shlex.split(case_command(*words))[2:] == words


@pytest.mark.parametrize("store", ["postgresql://eva:Som@mer12@db/cases", "postgresql://eva@db/cases?password=Sommer12"])
def test_a_store_is_named_without_its_password(store):
    assert case_command("list", store=store) == "supportable case list --store postgresql://eva@db/cases"


def test_a_suggestion_leaves_the_case_of_the_same_name_in_the_default_store_alone(typed, systems):
    typed(OPEN)
    suggested = commands_in(typed(f"{OPEN} {STORE}").stdout)[-1]
    typed(suggested)
    default, team = (json.loads(typed(f"case list {store} --format json").stdout)["cases"][0] for store in ("", STORE))

    assert (default["events"], team["events"]) == (1, 2)
    assert team["summary"]["next"]["command"].count('--store "our team.sqlite"') == 1
    assert b"our team" not in Path("our team.sqlite").read_bytes()


@pytest.mark.system("a long scenario of cases")
def test_every_report_and_error_names_the_case_and_its_store(typed, systems):
    typed(f"{OPEN} --name 'Mail Hamburg' {STORE}")
    lines = (
        "show", "next", "letter", "next --component nothing", "act microsoft require-removal-for-help",
        "act microsoft require-removal-for-help", "letter", "evidence nodes.virtual=no", "refer",
        "act customer remove-component", "next --all", "close --end resolved", "refer",
    )  # fmt: skip
    for line in lines:
        verb, _, rest = line.partition(" ")
        done = typed(f"case {verb} 'Mail Hamburg' {rest} {STORE}")
        printed = commands_in(done.stdout + done.stderr)

        assert printed or verb == "close", line
        for words in map(shlex.split, printed):
            assert (words[2], *words[-2:]) == ("Mail Hamburg", "--store", "our team.sqlite"), line


def test_no_other_code_fills_in_a_case_command():
    source = Path(supportable.__file__).parent
    files = [*source.glob("case/**/*.py"), *source.glob("case/pages/*"), *source.glob("cli/case/*.py")]

    assert [file.name for file in files if re.search(r"supportable case (\w+ )?\{", file.read_text("utf-8"))] == []
