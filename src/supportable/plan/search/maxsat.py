"""Finds the cheapest plan with the MaxSAT solver RC2 (Ignatiev, Morgado, Marques-Silva 2019). Results are always proven.

Each fact is in exactly one state: unchanged, one of its options, or unknown. Goals are and/or trees over states. Requirements are
encoded lazily, only once a cheapest choice violates them: a choice that is cheapest for a subset and violates no other is cheapest
overall. Goals are encoded as one-way implications (literal implies goal), so a goal's literal must never be negated.

A literal is the number of a variable, negative for "not". A clause is an "or" of literals: `_add_hard_clause(-a, b)` says that a implies b.
The order in which variables and clauses are added decides between plans of equal cost.
"""

from collections.abc import Collection, Iterable, Sequence
from contextlib import closing
from importlib.util import find_spec
from itertools import combinations
from typing import Any, NamedTuple

from supportable.facts.fact import Absence, Value
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.search.alternatives import signature_of
from supportable.plan.search.goals import FactGoal, Goal
from supportable.plan.search.lower_bounds import INFINITE_COST
from supportable.plan.search.options import CHECK_ONLY
from supportable.plan.search.search import Choice, Planner, SearchResult, select_requirements
from supportable.plan.search.search_space import NO_POLICY_APPLIES
from supportable.verdict.deciding import FactRef

YES, NO = 1, -1
"""The literal that always holds, and its opposite."""

PAIRS_MAX = 6
"""Up to this many states, "at most one" is encoded pairwise."""


def is_installed() -> bool:
    """Whether python-sat, from the extra `plan`, is installed."""
    return find_spec("pysat") is not None


def cheapest(planner: Planner, below: int = INFINITE_COST, only: Collection[int] | None = None, *, priced: bool = True) -> SearchResult:
    """Return the cheapest choice that costs less than `below`; with `only`, no other requirement counts. Unless `priced`, all is free."""
    rounds = 0
    with closing(_Formula(planner, priced=priced)) as formula:
        while True:
            rounds += 1
            choice = formula.cheapest()
            if choice is None or formula.cost >= below:
                return SearchResult(choice=None, cost=INFINITE_COST, proven=True, at_least=below, states_visited=rounds)
            unmet = select_requirements(planner.unmet_after(choice), only)
            if not unmet:
                return SearchResult(choice=choice, cost=formula.cost, proven=True, at_least=formula.cost, states_visited=rounds)
            formula.add(unmet)


def others(planner: Planner, first: SearchResult, limit: int) -> tuple[tuple[Choice, ...], bool]:
    """Return up to `limit` other choices with the same cost as the first, and whether that is all of them."""
    assert first.choice is not None
    first_work = signature_of(planner, first.choice)
    plans = {first_work: first.choice}
    with closing(_Formula(planner)) as formula:
        formula.exclude_work(first_work)
        while len(plans) <= limit:
            choice = formula.cheapest()
            if choice is None or formula.cost > first.cost:
                return tuple(plans.values())[1:], True
            unmet = planner.unmet_after(choice)
            if unmet:
                formula.add(unmet)
                continue
            work = signature_of(planner, choice)
            plans.setdefault(work, choice)
            formula.exclude_work(work)
        return tuple(plans.values())[1:], False


class _State(NamedTuple):
    """A possible state of a fact: its literal and its value (`None`: unknown)."""

    literal: int
    value: FactValue


class _Formula:
    """The formula built so far, and its solver."""

    def __init__(self, planner: Planner, *, priced: bool = True) -> None:
        # Imported here because most plans never need the solver.
        from pysat.formula import WCNF

        self.planner, self.space = planner, planner.space
        self._is_priced = priced
        self._formula: Any = WCNF()
        self._formula.append([YES])
        self._solver: Any = None
        self._last_variable = 1
        self._states: dict[FactRef, tuple[_State, ...]] = {}
        self._choice_by_literal: dict[int, tuple[FactRef, FactValue]] = {}
        """The fact and value that a true literal puts into the choice."""
        self._takes_option: dict[FactRef, int] = {}
        """For each fact, the literal that says that it takes one of its own options, without a reset."""
        self._joined: dict[tuple[bool, frozenset[int]], int] = {}
        self._literals: dict[Goal, int] = {}
        self._encoded_requirements: set[int] = set()

    @property
    def cost(self) -> int:
        return 0 if self._solver is None else int(self._solver.cost)

    def close(self) -> None:
        if self._solver is not None:
            self._solver.delete()

    def cheapest(self) -> dict[FactRef, Any] | None:
        """Return a cheapest choice for the formula so far, or `None`."""
        if self._solver is None and self._formula.hard == [[YES]]:
            return {}
        if self._solver is None:
            from pysat.examples.rc2 import RC2

            # The solver gets the initial formula in one call, which is ten times faster than clause by clause.
            self._solver = RC2(self._formula, exhaust=True)
        model = self._solver.compute()
        if model is None:
            return None
        chosen = (self._choice_by_literal[literal] for literal in model if literal in self._choice_by_literal)
        return dict(chosen)

    def add(self, numbers: Iterable[int]) -> None:
        """Encode the requirements with these numbers, which the last choice violates."""
        goals = self.planner.goals
        for number in numbers:
            if number == NO_POLICY_APPLIES:
                goal = goals.covered_by_policy()
            elif number not in self._encoded_requirements:
                goal = goals.requirement(number)
            else:
                # Already encoded but still unmet: it may or may not apply, and no other requirement of its issuer surely does.
                goal = goals.harmless(number)
            self._encoded_requirements.add(number)
            self._add_hard_clause(self._literal(goal))

    def exclude_work(self, work: Iterable[tuple[FactRef, Value | Absence]]) -> None:
        """Exclude the choices that contain all of this work."""
        literals = []
        # Facts are numbered on first use and the solver breaks ties by number, so sort for a stable result.
        for fact_ref, value in sorted(work, key=str):
            states = self._encode_fact(fact_ref)
            if value is CHECK_ONLY:
                literals.append(self._takes_option[fact_ref])
                continue
            _unchanged, *new_states = states
            for state in new_states:
                if state.value == value:
                    literals.append(state.literal)
                    break
        self._add_hard_clause(*(-literal for literal in literals))

    def _literal(self, goal: Goal) -> int:
        """Return a literal that implies the goal."""
        if goal not in self._literals:
            if isinstance(goal, FactGoal):
                literals = [state.literal for state in self._encode_fact(goal.fact_ref) if state.value in goal.accepted]
                self._literals[goal] = self._join(needs_all=False, literals=literals)
            else:
                self._literals[goal] = self._join(goal.needs_all, [self._literal(part) for part in goal.parts])
        return self._literals[goal]

    # The states of facts, their costs, and resets.

    def _encode_fact(self, fact_ref: FactRef) -> tuple[_State, ...]:
        """Return the states of a fact, of which it is in exactly one. The first call adds their variables and clauses."""
        if fact_ref not in self._states:
            self._states[fact_ref] = self._build_states(fact_ref)
        return self._states[fact_ref]

    def _build_states(self, fact_ref: FactRef) -> tuple[_State, ...]:
        current, options = self.space.current_value(fact_ref), self.space.options(fact_ref)
        resetters = self.space.facts_that_reset(fact_ref)
        if not options and not resetters:
            return (_State(YES, current),)
        direct_states = [_State(self._new_variable(), option.value) for option in options]
        unchanged = _State(self._new_variable(), current)
        left_unknown, chosen_again = [], []  # The states after other work has reset the fact.
        if resetters:
            left_unknown = [_State(self._new_variable(), None)]
            chosen_again = [_State(self._new_variable(), option.value) for option in self.space.options(fact_ref, reset=True)]
        states = (unchanged, *direct_states, *left_unknown, *chosen_again)
        self._exactly_one([state.literal for state in states])
        if self._is_priced:
            self._add_costs([(state.literal, option.cost) for state, option in zip(direct_states, options, strict=True)])
        self._choice_by_literal.update((state.literal, (fact_ref, state.value)) for state in (*direct_states, *chosen_again))
        self._takes_option[fact_ref] = self._either([state.literal for state in direct_states])
        if resetters:
            for resetter in resetters:
                self._encode_fact(resetter)  # This gives it an entry in `_takes_option`.
            is_reset = self._either([self._takes_option[resetter] for resetter in resetters])
            for state in (unchanged, *direct_states):
                self._add_hard_clause(-state.literal, -is_reset)
            for state in (*left_unknown, *chosen_again):
                self._add_hard_clause(-state.literal, is_reset)
        return states

    def _add_costs(self, literal_costs: Sequence[tuple[int, int]]) -> None:
        """Attach costs to literals, with one soft clause for each increment between prices. Costs of 3 and 5 give weights of 3 and 2."""
        pays_at_least: dict[int, int] = {}
        lower_cost = 0
        for cost in sorted({cost for _, cost in literal_costs if cost}):
            pays_at_least[cost] = self._new_variable()
            if lower_cost:
                self._add_hard_clause(-pays_at_least[cost], pays_at_least[lower_cost])
            self._add_clause([-pays_at_least[cost]], weight=cost - lower_cost)
            lower_cost = cost
        for literal, cost in literal_costs:
            if cost:
                self._add_hard_clause(-literal, pays_at_least[cost])

    def _exactly_one(self, literals: Sequence[int]) -> None:
        self._add_hard_clause(*literals)
        if len(literals) <= PAIRS_MAX:
            for first, other in combinations(literals, 2):
                self._add_hard_clause(-first, -other)
            return
        # Pairs would be too many. `so_far` is true if this literal or an earlier one is, and then forbids the next.
        any_earlier = NO
        for literal in literals:
            so_far = self._new_variable()
            self._add_hard_clause(-literal, so_far)
            if any_earlier != NO:
                self._add_hard_clause(-any_earlier, so_far)
                self._add_hard_clause(-any_earlier, -literal)
            any_earlier = so_far

    def _either(self, literals: Sequence[int]) -> int:
        """Return a literal that is true if and only if one of these is."""
        either = self._new_variable()
        self._add_hard_clause(-either, *literals)
        for literal in literals:
            self._add_hard_clause(-literal, either)
        return either

    def _join(self, needs_all: bool, literals: Iterable[int]) -> int:
        """Return a literal that implies all of these if `needs_all`, otherwise at least one."""
        neutral, decisive = (YES, NO) if needs_all else (NO, YES)
        distinct = frozenset(literals) - {neutral}
        if decisive in distinct:
            return decisive
        if len(distinct) < 2:
            return next(iter(distinct), neutral)
        key = (needs_all, distinct)
        if key not in self._joined:
            joined = self._joined[key] = self._new_variable()
            if needs_all:
                for literal in sorted(distinct):
                    self._add_hard_clause(-joined, literal)
            else:
                self._add_hard_clause(-joined, *sorted(distinct))
        return self._joined[key]

    def _new_variable(self) -> int:
        self._last_variable += 1
        return self._last_variable

    def _add_hard_clause(self, *literals: int) -> None:
        if YES not in literals:
            possible = [literal for literal in literals if literal != NO]
            self._add_clause(possible or [NO])

    def _add_clause(self, clause: list[int], weight: int | None = None) -> None:
        """Add a clause. A clause with a weight may be violated at that cost."""
        if self._solver is None:
            self._formula.append(clause, weight)
        else:
            self._solver.add_clause(clause, weight)
