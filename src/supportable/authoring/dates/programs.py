"""Brings the release cycles of the common programs, such as Tomcat, up to date with endoflife.date, and records each difference.

These dates are no part of a pack (`program_dates/`). Names never change here, and no cycle is ever removed.
"""

from collections.abc import Iterator

from supportable.authoring.dates.merging import EXTENDED, Difference, DifferenceKind, classify_change
from supportable.program_dates.records import Cycle, ProductCycles, ProgramProduct

_SUPPORT = "support"


def list_differences(product: ProgramProduct, old: ProductCycles, new: ProductCycles, today: str) -> Iterator[Difference]:
    """Yield how the renewed cycles of a product differ from the earlier ones."""
    old_cycles = {cycle.name: cycle for cycle in old.cycles}
    for theirs in new.cycles:
        ours = old_cycles.get(theirs.name)
        if ours is None:
            yield Difference(DifferenceKind.NEW, product, theirs.name, _SUPPORT, theirs=theirs.end)
            continue
        if ours.end != theirs.end:
            kind = classify_change(ours.last_day, None if theirs.is_open else theirs.last_day, today)
            yield Difference(kind, product, ours.name, _SUPPORT, ours.end, theirs.end)
        # Paid support changes no status of a program, so nobody has to confirm it.
        if ours.extended != theirs.extended:
            yield Difference(DifferenceKind.MOVED, product, ours.name, EXTENDED, ours.extended, theirs.extended)


def list_missing(product: ProgramProduct, old: ProductCycles, source_cycles: tuple[Cycle, ...], today: str) -> Iterator[Difference]:
    """Yield the cycles that are in support, and that the source no longer lists."""
    names = {cycle.name for cycle in source_cycles}
    for cycle in old.cycles:
        if cycle.last_day >= today and cycle.name not in names:
            yield Difference(DifferenceKind.MISSING, product, cycle.name)
