"""Finds the cheapest changes that bring a deployment to a level, by A* search guided by the unmet requirements.

The result is a choice: a new value for some facts, such as `{("nodes.os.release", "n1"): "rhel-9"}`. A fact is named by its field and its
owner. A node of the search is a partial choice, not a node of the cluster. Each decides one fact of the most expensive unmet requirement,
by keeping it or giving it a value, so no state is visited twice. The heuristic uses cost partitioning (Katz and Domshlak 2010), so the
first plan found is a cheapest one. Cheapest does not mean fewest changes.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from heapq import heappop, heappush
from typing import NamedTuple, Protocol

from supportable.facts.fact import Absence, Value
from supportable.facts.fields import FIELDS
from supportable.plan.model.chosen_values import FactValue, apply_changes
from supportable.plan.search.goals import GoalBuilder, fact_refs_in
from supportable.plan.search.lower_bounds import DONE, INFINITE_COST, Bounds, LowerBound, PartialPlan
from supportable.plan.search.search_space import NO_POLICY_APPLIES, SearchSpace
from supportable.policy.engine.compile import Listings
from supportable.verdict.deciding import FactRef

NODES_MAX = 3_000
"""The most states that one search visits."""

EVALUATIONS_MAX = 500
"""The most goal evaluations before the solver takes over, if installed. It roughly equals the solver's start-up cost."""

GREED = 5
"""The weight of the heuristic in the greedy search."""

GREEDY_NODES_MAX = 400
"""The most states that the greedy search visits, after the exact search has reached its limit."""

Choice = Mapping[FactRef, Value | Absence]
"""What a plan changes: the new value of each fact, by field and owner."""


class SearchResult(NamedTuple):
    """A search result: the cheapest choice found, its cost, and a lower bound on any other.

    `choice` is `None` if none was found. `proven`: there is no cheaper choice or, without a choice, none at all.
    """

    choice: Choice | None
    cost: int
    proven: bool
    at_least: int
    states_visited: int


class _NodeEvaluation(NamedTuple):
    """The evaluation of a node: its unmet requirements with their bounds, the total bound, and where to branch."""

    unmet_bounds: dict[int, LowerBound]
    bound: int
    branch: LowerBound


class _SearchNode(NamedTuple):
    """A partial choice. Each of the `decided` facts either has one of the `new_values`, or keeps its value."""

    new_values: Choice
    decided: frozenset[FactRef]
    direct_changes: tuple[FactRef, ...]
    cost: int
    last_decided: FactRef | None = None
    parent_evaluation: _NodeEvaluation | None = None


class Planner:
    """Runs any number of searches in one space.

    `solver` is an exact solver. It takes over once a search exceeds `EVALUATIONS_MAX`, and then handles all later searches.
    """

    def __init__(self, space: SearchSpace, solver: Solver | None = None) -> None:
        self.space = space
        self.solver = solver
        self._solver_started = False
        self.bounds = Bounds(space)
        self.goals = GoalBuilder(space)
        base = space.deployment
        self._values = base.values
        self._items = {
            name: (tuple((item.name, item.values) for item in listing.items), listing.complete) for name, listing in space.listings.items()
        }
        """For each listing, the names and values of its items, and whether it is complete."""
        self._unchanged_listings = {
            name: (tuple(values for _, values in items), complete) for name, (items, complete) in self._items.items()
        }
        self._facts_by_requirement: dict[int, dict[FactRef, None]] = {}
        self._resets_by_fact: dict[FactRef, tuple[FactRef, ...]] = {}
        self._runs = space.runs

    def cheapest(
        self, below: int = INFINITE_COST, only: Collection[int] | None = None, nodes_max: int = NODES_MAX, quickly: bool = True
    ) -> SearchResult:
        """Return the cheapest choice that costs less than `below`; with `only`, no other requirement counts.

        After `nodes_max` states, the result is unproven: whatever a greedy search finds if `quickly`, otherwise no choice.
        """
        if self._solver_started and self.solver is not None:
            return self.solver.cheapest(self, below, only)
        evaluations_max = None if self.solver is None else self.bounds.evaluations + EVALUATIONS_MAX
        result = self._search(below, only, nodes_max, greed=1, evaluations_max=evaluations_max)
        if result.proven:
            return result
        if self.solver is not None:
            self._solver_started = True
            solver_result = self.solver.cheapest(self, below, only)
            return solver_result._replace(states_visited=result.states_visited + solver_result.states_visited)
        if not quickly:
            return result
        greedy_result = self._search(below, only, GREEDY_NODES_MAX, greed=GREED)
        visited = result.states_visited + greedy_result.states_visited
        return greedy_result._replace(proven=greedy_result.cost <= result.at_least, at_least=result.at_least, states_visited=visited)

    def find_any(self, below: int, only: Collection[int], nodes_max: int) -> SearchResult:
        """Search for a choice that meets these requirements for less than `below`. It need not be the cheapest."""
        if self._solver_started and self.solver is not None:
            # For many nodes, the proof that nothing is cheaper can take minutes.
            return self.solver.cheapest(self, below, only, priced=below < INFINITE_COST)
        return self.cheapest(below, only, nodes_max, quickly=False)

    def _search(
        self, below: int, only: Collection[int] | None, nodes_max: int, greed: int, evaluations_max: int | None = None
    ) -> SearchResult:
        """Search by cost plus `greed` times the lower bound. Only a `greed` of 1 proves the result."""
        start = _SearchNode(new_values={}, decided=frozenset(), direct_changes=(), cost=0)
        # The lowest rank comes first, then the deepest node, then the newest. A node is evaluated only when it leaves the queue.
        queue: list[tuple[int, int, int, _SearchNode, _NodeEvaluation | None]] = [(0, 0, 0, start, None)]
        visited = pushed = 0
        while queue:
            rank, _, _, node, evaluation = heappop(queue)
            if evaluation is None:
                visited += 1
                is_time_for_solver = evaluations_max is not None and self.bounds.evaluations > evaluations_max
                if visited > nodes_max or is_time_for_solver:
                    return SearchResult(choice=None, cost=INFINITE_COST, proven=False, at_least=rank, states_visited=visited)
                evaluation = self._evaluate(node, only)
                if evaluation is None or node.cost + evaluation.bound >= below:
                    continue
                if not evaluation.unmet_bounds:
                    return SearchResult(
                        choice=node.new_values, cost=node.cost, proven=greed == 1, at_least=node.cost, states_visited=visited
                    )
                estimate = node.cost + greed * evaluation.bound
                if estimate > rank and queue and queue[0][0] < estimate:
                    # The evaluation has raised the node's rank above that of the next one, so it must wait again.
                    pushed += 1
                    heappush(queue, (estimate, -len(node.decided), -pushed, node, evaluation))
                    continue
                rank = max(rank, estimate)
            for child in self._children(node, evaluation):
                if child.cost < below:
                    pushed += 1
                    child_rank = max(rank, child.cost) if greed == 1 else rank
                    heappush(queue, (child_rank, -len(child.decided), -pushed, child, None))
        return SearchResult(choice=None, cost=INFINITE_COST, proven=True, at_least=below, states_visited=visited)

    def cost(self, choice: Choice) -> int:
        direct_changes = self.direct_changes(choice)
        total = 0
        for fact_ref, value in choice.items():
            options = self.space.options(fact_ref, self.is_reset(fact_ref, direct_changes))
            total += next((option.cost for option in options if option.value == value), 0)
        return total

    def direct_changes(self, choice: Choice) -> tuple[FactRef, ...]:
        """Return the facts that are changed directly, and so may reset others, in the order of the choice."""

        def is_direct(fact_ref: FactRef) -> bool:
            if not self.space.is_change(fact_ref):
                return False
            return not any(resetter in choice and is_direct(resetter) for resetter in self.space.facts_that_reset(fact_ref))

        return tuple(filter(is_direct, choice))

    def unmet_after(self, choice: Choice) -> list[int]:
        return self._list_unmet(choice, self.direct_changes(choice))

    def list_unknown_identity(self) -> tuple[FactRef, ...]:
        """Return the identifying facts that are unknown and that unmet requirements read. They must be known before planning."""
        unmet = self.unmet_after({})
        unknown = self.space.unknown_identity()
        if NO_POLICY_APPLIES in unmet:
            return unknown
        fields_read = {field for requirement in self.space.requirements(unmet) for field in requirement.fields}
        return tuple((field, owner) for field, owner in unknown if field in fields_read)

    def reset_fact_refs(self, choice: Choice) -> list[FactRef]:
        fact_refs: dict[FactRef, None] = {}
        for fact_ref in self.direct_changes(choice):
            fact_refs.update(dict.fromkeys(self._facts_reset_by(fact_ref)))
        return list(fact_refs)

    def _facts_reset_by(self, fact_ref: FactRef) -> tuple[FactRef, ...]:
        reset = self._resets_by_fact.get(fact_ref)
        if reset is None:
            field, _ = fact_ref
            move = self.space.model.moves.get(field)
            fact_refs = self.space.fact_refs_of(move.resets) if move is not None else ()
            reset = self._resets_by_fact[fact_ref] = tuple(other for other in fact_refs if fact_ref in self.space.facts_that_reset(other))
        return reset

    def _list_unmet(self, new_values: Mapping[FactRef, FactValue], direct_changes: Iterable[FactRef]) -> list[int]:
        """Return the unmet requirements. Only packs that read a changed field are run again."""
        changes: dict[FactRef, FactValue] = {}
        for fact_ref in direct_changes:
            changes.update(dict.fromkeys(self._facts_reset_by(fact_ref)))
        changes.update(new_values)
        inputs: tuple[Mapping[str, Value | Absence], Listings] | None = None
        runs = []
        readers = self.space.requirement_set.readers
        changes_by_pack: dict[int, list[tuple[FactRef, FactValue]]] = {}
        for change in changes.items():
            (field, _), _ = change
            for position in readers.get(field, ()):
                changes_by_pack.setdefault(position, []).append(change)
        for position, compiled in enumerate(self.space.requirement_set.packs_and_rules):
            key = (compiled, frozenset(changes_by_pack.get(position, ())))
            run = self._runs.get(key)
            if run is None:
                inputs = inputs or self._build_pack_inputs(changes)
                run = self._runs[key] = compiled.run(*inputs)
            runs.append(run)
        return self.space.unmet_from_runs(runs)

    def _build_pack_inputs(self, changes: Mapping[FactRef, FactValue]) -> tuple[Mapping[str, Value | Absence], Listings]:
        """Return the deployment's values and listings with these changes, in the form that a compiled pack reads."""
        changes_by_owner: dict[str | None, dict[str, FactValue]] = {}
        for (field, owner), value in changes.items():
            changes_by_owner.setdefault(owner, {})[field] = value
        values = apply_changes(self._values, changes_by_owner.pop(None, {}))
        listings: dict[str, tuple[tuple[Mapping[str, Value | Absence], ...], bool]] = dict(self._unchanged_listings)
        changed_listings = {FIELDS[field].listing for (field, owner) in changes if owner is not None}
        for name, (items, complete) in self._items.items():
            is_checked = (name, None) in changes
            if name in changed_listings or is_checked:
                new_items = tuple(apply_changes(old, changes_by_owner[owner]) if owner in changes_by_owner else old for owner, old in items)
                listings[name] = (new_items, complete or is_checked)
        return values, listings

    def _evaluate(self, node: _SearchNode, only: Collection[int] | None) -> _NodeEvaluation | None:
        """Evaluate a node, or return `None` if it is a dead end."""
        unmet = select_requirements(self._list_unmet(node.new_values, node.direct_changes), only)
        reset_fact_refs = frozenset(fact_ref for change in node.direct_changes for fact_ref in self._facts_reset_by(change))
        state = PartialPlan(node.new_values, node.decided, reset_fact_refs)
        # Each bound claims its cost in `state.claimed_costs`, so that no later bound counts the same work again.
        bounds, outdated = self._inherit_bounds(unmet, node)
        for bound in bounds.values():
            self._claim(bound, state.claimed_costs)
        for number in outdated:
            bound = bounds[number] = self._bound_for(number, state)
            if bound.cost == INFINITE_COST:
                return None
            self._claim(bound, state.claimed_costs)

        branchable = [bound for bound in bounds.values() if bound.fact_ref is not None]
        branch = max(branchable, key=lambda bound: bound.cost, default=DONE)
        if unmet and not branchable:
            fact_ref = self._find_undecided_fact(unmet, node)
            if fact_ref is None:
                return None
            branch = LowerBound(cost=0, fact_ref=fact_ref)
        return _NodeEvaluation(unmet_bounds=bounds, bound=sum(bound.cost for bound in bounds.values()), branch=branch)

    def _inherit_bounds(self, unmet: Sequence[int], node: _SearchNode) -> tuple[dict[int, LowerBound], list[int]]:
        """Return the parent's bounds that the last decision does not affect, and the requirements to re-evaluate."""
        inherited: dict[int, LowerBound] = {}
        outdated: list[int] = []
        parent_bounds = node.parent_evaluation.unmet_bounds if node.parent_evaluation is not None else {}
        for number in unmet:
            bound = parent_bounds.get(number)
            if bound is None:
                outdated.append(number)
                continue
            # A zero bound may rise now that other requirements claim less of the cost.
            may_rise = not bound.cost and (number == NO_POLICY_APPLIES or not bound.fact_bits)
            if may_rise or node.last_decided in self._facts_of_requirement(number):
                outdated.append(number)
            else:
                inherited[number] = bound
        return inherited, outdated

    def _claim(self, bound: LowerBound, claimed_costs: dict[FactRef, int]) -> None:
        """Add a bound's cost to `claimed_costs`, for each fact that the bound concerns."""
        if bound.cost:
            for fact_ref in self.bounds.fact_refs_in(bound.fact_bits):
                claimed_costs[fact_ref] = claimed_costs.get(fact_ref, 0) + bound.cost

    def _bound_for(self, number: int, state: PartialPlan) -> LowerBound:
        """Return a lower bound on the cost of meeting one requirement."""
        if number == NO_POLICY_APPLIES:
            return self.bounds.bound_of(self.goals.covered_by_policy(), state)
        bound = self.bounds.bound_of(self.goals.requirement(number), state)
        if bound is DONE:
            # It holds but may not apply, so another requirement of its issuer must. Other bounds may already include that cost.
            bound = self.bounds.bound_of(self.goals.harmless(number), state)
            return bound if bound.cost == INFINITE_COST else bound._replace(cost=0, fact_bits=0)
        return bound

    def _facts_of_requirement(self, number: int) -> Mapping[FactRef, None]:
        """Return the facts that could satisfy a requirement, and those that reset them."""
        if number not in self._facts_by_requirement:
            goal = self.goals.covered_by_policy() if number == NO_POLICY_APPLIES else self.goals.requirement(number)
            fact_refs = fact_refs_in(goal)
            resetters = [resetter for fact_ref in fact_refs for resetter in self.space.facts_that_reset(fact_ref)]
            self._facts_by_requirement[number] = dict.fromkeys([*fact_refs, *resetters])
        return self._facts_by_requirement[number]

    def _find_undecided_fact(self, numbers: Iterable[int], node: _SearchNode) -> FactRef | None:
        """Return the first fact of these requirements that is not decided and has an option."""
        for number in numbers:
            for fact_ref in self._facts_of_requirement(number):
                if fact_ref not in node.decided and self.space.options(fact_ref, self.is_reset(fact_ref, node.direct_changes)):
                    return fact_ref
        return None

    def is_reset(self, fact_ref: FactRef, direct_changes: Collection[FactRef]) -> bool:
        return bool(direct_changes) and any(resetter in direct_changes for resetter in self.space.facts_that_reset(fact_ref))

    def _children(self, node: _SearchNode, evaluation: _NodeEvaluation) -> Sequence[_SearchNode]:
        """Return the nodes with one more fact decided, the most promising last."""
        target_fact_ref, promising_value = evaluation.branch.fact_ref, evaluation.branch.value
        assert target_fact_ref is not None
        fact_ref = self._find_fact_to_decide(target_fact_ref, node)
        decided = node.decided | {fact_ref}
        unchanged = _SearchNode(
            new_values=node.new_values,
            decided=decided,
            direct_changes=node.direct_changes,
            cost=node.cost,
            last_decided=fact_ref,
            parent_evaluation=evaluation,
        )
        is_reset = self.is_reset(fact_ref, node.direct_changes)
        direct_changes = node.direct_changes
        if self.space.is_change(fact_ref) and not is_reset:
            direct_changes = (*direct_changes, fact_ref)
        options = sorted(self.space.options(fact_ref, is_reset), key=lambda option: (option.value == promising_value, -option.cost))
        with_value = [
            _SearchNode(
                new_values={**node.new_values, fact_ref: option.value},
                decided=decided,
                direct_changes=direct_changes,
                cost=node.cost + option.cost,
                last_decided=fact_ref,
                parent_evaluation=evaluation,
            )
            for option in options
        ]
        if fact_ref == target_fact_ref:
            return [unchanged, *with_value]
        # This fact is decided only because it could reset the target, so keeping it is tried first.
        return [*with_value, unchanged]

    def _find_fact_to_decide(self, fact_ref: FactRef, node: _SearchNode) -> FactRef:
        """Return the fact, or an undecided one that could reset it. That comes first, because a reset changes the options."""
        while not self.is_reset(fact_ref, node.direct_changes):
            undecided = next((resetter for resetter in self.space.facts_that_reset(fact_ref) if resetter not in node.decided), None)
            if undecided is None:
                break
            fact_ref = undecided
        return fact_ref


class Solver(Protocol):
    """An exact solver for searches that take too long. `others` works like `alternatives.find_equally_cheap`."""

    def cheapest(
        self, planner: Planner, below: int = INFINITE_COST, only: Collection[int] | None = None, *, priced: bool = True
    ) -> SearchResult: ...

    def others(self, planner: Planner, first: SearchResult, limit: int) -> tuple[tuple[Choice, ...], bool]: ...


def select_requirements(numbers: list[int], only: Collection[int] | None) -> list[int]:
    """Return the requirements that count in a search for `only` some of them. `NO_POLICY_APPLIES` always counts."""
    if only is None:
        return numbers
    return [number for number in numbers if number in only or number == NO_POLICY_APPLIES]
