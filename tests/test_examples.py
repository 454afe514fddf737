"""Every command and option in the README and the docs exists, the examples run, and the transcripts match the output."""

import csv
import json
import re
import shlex
import shutil
from contextlib import redirect_stderr, redirect_stdout
from io import StringIO
from pathlib import Path

import openpyxl
import pytest

from doc_examples import PAGES, ROOT, Transcript, Typed, blocks, commands, saved_files, transcripts
from supportable.cli import main
from supportable.cli.commands import command_table, with_default_subcommand
from supportable.cli.terminal import build_parser

TYPED, TRANSCRIPTS = list(commands()), list(transcripts())
COMMANDS = command_table().every_command()
GROUPS = {path[0] for path in COMMANDS if len(path) == 2}

STANDS_FOR = {"PATH": "bundle/", "KEY": "mail", "FILE": "made.txt", "CLAUSE": "kb810986.own-cluster-service", "CASE": "contoso-mail-1"}
"""Words in capitals, and what is put in their place."""
ELSEWHERE = {
    "freshness.* --(fetch|accept|saved)": "would contact vendors and change the packs; tests/authoring/sources has a site of its own",
    "--engine": "needs Spark; tests/fleet runs it",
    "policies/ours@": "needs a git repository with two revisions; tests/authoring has one",
    "policy publish": "creates a private key; tests/authoring/feeds/test_feeds.py runs it",
    "policy update": "changes the packs of a person; tests/authoring/test_updating.py does it in a folder of its own",
    "^serve(?! site| unit)": "needs a running console; tests/serve/running/test_running.py runs these lines",
    "collect --send": "needs a running server; tests/serve/use_cases/test_node_reports.py has one",
    "^mcp$": "waits for a client; tests/test_mcp.py is one",
    "mutate": "takes a minute; `make test-system` runs it",
    "lint": "takes long; `make test-system` runs it",
    "collect --login": "would log in to the databases of this machine; tests/evidence/collectors starts its own",
    "^ask( --keep .*)?$": "asks at a terminal; tests/cli/test_interview.py answers",
    "--to LEVEL": "is a line of grammar",
}
"""Commands that are not run here, by words of theirs, and why."""
FILES = {
    "inventory.csv": "cluster,host,product,system,cluster software\nmail,EXN1,EX2K7,W2K3,MSCS\nmail,EXN2,EX2K7,W2K3,MSCS\n",
    "mapping.yaml": """mapping: ours
rows: node
key: [cluster]
columns:
  host: nodes.name
  product: {names: products}
  system: {names: systems}
  cluster software: {field: cluster.service, values: {MSCS: mscs}}
names:
  products: {EX2K7: {workload.product: exchange-server, workload.release: "2007"}}
  systems: {W2K3: {nodes.os.release: windows-server-2003}}
""",
    "agreement.txt": "Contoso supports two nodes.\nContoso supports Windows Server 2025, and no other system.\n",
    "dump.txt": "had.exe holds the volume\n",
    "ours.yaml": "model: contoso\nweights: {effort: 1, downtime: 5, risk: 3, licence: 0}\n",
    "tomcat.md": "---\ntitle: Apache Tomcat\npermalink: /tomcat\nreleases:\n  - releaseCycle: '9.0'\n    eol: 2027-03-31\n---\n",
    **{
        f"{name}.md": f"---\ntitle: {name}\npermalink: /{name}\nreleases:\n  - releaseCycle: '2019'\n    eol: 2025-10-14\n---\n"
        for name in ("msexchange", "windows-server")
    },
}
FILES |= {"january.csv": FILES["inventory.csv"], "february.csv": FILES["inventory.csv"] + "post,P1,EX2K7,W2K3,\n"}
FILES["agreement-2026.txt"] = FILES["agreement.txt"]
FILES["machines.csv"] = FILES["last-month.csv"] = dict(blocks(ROOT / "docs" / "guide" / "inventory.md"))["csv"]
FILES["paid.csv"] = dict(blocks(ROOT / "docs" / "guide" / "paid-support.md"))["csv"]
FILES |= saved_files(ROOT / "README.md")


def run(words: tuple[str, ...] | list[str]) -> tuple[int, str, str]:
    """Run the command in this process; return its exit code, output and errors."""
    out, errors = StringIO(), StringIO()
    with redirect_stdout(out), redirect_stderr(errors):
        code = main(words)
    return code, out.getvalue(), errors.getvalue()


@pytest.fixture
def place(tmp_path, monkeypatch) -> Path:
    """A folder with the files that the docs mention."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.setenv("SUPPORTABLE_STORE", str(tmp_path / "cases.sqlite"))
    shutil.copytree(ROOT / "examples", "examples")
    shutil.copytree(ROOT / "examples" / "contoso-mail", "bundle")
    for name, text in FILES.items():
        Path(name).write_text(text)
    shutil.copytree(ROOT / "examples" / "own-dates", ".", dirs_exist_ok=True)
    book = openpyxl.Workbook()
    for row in csv.reader(FILES["inventory.csv"].splitlines()):
        book.active.append(row)
    book.save("inventory.xlsx")
    return tmp_path


def test_every_documented_command_and_option_exists():
    """Wherever a page shows `supportable ...`, the command exists and accepts each of the options."""
    wrong = []
    for typed in TYPED:
        path = next((path for path in COMMANDS if tuple(with_default_subcommand(typed.words)[: len(path)]) == path), None)
        if path is None:
            wrong += [str(typed)] if typed.words[0] not in GROUPS or len(typed.words) > 1 else []
            continue
        options = build_parser("", COMMANDS[path])._option_string_actions
        wrong += [f"{typed}: {word}" for word in typed.words if re.match(r"--?\w", word) and word.partition("=")[0] not in options]

    assert wrong == []
    assert len(TYPED) > 100


def is_run(typed: Typed) -> bool:
    """Whether a command can be run here: an example, not a mention in a sentence."""
    return typed.is_example and not any(re.search(words, " ".join(typed.words)) for words in ELSEWHERE)


@pytest.mark.system("runs many commands")
@pytest.mark.parametrize("page", sorted({typed.page for typed in TYPED if is_run(typed)}))
def test_the_examples_of_a_page_run(page, place):
    """The commands of a page run in order, in one folder, without an error or incorrect usage."""
    failed = []
    if page == "reproduction.md":
        run(["case", "open", "bundle", "--issue", "It does not start", "--as-of", "2009-06-30"])
    for example in dict.fromkeys(typed for typed in TYPED if typed.page == page and is_run(typed)):
        words = [STANDS_FOR.get(word, word) for word in example.words]
        words = [name for word in words for name in (sorted(map(str, Path().glob(word))) if "*" in word else [word])]
        for output in (words[number + 1] for number, word in enumerate(words) if word == "-o"):
            if Path(output).is_file():
                Path(output).unlink()
        code, _, errors = run(words)
        failed += [f"{example}: {errors}"] if code in (1, 2) else []

    assert failed == []


def test_each_reason_not_to_run_an_example_is_needed():
    """`ELSEWHERE` has no entry that matches no example."""
    written = [" ".join(typed.words) for typed in TYPED]

    assert [words for words in ELSEWHERE if not any(re.search(words, line) for line in written)] == []


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize("shown", TRANSCRIPTS, ids=lambda transcript: f"{transcript.page}: {transcript.typed[:40]}")
def test_a_transcript_is_what_the_command_prints(shown: Transcript, monkeypatch, tmp_path):
    """The command or its page names the dates, and it prints the text below it; `...` stands for lines that were left out."""
    # The README's examples must work after an installation from a wheel, which has no `examples/`.
    monkeypatch.chdir(tmp_path if shown.page == "README.md" else ROOT)
    for name, text in saved_files(ROOT / "README.md").items():
        (tmp_path / name).write_text(text)
    monkeypatch.setenv("COLUMNS", "80")
    _, out, errors = run(shlex.split(shown.typed.removeprefix("supportable ")))

    assert "--as-of" in shown.typed and "--known" in shown.typed
    assert shown.matches(out + errors), f"it prints now:\n{out}{errors}"


@pytest.mark.system("compiles a pack")
def test_the_guide_on_own_dates_shows_its_files_and_their_result(place):
    """The page has the two files that its commands read, and its table has the rows that `fleet check` prints for them."""
    page = ROOT / "docs" / "guide" / "own-dates.md"
    assert [text for kind, text in blocks(page) if kind == "csv"] == [Path(name).read_text() for name in ("end-dates.csv", "servers.csv")]
    importing, checking, *_ = (typed.words for typed in TYPED if typed.page == page.name and typed.is_example)

    assert run(importing)[0] == 0
    printed = " ".join(run([*checking, "--as-of", "2027-01-04"])[1].replace("*", "").split())

    rows = re.findall(r"(?m)^\| (Act now|Ends soon|Unknown|Fine) \| (.*) \| (.*) \|$", page.read_text())
    assert len(rows) == 5
    assert [row for row in rows if " ".join(row) not in printed] == []


@pytest.mark.system("plans a fleet")
def test_the_guide_on_paid_support_has_the_groups_and_the_plan_that_it_describes(place):
    options = ["paid.csv", "--as-of", "2027-01-08"]
    run(["fleet", "check", *options, "--answers", "answers.csv"])
    assert "in support until 28 February 2027" in Path("answers.csv").read_text()
    rows = re.findall(r"(?m)^(Act now|Ends soon|Unknown|Fine) +([a-z]\w+)", run(["fleet", "check", *options])[1])
    jobs = json.loads(run(["fleet", "plan", *options, "--format", "json"])[1])["schedule"]

    assert {name: group for group, name in rows} == {
        "edi2": "Act now",
        "mes1": "Act now",
        "edi1": "Ends soon",
        "sql1": "Fine",
        "fern": "Fine",
    }
    assert [(job["by"], job["keys"], job["steps"][0].startswith("Renew")) for job in jobs][:5] == [
        (None, ["edi2"], False),
        ("2027-02-28", ["edi1"], True),
        ("2027-06-30", ["mes1"], False),
        ("2027-07-13", ["sql1"], True),
        ("2027-12-31", ["fern"], False),
    ]


def test_output_is_shown_in_transcripts_only():
    """Blocks without a language contain only commands, so that all output shown is verified."""
    plain = [(page.name, line) for page in PAGES for kind, text in blocks(page) if not kind for line in text.splitlines() if line.strip()]

    assert [entry for entry in plain if not re.match(r"supportable |mkdir |git |cd |powershell.exe | +(\[?--)", entry[1])] == []
