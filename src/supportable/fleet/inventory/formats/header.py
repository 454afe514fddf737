"""Detects the delimiter and the header of a CSV file from its first records (a record is one row, which may span several lines).

Exports often have a title, a date, empty rows or Excel's `sep=;` above the header. The header is the first record that fills more than
half as many cells as the fullest record, and is no note such as `Root password,hunter2`. If that record is data, such as `srv01,RHEL 7`
above `srv02,RHEL 8`, the table has no header, and its columns are called `column 1`, `column 2`. A mapping is the user's file that says
what each column means, by these names.
"""

from collections import Counter
from collections.abc import Collection, Sequence
from itertools import takewhile
from typing import NamedTuple

from supportable.files.text_lines import DELIMITERS, LINE_BREAK, TableRecord, cells_of
from supportable.fleet.inventory.columns.header_roles import guess_roles
from supportable.fleet.inventory.columns.name_columns import has_release
from supportable.fleet.inventory.columns.secret_columns import is_secret_column
from supportable.fleet.inventory.formats.missing_header import FirstRow, is_caption
from supportable.fleet.inventory.formats.secret_labels import is_certain_label, looks_like_secret, may_be_label
from supportable.fleet.inventory.formats.subheaders import join_header_rows
from supportable.fleet.inventory.mapping.column_names import column_at, resolve_column

RECORDS_SAMPLED = 60


class Header(NamedTuple):
    """A detected header. `names` has "" for an unnamed column, and `lines_above` counts the lines before it.

    `empty` holds the indices of columns with neither a name nor a value in the first rows.
    """

    delimiter: str
    names: tuple[str, ...]
    lines_above: int
    last_line: int
    empty: frozenset[int] = frozenset()
    upper: tuple[str, ...] = ()
    """The first row of a header of two rows."""
    first_row: Header | None = None
    """In a table without a header, its first full row as if it were one. Saved mappings may name those cells."""
    has_numbered_titles: bool = False
    """Whether it is like `Column1,Column2`. Version 0.7.0 took that for data, so saved mappings may name its columns by position."""
    note: tuple[str, ...] = ()
    """A full row above it that notes a secret. Version 0.7.0 took that for the header, so saved mappings may name its cells."""

    @property
    def is_missing(self) -> bool:
        return self.first_row is not None

    def name_columns(self, mapped: Collection[str]) -> list[str]:
        """Return a unique name for each column, preferring the names in `mapped`, by which a saved mapping calls the columns.

        A mapping may use a cell of a first row that is really data, a position, the upper title of a header of two rows, or a note.
        """
        names = unique_names(self.names)
        if self.first_row is not None:
            # `srv01,RHEL 7` is data, but the mapping reads the column `srv01`: the names are `srv01` and `column 2`.
            cells = self.first_row.name_columns(mapped)
            mapped_cells = {resolve_column(name, cells) for name in mapped}
            return [cell if cell in mapped_cells else name for cell, name in zip(cells, names, strict=True)]
        if self.has_numbered_titles:
            # The second is `column 2` if a mapping calls it so and no column has that very title.
            positions = set(mapped) - set(names)
            return [column_at(index) if column_at(index) in positions else name for index, name in enumerate(names, 1)]
        # With `OS` above `Name` and `Version`, a mapping that reads `OS` gets the column that would be called `OS Name`.
        upper_names = unique_names(self.upper or self.note)[: len(names)]
        mapped_by_upper_name = {resolve_column(name, upper_names) for name in mapped if resolve_column(name, names) not in names}
        for index, name in enumerate(upper_names):
            if name in mapped_by_upper_name and is_secret_column(name) == is_secret_column(names[index]):
                names[index] = name
        return names


def detect_header(first_records: Sequence[TableRecord], delimiter: str | None) -> Header | None:
    """Detect the header, choosing the delimiter that yields the best one."""
    # A title may be wrapped in its cell.
    well_formed = (record for record in first_records if record.wrong is None)
    readable = [record._replace(text=record.text.replace(LINE_BREAK, " ").replace("\n", " ")) for record in well_formed]
    first_line = readable[0].text.lstrip("\ufeff").strip().strip('"') if readable else ""
    if first_line.lower().startswith("sep=") and len(first_line) == 5:
        readable, delimiter = readable[1:], delimiter or first_line[4]
    delimiters = [delimiter] if delimiter else DELIMITERS
    headers = [_find_header(readable, candidate) for candidate in delimiters]
    header = max(filter(None, headers), key=_rate_header, default=None)
    if header is None:
        return None
    unreadable = [record for record in first_records if record.wrong is not None]
    first_cells, *rows_below = (_split(record, header.delimiter) for record in readable if record.line > header.lines_above)
    first_row = FirstRow(first_cells, rows_below)
    if _is_data(header, first_row, unreadable):
        return _make_missing_header(header, readable, unreadable)
    return header._replace(has_numbered_titles=not header.upper and bool(first_row.find_numbered_titles()))


def _make_missing_header(first_row: Header, readable: Sequence[TableRecord], unreadable: Sequence[TableRecord]) -> Header:
    """Return a header without names or lines, for a table whose supposed header `first_row` turned out to be data."""
    delimiter = first_row.delimiter
    # Short lines above the first full row are rows too, such as `srv00`, unless they are captions, such as `Our servers`.
    rows = []
    for record in readable:
        is_title = record.line <= first_row.lines_above and is_caption(_split(record, delimiter))
        if not is_title:
            rows.append(record)
    # A line that cannot be read may be a row too, so it is reported like one.
    above = min(record.line for record in (*rows, *unreadable)) - 1
    empty = first_row.empty - _find_filled_places([_split(row, delimiter) for row in rows])
    return Header(delimiter, ("",) * len(first_row.names), lines_above=above, last_line=above, empty=empty, first_row=first_row)


def _find_filled_places(rows: Sequence[Sequence[str]]) -> set[int]:
    return {index for row in rows for index, cell in enumerate(row) if cell}


def _rate_header(header: Header) -> tuple[bool, int, int]:
    """Rate the header that one delimiter gives: by known titles, then by filled cells, then by how early it stands.

    Known titles count first, because a cell that lists programs may have more semicolons than the header has commas.
    """
    known_titles = {name for names in guess_roles(header.names).values() for name in names}
    return len(known_titles) > 1, sum(map(bool, header.names)), -header.lines_above


def _is_data(header: Header, row: FirstRow, unreadable: Sequence[TableRecord]) -> bool:
    """Whether what stands in the place of the header is a row of data.

    The first test that fits decides. A first row that fits none, such as `alpha,Ulm` above `beta,Bonn`, is a header.
    """
    # `Server,RHEL 7` above `srv02,RHEL 8` is data despite `Server`, unless another column of releases has a title such as `OS`.
    if row.has_release_like_those_below() and not row.has_title_above_releases():
        return True
    # A header of two rows, or `Server,OS`.
    if header.upper or row.has_known_title():
        return False
    # If the line just above cannot be read, it may have been the header. Otherwise shapes decide: `srv01,Ulm` above `srv02,Bonn`.
    follows_lost_header = any(record.line == header.lines_above for record in unreadable)
    return follows_lost_header or row.resembles_rows_below()


def _split(record: TableRecord, delimiter: str) -> list[str]:
    return [cell.strip() for cell in cells_of(record.text, delimiter)]


def _find_header(records: Sequence[TableRecord], delimiter: str) -> Header | None:
    """Return the first record that is full enough with this delimiter, joined with the next one if the header has two rows."""
    rows = [_split(record, delimiter) for record in records]
    start = _table_start(records, rows)
    records, rows = records[start:], rows[start:]
    fullest = max((sum(map(bool, row)) for row in rows), default=0)
    full_indices = [at for at, row in enumerate(rows) if 2 * sum(map(bool, row)) > fullest]
    notes = _count_secret_notes([rows[at] for at in full_indices])
    if notes == len(full_indices):
        return None
    at = full_indices[notes]
    record = records[at]
    names = _fit_to_width_of(rows[at], rows[at + 1 :])
    empty = frozenset(range(len(names))) - _find_filled_places(rows[at:])
    note = tuple(rows[full_indices[0]]) if notes else ()
    header = Header(delimiter, tuple(names), record.line - 1, record.line + record.lines - 1, empty, note=note)
    if at + 1 < len(rows) and (joined := join_header_rows(names, rows[at + 1])):
        lower = records[at + 1]
        return header._replace(names=tuple(joined), last_line=lower.line + lower.lines - 1, upper=header.names)
    return header


def _table_start(records: Sequence[TableRecord], rows: Sequence[Sequence[str]]) -> int:
    """Return the index at which the table starts. Configuration Manager reports begin with two caption lines and an empty one."""
    if len(rows) < 4:
        return 0
    has_empty_line_after_second = records[2].line != records[1].line + records[1].lines
    if not has_empty_line_after_second:
        return 0
    caption_width = len(rows[0])
    differs_in_width = len(rows[1]) == caption_width and all(len(row) != caption_width for row in rows[2:])
    has_report_header = any(cell.startswith("Details_Table") for cell in rows[2])
    return 2 if differs_in_width or has_report_header else 0


def _fit_to_width_of(names: list[str], rows: Sequence[Sequence[str]]) -> list[str]:
    """Match the number of names to the rows; some programs add a trailing delimiter only to the header or only to the rows."""
    widths = Counter(len(row) for row in rows)
    width = max(widths, key=lambda width: (widths[width], width), default=len(names))
    if width < len(names):
        # `Server,OS,` above rows of two cells loses its empty end. `Server,OS,Notes` stays.
        return names if any(names[width:]) else names[:width]
    # `Server,OS` above `a,b,` gains an unnamed column. Above `a,b,c` it does not, and that row has too many cells.
    has_values_beyond_header = any(cell for row in rows for cell in row[len(names) :])
    return names if has_values_beyond_header else names + [""] * (width - len(names))


def unique_names(names: Sequence[str]) -> list[str]:
    """Make column names unique: name unnamed columns by position, and number duplicates.

    >>> unique_names(["Name", "", "OS", "Name"])
    ['Name (1)', 'column 2', 'OS', 'Name (2)']
    """
    counts, seen, unique = Counter(names), Counter[str](), []
    for index, name in enumerate(names, 1):
        seen[name] += 1
        if not name:
            unique.append(column_at(index))
        elif counts[name] > 1:
            unique.append(f"{name} ({seen[name]})")
        else:
            unique.append(name)
    return unique


def _count_secret_notes(rows: Sequence[Sequence[str]]) -> int:
    """Return how many of a sheet's first rows note a secret, such as `Root password,hunter2`. As a header, it would name a column.

    >>> _count_secret_notes([["Root PW", "abc"], ["Server", "OS"]]), _count_secret_notes([["Root PW", "Rack"], ["abc1", "7"]])
    (1, 0)
    """
    labelled = list(takewhile(_has_label, rows))
    if labelled and len(labelled) < len(rows):
        titles_below = _count_known_titles(rows[len(labelled)])
        if titles_below > max(1, *map(_count_known_titles, labelled)):
            return len(labelled)
    # No certain header follows, as on a sheet of notes. So only the shape of the cells can tell.
    return len(list(takewhile(_is_shaped_like_note, labelled)))


def _has_label(row: Sequence[str]) -> bool:
    cells = list(filter(None, row))
    return any(map(may_be_label, cells[:-1]))


def _is_shaped_like_note(row: Sequence[str]) -> bool:
    """Whether a row with a label is neither a header nor a machine.

    >>> [_is_shaped_like_note(row) for row in (["Root PW", "hunter2"], ["Root PW:", "abc"], ["Root PW", "Rack"], ["token", "CentOS7"])]
    [True, True, False, False]
    """
    label, value, *remarks = filter(None, row)
    if not may_be_label(label) or len(remarks) > 1 or _count_known_titles(row):
        return False
    if label.endswith(":"):
        return not value.endswith(":")
    if not is_certain_label(label) and has_release(" ".join([value, *remarks])):
        return False
    return looks_like_secret(value)


def _count_known_titles(row: Sequence[str]) -> int:
    """Count the titles such as `Server` and `OS`. A cell with a digit, such as `server01`, is data."""
    words = [cell for cell in row if not any(map(str.isdigit, cell))]
    return len({title for titles in guess_roles(words).values() for title in titles})
