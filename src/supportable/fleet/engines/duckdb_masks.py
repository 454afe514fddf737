"""Evaluate all clauses (a vendor's rules) for a batch with plain SQL, as an independent alternative to `fleet/engines/tables.py`.

The query returns a *mark* of three bits for each row and clause, 21 marks to an integer. They are converted to the `ClauseMasks` that every
engine returns, which have one bit for each row and clause. The marks are:

    0  fails      1  may or may not apply      4  may or may not apply, but would hold ("harmless")
    2  holds      3  does not apply            5  applies, but it is unknown whether it holds

The query is planned for each batch, which takes longer than running it on a few rows, so batches should be large.
"""

import tempfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any

import numpy as np
from numpy.typing import NDArray

from supportable.errors import EngineError, Place
from supportable.fleet.engines import not_installed
from supportable.fleet.engines.arrow import check_columns
from supportable.fleet.engines.cores import usable_cores
from supportable.fleet.engines.run_tables import Words
from supportable.fleet.engines.snapshots import MomentTables
from supportable.fleet.engines.sql.query import CODES_IN_WORD, masks_query
from supportable.fleet.engines.tables import ClauseMasks, CompiledTables
from supportable.fleet.inventory.formats.interrupts import interruptible

try:
    import duckdb
    import pyarrow as pa
except ImportError:
    raise not_installed("duckdb", "fleet") from None

ROWS_AT_ONCE = 1 << 18
_PLACE = "the inventory"
_FLEET = "fleet"


def make_duckdb_engine(moment_tables: MomentTables) -> Any:
    """Return the engine that runs the SQL of the joined pack, which is generated once per schema."""
    tables = moment_tables.tables
    sql_by_schema: dict[Any, str] = {}

    def compute_masks(batch: Any) -> ClauseMasks:
        if not tables.clauses or not batch.num_rows:
            return marks_to_masks(tables, np.zeros((batch.num_rows, len(tables.clauses)), np.uint8))
        with _explain_errors(), connect_duckdb() as connection:
            if batch.schema not in sql_by_schema:
                sql_by_schema[batch.schema] = masks_query(tables.pack, _FLEET, check_columns(batch.schema, _PLACE))
            connection.register(_FLEET, pa.Table.from_batches([batch]) if isinstance(batch, pa.RecordBatch) else batch)
            words = connection.sql(sql_by_schema[batch.schema]).fetchnumpy()
        return marks_to_masks(tables, unpack_marks(list(words.values()), len(tables.clauses)))

    return compute_masks


def unpack_marks(words: list[NDArray[np.int64]], clauses: int) -> NDArray[np.uint8]:
    """Return the mark of each row and clause of a joined pack, in the order of the pack."""
    shifts = np.arange(CODES_IN_WORD, dtype=np.int64) * 3
    marks = [((word[:, None] >> shifts) & 7).astype(np.uint8) for word in words]
    return np.concatenate(marks, axis=1)[:, :clauses]


def marks_to_masks(tables: CompiledTables, marks: NDArray[np.uint8]) -> ClauseMasks:
    """Convert marks to masks. `_MARKS` in `fleet/engines/sql/query.py` defines the marks; each mask is a formula over their three bits."""
    in_order = marks[:, list(tables.order)] if tables.order else marks
    low, middle, high = (_pack_into_words((in_order & bit) != 0, tables.words) for bit in (1, 2, 4))
    used = tables.used[:, None]
    surely = ~(low ^ high) & used  # 0, 2 or 5
    return ClauseMasks(
        surely=surely & tables.requirements[:, None],
        failed=~low & ~middle & ~high & used,  # 0
        unknown=low & ~middle,  # 1 or 5
        harmless=high & ~low,  # 4
        absent=low & middle,  # 3
    )


def _pack_into_words(flags: NDArray[np.bool_], words: int) -> Words:
    """Pack flags with one column per clause into 64-bit words of shape `[words, rows]`."""
    octets = np.packbits(flags, axis=1, bitorder="little")
    padded = np.zeros((len(flags), 8 * words), np.uint8)
    padded[:, : octets.shape[1]] = octets
    return np.ascontiguousarray(padded.view(np.uint64).T)


def regroup_batches(batches: Iterable[Any], rows: int = ROWS_AT_ONCE) -> Iterator[Any]:
    """Yield the same rows in batches of at least `rows` rows, except for the last."""
    pending_batches: list[Any] = []
    for batch in batches:
        pending_batches.append(batch)
        if sum(pending.num_rows for pending in pending_batches) >= rows:
            yield pa.concat_batches(pending_batches)
            pending_batches = []
    if pending_batches:
        yield pa.concat_batches(pending_batches)


@contextmanager
def connect_duckdb() -> Iterator[duckdb.DuckDBPyConnection]:
    """Open an in-memory database with 512 MB; beyond that it spills to a temporary folder, which is deleted afterwards."""
    with tempfile.TemporaryDirectory(prefix="supportable-") as spill:
        config: dict[str, str | bool | int | float | list[str]] = {
            "memory_limit": "512MB",
            "threads": usable_cores(),
            "temp_directory": spill,
            "autoinstall_known_extensions": False,
            "autoload_known_extensions": False,
        }
        with duckdb.connect(":memory:", config=config) as connection:
            yield interruptible(connection)


@contextmanager
def _explain_errors() -> Iterator[None]:
    """Convert engine errors into a one-sentence `EngineError`."""
    try:
        yield
    except duckdb.OutOfMemoryException:
        raise EngineError("the engine ran out of memory and temporary disk space", Place(_PLACE), "give it more memory") from None
    except (duckdb.Error, pa.ArrowException) as error:
        first = str(error).splitlines()[0] if str(error) else type(error).__name__
        raise EngineError(f"the engine cannot read the input: {first}", Place(_PLACE)) from None
