"""Reads CSV files and workbook sheets as Arrow record batches of strings. Each step runs once, when it is first needed:

1. `_saved_sheet` is a sheet saved as CSV.
2. `_format` has the encoding, the delimiter and the header.
3. `_readable_file` is the file rewritten with one record per line, unless it was found to be well-formed UTF-8 and has no further table
   with passwords.

DuckDB then reads the rows. An uneven row (one with too few or too many cells) comes last, if it is unambiguous. Any other malformed
line is reported to the `InventoryTally`, with its line number in the original file.
"""

import glob
import heapq
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cached_property
from itertools import islice
from pathlib import Path
from typing import Any, NamedTuple

from supportable.errors import InventoryError, Place
from supportable.files.decoding import UTF_8, Encoding
from supportable.files.text_lines import (
    LINE_BREAK,
    REPLACEMENT,
    cells_of,
    describe_reading,
    encoding_of,
    is_simple_csv,
    open_bytes,
    open_text,
    read_records,
)
from supportable.fleet.inventory.formats.header import RECORDS_SAMPLED, Header, detect_header, unique_names
from supportable.fleet.inventory.formats.later_tables import LaterTables, has_later_secrets
from supportable.fleet.inventory.formats.source import RowSource, make_text_batch
from supportable.fleet.inventory.formats.uneven_rows import UnevenRows, is_footer
from supportable.fleet.inventory.formats.workbooks import (
    ROUNDED_TYPE,
    WORKBOOK_SUFFIXES,
    SavedSheet,
    list_hidden_sheets,
    save_sheet,
    sheets_to_choose_from,
)
from supportable.fleet.inventory.formats.workspace import BATCH_ROWS, Workspace, explain_errors, literal
from supportable.fleet.inventory.mapping.column_names import resolve_column
from supportable.fleet.inventory.report import InventoryTally

_HEAD_CHARACTERS = 1 << 20
_STRAY_NULS = 0.01
"""With a larger share of NUL characters, a file is binary."""
_TITLE = "a line with a single cell, such as a title or a total"
_REJECTED_BYTES = 9_990
"""DuckDB keeps only about this much of a line that it rejects."""
_REASONS = {
    "MISSING COLUMNS": "too few columns",
    "TOO MANY COLUMNS": "too many columns",
    "UNQUOTED VALUE": "a quote that is not closed at the end of the cell",
    "INVALID ENCODING": "characters that are invalid in the file's encoding",
    "LINE SIZE OVER MAXIMUM": "a line longer than 2 MB",
    "INVALID STATE": "a quote in the middle of a cell",
}


class _Format(NamedTuple):
    """The layout of a file, or of the sheet that was saved as CSV at `path`: its encoding, header and unique column names."""

    path: Path
    encoding: Encoding
    header: Header
    names: list[str]
    begins_unreadably: bool


class _ReadableFile(NamedTuple):
    """A file that DuckDB can read. `skip` lines precede its rows, and `offset` converts its line numbers to the original's."""

    path: Path
    skip: int
    offset: int
    rejected: tuple[_RejectedLine, ...] = ()
    """The lines of the original that could not be copied, each with the reason."""


class _RejectedLine(NamedTuple):
    """A malformed line. It has `cells` if nothing but their number is wrong."""

    line: int
    reason: str
    cells: Sequence[str] = ()


class CsvFile(RowSource):
    """A CSV file (RFC 4180) or workbook sheet, possibly with titles above the header."""

    unit = "line"

    def __init__(
        self, path: Path, workspace: Workspace, delimiter: str | None = None, encoding: str | None = None, sheet: str | None = None
    ) -> None:
        self.path = path
        self.place = Place(str(path))
        self._workspace = workspace
        self._stated_delimiter = delimiter
        self._stated_encoding = encoding
        self._stated_sheet = sheet
        self.joined_sheet: str | None = None
        """Another sheet of the workbook that is read too."""
        self._notes: list[str] = []
        self._deciding: Collection[str] = ()

    def expect_columns(self, mapped: Collection[str], deciding: Collection[str]) -> None:
        names = self._format.header.name_columns(mapped)
        self._format = self._format._replace(names=names)
        self._deciding = {resolve_column(name, names) for name in deciding}

    def describe_missing_header(self) -> str | None:
        layout = self._format
        if layout.begins_unreadably:
            return f"the inventory has no header that can be read (line {layout.header.lines_above + 1} has an open quote or is cut off)"
        return "the inventory has no header" if layout.header.is_missing else None

    def columns(self) -> dict[str, str]:
        """Return the columns of the header, without those that have neither a name nor any value in the first rows."""
        layout = self._format
        named = ((place, name) for place, name in enumerate(layout.names) if place not in layout.header.empty)
        rounded = self._saved_sheet.rounded if self._saved_sheet else frozenset()
        return {name: ROUNDED_TYPE if place in rounded else "text" for place, name in named}

    def batches(self, names: Sequence[str], lists: dict[str, tuple[str, ...]], tally: InventoryTally) -> Iterator[Any]:  # noqa: ARG002
        """Yield the rows of these columns, skipping malformed lines."""
        layout, readable = self._format, self._readable_file
        if sheet := self._saved_sheet:
            tally.sheets_read[self.path] = (sheet.name, self.joined_sheet or "")
            ignored = [f"`{other}`" for other in sheet.others if other != self.joined_sheet]
            if ignored and self._stated_sheet is None:
                tally.note(f"{self.path.name}: read the sheet `{sheet.name}`; ignored {', '.join(ignored[:6])}")
        for note in self._notes:
            tally.note(f"{self.path.name}: {note}")
        # Name the columns by position, because DuckDB column names are case-insensitive.
        columns = ", ".join(f"'c{number}': 'VARCHAR'" for number in range(len(layout.header.names)))
        options = (
            f"auto_detect = false, header = false, skip = {readable.skip}, columns = {{{columns}}}, "
            f"delim = {literal(layout.header.delimiter)}, "
            f"quote = '\"', escape = '\"', strict_mode = true, null_padding = false, buffer_size = 8388608, "
            f"store_rejects = true, rejects_limit = 0, rejects_table = 'rejected', rejects_scan = 'rejected_scans'"
        )
        select_list = ", ".join(f"replace(c{layout.names.index(name)}, chr({ord(LINE_BREAK)}), chr(10))" for name in names)
        with explain_errors(self.place, "the file cannot be read as CSV"), self._workspace.connect() as connection:
            # DuckDB treats every file name as a glob, and browsers save files as `export[1].csv`.
            text = f"SELECT {select_list} FROM read_csv({literal(glob.escape(str(readable.path.absolute())))}, {options})"  # noqa: S608 - names are numbers
            for batch in connection.sql(text).to_arrow_reader(BATCH_ROWS):
                tally.rows += batch.num_rows
                yield batch.rename_columns(list(names))
            # The malformed lines are those that DuckDB rejected, and those that the cleaned copy lacks.
            rejected = _fetch_rejected(connection, layout.header.delimiter, readable.offset)
            rows = self._recover_rows(heapq.merge(rejected, readable.rejected, key=lambda row: row.line), layout, tally)
            while recovered := list(islice(rows, BATCH_ROWS)):
                places = list(map(layout.names.index, names))
                yield make_text_batch([[row[place].replace(LINE_BREAK, "\n") or None for place in places] for row in recovered], names)

    def number_rows(self, tally: InventoryTally) -> Iterator[int]:
        readable, rejected = self._readable_file, tally.rejected_lines[self.place]
        has_empty_rows = len(self._format.names) == 1
        with explain_errors(self.place, "the file cannot be read"), open_bytes(readable.path) as file:
            for number, line in islice(enumerate(file, readable.offset + 1), readable.skip, None):
                if number not in rejected and (has_empty_rows or line.strip(b"\r\n")):
                    yield number
        yield from (number for number, is_recovered in rejected.items() if is_recovered)

    def prefer_visible_sheet(self, mapped: Collection[str]) -> CsvFile:
        """If a hidden sheet was chosen only for its width, return the widest visible one that has the mapped columns."""
        if self._saved_sheet is None or self._stated_sheet is not None:
            return self
        hidden = list_hidden_sheets(self.path)
        if self._saved_sheet.name not in hidden:
            return self
        for sheet in (title for title in sheets_to_choose_from(self.path) if title not in hidden):
            visible = CsvFile(self.path, self._workspace, self._stated_delimiter, self._stated_encoding, sheet)
            with suppress(InventoryError):  # A cover page is no table.
                columns = visible.columns()
                if all(resolve_column(name, columns) in columns for name in mapped):
                    return visible
        return self

    def _recover_rows(self, rejected: Iterable[_RejectedLine], layout: _Format, tally: InventoryTally) -> Iterator[list[str]]:
        """Yield the uneven rows that are unambiguous, and report the other lines."""
        uneven = UnevenRows(layout.names, self._deciding)
        is_recovered = tally.rejected_lines.setdefault(self.place, {})
        for line, reason, cells in rejected:
            tally.rows += 1
            place = Place(str(self.path), line)
            is_recovered[line] = False
            if set(cells) == {""}:
                tally.set_aside(place, "an empty row", lost=False)
            elif is_footer(cells):
                tally.set_aside(place, _TITLE if len(cells) == 1 else "a total, a footer or a separator line", lost=False)
            elif row := uneven.fit(cells):
                is_recovered[line] = True
                yield row
            else:
                tally.lose_line(place, reason)

    @cached_property
    def _saved_sheet(self) -> SavedSheet | None:
        """The sheet that is read, if the file is a workbook."""
        return save_sheet(self.path, self._stated_sheet, self._workspace.folder) if self.path.suffix.lower() in WORKBOOK_SUFFIXES else None

    @cached_property
    def _format(self) -> _Format:
        """The encoding, delimiter and header, as the start of the file shows them."""
        path = self._saved_sheet.path if self._saved_sheet else self.path
        with explain_errors(self.place, "the file cannot be read"):
            encoding = UTF_8 if self._saved_sheet else encoding_of(path, self._stated_encoding)
            with open_text(path, encoding) as file:
                head = file.read(_HEAD_CHARACTERS)
            if not head.strip():
                raise InventoryError("the file is empty", self.place, "remove it, or export it again with its header")
            if head.count("\0") > _STRAY_NULS * len(head):
                hint = "save it as CSV or as an Excel workbook, or write `csv: {encoding: utf-16}` in the mapping"
                raise InventoryError("the file is not text: it contains NUL bytes", self.place, hint)
            first_records = list(islice(read_records(path, encoding, None, None), RECORDS_SAMPLED))
        header = detect_header(first_records, self._stated_delimiter)
        if header is None:
            raise InventoryError("the file has no header", self.place, "export it again with its header")
        if header.is_missing:
            ignored = "; the lines above it were ignored" if header.lines_above else ""
            self._notes.append(f"there is no header, so the rows begin on line {header.lines_above + 1}{ignored}")
        elif header.lines_above:
            self._notes.append(f"the header is on line {header.lines_above + 1}; the lines above it were ignored")
        is_unreadable = any(record.wrong and record.line == header.lines_above + 1 for record in first_records)
        return _Format(path, encoding, header, unique_names(header.names), is_unreadable)

    @cached_property
    def _readable_file(self) -> _ReadableFile:
        path, layout = self._format.path, self._format
        through, folder = layout.header.last_line, self._workspace.folder
        with explain_errors(self.place, "the file cannot be read"):
            if layout.encoding.codec == UTF_8.codec and is_simple_csv(path) and not has_later_secrets(path, layout.encoding, layout.header):
                return _ReadableFile(path, through, 0)
            bad_lines = []
            replaced_lines = 0
            last_line = through
            later_tables = LaterTables(layout.header)
            clean_copy = folder / f"{len(list(folder.iterdir()))}.whole.csv"
            with clean_copy.open("w", encoding="utf-8", errors="replace", newline="") as file:
                for record in read_records(path, layout.encoding, layout.header.delimiter, len(layout.header.names)):
                    if record.line <= through:
                        continue
                    if record.wrong is not None:
                        bad_lines.append(_RejectedLine(record.line, record.wrong))
                        continue
                    if REPLACEMENT in record.text:
                        if self._stated_encoding:
                            bad_lines.append(_RejectedLine(record.line, _REASONS["INVALID ENCODING"]))
                            continue
                        replaced_lines += 1
                    gap = "\n" * (record.line - last_line - 1)  # Empty lines keep the line numbers in step with the original.
                    file.write(gap + later_tables.clean_line(record.text, layout.header.delimiter) + "\n")
                    last_line = record.line
        if not self._stated_encoding and (note := describe_reading(layout.encoding, replaced_lines)):
            self._notes.append(f"{note}; to override, set `csv: {{encoding: ...}}` in the mapping")
        return _ReadableFile(clean_copy, 0, through, tuple(bad_lines))


def _fetch_rejected(connection: Any, delimiter: str, offset: int) -> Iterator[_RejectedLine]:
    connection.execute(
        "SELECT line, min(error_type::VARCHAR), max(csv_line), bool_and(error_type IN ('MISSING COLUMNS', 'TOO MANY COLUMNS')) "
        "FROM rejected GROUP BY line ORDER BY line"
    )
    while rows := connection.fetchmany(BATCH_ROWS):
        for line, kind, text, is_uneven in rows:
            is_whole = is_uneven and len(text.encode()) < _REJECTED_BYTES
            cells = cells_of(text.strip("\r\n"), delimiter) if is_whole else []
            yield _RejectedLine(line + offset, _REASONS.get(kind, kind.lower()), cells)
