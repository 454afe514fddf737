"""Tracks unrecognised lines, so that readers draw no conclusions from incomplete text.

>>> checker = LineChecker("nodes.txt", again="run it again")
>>> checker.all_match(numbered(["n1 Up", "n2 Down"]), re.compile("n[0-9] (Up|Down)"))
True
>>> checker.all_match(numbered(["n1 Up", "(snip)"]), re.compile("n[0-9] (Up|Down)"))
False

An absence, a count or a complete list depends on what the text does not contain. Readers report these only if every relevant line matches a
known pattern, because a wrapped, truncated or newer line could change the result.
"""

import re
from collections.abc import Callable, Iterable, Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers import reader
from supportable.facts.fact import ABSENT, NameList, Observation, Source

Line = tuple[int, str]
"""A 1-based line number and the line's text."""

_COUNT_FIELDS = (
    "cluster.fencing_devices",
    "cluster.links",
    "cluster.quorum_devices",
    "workload.database_copies",
    "workload.fewest_database_copies",
    "nodes.mounted_databases",
)
"""The fields that count lines of an output, so that a lost line makes them wrong."""
_Form = re.Pattern[str] | Callable[[str], object]
"""A pattern for a whole line, or a function that tests one."""


class LineChecker:
    """Records the first unrecognised line of a text.

    A reader asks `all_match` before each conclusion that needs all lines, and calls `raise_if_unrecognised` after its last fact. That
    raises an error if any check failed, with `again` as the advice to the user.
    """

    __slots__ = ("_file", "_first_unrecognised", "_hint")

    def __init__(self, file: str, again: str) -> None:
        self._file = file
        self._hint = again
        self._first_unrecognised: int | None = None

    def all_match(self, lines: Iterable[Line], *forms: _Form) -> bool:
        """Return whether every line is empty or matches one of the patterns. Record the first that does not."""
        for number, text in lines:
            words = text.strip()
            if words and not any(form(words) if callable(form) else form.fullmatch(words) for form in forms):
                self.mark_unrecognised(number)
                return False
        return True

    def mark_unrecognised(self, number: int) -> None:
        self._first_unrecognised = min(number, self._first_unrecognised or number)

    def raise_if_unrecognised(self) -> None:
        """Raise `UnreadableEvidence` for the first unrecognised line, if any. Records yielded earlier are kept."""
        if self._first_unrecognised is not None:
            message = "this line was not recognised, so lists, counts and missing settings are treated as unknown"
            raise UnreadableEvidence(message, Place(self._file, self._first_unrecognised), self._hint)


def observe_nodes(names: Iterable[str], source: Source, *, whole: bool) -> Iterator[Observation | NameList]:
    """Yield a complete node list if it is `whole` and every node has a name. Otherwise yield the named nodes individually."""
    unique = tuple(dict.fromkeys(names))
    if whole and unique and all(unique):
        yield NameList("nodes", unique, source)
    else:
        yield from (Observation(field="nodes", value=name, source=source, item=name) for name in unique if name)


def valid_for_partial_text(records: Iterable[reader.ReaderOutput]) -> Iterator[reader.ReaderOutput]:
    """Yield the records that remain valid for partial text: no complete lists, counts or absences."""
    for entry in records:
        if isinstance(entry, NameList):
            yield from observe_nodes(entry.names, entry.source, whole=False)
        elif isinstance(entry, reader.ExchangeGroupRecord):
            valid = valid_for_partial_text([entry.entry])
            yield from (entry._replace(entry=inner) for inner in valid if isinstance(inner, Observation | reader.ConditionalObservation))
        elif isinstance(entry, reader.FencingEvidence):
            yield entry._replace(setup=entry.setup.as_excerpt())
        elif isinstance(entry, (reader.LinkAddresses, reader.NetworkInterface, reader.FieldPart, reader.NodeIdentity)):
            # A lost line hides a link or a part, or puts an address below another interface.
            continue
        elif isinstance(entry, (Observation, reader.ConditionalObservation)):
            needs_all_lines = entry.value is ABSENT or entry.field in _COUNT_FIELDS or entry.from_absence
            if not needs_all_lines:
                yield entry
        else:
            yield entry


def numbered(lines: Iterable[str]) -> list[Line]:
    """Return lines with their numbers."""
    return list(enumerate(lines, 1))


def rejoin_rows(lines: Iterable[Line], begins: Callable[[str], object], *, longest: int) -> list[Line]:
    """Return the rows of a wrapped table: each line that `begins` one, with the lines that follow it up to the `longest` length.

    >>> rejoin_rows(numbered(["Titles", "A 1", "2", "B 3"]), str.isupper, longest=80)
    [(2, 'A 1 2'), (4, 'B 3')]
    """
    rows: list[Line] = []
    for number, line in lines:
        if begins(line):
            rows.append((number, line.strip()))
        elif rows and line.strip() and len(rows[-1][1]) < longest:
            rows[-1] = (rows[-1][0], f"{rows[-1][1]} {line.strip()}")
    return rows


def unwrapped_lines(lines: Iterable[str], begins: re.Pattern[str]) -> Iterator[Line]:
    """Yield the lines that are not wrapped, that is, whose next line is empty or matches `begins`.

    >>> list(unwrapped_lines(["OS: Windows 2012", "R2", "Host: a"], re.compile("[A-Z][a-zA-Z]+: ")))
    [(2, 'R2'), (3, 'Host: a')]
    """
    previous_line: Line | None = None
    for number, line in enumerate(lines, 1):
        if previous_line is not None and (not line.strip() or begins.match(line)):
            yield previous_line
        previous_line = (number, line)
    if previous_line is not None:
        yield previous_line
