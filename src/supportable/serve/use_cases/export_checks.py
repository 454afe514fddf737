"""Decides whether a newer inventory export may replace the one that a fleet has. An export job that fails often writes a file all the same.

An export is suspect if it cannot be read, has no systems or far fewer (79 after 100), or has lost most values of a column.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from pathlib import Path

from supportable.errors import ErrorDetail
from supportable.formatting.numbers import many, number
from supportable.serve.refusals import Refusal
from supportable.serve.storage import ownership
from supportable.serve.storage.held import HoldReason
from supportable.serve.storage.sources import StoredFleet
from supportable.serve.web.calls import Call
from supportable.serve.work import fleet_tasks
from supportable.serve.work.fleet_tasks import ExportSize

FEW_SYSTEMS = 10
FEW_VALUES = 2
_PROBLEMS_SHOWN = 3


class SuspectExport(Refusal):
    """An export that is not imported unless somebody confirms it."""

    def __init__(self, reason: HoldReason, problems: Iterable[ErrorDetail]) -> None:
        super().__init__(
            409 if reason in (HoldReason.EMPTY, HoldReason.SMALLER, HoldReason.EMPTIED_COLUMN, HoldReason.WHICH_SHEET) else 422, ""
        )
        self.reason, self.problems = reason, tuple(problems)

    @property
    def explanation(self) -> str:
        """What is wrong with the export, in one line."""
        return "; ".join(problem.message for problem in self.problems[:_PROBLEMS_SHOWN])


def is_much_smaller(before: int, after: int) -> bool:
    """Whether an export lacks more than half of the systems, or more than a fifth and more than a few.

    >>> [is_much_smaller(*counts) for counts in ((3, 2), (3, 1), (30, 22), (100, 80), (100, 79))]
    [False, True, False, False, True]
    """
    lost = before - after
    return lost > before / 2 or (lost > before / 5 and lost >= FEW_SYSTEMS)


def emptied_columns(before: ExportSize, after: ExportSize) -> list[str]:
    """Return the columns that lost most of their values, other than with their rows. A column that only a few rows used may be cleared.

    >>> emptied_columns(ExportSize(5, 10, {"OS": 10, "App": 8, "ESU": 2}), ExportSize(5, 10, {"OS": 5, "App": 3, "ESU": 0}))
    ['App']
    """
    removed_rows = max(before.rows - after.rows, 0)
    emptied = []
    for column, count in after.values.items():
        expected = before.values.get(column, 0) - removed_rows
        is_common = expected > min(FEW_VALUES, after.rows / 2)
        if is_common and count < expected / 2:
            emptied.append(column)
    return emptied


@contextmanager
def suspect_if_refused(reason: HoldReason) -> Iterator[None]:
    """Blame the export for a refusal in the block, unless the console itself failed or was busy."""
    try:
        yield
    except Refusal as refusal:
        if refusal.status >= 500:
            raise
        raise SuspectExport(reason, refusal.problems) from None


def check_export(call: Call, fleet: StoredFleet, uploads: Mapping[str, Path], *, current: StoredFleet) -> None:
    """Raise `SuspectExport` if the new files of a fleet hold far less than the `current` ones. `uploads` are files by digest."""
    with suspect_if_refused(HoldReason.UNREADABLE):
        size = _measure_export(call, fleet, uploads)
    count = size.systems
    before = sum(ownership.count_systems(call.database, fleet.source).values())
    if not count:
        raise SuspectExport(HoldReason.EMPTY, [ErrorDetail(f"the export has no systems, and the fleet has {number(before)}")])
    if is_much_smaller(before, count):
        message = f"the export has only {many(count, 'system')}, and the fleet has {number(before)}"
        raise SuspectExport(HoldReason.SMALLER, [ErrorDetail(message)])
    try:
        with suspect_if_refused(HoldReason.UNREADABLE):
            earlier = _measure_export(call, current, {})
    except SuspectExport:
        return  # the new export repairs a fleet that could not be read
    problems = [
        ErrorDetail(f"the column `{column}` has {many(size.values[column], 'usable value')}, and had {number(earlier.values[column])}")
        for column in emptied_columns(earlier, size)
    ]
    if problems:
        raise SuspectExport(HoldReason.EMPTIED_COLUMN, problems)


def _measure_export(call: Call, fleet: StoredFleet, uploads: Mapping[str, Path]) -> ExportSize:
    return call.console.readers.start(partial(fleet_tasks.measure_export, fleet, call.console.question(), uploads)).result()
