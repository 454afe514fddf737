"""Read a second column of operating systems (`extra: true` in a mapping), such as `Guest` beside `OS`.

A row has fields for only one system, so each cell that names a release is compared with what the other columns gave:

- If they gave none, the cell is used.
- If they gave the same, the cell is dropped.
- Otherwise, and if the cell has other words too, it is reported as not checked, and the system is never "supported".
"""

from collections.abc import Sequence
from typing import Any

from supportable.facts.field_names import OS_RELEASE
from supportable.fleet.inventory.cells import UNKNOWN, FieldCells, FieldCoder, rows_by_text, text_column
from supportable.fleet.inventory.lazy_libraries import numpy, pc
from supportable.fleet.inventory.mapping.cell_values import with_subject
from supportable.fleet.inventory.mapping.model import Column
from supportable.fleet.inventory.report import InventoryTally
from supportable.fleet.rows.normal_form import unread_mark


def select_extra_cells(
    column: Column, array: Any, earlier: Sequence[FieldCells], coder: FieldCoder, tally: InventoryTally, keys: Any
) -> Any:
    """Return the column with only the cells to use, and record the others in the tally under the `keys` of their rows.

    `earlier` has the operating systems of the other columns, as the numbers that `coder` assigns.
    """
    texts = text_column(array)
    is_used = numpy.zeros(len(texts), bool)
    for text, rows in rows_by_text(texts):
        cell = column.read(text)
        system = (cell.facts or {}).get(OS_RELEASE)
        # With `of: RHEL`, even `99` is meant as a release.
        is_bare_version = column.version_of is not None and text.startswith(tuple("123456789"))
        if system is None and not is_bare_version:
            continue
        differs, repeats = numpy.zeros(len(rows), bool), numpy.zeros(len(rows), bool)
        if system is not None:
            for cells in earlier:
                is_same = cells.codes[rows] == coder.code(system)
                differs |= ~is_same & (cells.codes[rows] != UNKNOWN)
                repeats |= is_same
        # Words around a release, as in "moved from X", may deny that it is running.
        is_unclear = cell.has_unread or system is None
        is_only_recorded = differs | (~repeats & is_unclear)
        is_used[rows[~repeats & ~is_only_recorded]] = True
        if is_only_recorded.any():
            shown = tally.show(with_subject(column.version_of, text), text)
            tally.add_marks([unread_mark(OS_RELEASE, shown)], keys.take(rows[is_only_recorded]).to_pylist())
            tally.unchecked[column.name, shown] += int(is_only_recorded.sum())
    return pc.if_else(is_used, texts, None)
