"""What a reader did not understand of a text, and so what it must not conclude from the rest.

In: the lines of one part of a text, and the forms that its lines may have. Out: whether each has one. "There is none", a count and a
complete list say something of lines that are not there, so every reader of text gives them only where this says yes; a line
without a form may be the one that would say otherwise (wrapped by a mail program, cut off, or written by a newer version).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.reader import Found, Hint
from supportable.facts.fact import ABSENT, Listed, Observation, Source

Line = tuple[int, str]
"""The number of a line, from 1, and its text."""

_COUNTS = (
    "cluster.fencing_devices",
    "cluster.links",
    "cluster.quorum_devices",
    "workload.database_copies",
    "workload.fewest_database_copies",
    "nodes.mounted_databases",
)
_Form = re.Pattern[str] | Callable[[str], object]


class Understanding:
    """The lines of one text that were not understood, as its reader comes to them."""

    __slots__ = ("_again", "_file", "_first")

    def __init__(self, file: str, again: str) -> None:
        self._file = file
        self._again = again
        self._first: int | None = None

    def of(self, lines: Iterable[Line], *forms: _Form) -> bool:
        """Return whether each of these lines is empty or has one of the forms; the first that has none is remembered."""
        for number, text in lines:
            words = text.strip()
            if words and not any(form(words) if callable(form) else form.fullmatch(words) for form in forms):
                self.doubt(number)
                return False
        return True

    def doubt(self, number: int) -> None:
        """Remember a line that was not understood."""
        self._first = min(number, self._first or number)

    def settle(self) -> None:
        """Raise `UnreadableEvidence` with the first line that kept a reader from a conclusion; what it found before still counts."""
        if self._first is not None:
            message = "this line was not recognised, so lists, counts and missing settings are treated as unknown"
            raise UnreadableEvidence(message, Place(self._file, self._first), self._again)


def nodes_named(names: Iterable[str], source: Source, *, whole: bool) -> Iterator[Observation | Listed]:
    """Yield the list of nodes where it is known to be `whole` and each has a name; otherwise those that are named, as some of them."""
    once = tuple(dict.fromkeys(names))
    if whole and once and all(once):
        yield Listed("nodes", once, source)
    else:
        yield from (Observation(field="nodes", value=name, source=source, item=name) for name in once if name)


def of_a_part(found: Iterable[Found]) -> Iterator[Found]:
    """Yield what still follows where only a part was read: no list is whole, nothing is counted and nothing is absent."""
    for entry in found:
        if isinstance(entry, Listed):
            yield from nodes_named(entry.names, entry.source, whole=False)
        elif not (isinstance(entry, (Observation, Hint)) and _by_absence(entry)):
            yield entry


def _by_absence(entry: Observation | Hint) -> bool:
    """Whether a fact rests on lines that are not there; the place of a default says so (`no stonith-watchdog-timeout`)."""
    of_no_group = (entry.field, entry.value) == ("cluster.failback", False)
    return entry.value is ABSENT or entry.field in _COUNTS or of_no_group or (entry.source.place or "").startswith("no ")


def numbered(lines: Iterable[str], first: int = 1) -> list[Line]:
    """Return lines with their numbers."""
    return list(enumerate(lines, first))


def unbroken(lines: Iterable[str], begins: re.Pattern[str]) -> Iterator[Line]:
    """Yield the lines that stand there whole: what follows is empty or `begins` a line, and is not the rest of a wrapped one.

    >>> list(unbroken(["OS: Windows 2012", "R2", "Host: a"], re.compile("[A-Z][a-zA-Z]+: ")))
    [(2, 'R2'), (3, 'Host: a')]
    """
    before: Line | None = None
    for number, line in enumerate(lines, 1):
        if before is not None and (not line.strip() or begins.match(line)):
            yield before
        before = (number, line)
    if before is not None:
        yield before
