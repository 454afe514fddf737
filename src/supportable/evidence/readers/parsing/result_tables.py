"""Finds query results in text, in the layouts of SSMS, sqlcmd, psql, mysql, SQL*Plus and CSV. For example, as a table and as a pair:

     name | size            -[ RECORD 1 ]
    ------+------           size | 3
     a    |    3
    (1 row)

The caller provides the known columns, each with a value pattern. A line with a known title starts a table. A known title followed by a
matching value is a pair, as in `SHOW STATUS` and the vertical layouts of mysql and psql. Cells that do not match their pattern are dropped.
"""

import csv
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

_LONGEST_LINE = 20_000
# A line of dashes, or of the frame of a box.
_RULER_LINE = re.compile(r"(?=.*[-─═])[-+|,;:= \t─═┌┬┐├┼┤└┴┘]+")
# `-[ RECORD 1 ]` of psql, `*** 1. row ***` of mysql.
_RECORD = re.compile(r"[-─]\[ RECORD (\d{1,9}) \].*|\*{3,} (\d{1,9})\. row \*{3,}")
# `(2 rows)`, `2 rows in set (0.00 sec)`, `(2 Zeilen betroffen)`
_FOOTER = re.compile(r"\(?(\d{1,9}) (?:rows?|row\(s\)|Zeilen?)(?: affected| in set| selected| betroffen)?[).]?(?: \(.*\))?")
# `1>`, `SQL>`, `MariaDB [(none)]>`, `postgres=#`
_PROMPT = re.compile(r"(?:\d{1,3}|SQL|mysql|\w{1,20} \[[^\]]{0,80}\]|\s*-)>|[\w-]{1,63}[=-][*!]?[#>]|Completion time:")
_FILTER = re.compile(r"\b(?:where|top|limit)\b", re.IGNORECASE)
# `size | 3`, `size: 3`, `| size | 3 |`
_PAIR = re.compile(r"""[|│]?\s*["']?([@\w]{1,64})["']?(?:[,;]|\s*[|│:]|\s)\s*(?:(?:boolean|string|integer)\s)?(.*)""")
# A title that is the expression of the query: `serverproperty('edition')`, `@@global.wsrep_on`.
_PROPERTY = re.compile(r"serverproperty\('(\w+)'\)|@@(?:global\.)?(\w+)")
_USUAL_ALIASES = dict.fromkeys(("replica", "replicaname", "replicaserver"), "replicaservername")
_SEPARATORS = "\t|│,;"


class Cell(NamedTuple):
    """A value and its line."""

    text: str
    line: int


Row = dict[str, Cell]
"""Cells by the title of their column, as `normalise_title` gives it."""


class QueryResult:
    """The rows of one result. It is `whole` if every line was a row, the query had no filter, and any footer's count matches."""

    def __init__(self, titles: list[str], rows: Iterable[Row] = (), *, whole: bool = True) -> None:
        self.titles = titles
        self.rows = list(rows)
        self.whole = whole
        self.stray_line: int | None = None
        """The number of the first line among the rows that is not a row."""


class KnownColumns(NamedTuple):
    """The known columns with the patterns of their values, and a pattern of the values that contain spaces."""

    forms: Mapping[str, re.Pattern[str]]
    phrases: str

    def fits(self, title: str, text: str) -> bool:
        """Return whether a text is a value of this column."""
        return title in self.forms and self.forms[title].fullmatch(text) is not None

    def words(self, line: str) -> list[str]:
        """Split a line at spaces, but not inside a known phrase."""
        return [word[0] for word in re.finditer(rf"(?:{self.phrases})(?!\S)|\S+", line)]


def normalise_title(text: str) -> str:
    """Return a title without case, spaces and underscores.

    >>> normalise_title("Server Name"), normalise_title("@@GLOBAL.wsrep_on")
    ('servername', 'wsrepon')
    """
    title = text.strip().lower()
    if match := _PROPERTY.fullmatch(title):
        title = match[1] or match[2]
    title = title.replace(" ", "").replace("_", "")
    return _USUAL_ALIASES.get(title, title)


def split_cells(line: str, separator: str) -> list[str]:
    """Return the cells of a line, without the quotes of CSV and the frame of a box."""
    if separator in ",;" or line.startswith('"'):
        try:
            return [cell.strip() for cell in next(csv.reader([line], delimiter=separator), [])]
        except csv.Error:
            return []
    if separator != "\t" and line.lstrip().startswith(separator) and line.rstrip().endswith(separator):
        line = line.strip()[1:-1]
    return [cell.strip() for cell in line.split(separator)]


def separator_of(line: str) -> str:
    """Return the character between the cells of a line, or nothing where spaces divide them."""
    return next((separator for separator in _SEPARATORS if separator in line.strip()), "")


class _Layout(NamedTuple):
    """How a table's lines are split: by a separator, at the `starts` of its dashes, or at spaces."""

    titles: list[str]
    separator: str
    starts: list[int]

    def cells(self, line: str, columns: KnownColumns) -> list[str] | None:
        """Return one cell for each title, or `None` if the line cannot be split into so many."""
        count = len(self.titles)
        if self.separator:
            cells = split_cells(line, self.separator)
            # Tabs at the end of a line are lost in pasting.
            if self.separator == "\t" and 1 < len(cells) < count:
                cells += [""] * (count - len(cells))
            return cells if len(cells) == count else None
        if count == 1:
            return [line.strip().strip('"')]
        if self.starts and not any(line[start - 1 : start].strip() for start in self.starts[1:]):
            cells = _cut(line, self.starts)
            if sum(map(bool, cells)) > 1:
                return cells
        for cells in (columns.words(line), re.split(r"\s{2,}", line.strip())):
            if len(cells) == count:
                return cells
        return None


def _cut(line: str, starts: Sequence[int]) -> list[str]:
    return [line[start:end].strip() for start, end in zip([0, *starts[1:]], [*starts[1:], None], strict=True)]


def _parse_header(line: str, below: str, columns: KnownColumns) -> _Layout | None:
    """Return the table layout if this line is a header, or `None`."""
    separator = separator_of(line)
    is_underlined = _RULER_LINE.fullmatch(below) is not None
    starts: list[int] = []
    if separator:
        names = split_cells(line, separator)
    else:
        names = line.replace('"', "").split()
        if is_underlined and "  " in line:
            dashes = [run.start() for run in re.finditer("-+", below)]
            cuts_a_word = any(line[start - 1 : start].strip() for start in dashes[1:])
            if len(dashes) > 1 and not cuts_a_word:
                starts, names = dashes, _cut(line, dashes)
        elif not is_underlined and "  " in line.strip():
            names = re.split(r"\s{2,}", line.strip())

    titles = [normalise_title(name) for name in names]
    known_names = [name for name, title in zip(names, titles, strict=True) if title in columns.forms]
    if not known_names:
        return None
    # A sentence or a query may mention a column, too. So the names must look like titles, and the line like a header.
    if titles[0].startswith("select") or not all(re.fullmatch(r"[\w@.#()' -]{0,128}", name) for name in names):
        return None
    are_names_convincing = len(known_names) == len(titles) or sum("_" in name for name in known_names) > 1
    if is_underlined or separator or are_names_convincing:
        return _Layout(titles, separator, starts)
    return None


def _parse_pair(line: str) -> tuple[str, str]:
    """Return the title and the value of a line such as `size | 3`, or two empty strings."""
    match = _PAIR.fullmatch(line.strip())
    return (normalise_title(match[1]), match[2].strip("|│ \t").strip("\"'")) if match else ("", "")


class _ResultScanner:
    """One pass over the lines of a text. Each line is the first of these that fits.

    1. A footer, `(2 rows)`, ends the result.
    2. The heading of a record, `-[ RECORD 2 ]`, starts a row of pairs.
    3. A rule, `+---+`, is skipped.
    3. A ruler, `+---+`, is skipped.
    5. A pair, `size | 3`, adds a cell to the row of pairs.
    6. A header, `name | size`, starts a table.
    7. A row, `a | 3`, is added to the table.
    8. Any other line ends the table after an empty line, and otherwise makes it incomplete.
    """

    def __init__(self, columns: KnownColumns) -> None:
        self.results: list[QueryResult] = []
        self._columns = columns
        self._relevant = re.compile("|".join((*columns.forms, *_USUAL_ALIASES, "where", "top", "limit")))
        # The result being read. A table has a layout, and a result of pairs has a record: the row being filled.
        self._result: QueryResult | None = None
        self._layout: _Layout | None = None
        self._record: Row | None = None
        self._awaits_bottom_frame = False  # A table in a box is truncated without it.
        # What earlier lines said about later ones.
        self._pending_variable = ""
        self._is_next_result_filtered = False

    def take(self, number: int, line: str, below: str, *, after_gap: bool) -> None:
        """Read one line that is not empty. `below` is the next such line, and `after_gap` means that the one above is empty."""
        text = line.strip()
        is_idle = self._result is None and not self._pending_variable
        if is_idle and not self._relevant.search(text.lower().replace("_", "").replace(" ", "")):
            return
        if footer := _FOOTER.fullmatch(" ".join(text.split())):
            self._awaits_bottom_frame = False
            self.close(whole=self._result is not None and len(self._result.rows) == int(footer[1]))
        elif record := _RECORD.fullmatch(text):
            if "1" in record.groups():  # The first record of another result.
                self.close()
            self._record = None
        elif _RULER_LINE.fullmatch(text):
            is_below_rows = self._layout and self._result and self._result.rows
            if is_below_rows and text[0] in "+└":
                self._awaits_bottom_frame = False
        elif _PROMPT.match(text) or text.lower().startswith("select "):
            self.close()
            if _FILTER.search(text):
                self._is_next_result_filtered = True
        elif self._take_pair(number, text):
            return
        elif layout := _parse_header(line, below, self._columns):
            # SQL*Plus repeats the titles on each page.
            if layout != self._layout or layout.separator:
                self.close()
                self._start(layout.titles)
                self._layout = layout
                self._awaits_bottom_frame = text.startswith(("|", "│")) and "+" in below
        elif self._layout and self._take_row(number, line, self._layout):
            return
        else:
            self._take_other_line(number, text, after_gap=after_gap)

    def close(self, *, whole: bool = True) -> None:
        """End the result being read."""
        if self._result is not None and (not whole or self._awaits_bottom_frame):
            self._result.whole = False
        self._result = self._layout = self._record = None
        self._awaits_bottom_frame = False

    def _start(self, titles: list[str]) -> QueryResult:
        self._result = QueryResult(titles, whole=not self._is_next_result_filtered)
        self._is_next_result_filtered = False
        self.results.append(self._result)
        return self._result

    def _take_row(self, number: int, line: str, layout: _Layout) -> bool:
        """Add the line to the table if one of its cells fits its column, and return whether one does."""
        cells = zip(layout.titles, layout.cells(line, self._columns) or (), strict=False)
        # Reversed, so that the first of two columns with the same title wins.
        row = {title: Cell(text, number) for title, text in reversed(list(cells)) if self._columns.fits(title, text)}
        if row and self._result is not None:
            self._result.rows.append(row)
        return bool(row)

    def _take_other_line(self, number: int, text: str, *, after_gap: bool) -> None:
        if self._layout and self._result and not after_gap:
            self._result.whole = False
            self._result.stray_line = self._result.stray_line or number
        elif self._layout:
            self.close()
        if _FILTER.match(text):  # A further line of a query.
            self._is_next_result_filtered = True

    def _take_pair(self, number: int, line: str) -> bool:
        """Read the line if it is a pair or the first half of one, and return whether it is."""
        title, value = _parse_pair(line)
        # `SHOW STATUS\G` prints the name and the value on a line each.
        if ":" in line:
            names_variable = title == "variablename" or (title == "name" and normalise_title(value) in self._columns.forms)
            if names_variable:
                self._pending_variable = normalise_title(value)
                return True
        if title in ("value", "variablevalue") and self._pending_variable:
            title, self._pending_variable = self._pending_variable, ""
        if not self._columns.fits(title, value):
            return False
        # If the value has the title of another column, the line is rather a header. A URL may have any word.
        other_titles = self._columns.forms.keys() - {title}
        if "://" not in value and any(normalise_title(word) in other_titles for word in re.findall(r"\w+", value)):
            return False

        if self._layout is not None:
            self.close()
        result = self._result or self._start([])
        if self._record is None or title in self._record:
            self._record = {}
            result.rows.append(self._record)
        self._record[title] = Cell(value, number)
        if title not in result.titles:
            result.titles.append(title)
        return True


def results_in(lines: Sequence[str], columns: KnownColumns) -> list[QueryResult]:
    """Return the results that have a known column.

    >>> known = KnownColumns({"size": re.compile("[0-9]+")}, "a ")
    >>> [(result.rows, result.whole) for result in results_in(["x | size", "--+--", "a | 3", "(2 rows)"], known)]
    [([{'size': Cell(text='3', line=3)}], False)]
    """
    scan = _ResultScanner(columns)
    filled = list(filled_lines(lines))
    for index, (number, line) in enumerate(filled):
        below = filled[index + 1][1] if index + 1 < len(filled) else ""
        scan.take(number, line, below, after_gap=number > 1 and not lines[number - 2].strip())
    scan.close()
    return [result for result in scan.results if result.rows]


def filled_lines(lines: Sequence[str]) -> Iterator[tuple[int, str]]:
    """Yield the non-empty lines with their numbers, truncating very long ones."""
    return ((number, line[:_LONGEST_LINE].rstrip()) for number, line in enumerate(lines, 1) if line.strip().strip(",;"))
