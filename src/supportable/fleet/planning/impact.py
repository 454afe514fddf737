"""Finds the few changes that bring the most deployments to a support level ("lift" them).

Each deployment has a *plan*: a set of changes that lifts it. If 10 deployments need only change A, and 4 need both A and B, the first
`Round` makes A and lifts 10, and the second adds B and lifts 4 more.

The rounds are greedy, and since B achieves nothing by itself, such an order can be far from the best. So with few enough changes, the
best set of each size is also computed exactly.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from supportable.facts.fact import Absence, Value
from supportable.plan.search.steps import StepKind

CANDIDATES_MAX = 400
"""The number of change sets compared in each round, starting with those that the most deployments lack."""

TRIES_MAX = 1_500_000
"""The exhaustive search is skipped if it would need more comparisons than this."""

type _Bits = int
"""A set of changes with one bit for each, so that testing a plan against it is a single operation."""


class Change(NamedTuple):
    """One step: set a field to a value, or check the field. A check has no `value`."""

    kind: StepKind
    field: str
    value: Value | Absence | None = None


class LiftableGroup(NamedTuple):
    """Deployments that share a plan, and its cost for each of them."""

    deployments: int
    cost: int
    plan: frozenset[Change]


class ChangeSet(NamedTuple):
    """Some changes, and the number of deployments that they lift without any others."""

    changes: tuple[Change, ...]
    deployments: int


class Round(NamedTuple):
    """One step of the greedy order: the changes that it adds, the deployments that it lifts, and the cost of their plans."""

    changes: tuple[Change, ...]
    lifts: int
    cost: int
    lifted_so_far: int
    changes_so_far: int
    best: ChangeSet | None
    """The best set of at most `changes_so_far` changes; `None` if there are too many sets to try."""


class ChangeRanker:
    """Orders the changes of some plans by the deployments that they lift."""

    def __init__(self, groups: Sequence[LiftableGroup]) -> None:
        changes = sorted({change for group in groups for change in group.plan}, key=_sort_key)
        self._bits = {change: 1 << index for index, change in enumerate(changes)}
        self._deployments_by_plan = Counter[_Bits]()
        self._cost_by_plan = Counter[_Bits]()
        for group in groups:
            plan = sum(self._bits[change] for change in group.plan)
            self._deployments_by_plan[plan] += group.deployments
            self._cost_by_plan[plan] += group.deployments * group.cost
        self._plans = sorted(self._deployments_by_plan)

    def list_complete_sets(self) -> tuple[ChangeSet, ...]:
        """Return each set of changes that is a whole plan: first the one that lifts the most, and among equals the smallest."""
        sets = [self._as_set(plan) for plan in self._plans]
        return tuple(sorted(sets, key=lambda each: (-each.deployments, len(each.changes), list(map(_sort_key, each.changes)))))

    def list_rounds(self) -> tuple[Round, ...]:
        """Return the greedy order: each round adds the set that lifts the most deployments per change, until all are lifted."""
        best_first = self._rank_all_sets()
        unfinished = self._plans
        made: _Bits = 0
        rounds = []
        while unfinished:
            added = self._choose_addition(unfinished, made)
            made |= added
            finished = _list_finished(unfinished, made)
            unfinished = [plan for plan in unfinished if plan & ~made]
            best = next((bits for bits in best_first if bits.bit_count() <= made.bit_count()), None)
            this_round = Round(
                changes=self._as_changes(added),
                lifts=self._count_deployments(finished),
                cost=self._total_cost(finished),
                lifted_so_far=self._count_lifted(made),
                changes_so_far=made.bit_count(),
                best=None if best is None else self._as_set(best),
            )
            rounds.append(this_round)
        return tuple(rounds)

    def _choose_addition(self, unfinished: Sequence[_Bits], made: _Bits) -> _Bits:
        """Return the changes to add: those that lift the most deployments per change, and of those the cheapest."""
        # The candidates are what each plan still lacks, with the number of deployments that lack exactly this.
        lacking = Counter[_Bits]()
        for plan in unfinished:
            lacking[plan & ~made] += self._deployments_by_plan[plan]
        if 0 in lacking:
            return 0  # A plan that only upgrades further programs has no changes. In a later round, a change would get the credit for it.
        candidates = sorted(lacking, key=lambda added: (-lacking[added], added))

        def rank(added: _Bits) -> tuple[float, float, _Bits]:
            finished = _list_finished(unfinished, made | added)
            gain = self._count_deployments(finished)
            return -gain / added.bit_count(), self._total_cost(finished) / gain, added

        return min(candidates[:CANDIDATES_MAX], key=rank)

    def _rank_all_sets(self) -> list[_Bits]:
        """Return all sets of changes, first the one that lifts the most; or none if there are too many."""
        # Changes that occur in the same plans are one part, because some of them achieve nothing without the others.
        parts: dict[tuple[_Bits, ...], _Bits] = {}
        for bit in self._bits.values():
            plans = tuple(plan for plan in self._plans if plan & bit)
            parts[plans] = parts.get(plans, 0) | bit
        if len(self._plans) * 2 ** len(parts) > TRIES_MAX:
            return []
        combinations = [0]
        for part in parts.values():
            combinations += [combination | part for combination in combinations]
        return sorted(combinations, key=lambda bits: (self._count_lifted(bits), bits), reverse=True)

    def _count_lifted(self, made: _Bits) -> int:
        return self._count_deployments(_list_finished(self._plans, made))

    def _count_deployments(self, plans: Iterable[_Bits]) -> int:
        return sum(self._deployments_by_plan[plan] for plan in plans)

    def _total_cost(self, plans: Iterable[_Bits]) -> int:
        return sum(self._cost_by_plan[plan] for plan in plans)

    def _as_set(self, bits: _Bits) -> ChangeSet:
        return ChangeSet(self._as_changes(bits), self._count_lifted(bits))

    def _as_changes(self, bits: _Bits) -> tuple[Change, ...]:
        return tuple(change for change, bit in self._bits.items() if bits & bit)


def _list_finished(plans: Iterable[_Bits], made: _Bits) -> list[_Bits]:
    return [plan for plan in plans if plan & made == plan]


def _sort_key(change: Change) -> tuple[bool, str, str, str]:
    """Checks come first, and then the order is by field and value."""
    return change.kind is not StepKind.CHECK, change.field, type(change.value).__name__, str(change.value)
