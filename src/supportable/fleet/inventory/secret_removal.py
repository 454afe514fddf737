"""Removes the secrets from an inventory file (CSV, workbook, JSON or Parquet), so that the server can store it.

Under the header `Server,OS,Password`, the row `db1,RHEL 8,hunter2` becomes `db1,RHEL 8,`. There are four kinds of column:

- needed: the mapping (the user's file that says what each column means) reads it, so it stays;
- secret: its header names a secret, so it is emptied;
- free notes: only their releases stay (`free_notes.py`);
- any other: its cells go through `redact`, which hides what looks like a secret, such as `password=...`.

In any column, a cell that is noted like a secret, as in `Root password,hunter2`, keeps only its facts (`stored_notes.py`).
The main table's header and the line numbers stay. A file that is known to have no secrets keeps its bytes.
"""

import codecs
import csv
import gzip
import json
import re
import zipfile
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from functools import partial
from itertools import islice, pairwise
from pathlib import Path
from typing import Any

from supportable.errors import Place
from supportable.files.decoding import Encoding, decode_with_encoding
from supportable.files.text_lines import CUT_LINE_REASON, TableRecord, cells_of, encoding_of, join_cells, open_bytes, read_records
from supportable.fleet.inventory.cells import cell_type, is_text
from supportable.fleet.inventory.columns.secret_columns import is_secret_column
from supportable.fleet.inventory.formats.header import RECORDS_SAMPLED, Header, detect_header, unique_names
from supportable.fleet.inventory.formats.json_documents import leads_to_next_page
from supportable.fleet.inventory.formats.later_tables import LaterTables
from supportable.fleet.inventory.formats.opening import format_of_file
from supportable.fleet.inventory.formats.secret_labels import may_be_label
from supportable.fleet.inventory.formats.uneven_rows import is_footer
from supportable.fleet.inventory.formats.workbooks import WORKBOOK_SUFFIXES, SheetCells, cell_text, read_all_sheets
from supportable.fleet.inventory.formats.workspace import explain_errors
from supportable.fleet.inventory.free_notes import FreeNotes
from supportable.fleet.inventory.lazy_libraries import parquet, pyarrow
from supportable.fleet.inventory.mapping.column_names import resolve_column
from supportable.fleet.inventory.mapping.model import InventoryMapping
from supportable.fleet.inventory.stored_notes import NO_MAPPING, find_notes_in_file, find_notes_in_rows, propose_for
from supportable.redaction.text import SECRET, redact

_JSON_STRING = re.compile(r'("[^"\\\n]*(?:\\.[^"\\\n]*)*")(\s*:\s*)?')
"""A string with its quotes, and the colon after it if it is a key."""
_JSON_NUMBER = re.compile(r"[\d.]+")


def remove_secrets(path: Path, mapping: InventoryMapping | None, pseudonym_key: str = "") -> list[str]:
    """Rewrite a file without its secrets, except in the columns that the mapping needs. Return the columns of notes that lost words."""
    mapping = (mapping or NO_MAPPING)._replace(pseudonym_key=pseudonym_key)
    # An extra column is free text that is only searched for releases, which redaction leaves alone.
    extra = {column.name for column in mapping.columns if column.is_extra and not is_secret_column(column.name)}
    needed_columns = mapping.list_needed_columns() - extra
    reduced: set[str] = set()

    def find_free_notes(sheet: str | None) -> FreeNotes:
        return FreeNotes(lambda: mapping if mapping.key else propose_for(path, sheet or mapping.sheet, mapping), reduced)

    with explain_errors(Place(path.name), "the file cannot be read"):
        if path.suffix.lower() in WORKBOOK_SUFFIXES:
            _clean_workbook(path, needed_columns, mapping, find_free_notes)
        elif format_of_file(path) == "parquet":
            _clean_parquet(path, needed_columns, find_notes_in_file(path, mapping), find_free_notes(None))
        elif format_of_file(path) == "json":
            _clean_json(path, needed_columns, find_notes_in_file(path, mapping), find_free_notes(None))
        else:
            _clean_csv(path, needed_columns, mapping, find_free_notes(None))
    return sorted(reduced)


def _list_unneeded(names: Sequence[str], needed_columns: Collection[str]) -> list[int]:
    kept = {resolve_column(name, names) for name in needed_columns}
    return [index for index, name in enumerate(names) if name not in kept]


class _RowCleaner:
    """Cleans the rows below a header. `secret` has the indices of the columns that are emptied."""

    def __init__(self, header: Header, needed_columns: Collection[str], free_notes: FreeNotes) -> None:
        self._headers = header.names
        self._needed = needed_columns
        names = header.name_columns(needed_columns)
        self._unneeded = _list_unneeded(names, needed_columns)
        self._notes = {index: partial(free_notes.reduce, name) for index, name in enumerate(names) if free_notes.covers(name)}
        self.secret = {index for index in self._unneeded if is_secret_column(names[index])}
        if header.is_missing and needed_columns:
            # No title says which column holds passwords, so only those that the mapping reads are kept.
            self.secret = set(self._unneeded)

    def clean(self, row: Sequence[Any]) -> list[Any]:
        cells = list(row)
        for index in self._unneeded:
            if index < len(cells) and cells[index] != self._headers[index]:
                cells[index] = "" if index in self.secret else _redact_cell(cells[index])
        for index, reduce in self._notes.items():
            if index < len(cells) and cells[index] != self._headers[index]:
                cells[index] = reduce(cells[index])
        return cells

    def clean_title(self, row: Sequence[Any]) -> list[Any]:
        """Clean a row above the header. A mapping from version 0.7.0 may call a column by one of its cells, which then stays."""
        return [cell if cell in self._needed else cleaned for cell, cleaned in zip(row, _clean_free_row(row), strict=True)]


def _redact_cell(cell: Any) -> Any:
    return redact(cell) if isinstance(cell, str) else cell


def _clean_free_row(row: Sequence[Any]) -> list[Any]:
    """Clean a row whose cells belong to no column, such as a title, a note or a footer. The value after `Root password:` is hidden."""
    cells = list(map(_redact_cell, row))
    filled = [index for index, cell in enumerate(row) if cell != ""]
    for label, value in pairwise(filled):
        if may_be_label(str(row[label]).strip()):
            cells[value] = SECRET
    return cells


def _replace_notes(row: Sequence[Any], notes: Mapping[str, str]) -> list[Any]:
    return [notes.get(cell_text(cell).strip(), cell) for cell in row]


def _clean_workbook(path: Path, needed_columns: Collection[str], mapping: InventoryMapping, find_notes: Callable[[str], FreeNotes]) -> None:
    sheets = read_all_sheets(path)
    cleaned = [sheet._replace(rows=_clean_sheet(path, sheet, needed_columns, mapping, find_notes(sheet.name))) for sheet in sheets]
    if cleaned != sheets or _may_have_secret_comment(path):
        # The reader goes by content, so the file keeps its name even if that ends in `.ods`.
        _write_workbook(path, cleaned)


def _may_have_secret_comment(path: Path) -> bool:
    """Whether a comment on a cell has a secret, or cannot be searched, like the binary ones of `.xls` and `.xlsb` files."""
    # The first bytes tell an `.xls` file from a zip file. `zipfile` cannot, because an `.xls` file may contain one, such as its theme.
    with path.open("rb") as file:
        if file.read(2) != b"PK":
            return True
    with zipfile.ZipFile(path) as archive:
        comment_files = [name for name in archive.namelist() if "comment" in name.lower()]
        if any(name.endswith(".bin") for name in comment_files):
            return True
        parts = [archive.read(name) for name in comment_files if name.endswith(".xml")]
        if "content.xml" in archive.namelist():
            # OpenDocument keeps a comment inside its cell.
            comments = archive.read("content.xml").split(b"<office:annotation")[1:]
            parts += [comment.partition(b"</office:annotation")[0] for comment in comments]
    text = re.sub(r"(<[^<>]*>)+", " ", b"".join(parts).decode(errors="replace"))
    return redact(text) != text


def _write_workbook(path: Path, sheets: Sequence[SheetCells]) -> None:
    """Write only the values, without comments, formulas and the copies that pivot tables keep."""
    import openpyxl

    book = openpyxl.Workbook(write_only=True)
    # A workbook needs a visible sheet, and that may have been a chart.
    may_hide = any(sheet.is_visible for sheet in sheets)
    for name, rows, is_visible in sheets:
        sheet = book.create_sheet(name)
        sheet.sheet_state = "hidden" if may_hide and not is_visible else "visible"
        for row in rows:
            sheet.append([_make_cell(sheet, value) for value in row])
    book.save(path)


def _make_cell(sheet: Any, value: Any) -> Any:
    from openpyxl.cell.cell import ILLEGAL_CHARACTERS_RE, WriteOnlyCell

    if isinstance(value, float):
        return value  # A number stays one, because 8.1 may have been typed as 8.10.
    if value == "":
        return None
    cell = WriteOnlyCell(sheet, ILLEGAL_CHARACTERS_RE.sub("", cell_text(value)))
    cell.data_type = "s"  # Text that begins with `=` is no formula.
    return cell


def _clean_sheet(
    path: Path, sheet: SheetCells, needed_columns: Collection[str], mapping: InventoryMapping, free_notes: FreeNotes
) -> list[list[Any]]:
    rows, first_records = sheet.rows, []
    for line, row in enumerate(rows[:RECORDS_SAMPLED], 1):
        first_records.append(TableRecord(line, join_cells([cell_text(cell) for cell in row], ",")))
    header = detect_header(first_records, ",")
    if header is None:
        return [_clean_free_row(row) for row in rows]
    cleaner = _RowCleaner(header, needed_columns, free_notes)
    # A sheet may hold further tables, above or below the main one, with passwords under headers of their own.
    above = list(map(LaterTables(header).clean_row, rows[: header.lines_above]))
    below = list(map(LaterTables(header).clean_row, rows[header.last_line :]))
    texts = [list(map(cell_text, row)) for row in (*above, *below)]
    if notes := find_notes_in_rows(path, sheet.name, header.name_columns(needed_columns), texts, mapping):
        above, below = ([_replace_notes(row, notes) for row in part] for part in (above, below))
    # The first line of a sheet of notes looks like a header.
    headers = [list(map(_redact_cell, row)) for row in rows[header.lines_above : header.last_line]]
    return [*map(cleaner.clean_title, above), *headers, *map(cleaner.clean, below)]


def _clean_csv(path: Path, needed_columns: Collection[str], mapping: InventoryMapping, free_notes: FreeNotes) -> None:
    encoding = encoding_of(path, mapping.encoding)
    first_records = list(islice(read_records(path, encoding, None, None), RECORDS_SAMPLED))
    header = detect_header(first_records, None)
    if header and len(header.names) == 1 and mapping.key:
        # None of the usual delimiters splits the header, but the mapping may state another.
        header = detect_header(first_records, mapping.delimiter)
    if header is None:
        return
    lossless = _choose_lossless_encoding(path, encoding)
    cleaner = _RowCleaner(header, needed_columns, free_notes)
    later_tables = LaterTables(header)
    notes = _find_notes_in_csv(path, lossless, header, needed_columns, mapping)
    lines: list[str] = []
    is_changed = False
    ending = "\n"
    for record in read_records(path, lossless, header.delimiter, len(header.names)):
        lines += [""] * (record.line - len(lines) - 1)  # Each record stays on its line.
        if record.wrong == CUT_LINE_REASON:
            # The line still ends with U+FFFD and without a line break, so that it is reported.
            record, ending = record._replace(text=record.text[:-1]), record.text[-1]
        text = record.text
        if header.lines_above < record.line <= header.last_line:
            # The main table begins, so forget the secret columns of any table above it.
            later_tables = LaterTables(header)
        else:
            text = later_tables.clean_line(text, header.delimiter)
            if notes and not notes.keys().isdisjoint(map(str.strip, cells := cells_of(text, header.delimiter))):
                text = join_cells(_replace_notes(cells, notes), header.delimiter)
            text = _clean_record(record._replace(text=text), header, cleaner)
        lines.append(text)
        is_changed |= text != record.text
    if is_changed:
        _write(path, lossless.encode("\n".join(lines) + ending))


def _find_notes_in_csv(
    path: Path, encoding: Encoding, header: Header, needed_columns: Collection[str], mapping: InventoryMapping
) -> dict[str, str]:
    later_tables = LaterTables(header)
    lines = read_records(path, encoding, header.delimiter, len(header.names))
    outside_header = (line for line in lines if not header.lines_above < line.line <= header.last_line)
    texts = (later_tables.clean_line(line.text, header.delimiter) for line in outside_header)
    rows = [cells_of(text, header.delimiter) for text in texts]
    return find_notes_in_rows(path, None, header.name_columns(needed_columns), rows, mapping)


def _choose_lossless_encoding(path: Path, encoding: Encoding) -> Encoding:
    """Return an encoding with which the lines that have no secret can be written back unchanged."""
    if "\n".encode(encoding.codec) != b"\n":
        return encoding
    try:
        with open_bytes(path) as file:
            codecs.getincrementaldecoder(encoding.codec)().decode(file.read())
    except UnicodeDecodeError:
        # Latin-1 passes each byte through, so a mapping can still state the true encoding later.
        return encoding._replace(codec="latin_1")
    return encoding


def _clean_record(record: TableRecord, header: Header, cleaner: _RowCleaner) -> str:
    """Return a record of a CSV file other than the header, without its secrets."""
    cells = cells_of(record.text, header.delimiter)
    is_lone_footer = len(cells) == 1 and is_footer(cells)
    if record.line <= header.lines_above:
        cleaned = cleaner.clean_title(cells)
    elif is_lone_footer or set(cells) == {""}:
        cleaned = _clean_free_row(cells)
    elif row := _split_row(record, header):
        cells, cleaned = row, cleaner.clean(row)
    # From here on, the line is malformed: its cells cannot be matched to the columns.
    elif cleaner.secret and is_footer(cells):
        cleaned = _clean_free_row(cells[:1])
    elif cleaner.secret:
        # Any cell of a malformed line may be the secret. The line stays malformed, and so is reported.
        cleaned = [SECRET] * len(cells) if len(cells) > len(header.names) else [SECRET]
    elif any(map(is_secret_column, cells[:-1])):
        # Such a line is never read as a machine.
        cleaned = _clean_free_row(cells)
    else:
        return redact(record.text)
    return record.text if cleaned == cells else join_cells(cleaned, header.delimiter)


def _split_row(record: TableRecord, header: Header) -> list[str] | None:
    """Return the cells of a line that DuckDB accepts: it allows spaces around quotes, and empty cells at the end."""
    width = len(header.names)
    delimiter = re.escape(header.delimiter)
    without_spaces_around_quotes = re.sub(rf'(?<=") +(?={delimiter}|$)|(?<={delimiter}) (?=")', "", record.text)
    for text in (record.text, without_spaces_around_quotes):
        with suppress(csv.Error):
            cells = next(csv.reader([text], delimiter=header.delimiter, strict=True))
            if len(cells) >= width and not any(cells[width:]):
                return cells
    return None


def _clean_json(path: Path, needed_columns: Collection[str], notes: Mapping[str, str], free_notes: FreeNotes) -> None:
    """Replace values in the text, because parsing would lose malformed lines and the zero of 8.10."""
    with open_bytes(path) as file:
        text, encoding, _ = decode_with_encoding(file.read())
    needed_keys = _list_needed_keys(needed_columns)
    pieces = []
    position = 0  # The text before this index is in `pieces`.
    key, value_start = "", 0
    while match := _JSON_STRING.search(text, position):
        string, colon = match.groups("")
        content = _unquote(string)
        if colon:
            key, value_start = content, match.end()
        else:
            kept = redact(notes.get(content.strip(), content))
            kept = free_notes.reduce(key, kept) if match.start() == value_start else kept
            string = string if kept == content else json.dumps(kept)
        pieces.append(text[position : match.start()] + string + colon)
        position = match.end()
        if colon and _is_unneeded_secret(content, needed_keys):
            # A key such as `NextToken` keeps a placeholder, because a token there shows that pages of the export are missing.
            has_next_page = leads_to_next_page(content) and re.match('"[^"]', text[position : position + 2])
            pieces.append(json.dumps(SECRET) if has_next_page else "null")
            position = _find_end_of_value(text, position)
        elif colon and (number := _JSON_NUMBER.match(text, position)) and number[0] in notes:
            pieces.append("null")
            position = number.end()
    cleaned = "".join(pieces) + text[position:]
    if cleaned != text:
        _write(path, encoding.encode(cleaned))


def _list_needed_keys(needed_columns: Collection[str]) -> set[str]:
    """A mapping names a nested value by its keys, joined with dots."""
    return {*needed_columns, *(key for name in needed_columns for key in name.split("."))}


def _is_unneeded_secret(key: str, needed_keys: Collection[str]) -> bool:
    return is_secret_column(key) and resolve_column(key, needed_keys) not in needed_keys


def _unquote(string: str) -> str:
    if "\\" in string:
        with suppress(ValueError):
            return str(json.loads(string))
    return string[1:-1]


def _find_end_of_value(text: str, start: int) -> int:
    """Return the index after the JSON value that begins at `start`, or the end of the line if that value is malformed."""
    try:
        return json.JSONDecoder().raw_decode(text, start)[1]
    except ValueError, RecursionError:
        end_of_line = text.find("\n", start)
        return len(text) if end_of_line < 0 else end_of_line


def _clean_parquet(path: Path, needed_columns: Collection[str], notes: Mapping[str, str], free_notes: FreeNotes) -> None:
    table = parquet.read_table(path)
    unique = unique_names(table.schema.names)
    cleaned = table
    for index in _list_unneeded(unique, needed_columns):
        name, column = table.schema.names[index], table.column(index)
        if is_secret_column(unique[index]):
            cleaned = cleaned.set_column(index, name, pyarrow.nulls(len(table), pyarrow.string()))
        elif any(redact(cell) != cell for cell in _list_distinct(column)):
            cleaned = cleaned.set_column(index, name, pyarrow.array(map(_redact_cell, column.to_pylist()), pyarrow.string()))
    for index, field in enumerate(cleaned.schema):
        if notes and not notes.keys().isdisjoint(map(str.strip, _list_distinct(cleaned.column(index)))):
            cells = [cell and notes.get(cell.strip(), cell) for cell in cleaned.column(index).to_pylist()]
            cleaned = cleaned.set_column(index, field.name, pyarrow.array(cells, pyarrow.string()))
        if free_notes.covers(field.name) and _list_distinct(cleaned.column(index)):
            cells = [free_notes.reduce(field.name, cell) for cell in cleaned.column(index).to_pylist()]
            cleaned = cleaned.set_column(index, field.name, pyarrow.array(cells, pyarrow.string()))
        elif pyarrow.types.is_nested(field.type):
            cells = cleaned.column(index).to_pylist()
            without_secrets = _clean_nested(cells, _list_needed_keys(needed_columns))
            if without_secrets != cells:
                cleaned = cleaned.set_column(index, field, pyarrow.array(without_secrets, field.type))
    if cleaned is not table:
        parquet.write_table(cleaned, path)


def _clean_nested(value: Any, needed_keys: Collection[str], *, is_secret: bool = False) -> Any:
    """Return a Parquet value with its secrets emptied. The types stay, because a field may not allow null."""
    if isinstance(value, dict):
        return dict(_clean_nested(list(value.items()), needed_keys, is_secret=is_secret))
    if isinstance(value, list):
        return [_clean_nested(member, needed_keys, is_secret=is_secret) for member in value]
    if isinstance(value, tuple):
        key, member = value
        return key, _clean_nested(member, needed_keys, is_secret=is_secret or _is_unneeded_secret(str(key), needed_keys))
    if is_secret and isinstance(value, str | bytes | int | float):
        return type(value)()  # The empty value of its type: "", b"" or 0.
    return _redact_cell(value)


def _list_distinct(column: Any) -> list[str]:
    """Return the different texts of a column, or none if it has another type."""
    kind = cell_type(column)
    return column.cast(kind).drop_null().unique().to_pylist() if is_text(kind) else []


def _write(path: Path, data: bytes) -> None:
    path.write_bytes(gzip.compress(data, mtime=0) if path.suffix.lower() == ".gz" else data)
