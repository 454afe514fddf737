"""Parses tables printed by PowerShell, even if pasting removed the dashes or collapsed the spaces.

>>> table_in(["Name State", "---- -----", "sql1 Up"], LineChecker("nodes.txt", "run it again"), one_column=False)
([{'Name': ('sql1', 3), 'State': ('Up', 3)}], True)

PowerShell cuts a long value short with dots. Such a cell is left out of its row, with a few exceptions below.
"""

import re
from typing import NamedTuple

from supportable.evidence.readers.parsing.completeness import LineChecker
from supportable.evidence.readers.parsing.printed_columns import MAY_BE_EMPTY, NODE_STATES, RESOURCE_STATES, RESOURCE_TYPES, row_pattern

PrintedRow = dict[str, tuple[str, int]]
"""The text and line number of each property."""

_DOTS = ("...", "…")
_KEPT_IF_CUT = ("AdminDisplayVersion",)
"""A part of this version gives no build, but still shows that the row is an Exchange server."""
_SECOND_TITLES = re.compile(r" *Length +Length(?: +State)? *")
"""The titles of `Get-MailboxDatabaseCopyStatus` take two lines."""
_DASHES_OF_ANY_TABLE = re.compile(r" *-{2,200}(?: +-{2,200})* *")
_DASHES_OF_SEVERAL_COLUMNS = re.compile(r" *-{2,200}(?: +-{2,200})+ *")
# `Get-ClusterNode` output without its header line. No other table looks like this.
_WITHOUT_TITLES = re.compile(rf"\s*---- +----- +---- *\n\S{{1,255}} +(?:{'|'.join(NODE_STATES)}) +Node\b")


class _Header(NamedTuple):
    """The number of lines before the rows, the names of the columns, and their offsets, which are empty if there are no dashes."""

    line_count: int
    names: list[str]
    starts: list[int]


def table_in(lines: list[str], checker: LineChecker, *, one_column: bool) -> tuple[list[PrintedRow], bool] | None:
    """Return the rows and whether every line was recognised; `None` for text that is not a table.

    `one_column` also accepts a table with a single column.
    """
    header = _find_header(lines[:20], _DASHES_OF_ANY_TABLE if one_column else _DASHES_OF_SEVERAL_COLUMNS)
    if header is None:
        return None
    pattern = row_pattern(header.names)
    rows: list[PrintedRow] = []
    is_complete = True
    for number, line in enumerate(lines[header.line_count :], header.line_count + 1):
        if not line.strip() or _SECOND_TITLES.fullmatch(line):
            continue
        cells = _split_row(line, header, pattern)
        # An empty line ends a table. A single word after it is not a row.
        if rows and not lines[number - 2].strip() and not any(cells[1:]):
            cells = []
        if cells:
            row: PrintedRow = {}
            for name, cell in zip(header.names, cells, strict=True):
                text = _complete_type(cell) if name == "ResourceType" else cell
                if name in _KEPT_IF_CUT or not text.endswith(_DOTS):
                    row[name] = (text, number)
            rows.append(row)
        elif rows and _continues_type(rows[-1], line):
            del rows[-1]["ResourceType"]
        if not cells or cells[0].endswith(_DOTS):
            checker.mark_unrecognised(number)
            is_complete = False
    return rows, is_complete


def _split_row(line: str, header: _Header, pattern: re.Pattern[str] | None) -> list[str]:
    """Return the cells of a row, or an empty list if the line is not a row. The first of these ways that fits is taken.

    1. By the patterns of the values, which needs no spacing: `sql1 File Share Witness`.
    2. At the offsets of the dashes. In a table of resources, this comes first, and there is no 3 or 4.
    3. At wide gaps: numbers are right-aligned, and a manually replaced name shifts the rest of its row.
    4. As single words that line up with their titles on either side.
    """
    _, names, starts = header
    by_pattern: list[str] = []
    if pattern is not None and len(line) < 4000:
        match = pattern.fullmatch(f" {' '.join(line.split())}")
        by_pattern = list(match.groups("")) if match else []
    by_offsets = _split_at_offsets(line, names, starts)

    if "ResourceType" in names:
        # Names, groups and types contain spaces, so prefer the offsets if the State column lines up.
        state = dict(zip(names, by_offsets, strict=False)).get("State", "Online")
        if by_offsets and re.fullmatch(rf"(?:{RESOURCE_STATES}) ?(?:Pending)?", state):
            return by_offsets
        return by_pattern
    if by_pattern or by_offsets:
        return by_pattern or by_offsets
    by_gaps = re.split(r"\s{2,}|\t", line.strip())
    if starts and len(by_gaps) == len(names) > 2:
        return by_gaps
    return _single_words(line, names, starts)


def _single_words(line: str, names: list[str], starts: list[int]) -> list[str]:
    """Return the words of a line if each starts or ends where its title does. The states of services are right-aligned."""
    words = list(re.finditer(r"\S+", line))
    if not 1 < len(words) == len(names) == len(starts):
        return []
    columns = zip(words, names, starts, strict=True)
    fits = all(word.start() == start or word.end() == start + len(name) for word, name, start in columns)
    return [word[0] for word in words] if fits else []


def _complete_type(cell: str) -> str:
    """Complete a resource type that was cut short with dots, if enough of it is left and only one type begins like that.

    >>> _complete_type("File Share Wi..."), _complete_type("Virtual Machine C...")
    ('File Share Witness', 'Virtual Machine C...')
    """
    if not cell.endswith(_DOTS) or len(cell) <= 12:
        return cell
    start = cell.rstrip(".…")
    candidates = [kind for kind in RESOURCE_TYPES if kind.startswith(start)]
    if len(candidates) == 1 and candidates[0] != start:
        return candidates[0]
    return cell


def _continues_type(row: PrintedRow, line: str) -> bool:
    """Whether a line may continue the type in the row above, as wrapped by `-Wrap` or by email: `Agent` below `SQL Server`."""
    kind, _ = row.get("ResourceType", ("", 0))
    next_words = (longer.removeprefix(kind).split()[0] for longer in RESOURCE_TYPES if longer.startswith(f"{kind} "))
    return bool(kind) and any(word in line for word in next_words)


def _find_header(lines: list[str], dashes: re.Pattern[str]) -> _Header | None:
    """Return the first titles with dashes below them, or else the first line that consists of known titles."""
    for index, line in enumerate(lines):
        if not dashes.fullmatch(line):
            continue
        starts = [match.start() for match in re.finditer("-+", line)]
        if _WITHOUT_TITLES.match("\n".join(lines)):
            return _Header(index + 1, ["Name", "State", "Type"], starts)
        if title_line := _last_title_line(lines[:index]):
            names = _titles(title_line)
            if len(names) != len(starts):
                # A title may have several words.
                names = [title.replace(" ", "") for title in _cut(title_line, starts)]
            return _Header(index + 1, names, starts)
    for number, line in enumerate(lines, 1):
        names = _titles(line)
        if row_pattern(names) is not None:
            return _Header(number, names, starts=[])
    return None


def _last_title_line(lines: list[str]) -> str | None:
    for line in reversed(lines):
        if line.strip() and not _SECOND_TITLES.fullmatch(line):
            return line
    return None


def _titles(line: str) -> list[str]:
    return line.replace("Member Servers", "MemberServers").replace("Operational Servers", "OperationalServers").split()


def _cut(line: str, starts: list[int]) -> list[str]:
    return [line[start:end].strip() for start, end in zip(starts, [*starts[1:], None], strict=True)]


def _split_at_offsets(line: str, names: list[str], starts: list[int]) -> list[str]:
    """Return the cells if every value starts at its column offset. Otherwise the line is wrapped or is not a row."""
    cuts_a_word = any(line[start - 1 : start].strip() for start in starts if start)
    if not starts or cuts_a_word:
        return []
    cells = _cut(line, starts)
    is_filled = all(cell or name in MAY_BE_EMPTY for name, cell in zip(names, cells, strict=True))
    return cells if is_filled else []
