"""Copies all data of a console (the web server) into a *snapshot*, and from a snapshot into PostgreSQL.

A snapshot is a folder with two SQLite files: the console's own tables, and its support cases.

Backups and moves both go through these files. The tables to copy are read from the SQLite side, so new ones need no entry here.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import ExitStack, closing
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING

from supportable.case.stores import postgresql as case_postgresql
from supportable.case.stores.places import open_store
from supportable.case.stores.sqlite import VERSION_TABLE, SqliteStore
from supportable.errors import StoreError, UsageError
from supportable.serve.storage.database import BUSY_S, check_schema, open_database, open_session, open_url, to_storable
from supportable.serve.storage.folder import CASES, DATABASE, Folder
from supportable.serve.storage.schema import SCHEMA_STEPS, SqlTable
from supportable.serve.storage.sqlite import SqliteSession, open_sqlite

if TYPE_CHECKING:
    from supportable.serve.storage.postgresql import PostgresqlSession


def save_snapshot(folder: Folder, target: Path) -> None:
    """Copy the database and the cases into an empty folder, both as they are at one moment, also while servers run."""
    where = folder.cases
    open_store(where).close()  # refuses a damaged store, and one of a later version
    for name in (DATABASE, CASES):
        (target / name).touch(0o600)
    with ExitStack() as stack:
        console = stack.enter_context(open_session(folder.database))
        address = where if "://" in where else Path(where).expanduser()
        has_case_store = isinstance(address, str) or address.exists()
        cases = stack.enter_context(open_session(address)) if has_case_store else None
        with open_database(folder.database) as gate:
            # This third connection holds the write lock, so that the console's tables cannot change between the two snapshots.
            # Both therefore show the moment of the second.
            gate.begin()
            console.snapshot()
            if cases:
                cases.snapshot()
        with open_sqlite(target / DATABASE, BUSY_S) as copy:
            if not isinstance(console, SqliteSession):
                copy.migrate(0, check_schema(console))
            _save(console, copy, schema="")
        console.roll_back()
        if cases:
            if not isinstance(cases, SqliteSession):
                with closing(SqliteStore(target / CASES)) as store:
                    store.create()
            with open_sqlite(target / CASES, BUSY_S) as copy:
                _save(cases, copy, schema=case_postgresql.SCHEMA)


def _tables(file: SqliteSession) -> list[SqlTable]:
    return [table for table in file.tables() if table.name != VERSION_TABLE]


def _save(source: SqliteSession | PostgresqlSession, copy: SqliteSession, *, schema: str) -> None:
    """Copy a whole database into a SQLite file. For PostgreSQL, the file must have the tables already; `schema` is as in `SqlTable`."""
    if isinstance(source, SqliteSession):
        source.copy_to(copy)
        return
    copy.begin()
    _clear(copy, _tables(copy))
    for table in _tables(copy):
        # A case store has no tables before its first case, and an old one lacks the later tables.
        if not schema or source.has_table(table._replace(schema=schema).sql_name):
            insert = f"INSERT INTO {table.sql_name} VALUES ({', '.join('?' * len(table.columns))})"  # noqa: S608 - a quoted name
            copy.write_each(insert, source.dump(table._replace(schema=schema)))
    copy.commit()


def _clear(session: SqliteSession | PostgresqlSession, tables: Sequence[SqlTable]) -> None:
    """Delete the rows that schema steps put into new tables."""
    for table in reversed(tables):
        session.write(f"DELETE FROM {table.sql_name}")  # noqa: S608 - a quoted name


def require_empty(target: PostgresqlSession, *, with_cases: bool) -> None:
    """Refuse a database that has the data of a console; `with_cases`, also one that has cases."""
    cases = f"{case_postgresql.SCHEMA}.cases"
    has_cases = with_cases and target.has_table(cases) and target.rows(f"SELECT 1 FROM {cases} LIMIT 1")  # noqa: S608 - a constant
    if target.schema() or has_cases:
        what = "the data of a console" if target.schema() else "cases"
        raise UsageError(f"{target.shown} already has {what}", None, "specify an empty database with `--database`; nothing was changed")


def load_snapshot(snapshot: Path, url: str, *, with_cases: bool = True) -> None:
    """Migrate a snapshot and copy it into an empty PostgreSQL database. One transaction writes all rows and reads them back."""
    with open_url(url) as target:
        target.lock_writers()
        require_empty(target, with_cases=with_cases)
        target.begin()
        target.migrate(0, len(SCHEMA_STEPS))
        with open_sqlite(snapshot / DATABASE, BUSY_S) as source:
            source.migrate(check_schema(source), len(SCHEMA_STEPS))
            _clear(target, _tables(source))
            _load(source, target, schema="")
        if with_cases:
            with target.connection() as connection:
                case_postgresql.migrate(connection, target.shown)
            with open_sqlite(snapshot / CASES, BUSY_S) as source:
                _load(source, target, schema=case_postgresql.SCHEMA)
        target.commit()


def _load(source: SqliteSession, target: PostgresqlSession, *, schema: str) -> None:
    """Copy each table into PostgreSQL, and check that it reads back the same."""
    for table in _tables(source):
        target_table = table._replace(schema=schema)
        if not target.has_table(target_table.sql_name):
            raise StoreError(f"the table `{table.name}` does not belong to a console", None, "drop it in a copy; nothing was changed")
        target.load(target_table, map(to_storable, source.each(table.query)))
        if _checksum(map(to_storable, source.each(table.query))) != _checksum(target.dump(target_table)):
            raise StoreError(f"the table `{table.name}` differs after it was copied", None, "nothing was changed; please report this")


def _checksum(rows: Iterable[Sequence[object]]) -> int:
    """Return a checksum of rows that does not depend on their order."""
    return sum(int.from_bytes(sha256(ascii([_digest_if_bytes(value) for value in row]).encode()).digest()) for row in rows)


def _digest_if_bytes(value: object) -> object:
    return sha256(value).digest() if isinstance(value, bytes) else value
