"""Reads a user's table of end dates, as a spreadsheet saves it.

    Product;Version;End of support (DD/MM/YYYY)
    Quillbook;7;31/03/2025

gives one row: release 7 of Quillbook, supported until 2025-03-31. The delimiter, the encoding and the row of titles are detected.
"""

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from supportable.authoring.importing.life_cycle_files import read_file
from supportable.authoring.importing.own_products import DateList, ListedRelease, on_one_line
from supportable.errors import Place
from supportable.facts.dates import NO_DATE
from supportable.facts.written_dates import is_ambiguous, iso_date
from supportable.files.decoding import decode, find_encoding
from supportable.files.text_lines import DELIMITERS, TableRecord, cells_of, read_records
from supportable.files.yaml_checks import Problems

_PRODUCT, _RELEASE, _END, _OTHER_NAMES = "Product", "Release", "End of support", "Other names"
_REQUIRED = (_PRODUCT, _RELEASE, _END)
_TITLES = {
    _PRODUCT: ("product", "productname", "application", "software"),
    _RELEASE: ("release", "version"),
    _END: ("endofsupport", "endofsupportdate", "supportends", "endoflife", "eol"),
    _OTHER_NAMES: ("othernames", "aliases"),
}
"""The titles of each column, by their letters. If a table has several, the first counts."""
_DATE_FORMAT = re.compile(r"(?i)\(?\b([dmy])\1*[-./]([dmy])\2*[-./]([dmy])\3*\b\)?")
"""As in `(DD/MM/YYYY)`. Its groups are the first letter of each part."""
_NOT_ANNOUNCED = ("none", "not announced", "tba", "tbd")
_WORKBOOKS = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")
"""The first bytes of `.xlsx` and `.xls` files."""
_HEADER_HINT = f"write the line `{','.join(_REQUIRED)}` above the rows"


class _Header(NamedTuple):
    """The row of titles. `positions` has the index of each of our columns; `order` is `dmy` or `mdy` if the dates' title says so."""

    line: int
    delimiter: str
    titles: list[str]
    positions: Mapping[str, int]
    order: str | None


def is_table(path: Path) -> bool:
    """Return whether a file is to be read as a table: by its name, or else because it is neither JSON nor a product file."""
    suffix = path.suffix.lower()
    if suffix in (".md", ".json") or not path.is_file():
        return False
    start = decode(read_file(path)).lstrip()
    return suffix in (".csv", ".tsv") or not start.startswith(("{", "[", "---"))


def read_table(path: Path, problems: Problems) -> DateList:
    """Return the rows of a table, adding its mistakes to `problems`."""
    file = on_one_line(path.name)
    data = read_file(path)
    if data.startswith(_WORKBOOKS) or path.suffix.lower() == ".gz":
        problems.add("this is a workbook or an archive", Place(file), "save the table as CSV")
        return DateList(file, ())
    encoding = find_encoding(data)
    header = _find_header(list(read_records(path, encoding, None, None)), file, problems)
    if header is None:
        return DateList(file, ())
    rows = []
    for record in read_records(path, encoding, header.delimiter, len(header.titles)):
        if record.line > header.line and (row := _read_row(record, header, file, problems)):
            rows.append(row)
    if not rows and not problems:
        problems.add("the table has no rows", Place(file, header.line), "add a row for each release, such as `Quillbook,7,2025-03-31`")
    return DateList(file, tuple(rows))


def _find_header(lines: Sequence[TableRecord], file: str, problems: Problems) -> _Header | None:
    """Return the first row that has our titles. A caption or Excel's `sep=;` may stand above it."""
    closest = _Header(1, "", [], {}, None)
    for record in lines:
        for delimiter in DELIMITERS:
            header = _read_header(record, delimiter)
            if header.positions.keys() >= set(_REQUIRED):
                return _check_titles_differ(header, file, problems)
            closest = max(closest, header, key=lambda candidate: len(candidate.positions))
    missing = " or ".join(f"`{column}`" for column in _REQUIRED if column not in closest.positions)
    problems.add(f"the table has no column {missing}" if lines else "the file is empty", Place(file, closest.line), _HEADER_HINT)
    return None


def _read_header(record: TableRecord, delimiter: str) -> _Header:
    titles = _split(record, delimiter)
    letters = [_letters_of(title) for title in titles]
    positions = {}
    for column, spellings in _TITLES.items():
        present_titles = [spelling for spelling in spellings if spelling in letters]
        if present_titles:
            positions[column] = letters.index(present_titles[0])
    date_format = _DATE_FORMAT.search(titles[positions[_END]]) if _END in positions else None
    order = "".join(date_format.groups()).lower() if date_format else None
    return _Header(record.line, delimiter, titles, positions, order if order in ("dmy", "mdy") else None)


def _letters_of(title: str) -> str:
    return "".join(filter(str.isalpha, _DATE_FORMAT.sub("", title).lower()))


def _check_titles_differ(header: _Header, file: str, problems: Problems) -> _Header | None:
    letters = [_letters_of(title) for title in header.titles]
    for index in header.positions.values():
        if letters.count(letters[index]) > 1:
            problems.add(f"two columns are called `{header.titles[index]}`", Place(file, header.line), "rename or remove one of them")
            return None
    return header


def _split(record: TableRecord, delimiter: str) -> list[str]:
    # People type a space after the comma, also before a quote.
    text = re.sub(rf'(?<={re.escape(delimiter)}) +(?=")', "", record.text)
    return [on_one_line(cell) for cell in cells_of(text, delimiter)]


def _read_row(record: TableRecord, header: _Header, file: str, problems: Problems) -> ListedRelease | None:
    place = Place(file, record.line)
    if record.wrong:
        problems.add(f"the row has {record.wrong}", place, "correct it, or save the table again as CSV in UTF-8")
        return None
    cells = _split(record, header.delimiter)
    if not cells:
        problems.add("the row has a cell that is too long", place, "shorten it")
        return None
    is_comment = cells[0].startswith("#") and not any(cells[1:])
    # Tables that were joined repeat their header.
    if not any(cells) or is_comment or cells == header.titles:
        return None
    if any(cells[len(header.titles) :]):
        hint = f"put quotes around a cell that contains `{header.delimiter}`"
        problems.add(f"the row has {len(cells)} cells, but the header has {len(header.titles)}", place, hint)
        return None
    # A row may leave out its last cells.
    cells += [""] * len(header.titles)
    values = {column: cells[number] for column, number in header.positions.items()}
    for column in _REQUIRED:
        if not values[column]:
            remark = "write a date, or `none` if no end is announced" if column == _END else "fill it in, or remove the row"
            problems.add(f"the row has no `{column}`", place, remark)
            return None
    until = _read_end(values[_END], header.order, place, problems)
    other_names = [name.strip() for name in re.split("[,;]", values.get(_OTHER_NAMES, ""))]
    return ListedRelease(values[_PRODUCT], values[_RELEASE], until, place, tuple(filter(None, other_names)))


def _read_end(end_text: str, order: str | None, place: Place, problems: Problems) -> str | None:
    if end_text.lower() in _NOT_ANNOUNCED:
        return None
    try:
        day = iso_date(end_text, order)
    except ValueError as error:
        if is_ambiguous(end_text):
            hint = f"or call the column `{_END} (DD/MM/YYYY)` or `{_END} (MM/DD/YYYY)`"
        else:
            hint = "write the last day of support, such as 2027-03-31, or `none` if no end is announced"
        problems.add(str(error), place, hint)
        return None
    # Databases write the last day of the calendar for "never".
    return None if day == NO_DATE else day
