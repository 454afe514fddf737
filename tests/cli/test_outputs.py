"""No option that writes a file destroys one. The options come from the parsers, so a new one must be listed here."""

import json
import os
import re
import shlex
import shutil
import stat
import subprocess
import sys
from enum import Enum, auto
from pathlib import Path
from typing import NamedTuple

import pytest

from command_runs import environment
from every_command import FILES, FLEET, ROOT, THEN
from supportable.cli.commands import command_table
from supportable.cli.terminal import build_parser
from supportable.policy.folders.pack_files import SHIPPED
from supportable.serve.storage.database import upgrade

pytestmark = pytest.mark.system("runs every command that writes")

EDIT = b"# Edited by hand.\n"
STORE = "data/cases.sqlite"
CASE = f"mail-1 --store {STORE}"
MAIL = f"mail.yaml {THEN} --document KB810986"
LAB = """
lab: fixed
goal: {rate: 0.5, alpha: 0.05, beta: 0.05}
trials_at_most: 1
environments:
  subject: {role: subject, deployment: mail.yaml, trigger: "true", probe: exit 1}
  reference: {role: reference, deployment: orders.yaml, trigger: "true", probe: exit 0}
"""


class Kind(Enum):
    """What becomes of a file that is in the way."""

    REPORT = auto()
    DRAFT = auto()
    REFUSED = auto()
    EDITED = auto()
    FOLDER = auto()


class Writer(NamedTuple):
    """The arguments of a command, with `OUT` for the option's value; a name for that, and the files that the command reads."""

    kind: Kind
    arguments: str
    name: str = "out"
    inputs: str = ""


INVENTORY = "fleet.csv mapping.yaml"
WRITERS = {
    "ask --keep": Writer(Kind.REFUSED, "RHEL 9 Pacemaker cluster --keep OUT", "out.yaml"),
    "init --output": Writer(Kind.REFUSED, "mail.yaml -o OUT", "out.yaml", "mail.yaml"),
    "check --output": Writer(Kind.REPORT, f"{MAIL} --pack arrays -o junit:OUT", inputs="mail.yaml arrays/pack.yaml"),
    "check --report-wrong": Writer(Kind.DRAFT, "mail.yaml --report-wrong OUT", inputs="mail.yaml"),
    "timeline --output": Writer(Kind.REPORT, "mail.yaml --document KB810986 -o json:OUT", inputs="mail.yaml"),
    "plan --output": Writer(Kind.REPORT, f"{MAIL} --cost prices.yaml -o json:OUT", inputs="mail.yaml prices.yaml"),
    "plan --apply-to": Writer(Kind.EDITED, "today.yaml --apply-to OUT --yes", "today.yaml"),
    "waiver request --output": Writer(Kind.DRAFT, f"kb810986.own-cluster-service {MAIL} -o OUT", inputs="mail.yaml"),
    "policy lint --witnesses": Writer(Kind.FOLDER, "arrays --witnesses OUT"),
    "policy gaps --witnesses": Writer(Kind.FOLDER, "--document KB810986 --as-of 2009-06-30 --witnesses OUT"),
    "policy diff --witnesses": Writer(Kind.FOLDER, "arrays arrays --witnesses OUT"),
    "policy freshness --output": Writer(Kind.REPORT, "terms --saved saved -o OUT", inputs="saved/terms.txt terms/pack.yaml"),
    "policy table --output": Writer(Kind.REPORT, "--pack arrays -o OUT", inputs="arrays/pack.yaml"),
    "policy new --output": Writer(Kind.FOLDER, "terms.txt --issuer fabrikam -o OUT", inputs="terms.txt"),
    "policy import-dates --output": Writer(Kind.FOLDER, "dates.md -o OUT", inputs="dates.md"),
    "policy export-dates --output": Writer(Kind.FOLDER, "debian-lifecycle -o OUT"),
    "policy import-catalogue --output": Writer(Kind.FOLDER, "cat/list.csv --mapping cat/mapping.yaml -o OUT", inputs="cat cat/list.csv"),
    "policy update --into": Writer(Kind.FOLDER, "--dates reply.json --into OUT", "packs", "reply.json"),
    "policy publish --output": Writer(Kind.FOLDER, "arrays --key key.pem -o OUT", inputs="arrays key.pem"),
    "policy publish --key": Writer(Kind.REFUSED, "arrays -o new-feed --new-key --key OUT", inputs="arrays/pack.yaml"),
    "case export --output": Writer(Kind.REPORT, f"{CASE} -o OUT"),
    "case packet --output": Writer(Kind.REPORT, f"{CASE} --to cluster-vendor --force -o OUT"),
    "case packet --mapping": Writer(Kind.REPORT, f"{CASE} --to cluster-vendor --force -o packet.zip --mapping OUT", inputs="packet.zip"),
    "case files --output": Writer(Kind.FOLDER, f"{CASE} -o OUT"),
    "case letter --output": Writer(Kind.REPORT, f"{CASE} --force -o OUT"),
    "fleet init --output": Writer(Kind.DRAFT, "fleet.csv -o OUT", inputs="fleet.csv"),
    "fleet normalise --output": Writer(Kind.REPORT, "fleet.csv --mapping mapping.yaml -o OUT", "out.parquet", INVENTORY),
    "fleet check --output": Writer(Kind.REPORT, f"{FLEET} -o OUT", "out.csv", INVENTORY),
    "fleet check --answers": Writer(Kind.REPORT, "fleet.csv --mapping mapping.yaml --answers OUT", "out.csv", INVENTORY),
    "fleet check --report": Writer(Kind.REPORT, f"{FLEET} --report OUT", inputs=INVENTORY),
    "fleet diff --output": Writer(Kind.REPORT, f"{FLEET} --as-of 2009-06-30..2026-01-01 -o OUT", inputs=INVENTORY),
    "fleet plan --output": Writer(Kind.REPORT, f"{FLEET} {THEN} -o OUT", "out.csv", INVENTORY),
    "fleet plan --report": Writer(Kind.REPORT, f"{FLEET} {THEN} --report OUT", inputs=INVENTORY),
    "fleet forecast --output": Writer(Kind.REPORT, f"{FLEET} {THEN} --until 2010-06-30 -o OUT", inputs=INVENTORY),
    "reproduce run --output": Writer(Kind.FOLDER, "lab.yaml -o OUT", inputs="lab.yaml"),
    "serve backup file": Writer(Kind.REPORT, "OUT --data data --force", inputs="data/console.sqlite"),
    "serve restore --data": Writer(Kind.FOLDER, "backup.zip --data OUT", inputs="backup.zip data"),
    "serve site folder": Writer(Kind.FOLDER, "OUT"),
    "collect --output": Writer(Kind.REFUSED, "-o OUT", "out.zip"),
}
ONLY_READ = re.compile(
    r".* (--pack|--cost|--source|--sources|--saved|--mail|--file|--config|--bundle|--later-mapping|paths|files)"
    r"|(fleet \w+|policy import-catalogue) --mapping|(case import|serve restore) file|init words|explain words"
)
STORES = re.compile(r".* (--store|--data)|collect --token-file")
"""The program keeps its own data there; `tests/case/stores/` and `tests/serve/` test them."""


def options_of(*kinds: Kind) -> list:
    return [option for option, writer in WRITERS.items() if writer.kind in kinds]


def read_tree(folder: Path) -> dict[Path, bytes]:
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}


def mode_of(file: Path) -> int:
    return stat.S_IMODE(file.stat().st_mode)


@pytest.fixture(scope="module")
def prepared(command, tmp_path_factory):
    folder = tmp_path_factory.mktemp("outputs")
    for name, text in FILES.items():
        (folder / name).write_text(text.lstrip())
    shutil.copytree(ROOT / "examples/catalogue", folder / "cat")
    shutil.copytree(SHIPPED / "debian-lifecycle", folder / "packs/debian-lifecycle")
    shutil.copy(ROOT / "examples/file-server/today.yaml", folder)
    reply = (ROOT / "tests/inputs/debian-three-columns.json").read_text()
    (folder / "reply.json").write_text(reply.replace("2026-12-31T", "2027-01-04T"))
    shutil.copy(SHIPPED.parent / "plan/cost_model.yaml", folder / "prices.yaml")
    (folder / "lab.yaml").write_text(LAB)
    for name in ("saved", "data"):
        (folder / name).mkdir()
    shutil.copy(folder / "terms.txt", folder / "saved")
    upgrade(folder / "data/console.sqlite")
    for line in (
        "policy import-catalogue cat/list.csv --mapping cat/mapping.yaml -o arrays",
        "policy new terms.txt --issuer fabrikam -o terms",
        "policy publish arrays -o feed --key key.pem --new-key",
        f"case open {MAIL} --issue down --related yes --file terms.txt --store {STORE}",
        f"case act {CASE} support-provider require-removal-for-help",
        "serve backup backup.zip --data data",
    ):
        done = command(*line.split(), cwd=folder)
        assert done.returncode not in (1, 2), done.stderr
    return folder


@pytest.fixture
def folder(prepared, tmp_path):
    return shutil.copytree(prepared, tmp_path / "work")


@pytest.fixture
def write(command, folder):
    def run(option, output):
        return command(*option.split()[:-1], *shlex.split(WRITERS[option].arguments.replace("OUT", output)), cwd=folder)

    return run


def test_each_option_that_names_a_file_is_listed():
    options = set()
    for words, command in command_table().every_command().items():
        for action in build_parser("", command)._actions:
            if re.search(r"\b(FILE|FOLDER|DIR|PATH|PLACE|OUT)\b", str(action.metavar)) or "-o" in action.option_strings:
                options.add(" ".join([*words, (action.option_strings or [action.dest])[-1]]))
    writing = {option for option in options if not ONLY_READ.fullmatch(option) and not STORES.fullmatch(option)}

    assert writing | {"serve restore --data"} == set(WRITERS)


@pytest.mark.parametrize("option", options_of(*Kind))
def test_neither_an_input_nor_the_case_store_is_replaced(write, folder, option):
    before = read_tree(folder)
    for name in (*WRITERS[option].inputs.split(), STORE):
        link = folder / f"link-{WRITERS[option].name}"
        link.symlink_to(name)
        codes = {write(option, output).returncode for output in (name, link.name)}
        link.unlink()

        assert codes <= {1, 2}, name
        assert before.items() <= read_tree(folder).items(), name


@pytest.mark.parametrize("option", options_of(Kind.REPORT, Kind.DRAFT, Kind.REFUSED, Kind.EDITED))
def test_only_a_report_is_replaced_without_a_copy_and_links_and_modes_stay(write, folder, option):
    kind, _, name, _ = WRITERS[option]
    file, link = folder / name, folder / f"link-{name}"
    edited = EDIT + (file.read_bytes() if file.exists() else b"")
    file.write_bytes(edited)
    file.chmod(0o600)
    link.symlink_to(name)
    done = write(option, link.name)
    copies = list(folder.glob("*~"))

    assert (done.returncode in (1, 2)) == (file.read_bytes() == edited) == (kind is Kind.REFUSED), done.stderr
    assert link.is_symlink() and mode_of(file) == 0o600
    assert [(copy.read_bytes(), mode_of(copy)) for copy in copies] == [(edited, 0o600)] * (kind is Kind.DRAFT)
    assert all(copy.name in done.stderr for copy in copies)
    assert kind is not Kind.EDITED or file.read_bytes().startswith(EDIT)


@pytest.mark.parametrize("option", options_of(Kind.FOLDER))
def test_writing_a_folder_again_keeps_what_the_user_put_there(write, folder, option):
    output, link = folder / WRITERS[option].name, folder / "link"
    done = write(option, output.name)
    assert done.returncode not in (1, 2), done.stderr
    own = {output / name: EDIT for name in (".git/HEAD", "README.md", "clauses/own.yaml")}
    for file in own:
        file.parent.mkdir(exist_ok=True)
        file.write_bytes(EDIT)
    files = list(read_tree(output))
    for file in files:
        file.chmod(0o600)
    link.symlink_to(output.name)
    write(option, link.name)

    assert link.is_symlink() and own.items() <= read_tree(output).items()
    assert {mode_of(file) for file in files} == {0o600}


def test_each_edit_of_a_draft_is_kept_once(write, folder):
    for edit in ("first", "second"):
        (folder / "map.yaml").write_text(edit)
        assert [write("fleet init --output", "map.yaml").returncode for _ in range(2)] == [0, 0]

    assert {copy.name: copy.read_text() for copy in folder.glob("*~")} == {"map.yaml.~1~": "first", "map.yaml.~2~": "second"}


def test_an_import_into_its_own_folder_keeps_its_inputs_and_sets_aside_what_it_replaces(command, folder):
    pack = shutil.copytree(folder / "cat", folder / "arrays", dirs_exist_ok=True)
    (clauses,) = pack.glob("clauses/*")
    imported = read_tree(pack)
    shutil.copy(clauses, pack / "clauses/copied.yaml")
    clauses.write_bytes(EDIT)
    done = command("policy", "import-catalogue", "list.csv", "--mapping", "mapping.yaml", "-o", ".", cwd=pack)
    copies = {Path(f"{clauses}.~1~"): EDIT, pack / "clauses/copied.yaml.~1~": imported[clauses]}

    assert read_tree(pack) == imported | copies
    assert all(copy.name in done.stdout for copy in copies)


@pytest.mark.parametrize("suffix", ["txt", "json", "md", "html", "sarif", "xml"])
def test_in_a_folder_of_evidence_only_an_earlier_report_is_replaced(command, tmp_path, suffix):
    web = shutil.copytree(ROOT / "examples/web", tmp_path / "web")
    evidence = read_tree(web)
    report = web / f"report.{suffix}"

    assert [command("check", web, "--full", "-o", report).returncode for _ in range(2)] == [10, 10]
    assert command("check", *web.iterdir(), "-o", report).returncode == 10
    assert command("check", web, "-o", web / "web1.txt").returncode == 2
    assert evidence.items() <= read_tree(web).items()


def test_a_named_input_that_no_reader_takes_is_copied_before_it_is_replaced(command, tmp_path):
    notes = tmp_path / "notes.txt"
    notes.write_text("Call Ann on Monday.")
    done = command("check", ROOT / "examples/web", notes, "-o", notes)

    assert (tmp_path / "notes.txt.~1~").read_text() == "Call Ann on Monday." != notes.read_text()
    assert "notes.txt.~1~" in done.stderr


@pytest.mark.parametrize(
    "line",
    [
        "check broken.xml -o broken.xml",
        "check --each *.yaml -o sarif:mail.yaml",
        "check mail.yaml -o json:out -o text:./out",
        "check mail.yaml -o out.txt --report-wrong out.txt",
        "fleet check fleet.csv -o out.csv --answers out.csv",
        "fleet check fleet.csv -o duckdb:out#rows --report out",
        "fleet check fleet.csv --answers spreadsheet:fleet.csv",
        "plan mail.yaml -o mermaid:mail.yaml",
        "fleet check cat --report cat/list.csv",
        "fleet diff fleet.csv cat/*.csv -o cat/list.csv",
    ],
)
def test_an_output_that_would_replace_another_file_of_the_run_is_refused(command, folder, line):
    (folder / "broken.xml").write_text("<cib")
    before = read_tree(folder)
    done = command(*line.split(), cwd=folder)

    assert done.returncode == 2 and re.search("overwritten|twice", done.stderr)
    assert read_tree(folder) == before


def test_an_exported_case_is_as_private_as_the_store(write, folder):
    write("case export --output", "out")
    assert mode_of(folder / "out") == 0o600


@pytest.mark.parametrize("option", ["check --output", "fleet init --output", "case letter --output"])
def test_a_pipe_is_written_to(write, folder, option):
    os.mkfifo(folder / "pipe")
    write(option, "out")
    with open(os.open(folder / "pipe", os.O_RDONLY | os.O_NONBLOCK), "rb") as pipe:  # noqa: PTH123 - a handle
        write(option, "pipe")
        assert pipe.read() == (folder / "out").read_bytes()
    assert (folder / "pipe").is_fifo()


def test_a_link_to_the_standard_output_does_not_replace_the_log_behind_it(folder):
    log = folder / "log"
    log.write_bytes(EDIT)
    (folder / "stdout").symlink_to(log)
    line = [sys.executable, "-m", "supportable", "check", "mail.yaml", "--quiet", "-o", "json:stdout"]
    with log.open("ab") as stream:
        subprocess.run(line, cwd=folder, env=environment(), stdout=stream, check=False)
    earlier, *report, headline = log.read_bytes().splitlines(keepends=True)

    assert earlier == EDIT and json.loads(b"".join(report))["answer"] and headline.startswith(b"mail")
