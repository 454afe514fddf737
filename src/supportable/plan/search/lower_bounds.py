"""Computes a lower bound on the cost of meeting a goal, and the slot to branch on first.

Costs are added only if they concern different slots, so the bound never exceeds the real cost.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from supportable.plan.model.changing import Current
from supportable.plan.search.goals import Goal, Leaf
from supportable.plan.search.search_space import SearchSpace
from supportable.verdict.deciding import FactRef

NEVER = 1 << 60
"""The cost of an impossible goal."""


class LowerBound(NamedTuple):
    """A lower bound, the slot to decide first (`None` if the goal is met or impossible), and a promising value.

    `slots` is a bit set of the slots that the cost concerns. Bounds with disjoint sets can be added.
    """

    cost: int
    slot: FactRef | None
    value: Current = None
    slots: int = 0


DONE, IMPOSSIBLE = LowerBound(0, None), LowerBound(NEVER, None)


class State:
    """A partial plan: the values of slots, which are decided, which are reset, and the cost already attributed to each."""

    __slots__ = ("held", "reset", "settled", "used")

    def __init__(self, held: Mapping[FactRef, Current], settled: frozenset[FactRef], reset: frozenset[FactRef]) -> None:
        self.held, self.settled, self.reset = held, settled, reset
        self.used: dict[FactRef, int] = {}


class Bounds:
    """Bounds for the goals of one space."""

    def __init__(self, space: SearchSpace) -> None:
        self.space = space
        self._bits: dict[FactRef, int] = {}
        self._slots: list[FactRef] = []
        self.evaluations = 0
        """The number of goals evaluated, as a measure of work done."""

    def slots(self, bits: int) -> Iterable[FactRef]:
        """Return the slots that bits stand for."""
        while bits:
            low = bits & -bits
            yield self._slots[low.bit_length() - 1]
            bits ^= low

    def ask(self, goal: Goal, state: State) -> LowerBound:
        """Return the lower bound for a goal in a state."""
        self.evaluations += 1
        if isinstance(goal, Leaf):
            slot = goal.slot
            value = state.held.get(slot)
            if slot not in state.held and slot not in state.reset:
                value = self.space.current_value(slot)
            return DONE if value in goal.fits else self._slot_bound(goal, state)
        # Lazy, because one part often decides.
        ways = (self.ask(part, state) for part in goal.parts)
        return _together(ways) if goal.together else _either(ways)

    def _slot_bound(self, goal: Leaf, state: State) -> LowerBound:
        """Return the lowest cost of a slot: by changing it directly, or through work that resets it."""
        slot, direct, again = goal.slot, goal.own, goal.again
        if slot in state.settled:
            return IMPOSSIBLE
        if slot in state.reset:
            return IMPOSSIBLE if again is None else LowerBound(0, slot, again.value)
        cost, first, value = NEVER, slot, None
        bits = self._bit(slot)
        if direct is not None:
            cost, value = max(0, direct.cost - state.used.get(slot, 0)), direct.value
        if again is not None:
            for by in self.space.resetters(slot):
                if by not in state.settled:
                    bits |= self._bit(by)
                    other = max(0, self.space.options(by)[0].cost - state.used.get(by, 0))
                    if other < cost:
                        cost, first, value = other, by, None
        return IMPOSSIBLE if cost == NEVER else LowerBound(cost=cost, slot=first, value=value, slots=bits)

    def _bit(self, slot: FactRef) -> int:
        bit = self._bits.get(slot)
        if bit is None:
            bit = self._bits[slot] = 1 << len(self._slots)
            self._slots.append(slot)
        return bit


def _either(ways: Iterable[LowerBound]) -> LowerBound:
    """Return the bound for a disjunction: the cheapest cost, with the slots of all parts."""
    best, slots = IMPOSSIBLE, 0
    for way in ways:
        if way is DONE:
            return DONE
        slots |= way.slots
        if way.cost < best.cost:
            best = way
    return best if best.slots == slots else best._replace(slots=slots)


def _together(ways: Iterable[LowerBound]) -> LowerBound:
    """Return the bound for a conjunction: the sum over parts that share no slot, most expensive first."""
    wanted = []
    for repair in ways:
        if repair.cost == NEVER:
            return IMPOSSIBLE
        if repair is not DONE:
            wanted.append(repair)
    if len(wanted) < 2:
        return wanted[0] if wanted else DONE
    wanted.sort(key=lambda repair: -repair.cost)
    cost = slots = 0
    for repair in wanted:
        if not repair.slots & slots:
            cost, slots = cost + repair.cost, slots | repair.slots
    return wanted[0]._replace(cost=cost, slots=slots)
