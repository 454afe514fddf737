"""Reads Excel and OpenDocument workbooks, and saves a sheet as a CSV file, so that it can be read like any other.

`save_sheet(Path("cmdb.xlsx"), None, folder)` saves the widest sheet. A cell merged across rows, such as a cluster's name beside its
nodes, is copied to each of them. A cell merged across columns is a title, and is not copied.
RVTools exports VMware's inventory as many sheets, of which `vInfo` lists the virtual machines.
"""

import csv
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import datetime
from pathlib import Path
from typing import Any, NamedTuple

from supportable.errors import InventoryError, Place
from supportable.files.installation import install_hint
from supportable.files.text_lines import LINE_BREAK
from supportable.files.yaml_checks import typo_hint
from supportable.fleet.inventory.formats.sheet_gaps import EMPTY_ROWS_AT_MOST, close_gaps

WORKBOOK_SUFFIXES = (".xlsx", ".xlsm", ".xls", ".xlsb", ".ods")
ROUNDED_TYPE = "text from numbers"
"""The type of a column in which `8.1` was a number, and so may have been typed as `8.10`."""
_COMPOUND_FILE = bytes.fromhex("d0cf11e0a1b11ae1")


class SavedSheet(NamedTuple):
    """A sheet saved as CSV, and the other non-empty sheets. `rounded` holds the columns that contain a number such as 8.1."""

    path: Path
    name: str
    others: tuple[str, ...]
    rounded: frozenset[int]


class SheetCells(NamedTuple):
    """The values of a sheet, from its cell A1."""

    name: str
    rows: list[list[Any]]
    is_visible: bool


class _LoadedSheet(NamedTuple):
    """A sheet of python-calamine, and the first and last cell of each merged range."""

    cells: Any
    merged: Sequence[tuple[tuple[int, int], tuple[int, int]]]

    @property
    def has_rows(self) -> bool:
        """Whether there is more than a header."""
        return bool(self.cells.height > 1)


def save_sheet(path: Path, name: str | None, folder: Path) -> SavedSheet:
    """Save one sheet as CSV in `folder`: the named sheet, or else the first of `sheets_to_choose_from`."""
    with _open_workbook(path) as book:
        titles = list(_list_worksheets(book))
        titles_to_load = titles if name is None else {name}.intersection(book.sheet_names)
        sheets = {title: _load_sheet(book, title) for title in titles_to_load}
    if name is not None and name not in sheets:
        hint = typo_hint(name, titles, f"available sheets: {', '.join(titles)}")
        raise InventoryError(f"sheet `{name}` not found", Place(str(path)), hint)
    filled_titles = _widest_first(sheets)
    if name is None and not filled_titles:
        raise InventoryError("no sheet of the workbook has a header and rows", Place(str(path)), "export it again with its header")
    chosen_title = name or filled_titles[0]
    csv_path = folder / f"{len(list(folder.iterdir()))}.sheet.csv"
    rows = _read_rows(sheets[chosen_title])
    with csv_path.open("w", encoding="utf-8", newline="") as text:
        writer = csv.writer(text, lineterminator="\n")
        for row in rows:
            padded = row if len(row) > 1 else [*row, ""]  # Readers do not count empty lines.
            writer.writerow(cell_text(cell).replace("\n", LINE_BREAK) for cell in padded)
    # If a sheet was named, the others were not loaded, and so are not known to be empty.
    empty_sheets = {title for title, sheet in sheets.items() if not sheet.has_rows}
    others = [title for title in titles if title not in (chosen_title, *empty_sheets)]
    return SavedSheet(csv_path, chosen_title, tuple(others), _find_rounded_columns(rows))


def _find_rounded_columns(rows: Sequence[list[Any]]) -> frozenset[int]:
    """Return the columns with a number such as 8.1, which is also what a spreadsheet makes of the release 8.10."""
    places = set()
    for row in rows:
        for place, cell in enumerate(row):
            if isinstance(cell, float) and str(cell).endswith(".1"):
                places.add(place)
    return frozenset(places)


def sheets_to_choose_from(path: Path) -> list[str]:
    """Return the sheets that have a header and rows, widest first. Of an RVTools export, return only its list of machines."""
    with _open_workbook(path) as book:
        return _widest_first({title: _load_sheet(book, title) for title in _list_worksheets(book)})


def list_hidden_sheets(path: Path) -> list[str]:
    """Return the sheets that the user does not see."""
    with _open_workbook(path) as book:
        return [title for title, is_visible in _list_worksheets(book).items() if not is_visible]


def list_other_sheets(path: Path, read_titles: Sequence[str]) -> list[str]:
    """Return the sheets besides those that were read, hidden ones included. The other sheets of RVTools only repeat its machines."""
    with _open_workbook(path) as book:
        others = [title for title in _list_worksheets(book) if title not in read_titles]
    if read_titles[0].endswith("vInfo"):
        return [title for title in others if not re.match("(tab)?d?v[A-Z]", title)]
    return others


def read_all_sheets(path: Path) -> list[SheetCells]:
    """Return the cells of every sheet, hidden ones included."""
    with _open_workbook(path) as book:
        titles = _list_worksheets(book)
        return [SheetCells(title, _read_rows(_load_sheet(book, title)), is_visible) for title, is_visible in titles.items()]


def _widest_first(sheets: Mapping[str, _LoadedSheet]) -> list[str]:
    titles = [title for title, sheet in sheets.items() if sheet.has_rows]
    titles.sort(key=lambda title: -sheets[title].cells.width)
    rvtools_machines = [title for title in titles if title.endswith("vInfo")]
    return rvtools_machines or titles


@contextmanager
def _open_workbook(path: Path) -> Iterator[Any]:
    try:
        import python_calamine as calamine
    except ImportError:
        hint = f"{install_hint('fleet')}, or save the sheet as CSV"
        raise InventoryError("a workbook needs the package `python-calamine`", Place(str(path)), hint) from None
    try:
        with path.open("rb") as file:
            yield calamine.CalamineWorkbook.from_filelike(close_gaps(file))
    except (calamine.CalamineError, OSError, ValueError) as error:
        if isinstance(error, calamine.PasswordError) or _is_encrypted(path):
            message = "it is encrypted, with a password or a sensitivity label"
            hint = "open it in Excel, and save a copy without that protection, or save the sheet as CSV"
        else:
            message, hint = str(error).splitlines()[0], "save the sheet as CSV"
        raise InventoryError(f"the workbook cannot be read: {message}", Place(str(path)), hint) from None


def _is_encrypted(path: Path) -> bool:
    """Office wraps an encrypted workbook in a compound file, as the stream `EncryptedPackage` (MS-OFFCRYPTO)."""
    with suppress(OSError):
        data = path.read_bytes()
        return data.startswith(_COMPOUND_FILE) and "EncryptedPackage".encode("utf-16-le") in data
    return False


def _list_worksheets(book: Any) -> dict[str, bool]:
    """Return whether each sheet with cells is visible, by title."""
    from python_calamine import SheetTypeEnum, SheetVisibleEnum

    sheets = [sheet for sheet in book.sheets_metadata if sheet.typ == SheetTypeEnum.WorkSheet]
    return {sheet.name: sheet.visible == SheetVisibleEnum.Visible for sheet in sheets}


def _load_sheet(book: Any, title: str) -> _LoadedSheet:
    from python_calamine import MergedCellsNotSupported

    try:
        sheet = book.get_sheet_by_name(title, load_merged_cells=True)
    except MergedCellsNotSupported:  # OpenDocument
        return _LoadedSheet(book.get_sheet_by_name(title, load_merged_cells=False), ())
    return _LoadedSheet(sheet, sheet.merged_cell_ranges)


def _read_rows(sheet: _LoadedSheet) -> list[list[Any]]:
    """Return the rows of a sheet, with each cell that is merged across rows copied down."""
    rows = _read_numbered_rows(sheet.cells)
    for (first, column), (last, _) in sheet.merged:
        # An empty merged range may lie outside the cells that have values.
        if column >= len(rows.get(first, ())):
            continue
        for number in range(first + 1, last + 1):
            if number not in rows:
                break
            rows[number][column] = rows[first][column]
    return list(rows.values())


def _read_numbered_rows(cells: Any) -> dict[int, list[Any]]:
    """Return the rows from cell A1 by their index, without long gaps."""
    rows: dict[int, list[Any]] = {}
    if cells.end is None:
        return rows
    width = cells.end[1] + 1
    gap_start = 0
    for number, row in enumerate(cells.iter_rows()):
        if row.count("") == len(row):
            continue
        if number - gap_start <= EMPTY_ROWS_AT_MOST:
            for empty in range(gap_start, number):
                rows[empty] = [""] * width
        rows[number] = [""] * (width - len(row)) + row  # The library omits empty columns on the left.
        gap_start = number + 1
    return rows


def cell_text(cell: Any) -> str:
    """Return a cell as CSV holds it.

    >>> cell_text(16.0), cell_text(datetime(2026, 12, 16)), cell_text("two \\r\\n lines"), cell_text(True)
    ('16', '2026-12-16', 'two\\nlines', 'true')
    """
    if isinstance(cell, bool):
        return str(cell).lower()
    if isinstance(cell, float) and cell.is_integer():
        return str(int(cell))
    if isinstance(cell, datetime) and (cell.hour, cell.minute, cell.second) == (0, 0, 0):
        return cell.date().isoformat()
    if isinstance(cell, datetime):
        return cell.isoformat(" ", "seconds")
    return "\n".join(" ".join(line.split()) for line in str(cell).splitlines() if line.strip())
