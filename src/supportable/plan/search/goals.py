"""Translates requirements into goals: and/or trees whose leaves constrain a single fact.

A fact is a field of the deployment or of one item. "Every node has RHEL 9" becomes an "and" with a leaf for each node's operating system.
Parts that no choice can change are folded away. The search and the solver read the same trees. Logic is three-valued, so "not true" is a
different goal from "false": an unknown fact meets the first but not the second.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from supportable.facts import conditions
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE, TRUE, UNKNOWN, Truth
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.search.requirements import CACHE_MAX, Option
from supportable.plan.search.search_space import SearchSpace
from supportable.policy.engine.clauses import Pack
from supportable.verdict.deciding import FactRef


class TruthTarget:
    """A target for a condition: its truth must equal `truth` or, with `negated`, differ from it. Only four instances exist."""

    def __init__(self, truth: Truth, negated: bool) -> None:
        self.truth, self.negated = truth, negated
        self.needs_all = (truth is TRUE) is not negated
        """Whether an "and" meets the target only if all its parts do."""
        self.opposite: TruthTarget
        """The target for the operand of a "not"."""

    def fits(self, truth: Truth) -> bool:
        return (truth is self.truth) is not self.negated


HOLDS = TruthTarget(TRUE, negated=False)
FAILS = TruthTarget(FALSE, negated=False)
NOT_TRUE = TruthTarget(TRUE, negated=True)
NOT_FALSE = TruthTarget(FALSE, negated=True)
HOLDS.opposite, FAILS.opposite = FAILS, HOLDS
NOT_TRUE.opposite, NOT_FALSE.opposite = NOT_FALSE, NOT_TRUE


class FactGoal:
    """A goal for one fact: it must take one of the `accepted` values.

    `direct` is the cheapest option that sets one. `after_reset` is the cheapest once other work has reset the fact.
    """

    __slots__ = ("accepted", "after_reset", "direct", "fact_ref")

    def __init__(self, fact_ref: FactRef, accepted: frozenset[FactValue], direct: Option | None, after_reset: Option | None) -> None:
        self.fact_ref, self.accepted, self.direct, self.after_reset = fact_ref, accepted, direct, after_reset


class GoalGroup:
    """All of these goals if `needs_all`, otherwise at least one."""

    __slots__ = ("needs_all", "parts")

    def __init__(self, needs_all: bool, parts: tuple[Goal, ...]) -> None:
        self.needs_all, self.parts = needs_all, parts


Goal = FactGoal | GoalGroup
YES, NO = GoalGroup(needs_all=True, parts=()), GoalGroup(needs_all=False, parts=())
"""The goals that every choice meets, and that none meets."""


def fact_refs_in(goal: Goal) -> Mapping[FactRef, None]:
    """Return the facts of a goal, each once."""
    if isinstance(goal, FactGoal):
        return {goal.fact_ref: None}
    return {fact_ref: None for part in goal.parts for fact_ref in fact_refs_in(part)}


class GoalBuilder:
    """Builds and caches the goals of one search space."""

    def __init__(self, space: SearchSpace) -> None:
        self.space, self.requirement_set = space, space.requirement_set
        self._cache: dict[object, Goal] = {}
        self._pack: Pack
        """The pack whose tables `_goal` reads. Whoever starts to translate a condition sets it first."""

    def requirement(self, number: int) -> Goal:
        """Return the goal that a requirement does not apply, or holds. A rule of the cost model only must not fail."""
        if number not in self._cache:
            if number in self.space.exceptions.lifted:
                return YES
            self._cache[number] = _any_of(self._ways_to_meet(number))
        return self._cache[number]

    def _ways_to_meet(self, number: int) -> Iterator[Goal]:
        requirement = self.requirement_set.requirements[number]
        self._pack = requirement.pack
        clause = requirement.clause
        assert clause.requires is not None
        may_stay_unknown = number in self.requirement_set.rule_numbers or number in self.space.exceptions.may_stay_unknown
        yield self._goal(clause.applies, NOT_TRUE if may_stay_unknown else FAILS, item=None)
        yield self._goal(clause.requires, NOT_FALSE if may_stay_unknown else HOLDS, item=None)

    def harmless(self, number: int) -> Goal:
        """Return the goal that a requirement does not apply, or that another requirement of its issuer definitely does."""
        requirement = self.requirement_set.requirements[number]
        applies = self.policy_applies((requirement.pack.issuer,))
        self._pack = requirement.pack
        does_not_apply = self._goal(requirement.clause.applies, FAILS, item=None)
        return _any_of((does_not_apply, applies))

    def policy_applies(self, issuers: tuple[str, ...]) -> Goal:
        """Return the goal that a requirement of one of these issuers definitely applies."""
        if issuers not in self._cache:
            self._cache[issuers] = _any_of(self._list_applies_goals(issuers))
        return self._cache[issuers]

    def covered_by_policy(self) -> Goal:
        """Return the goal that every named issuer, or else any issuer, has a requirement that applies."""
        if not self.requirement_set.named_issuers:
            return self.policy_applies(self.requirement_set.issuers)
        if "covered" not in self._cache:
            self._cache["covered"] = _all_of(self.policy_applies((issuer,)) for issuer in self.requirement_set.named_issuers)
        return self._cache["covered"]

    def _list_applies_goals(self, issuers: Iterable[str]) -> Iterable[Goal]:
        for issuer in issuers:
            for applies, pack in self.requirement_set.applicability[issuer]:
                self._pack = pack
                yield self._goal(applies, HOLDS, item=None)

    def _goal(self, condition: conditions.Condition, target: TruthTarget, item: str | None) -> Goal:
        """Return the goal that a condition has the `target` truth, for one item or, with `None`, for the whole deployment."""
        key = (condition, self._pack.id, target, item)
        goal = self._cache.get(key)
        if goal is None:
            goal = self._cache[key] = self._translate(condition, target, item)
        return goal

    def _translate(self, condition: conditions.Condition, target: TruthTarget, item: str | None) -> Goal:
        match condition:
            case conditions.Is() | conditions.Order() | conditions.Present():
                return self._atom(condition, target, item)
            case conditions.Not(part):
                return self._goal(part, target.opposite, item)
            case conditions.All(parts):
                return _join(target.needs_all, (self._goal(part, target, item) for part in parts))
            case conditions.Any(parts):
                return _join(not target.needs_all, (self._goal(part, target, item) for part in parts))
            case conditions.Every(listing, part, if_empty):
                return self._every_or_some(listing, part, target, needs_all=target.needs_all, neutral=TRUE, if_empty=if_empty)
            case conditions.Some(listing, part):
                return self._every_or_some(listing, part, target, needs_all=not target.needs_all, neutral=FALSE, if_empty=FALSE)
            case conditions.Same(field):
                return self._all_same(field, target)
            case conditions.Count(listing, operator, bound):
                # Plans do not add or remove items. Further items can only be ruled out by checking the list.
                number = len(self.space.listings[listing].items)
                return self._completeness(listing, lambda complete: target.fits(conditions.count_holds(operator, bound, number, complete)))
            case conditions.InMatrix(name):
                matrix = next(matrix for matrix in self._pack.matrices if matrix.id == name)
                return self._in_matrix(matrix, target, item)
            case conditions.Always(truth):
                return YES if target.fits(truth) else NO

    def _atom(self, atom: conditions.Is | conditions.Order | conditions.Present, target: TruthTarget, item: str | None) -> Goal:
        if item is not None and FIELDS[atom.field].listing is None:
            # A condition on an item may also read a field of the whole deployment.
            item = None
        fact_ref = (atom.field, item)
        states = self.space.states(fact_ref)
        key = (atom, target, states)
        accepted = self.requirement_set.fitting.get(key)
        if accepted is None:
            if len(self.requirement_set.fitting) > CACHE_MAX:
                self.requirement_set.fitting.clear()
            accepted = frozenset(state for state in states if target.fits(UNKNOWN if state is None else conditions.holds(atom, state)))
            self.requirement_set.fitting[key] = accepted
        return self._leaf(fact_ref, accepted, len(accepted) == len(states))

    def _leaf(self, fact_ref: FactRef, accepted: frozenset[FactValue], any_value_fits: bool) -> Goal:
        if any_value_fits:
            return YES
        if not accepted:
            return NO
        key = (fact_ref, accepted)
        leaf = self._cache.get(key)
        if leaf is None:
            direct = next((option for option in self.space.options(fact_ref) if option.value in accepted), None)
            after_reset = next((option for option in self.space.options_after_reset(fact_ref) if option.value in accepted), None)
            if after_reset is None and None in accepted and self.space.facts_that_reset(fact_ref):
                # The reset itself leaves the fact unknown, at no further cost.
                after_reset = Option(ABSENT, 0)
            leaf = self._cache[key] = FactGoal(fact_ref, accepted, direct, after_reset)
        return leaf

    def _fact_goal(self, fact_ref: FactRef, accepts: Callable[[FactValue], bool]) -> Goal:
        states = self.space.states(fact_ref)
        fitting = frozenset(filter(accepts, states))
        return self._leaf(fact_ref, fitting, len(fitting) == len(states))

    def _completeness(self, listing: str, accepts: Callable[[bool], bool]) -> Goal:
        """Return the goal that the completeness of a listing satisfies `accepts`."""
        return self._fact_goal((listing, None), lambda value: accepts(value is not None))

    def _every_or_some(
        self, listing: str, part: conditions.Condition, target: TruthTarget, *, needs_all: bool, neutral: Truth, if_empty: Truth
    ) -> Goal:
        """Return the goal of "every" or "some"; `neutral` is the truth that a complete list adds to its items."""
        names = [item.name for item in self.space.listings[listing].items]
        truth_if_complete = neutral if names else if_empty
        completeness = self._completeness(listing, lambda complete: target.fits(truth_if_complete if complete else UNKNOWN))
        if not names:
            return completeness
        return _join(needs_all, (completeness, *(self._goal(part, target, name) for name in names)))

    def _all_same(self, field: str, target: TruthTarget) -> Goal:
        """Return the goal of "all items have the same value". That is only true of a complete list of known values."""
        listing = FIELDS[field].listing or ""
        fact_refs = [(field, item.name) for item in self.space.listings[listing].items]
        complete_list = self._completeness(listing, bool)
        partial = self._completeness(listing, lambda complete: not complete)
        if len(fact_refs) < 2:
            return {HOLDS: complete_list, NOT_FALSE: YES, FAILS: NO, NOT_TRUE: partial}[target]
        values = [value for fact_ref in fact_refs for value in self.space.states(fact_ref)]
        keys = dict.fromkeys(_comparison_key(field, value) for value in values if value is not None)
        if target is HOLDS:
            agree = _any_of(self._all_have(fact_refs, key) for key in keys)
            return _all_of((complete_list, agree))
        if target is NOT_FALSE:
            if not keys:
                return YES
            return _any_of(self._all_have(fact_refs, key, or_unknown=True) for key in keys)
        differ = _any_of(self._only_some_have(fact_refs, key) for key in keys)
        if target is FAILS:
            return differ
        unknown = [self._fact_goal(fact_ref, lambda value: value is None) for fact_ref in fact_refs]
        return _any_of((partial, differ, *unknown))

    def _all_have(self, fact_refs: Sequence[FactRef], key: object, *, or_unknown: bool = False) -> Goal:
        return _all_of(self._has(fact_ref, key, or_unknown=or_unknown) for fact_ref in fact_refs)

    def _only_some_have(self, fact_refs: Sequence[FactRef], key: object) -> Goal:
        one_has_it = _any_of(self._has(fact_ref, key) for fact_ref in fact_refs)
        one_has_another = _any_of(self._has_another(fact_ref, key) for fact_ref in fact_refs)
        return _all_of((one_has_it, one_has_another))

    def _has(self, fact_ref: FactRef, key: object, *, or_unknown: bool = False) -> Goal:
        field, _ = fact_ref
        return self._fact_goal(fact_ref, lambda value: or_unknown if value is None else _comparison_key(field, value) == key)

    def _has_another(self, fact_ref: FactRef, key: object) -> Goal:
        field, _ = fact_ref
        return self._fact_goal(fact_ref, lambda value: value is not None and _comparison_key(field, value) != key)

    def _in_matrix(self, matrix: conditions.Matrix, target: TruthTarget, item: str | None) -> Goal:
        """Return the goal of "a row lists it, and no row excludes it"."""
        unlisted = YES if target.fits(matrix.unlisted) else NO
        listed_rows = [self._row(row, target, item) for row in matrix.rows if row.listed]
        excluding_rows = [self._row(row, target.opposite, item) for row in matrix.rows if not row.listed]
        in_list = _join(not target.needs_all, (unlisted, *listed_rows))
        return _join(target.needs_all, (in_list, *excluding_rows))

    def _row(self, row: conditions.Row, target: TruthTarget, item: str | None) -> Goal:
        return _join(target.needs_all, (self._atom(cell, target, item) for cell in row.cells if cell is not None))


def _comparison_key(field: str, value: Value | Absence) -> object:
    return FIELDS[field].order_key(value) if FIELDS[field].kind == "version" and value is not ABSENT else value


def _all_of(goals: Iterable[Goal]) -> Goal:
    return _join(True, goals)


def _any_of(goals: Iterable[Goal]) -> Goal:
    return _join(False, goals)


def _join(needs_all: bool, goals: Iterable[Goal]) -> Goal:
    """Return the conjunction or disjunction of goals, with constant parts folded away."""
    neutral, decisive = (YES, NO) if needs_all else (NO, YES)
    distinct: dict[Goal, None] = {}
    for goal in goals:
        if goal is decisive:
            return decisive
        if isinstance(goal, GoalGroup) and goal.needs_all is needs_all:
            distinct.update(dict.fromkeys(goal.parts))
        elif goal is not neutral:
            distinct[goal] = None
    if not distinct:
        return neutral
    return next(iter(distinct)) if len(distinct) == 1 else GoalGroup(needs_all, tuple(distinct))
