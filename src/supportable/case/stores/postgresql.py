"""The store for support cases in a PostgreSQL database, for sharing: schema, connection, transactions and error messages.

`store.py` has the queries. Triggers keep the logs append-only, except for the erasure of names and free text.

If the connection is lost during a commit, the outcome is unknown, so the error tells the user to check the case.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from supportable.case.stores.store import BUSY_S, NOTHING_SAVED, CaseStore, Transaction, damage_error
from supportable.errors import CaseConflict, StoreError
from supportable.files.installation import install_hint
from supportable.files.postgresql import URL_FORM, configure_session, connect, describe_server, parameters_of_url, safe_reason

if TYPE_CHECKING:
    from psycopg import Connection

    from supportable.files.postgresql_pool import Pool

SCHEMA = "supportable"

_TABLES = """
CREATE TABLE supportable.store (version integer NOT NULL);
INSERT INTO supportable.store VALUES (0);
CREATE TABLE supportable.cases (
    id text PRIMARY KEY, first_at text NOT NULL, last_at text NOT NULL,
    number integer NOT NULL, digest text NOT NULL, summary text NOT NULL
);
CREATE TABLE supportable.events (
    case_id text NOT NULL REFERENCES supportable.cases (id), number integer NOT NULL, at text NOT NULL, kind text NOT NULL,
    body text NOT NULL, previous text NOT NULL, digest text NOT NULL,
    PRIMARY KEY (case_id, number)
);
CREATE TABLE supportable.contents (digest text PRIMARY KEY, compressed bytea NOT NULL);
CREATE TABLE supportable.case_contents (
    case_id text NOT NULL REFERENCES supportable.cases (id), digest text NOT NULL REFERENCES supportable.contents (digest),
    PRIMARY KEY (case_id, digest)
);
CREATE FUNCTION supportable.only_added() RETURNS trigger LANGUAGE plpgsql AS
$$ BEGIN RAISE EXCEPTION '% are only added', TG_TABLE_NAME; END $$;
CREATE TRIGGER cases_only_grow BEFORE UPDATE ON supportable.cases FOR EACH ROW
WHEN (NEW.id <> OLD.id OR NEW.first_at <> OLD.first_at OR NEW.number <= OLD.number) EXECUTE FUNCTION supportable.only_added();
CREATE TRIGGER cases_never_go BEFORE DELETE OR TRUNCATE ON supportable.cases EXECUTE FUNCTION supportable.only_added();
"""
_APPEND_ONLY = """
CREATE TRIGGER {table}_never_change BEFORE UPDATE OR DELETE OR TRUNCATE ON supportable.{table} EXECUTE FUNCTION supportable.only_added();
"""
_TEXTS = """
CREATE TABLE supportable.texts (
    case_id text NOT NULL, number integer NOT NULL, salt text NOT NULL, texts text NOT NULL,
    PRIMARY KEY (case_id, number), FOREIGN KEY (case_id, number) REFERENCES supportable.events (case_id, number)
);
CREATE TRIGGER texts_never_change BEFORE UPDATE ON supportable.texts EXECUTE FUNCTION supportable.only_added();
CREATE FUNCTION supportable.only_emptied() RETURNS trigger LANGUAGE plpgsql AS
$$ BEGIN
IF NEW.body = '{}' AND (NEW.case_id, NEW.number, NEW.at, NEW.kind, NEW.previous, NEW.digest)
    = (OLD.case_id, OLD.number, OLD.at, OLD.kind, OLD.previous, OLD.digest)
    AND EXISTS (SELECT 1 FROM supportable.events WHERE case_id = OLD.case_id AND kind = 'removed' AND number > OLD.number)
THEN RETURN NEW; END IF;
RAISE EXCEPTION '% are only added', TG_TABLE_NAME; END $$;
CREATE FUNCTION supportable.only_after_removal() RETURNS trigger LANGUAGE plpgsql AS
$$ BEGIN
IF EXISTS (SELECT 1 FROM supportable.events WHERE kind = 'removed') THEN RETURN OLD; END IF;
RAISE EXCEPTION '% are only added', TG_TABLE_NAME; END $$;
DROP TRIGGER events_never_change ON supportable.events;
CREATE TRIGGER events_never_change BEFORE DELETE OR TRUNCATE ON supportable.events EXECUTE FUNCTION supportable.only_added();
CREATE TRIGGER events_only_emptied BEFORE UPDATE ON supportable.events FOR EACH ROW EXECUTE FUNCTION supportable.only_emptied();
"""
_DELETE_AFTER_REMOVAL = """
DROP TRIGGER {table}_never_change ON supportable.{table};
CREATE TRIGGER {table}_never_change BEFORE UPDATE OR TRUNCATE ON supportable.{table} EXECUTE FUNCTION supportable.only_added();
CREATE TRIGGER {table}_go_after_removal BEFORE DELETE ON supportable.{table}
FOR EACH ROW EXECUTE FUNCTION supportable.only_after_removal();
"""
"""Names and free text are stored apart from the events, so that they can be erased, but only after an event records it."""
MIGRATIONS = (
    _TABLES + "".join(_APPEND_ONLY.format(table=table) for table in ("events", "contents", "case_contents")),
    _TEXTS + "".join(_DELETE_AFTER_REMOVAL.format(table=table) for table in ("contents", "case_contents")),
)
"""Step n migrates schema n to schema n + 1; a released step never changes. Bodies are text, not `jsonb`, because their bytes are hashed."""

_MIGRATION_LOCK = 0x737570706F7274
"""The advisory lock for creating or migrating the schema ("support" in ASCII)."""

_IN_OUR_SCHEMA = f"SET LOCAL search_path = {SCHEMA}"
_BEGIN_READ = f"BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; {_IN_OUR_SCHEMA}"
_BEGIN_WRITE = f"BEGIN ISOLATION LEVEL READ COMMITTED READ WRITE; {_IN_OUR_SCHEMA}"

_OUTCOME_UNKNOWN = "check the case: the last entry was saved completely or not at all"
_MESSAGES = {
    "55P03": ("is locked by another program", "try again when it has finished"),
    "25006": ("is read-only", f"{NOTHING_SAVED}; specify the server that accepts writes"),
    "42501": ("permission denied for this user", "have its administrator grant the rights on the schema `supportable`"),
    "53100": ("cannot grow: the disk of the server is full", f"{NOTHING_SAVED}; free some space, then try again"),
    "54000": ("cannot store a value this large", NOTHING_SAVED),
    "57014": ("the operation was cancelled", f"{NOTHING_SAVED}; try again"),
}
"""By SQLSTATE (PostgreSQL manual, appendix A)."""
_DAMAGE_STATE_CLASSES = ("XX", "42", "22")
"""The SQLSTATE classes for corrupt pages, tables that differ from the schema, and invalid values."""


class _Transaction:
    def __init__(self, connection: Connection[Any], where: str) -> None:
        self._connection = connection
        self._version = _schema_version(connection, where)

    def schema_version(self) -> int:
        return self._version

    def rows(self, query: str, *values: object) -> Sequence[tuple[Any, ...]]:
        return self._connection.execute(_for_psycopg(query), values).fetchall()

    def locked_rows(self, query: str, *values: object) -> Sequence[tuple[Any, ...]]:
        return self.rows(f"{query} FOR UPDATE", *values)

    def write(self, statement: str, rows: Sequence[Sequence[object]]) -> None:
        if rows:
            with self._connection.cursor() as cursor:
                cursor.executemany(_for_psycopg(statement), rows)

    def add_content(self, digest: str, compressed: bytes) -> None:
        # The writer of another case may be adding the same content.
        self.write("INSERT INTO contents VALUES (?, ?) ON CONFLICT DO NOTHING", [(digest, compressed)])


def _for_psycopg(statement: str) -> bytes:
    return statement.replace("?", "%s").encode()


class PostgresqlStore(CaseStore):
    """A store in the schema `supportable`, which the first write creates. With a `pool` it borrows a connection for each operation."""

    def __init__(self, url: str, busy_s: float = BUSY_S, pool: Pool | None = None) -> None:
        try:
            import psycopg
        except ImportError:
            raise StoreError("a store in PostgreSQL needs the package `psycopg`", hint=install_hint("server")) from None
        self._psycopg = psycopg
        self._parameters = parameters_of_url(url, "the store")
        self._where = describe_server(self._parameters)
        self._busy_s, self._pool = busy_s, pool
        self._open_connection: Connection[Any] | None = None
        if pool is not None:
            return
        try:
            with self._explain_errors():
                _schema_version(self._connection(), self._where)
        except StoreError:
            self.close()
            raise

    def close(self) -> None:
        if self._open_connection is not None:
            self._open_connection.close()
            self._release_to_pool()
            self._open_connection = None

    def _release_to_pool(self) -> None:
        """Return a borrowed connection to the pool. Without a pool, the store keeps its connection."""
        if self._pool is not None and self._open_connection is not None:
            self._pool.release_connection(self._open_connection)
            self._open_connection = None

    @contextmanager
    def _reading(self) -> Iterator[Transaction | None]:
        with self._explain_errors(), self._transaction(_BEGIN_READ) as connection:
            transaction = _Transaction(connection, self._where)
            yield transaction if transaction.schema_version() else None

    @contextmanager
    def _writing(self) -> Iterator[Transaction]:
        with self._explain_errors():
            if _schema_version(self._connection(), self._where) < len(MIGRATIONS):
                self._migrate(self._connection())
            with self._transaction(_BEGIN_WRITE) as connection:
                yield _Transaction(connection, self._where)

    def _migrate(self, connection: Connection[Any]) -> None:
        """Migrate to the current schema, one program at a time.

        The lock is a session lock, taken before the transaction begins. PostgreSQL refreshes its catalogue cache when a transaction begins,
        so a lock inside it could miss the schema that another session created during the wait.
        """
        try:
            connection.execute("SELECT pg_advisory_lock(%s)", (_MIGRATION_LOCK,))
            with self._transaction(_BEGIN_WRITE):
                migrate(connection, self._where)
            connection.execute("SELECT pg_advisory_unlock(%s)", (_MIGRATION_LOCK,))
        except StoreError, self._psycopg.errors.UniqueViolation, self._psycopg.errors.DeadlockDetected:
            self.close()  # releases the lock; `_explain_errors` closes the connection after other errors
            raise

    @contextmanager
    def _transaction(self, begin: str) -> Iterator[Connection[Any]]:
        connection = self._connection()
        connection.execute(begin.encode())
        try:
            yield connection
            connection.execute("COMMIT")
        except BaseException:
            try:
                connection.execute("ROLLBACK")
            except self._psycopg.Error:
                self.close()
            raise

    @contextmanager
    def _explain_errors(self) -> Iterator[None]:
        """Convert psycopg's errors to `StoreError`, and close a failed connection so that the next use starts clean."""
        errors = self._psycopg.errors
        try:
            yield
        except errors.UniqueViolation, errors.SerializationFailure, errors.DeadlockDetected:
            raise CaseConflict(
                f"{self._where}: another writer changed the case first, so nothing was saved",
                hint="review the case, then repeat the entry if it still applies",
            ) from None
        except (self._psycopg.OperationalError, self._psycopg.DatabaseError) as error:
            # The codes 57P.. say that the server ended the session, for example at its shutdown.
            is_connection_lost = (
                self._open_connection is None
                or self._open_connection.broken
                or self._open_connection.closed
                or (error.sqlstate or "").startswith("57P")
            )
            self.close()
            if error.sqlstate in _MESSAGES:
                what, hint = _MESSAGES[error.sqlstate]
                waited = f" (waited {self._busy_s:g} s)" if error.sqlstate == "55P03" else ""
                raise StoreError(f"{self._where}: {what}{waited}", hint=hint) from None
            if is_connection_lost:
                raise StoreError(f"{self._where}: the connection to the server was lost", hint=_OUTCOME_UNKNOWN) from None
            reason = error.diag.message_primary or type(error).__name__
            if (error.sqlstate or "")[:2] in _DAMAGE_STATE_CLASSES:
                raise damage_error(self._where, f"is damaged, or not a case store: {reason}") from None
            raise StoreError(f"{self._where}: the server reported an error: {reason}", hint=_OUTCOME_UNKNOWN) from None
        finally:
            self._release_to_pool()

    def _connection(self) -> Connection[Any]:
        """Return the connection; connect if there is none or the last one failed."""
        if self._open_connection is not None and not self._open_connection.closed:
            return self._open_connection
        self.close()
        try:
            self._open_connection = self._pool.take() if self._pool else connect(self._parameters, self._busy_s)
        except self._psycopg.Error as error:
            self._open_connection = None
            reason = safe_reason(str(error), self._parameters)
            raise StoreError(
                f"{self._where}: cannot be reached{reason}",
                hint=f"check that the server is running and the URL is correct: `{URL_FORM}`, with the password in PGPASSWORD",
            ) from None
        if self._pool is None:
            configure_session(self._open_connection, self._busy_s)
        return self._open_connection


def _schema_version(connection: Connection[Any], where: str) -> int:
    """Return the schema version, 0 if there are no tables yet; refuse later versions."""
    exists = connection.execute("SELECT to_regclass('supportable.store') IS NOT NULL").fetchone()
    if exists != (True,):
        return 0
    row = connection.execute("SELECT max(version) FROM supportable.store").fetchone()
    if row is None or row[0] is None:
        raise damage_error(where, "is damaged: the version of its schema is missing")
    if row[0] > len(MIGRATIONS):
        raise StoreError(
            f"{where}: has schema {row[0]}, this program knows schemas up to {len(MIGRATIONS)}",
            hint="use the later version of supportable that wrote it; the database was not changed",
        )
    return int(row[0])


def migrate(connection: Connection[Any], where: str) -> None:
    """Create or migrate the tables in the caller's transaction; `where` names the database in errors."""
    version = _schema_version(connection, where)
    if connection.execute("SELECT to_regnamespace('supportable') IS NULL").fetchone() == (True,):
        connection.execute("CREATE SCHEMA supportable")
    for step in MIGRATIONS[version:]:
        connection.execute(step.encode())
    if version < len(MIGRATIONS):
        connection.execute("UPDATE supportable.store SET version = %s", (len(MIGRATIONS),))
