"""The database of a console: one SQLite file, its schema, and the steps from an earlier schema.

In: a path. Out: `Database`, for one thread. Nothing is kept before `commit`. As in the store of cases the journal is a rollback journal
with `synchronous` EXTRA, so what was acknowledged is in the one file (sqlite.org/pragma.html#pragma_synchronous). Every row of data begins
with its tenant.
"""

from __future__ import annotations

import re
import sqlite3
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from itertools import chain, count
from pathlib import Path
from typing import Literal

from supportable.errors import StoreError
from supportable.serve.kept.schema import STEPS

APPLICATION = 0x53555043
"""In the header of the file (sqlite.org/pragma.html#pragma_application_id)."""
BUSY_S = 20

_PRAGMAS = ("synchronous = EXTRA", "fullfsync = ON", "foreign_keys = ON", "secure_delete = ON", "trusted_schema = OFF")


class Database:
    """An open database."""

    def __init__(self, connection: sqlite3.Connection) -> None:
        self._connection = connection

    def rows(self, query: str, *values: object) -> Sequence[sqlite3.Row]:
        """Return all rows of a query."""
        return self._connection.execute(query, values).fetchall()

    def row(self, query: str, *values: object) -> sqlite3.Row | None:
        """Return the first row of a query."""
        return next(iter(self.rows(query, *values)), None)

    def each(self, query: str, *values: object) -> Iterator[sqlite3.Row]:
        """Yield the rows of a query as they are at one moment, one at a time; writers wait until the last is taken."""
        with closing(self._connection.execute(query, values)) as cursor:
            yield from cursor

    def begin(self) -> None:
        """Keep other writers out from here to `commit`; slow work belongs before it."""
        if not self._connection.in_transaction:
            self._connection.execute("BEGIN IMMEDIATE")

    def write(self, statement: str, *values: object) -> int:
        """Change rows, and return how many."""
        self.begin()
        return self._connection.execute(statement, values).rowcount

    def write_each(self, statement: str, rows: Iterable[Sequence[object]]) -> None:
        """Run a statement once for each row of values."""
        self.begin()
        self._connection.executemany(statement, rows)

    def write_file(self, statement: str, *values: object, file: Path, into: tuple[str, str]) -> None:
        """Insert a row that has `zeroblob(?)` as its last value, and copy a file `into` that table and column, piece by piece."""
        self.begin()
        row = self._connection.execute(statement, (*values, file.stat().st_size)).lastrowid
        assert row is not None
        with file.open("rb") as source, self._connection.blobopen(*into, row) as blob:
            while piece := source.read(1 << 16):
                blob.write(piece)

    def spare_readers(self) -> None:
        """Keep a large write in memory until `commit`, so that readers wait for the commit alone."""
        self._connection.execute("PRAGMA cache_spill = OFF")

    def commit(self) -> None:
        """Keep what was written."""
        self._connection.commit()

    def roll_back(self) -> None:
        """Take back what was written."""
        self._connection.rollback()

    def setting(self, name: str) -> str:
        """Return how the console last ran: its `origin`, or its `store` of cases."""
        return next((str(row[0]) for row in self.rows("SELECT value FROM settings WHERE name = ?", name)), "")

    def free_id(self, table: Literal["deployments", "fleets"], tenant: str, *, name: str) -> str:
        """Return an id that reads like a name and is not taken; it stays free until `commit`."""
        self.begin()
        letters = unicodedata.normalize("NFKD", name.casefold()).encode("ascii", "ignore").decode()
        stem = re.sub(r"[^a-z0-9]+", "-", letters)[:60].strip("-") or table[:-1]
        query = f"SELECT id FROM {table} WHERE tenant = ? AND id GLOB ?"  # noqa: S608 - one of two names
        taken = {row[0] for row in self.rows(query, tenant, f"{stem}*")}
        return next(one for one in chain([stem], (f"{stem}-{number}" for number in count(2))) if one not in taken)


@contextmanager
def _connected(path: Path) -> Iterator[sqlite3.Connection]:
    try:
        address = f"{path.absolute().as_uri()}?mode=rw"
        with closing(sqlite3.connect(address, uri=True, timeout=BUSY_S, isolation_level=None)) as connection:
            connection.row_factory = sqlite3.Row
            for pragma in _PRAGMAS:
                connection.execute(f"PRAGMA {pragma}")
            yield connection
    except (sqlite3.ProgrammingError, sqlite3.IntegrityError):
        raise  # a defect of ours
    except sqlite3.Error as error:
        hint = "nothing of this was kept; repeat when the file is free and the disk has room, or restore a backup if it is damaged"
        raise StoreError(f"`{path.name}` cannot be used: {error}", None, hint) from None


@contextmanager
def open_database(path: Path) -> Iterator[Database]:
    """Open a database that is there; what is not committed when the block ends is taken back."""
    with _connected(path) as connection:
        yield Database(connection)


def schema_of(path: Path) -> int:
    """Return the number of the schema, 0 for an empty file; refuse files of other programs and of later versions."""
    with _connected(path) as connection:
        application, version = (int(connection.execute(f"PRAGMA {one}").fetchone()[0]) for one in ("application_id", "user_version"))
        if application != APPLICATION and connection.execute("SELECT 1 FROM sqlite_master").fetchone():
            raise StoreError(f"`{path}` is a database of another program", None, "name another folder with `--data`; it was left as it is")
    if version > len(STEPS):
        hint = "use the later version of supportable that wrote it; the file was left as it is"
        raise StoreError(f"`{path}` has schema {version}, this program knows schemas up to {len(STEPS)}", None, hint)
    return version


def upgrade(path: Path) -> Path | None:
    """Make the database, or lead it to this program's schema in one transaction; return the copy that was made before, if any."""
    if not path.exists():
        path.touch(0o600)
    version = schema_of(path)
    if version == len(STEPS):
        return None
    before = path.with_name(f"{path.stem}.schema-{version}.sqlite") if version else None
    if before is not None:
        copy_database(path, before)
    with _connected(path) as connection:
        marks = f"PRAGMA application_id = {APPLICATION}; PRAGMA user_version = {len(STEPS)};"
        connection.executescript(f"BEGIN EXCLUSIVE; {''.join(STEPS[version:])} {marks} COMMIT;")
    return before


def copy_database(path: Path, target: Path) -> None:
    """Copy a SQLite file as it is at one moment, also while it is in use (sqlite.org/backup.html)."""
    target.touch(0o600)
    with _connected(path) as source, _connected(target) as copy:
        source.backup(copy)
