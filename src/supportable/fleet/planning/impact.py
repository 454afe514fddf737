"""Finds the few changes that bring the most deployments to a support level ("lift" them).

Each deployment has one or more *solutions*: sets of changes that lift it. If 10 deployments need only change A, and 4 need both A and B,
the first `Round` makes A and lifts 10, and the second adds B and lifts 4 more.

The rounds are greedy, and since B achieves nothing by itself, such an order can be far from the best. So with few enough changes, the
best set of each size is also computed exactly. Within this module, a set of changes is an integer with one bit for each.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from supportable.facts.fact import Absence, Value

CANDIDATES_MAX = 400
"""The number of change sets compared at each step, starting with those that the most deployments lack."""

TRIES_MAX = 1_500_000
"""The exhaustive search is skipped if it would need more comparisons than this."""


class Change(NamedTuple):
    """One step: check a field (kind `look`, `value` is `None`), or set it to a value (kind `change`)."""

    kind: str
    field: str
    value: Value | Absence | None = None


class LiftableGroup(NamedTuple):
    """The deployments of one configuration: their number, the cost for each, and alternative sets of changes that lift them."""

    deployments: int
    cost: int
    solutions: tuple[frozenset[Change], ...]


class Round(NamedTuple):
    """One step of the greedy order: its changes, the deployments that it lifts, their total so far, its cost, and the changes so far.

    `best_changes` is the best set of that many changes, and `best_lifted` the number that it lifts, or `None` if not computed.
    """

    changes: tuple[Change, ...]
    lifts: int
    lifted_so_far: int
    points: int
    steps: int
    best_lifted: int | None
    best_changes: tuple[Change, ...] = ()


def change_sort_key(change: Change) -> tuple[str, str, str, str]:
    """Return the sort key of a change: checks first, then by field and value."""
    return ("0" if change.kind == "look" else "1", change.field, type(change.value).__name__, str(change.value))


class _SystemGroup(NamedTuple):
    """Deployments with the same solutions and cost. Each solution (or *plan*) is a bit set of changes."""

    solutions: tuple[int, ...]
    deployments: int
    cost: int

    def is_lifted_by(self, chosen_bits: int) -> bool:
        return any(solution & chosen_bits == solution for solution in self.solutions)


def _count_deployments(groups: Iterable[_SystemGroup]) -> int:
    return sum(group.deployments for group in groups)


def _total_cost(groups: Iterable[_SystemGroup]) -> int:
    return sum(group.deployments * group.cost for group in groups)


class ChangeRanker:
    """Stores plans as bit sets, so that testing one against a set of changes is a single operation."""

    def __init__(self, liftable_groups: Iterable[LiftableGroup]) -> None:
        counts: Counter[tuple[frozenset[frozenset[Change]], int]] = Counter()
        changes: set[Change] = set()
        for liftable in liftable_groups:
            if liftable.solutions:
                counts[frozenset(liftable.solutions), liftable.cost] += liftable.deployments
                changes.update(*liftable.solutions)
        self.changes = sorted(changes, key=change_sort_key)
        self._bits = {change: 1 << at for at, change in enumerate(self.changes)}
        self._groups = []
        for (solutions, cost), count in counts.items():
            as_bits = tuple(sum(self._bits[change] for change in solution) for solution in solutions)
            self._groups.append(_SystemGroup(as_bits, count, cost))
        self._plans = sorted({solution for group in self._groups for solution in group.solutions})

    def lifted_by(self, chosen_bits: int) -> int:
        """Return how many deployments a set of changes lifts."""
        return sum(group.deployments for group in self._groups if group.is_lifted_by(chosen_bits))

    def alone(self) -> tuple[tuple[tuple[Change, ...], int], ...]:
        """Return each set of changes that is a complete plan, with the number of deployments that it lifts, largest first."""
        lifts = {self._as_changes(plan): self.lifted_by(plan) for plan in self._plans}

        def rank(changes: tuple[Change, ...]) -> tuple[object, ...]:
            return -lifts[changes], len(changes), [change_sort_key(change) for change in changes]

        return tuple((changes, lifts[changes]) for changes in sorted(lifts, key=rank))

    def rounds(self) -> tuple[Round, ...]:
        """Return the greedy order: each step adds the set that lifts the most deployments per change, until all are lifted."""
        best_by_size = self._find_best_sets()
        not_lifted = self._groups
        chosen_bits = lifted_so_far = 0
        rounds = []
        while not_lifted:
            added_bits = self._choose_addition(not_lifted, chosen_bits)
            chosen_bits |= added_bits
            lifted = [group for group in not_lifted if group.is_lifted_by(chosen_bits)]
            not_lifted = [group for group in not_lifted if not group.is_lifted_by(chosen_bits)]
            lifted_so_far += _count_deployments(lifted)
            steps = chosen_bits.bit_count()
            no_larger = [result for size, result in best_by_size.items() if size <= steps]
            most, best = max(no_larger, default=(None, 0))
            rounds.append(
                Round(
                    changes=self._as_changes(added_bits),
                    lifts=_count_deployments(lifted),
                    lifted_so_far=lifted_so_far,
                    points=_total_cost(lifted),
                    steps=steps,
                    best_lifted=most,
                    best_changes=self._as_changes(best),
                )
            )
        return tuple(rounds)

    def _choose_addition(self, not_lifted: Sequence[_SystemGroup], chosen_bits: int) -> int:
        """Return the changes to add: those that lift the most deployments per change, and of those the cheapest."""
        # The candidates are what each solution still lacks, with the number of deployments that lack exactly this.
        systems_by_missing_bits: Counter[int] = Counter()
        for group in not_lifted:
            for solution in group.solutions:
                systems_by_missing_bits[solution & ~chosen_bits] += group.deployments
        candidates = sorted(systems_by_missing_bits, key=lambda added_bits: (-systems_by_missing_bits[added_bits], added_bits))
        best_rank, best_addition = (0.0, 0.0, 0), 0
        for added_bits in candidates[:CANDIDATES_MAX]:
            lifted = [group for group in not_lifted if group.is_lifted_by(chosen_bits | added_bits)]
            gain = _count_deployments(lifted)
            gain_per_change = gain / max(1, added_bits.bit_count())
            rank = (-gain_per_change, _total_cost(lifted) / gain, added_bits)
            if not best_addition or rank < best_rank:
                best_rank, best_addition = rank, added_bits
        return best_addition

    def _find_best_sets(self) -> dict[int, tuple[int, int]]:
        """Return the best set of each size and the number that it lifts, by exhaustive search; empty if there are too many sets.

        Changes that always occur together are treated as one, because a part of them achieves nothing.
        """
        bits_by_plans: dict[tuple[int, ...], int] = {}
        for bit in self._bits.values():
            plans = tuple(plan for plan in self._plans if plan & bit)
            bits_by_plans[plans] = bits_by_plans.get(plans, 0) | bit
        parts = list(bits_by_plans.values())
        if len(self._plans) * 2 ** len(parts) > TRIES_MAX:
            return {}
        # Every combination of the parts.
        unions = [0]
        for part in parts:
            unions += [union | part for union in unions]
        best_by_size: dict[int, tuple[int, int]] = {}
        for chosen_bits in unions:
            size = chosen_bits.bit_count()
            result = (self.lifted_by(chosen_bits), chosen_bits)
            best_by_size[size] = max(best_by_size.get(size, (0, 0)), result)
        return best_by_size

    def _as_changes(self, chosen_bits: int) -> tuple[Change, ...]:
        return tuple(change for change, bit in self._bits.items() if chosen_bits & bit)
