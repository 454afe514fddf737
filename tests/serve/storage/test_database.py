"""`Database` behaves alike on SQLite and PostgreSQL, and copies between the two are complete. No console runs here."""

import gzip
import subprocess
import sys
import zipfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from postgresql_server import ENCODED, PASSWORD
from prerequisites import POSTGRESQL
from supportable.errors import StoreError, UsageError
from supportable.serve.storage import copying, keys, serving
from supportable.serve.storage import database as databases
from supportable.serve.storage.backup import check_backup, restore_backup, save_backup
from supportable.serve.storage.database import open_database, open_session, upgrade
from supportable.serve.storage.folder import Folder
from supportable.serve.storage.schema import SCHEMA_STEPS

RELEASED = Path(__file__).parents[2] / "stored" / "6a6ff35"


@pytest.fixture(params=["sqlite", POSTGRESQL])
def address(request, tmp_path):
    made = tmp_path / "console.sqlite" if request.param == "sqlite" else request.getfixturevalue("server").new_database()
    upgrade(made)
    return made


def test_values_and_rows_are_the_same(address, tmp_path):
    """Text sorts by code point, sums and conditions are integers, and any text can be written."""
    names = ["b", "B", "a b", "ab", "é", "Z", "100%?", "\U0001f600", "\uffff"]
    (tmp_path / "export").write_bytes(content := bytes(range(256)) * 999)
    with open_database(address) as database:
        database.write_each("INSERT INTO settings VALUES (?, '?%s')", [[name] for name in names])
        database.write("INSERT INTO fleets VALUES ('local', 'f', ?, '', '', '', '')", "a\0b\ud800")
        insert = "INSERT INTO fleet_files VALUES ('local', ?, 'export', '', '', ?)"
        database.write_file(insert, "f", file=tmp_path / "export", into=("fleet_files", "data"))
        row = database.row("SELECT sum(CAST(? AS BIGINT)) AS count, min(value) = ? AS found, ? + 1 FROM settings", 2**40, "?%s", True)

        assert [name for (name,) in database.each("SELECT name FROM settings ORDER BY name")] == sorted(names)
        assert (repr(tuple(row)), row["count"], row[1:]) == (f"({9 * 2**40}, 1, 2)", 9 * 2**40, (1, 2))
        assert database.row("SELECT name FROM fleets WHERE name = ?", "a\0b\ud800")["name"] == "a\ufffdb\ufffd"
        assert database.row("SELECT data FROM fleet_files")[0] == content
        assert [database.find_free_id("fleets", name=name) for name in ("F", "g")] == ["f-2", "g"]


def test_many_rows_are_written_as_if_one_by_one(address):
    """Where they conflict with each other, the last one wins."""
    upsert = "INSERT INTO settings VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET value = excluded.value"
    with open_database(address) as database:
        for names in (250, 7):
            database.write_each(upsert, [(f"{names} {number % names}", str(number)) for number in range(250)])

        assert (len(database.rows("SELECT * FROM settings")), database.setting("250 249"), database.setting("7 0")) == (257, "249", "245")


def test_one_writer_at_a_time(address, monkeypatch):
    """Readers see only what is committed, a second writer is refused after waiting, and leaving the block rolls back."""
    monkeypatch.setattr(databases, "BUSY_S", 0.05)
    with open_database(address) as first, open_database(address) as reader:
        first.set_setting("name", "saved")
        with pytest.raises(StoreError, match="locked"), open_database(address) as second:
            second.begin()
        assert reader.setting("name") == ""
        first.commit()
        first.set_setting("name", "dropped")
    with open_database(address) as database:
        database.begin()
        assert database.setting("name") == "saved"


def test_a_pooled_connection_comes_back_clean(server, tmp_path, monkeypatch):
    """Locks survive commits but not their block; cursors allow other queries; the pool is bounded, and idle sessions do not use it."""
    monkeypatch.setattr(serving, "POOL_SIZE", 2)
    monkeypatch.setattr(serving, "BUSY_S", 1)
    url = server.new_database()
    with serving.serving(Folder(tmp_path, url=url), print), open_database(url) as other:
        with open_database(url) as holder:
            assert holder.try_lock("work") and holder.try_lock("work")
            holder.write_each("INSERT INTO settings VALUES (?, '')", [[f"{number:04}"] for number in range(2500)])
            holder.commit()
            assert not other.try_lock("work")
            names = holder.each("SELECT name FROM settings WHERE name < 'a' ORDER BY name")
            assert next(names)[0] == "0000" and holder.setting("0001") == "" and len(list(names)) == 2499
            next(holder.each("SELECT name FROM settings"))
            assert other.try_lock("other work")
            with pytest.raises(StoreError, match="no connection became free"), open_database(url) as third:
                third.setting("name")
        with open_database(url) as next_user:
            assert next_user.rows("SELECT 1 FROM pg_cursors WHERE name LIKE 'rows%'") == [] and other.try_lock("work")


def test_servers_that_start_together_migrate_once(server, monkeypatch):
    """Each step runs once, for a new database and for an upgrade; the older version then rejects it. All text uses the C collation."""
    url = server.new_database()
    with ThreadPoolExecutor(3) as threads:
        list(threads.map(upgrade, [url] * 3))
        SCHEMA_STEPS.append("CREATE TABLE later (name TEXT); INSERT INTO later VALUES ('once');")
        try:
            list(threads.map(upgrade, [url] * 3))
        finally:
            SCHEMA_STEPS.pop()

    with open_database(url) as database:
        assert len(database.rows("SELECT * FROM later")) == 1
        columns = "information_schema.columns WHERE table_schema = current_schema AND data_type = 'text'"
        assert [name for (name,) in database.rows(f"SELECT DISTINCT collation_name FROM {columns}")] == ["C"]
    with pytest.raises(StoreError, match=f"has schema {len(SCHEMA_STEPS) + 1}"):
        upgrade(url)


def all_rows(folder, tmp_path, without=()):
    """Return every row of a console and its cases, by table."""
    copy = tmp_path / f"copy-{len(list(tmp_path.iterdir()))}"
    copy.mkdir()
    copying.save_snapshot(folder, copy)
    upgrade(copy / "console.sqlite")
    rows = {}
    for name in ("console.sqlite", "cases.sqlite"):
        with open_session(copy / name) as file:
            rows |= {table.name: sorted(map(tuple, file.rows(table.query))) for table in file.tables() if table.name not in without}
    rows["settings"] = [row for row in rows["settings"] if row[0] != "store"]
    return rows


def released_folder(path, schema):
    """Create and return the data folder of the released console, with a token, migrated to a schema version."""
    path.mkdir()
    zipfile.ZipFile(RELEASED / "console.zip").extract("cases.sqlite", path)
    (path / "console.sqlite").write_bytes(gzip.decompress((RELEASED / "console.sqlite.gz").read_bytes()))
    with open_session(path / "console.sqlite") as file:
        file.migrate(1, schema)
        file.write(
            "INSERT INTO keys (digest, kind, tenant, person, name, may, made_at, ends_at) VALUES (?, ?, ?, 'Eva', '', 'read', '', '9')",
            (keys._digest("sup_secret"), keys.TOKEN, "local"),
        )
        if schema > 1:
            file.write(
                "INSERT INTO sources (tenant, id, fleet, facts, mapping, day, policy, notes) "
                "VALUES ('local', 's', 'inventory', '', '', '', '', '')"
            )
            file.write("INSERT INTO answers VALUES ('local', 'a', 's', 'inventory', 'open', 1, 0, '\t\\N\n')")
            file.write("INSERT INTO systems (tenant, id, answer, name, folded, owner, facts) VALUES ('local', 'x', 'a', 'é', 'é', '', '')")
    return Folder(path)


@pytest.mark.parametrize("schema", range(1, len(SCHEMA_STEPS) + 1))
def test_move_backup_and_restore_lose_no_row(server, command, tmp_path, schema):
    """For every schema, a move preserves tokens and its source; backups of either database restore into either, tokens on request."""
    source, moved = released_folder(tmp_path / "source", schema), Folder(tmp_path / "unused", url=server.new_database())
    files, expected = {path: path.read_bytes() for path in source.path.iterdir()}, all_rows(source, tmp_path)

    assert "2 deployments, 1 fleet and 1 case" in command("serve", "move", "--data", source.path, SUPPORTABLE_DATABASE=moved.url).stdout
    assert {path: path.read_bytes() for path in files} == files and all_rows(moved, tmp_path) == expected
    assert all(expected[table] for table in ("keys", "readings", "fleet_files", "events", "contents"))
    with open_database(moved.url) as database:
        assert keys.find_key(database, "sup_secret", kind=keys.TOKEN).person == "Eva"

    for mark in source.path.glob("*.moved"):
        mark.unlink()
    for name, origin in ({"sqlite": source, "postgresql": moved} if schema == len(SCHEMA_STEPS) else {"sqlite": source}).items():
        save_backup(origin, backup := tmp_path / f"{name}.zip")
        for with_tokens, tokens in ((False, []), (True, [key for key in expected["keys"] if keys.TOKEN in key])):
            for target in (Folder(tmp_path / f"{name}-{with_tokens}"), Folder(tmp_path / "unused", url=server.new_database())):
                restore_backup(backup, target, with_tokens=with_tokens)
                assert all_rows(target, tmp_path) == expected | {"keys": tokens, "replies": []}


def test_a_move_is_all_or_nothing(server, command, tmp_path, monkeypatch):
    """A row altered in transit leaves the target empty. A non-empty target is rejected, and so is a start that would hide the data."""
    source, url = released_folder(tmp_path / "source", 1), server.new_database()
    move = ("serve", "move", "--data", source.path, "--database", url)
    with pytest.raises(UsageError, match="serve move"), serving.serving(source._replace(url=url), print):
        pass
    with monkeypatch.context() as patch:
        session = sys.modules["supportable.serve.storage.postgresql"].PostgresqlSession
        patch.setattr(
            session, "load", lambda self, table, rows, load=session.load: load(self, table, [] if table.name == "texts" else rows)
        )
        assert "the table `texts` differs" in command(*move).stderr
    assert server.execute("SELECT nspname FROM pg_namespace WHERE nspname LIKE 'supportable%'", url.rpartition("/")[2]) == []

    assert command(*move).returncode == 0
    other = ("serve", "move", "--data", released_folder(tmp_path / "other", 1).path, "--database", url)
    for again in (other, ("serve", "restore", RELEASED / "console.zip", "--database", url)):
        assert "already has the data of a console" in command(*again).stderr


def test_no_command_uses_the_old_files_after_a_move(server, command, tmp_path):
    """Each fails and names the database; with the database, the same folder works, and a backup names its source."""
    released_folder(tmp_path / "supportable", len(SCHEMA_STEPS))
    url, home = server.new_database(), {"XDG_DATA_HOME": str(tmp_path)}
    name, backup = url.rpartition("/")[2], ("serve", "backup", tmp_path / "a.zip")
    assert command("serve", "move", "--database", url, **home).returncode == 0

    others = ("serve start", "serve check", "serve link", "serve token t", "serve unit", "case list")
    for words in (backup, ("serve", "move", "--database", server.new_database()), *map(str.split, others)):
        refused = command(*words, **home)
        assert refused.returncode and "was moved to" in refused.stderr and name in refused.stderr, words

    assert name in command(*backup, "--database", url, **home).stdout
    assert command("case", "list", "--store", url, **home).returncode == 0


def test_a_backup_is_a_consistent_snapshot(server, tmp_path, monkeypatch):
    """A transaction that commits while the tables are being copied is neither included nor blocked."""
    restore_backup(RELEASED / "console.zip", folder := Folder(tmp_path, url=server.new_database()))
    save = copying._save

    def after_a_change(*arguments, **named):
        with open_database(folder.url) as database:
            database.write("DELETE FROM deployments")
            database.write("DELETE FROM supportable.texts")
            database.commit()
        save(*arguments, **named)

    monkeypatch.setattr(copying, "_save", after_a_change)
    save_backup(folder, tmp_path / "a.zip")

    assert check_backup(tmp_path / "a.zip").contents == (len(SCHEMA_STEPS), 2, 1, 1)


def test_no_password_is_printed(server, command, tmp_path):
    """This covers a wrong password, a missing database, a malformed URL, another URL scheme, and the systemd unit."""
    url = server.url("missing")
    messages = {
        url: 'database "missing" does not exist',
        url.replace(ENCODED, "s3cret-wrong"): "password authentication failed",
        url.replace(ENCODED, PASSWORD): "the URL of the database cannot be read",
        url.replace("postgresql:", "mysql:"): "is not a PostgreSQL URL",
    }
    for wrong, message in messages.items():
        done = command("serve", "check", "--data", tmp_path, "--database", wrong)
        assert message in done.stderr and "s3cret" not in done.stderr
    unit = command("serve", "unit", "--store", f"{url}?password=s3cret", SUPPORTABLE_DATABASE=url).stdout

    assert f"--database=postgresql://keeper@127.0.0.1:{server.port}/missing" in unit and "s3cret" not in unit


def test_sqlite_needs_no_psycopg(tmp_path):
    """Preparing, using and backing up a SQLite console imports no PostgreSQL driver."""
    program = f"""
import sys, pathlib, supportable.cli.serve.commands
from supportable.serve.storage import backup, folder, serving
data = folder.Folder(pathlib.Path({str(tmp_path)!r}))
with serving.serving(data, print):
    serving.open_cases(data.cases).close()
    backup.save_backup(data, data.path / "a.zip")
sys.exit("psycopg" in sys.modules)"""

    assert subprocess.run([sys.executable, "-c", program]).returncode == 0
