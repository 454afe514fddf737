"""What became of the rows of an inventory: how many, which were set aside and why, which names nobody knew.

In: what the stages of reading say while they work. Out: `InventoryReport`. What one would get wrong: the report is complete only
when all batches were read; but for the keys of rows that disagree it stays small, and says where it stopped counting one by one.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import NamedTuple

from supportable.errors import Place
from supportable.facts.deployment import redacted

EXAMPLES_AT_MOST = 1000
DIFFERENT_AT_MOST = 100_000
SHOWN_AT_MOST = 200
ALONE, SOME_ALONE, INSTANCES = "ungrouped", "partly-ungrouped", "by-instance"
GROUPING_NOTES = {
    ALONE: "each machine is checked on its own, because no column identifies its cluster",
    SOME_ALONE: "machines without a cluster name are checked on their own",
    INSTANCES: "each instance is checked separately",
}
"""The note shown for each case in which a deployment is not a whole cluster."""


class SetAside(NamedTuple):
    """One row or broken line that was not taken, where it stands, and why."""

    place: Place
    reason: str


class UnknownName(NamedTuple):
    """A text that the mapping does not know, in which column, and in how many rows."""

    column: str
    text: str
    rows: int


class DuplicateKey(NamedTuple):
    """A key that several rows of deployments share, or (`item`) one node that several rows name."""

    key: str
    rows: int
    item: str | None = None


class InventoryReport(NamedTuple):
    """What became of the rows. Lists are cut at `EXAMPLES_AT_MOST`; the numbers beside them are whole."""

    rows: int
    deployments: int
    rows_set_aside: int
    set_aside: tuple[SetAside, ...]
    reasons: tuple[tuple[str, int], ...]
    unknown_names: tuple[UnknownName, ...]
    unknown_cells: int
    """Cells whose text the mapping does not know: each is an unknown fact."""
    names_not_listed: int
    """Cells with unknown texts beyond the first `DIFFERENT_AT_MOST` different ones."""
    duplicates: int
    """Keys, and nodes of one deployment, that several rows name."""
    duplicate_keys: tuple[DuplicateKey, ...]
    disagreements: tuple[tuple[str, int], ...]
    """Field -> in how many deployments (or nodes) rows or columns disagree on it; the fact is unknown there."""
    lists_in_doubt: int
    """Deployments whose list of nodes is not taken for complete, because a row that was set aside may be one of its nodes."""
    columns_not_mapped: tuple[str, ...]
    files_ignored: tuple[str, ...]
    notes: tuple[str, ...] = ()
    """What was understood of the form of the files: an encoding, a sheet, a header that is not the first line."""
    without_release: int = 0
    """Deployments of which neither the release of a system nor that of an application was read."""
    likely_column: str | None = None
    """Where no release was read at all: the column that seems to hold them."""
    grouping: frozenset[str] = frozenset()
    """The keys of `GROUPING_NOTES` that apply; empty if every deployment is a cluster."""


class Tally:
    """The counts so far."""

    def __init__(self, columns_not_mapped: Iterable[str] = (), files_ignored: Iterable[str] = ()) -> None:
        self.rows = 0
        self.deployments = 0
        self.without_release = 0
        self.likely_column: str | None = None
        self._aside: list[SetAside] = []
        self._reasons: Counter[str] = Counter()
        self._notes: dict[str, None] = {}
        self._grouping: set[str] = set()
        self.lost = False
        """Whether any row was set aside that may have been a node."""
        self._unknown: Counter[tuple[str, str]] = Counter()
        self._not_listed = 0
        self._duplicates = 0
        self._in_doubt = 0
        self._duplicate_keys: list[DuplicateKey] = []
        self._disagreements: Counter[str] = Counter()
        self.disputed: dict[str, frozenset[str]] = {}
        """Key -> the fields on which its rows disagree, or say what nobody knows: no answer may take them for ordinary."""
        self._disputes: dict[frozenset[str], frozenset[str]] = {}
        self._not_mapped = tuple(columns_not_mapped)
        self._ignored = tuple(files_ignored)

    def note(self, text: str) -> None:
        """Note what was understood of the form of a file."""
        self._notes[text] = None

    def note_grouping(self, case: str) -> None:
        """Record that some deployments are not whole clusters; `case` is a key of `GROUPING_NOTES`."""
        self._grouping.add(case)
        self.note(GROUPING_NOTES[case])

    def set_aside(self, place: Place, reason: str, kind: str | None = None, rows: int = 1, *, lost: bool = True) -> None:
        """Note a row that was not taken; reasons of one kind are counted together. Titles, totals and empty rows are no loss."""
        self._reasons[kind or reason] += rows
        self.lost |= lost
        if len(self._aside) < EXAMPLES_AT_MOST:
            self._aside.append(SetAside(place, reason))

    def count_aside(self, kind: str, rows: int, *, lost: bool = True) -> None:
        """Note rows that were not taken, beyond those that are listed."""
        self._reasons[kind] += rows
        self.lost |= lost

    @property
    def room(self) -> int:
        """How many more examples are listed."""
        return EXAMPLES_AT_MOST - len(self._aside)

    def withdraw(self, deployments: int) -> None:
        """Note deployments whose list of nodes may lack a row that was set aside."""
        self._in_doubt += deployments

    def unknown(self, column: str, text: str, rows: int) -> None:
        """Note a text that the mapping does not know."""
        key = (column, text[:SHOWN_AT_MOST])
        if key in self._unknown or len(self._unknown) < DIFFERENT_AT_MOST:
            self._unknown[key] += rows
        else:
            self._not_listed += rows

    def duplicate(self, key: str, rows: int, item: str | None = None) -> None:
        """Note a key, or a node, that several rows name."""
        self._duplicates += 1
        if len(self._duplicate_keys) < EXAMPLES_AT_MOST:
            self._duplicate_keys.append(DuplicateKey(key, rows, item))

    def disagree(self, field: str, times: int) -> None:
        """Note that rows or columns disagree on a field."""
        if times:
            self._disagreements[field] += times

    def dispute(self, field: str, keys: Iterable[str]) -> None:
        """Note the deployments whose rows disagree on a field, or say of it what nobody knows."""
        for key in keys:
            fields = frozenset((field, *self.disputed.get(key, ())))
            self.disputed[key] = self._disputes.setdefault(fields, fields)

    def report(self) -> InventoryReport:
        """Return what was counted, most frequent first."""
        names = sorted(self._unknown.items(), key=lambda entry: (-entry[1], entry[0]))
        return InventoryReport(
            rows=self.rows,
            deployments=self.deployments,
            rows_set_aside=sum(self._reasons.values()),
            set_aside=tuple(self._aside),
            reasons=_ranked(self._reasons),
            unknown_names=tuple(UnknownName(column, redacted(text), rows) for (column, text), rows in names[:EXAMPLES_AT_MOST]),
            unknown_cells=sum(self._unknown.values()) + self._not_listed,
            names_not_listed=self._not_listed,
            duplicates=self._duplicates,
            duplicate_keys=tuple(sorted(self._duplicate_keys, key=lambda one: (-one.rows, one.key, one.item or ""))),
            disagreements=_ranked(self._disagreements),
            lists_in_doubt=self._in_doubt,
            columns_not_mapped=self._not_mapped,
            files_ignored=self._ignored,
            notes=tuple(self._notes),
            without_release=self.without_release,
            likely_column=self.likely_column,
            grouping=frozenset(self._grouping),
        )


def _ranked(counted: Counter[str]) -> tuple[tuple[str, int], ...]:
    return tuple(sorted(counted.items(), key=lambda entry: (-entry[1], entry[0])))
