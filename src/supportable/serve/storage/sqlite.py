"""The database of the console (the web server) in a SQLite file. Other modules use it through `database.py`.

As in the case store, the journal is a rollback journal and `synchronous` is EXTRA, so every acknowledged write is in the one file
(sqlite.org/pragma.html#pragma_synchronous).
"""

import sqlite3
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from graphlib import TopologicalSorter
from pathlib import Path

from supportable.errors import StoreError
from supportable.serve.storage.schema import SCHEMA_STEPS, SqlTable, quote_identifier

APPLICATION = 0x53555043
"""Marks the file as a console database (sqlite.org/pragma.html#pragma_application_id)."""

_PRAGMAS = ("synchronous = EXTRA", "fullfsync = ON", "foreign_keys = ON", "secure_delete = ON", "trusted_schema = OFF")


class SqliteSession:
    """One thread's connection to a file. `Database` documents the methods that it passes on."""

    def __init__(self, connection: sqlite3.Connection, path: Path) -> None:
        self._connection, self.shown = connection, str(path)

    def rows(self, query: str, values: Sequence[object] = ()) -> list[sqlite3.Row]:
        return self._connection.execute(query, values).fetchall()

    def each(self, query: str, values: Sequence[object] = ()) -> Iterator[sqlite3.Row]:
        with closing(self._connection.execute(query, values)) as cursor:
            yield from cursor

    def begin(self) -> None:
        if not self._connection.in_transaction:
            self._connection.execute("BEGIN IMMEDIATE")

    def write(self, statement: str, values: Sequence[object] = ()) -> int:
        return self._connection.execute(statement, values).rowcount

    def write_each(self, statement: str, rows: Iterable[Sequence[object]]) -> None:
        self._connection.executemany(statement, rows)

    def write_file(self, statement: str, values: Sequence[object], file: Path, into: tuple[str, str]) -> None:
        # The row is inserted with zeros and then filled piece by piece, so that the file is never in memory as a whole.
        before, _, after = statement.rpartition("?")
        row = self._connection.execute(f"{before}zeroblob(?){after}", (*values, file.stat().st_size)).lastrowid
        assert row is not None
        with file.open("rb") as source, self._connection.blobopen(*into, row) as blob:
            while piece := source.read(1 << 16):
                blob.write(piece)

    def buffer_large_write(self) -> None:
        self._connection.execute("PRAGMA cache_spill = OFF")

    def commit(self) -> None:
        self._connection.commit()

    def roll_back(self) -> None:
        self._connection.rollback()

    def check_writable(self) -> None:
        patience_ms = self.rows("PRAGMA busy_timeout")[0]["timeout"]
        self._connection.execute("PRAGMA busy_timeout = 0")
        try:
            self.begin()
            # Only a real change makes SQLite write its journal.
            self.write("INSERT OR REPLACE INTO settings VALUES ('health', '')")
        except sqlite3.OperationalError as error:
            if error.sqlite_errorcode != sqlite3.SQLITE_BUSY:
                raise
        finally:
            self.roll_back()
            self._connection.execute(f"PRAGMA busy_timeout = {patience_ms}")

    def lock(self, _name: str, *, wait: bool) -> bool:  # noqa: ARG002 - the signature of both sessions
        """Grant any lock: the lock on the data folder admits only one server."""
        return True

    def schema(self) -> int:
        """Return the schema version, 0 for an empty file; refuse a file of another program."""
        application, version = (int(self.rows(f"PRAGMA {name}")[0][name]) for name in ("application_id", "user_version"))
        if application != APPLICATION and self.rows("SELECT 1 FROM sqlite_master LIMIT 1"):
            hint = "specify another folder with `--data`; nothing was changed"
            raise StoreError(f"`{self.shown}` is a database of another program", None, hint)
        return version

    def migrate(self, version: int, to: int) -> None:
        """Apply the schema steps between two versions in one transaction."""
        marks = f"PRAGMA application_id = {APPLICATION}; PRAGMA user_version = {to};"
        self._connection.executescript(f"BEGIN EXCLUSIVE; {''.join(SCHEMA_STEPS[version:to])} {marks} COMMIT;")

    def snapshot(self) -> None:
        """Read the data as it is now until `roll_back`; writers cannot commit meanwhile."""
        self._connection.execute("BEGIN")
        self.rows("SELECT 1 FROM sqlite_master LIMIT 1")

    def copy_to(self, target: SqliteSession) -> None:
        """Copy the whole file as it is at one moment (sqlite.org/backup.html)."""
        self._connection.backup(target._connection)

    def tables(self) -> list[SqlTable]:
        """Return all tables, each after those that it refers to."""
        names = [row["name"] for row in self.rows("SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT GLOB 'sqlite_*'")]
        foreign_keys = {name: self.rows(f"PRAGMA foreign_key_list({quote_identifier(name)})") for name in names}
        parents = {name: {row["table"] for row in rows} - {name} for name, rows in foreign_keys.items()}
        return [
            SqlTable(name, tuple(row["name"] for row in self.rows(f"PRAGMA table_info({quote_identifier(name)})")))
            for name in TopologicalSorter(parents).static_order()
        ]


@contextmanager
def open_sqlite(path: Path, busy_s: float) -> Iterator[SqliteSession]:
    """Open an existing file; SQLite's errors leave the block as `StoreError`."""
    try:
        address = f"{path.absolute().as_uri()}?mode=rw"
        with closing(sqlite3.connect(address, uri=True, timeout=busy_s, isolation_level=None)) as connection:
            connection.row_factory = sqlite3.Row
            for pragma in _PRAGMAS:
                connection.execute(f"PRAGMA {pragma}")
            yield SqliteSession(connection, path)
    except sqlite3.ProgrammingError, sqlite3.IntegrityError:
        raise  # a bug in this program
    except sqlite3.Error as error:
        hint = "nothing was saved; try again when the file is not in use and the disk has space, or restore a backup if it is damaged"
        raise StoreError(f"`{path.name}` cannot be used: {error}", None, hint) from None
