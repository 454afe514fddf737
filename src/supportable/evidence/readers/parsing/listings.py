"""Finds lists of kernel modules and drivers in any text, and returns the lines that each spans. Other modules read their contents.

A list is found by its rows, so it needs no title, may stand anywhere, and may be in any language:

    drbd 643072 2                                  lsmod
    drbd 643072 2 - Live 0x0000000000000000 (OE)   /proc/modules
    Modules linked in: drbd(OE) xfs                a kernel trace
    WdFilter 5 328010 0                            fltmc, the file system filters of Windows
    disk  Disk Driver  Kernel  1/2/2020            driverquery

A name with a few numbers could be a row of any table. So a list counts only if one of its rows is *certain*: a title, a
row whose form is unmistakable, or a row with a name that the packs (the vendors' rules and vocabulary) know.
"""

import re
from collections.abc import Sequence
from enum import Enum, auto
from typing import NamedTuple

from supportable.facts.component_tables import NameKind, product_by_trace
from supportable.facts.signs import signs_named

# What `grep` and `findstr` may put before a line: its file and its number.
GREP_PREFIX = r"(?:[\w./-]{1,200}:){0,2}"

_MODULE_TITLE = re.compile(r"(?i)Module\s+Size\s+Used\s+by\b.*")
_MODULE = rf"(?a){GREP_PREFIX}(?P<name>[\w-]{{1,64}})\s+(?P<size>[0-9]{{1,12}})\s+"
_LSMOD_ROW = re.compile(_MODULE + r"-?[0-9]{1,9}(?:\s+(?![0-9]+$)\S+)?(?: \[permanent\])?")
_PROC_ROW = re.compile(
    _MODULE + r"(?:-?[0-9]{1,9}|-)\s+\S+\s+(?i:Live|Loading|Unloading)\s+(?i:0x[0-9a-f]{1,16})(?:\s+\((?P<taints>[A-Za-z+-]{1,20})\))?"
)
_SIZE_DIGITS = 5
"""A smaller number may be a year."""
TRACE_TITLE = "Modules linked in:"
_TRACED_MODULE = re.compile(r"(?a)(?P<name>[\w-]{1,64})(?P<taints>(?:\([A-Za-z+-]{1,20}\)){0,3})")
# `dm_mod`, `drbd(OE)` and `ext4` are not prose.
_UNLIKE_A_WORD = re.compile(r"[_(]|[a-z][0-9]")

# The dashes below the titles of `fltmc` and `fltmc instances`.
_FILTER_RULE = re.compile(r"-{30}\s+-{13}\s+-{12}\s+-{5}|-{20}\s+-{37}\s+-{12}\s+-{21,22}\s+-{5}[ -]*")
_ALTITUDE = r"[0-9]{4,6}(?:\.[0-9]{1,12})?"
_FILTER = rf"(?a){GREP_PREFIX}(?P<name>[0-9]{{0,4}}[A-Za-z][\w.-]{{0,63}}(?: [A-Za-z][\w.-]{{0,30}}){{0,4}})\s+"
_MINIFILTER = rf"[0-9]{{1,5}}\s+{_ALTITUDE}\s+[0-9]{{1,2}}"
# A legacy filter has no instances, and may have no altitude.
_LEGACY = rf"(?:{_ALTITUDE}\s+)?<[^<>@ ]{{1,20}}>"
# `fltmc instances` has the volume, altitude, instance, frame, features and status.
_INSTANCE = rf"(?:(?:[A-Z]:|\\Device\\).{{0,200}}?\s)?{_ALTITUDE}\s+\S.{{0,80}}?\s[0-9]{{1,2}}\s+[0-9a-f]{{8}}(?:\s.*)?"
FILTER_ROW = re.compile(rf"{_FILTER}(?:{_MINIFILTER}|(?P<legacy>{_LEGACY})|{_INSTANCE})")

# `driverquery` translates its titles, but not these values.
DRIVER_TYPE = "(?i:Kernel|File System)"
START_MODE = "(?i:Boot|System|Auto|Manual|Disabled)"
DRIVER_STATE = "(?i:Running|Stopped)"
_DRIVER_RULE = re.compile(r"={12,16} (?:={22} ){1,2}={13}[ =]*")
_GAP = r'[\s",;]{1,16}'
_DRIVER_ROW = re.compile(
    rf'{GREP_PREFIX}"?(?P<name>[\w.$-]{{1,64}}+)[\s",;].{{1,500}}?[\s",;]{DRIVER_TYPE}'
    rf'(?:{_GAP}{START_MODE}{_GAP}(?P<state>{DRIVER_STATE})\b.*|{_GAP}[0-9]{{1,4}}[./-][0-9]{{1,2}}[./-].*|(?P<undated>[\s",;]*))'
)
_DRIVER_TITLES = re.compile(r'"?Module Name[\s",;]{1,20}Display Name.*')
# Something in the wrapped end of a driver's row.
_REST_OF_DRIVER = re.compile(r"\b(?:Running|Stopped|TRUE|FALSE)\b|\\|\.sys\b")
_ROW_MAX = 4000
_STRAY_LINES_MAX = 4
"""A terminal may wrap a row into this many further lines."""


class ListKind(Enum):
    """A kind of list."""

    MODULES = auto()
    TRACE = auto()
    FILTERS = auto()
    DRIVERS = auto()
    QUOTED_DRIVERS = auto()


DRIVER_LISTS = (ListKind.DRIVERS, ListKind.QUOTED_DRIVERS)


class ListSpan(NamedTuple):
    """The lines of one list, counted from 0, without `end`."""

    listing: ListKind
    start: int
    end: int
    is_certain: bool = False


class _Row(NamedTuple):
    listing: ListKind
    is_certain: bool
    has_title_above: bool = False
    """Whether it is the line of dashes or equals signs below the titles."""


def stripped_lines(text: str) -> list[str]:
    """Return the lines of a text without the spaces around them."""
    return [line.strip() for line in text.split("\n")]


def listings_in(lines: Sequence[str], *wanted: ListKind) -> list[ListSpan]:
    """Return the lists among stripped lines: all, or those of the `wanted` kinds.

    >>> [(span.start, span.end) for span in listings_in(["Ours:", "xfs 20480 1", "drbd 643072 2", "Thanks"])]
    [(1, 3)]
    """
    spans: list[ListSpan] = []
    stray_lines = 0  # The lines since the last row that are neither rows nor empty.
    for index, line in enumerate(lines):
        if not line:
            continue
        last_span = spans[-1] if spans else None
        below_trace = False
        if last_span is not None and last_span.listing is ListKind.TRACE:
            below_trace = index - last_span.end <= _STRAY_LINES_MAX and all(map(traced_modules, lines[last_span.end : index]))
        row = _classify_line(line, below_trace=below_trace)

        if row is None:
            if last_span is not None and last_span.end == index:
                is_wrapped_driver = last_span.listing in DRIVER_LISTS and _REST_OF_DRIVER.search(line)
                if is_wrapped_driver:
                    spans[-1] = last_span._replace(end=index + 1)
            stray_lines += 1
            continue

        if last_span is not None and last_span.listing is row.listing and stray_lines <= _STRAY_LINES_MAX:
            # A line of another output, such as a date, may look like a row of modules. It must not join a real list further down.
            is_certain_module = row.is_certain and row.listing is ListKind.MODULES
            follows_lookalike = is_certain_module and not last_span.is_certain and stray_lines > 0
            if not follows_lookalike:
                spans[-1] = last_span._replace(end=index + 1, is_certain=last_span.is_certain or row.is_certain)
                stray_lines = 0
                continue
        start = index - 1 if row.has_title_above and stray_lines else index
        spans.append(ListSpan(row.listing, start, end=index + 1, is_certain=row.is_certain))
        stray_lines = 0

    certain = [span for span in spans if span.is_certain]
    if not wanted:
        return certain
    return [span for span in certain if span.listing in wanted]


def module_row(line: str) -> re.Match[str] | None:
    """Match a row of `/proc/modules` or `lsmod`."""
    if len(line) > _ROW_MAX:
        return None
    return _PROC_ROW.fullmatch(line) or _LSMOD_ROW.fullmatch(line)


def traced_modules(line: str) -> list[re.Match[str]]:
    """Match the modules in the first or a further line of a kernel trace's list.

    >>> [module[0] for module in traced_modules("[ 1.5] Modules linked in: a(OE) b [last unloaded: c]")]
    ['a(OE)', 'b']
    """
    names = re.split(rf"{TRACE_TITLE}|kernel:|[\]>]", line.partition("[last")[0])[-1]
    matches = [_TRACED_MODULE.fullmatch(word) for word in names.split()]
    if TRACE_TITLE not in line and not all(matches):
        return []
    return [match for match in matches if match]


def _classify_line(line: str, *, below_trace: bool) -> _Row | None:
    """Return the kind of row that a line is, or `None`. The title of a trace goes first, then the tables, then the rest of a trace."""
    if TRACE_TITLE in line:
        return _Row(ListKind.TRACE, is_certain=True)
    row = _classify_table_row(line) if len(line) <= _ROW_MAX else None
    # Plain words below a trace may be prose, so they count only if the list goes on after them.
    may_continue_trace = row is None and below_trace
    if may_continue_trace and any(_UNLIKE_A_WORD.search(module[0]) for module in traced_modules(line)):
        return _Row(ListKind.TRACE, is_certain=True)
    return row


def _classify_table_row(line: str) -> _Row | None:
    if _MODULE_TITLE.fullmatch(line) or _PROC_ROW.fullmatch(line):
        return _Row(ListKind.MODULES, is_certain=True)
    if row := _LSMOD_ROW.fullmatch(line):
        return _Row(ListKind.MODULES, is_certain=len(row["size"]) >= _SIZE_DIGITS and _is_known(NameKind.MODULE, row["name"]))
    if _FILTER_RULE.fullmatch(line):
        return _Row(ListKind.FILTERS, is_certain=True, has_title_above=True)
    if row := FILTER_ROW.fullmatch(line):
        return _Row(ListKind.FILTERS, is_certain=not row["legacy"] and _is_known(NameKind.DRIVER, row["name"]))
    return _classify_driver_row(line)


def _classify_driver_row(line: str) -> _Row | None:
    is_quoted = line.startswith('"')
    listing = ListKind.QUOTED_DRIVERS if is_quoted else ListKind.DRIVERS
    if _DRIVER_RULE.fullmatch(line):
        return _Row(ListKind.DRIVERS, is_certain=True, has_title_above=True)
    if row := _DRIVER_ROW.fullmatch(line):
        # A sentence may end with "kernel", but has no columns.
        has_columns = row["undated"] is None or "  " in line or is_quoted
        is_certain = bool(row["state"]) or (has_columns and _is_known(NameKind.DRIVER, row["name"]))
        return _Row(listing, is_certain)
    # The titles of CSV, in any language.
    return _Row(listing, is_certain=False) if is_quoted or _DRIVER_TITLES.fullmatch(line) else None


def _is_known(trace: NameKind, name: str) -> bool:
    return product_by_trace(trace, name) is not None or bool(signs_named(trace, name))
