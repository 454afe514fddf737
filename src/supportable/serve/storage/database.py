"""The database of the console (the web server), in a SQLite file or in PostgreSQL. `open_database` gives a `Database` for either.

Statements are portable SQL with `?` placeholders. Where the two differ, say what you mean: order every list completely, put NULLS FIRST
or LAST where a sorted column can be NULL, and use `lower()` with LIKE, which ignores case only in SQLite. Read rows by column name,
and give each computed column a name in lower case with AS.

There is one writer at a time; in PostgreSQL, an advisory lock sees to that.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from importlib.util import find_spec
from pathlib import Path
from sqlite3 import Row
from typing import TYPE_CHECKING, Literal, NamedTuple

from supportable.errors import StoreError
from supportable.files.installation import install_hint
from supportable.formatting.words import id_from_name
from supportable.serve.storage.schema import SCHEMA_STEPS
from supportable.serve.storage.sqlite import SqliteSession, open_sqlite

if TYPE_CHECKING:
    from supportable.files.postgresql_pool import Pool
    from supportable.serve.storage.postgresql import PostgresqlSession

BUSY_S = 20
"""How many seconds a statement waits for a lock."""
POOLS: dict[str, Pool] = {}
"""The connection pools of a running server, by URL. Commands and workers connect directly."""

_NOT_TEXT = re.compile("[\0\ud800-\udfff]")


def to_storable(values: Iterable[object]) -> list[object]:
    r"""Return values as both databases can store them: NUL and lone surrogates become U+FFFD, and booleans become integers.

    >>> to_storable(["a\0", "\ud800é", True, None]) == ["a\ufffd", "\ufffdé", 1, None]
    True
    """
    stored = []
    for value in values:
        if isinstance(value, str) and ("\0" in value or not value.isascii()):
            value = _NOT_TEXT.sub("\ufffd", value)
        elif isinstance(value, bool):
            value = int(value)
        stored.append(value)
    return stored


def from_row[Record: NamedTuple](kind: type[Record], row: Row, **converted: object) -> Record:
    """Return a record whose fields come from the columns of the same names, except those that are given as `converted`."""
    return kind._make(converted[field] if field in converted else row[field] for field in kind._fields)


class Database:
    """An open database, for one thread. Reads see what is committed; writes are saved by `commit`. Text sorts by code point."""

    def __init__(self, session: SqliteSession | PostgresqlSession) -> None:
        self._session = session

    @property
    def is_shared(self) -> bool:
        """Whether other servers may be using this database too."""
        return not isinstance(self._session, SqliteSession)

    def rows(self, query: str, *values: object) -> Sequence[Row]:
        return self._session.rows(query, to_storable(values))

    def row(self, query: str, *values: object) -> Row | None:
        return next(iter(self.rows(query, *values)), None)

    def records[Record: NamedTuple](self, kind: type[Record], query: str, *values: object) -> list[Record]:
        """Return each row as a record; the query has a column for each of its fields."""
        return [from_row(kind, row) for row in self.rows(query, *values)]

    def each(self, query: str, *values: object) -> Iterator[Row]:
        """Yield the rows of a large query as they are at one moment; in SQLite, writers wait until the last row is read."""
        return self._session.each(query, to_storable(values))

    def begin(self) -> None:
        """Keep all other writers out until `commit`, also those of other servers. Do slow work before this."""
        self._session.begin()

    def write(self, statement: str, *values: object) -> int:
        """Change rows, and return how many."""
        self.begin()
        return self._session.write(statement, to_storable(values))

    def write_each(self, statement: str, rows: Iterable[Sequence[object]]) -> None:
        """Run a statement once for each row of values."""
        self.begin()
        self._session.write_each(statement, map(to_storable, rows))

    def write_file(self, statement: str, *values: object, file: Path, into: tuple[str, str]) -> None:
        """Insert a row whose last placeholder is the content of a file; `into` names its table and column."""
        self.begin()
        self._session.write_file(statement, to_storable(values), file, into)

    def buffer_large_write(self) -> None:
        """Hold a large write in memory until `commit`, so that SQLite's readers wait only for the commit."""
        self._session.buffer_large_write()

    def commit(self) -> None:
        self._session.commit()

    def roll_back(self) -> None:
        self._session.roll_back()

    def check_writable(self) -> None:
        """Fail like a write if the database takes none. It changes nothing, and does not wait for another writer."""
        self._session.check_writable()

    def try_lock(self, name: str) -> bool:
        """Take a named lock unless another server has it, and return whether it is held. SQLite, with its one server, always grants it.

        It lasts across transactions, until the `open_database` block, the process or the connection ends. Asking again is cheap; after a
        lost connection it fails like any other use of this object.
        """
        return self._session.lock(name, wait=False)

    def lock(self, name: str) -> None:
        """Wait for a lock like that of `try_lock`. Call it before `begin`, or two servers can deadlock."""
        self._session.lock(name, wait=True)

    def setting(self, name: str) -> str:
        """Return a stored setting, such as the `origin` or the case `store` that the console last ran with; empty if it is not set."""
        return next((str(row["value"]) for row in self.rows("SELECT value FROM settings WHERE name = ?", name)), "")

    def set_setting(self, name: str, value: str) -> None:
        """Write a setting. Backups include settings, so it must not be a secret."""
        self.write("INSERT INTO settings VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET value = excluded.value", name, value)

    def find_free_id(self, table: Literal["deployments", "fleets"], *, name: str) -> str:
        """Return an unused id made from a name: "Café Nord" gives `cafe-nord`, or else `cafe-nord-2`. It stays unused until `commit`."""
        self.begin()
        stem = id_from_name(name) or table[:-1]
        query = f"SELECT id FROM {table} WHERE tenant = 'local' AND id >= ? AND id < ?"  # noqa: S608 - one of two names
        taken_ids = {row["id"] for row in self.rows(query, stem, f"{stem}~")}
        candidate, number = stem, 1
        while candidate in taken_ids:
            number += 1
            candidate = f"{stem}-{number}"
        return candidate


def open_session(address: Path | str) -> AbstractContextManager[SqliteSession | PostgresqlSession]:
    """Open a file or a PostgreSQL URL at the level below `Database`, for migrations and copies."""
    return open_sqlite(address, BUSY_S) if isinstance(address, Path) else open_url(address)


def open_url(url: str) -> AbstractContextManager[PostgresqlSession]:
    """Open a PostgreSQL database at the level below `Database`."""
    if url not in POOLS:
        missing = [name for name in ("psycopg", "psycopg_pool") if find_spec(name) is None]
        if missing:
            raise StoreError(f"a database in PostgreSQL needs the package `{missing[0]}`", hint=install_hint("server"))
    from supportable.serve.storage.postgresql import open_postgresql

    return open_postgresql(url, BUSY_S, POOLS.get(url))


@contextmanager
def open_database(address: Path | str) -> Iterator[Database]:
    """Open an existing database, and roll back what is not committed when the block ends.

    If the database is busy or unreachable, the block ends with `StoreError`. Catch it outside the block.
    """
    with open_session(address) as session:
        yield Database(session)


def check_schema(session: SqliteSession | PostgresqlSession) -> int:
    """Return the schema version; refuse a database that a later version wrote."""
    if (version := session.schema()) > len(SCHEMA_STEPS):
        hint = "use the later version of supportable that wrote it; nothing was changed"
        raise StoreError(f"`{session.shown}` has schema {version}, this program knows schemas up to {len(SCHEMA_STEPS)}", None, hint)
    return version


def schema_of(address: Path | str) -> int:
    """Return the schema version, 0 for a missing or empty database; refuse those of other programs and of later versions."""
    if isinstance(address, Path) and not address.is_file():
        return 0
    with open_session(address) as session:
        return check_schema(session)


def upgrade(address: Path | str) -> Path | None:
    """Create the tables, or migrate them in one transaction. A SQLite file is copied first: return the copy, if one was made."""
    if (version := schema_of(address)) == len(SCHEMA_STEPS):
        return None
    if isinstance(address, str):
        with open_url(address) as session:
            # Taken before the transaction begins: inside one, PostgreSQL may not yet see the tables that another server just created.
            session.lock_writers()
            session.begin()
            session.migrate(check_schema(session), len(SCHEMA_STEPS))
            session.commit()
        return None
    copy_path = address.with_name(f"{address.stem}.schema-{version}.sqlite") if version else None
    (copy_path or address).touch(0o600)
    with open_sqlite(address, BUSY_S) as file:
        if copy_path is not None:
            with open_sqlite(copy_path, BUSY_S) as copy:
                file.copy_to(copy)
        file.migrate(version, len(SCHEMA_STEPS))
    return copy_path
