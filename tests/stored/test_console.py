"""The database and the backup of a released commit are migrated completely, and their answers are updated as dates pass."""

import gzip
import json
import time
from pathlib import Path

import pytest

from running_console import DAY, REUSE_WORKERS, Console, as_far_as
from shipped import CACHE
from supportable import Advisor
from supportable.policy.question import PolicyQuery
from supportable.serve.renewing.renewal import Renewal, policy_digest
from supportable.serve.storage import changes
from supportable.serve.storage.backup import check_folder, restore_backup
from supportable.serve.storage.database import open_database, upgrade
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.schema import SCHEMA_STEPS
from supportable.serve.storage.selection import Selection, list_systems

HERE = Path(__file__).parent


def stored(path):
    with open_database(path) as database:
        tables = {"readings": "*", "fleets": "*", "fleet_files": "*", "handed_out": "tenant, case_id, at, person, what, digest"}
        return [[tuple(row) for row in database.rows(f"SELECT {columns} FROM {name}")] for name, columns in tables.items()]


@pytest.mark.parametrize(
    ("commit", "version", "counts"),
    [
        ("6a6ff35", 1, (2, 1, 1)),
        ("38bc4d2b", 3, (3, 1, 1)),
        ("a02f2cf6", 4, (4, 1, 1)),
        ("6cdb5850", 4, (4, 1, 1)),
        ("cc02afd8", 4, (4, 1, 1)),
        ("0c9d3b25", 4, (4, 1, 1)),
        ("6d637e06", 4, (4, 1, 1)),
        ("75946d48", 4, (4, 1, 1)),
        ("32a89f70", 4, (4, 1, 1)),
        ("65e2464f", 4, (4, 1, 1)),
        ("994306c1", 4, (4, 1, 1)),
        ("82cdc4359", 4, (5, 2, 1)),
        ("a40c6c9e8", 5, (6, 2, 1)),
    ],
)
def test_the_backup_is_migrated_with_every_row(tmp_path, commit, version, counts):
    """It is restored with its own schema; a migration preserves every row, and saves a copy of the old database."""
    folder = Folder(tmp_path / "data")
    assert restore_backup(HERE / commit / "console.zip", folder).contents == (version, *counts)
    before = stored(folder.database)

    assert stored(upgrade(folder.database) or folder.database) == stored(folder.database) == before
    assert check_folder(folder) == (len(SCHEMA_STEPS), *counts)


@pytest.mark.system("starts several consoles")
@pytest.mark.parametrize(
    ("commit", "count"),
    [
        ("6a6ff35", 7),
        ("38bc4d2b", 8),
        ("a02f2cf6", 9),
        ("6cdb5850", 9),
        ("cc02afd8", 9),
        ("0c9d3b25", 9),
        ("6d637e06", 9),
        ("75946d48", 9),
        ("32a89f70", 9),
        ("65e2464f", 9),
        ("994306c1", 9),
        ("82cdc4359", 12),
        ("a40c6c9e8", 13),
    ],
)
def test_the_database_is_judged_at_the_start_and_again_when_a_date_passes(tmp_path, commit, count):
    """The API replies are unchanged and all systems are listed without changes; a month later, the ends of support are recorded."""
    # The history shows a value by its name for people, and this one is now spelled out.
    recorded = (HERE / commit / "console-replies.json").read_text().replace('"after": "EUS"', '"after": "Extended Update Support"')
    folder, then = Folder(tmp_path / "data"), json.loads(recorded)
    folder.path.mkdir()
    folder.database.write_bytes(gzip.decompress((HERE / commit / "console.sqlite.gz").read_bytes()))

    with Console(folder.path, before=REUSE_WORKERS) as console:
        console.ready("/systems.csv")
        now = {path: console.api.get(path).json() for path in then}
        assert as_far_as(now, then) == then
        listed = console.api.get("/systems").json()["items"]
        assert [system["as_of"] for system in listed] == [DAY] * count
        assert [system["name"] for system in listed if system["name"] == "waived" and system["status"] == "not-supported"] == []
        if commit == "6a6ff35":  # it stored no answers, so none can have changed
            assert console.api.get("/changes").json()["items"] == []

    renewal = Renewal(folder, Advisor(), lambda: PolicyQuery(as_of="2027-01-13", known="2027-01-13", cache=CACHE))
    renewal.start()
    while [job for job in renewal.pending(wait_s=60) if not job.problems]:
        time.sleep(0.05)
    renewal.stop()

    with open_database(folder.database) as database:
        assert [system.day for system in list_systems(database, Selection())] == ["2027-01-13"] * count
        found = {change.name: change.kind for change in changes.list_changes(database, Selection(), limit=99) if change.cause == "day"}
    assert found["asked"] == found["sql-a"] == "worse" and "files" not in found


@pytest.mark.system("starts a console")
def test_edits_of_a_rows_programs_outlast_the_next_step(tmp_path):
    """A step reads the export again. Somebody had removed .NET 6 from the row, and made PostgreSQL its main application."""
    folder = Folder(tmp_path / "data")
    restore_backup(HERE / "82cdc4359" / "console.zip", folder)

    with Console(folder.path, before=REUSE_WORKERS) as console:
        console.ready("/systems.csv")
        step = {"field": "nodes.virtual", "value": "no"}
        facts = console.api.post("/deployments/shop/readings", json=step).raise_for_status().json()["facts"]

    assert facts["workload"]["release"] == "postgresql-12"
    assert sorted(program["name"] for program in facts["programs"]) == ["SQL Server 2022", "Tomcat 8.5"]


@pytest.mark.system("starts a console")
def test_paid_support_that_was_uploaded_or_typed_is_restored(tmp_path):
    folder = Folder(tmp_path / "data")
    restore_backup(HERE / "a40c6c9e8" / "console.zip", folder)

    with Console(folder.path, before=REUSE_WORKERS) as console:
        console.ready("/systems.csv")
        facts = {name: json.dumps(console.api.get(f"/deployments/{name}").json()["facts"]) for name in ("terms", "shop")}

    assert all(term in facts["terms"] for term in ("2027-06-30", "2027-12-31", "2027-05-31", "RISK-114"))
    assert "2027-09-30" in facts["shop"]


def test_changing_a_pack_changes_the_policy_digest(tmp_path):
    """The digest decides when answers are re-evaluated, so it depends on the content of a pack's files."""
    digests = set()
    for text in ("a", "b"):
        (tmp_path / "pack.yaml").write_text(text)
        digests.add(policy_digest([tmp_path]))

    assert len(digests) == 2
