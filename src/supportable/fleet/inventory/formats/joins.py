"""Joins a second sheet of an export to the main table, such as the sheet of hosts to the sheet of virtual machines.

Each row gets the cells of the other sheet's row whose column `join.matches` equals its own `join.column`, ignoring case. The new columns
are named `SHEET.COLUMN`, such as `vHost.ESX Version`. If several rows match and disagree, the cell is empty.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any

from supportable.errors import InventoryError
from supportable.fleet.inventory.cells import any_filled, text_column
from supportable.fleet.inventory.formats.csv_files import CsvFile
from supportable.fleet.inventory.formats.source import RowSource, read_rows
from supportable.fleet.inventory.formats.workbooks import WORKBOOK_SUFFIXES
from supportable.fleet.inventory.formats.workspace import Workspace
from supportable.fleet.inventory.lazy_libraries import pc, pyarrow
from supportable.fleet.inventory.mapping.column_names import resolve_column
from supportable.fleet.inventory.mapping.model import SheetJoin
from supportable.fleet.inventory.report import SHOWN_AT_MOST, InventoryTally

_SHEET_MARK = "_tab"
"""A workbook saved as one CSV file per sheet has files named `NAME_tabSHEET.csv`."""


def open_other_sheet(source: RowSource, sheet: str, workspace: Workspace) -> CsvFile:
    """Return another sheet of the same export; raise `InventoryError` if it does not exist."""
    path = Path(source.place.file)
    if path.suffix.lower() in WORKBOOK_SUFFIXES:
        return CsvFile(path, workspace, sheet=sheet)
    start, mark, _ = path.stem.rpartition(_SHEET_MARK)
    file_name = f"{start}{mark}{sheet}{path.suffix}"
    if mark and any(neighbour.name == file_name for neighbour in path.parent.iterdir()):
        return CsvFile(path.parent / file_name, workspace)
    raise InventoryError(f"sheet `{sheet}` not found for `join`", source.place, "use the whole workbook, or remove `join`")


def count_unmatched(join: SheetJoin, table: Any, tally: InventoryTally) -> None:
    """Record the rows that got no value from the other sheet."""
    joined = [name for name in table.schema.names if name.startswith(f"{join.sheet}.")]
    if joined:
        unmatched = text_column(table.column(join.column)).filter(~any_filled(table, joined))
        for text, rows in Counter(unmatched.fill_null("").to_pylist()).items():
            tally.unmatched[join.sheet, join.column, text[:SHOWN_AT_MOST]] += rows


class JoinedSource(RowSource):
    """A source extended with the columns of another sheet."""

    def __init__(self, source: RowSource, join: SheetJoin, workspace: Workspace, mapped: Collection[str] = ()) -> None:
        self.place, self.has_all_columns, self.unit = source.place, source.has_all_columns, source.unit
        self.source, self.other = source, open_other_sheet(source, join.sheet, workspace)
        if isinstance(source, CsvFile):
            source.joined_sheet = join.sheet
        prefix = f"{join.sheet}."
        wanted = [join.matches, *(name.removeprefix(prefix) for name in mapped if name.startswith(prefix))]
        self.other.expect_columns(wanted, wanted)
        self._original_names = {f"{join.sheet}.{name}": name for name in self.other.columns()}
        column, matches = resolve_column(join.column, source.columns()), resolve_column(join.matches, self.other.columns())
        join = join._replace(column=column, matches=matches)
        self._join = join
        for name, columns in ((join.column, source.columns()), (join.matches, self.other.columns())):
            if name not in columns:
                hint = f"columns: {', '.join(columns)}"
                raise InventoryError(f"`join` refers to the column `{name}`, which does not exist", join.place, hint)

    def columns(self) -> dict[str, str]:
        return self.source.columns() | {name: self.other.columns()[original] for name, original in self._original_names.items()}

    def batches(self, names: Sequence[str], lists: dict[str, tuple[str, ...]], tally: InventoryTally) -> Iterator[Any]:
        cells = {name: self._read_cells_by_key(self._original_names[name]) for name in names if name in self._original_names}
        source_names = list(dict.fromkeys([*(name for name in names if name not in cells), self._join.column]))
        for batch in self.source.batches(source_names, lists, tally):
            columns = dict(zip(source_names, batch.columns, strict=True))
            keys = pc.utf8_lower(text_column(columns[self._join.column]))
            for name, cell_by_key in cells.items():
                places = pc.index_in(keys, pyarrow.array(list(cell_by_key), pyarrow.string()))
                columns[name] = pyarrow.array(list(cell_by_key.values()), pyarrow.string()).take(places)
            yield pyarrow.RecordBatch.from_arrays([columns[name] for name in names], names=list(names))

    def number_rows(self, tally: InventoryTally) -> Iterator[int]:
        return self.source.number_rows(tally)

    def describe_missing_header(self) -> str | None:
        return self.source.describe_missing_header()

    def list_joined_rows(self) -> dict[str, dict[str, str | None]]:
        """Return the rows of the other sheet, by the cell that is matched."""
        return {key: row for row in self._other_rows if (key := row[self._join.matches])}

    def close(self) -> None:
        self.source.close()

    @cached_property
    def _other_rows(self) -> list[dict[str, str | None]]:
        return list(read_rows(self.other, list(self.other.columns())))

    def _read_cells_by_key(self, column: str) -> dict[str, str | None]:
        """Return one column of the other sheet, by the matched cell in lower case. Rows that disagree give `None`."""
        cell_by_key: dict[str, str | None] = {}
        for row in self._other_rows:
            key, cell = row[self._join.matches], row[column]
            if key is not None and cell_by_key.setdefault(key.lower(), cell) != cell:
                cell_by_key[key.lower()] = None
        return cell_by_key
