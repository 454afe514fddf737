"""The console database of 38bc4d2b is migrated completely or not at all, in SQLite and in PostgreSQL."""

import gzip
import signal
import subprocess
import sys
from pathlib import Path

import pytest
import time_machine

from console_in_process import console_in_process
from prerequisites import POSTGRESQL
from running_console import DAY
from supportable.serve.identifying.citations import row_source
from supportable.serve.sources.live_sources import evidence_of_row
from supportable.serve.storage.database import open_session, open_url, schema_of, upgrade
from supportable.serve.storage.knowledge import evidence_to_json
from supportable.serve.storage.schema import SCHEMA_STEPS

RELEASED, SCHEMA = Path(__file__).parent / "38bc4d2b", 3
KILLED = """
import os, pathlib, signal, sys
from supportable.serve.storage import database, postgresql, sqlite

def die(*_):
    os.kill(os.getpid(), signal.SIGKILL)

def dying_before_the_last_statement(session, *versions, migrate=sqlite.SqliteSession.migrate):
    # A small cache makes SQLite write the changed pages into the file before the commit.
    session.rows("PRAGMA cache_size = 1")
    session._connection.set_trace_callback(lambda statement: "user_version" in statement and die())
    migrate(session, *versions)

sqlite.SqliteSession.migrate = dying_before_the_last_statement
postgresql.PostgresqlSession.commit = die
database.upgrade(sys.argv[1] if "://" in sys.argv[1] else pathlib.Path(sys.argv[1]))
"""


def rows_of(address, tables):
    with open_session(address) as session:
        return {table.name: sorted(map(tuple, session.rows(table.query)), key=repr) for table in tables}


@pytest.fixture(params=["sqlite", POSTGRESQL])
def released(request, tmp_path):
    """The address of the released data with its own schema, and the tables of that schema."""
    file = tmp_path / "console.sqlite"
    file.write_bytes(gzip.decompress((RELEASED / "console.sqlite.gz").read_bytes()))
    with open_session(file) as source:
        tables = source.tables()
        if request.param == "sqlite":
            return file, tables
        url = request.getfixturevalue("server").new_database()
        with open_url(url) as target:
            target.begin()
            target.migrate(0, SCHEMA)
            for table in tables:
                target.load(table, map(tuple, source.each(table.query)))
            target.commit()
    return url, tables


def test_a_killed_migration_changes_nothing_and_the_next_loses_nothing(released):
    """After `kill -9` the data has its old schema and rows; after the next start every old row and column is still there."""
    address, tables = released
    before = rows_of(address, tables)

    killed = subprocess.run([sys.executable, "-c", KILLED, str(address)], check=False)
    assert (killed.returncode, schema_of(address), rows_of(address, tables)) == (-signal.SIGKILL, SCHEMA, before)

    upgrade(address)
    assert (schema_of(address), rows_of(address, tables)) == (len(SCHEMA_STEPS), before)
    assert all(before[name] for name in ("deployments", "readings", "fleets", "systems", "answers"))


def test_ids_keep_working_and_duplicates_are_offered(released, tmp_path):
    """Nothing is joined unasked. A row that was saved as a deployment still counts once, and follows its export from now on."""
    address, _ = released
    with open_session(address) as session:
        session.begin()
        ids = {system for (system,) in session.rows("SELECT id FROM systems")}
        ((row, facts),) = session.rows("SELECT id, facts FROM systems WHERE name = 'sql-a'")
        # As that version saved a row; here, when the export still had another release.
        old = evidence_to_json(evidence_of_row(facts.replace("sql-server-2019", "sql-server-2016"), row_source("inventory.csv", "sql-a")))
        session.write("INSERT INTO deployments VALUES ('local', 'saved', 'saved', 1, 'Contoso', ?, 9)", (row,))
        session.write(
            "INSERT INTO readings VALUES ('local', 'saved', 1, ?, 'Eva', 'uploaded', 'saved', 'open', '', '', ?)", (f"{DAY}T00:00:00Z", old)
        )
        session.commit()

    with time_machine.travel(f"{DAY}T18:00:00Z"), console_in_process(tmp_path, url=address if isinstance(address, str) else "") as console:
        listed = {system["deployment"] or system["id"]: system["id"] for system in console.systems()}
        matches = [match["name"] for match in console.get(f"/systems/{listed['files']}/sources")["matches"]]

        assert set(listed.values()) - {listed["saved"]} == ids - {row} and console.get(f"/systems/{row}")["kept_as"] == "saved"
        assert matches == ["waived"] and "sql-server-2019" in facts
        assert console.get("/deployments/saved")["facts"]["workload"]["release"] == "sql-server-2019"
        console.post(f"/systems/{listed['files']}/join", other=listed["waived"])
        assert len(console.systems()) == len(listed) - 1 and console.get("/deployments/waived")["waivers"]
