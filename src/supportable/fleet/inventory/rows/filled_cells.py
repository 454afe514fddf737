"""Count the usable values in each column that a mapping reads, so that the user sees what it finds.

A column of operating systems with `RHEL 8.6`, the unrecognised `Acme OS 3` and an empty cell has one.
"""

from collections import Counter
from typing import Any

from supportable.fleet.inventory.cells import is_among, text_column
from supportable.fleet.inventory.lazy_libraries import pc, pyarrow
from supportable.fleet.inventory.mapping.cell_values import PLACEHOLDER_WORDS, read_yes_or_no
from supportable.fleet.inventory.report import InventoryTally
from supportable.fleet.inventory.rows.mapped_rows import MappedRows


def count_usable_values(fleet: MappedRows) -> dict[str, int]:
    """Return how many cells of each column are neither empty, a placeholder nor unrecognised. Call it after all rows were read."""
    counts = Counter(fleet.tally.partly_read)
    columns = list(fleet.mapping.columns_read())
    for raw in fleet.inventory.batches(columns, fleet.lists, InventoryTally()):
        for name in columns:
            counts[name] += _count_filled(raw.columns.column(name))
    for unknown in fleet.report().unknown_names:
        counts[unknown.column] -= unknown.rows
    return {name: max(counts[name], 0) for name in columns}


def _count_filled(column: Any) -> int:
    if pyarrow.types.is_nested(column.type):
        return len(column.drop_null())
    texts = pc.utf8_lower(text_column(column)).drop_null()
    placeholders = [word for word in PLACEHOLDER_WORDS if read_yes_or_no(word) is None]
    return int(is_among(texts, placeholders).false_count)
