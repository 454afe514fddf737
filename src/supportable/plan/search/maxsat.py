"""Finds the cheapest plan with the MaxSAT solver RC2 (Ignatiev, Morgado, Marques-Silva 2019). Results are always proven.

Each slot is in exactly one state: unchanged, one of its options, or unknown. Goals are and/or trees over states. Requirements are
encoded lazily, only once a cheapest choice violates them: a choice that is cheapest for a subset and violates no other is cheapest
overall. Goals are encoded as one-way implications (literal implies goal), so a goal's literal must never be negated.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from importlib.util import find_spec
from itertools import combinations
from typing import Any as Anything
from typing import NamedTuple

from supportable.facts.fact import Absence, Value
from supportable.plan.model.changing import Current
from supportable.plan.search.alternatives import work_of
from supportable.plan.search.goals import Goal, Leaf
from supportable.plan.search.lower_bounds import NEVER
from supportable.plan.search.search import Choice, Planner, SearchResult
from supportable.plan.search.search_space import CHECKED, NO_POLICY_APPLIES
from supportable.verdict.deciding import FactRef

YES, NO = 1, -1
"""The literal that always holds, and its opposite."""

PAIRS_MAX = 6
"""Up to this many states, "at most one" is encoded pairwise."""


def installed() -> bool:
    """Whether python-sat, from the extra `plan`, is installed."""
    return find_spec("pysat") is not None


def cheapest(planner: Planner, below: int = NEVER, only: Collection[int] | None = None, *, priced: bool = True) -> SearchResult:
    """Return the cheapest choice that costs less than `below`; with `only`, no other requirement counts. Unless `priced`, all is free."""
    formula = _Formula(planner, priced=priced)
    rounds = 0
    try:
        while True:
            rounds += 1
            choice = formula.cheapest()
            if choice is None or formula.cost >= below:
                return SearchResult(choice=None, cost=NEVER, proven=True, at_least=below, looked_at=rounds)
            left = [number for number in planner.unmet_after(choice) if only is None or number in only or number == NO_POLICY_APPLIES]
            if not left:
                return SearchResult(choice=choice, cost=formula.cost, proven=True, at_least=formula.cost, looked_at=rounds)
            formula.add(left)
    finally:
        formula.close()


def others(planner: Planner, first: SearchResult, limit: int) -> tuple[tuple[Choice, ...], bool]:
    """Return up to `limit` other choices with the same cost as the first, and whether that is all of them."""
    assert first.choice is not None
    plans = {work_of(planner, first.choice): first.choice}
    formula = _Formula(planner)
    try:
        formula.leave_out(next(iter(plans)))
        while len(plans) <= limit:
            choice = formula.cheapest()
            if choice is None or formula.cost > first.cost:
                return tuple(plans.values())[1:], True
            left = planner.unmet_after(choice)
            if left:
                formula.add(left)
                continue
            work = work_of(planner, choice)
            plans.setdefault(work, choice)
            formula.leave_out(work)
        return tuple(plans.values())[1:], False
    finally:
        formula.close()


class _State(NamedTuple):
    """A possible state of a slot: its literal and its value (`None`: unknown)."""

    literal: int
    value: Current


class _Formula:
    """The formula built so far, and its solver."""

    def __init__(self, planner: Planner, *, priced: bool = True) -> None:
        # Imported here because most plans never need the solver.
        from pysat.formula import WCNF

        self.planner, self.space = planner, planner.space
        self._is_priced = priced
        self._formula: Anything = WCNF()
        self._formula.append([YES])
        self._solver: Anything = None
        self._last = 1
        self._states: dict[FactRef, tuple[_State, ...]] = {}
        self._choosing: dict[int, tuple[FactRef, Current]] = {}
        self._own: dict[FactRef, int] = {}
        self._joined: dict[tuple[bool, frozenset[int]], int] = {}
        self._literals: dict[Goal, int] = {}
        self._written: set[int] = set()

    @property
    def cost(self) -> int:
        return 0 if self._solver is None else int(self._solver.cost)

    def close(self) -> None:
        if self._solver is not None:
            self._solver.delete()

    def cheapest(self) -> dict[FactRef, Anything] | None:
        """Return a cheapest choice for the formula so far, or `None`."""
        if self._solver is None and self._formula.hard == [[YES]]:
            return {}
        model = self._started().compute()
        if model is None:
            return None
        chosen = (self._choosing[literal] for literal in model if literal in self._choosing)
        return dict(chosen)

    def _started(self) -> Anything:
        """Return the solver. It gets the initial formula in one call, which is ten times faster than clause by clause."""
        if self._solver is None:
            from pysat.examples.rc2 import RC2

            self._solver = RC2(self._formula, exhaust=True)
        return self._solver

    def add(self, numbers: Iterable[int]) -> None:
        """Encode the requirements with these numbers, which the last choice violates."""
        goals = self.planner.goals
        for number in numbers:
            if number == NO_POLICY_APPLIES:
                goal = goals.covered_by_policy()
            elif number not in self._written:
                goal = goals.requirement(number)
            else:
                # Already encoded but still unmet: it may or may not apply, and no other requirement of its issuer surely does.
                goal = goals.harmless(number)
            self._written.add(number)
            self._hard(self._literal(goal))

    def leave_out(self, work: Iterable[tuple[FactRef, Value | Absence]]) -> None:
        """Exclude the choices that contain all of this work."""
        literals = []
        # Slots are numbered on first use and the solver breaks ties by number, so sort for a stable result.
        for slot, value in sorted(work, key=str):
            states = self._of(slot)
            literals += [self._own[slot]] if value is CHECKED else [state.literal for state in states[1:] if state.value == value][:1]
        self._hard(*(-literal for literal in literals))

    def _literal(self, goal: Goal) -> int:
        """Return a literal that implies the goal."""
        if goal not in self._literals:
            if isinstance(goal, Leaf):
                literals = [state.literal for state in self._of(goal.slot) if state.value in goal.fits]
                self._literals[goal] = self._join(False, literals)
            else:
                self._literals[goal] = self._join(goal.together, [self._literal(part) for part in goal.parts])
        return self._literals[goal]

    # The states of slots, their costs, and resets.

    def _of(self, slot: FactRef) -> tuple[_State, ...]:
        """Return the states of a slot, of which it is in exactly one."""
        if slot not in self._states:
            self._states[slot] = self._build_states(slot)
        return self._states[slot]

    def _build_states(self, slot: FactRef) -> tuple[_State, ...]:
        now, options = self.space.current_value(slot), self.space.options(slot)
        resetters = self.space.resetters(slot)
        if not options and not resetters:
            return (_State(YES, now),)
        direct = [_State(self._new(), option.value) for option in options]
        held, unset, again = _State(self._new(), now), [], []
        if resetters:
            unset = [_State(self._new(), None)]
            again = [_State(self._new(), option.value) for option in self.space.options(slot, True)]
        states = (held, *direct, *unset, *again)
        self._exactly_one([state.literal for state in states])
        if self._is_priced:
            self._price([(state.literal, option.cost) for state, option in zip(direct, options, strict=True)])
        self._choosing.update((state.literal, (slot, state.value)) for state in (*direct, *again))
        self._own[slot] = self._either([state.literal for state in direct])
        if resetters:
            for by in resetters:
                self._of(by)
            reset = self._either([self._own[by] for by in resetters])
            for state in (held, *direct):
                self._hard(-state.literal, -reset)
            for state in (*unset, *again):
                self._hard(-state.literal, reset)
        return states

    def _price(self, priced: Sequence[tuple[int, int]]) -> None:
        """Attach costs to literals, with one soft clause for each increment between prices."""
        steps: dict[int, int] = {}
        before = 0
        for cost in sorted({cost for _, cost in priced if cost}):
            steps[cost] = self._new()
            if before:
                self._hard(-steps[cost], steps[before])
            self._write([-steps[cost]], cost - before)
            before = cost
        for literal, cost in priced:
            if cost:
                self._hard(-literal, steps[cost])

    def _exactly_one(self, literals: Sequence[int]) -> None:
        self._hard(*literals)
        if len(literals) <= PAIRS_MAX:
            for first, other in combinations(literals, 2):
                self._hard(-first, -other)
            return
        before = NO
        for literal in literals:
            so_far = self._new()
            self._hard(-literal, so_far)
            if before != NO:
                self._hard(-before, so_far)
                self._hard(-before, -literal)
            before = so_far

    def _either(self, literals: Sequence[int]) -> int:
        """Return a literal that is true if and only if one of these is."""
        either = self._new()
        self._hard(-either, *literals)
        for literal in literals:
            self._hard(-literal, either)
        return either

    def _join(self, together: bool, literals: Iterable[int]) -> int:
        """Return a literal that implies all of these if `together`, otherwise at least one."""
        neutral, decisive = (YES, NO) if together else (NO, YES)
        distinct = frozenset(literals) - {neutral}
        if decisive in distinct:
            return decisive
        if len(distinct) < 2:
            return next(iter(distinct), neutral)
        key = (together, distinct)
        if key not in self._joined:
            joined = self._joined[key] = self._new()
            for clause in [(literal,) for literal in sorted(distinct)] if together else [sorted(distinct)]:
                self._hard(-joined, *clause)
        return self._joined[key]

    def _new(self) -> int:
        self._last += 1
        return self._last

    def _hard(self, *literals: int) -> None:
        if YES not in literals:
            self._write([literal for literal in literals if literal != NO] or [NO])

    def _write(self, clause: list[int], weight: int | None = None) -> None:
        """Add a clause. A clause with a weight may be violated at that cost."""
        (self._formula.append if self._solver is None else self._solver.add_clause)(clause, weight)
