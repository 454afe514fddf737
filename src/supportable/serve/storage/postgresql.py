"""The database of the console (the web server) in PostgreSQL, behaving as in SQLite. Only imported when a URL is given.

A session borrows a connection for each statement, and holds on to it only during a transaction, a lock or an open cursor. So a request
that waits for a worker does not use up the pool.
"""

from __future__ import annotations

import re
import sqlite3
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from functools import lru_cache
from hashlib import sha256
from itertools import chain, count
from pathlib import Path
from typing import TYPE_CHECKING, Any

import psycopg
from psycopg.adapt import Loader
from psycopg.pq import TransactionStatus

from supportable.errors import StoreError
from supportable.files.postgresql import configure_session, connect, describe_server, is_read_only, parameters_of_url, safe_reason
from supportable.serve.storage.schema import SCHEMA_STEPS, SqlTable, for_postgresql

if TYPE_CHECKING:
    from supportable.files.postgresql_pool import Pool

SCHEMA = "supportable_console"
WRITING = "writing"
"""The lock that every writing transaction holds."""

_SETTINGS = {
    "search_path": SCHEMA,
    "jit": "off",
    "cursor_tuple_fraction": "1",
    # The locks of a server whose machine vanished end after about a minute, instead of the system's two hours.
    "tcp_keepalives_idle": "30",
    "tcp_keepalives_interval": "10",
    "tcp_keepalives_count": "3",
}
_FETCHED_AT_ONCE = 1_000
_ANALYZE_AFTER_ROWS = 500
_INSERTED_AT_ONCE = 100
_SIMPLE_INSERT = re.compile(r"([^?]*\bVALUES )(\([^()]*\))([^?]*)")
"""Splits `INSERT INTO t VALUES (?, ?) ON CONFLICT DO NOTHING` into the row `(?, ?)` and what is before and after it."""
_LITERAL_OR_PLACEHOLDER = re.compile(r"'[^']*'|\?")
_CHANGED_TABLE = re.compile(r"(?:INTO|UPDATE|FROM)\s+(\w+)")
_RETRY = "try again when PostgreSQL is available; a write that was interrupted is saved completely or not at all"


class _NumberLoader(Loader):
    """Loads the sum of integers, which has the type `numeric`, as `int`."""

    def load(self, data: Any) -> int | float:
        text = bytes(data)
        return int(text) if text.lstrip(b"-").isdigit() else float(text)


class _BooleanLoader(Loader):
    """Loads a boolean as 0 or 1, as SQLite returns it."""

    def load(self, data: Any) -> int:
        return int(bytes(data) == b"t")


def configure(connection: psycopg.Connection[Any], busy_s: float) -> None:
    """Prepare a new connection for the console."""
    configure_session(connection, busy_s, _SETTINGS)
    connection.adapters.register_loader("numeric", _NumberLoader)
    connection.adapters.register_loader("bool", _BooleanLoader)


@lru_cache(512)
def _number_placeholders(statement: str) -> bytes:
    """Return a statement with PostgreSQL's placeholders.

    >>> _number_placeholders("SELECT '?', ? WHERE a LIKE ?")
    b"SELECT '?', $1 WHERE a LIKE $2"
    """
    numbers = count(1)
    return _LITERAL_OR_PLACEHOLDER.sub(lambda found: f"${next(numbers)}" if found[0] == "?" else found[0], statement).encode()


@lru_cache(512)
def _row_maker(names: tuple[str, ...]) -> Callable[[Sequence[Any]], sqlite3.Row]:
    """Return a maker of `sqlite3.Row`, so that both databases return one type. A row takes its column names from a SQLite cursor."""
    with closing(sqlite3.connect(":memory:")) as connection:
        cursor = connection.execute(f"SELECT {SqlTable('', names).column_list('NULL AS ')}")
        cursor.fetchall()
    return lambda values: sqlite3.Row(cursor, tuple(values))


def _row_factory(cursor: Any) -> Callable[[Sequence[Any]], Any]:
    result = cursor.pgresult
    names = tuple(result.fname(number).decode() for number in range(result.nfields)) if result else ()
    return _row_maker(names) if names else tuple


def _insert_in_batches(connection: psycopg.Connection[Any], statement: str, rows: Sequence[Sequence[object]]) -> int:
    """Insert many rows with each statement, which is much faster than one by one; return how many of the first rows were written."""
    size, parts = _INSERTED_AT_ONCE, _SIMPLE_INSERT.fullmatch(statement)
    if parts is None or len(rows) < size:
        return 0
    head, row_placeholders, tail = parts.groups()
    batch_statement = head + ", ".join([row_placeholders] * size) + tail
    written = len(rows) - len(rows) % size
    batches = (list(chain.from_iterable(rows[start : start + size])) for start in range(0, written, size))
    try:
        with connection.transaction():
            psycopg.RawCursor(connection).executemany(_number_placeholders(batch_statement), batches)
    except psycopg.errors.CardinalityViolation:
        return 0  # ON CONFLICT DO UPDATE cannot change one row twice in one statement
    return written


def _lock_key(name: str) -> int:
    return int.from_bytes(sha256(ascii((SCHEMA, name)).encode()).digest()[:8], signed=True)


class PostgresqlSession:
    """One thread's use of the database. `Database` documents the methods that it passes on."""

    def __init__(self, take: Callable[[], psycopg.Connection[Any]], release_connection: Callable[[Any], None], shown: str) -> None:
        self._take, self._give_back, self.shown = take, release_connection, shown
        self._held: psycopg.Connection[Any] | None = None
        self._has_locks = False
        self._cursors: set[str] = set()
        self._cursor_numbers = count()

    @contextmanager
    def connection(self) -> Iterator[psycopg.Connection[Any]]:
        """Borrow a connection, and give it back afterwards unless a lock, cursor or transaction still needs it.

        After an error it stays with the session. It is not replaced, because its transaction and locks are lost.
        """
        self._held = held = self._held or self._take()
        yield held
        if not (self._has_locks or self._cursors or self._in_transaction()):
            self._held = None
            self._give_back(held)

    def close(self) -> None:
        """Roll back, release all locks and cursors, and give the connection back."""
        held, self._held = self._held, None
        if held is None:
            return
        try:
            held.rollback()
            held.execute("CLOSE ALL; SELECT pg_advisory_unlock_all()", prepare=False)
        except psycopg.Error:
            held.close()
        finally:
            self._cursors.clear()
            self._give_back(held)

    def _in_transaction(self) -> bool:
        return self._held is not None and self._held.pgconn.transaction_status != TransactionStatus.IDLE

    def _execute(self, statement: str, values: Sequence[object] = ()) -> psycopg.RawCursor[Any]:
        with self.connection() as connection:
            # Not prepared: a generic plan would not know whether a filter selects ten systems or 100,000.
            cursor = psycopg.RawCursor(connection, row_factory=_row_factory)
            return cursor.execute(_number_placeholders(statement), values or None, prepare=False)

    def rows(self, query: str, values: Sequence[object] = ()) -> list[sqlite3.Row]:
        return self._execute(query, values).fetchall()

    def each(self, query: str, values: Sequence[object] = ()) -> Iterator[sqlite3.Row]:
        name = f"rows_{next(self._cursor_numbers)}"
        self._cursors.add(name)
        self._execute(f"DECLARE {name} NO SCROLL CURSOR WITH HOLD FOR {query}", values)
        # A cursor that is not read to its end is closed with the session.
        while len(rows := self.rows(f"FETCH {_FETCHED_AT_ONCE} FROM {name}")) == _FETCHED_AT_ONCE:
            yield from rows
        self._cursors.discard(name)
        self._execute(f"CLOSE {name}")
        yield from rows

    def begin(self) -> None:
        if not self._in_transaction():
            # In READ COMMITTED each later statement sees what the previous holder of the lock committed.
            self._execute(f"BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock({_lock_key(WRITING)})")

    def write(self, statement: str, values: Sequence[object] = ()) -> int:
        return self._execute(statement, values).rowcount

    def write_each(self, statement: str, rows: Iterable[Sequence[object]]) -> None:
        # The rows may come from a query of this session, which cannot run while the connection is sending them.
        rows = list(rows)
        if not rows:
            return
        with self.connection() as connection:
            written = _insert_in_batches(connection, statement, rows)
            if remaining := rows[written:]:
                psycopg.RawCursor(connection).executemany(_number_placeholders(statement), remaining)
        if len(rows) >= _ANALYZE_AFTER_ROWS and (table := _CHANGED_TABLE.search(statement)):
            # Autovacuum cannot see uncommitted rows, and plans made for an empty table would scan it for every following row.
            self._execute(f"ANALYZE (SKIP_LOCKED) {table[1]}")

    def write_file(self, statement: str, values: Sequence[object], file: Path, _into: tuple[str, str]) -> None:
        self._execute(statement, (*values, file.read_bytes()))

    def buffer_large_write(self) -> None:
        """Do nothing: readers never wait for writers here."""

    def commit(self) -> None:
        if self._in_transaction() and self._execute("COMMIT").statusmessage != "COMMIT":
            raise StoreError(f"{self.shown} cannot be used: the transaction failed", None, _RETRY)

    def roll_back(self) -> None:
        if self._in_transaction():
            self._execute("ROLLBACK")

    def check_writable(self) -> None:
        # It changes no row, so it needs no lock; a standby, or a user without the right, is refused all the same.
        self._execute("UPDATE settings SET value = value WHERE false")

    def lock(self, name: str, *, wait: bool) -> bool:
        """Take an advisory lock until the session ends, and return whether it was granted."""
        with self.connection() as connection:
            had_locks = self._has_locks
            self._has_locks = True
            query = "SELECT 1 FROM pg_advisory_lock(%s)" if wait else "SELECT pg_try_advisory_lock(%s)"
            granted = connection.execute(query, (_lock_key(name),)).fetchone() == (1,)
            self._has_locks = had_locks or granted
            # A lock on a former primary does not keep out the servers that use the new one.
            return granted and not is_read_only(connection)

    def lock_writers(self) -> None:
        """Keep other writers out until the session ends."""
        self.lock(WRITING, wait=True)

    def has_table(self, name: str) -> bool:
        """Whether a table exists; the name may include a schema."""
        return bool(self.rows("SELECT to_regclass(?) IS NOT NULL AS found", (name,))[0]["found"])

    def schema(self) -> int:
        """Return the schema version, 0 if the console has no tables yet."""
        return int(self.rows("SELECT version FROM schema_version")[0]["version"]) if self.has_table(f"{SCHEMA}.schema_version") else 0

    def migrate(self, version: int, to: int) -> None:
        """Apply the schema steps between two versions in the caller's transaction."""
        if not version:
            # An administrator may have created the schema for a user who cannot create one.
            if self.rows("SELECT to_regnamespace(?) IS NULL AS missing", (SCHEMA,))[0]["missing"]:
                self._execute(f"CREATE SCHEMA {SCHEMA}")
            self._execute("CREATE TABLE schema_version (version integer NOT NULL); INSERT INTO schema_version VALUES (0)")
        for step in SCHEMA_STEPS[version:to]:
            self._execute(for_postgresql(step))
        self._execute("UPDATE schema_version SET version = ?", (to,))

    def snapshot(self) -> None:
        """Read the data as it is now until `roll_back`; writers are not held up."""
        self._execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT 1")

    def dump(self, table: SqlTable) -> Iterator[Sequence[Any]]:
        """Yield the rows of a table one by one, however large they are; no other statement can run meanwhile."""
        with self.connection() as connection, connection.cursor() as cursor:
            yield from cursor.stream(table.query.encode())

    def load(self, table: SqlTable, rows: Iterable[Sequence[object]]) -> None:
        """Fill an empty table."""
        with self.connection() as connection, connection.cursor() as cursor:
            with cursor.copy(f"COPY {table.sql_name} ({table.column_list()}) FROM STDIN".encode()) as copy:
                for row in rows:
                    copy.write_row(row)
            if cursor.rowcount >= _ANALYZE_AFTER_ROWS:
                cursor.execute(f"ANALYZE {table.sql_name}".encode())


@contextmanager
def open_postgresql(url: str, busy_s: float, pool: Pool | None = None) -> Iterator[PostgresqlSession]:
    """Open a session on a pool, or on a connection of its own; psycopg's errors leave the block as `StoreError`."""
    parameters = {} if pool else parameters_of_url(url, "the database")
    # A running server shows its errors to clients, who need not know where the database is.
    shown = "the database" if pool else describe_server(parameters)
    try:
        if pool:
            with closing(PostgresqlSession(pool.take, pool.release_connection, shown)) as session:
                yield session
        else:
            with closing(connect(parameters, busy_s)) as connection:
                configure(connection, busy_s)
                with closing(PostgresqlSession(lambda: connection, lambda _: None, shown)) as session:
                    yield session
    except (psycopg.OperationalError, psycopg.InternalError, psycopg.errors.InsufficientPrivilege) as error:
        raise _explain_error(error, shown, parameters_of_url(url, "the database"), busy_s) from None


def _explain_error(error: psycopg.Error, shown: str, parameters: dict[str, Any], busy_s: float) -> StoreError:
    if isinstance(error, psycopg.errors.LockNotAvailable):
        return StoreError(f"{shown} cannot be used: it was locked for more than {busy_s:g} s", None, "nothing was saved; try again")
    reason = safe_reason(error.diag.message_primary or str(error).partition("\n\tThis probably means")[0], parameters)
    hint = _RETRY
    if isinstance(error, psycopg.errors.InsufficientPrivilege):
        hint = f"make this user the owner of the database, or of the schemas `{SCHEMA}` and `supportable`"
    elif error.sqlstate is None and error.pgconn is not None:
        hint = "check that PostgreSQL is running, and that the URL and the password are correct"
    return StoreError(f"{shown} cannot be used{reason}", None, hint)
