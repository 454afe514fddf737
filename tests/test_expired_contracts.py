"""Every command treats an expired support contract as an absent one."""

import json
from pathlib import Path

import pytest

from command_runs import this_process
from schema_checks import validator
from shipped import shipped_packs
from supportable import Advisor, judge_prepared, prepare
from supportable.answer.judgement import Judgement
from supportable.policy.question import PolicyQuery
from supportable.serve.storage import sources
from supportable.serve.storage.answers import StoreOptions
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.selection import Selection, list_systems
from supportable.serve.work.fleet_answers import renew_fleet

pytestmark = pytest.mark.system("judges fleets")

LAST_DAY, NEXT_DAY, KNOWN = "2026-06-30", "2026-07-01", "2026-12-18"
# Microsoft helps on a hypervisor that is not validated only with a Premier contract (KB 897615).
CLUSTER = """\
deployment: orders
application: SQL Server 2022 Enterprise
os: Windows Server 2022
cluster: Windows Failover Clustering
nodes: 2
hypervisor: KVM
hypervisor_validated: false
"""
PREMIER = f"{{party: Microsoft, premier: true, until: {LAST_DAY}}}"
INVENTORIES = Path(__file__).parent / "inputs/contracts"
FLEET = (INVENTORIES / "inventory.csv", "--mapping", INVENTORIES / "mapping.yaml")


@pytest.fixture
def run(tmp_path):
    """Run a command beside a deployment file with some contracts."""

    def run_with(contracts, *words, day=NEXT_DAY):
        (tmp_path / "d.yaml").write_text(f"{CLUSTER}contracts: [{contracts}]\n")
        return this_process(*words, "--as-of", day, "--known", KNOWN, cwd=tmp_path)

    return run_with


@pytest.mark.parametrize(
    "line",
    [
        "check d.yaml --require limited --quiet",
        "check d.yaml --document KB897615",
        "check d.yaml --change nodes.os.release=windows-server-2025",
        "explain --why-not limited d.yaml",
        "plan d.yaml",
    ],
)
def test_an_expired_contract_gives_the_output_of_an_absent_one(run, line):
    """On its last day the contract still counts."""
    expired, absent = run(PREMIER, *line.split()), run("", *line.split())

    assert (expired.returncode, expired.stdout) == (absent.returncode, absent.stdout)
    assert run(PREMIER, *line.split(), day=LAST_DAY).stdout != run("", *line.split(), day=LAST_DAY).stdout


def test_the_facts_keep_an_expired_contract(tmp_path):
    """Reports and programs still find what the user wrote."""
    (tmp_path / "d.yaml").write_text(f"{CLUSTER}contracts: [{PREMIER}]\n")

    advice = Advisor().check(tmp_path / "d.yaml", as_of=NEXT_DAY, known=KNOWN)

    assert advice.answer.status == "not-supported"
    assert len(advice.judgement.deployment.listing("contracts").items) == 1


@pytest.mark.parametrize(("day", "best"), [(LAST_DAY, "limited"), (NEXT_DAY, "unsupported")])
def test_the_librarys_strict_verdicts_drop_an_expired_contract(tmp_path, day, best):
    (tmp_path / "d.yaml").write_text(f"{CLUSTER}contracts: [{PREMIER}]\n")
    packs = prepare(shipped_packs(), documents="KB897615", as_of=day)

    verdicts = judge_prepared(tmp_path / "d.yaml", packs, as_of=day)

    assert [verdict.best.word for verdict in verdicts if verdict.applies] == [best]


def test_the_timeline_shows_the_end_of_a_contract(run):
    """Both the answer and the vendor's strict level fall on the next day."""
    short = run(PREMIER, "timeline", "d.yaml", day="2026-01-01").stdout
    full = run(PREMIER, "timeline", "d.yaml", "--full", day="2026-01-01").stdout

    assert "1 July 2026" in short
    assert "contract (support provider) is in effect until 30 June 2026" in " ".join(full.split())
    validator("timeline").validate(json.loads(run(PREMIER, "timeline", "d.yaml", "--format", "json").stdout))


@pytest.mark.parametrize("counted_when_opened", [False, True])
def test_a_case_with_an_expired_contract_can_be_handed_over_and_verified(run, tmp_path, monkeypatch, counted_when_opened):
    """That includes a case of an earlier version, whose recorded verdict counted the contract."""
    store = ("--store", tmp_path / "cases.db")
    with monkeypatch.context() as earlier:
        if counted_when_opened:
            earlier.setattr(Judgement, "in_effect", property(lambda judgement: judgement.deployment))
        opened = run(PREMIER, "case", "open", "d.yaml", "--issue", "Failover hangs", *store)

    assert ("Limited support" if counted_when_opened else "Not supported") in opened.stdout
    assert this_process("case", "packet", "orders-1", "--to", "customer", "-o", tmp_path / "packet.zip", *store).returncode == 0
    assert this_process("case", "verify", "orders-1", *store).returncode == 0


@pytest.mark.parametrize("engine", ["tables", pytest.param("duckdb", marks=pytest.mark.swept(sample=1))])
@pytest.mark.parametrize(("day", "unsupported"), [(LAST_DAY, 1), (NEXT_DAY, 2)])
def test_a_fleet_drops_expired_contracts(engine, day, unsupported):
    """Of four equal clusters, one has no contract, and that of another ends."""
    printed = this_process("fleet", "check", *FLEET, "--engine", engine, "--as-of", day, "--known", KNOWN, "--format", "json")
    fleet = json.loads(printed.stdout)
    [microsoft] = [issuer for issuer in fleet["issuers"] if issuer["issuer"] == "microsoft"]

    assert microsoft["levels"]["unsupported"] == fleet["answers"]["statuses"]["not-supported"] == unsupported


def test_a_fleet_differs_between_two_dates_by_a_contract_alone():
    """The same inventory is judged with the contracts of each date."""
    printed = this_process("fleet", "diff", *FLEET, "--as-of", f"{LAST_DAY}..{NEXT_DAY}", "--known", KNOWN).stdout

    assert "ending" in printed
    assert "lasting" not in printed


def test_the_console_judges_a_fleet_again_when_its_next_contract_expires(tmp_path, monkeypatch):
    """Until then, only the contracts that have ended are left out."""
    monkeypatch.chdir(tmp_path)
    address = tmp_path / "console.db"
    upgrade(address)
    with open_database(address) as database:
        database.write("INSERT INTO fleets VALUES ('local', 'f', 'f', '', '', '', '')")
        database.write("UPDATE fleets SET mapping = ?", (INVENTORIES / "mapping.yaml").read_text())
        export = (INVENTORIES / "inventory.csv").read_bytes()
        database.write("INSERT INTO fleet_files VALUES ('local', 'f', 'export', 'inventory.csv', 'digest', ?)", export)
        database.commit()
        [fleet] = sources.load_fleets(database, address)

    renew_fleet(fleet, PolicyQuery(as_of=NEXT_DAY, known=KNOWN), "policy", StoreOptions(due="2030-01-01"))

    with open_database(address) as database:
        unsupported = {system.name for system in list_systems(database, Selection()) if system.summary.status == "not-supported"}
        assert unsupported == {"ending", "without"}
        assert [due for (due,) in database.rows("SELECT due FROM sources")] == ["2027-02-18"]
