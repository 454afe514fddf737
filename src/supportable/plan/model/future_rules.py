"""Finds the additional requirements that a plan must meet to stay supported on a later date.

A clause can change through a row of its table, or because a clause that it yields to starts or ends. Comparing the packs as selected for
each date detects both.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence

from supportable.policy.engine.clauses import Clause, Pack, matrices_read
from supportable.policy.engine.compile import Compiled, compile_pack
from supportable.policy.tables.products import minor_release_rules

DATE_SEPARATOR = "@"
"""Separates a pack's id from the later date that it was selected for."""


def later_packs(
    current_packs: Sequence[Compiled],
    future_packs: Iterable[Compiled],
    day: str,
    *,
    only: Collection[str] | None = None,
    without: Collection[str] = (),
) -> Iterator[Compiled]:
    """Yield the packs of a later date, reduced to the requirements that differ from today's and filtered by `only` and `without`."""
    current_by_id = {compiled.pack.id: compiled.pack for compiled in current_packs}
    # Extended support also ends, so include the later date's offers and the requirements that they lift.
    lifted = {name for compiled in current_packs for clause in compiled.pack.clauses if clause.offer for name in clause.offer.lifts}
    for compiled in future_packs:
        requirements = _find_changed_requirements(current_by_id[compiled.pack.id], compiled.pack, lifted)
        changed = (clause for clause in requirements if clause.id not in without)
        clauses = tuple(clause for clause in changed if only is None or clause.id in only)
        clauses += tuple(clause for clause in compiled.pack.clauses if clause.offer is not None)
        if clauses:
            yield compile_pack(compiled.pack._replace(id=f"{compiled.pack.id}{DATE_SEPARATOR}{day}", clauses=clauses))


def _find_changed_requirements(before: Pack, after: Pack, lifted: Collection[str]) -> Iterator[Clause]:
    unchanged_tables = {matrix.id for matrix, other in zip(before.matrices, after.matrices, strict=False) if matrix == other}
    earlier_clauses = {clause.id: clause for clause in before.clauses}
    for clause in after.clauses:
        if clause.kind != "requirement" or clause.id in minor_release_rules():
            continue
        if clause.id in lifted or earlier_clauses.get(clause.id) != clause or not unchanged_tables.issuperset(matrices_read(clause)):
            yield clause


def is_future_pack(pack: Pack) -> bool:
    """Whether a pack was selected for a later date."""
    return DATE_SEPARATOR in pack.id


def day_of(pack: Pack) -> str:
    """Return the later date that a pack was selected for; empty for today's packs."""
    return pack.id.partition(DATE_SEPARATOR)[2]
