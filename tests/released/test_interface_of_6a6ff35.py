"""Programs written against commit 6a6ff35 keep working, and the files that it wrote still open. `6a6ff35/make.py` recorded both."""

from __future__ import annotations

import gzip
import json
import zipfile
from pathlib import Path

import pytest

import interface
from every_command import command_lines, run_all
from shipped import shipped_packs
from supportable import Known, deployment_from, load_packs

MADE = Path(__file__).parent / "6a6ff35"
RECORDED = json.loads(gzip.decompress((MADE / "interface.json.gz").read_bytes()))
DAYS = ("--as-of", "2026-12-18", "--known", "2026-12-18")


@pytest.fixture
def run(command, tmp_path):
    """Run a command in a folder with the stored files, and assert that it gives a result."""
    with zipfile.ZipFile(MADE / "stored.zip") as archive:
        archive.extractall(tmp_path)

    def output(*words: object) -> str:
        done = command(*words, cwd=tmp_path)
        assert done.returncode in (0, 10, 11), done.stderr
        return done.stdout

    return output


@pytest.mark.parametrize("part", ["library", "routes", "schemas"])
def test_no_name_is_lost(part):
    """Every exported name, member, parameter, route, property and enumerated value still exists."""
    assert interface.missing(RECORDED[part], getattr(interface, f"of_{part}")()) == []


def test_commands_keep_their_exit_codes_and_keys(tmp_path_factory):
    """The command lines of that commit exit as they did, and their JSON, SARIF and CSV have every key and column."""
    folder, results = run_all(tmp_path_factory.getbasetemp(), "1")

    assert interface.missing(RECORDED["commands"], interface.of_commands(command_lines(), results, folder)) == []


def test_a_deployment_accepts_every_released_field_and_value():
    """Each field of that commit, with each of its values, is read as that value."""
    samples = {"boolean": [True, False], "integer": [3], "version": ["1.2.3"], "text": ["a text"], "date": ["2026-01-31"]}
    wrong = []
    for name, (kind, *values) in RECORDED["fields"].items():
        group, *path = name.split(".")
        listed = group in ("nodes", "contracts", "changes", "components")
        for value in values or samples[kind]:
            tree = value
            for part in reversed(path):
                tree = {part: tree}
            deployment = deployment_from({group: [{"name": "a", **tree}] if listed else tree})
            fact = (deployment.listing(group).items[0] if listed else deployment).fact(name)
            if not isinstance(fact, Known) or fact.value != value:
                wrong.append((name, value, fact))

    assert wrong == []


def test_deployment_files_are_judged(run):
    """The examples of that commit, and the files that its `init` and `ask --keep` wrote."""
    statuses = RECORDED["statuses"]

    assert {name: json.loads(run("check", name, *DAYS, "--format", "json"))["answer"]["status"] for name in statuses} == statuses


def test_packs_load_and_waivers_keep_their_digests(run, tmp_path):
    """Packs that it shipped, imported or generated still load. A waiver names its rule by a digest, which must not change."""
    for name in ("arrays", "dates", "terms"):
        assert json.loads(run("policy", "show", name, "--pack", name, "--format", "json"))
    copied = load_packs(sorted((tmp_path / "packs").iterdir()))
    digests = {clause.id: clause.digest for pack in (*shipped_packs(), *copied) for clause in pack.clauses}

    assert {name: digests.get(name) for name in RECORDED["digests"]} == RECORDED["digests"]


def test_the_released_cost_model_is_still_valid(run):
    """The cost model of that commit, which users copy and edit, can still price a plan."""
    plan = json.loads(run("plan", "examples/file-server/today.yaml", "--cost", "prices.yaml", *DAYS, "--format", "json"))

    assert plan["ways"][0]["cost"] > 0


def test_the_released_mapping_gives_the_same_rows(run, tmp_path):
    """The mapping that `fleet init` proposed gives every value of the normal form that was stored with it."""
    from pyarrow.parquet import read_table

    run("fleet", "normalise", "examples/fleet/inventory.csv", "--mapping", "proposed.yaml", "-o", "now.parquet")
    then, now = (read_table(tmp_path / name).to_pylist() for name in ("proposed.parquet", "now.parquet"))

    assert len(then) == 5 and list(interface.lost(then, now)) == []


@pytest.mark.parametrize("name", ["mail-1", "mail-2"])
def test_the_released_case_store_and_export_are_read_completely(run, tmp_path, name):
    """A case with trials, and one that was reopened, corrected and erased: same events and state, and the old receipt verifies."""
    then = json.loads((tmp_path / f"{name}.json").read_text())
    run("case", "import", "mail-2.jsonl", "--store", "imported.sqlite")

    for store in ("cases.sqlite", "imported.sqlite")[: 1 + (name == "mail-2")]:
        now = json.loads(run("case", "show", name, "--store", store, "--format", "json"))
        assert interface.missing({"": [*interface.keys(then)]}, {"": [*interface.keys(now)]}) == []
        assert [event["digest"] for event in now["events"]] == [event["digest"] for event in then["events"]]
        assert {key: now["case"]["state"][key] for key in then["case"]["state"]} == then["case"]["state"]
        receipt = "{number}:{digest}".format(**then["case"]["receipt"])
        assert json.loads(run("case", "verify", name, "--store", store, "--receipt", receipt, "--format", "json"))["whole"]
