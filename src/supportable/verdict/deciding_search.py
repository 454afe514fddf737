"""Finds a smallest set of facts that decides an undecided verdict, whatever their values turn out to be.

A *probe* judges the deployment with trial values for some of its unknown facts. The search repeats two steps:

1. Choose the fewest facts that include one of each group found so far. If all their values decide the verdict, they are the result.
2. Otherwise some values leave it undecided. Fill in further facts for as long as it stays so. The facts that remain are a new group, of
   which at least one is needed.

This is an implicit hitting set problem (Reiter 1987; Chandrasekaran et al. 2011).
The search has a budget, which is smaller for more nodes, and runs only where its result is shown.
"""

from collections.abc import Callable
from itertools import combinations
from typing import NamedTuple

from supportable.facts.fact import Absence, Value
from supportable.verdict.deciding import Assignment, DecidingFacts, FactRef

TESTS_MAX = 4_000
LEFT_OPEN_TESTS_MAX = 500
_COMBINATIONS_PER_TEST = 20


class Probe(NamedTuple):
    """The result of an assignment.

    `decided` is true if both the lenient and the strict reading are decided (see `ambiguity`); `left_open` are then the clauses in which
    they differ. Otherwise `settled` encodes the bounds and the clauses that cannot fail, and `unknown` are the undecided clauses.
    """

    decided: bool
    settled: tuple[int, ...]
    unknown: frozenset[int]
    left_open: tuple[str, ...]


class _OutOfBudget(Exception):
    pass


class DecidingSearch:
    """Searches for a smallest set of `unknown` facts that decides the verdict for every choice of values.

    `domain` returns the values to try for a fact, and `readers` the numbers of the clauses that read it. `look` makes a probe. It must be
    monotone (assigning more never makes a decided verdict undecided) and decided once everything is assigned. `may_be_open` are the ids of
    the ambiguous clauses.

    Every probe changes two attributes: it counts in `tests`, up to `tests_at_most`, and adds the ambiguous clauses it met to `left_open`.
    """

    def __init__(
        self,
        unknown: tuple[FactRef, ...],
        domain: Callable[[FactRef], tuple[Value | Absence, ...]],
        look: Callable[[Assignment], Probe],
        readers: Callable[[FactRef], frozenset[int]],
        may_be_open: tuple[str, ...],
    ) -> None:
        self.unknown = unknown
        self.domain = domain
        self.make_probe = look
        self.readers = {fact_ref: readers(fact_ref) for fact_ref in unknown}
        self.may_be_open = may_be_open
        self.tests = 0
        self.tests_at_most = TESTS_MAX
        self.left_open: set[str] = set()

    def run(self) -> DecidingFacts:
        """Return a smallest set of deciding facts, or all unknown facts if the budget runs out."""
        groups: list[frozenset[FactRef]] = []
        try:
            while True:
                chosen = self._choose_fewest(groups)
                if len(chosen) >= len(self.unknown):
                    break
                undecided = self._find_undecided(chosen)
                if undecided is None:
                    return DecidingFacts(chosen, smallest=True, left_open=self._left_open_so_far())
                remaining, extended = self._extend(undecided)
                groups.append(frozenset(remaining))
                if len(groups) == 1:
                    groups += [frozenset({fact_ref}) for fact_ref in self._find_indispensable(extended, remaining)]
        except _OutOfBudget:
            return DecidingFacts(self.unknown, smallest=False, left_open=self._find_left_open())
        # Every unknown fact is needed; only the ambiguous clauses remain to be found.
        return DecidingFacts(self.unknown, smallest=True, left_open=self._find_left_open())

    def _find_left_open(self) -> tuple[str, ...]:
        """Return the ambiguous clauses that the search has met; if there are none, search for one with a small new budget."""
        if self.may_be_open and not self.left_open:
            self.tests = self.tests_at_most - min(LEFT_OPEN_TESTS_MAX, self.tests_at_most)
            try:
                self._find_undecided(self.unknown)  # Its probes fill `left_open`.
            except _OutOfBudget:
                return self.may_be_open
        return self._left_open_so_far()

    def _left_open_so_far(self) -> tuple[str, ...]:
        return tuple(clause for clause in self.may_be_open if clause in self.left_open)

    def decides_alone(self, field: str) -> bool:
        """Return whether a field, known for every item it is unknown of, decides the verdict by itself, whatever it is.

        A listing stands for knowing that it is complete.
        """
        fact_refs = tuple(fact_ref for fact_ref in self.unknown if fact_ref[0] == field)
        return bool(fact_refs) and self.decides(fact_refs)

    def decides(self, fact_refs: tuple[FactRef, ...]) -> bool:
        """Return whether every choice of values for these facts decides the verdict; `False` where that takes too long to find out."""
        self.tests = 0
        try:
            return self._find_undecided(fact_refs) is None
        except _OutOfBudget:
            return False

    def _find_indispensable(self, assignment: Assignment, remaining: list[FactRef]) -> list[FactRef]:
        """Complete an assignment, and return each fact without which it leaves the verdict undecided. These must be in every set."""
        full = assignment | {fact_ref: self._find_undeciding_value(fact_ref) for fact_ref in remaining}
        indispensable = []
        for fact_ref in self.unknown:
            without_fact = {other: value for other, value in full.items() if other != fact_ref}
            if not self._probe(without_fact).decided:
                indispensable.append(fact_ref)
        return indispensable

    def _find_undeciding_value(self, fact_ref: FactRef) -> Value | Absence:
        """Return a value that does not decide the verdict by itself, if there is one."""
        values = self.domain(fact_ref)
        return next((value for value in values if not self._probe({fact_ref: value}).decided), values[0])

    def _probe(self, assignment: Assignment) -> Probe:
        self.tests += 1
        if self.tests > self.tests_at_most:
            raise _OutOfBudget
        probe = self.make_probe(assignment)
        self.left_open.update(probe.left_open)
        return probe

    def _find_undecided(self, fact_refs: tuple[FactRef, ...]) -> Assignment | None:
        """Return values for `fact_refs` that leave the verdict undecided, `None` when there are none."""
        return self._search(fact_refs, {}, self._probe({}), set())

    def _search(self, fact_refs: tuple[FactRef, ...], so_far: Assignment, probe: Probe, tried: set[object]) -> Assignment | None:
        """Assign `fact_refs` depth first. `probe` is the result of `so_far`, and `tried` collects the states that were searched."""
        if probe.decided:
            return None
        if not fact_refs:
            return so_far
        # An earlier value still matters only if an undecided clause reads it together with a fact that is yet to be assigned.
        pending_clauses = frozenset[int]().union(*(self.readers[ref] for ref in fact_refs)) & probe.unknown
        relevant_values = tuple((ref, value) for ref, value in so_far.items() if not self.readers[ref].isdisjoint(pending_clauses))
        state = (fact_refs, probe, relevant_values)
        if state in tried:
            return None
        tried.add(state)

        next_fact, later_facts = fact_refs[0], fact_refs[1:]
        extensions = [{**so_far, next_fact: value} for value in self.domain(next_fact)]
        trials = [(self._probe(extension), extension) for extension in extensions]
        # What leaves most clauses unknown is most likely to leave the verdict undecided.
        trials.sort(key=lambda trial: -len(trial[0].unknown))
        for next_probe, extension in trials:
            assignment = self._search(later_facts, extension, next_probe, tried)
            if assignment is not None:
                return assignment
        return None

    def _extend(self, assignment: Assignment) -> tuple[list[FactRef], Assignment]:
        """Assign further facts while the verdict stays undecided. Return the facts that always decide it, and the longer assignment."""
        remaining = []
        for fact_ref in self.unknown:
            if fact_ref in assignment:
                continue
            for value in self.domain(fact_ref):
                longer = {**assignment, fact_ref: value}
                if not self._probe(longer).decided:
                    assignment = longer
                    break
            else:
                remaining.append(fact_ref)
        return remaining, assignment

    def _choose_fewest(self, groups: list[frozenset[FactRef]]) -> tuple[FactRef, ...]:
        """Return the fewest facts that include one of each group, in the order of `unknown`."""
        forced = frozenset[FactRef]().union(*(group for group in groups if len(group) == 1))
        open_groups = [group for group in groups if group.isdisjoint(forced)]
        in_open_groups = frozenset[FactRef]().union(*open_groups)
        candidates = [fact_ref for fact_ref in self.unknown if fact_ref in in_open_groups]
        tried = 0
        for size in range(len(candidates) + 1):
            for chosen in combinations(candidates, size):
                tried += 1
                if tried > _COMBINATIONS_PER_TEST * self.tests_at_most:
                    raise _OutOfBudget
                if all(not group.isdisjoint(chosen) for group in open_groups):
                    needed = forced.union(chosen)
                    return tuple(fact_ref for fact_ref in self.unknown if fact_ref in needed)
        raise AssertionError("the whole of `unknown` hits every set taken from it")
