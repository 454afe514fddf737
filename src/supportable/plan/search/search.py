"""Finds the cheapest changes that bring a deployment to a level, by A* search guided by the unmet clauses.

Each node of the search decides one slot of the most expensive unmet clause, by keeping it or giving it a value, so no state is visited
twice. The heuristic uses cost partitioning (Katz and Domshlak 2010), so the first plan found is a cheapest one. Cheapest does not mean
fewest changes.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from heapq import heappop, heappush
from typing import NamedTuple, Protocol

from supportable.facts.fact import Absence, Value
from supportable.facts.fields import FIELDS
from supportable.plan.model.changing import Current
from supportable.plan.search.goals import Goals, slots_in
from supportable.plan.search.lower_bounds import DONE, NEVER, Bounds, LowerBound, State
from supportable.plan.search.search_space import NO_POLICY_APPLIES, SearchSpace
from supportable.policy.engine.compile import Listings
from supportable.verdict.deciding import FactRef

NODES_MAX = 3_000
"""The most states that one search visits."""

EVALUATIONS_MAX = 500
"""The most goal evaluations before the solver takes over, if installed. It roughly equals the solver's start-up cost."""

GREED = 5
"""The weight of the heuristic in the greedy search."""

DIVE_MAX = 400
"""The most states that the greedy search visits, after the exact search has reached its limit."""

Choice = Mapping[FactRef, Value | Absence]


class SearchResult(NamedTuple):
    """A search result: the cheapest choice found, its cost, and a lower bound on any other.

    `choice` is `None` if none was found. `proven`: there is no cheaper choice or, without a choice, none at all.
    """

    choice: Choice | None
    cost: int
    proven: bool
    at_least: int
    looked_at: int


class _NodeEvaluation(NamedTuple):
    """The evaluation of a node: its unmet requirements with their bounds, the total bound, and where to branch."""

    blocking: dict[int, LowerBound]
    bound: int
    first: LowerBound


class _Node(NamedTuple):
    """A partial choice. `last` is the slot decided last, and `before` the evaluation of the parent."""

    held: dict[FactRef, Current]
    settled: frozenset[FactRef]
    direct_changes: tuple[FactRef, ...]
    cost: int
    last: FactRef | None = None
    before: _NodeEvaluation | None = None


class Planner:
    """Runs any number of searches in one space.

    `fall_back` is an exact solver. It takes over once a search exceeds `EVALUATIONS_MAX`, and then handles all later searches.
    """

    def __init__(self, space: SearchSpace, fall_back: Solver | None = None) -> None:
        self.space = space
        self.fall_back = fall_back
        self._solver_started = False
        self.bounds = Bounds(space)
        self.goals = Goals(space)
        base = space.deployment
        self._values = base.values
        self._items = {
            name: (tuple((item.name, item.values) for item in listing.items), listing.complete) for name, listing in space.listings.items()
        }
        self._plain: Listings = {name: (tuple(values for _, values in items), complete) for name, (items, complete) in self._items.items()}
        self._shared: dict[int, dict[FactRef, None]] = {}
        self._reset_by: dict[FactRef, tuple[FactRef, ...]] = {}
        self._runs = space.runs

    def cheapest(
        self, below: int = NEVER, only: Collection[int] | None = None, nodes_max: int = NODES_MAX, quickly: bool = True
    ) -> SearchResult:
        """Return the cheapest choice that costs less than `below`; with `only`, no other requirement counts.

        After `nodes_max` states, the result is unproven: whatever a greedy search finds if `quickly`, otherwise no choice.
        """
        if self._solver_started and self.fall_back is not None:
            return self.fall_back.cheapest(self, below, only)
        evaluations_max = None if self.fall_back is None else self.bounds.evaluations + EVALUATIONS_MAX
        result = self._search(below, only, nodes_max, greed=1, evaluations_max=evaluations_max)
        if result.proven or (self.fall_back is None and not quickly):
            return result
        if self.fall_back is not None:
            self._solver_started = True
            proven = self.fall_back.cheapest(self, below, only)
            return proven._replace(looked_at=result.looked_at + proven.looked_at)
        quick = self._search(below, only, DIVE_MAX, GREED)
        looked_at = result.looked_at + quick.looked_at
        return quick._replace(proven=quick.cost <= result.at_least, at_least=result.at_least, looked_at=looked_at)

    def find_any(self, below: int, only: Collection[int], nodes_max: int) -> SearchResult:
        """Search for a choice that meets these requirements for less than `below`. It need not be the cheapest."""
        if self._solver_started and self.fall_back is not None:
            # For many nodes, the proof that nothing is cheaper can take minutes.
            return self.fall_back.cheapest(self, below, only, priced=below < NEVER)
        return self.cheapest(below, only, nodes_max, quickly=False)

    def _search(
        self, below: int, only: Collection[int] | None, nodes_max: int, greed: int, evaluations_max: int | None = None
    ) -> SearchResult:
        """Search by cost plus `greed` times the lower bound. Only a `greed` of 1 proves the result."""
        start = _Node(held={}, settled=frozenset(), direct_changes=(), cost=0)
        queue: list[tuple[int, int, int, _Node, _NodeEvaluation | None]] = [(0, 0, 0, start, None)]
        looked_at = pushed = 0
        while queue:
            rank, _, _, node, seen = heappop(queue)
            if seen is None:
                looked_at += 1
                if looked_at > nodes_max or (evaluations_max is not None and self.bounds.evaluations > evaluations_max):
                    return SearchResult(choice=None, cost=NEVER, proven=False, at_least=rank, looked_at=looked_at)
                seen = self._evaluate(node, only)
                if seen is None or node.cost + seen.bound >= below:
                    continue
                if not seen.blocking:
                    return SearchResult(choice=_chosen(node), cost=node.cost, proven=greed == 1, at_least=node.cost, looked_at=looked_at)
                whole = node.cost + greed * seen.bound
                if whole > rank and queue and queue[0][0] < whole:
                    pushed += 1
                    heappush(queue, (whole, -len(node.settled), -pushed, node, seen))
                    continue
                rank = max(rank, whole)
            for child in self._children(node, seen):
                if child.cost < below:
                    pushed += 1
                    heappush(queue, (max(rank, child.cost) if greed == 1 else rank, -len(child.settled), -pushed, child, None))
        return SearchResult(choice=None, cost=NEVER, proven=True, at_least=below, looked_at=looked_at)

    def bound(self, numbers: Sequence[int]) -> int:
        """Return a lower bound on the cost of meeting these requirements, all of which are unmet."""
        state = State({}, frozenset(), frozenset())
        total = 0
        for number in numbers:
            repair = self._repair(number, state)
            total = min(NEVER, total + repair.cost)
            self._use(repair, state.used)
        return total

    def cost(self, choice: Choice) -> int:
        """Return the cost of a choice of values."""
        direct_changes, total = self.direct_changes(choice), 0
        for slot, value in choice.items():
            options = self.space.options(slot, self._is_reset(slot, direct_changes))
            total += next((option.cost for option in options if option.value == value), 0)
        return total

    def direct_changes(self, choice: Choice) -> tuple[FactRef, ...]:
        """Return the slots that are changed directly, and so may reset others, in the order of the choice."""

        def is_direct(slot: FactRef) -> bool:
            return self.space.is_change(slot) and not any(is_direct(by) for by in self.space.resetters(slot) if by in choice)

        return tuple(filter(is_direct, choice))

    def unmet_after(self, choice: Choice) -> list[int]:
        """Return the requirements that are unmet after a choice."""
        return self._unmet(dict(choice), self.direct_changes(choice))

    def first(self) -> tuple[FactRef, ...]:
        """Return the identifying slots that are unknown and that unmet requirements read. They must be known before planning."""
        unmet = self.unmet_after({})
        fields = {field for requirement in self.space.requirements(unmet) for field in requirement.fields}
        return tuple(slot for slot in self.space.unknown_identity() if NO_POLICY_APPLIES in unmet or slot[0] in fields)

    def reset_slots(self, choice: Choice) -> list[FactRef]:
        """Return the slots that a choice resets."""
        slots: dict[FactRef, None] = {}
        for slot in self.direct_changes(choice):
            slots.update(dict.fromkeys(self._resets(slot)))
        return list(slots)

    def _resets(self, slot: FactRef) -> tuple[FactRef, ...]:
        reset = self._reset_by.get(slot)
        if reset is None:
            move = self.space.model.moves.get(slot[0])
            slots = self.space.slots_of(move.resets) if move is not None else ()
            reset = self._reset_by[slot] = tuple(other for other in slots if slot in self.space.resetters(other))
        return reset

    def _unmet(self, held: Mapping[FactRef, Current], direct_changes: Iterable[FactRef]) -> list[int]:
        """Return the unmet requirements. Only packs that read a changed field are run again."""
        new: dict[FactRef, Current] = {}
        for slot in direct_changes:
            new.update(dict.fromkeys(self._resets(slot)))
        new.update(held)
        inputs: tuple[Mapping[str, Value | Absence], Listings] | None = None
        runs = []
        readers = self.space.requirement_set.readers
        parts: dict[int, list[tuple[FactRef, Current]]] = {}
        for entry in new.items():
            for number in readers.get(entry[0][0], ()):
                parts.setdefault(number, []).append(entry)
        for number, compiled in enumerate(self.space.requirement_set.packs_and_rules):
            key = (compiled, frozenset(parts.get(number, ())))
            run = self._runs.get(key)
            if run is None:
                inputs = inputs or self._inputs(new)
                run = self._runs[key] = compiled.run(*inputs)
            runs.append(run)
        return self.space.left_by(runs)

    def _inputs(self, new: Mapping[FactRef, Current]) -> tuple[Mapping[str, Value | Absence], Listings]:
        owned: dict[str | None, dict[str, Current]] = {}
        for (field, owner), value in new.items():
            owned.setdefault(owner, {})[field] = value
        values = _with(self._values, owned.pop(None, {}))
        listings: dict[str, tuple[tuple[Mapping[str, Value | Absence], ...], bool]] = dict(self._plain)
        touched = {FIELDS[field].listing for (field, owner) in new if owner is not None}
        for name, (items, complete) in self._items.items():
            if name in touched or (name, None) in new:
                done = tuple(_with(item_values, owned[owner]) if owner in owned else item_values for owner, item_values in items)
                listings[name] = (done, complete or (name, None) in new)
        return values, listings

    def _evaluate(self, node: _Node, only: Collection[int] | None) -> _NodeEvaluation | None:
        """Evaluate a node, or return `None` if it is a dead end."""
        unmet = self._unmet(node.held, node.direct_changes)
        if only is not None:
            unmet = [number for number in unmet if number in only or number == NO_POLICY_APPLIES]
        state = State(node.held, node.settled, frozenset(reset for by in node.direct_changes for reset in self._resets(by)))
        repairs, again = self._as_before(unmet, node, state.used)
        for number in again:
            repair = repairs[number] = self._repair(number, state)
            if repair.cost == NEVER:
                return None
            self._use(repair, state.used)
        most_expensive = max(
            (repair for repair in repairs.values() if repair.slot is not None), key=lambda candidate: candidate.cost, default=None
        )
        if unmet and most_expensive is None:
            slot = self._any_slot(unmet, node)
            if slot is None:
                return None
            most_expensive = LowerBound(0, slot)
        return _NodeEvaluation(repairs, sum(repair.cost for repair in repairs.values()), most_expensive or DONE)

    def _as_before(self, unmet: Sequence[int], node: _Node, used: dict[FactRef, int]) -> tuple[dict[int, LowerBound], list[int]]:
        """Return the parent's bounds that the last decision does not affect, and the requirements to re-evaluate."""
        repairs: dict[int, LowerBound] = {}
        again: list[int] = []
        before = node.before.blocking if node.before is not None else {}
        for number in unmet:
            repair = before.get(number)
            # A zero bound may rise now that other requirements claim less of the cost.
            if repair is None or (not repair.cost and (number < 0 or not repair.slots)) or node.last in self._slots(number):
                again.append(number)
            else:
                repairs[number] = repair
                self._use(repair, used)
        return repairs, again

    def _use(self, repair: LowerBound, used: dict[FactRef, int]) -> None:
        if repair.cost:
            for slot in self.bounds.slots(repair.slots):
                used[slot] = used.get(slot, 0) + repair.cost

    def _repair(self, number: int, state: State) -> LowerBound:
        if number == NO_POLICY_APPLIES:
            return self.bounds.ask(self.goals.covered_by_policy(), state)
        bound = self.bounds.ask(self.goals.requirement(number), state)
        if bound is DONE:
            # It holds but may not apply, so another requirement of its issuer must. Other bounds may already include that cost.
            bound = self.bounds.ask(self.goals.harmless(number), state)
            return bound if bound.cost == NEVER else bound._replace(cost=0, slots=0)
        return bound

    def _slots(self, number: int) -> Mapping[FactRef, None]:
        """Return the slots that could satisfy a requirement, and those that reset them."""
        if number not in self._shared:
            goal = self.goals.covered_by_policy() if number == NO_POLICY_APPLIES else self.goals.requirement(number)
            slots = slots_in(goal)
            self._shared[number] = dict.fromkeys([*slots, *(by for slot in slots for by in self.space.resetters(slot))])
        return self._shared[number]

    def _any_slot(self, numbers: Iterable[int], node: _Node) -> FactRef | None:
        slots = (slot for number in numbers for slot in self._slots(number) if slot not in node.settled)
        return next((slot for slot in slots if self.space.options(slot, self._is_reset(slot, node.direct_changes))), None)

    def _is_reset(self, slot: FactRef, direct_changes: Collection[FactRef]) -> bool:
        return bool(direct_changes) and any(by in direct_changes for by in self.space.resetters(slot))

    def _children(self, node: _Node, seen: _NodeEvaluation) -> Sequence[_Node]:
        """Return the nodes with one more slot decided, the most promising last. Slots that reset a slot are decided before it."""
        wanted, first = seen.first.slot, seen.first.value
        assert wanted is not None
        slot = wanted
        while not self._is_reset(slot, node.direct_changes):
            by = next((resetter for resetter in self.space.resetters(slot) if resetter not in node.settled), None)
            if by is None:
                break
            slot = by
        settled = node.settled | {slot}
        unchanged = _Node(held=node.held, settled=settled, direct_changes=node.direct_changes, cost=node.cost, last=slot, before=seen)
        is_reset = self._is_reset(slot, node.direct_changes)
        direct_changes = node.direct_changes
        if self.space.is_change(slot) and not is_reset:
            direct_changes = (*direct_changes, slot)
        options = sorted(self.space.options(slot, is_reset), key=lambda option: (option.value == first, -option.cost))
        with_value = [
            _Node(
                held={**node.held, slot: option.value},
                settled=settled,
                direct_changes=direct_changes,
                cost=node.cost + option.cost,
                last=slot,
                before=seen,
            )
            for option in options
        ]
        return [*with_value, unchanged] if slot != wanted else [unchanged, *with_value]


class Solver(Protocol):
    """An exact solver for searches that take too long. `others` works like `alternatives.others`."""

    def cheapest(
        self, planner: Planner, below: int = NEVER, only: Collection[int] | None = None, *, priced: bool = True
    ) -> SearchResult: ...

    def others(self, planner: Planner, first: SearchResult, limit: int) -> tuple[tuple[Choice, ...], bool]: ...


def _chosen(node: _Node) -> Choice:
    return {slot: value for slot, value in node.held.items() if value is not None}


def _with(values: Mapping[str, Value | Absence], new: Mapping[str, Current]) -> Mapping[str, Value | Absence]:
    merged = dict(values)
    for field, value in new.items():
        if value is None:
            merged.pop(field, None)
        else:
            merged[field] = value
    return merged
