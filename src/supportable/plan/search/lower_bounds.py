"""Computes a lower bound on the cost of meeting a goal, and the fact to branch on first.

Costs are added only if they concern different facts, so the bound never exceeds the real cost.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from supportable.plan.model.chosen_values import FactValue
from supportable.plan.search.goals import FactGoal, Goal
from supportable.plan.search.search_space import SearchSpace
from supportable.verdict.deciding import FactRef

INFINITE_COST = 1 << 60


class LowerBound(NamedTuple):
    """A lower bound, the fact to decide first (`None` if the goal is met or impossible), and a promising value.

    `fact_bits` is a bit set of the facts that the cost concerns. Bounds with disjoint sets can be added.
    """

    cost: int
    fact_ref: FactRef | None
    value: FactValue = None
    fact_bits: int = 0


DONE, IMPOSSIBLE = LowerBound(cost=0, fact_ref=None), LowerBound(cost=INFINITE_COST, fact_ref=None)


class PartialPlan:
    """A partial plan: the new values, the facts that are decided or reset, and the cost that other bounds have claimed for each fact."""

    __slots__ = ("claimed_costs", "decided", "new_values", "reset")

    def __init__(self, new_values: Mapping[FactRef, FactValue], decided: frozenset[FactRef], reset: frozenset[FactRef]) -> None:
        self.new_values, self.decided, self.reset = new_values, decided, reset
        self.claimed_costs: dict[FactRef, int] = {}


class Bounds:
    """Bounds for the goals of one space."""

    def __init__(self, space: SearchSpace) -> None:
        self.space = space
        self._bits: dict[FactRef, int] = {}
        self._fact_refs: list[FactRef] = []
        self.evaluations = 0
        """The number of goals evaluated, as a measure of work done."""

    def fact_refs_in(self, bits: int) -> Iterable[FactRef]:
        while bits:
            lowest_bit = bits & -bits
            yield self._fact_refs[lowest_bit.bit_length() - 1]
            bits ^= lowest_bit

    def bound_of(self, goal: Goal, state: PartialPlan) -> LowerBound:
        self.evaluations += 1
        if isinstance(goal, FactGoal):
            fact_ref = goal.fact_ref
            value = state.new_values.get(fact_ref)
            if fact_ref not in state.new_values and fact_ref not in state.reset:
                value = self.space.current_value(fact_ref)
            return DONE if value in goal.accepted else self._bound_of_fact(goal, state)
        # Lazy, because one part often decides.
        bounds = (self.bound_of(part, state) for part in goal.parts)
        return _bound_of_all(bounds) if goal.needs_all else _bound_of_any(bounds)

    def _bound_of_fact(self, goal: FactGoal, state: PartialPlan) -> LowerBound:
        """Return the lowest cost of a fact: by changing it directly, or through work that resets it."""
        fact_ref, direct, after_reset = goal.fact_ref, goal.direct, goal.after_reset
        if fact_ref in state.decided:
            return IMPOSSIBLE
        if fact_ref in state.reset:
            return IMPOSSIBLE if after_reset is None else LowerBound(0, fact_ref, after_reset.value)
        cost, branch_on, value = INFINITE_COST, fact_ref, None
        bits = self._bit(fact_ref)
        if direct is not None:
            cost, value = max(0, direct.cost - state.claimed_costs.get(fact_ref, 0)), direct.value
        if after_reset is not None:
            for resetter in self.space.facts_that_reset(fact_ref):
                if resetter not in state.decided:
                    bits |= self._bit(resetter)
                    reset_cost = max(0, self.space.options(resetter)[0].cost - state.claimed_costs.get(resetter, 0))
                    if reset_cost < cost:
                        cost, branch_on, value = reset_cost, resetter, None
        return IMPOSSIBLE if cost == INFINITE_COST else LowerBound(cost=cost, fact_ref=branch_on, value=value, fact_bits=bits)

    def _bit(self, fact_ref: FactRef) -> int:
        bit = self._bits.get(fact_ref)
        if bit is None:
            bit = self._bits[fact_ref] = 1 << len(self._fact_refs)
            self._fact_refs.append(fact_ref)
        return bit


def _bound_of_any(bounds: Iterable[LowerBound]) -> LowerBound:
    """Return the bound for a disjunction: the cheapest cost, with the facts of all parts."""
    best, bits = IMPOSSIBLE, 0
    for bound in bounds:
        if bound is DONE:
            return DONE
        bits |= bound.fact_bits
        if bound.cost < best.cost:
            best = bound
    return best if best.fact_bits == bits else best._replace(fact_bits=bits)


def _bound_of_all(bounds: Iterable[LowerBound]) -> LowerBound:
    """Return the bound for a conjunction: the sum over parts that share no fact, most expensive first."""
    unmet = []
    for bound in bounds:
        if bound.cost == INFINITE_COST:
            return IMPOSSIBLE
        if bound is not DONE:
            unmet.append(bound)
    if len(unmet) < 2:
        return unmet[0] if unmet else DONE
    unmet.sort(key=lambda bound: -bound.cost)
    cost = bits = 0
    for bound in unmet:
        if not bound.fact_bits & bits:
            cost, bits = cost + bound.cost, bits | bound.fact_bits
    return unmet[0]._replace(cost=cost, fact_bits=bits)
