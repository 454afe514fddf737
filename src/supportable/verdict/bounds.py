"""Merges the outcomes of an issuer's packs into the best and worst tier of its verdict."""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.policy.engine.clauses import Pack, Tier
from supportable.policy.engine.compile import Outcomes


class TierBounds(NamedTuple):
    """The best and the worst tier that a verdict can still reach, and whether a requirement surely applies."""

    best: Tier
    worst: Tier
    surely_applies: bool


def merge_bounds(parts: Sequence[tuple[Pack, Outcomes]]) -> TierBounds | None:
    """Return the bounds of the verdict by all these packs, or `None` if no requirement can apply."""
    applies = False
    for _, outcomes in parts:
        applies = applies or outcomes.applies
    best = worst = None
    for pack, outcomes in parts:
        pack_best, pack_worst = pack.tiers[outcomes.best], pack.tiers[outcomes.worst if applies else outcomes.worst_literal]
        best = pack_best if best is None or pack_best.level < best.level else best
        worst = pack_worst if worst is None or pack_worst.level < worst.level else worst
    assert best is not None and worst is not None
    if not applies and all(outcomes.worst_literal == 0 for _, outcomes in parts):
        return None
    return TierBounds(best, worst, bool(applies))


def is_decided(bounds: TierBounds | None) -> bool:
    """Return whether no further fact can change the level."""
    return bounds is None or (bounds.surely_applies and bounds.best.level == bounds.worst.level)
