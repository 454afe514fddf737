"""Commit 2fe42dbaf had no list of programs. Its console and its case open with those that it stored in other ways."""

import gzip
import json
from contextlib import closing
from pathlib import Path
from zipfile import ZipFile

import pytest
import time_machine

from console_in_process import console_in_process
from supportable.case.duties.case_policy import stored_deployment
from supportable.case.stores.places import open_store
from supportable.serve.storage.backup import restore_backup
from supportable.serve.storage.folder import Folder

MADE = Path(__file__).parent / "2fe42dbaf"
RECEIPT = (MADE / "receipt.txt").read_text().strip()
PROGRAMS = {
    "shop": ["MariaDB 10.4: running", "PostgreSQL 12: running"],
    "installed": ["PostgreSQL 12: installed"],
    "noted": ["MySQL 5.7: mentioned"],
    "foreign": ["PostgreSQL 12: mentioned"],
    "second2": ["PostgreSQL 12: running"],
    "mention2": ["MySQL 5.7: mentioned"],
    "instances2": ["SQL Server 2014: running", "SQL Server 2022: running"],
    "plain2": [],
}


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    folder = Folder(tmp_path_factory.mktemp("stored") / "data")
    restore_backup(MADE / "console.zip", folder)
    with time_machine.travel("2026-12-29T12:00:00Z"), console_in_process(folder.path) as running:
        yield running


def programs_of(console, deployment):
    return [f"{program['name']}: {program['presence']}" for program in console.get(f"/deployments/{deployment}/facts")["programs"]]


@pytest.mark.system("waits for a console to judge two fleets")
class TestConsole:
    def test_each_deployment_has_its_programs(self, console):
        assert {name: programs_of(console, name) for name in PROGRAMS} == PROGRAMS
        for name, programs in PROGRAMS.items():
            page = console.page(f"/deployments/{name}/evidence")
            assert all(f"<bdi>{program.partition(':')[0]}</bdi>" in page for program in programs)

    def test_a_release_of_another_product_is_no_longer_that_of_the_application(self, console):
        application = console.get("/deployments/foreign")["facts"]["workload"]
        assert application["product"] == "sql-server" and application.keys().isdisjoint(("release", "version"))

    def test_the_renewed_lists_find_systems_by_their_programs(self, console):
        def found(product):
            return {system["name"] for system in console.systems(product=product)}

        assert found("PostgreSQL 12") >= {"shop", "foreign", "second1", "second2"}
        assert found("MySQL 5.7") == {"noted", "mention1", "mention2"}
        assert found("SQL Server 2014") == {"instances1", "instances2"} < found("SQL Server 2022")

    def test_the_history_names_a_program_and_can_be_undone(self, console):
        added = console.get("/deployments/shop/readings")["items"][1]
        assert [(change["what"], change["after"]) for change in added["changes"]] == [("program", "MariaDB 10.4")]
        undone = console.post("/deployments/shop/undo", step=2)
        assert programs_of(console, "shop") == ["PostgreSQL 12: running"] and undone["facts"]["nodes"][0]["hypervisor"] == "hyper-v"
        console.post("/deployments/shop/undo", step=undone["reading"])

    def test_a_step_by_hand_doubles_no_program_of_a_row(self, console):
        for name in ("second2", "mention2", "instances2"):
            changed = console.post(f"/deployments/{name}/readings", field="nodes.virtual", value="no")
            assert "program" not in [change["what"] for change in changed["changes"]]
            assert programs_of(console, name) == PROGRAMS[name]


@pytest.fixture
def case(command, tmp_path, monkeypatch):
    """Run a `case` command that must succeed on the imported case, and return what it prints."""
    monkeypatch.chdir(tmp_path)
    Path("wiki.jsonl").write_bytes(gzip.decompress((MADE / "wiki.jsonl.gz").read_bytes()))

    def run(*words):
        result = command("case", *words, "--store", "cases.sqlite")
        assert result.returncode == 0, result.stderr
        return result.stdout

    with time_machine.travel("2026-12-29T12:00:00Z"):
        run("import", "wiki.jsonl")
        yield run


def test_the_case_has_its_program_and_matches_its_receipt(case):
    opened = json.loads(case("show", "wiki", "--format", "json"))["events"][0]["body"]
    with closing(open_store("cases.sqlite")) as store:
        programs = stored_deployment(store, opened["deployment"]["digest"]).programs
    assert [(program.name, program.presence) for program in programs] == [("MariaDB 10.4", "running")]
    assert "the verdict is unchanged" in " ".join(case("verify", "wiki", "--receipt", RECEIPT).split())
    assert case("export", "wiki") == Path("wiki.jsonl").read_text(encoding="utf-8")


@pytest.mark.parametrize("file", ["lab.yaml", "noted.yaml", "terminal.txt"])
def test_the_same_environment_again_is_no_change(case, command, file):
    """One has a second application, one a note and one an installed server. Another application is a change."""
    trial = ("trial", "wiki", file, "--role", "subject", "--outcome", "appeared")
    text = (MADE / "inputs" / file).read_text()
    Path(file).write_text(text)
    assert "2 of 2 trials" in case(*trial)

    Path(file).write_text(text.replace("MariaDB 10.4", "MariaDB 11.4").replace("2022", "2019").replace("8.4.3", "8.0.40"))
    assert "had a different deployment" in command("case", *trial, "--store", "cases.sqlite").stderr


def test_a_packet_hides_the_machine_of_a_program(case):
    Path("more.yaml").write_text("deployment: wiki\nprograms: [{name: MySQL 5.7, node: kestrel}, {name: MySQL 5.6, node: wikinode2}]\n")
    case("evidence", "wiki", "more.yaml")
    case("record", "wiki", "effort", "Restarted kestrel", "--outcome", "not-resolved")
    case("packet", "wiki", "--to", "software-vendor", "-o", "packet.zip")

    with ZipFile("packet.zip") as archive:
        text = b"".join(map(archive.read, archive.namelist())).decode(errors="replace")
    assert "Restarted node-" in text and "kestrel" not in text and "wikinode" not in text
