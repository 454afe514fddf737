"""A temporary folder and a memory-limited DuckDB connection for processing tables.

The columnar libraries are an optional extra, imported only when a workspace is created. DuckDB never downloads anything here.
"""

import tempfile
import zlib
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from pathlib import Path
from typing import Any

from supportable.errors import InventoryError, Place, reason_of
from supportable.files.installation import install_hint
from supportable.files.parse_errors import describe_parse_error
from supportable.fleet.inventory.formats.interrupts import interruptible
from supportable.fleet.inventory.lazy_libraries import duckdb, pyarrow

MEMORY_MB = 256
"""DuckDB's memory limit before it spills to disk. This program's batches and tables need about as much again."""

BATCH_ROWS = 32_768


class Workspace(AbstractContextManager["Workspace"]):
    """The libraries, a temporary folder and a connection; use it in a `with` block."""

    def __init__(self) -> None:
        require_libraries()
        try:
            self._folder = tempfile.TemporaryDirectory(prefix="supportable-")
        except OSError as error:
            hint = "free some disk space, or set TMPDIR"
            raise InventoryError(f"cannot create a temporary folder: {reason_of(error)}", hint=hint) from None
        self.folder = Path(self._folder.name)
        self.connection = self.connect()

    def connect(self, database: str = ":memory:", read_only: bool = False) -> Any:
        """Return a DuckDB connection that keeps to the memory limit and never downloads an extension."""
        settings: dict[str, Any] = {
            "memory_limit": f"{MEMORY_MB}MB",
            "temp_directory": str(self.folder / "spilled"),
            "autoinstall_known_extensions": False,
            "autoload_known_extensions": False,
        }
        connection = duckdb.connect(database, read_only=read_only, config=settings)
        connection.execute("SET enable_progress_bar = false")
        return interruptible(connection)

    def close(self) -> None:
        self.connection.close()
        self._folder.cleanup()

    def __exit__(self, *_: object) -> None:
        self.close()


def identifier(name: str) -> str:
    """Return the name of a column, a table or a view, quoted for SQL."""
    return '"' + name.replace('"', '""') + '"'


def require_libraries() -> None:
    """Raise a one-sentence error if the `fleet` extra is not installed."""
    try:
        import duckdb  # noqa: F401
        import numpy  # noqa: F401
        import pyarrow  # noqa: F401
    except ImportError as error:
        raise InventoryError(f"inventories need the package `{error.name}`", hint=install_hint("fleet")) from None


@contextmanager
def explain_errors(place: Place, what: str) -> Iterator[None]:
    """Convert library errors into a one-sentence `InventoryError` with a location."""
    try:
        yield
    except duckdb.OutOfMemoryException:
        hint = "export fewer columns; or free space in the temporary folder, or set TMPDIR to a larger one"
        limits = f"the reader has {MEMORY_MB} MB of memory, and beyond that the temporary folder"
        raise InventoryError(f"there is not enough memory or disk space for these rows: {limits}", place, hint) from None
    except duckdb.IOException as error:
        if "No space left" in str(error):
            raise InventoryError("the disk is full", place, "free some disk space and try again; nothing was written") from None
        raise InventoryError(f"{what}: {summarise_error(error)}", place) from None
    except (duckdb.Error, pyarrow.ArrowException, OSError, EOFError, UnicodeError, zlib.error) as error:
        why = getattr(error, "strerror", None) or summarise_error(error)
        raise InventoryError(f"{what}: {why}", place) from None


@contextmanager
def registered_batches(connection: Any, name: str, schema: Any, batches: Iterator[Any]) -> Iterator[None]:
    """Register batches with DuckDB under a name. An error raised while producing them propagates unchanged, not wrapped by DuckDB."""
    errors: list[BaseException] = []

    def guarded_batches() -> Iterator[Any]:
        try:
            yield from batches
        except GeneratorExit:
            raise
        except BaseException as error:
            errors.append(error)
            raise

    connection.register(name, pyarrow.RecordBatchReader.from_batches(schema, guarded_batches()))
    try:
        yield
    except GeneratorExit:
        raise
    except BaseException:
        if errors:
            raise errors[0] from None
        raise
    finally:
        # An interrupted read finishes only after its inventory has been closed.
        with suppress(duckdb.ConnectionException):
            connection.unregister(name)


def summarise_error(error: BaseException) -> str:
    """Return the first line of a library's error message, without its prefix and full stop."""
    line = next(iter(describe_parse_error(error).strip().splitlines()), type(error).__name__)
    head, colon, rest = line.partition(" Error: ")
    return (rest if colon and len(head) < 40 else line).rstrip(".")


def literal(text: str) -> str:
    """Quote an SQL string literal.

    >>> literal("it's")
    "'it''s'"
    """
    escaped = text.replace("'", "''")
    return f"'{escaped}'"
