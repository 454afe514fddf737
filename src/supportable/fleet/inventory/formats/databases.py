"""Read a database table or view as record batches: DuckDB with its types, SQLite and PostgreSQL as text.

Each source stays in one transaction, so all reads see the same rows. Messages never repeat a URL, because it may contain a password.
"""

import sqlite3
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any
from urllib.parse import quote

from supportable.errors import InventoryError, Place, SupportableError, UsageError
from supportable.files.installation import install_hint
from supportable.files.yaml_checks import typo_hint
from supportable.fleet.inventory.formats.source import RowSource, make_text_batch
from supportable.fleet.inventory.formats.workspace import BATCH_ROWS, Workspace, explain_errors, identifier, summarise_error
from supportable.fleet.inventory.report import InventoryTally


def table_source(where: str, workspace: Workspace) -> RowSource:
    """Return the source for a database URL; raise `UsageError` if it specifies no table."""
    kind, address, table = split_table_url(where)
    if kind.startswith("postgres"):
        return PostgresqlTable(address, table)
    path = Path(address.partition(":")[2])
    if not path.is_file():
        raise UsageError(f"file `{path}` not found", hint=f"write `{kind}:FILE#TABLE`")
    return DuckdbTable(path, table, workspace) if kind == "duckdb" else SqliteTable(path, table)


def split_table_url(where: str) -> tuple[str, str, str]:
    """Split a database URL into kind, database and table; raise `UsageError` if it specifies no table.

    >>> split_table_url("sqlite:cmdb.db#servers")
    ('sqlite', 'sqlite:cmdb.db', 'servers')
    """
    address, mark, table = where.rpartition("#")
    kind = where.partition(":")[0]
    if not mark or not table or not address.partition(":")[2]:
        example = "postgresql://USER@HOST/DATABASE#TABLE" if kind.startswith("postgres") else f"{kind}:FILE#TABLE"
        raise UsageError(f"no table is specified for the {kind} database", hint=f"write `{example}`")
    return kind, address, table


class _Table(RowSource):
    """A table or view, which may be written with its schema, and the connection to its database."""

    _connection: Any

    def __init__(self, table: str, place: Place) -> None:
        self.place = place
        self._table = table
        self._name = ".".join(identifier(part) for part in table.split("."))

    def close(self) -> None:
        self._connection.close()

    def _make_not_found_error(self, tables: Sequence[str]) -> InventoryError:
        """Close the connection, and return the error for a table that is not among these."""
        self.close()
        hint = typo_hint(self._table, tables, f"available tables: {', '.join(tables[:20]) or 'none'}")
        return InventoryError(f"table `{self._table}` not found", self.place, hint)

    def _refuse_if_missing(self, query: str) -> None:
        tables = [name for (name,) in self._connection.execute(query).fetchall()]
        if self._table.rpartition(".")[2] not in tables:
            raise self._make_not_found_error(tables)


class DuckdbTable(_Table):
    """One table or view of a DuckDB file, opened for reading only."""

    def __init__(self, path: Path, table: str, workspace: Workspace) -> None:
        super().__init__(table, Place(f"{path}#{table}"))
        with explain_errors(self.place, "the file cannot be read as a DuckDB database"):
            self._connection = workspace.connect(str(path), read_only=True)
            self._connection.execute("BEGIN")
            self._refuse_if_missing("SELECT table_name FROM information_schema.tables ORDER BY 1")

    def columns(self) -> dict[str, str]:
        with explain_errors(self.place, "the table cannot be read"):
            return {row[0]: str(row[1]).lower() for row in self._connection.execute(f"DESCRIBE {self._name}").fetchall()}

    def batches(self, names: Sequence[str], lists: dict[str, tuple[str, ...]], tally: InventoryTally) -> Iterator[Any]:  # noqa: ARG002
        with explain_errors(self.place, "the table cannot be read"):
            text = f"SELECT {', '.join(map(identifier, names))} FROM {self._name}"  # noqa: S608 - quoted
            for batch in self._connection.sql(text).to_arrow_reader(BATCH_ROWS):
                tally.rows += batch.num_rows
                yield batch


class SqliteTable(_Table):
    """One table or view of an SQLite file, opened read-only. SQLite values are dynamically typed, so all are read as text."""

    def __init__(self, path: Path, table: str) -> None:
        super().__init__(table, Place(f"{path}#{table}"))
        address = f"file:{quote(str(path.resolve()))}?mode=ro"
        # DuckDB fetches rows from its own threads, one at a time.
        self._connection = sqlite3.connect(address, uri=True, isolation_level=None, check_same_thread=False)
        try:
            self._connection.execute("BEGIN")
            self._refuse_if_missing("SELECT name FROM sqlite_master WHERE type IN ('table', 'view') ORDER BY 1")
        except sqlite3.Error as error:
            self._connection.close()
            raise InventoryError(f"the file cannot be read as an SQLite database: {summarise_error(error)}", self.place) from None

    def columns(self) -> dict[str, str]:
        rows = self._connection.execute("SELECT name, type FROM pragma_table_info(?)", (self._table.rpartition(".")[2],))
        return {name: kind.lower() or "any" for name, kind in rows}

    def batches(self, names: Sequence[str], lists: dict[str, tuple[str, ...]], tally: InventoryTally) -> Iterator[Any]:  # noqa: ARG002
        select_list = ", ".join(f"CAST({identifier(name)} AS TEXT)" for name in names)
        try:
            cursor = self._connection.execute(f"SELECT {select_list} FROM {self._name}")  # noqa: S608 - quoted
            yield from _fetch_batches(cursor, names, tally)
        except sqlite3.Error as error:
            raise InventoryError(f"the table cannot be read: {summarise_error(error)}", self.place) from None


class PostgresqlTable(_Table):
    """One table or view of a PostgreSQL database, read as text in a single read-only transaction."""

    def __init__(self, url: str, table: str) -> None:
        self._connection, place = connect_postgresql(url, table, "the inventory", InventoryError)
        super().__init__(table, place)
        import psycopg

        self._error = psycopg.Error
        try:
            self._connection.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY")
            if not self.columns():
                others = "SELECT table_name FROM information_schema.tables WHERE table_schema NOT IN ('pg_catalog', 'information_schema')"
                rows = self._connection.execute(f"{others} ORDER BY 1".encode())
                raise self._make_not_found_error([name for (name,) in rows.fetchall()])
        except psycopg.Error as error:
            self._connection.close()
            raise self._error_of(error) from None
        except BaseException:
            self._connection.close()
            raise

    def columns(self) -> dict[str, str]:
        query = (
            "SELECT column_name, data_type FROM information_schema.columns WHERE table_name = %s AND "
            "table_schema = coalesce(%s, (SELECT n.nspname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace "
            "WHERE c.relname = %s AND pg_table_is_visible(c.oid) LIMIT 1)) ORDER BY ordinal_position"
        )
        schema, _, name = self._table.rpartition(".")
        return dict(self._connection.execute(query, (name, schema or None, name)).fetchall())

    def batches(self, names: Sequence[str], lists: dict[str, tuple[str, ...]], tally: InventoryTally) -> Iterator[Any]:  # noqa: ARG002
        select_list = ", ".join(f"{identifier(name)}::text" for name in names)
        try:
            with self._connection.cursor(name="inventory") as cursor:
                cursor.execute(f"SELECT {select_list} FROM {self._name}".encode())  # noqa: S608 - quoted
                yield from _fetch_batches(cursor, names, tally)
        except self._error as error:
            raise self._error_of(error) from None

    def _error_of(self, error: Any) -> InventoryError:
        """Wrap the server's message about the statement, which contains no secrets."""
        message = error.diag.message_primary or "the connection to the server was lost"
        return InventoryError(f"the table cannot be read: {summarise_error(Exception(message))}", self.place)


def connect_postgresql(url: str, table: str, what: str, error_type: type[SupportableError]) -> tuple[Any, Place]:
    """Connect to PostgreSQL in autocommit mode, and return the connection and the table's location for messages.

    `what` names the data in messages, such as "the inventory", and `error_type` is the type of error to raise.
    """
    try:
        import psycopg
    except ImportError:
        raise error_type(f"{what} in PostgreSQL needs the package `psycopg`", hint=install_hint("server")) from None
    from supportable.files.postgresql import describe_server, parameters_of_url, safe_reason

    parameters = parameters_of_url(url, what)
    place = Place(f"{describe_server(parameters)}#{table}")
    settings: dict[str, Any] = {"connect_timeout": 10, "application_name": "supportable", **parameters, "client_encoding": "UTF8"}
    try:
        return psycopg.connect(autocommit=True, **settings), place
    except psycopg.Error as error:
        hint = "check the URL and that the server is running; you can set the password in PGPASSWORD"
        raise error_type(f"cannot be reached{safe_reason(str(error), parameters)}", place, hint) from None


def _fetch_batches(cursor: Any, names: Sequence[str], tally: InventoryTally) -> Iterator[Any]:
    while rows := cursor.fetchmany(BATCH_ROWS):
        tally.rows += len(rows)
        yield make_text_batch(rows, names)
