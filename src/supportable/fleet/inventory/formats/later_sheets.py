"""Tells whether a mapping still names the right sheet of next month's workbook, which may have `February` beside `January`."""

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from supportable.errors import InventoryError
from supportable.fleet.inventory.formats.opening import open_inventory
from supportable.fleet.inventory.formats.workbooks import WORKBOOK_SUFFIXES, sheets_to_choose_from
from supportable.fleet.inventory.mapping.column_names import resolve_column
from supportable.fleet.inventory.mapping.model import ROW_NUMBER, InventoryMapping


def list_sheets_in_doubt(earlier: Path, later: Path, mapping: InventoryMapping) -> list[str]:
    """Return the sheets of the later file that the user must choose from; none if it is clear which is to be read."""
    fitting = list(_list_fitting_sheets(later, mapping))
    if mapping.sheet is not None and mapping.sheet not in fitting:
        return fitting
    has_new_rival = len(fitting) > 1 and not set(fitting) <= set(_list_fitting_sheets(earlier, mapping))
    return fitting if has_new_rival else []


def _list_fitting_sheets(path: Path, mapping: InventoryMapping) -> Iterator[str]:
    """Yield the sheets that have rows, and most of the columns that the mapping reads."""
    second_sheet = mapping.join.sheet if mapping.join else None
    mapped = [name for name in mapping.columns_read() if name != ROW_NUMBER and not name.startswith(f"{second_sheet}.")]
    for sheet in sheets_to_choose_from(path) if path.suffix.lower() in WORKBOOK_SUFFIXES else ():
        with suppress(InventoryError), open_inventory(str(path), sheet=sheet) as inventory:  # A cover page is no table.
            columns = inventory.all_columns()
            if sheet != second_sheet and sum(resolve_column(name, columns) in columns for name in mapped) > len(mapped) / 2:
                yield sheet
