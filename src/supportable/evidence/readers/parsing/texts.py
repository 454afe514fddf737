"""Splits command output into lines, and holds a piece of it with its source. A NUL character indicates binary data."""

from collections.abc import Callable, Iterable, Mapping
from typing import NamedTuple

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.reader import Evidence
from supportable.facts.fact import Observation, Source, Value


class SourcedText(NamedTuple):
    """A text value from the evidence, with its source."""

    text: str
    source: Source

    def observe(self, field: str, value: Value, item: str | None) -> Observation:
        """Return the observation that this text stands for a value."""
        return Observation(field, value, self.source, item, written=self.text)


def observe_by_table(field: str, values: Mapping[str, Value], shown: SourcedText | None, item: str | None) -> list[Observation]:
    """Return the observation of the value that a table has for a text; none if the text is missing or not in the table."""
    if shown is None or shown.text not in values:
        return []
    return [shown.observe(field, values[shown.text], item)]


def lines_of(evidence: Evidence, again: str) -> list[str]:
    """Return the lines without their endings. For binary data, raise `UnreadableEvidence` with `again` as the hint."""
    lines = evidence.text.split("\n")
    for number, line in enumerate(lines, 1):
        if "\0" in line:
            raise UnreadableEvidence("it contains binary data", Place(evidence.name, number), again)
    return [line.removesuffix("\r") for line in lines]


def find_line(lines: Iterable[str], fits: Callable[[str], object]) -> int | None:
    """Return the number of the first line that `fits`, counted from 1."""
    return next((number for number, line in enumerate(lines, 1) if fits(line)), None)
