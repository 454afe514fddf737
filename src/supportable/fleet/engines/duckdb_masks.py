"""Evaluate all clauses (a vendor's rules) for a batch with plain SQL, as an independent alternative to `fleet/engines/tables.py`.

The query returns a *mark* of three bits for each row and clause, 21 marks to an integer. They are converted to the `Masks` that every
engine returns, which have one bit for each row and clause. The marks are:

    0  fails      1  may or may not apply      4  may or may not apply, but would hold ("harmless")
    2  holds      3  does not apply            5  applies, but it is unknown whether it holds

The query is planned for each batch, which takes longer than running it on a few rows, so batches should be large.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from supportable.fleet.engines.arrow import columns_of
from supportable.fleet.engines.duckdb import connected, explain_errors
from supportable.fleet.engines.run_tables import Words
from supportable.fleet.engines.snapshots import MomentTables
from supportable.fleet.engines.tables import Masks, Tables
from supportable.fleet.sql import CODES_IN_WORD, masks_query

ROWS_AT_ONCE = 1 << 18
_PLACE = "the inventory"
_FLEET = "fleet"


class _Query:
    """The query for one pack; its SQL is generated once per schema."""

    def __init__(self, moment_tables: MomentTables) -> None:
        self.tables = moment_tables.tables
        self.sql_by_schema: dict[Any, str] = {}

    def masks(self, batch: Any) -> Masks:
        if not self.tables.clauses or not batch.num_rows:
            return masks_of(self.tables, np.zeros((batch.num_rows, len(self.tables.clauses)), np.uint8))
        with explain_errors(_PLACE), connected() as connection:
            sql = self.sql_by_schema.get(batch.schema)
            if sql is None:
                columns = columns_of(batch.schema, _PLACE)
                sql = self.sql_by_schema[batch.schema] = masks_query(self.tables.pack, _FLEET, columns)
            connection.register(_FLEET, pa.Table.from_batches([batch]) if isinstance(batch, pa.RecordBatch) else batch)
            words = connection.sql(sql).fetchnumpy()
        return masks_of(self.tables, marks_of([words[name] for name in words], len(self.tables.clauses)))


def by_duckdb(moment_tables: MomentTables) -> Any:
    """Return the engine that runs the SQL of the joined pack."""
    return _Query(moment_tables).masks


def marks_of(words: list[NDArray[np.int64]], clauses: int) -> NDArray[np.uint8]:
    """Return the mark of each row and clause of a joined pack, in the order of the pack."""
    shifts = np.arange(CODES_IN_WORD, dtype=np.int64) * 3
    marks = [((word[:, None] >> shifts) & 7).astype(np.uint8) for word in words]
    return np.concatenate(marks, axis=1)[:, :clauses]


def masks_of(tables: Tables, marks: NDArray[np.uint8]) -> Masks:
    """Convert marks to masks. `_MARKS` in `fleet/sql.py` defines the marks; each mask is a formula over their three bits."""
    in_order = marks[:, list(tables.order)] if tables.order else marks
    low, middle, high = (_pack_into_words((in_order & bit) != 0, tables.words) for bit in (1, 2, 4))
    used = tables.used[:, None]
    surely = ~(low ^ high) & used  # 0, 2 or 5
    return Masks(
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


def regrouped(batches: Iterable[Any], rows: int = ROWS_AT_ONCE) -> Iterator[Any]:
    """Yield the same rows in batches of at least `rows` rows, except for the last."""
    pending_batches: list[Any] = []
    for batch in batches:
        pending_batches.append(batch)
        if sum(pending.num_rows for pending in pending_batches) >= rows:
            yield pa.concat_batches(pending_batches)
            pending_batches = []
    if pending_batches:
        yield pa.concat_batches(pending_batches)
