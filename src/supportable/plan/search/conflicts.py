"""Explains why there is no plan, or no cheaper one: finds a smallest set of requirements that cannot all be met."""

from collections.abc import Sequence

from supportable.plan.search.search import NODES_MAX, Choice, Planner
from supportable.plan.search.search_space import NO_POLICY_APPLIES

SEARCHES_MAX = 150
"""The most searches spent on a smallest set, before settling for an irreducible one."""


def find_conflict(planner: Planner, cost: int, nodes_max: int = NODES_MAX) -> tuple[tuple[int, ...], bool]:
    """Return a smallest set of requirements that cannot all be met for less than `cost`, and whether it is proven smallest.

    If that takes too long, the set is only irreducible. It uses hitting sets: every cheaper choice leaves some requirements unmet, and
    one of them must be in the set (Ignatiev et al. 2015, smallest MUS extraction).
    """
    unmet_sets: list[frozenset[int]] = []
    searches = 0
    while True:
        hitting_set = _find_smallest_hitting_set(unmet_sets)
        cheaper = planner.cheapest(below=cost, only=hitting_set, nodes_max=nodes_max)
        if cheaper.choice is None:
            return tuple(sorted(hitting_set)), cheaper.proven
        unmet = _unmet_after(planner, cheaper.choice)
        if not unmet:
            return tuple(sorted(hitting_set)), False
        searches += 1 + len(unmet)
        if searches > SEARCHES_MAX:
            return _find_irreducible_core(planner, cost, unmet.union(*unmet_sets), nodes_max), False
        unmet_sets.append(_shrink_unmet(planner, cost, unmet, nodes_max))


def _unmet_after(planner: Planner, choice: Choice) -> frozenset[int]:
    return frozenset(number for number in planner.unmet_after(choice) if number != NO_POLICY_APPLIES)


def _find_irreducible_core(planner: Planner, cost: int, numbers: frozenset[int], nodes_max: int) -> tuple[int, ...]:
    """Starting from `numbers`, return an irreducible set of requirements that cannot be met for less than `cost`."""
    unmet = numbers
    while unmet:
        numbers |= unmet
        cheaper = planner.find_any(cost, numbers, nodes_max)
        unmet = _unmet_after(planner, cheaper.choice) if cheaper.choice is not None else frozenset()
    for number in sorted(numbers):
        result_without = planner.find_any(cost, numbers - {number}, nodes_max // 10)
        if result_without.choice is None and result_without.proven:
            numbers -= {number}
    return tuple(sorted(numbers))


def _shrink_unmet(planner: Planner, cost: int, unmet: frozenset[int], nodes_max: int) -> frozenset[int]:
    """Shrink `unmet` to a minimal set that some choice cheaper than `cost` leaves unmet, which prunes more."""
    for number in sorted(unmet):
        if number in unmet and len(unmet) > 1:
            met = frozenset(range(len(planner.space.requirement_set.requirements))) - unmet | {number}
            cheaper = planner.find_any(cost, met, nodes_max // 10).choice
            if cheaper is not None:
                unmet = _unmet_after(planner, cheaper)
    return unmet


def _find_smallest_hitting_set(sets: Sequence[frozenset[int]]) -> frozenset[int]:
    """Return a smallest set that shares a member with each of these."""
    best: frozenset[int] = frozenset(min(members) for members in sets)

    def extend(hitting_set: frozenset[int]) -> None:
        nonlocal best
        if len(hitting_set) >= len(best):
            return
        missed = [members for members in sets if members.isdisjoint(hitting_set)]
        if not missed:
            best = hitting_set
            return
        # Sets without a common member need one new member each, which gives a lower bound.
        seen: set[int] = set()
        disjoint_sets = 0
        for members in sorted(missed, key=len):
            if seen.isdisjoint(members):
                seen |= members
                disjoint_sets += 1
        if len(hitting_set) + disjoint_sets < len(best):
            smallest = min(missed, key=len)
            for number in sorted(smallest):
                extend(hitting_set | {number})

    extend(frozenset())
    return best
