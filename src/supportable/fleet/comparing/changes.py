"""Classify how a deployment's level changed, and split the change between inventory, policy and date.

Each share is a Shapley value (L. S. Shapley, "A Value for n-Person Games", 1953): the factor's contribution to reaching the later state,
averaged over all orders in which the three can change. The shares therefore add up to the number of changed deployments, and a factor that
makes no difference in any order gets nothing.
"""

from collections.abc import Hashable, Mapping
from fractions import Fraction

from supportable.fleet.results import NOT_THERE, Shares
from supportable.formatting.levels import LEVELS

Combination = tuple[int, int, int]
"""A combination of inventory, policy and date: 0 for before, 1 for after."""

COMBINATIONS: tuple[Combination, ...] = ((0, 0, 0), (0, 0, 1), (0, 1, 0), (0, 1, 1), (1, 0, 0), (1, 0, 1), (1, 1, 0), (1, 1, 1))
_WEIGHTS = (Fraction(1, 3), Fraction(1, 6), Fraction(1, 3))
"""The probability that a factor changes after a given set of 0, 1 or 2 others."""


def split_by_cause[State: Hashable](states: Mapping[Combination, State]) -> Shares:
    """Split the change from state (0, 0, 0) to state (1, 1, 1) between the three factors; all shares are 0 if nothing changed.

    >>> only_policy = {mix: "limited" if mix[1] else "full" for mix in COMBINATIONS}
    >>> split_by_cause(only_policy)
    Shares(evidence=Fraction(0, 1), policy=Fraction(1, 1), calendar=Fraction(0, 1))
    """
    if states[0, 0, 0] == states[1, 1, 1]:
        return Shares(Fraction(0), Fraction(0), Fraction(0))
    reached = {combination: int(states[combination] == states[1, 1, 1]) for combination in COMBINATIONS}
    factor_shares = [Fraction(0)] * 3
    for combination in COMBINATIONS:
        for factor in range(3):
            if not combination[factor]:
                with_factor = tuple(1 if at == factor else side for at, side in enumerate(combination))
                factor_shares[factor] += _WEIGHTS[sum(combination)] * (reached[with_factor] - reached[combination])  # type: ignore[index]
    return Shares(*factor_shares)


def classify_level_change(before: tuple[str, str], after: tuple[str, str]) -> str | None:
    """Return how a deployment changed (one of `LEVEL_CHANGE_KINDS`), or `None` if it did not.

    A state is the worst and best level, equal if decided, or else `"silent"` (no rule applies) or `NOT_THERE` twice. The best possible
    level decides: if it drops, support is lost regardless of what else is unknown.

    >>> classify_level_change(("full", "full"), ("limited", "limited")), classify_level_change(("limited", "full"), ("limited", "limited"))
    ('falls', 'falls')
    >>> classify_level_change(("limited", "full"), ("full", "full"))
    'becomes decided'
    """
    if before == after:
        return None
    if NOT_THERE in before or NOT_THERE in after:
        return "is new" if NOT_THERE in before else "is gone"
    if "silent" in before or "silent" in after:
        return "is spoken of" if "silent" in before else "becomes silent"
    (worst_before, best_before), (worst_after, best_after) = before, after
    drop = LEVELS.index(best_after) - LEVELS.index(best_before)
    if drop:
        return "falls" if drop > 0 else "rises"
    if worst_before == best_before:
        return "becomes undecided"
    return "becomes decided" if worst_after == best_after else "moves within undecided"
