"""Runs single searches for one deployment, each for a date until which the level must hold. `today.py` and `lasting.py` combine them.

The level is the degree of support that the user asks for. A search gets today's clauses and those of the target date, and returns the
cheapest values that meet both. An `inconclusive` clause may stay unknown, because its document does not mention the case. It stays a
question for the vendor.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.evaluation.required_questions import fields_required
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import CLUSTER_SOFTWARE, HYPERVISOR, NODE_WORKLOAD_RELEASE, OS_RELEASE, TOPOLOGY, WORKLOAD_RELEASE
from supportable.plan.model.chosen_values import with_chosen_values
from supportable.plan.model.cost_model import CostModel
from supportable.plan.model.future_rules import is_future_pack, later_packs
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.in_place import list_unreachable
from supportable.plan.schedule.migration import MIGRATION_FIELDS
from supportable.plan.schedule.result import deployment_after
from supportable.plan.search.baseline import Baseline, build_search_exceptions
from supportable.plan.search.conflicts import find_conflict
from supportable.plan.search.options import CHECK_ONLY
from supportable.plan.search.requirements import Requirement, RequirementSet, may_be_silent
from supportable.plan.search.search import NODES_MAX, Choice, Planner, SearchResult
from supportable.plan.search.search_facts import SearchExceptions
from supportable.plan.search.search_space import SearchSpace
from supportable.policy.engine.clauses import Level
from supportable.policy.engine.compile import Compiled, Outcomes
from supportable.policy.tables.procedures import host_fields
from supportable.upgrades.pairs import PairStatus, look_up_pair
from supportable.verdict.deciding import FactRef

PLATFORMS = (HYPERVISOR, CLUSTER_SOFTWARE)
"""Fields that a plan changes only to a value that the documents cover."""

_TOPOLOGY_REF = (TOPOLOGY, None)


class Constraints(NamedTuple):
    """The target level, the issuers (empty: all that are involved) and the user's constraints."""

    level: Level
    issuers: tuple[str, ...]
    keep: tuple[str, ...]
    allow: Mapping[str, tuple[Value | Absence, ...]]
    model: CostModel
    wanted: tuple[Compiled, ...] = ()
    has_own_prices: bool = False
    in_place: bool = False


class Ending(NamedTuple):
    """Future clauses that no configuration meets on the target date, and the earlier date until which they must be met."""

    clauses: frozenset[str] = frozenset()
    day: str | None = None


NOTHING_ENDS = Ending()


class TargetResult(NamedTuple):
    """A search result and its planner. The `inconclusive_clauses` may stay unknown, because their documents do not mention the case."""

    planner: Planner
    found: SearchResult
    inconclusive_clauses: frozenset[str] = frozenset()
    ending: Ending = NOTHING_ENDS

    @property
    def exists(self) -> bool:
        """Whether a plan was found. It may change nothing."""
        return self.found.choice is not None

    @property
    def choice(self) -> Choice:
        """The values that the plan chooses; none if there is no plan."""
        return self.found.choice or {}

    @property
    def cost(self) -> int:
        return self.found.cost

    @property
    def changed_fields(self) -> set[str]:
        """The fields that the plan changes, without those that it only checks or resets."""
        return {field for field, _ in self.planner.direct_changes(self.choice)}

    def answer(self, evaluator: ResultEvaluator) -> Answer:
        return evaluator.answer_for(deployment_after(evaluator.deployment, self.planner, self.choice))

    def list_unmet_without(self, fact_refs: Collection[FactRef]) -> list[Requirement]:
        """Return the requirements that would be unmet if the plan left these facts alone."""
        other_changes = {fact_ref: value for fact_ref, value in self.choice.items() if fact_ref not in fact_refs}
        return self.planner.space.requirements(self.planner.unmet_after(other_changes))

    def conflict(self) -> list[Requirement]:
        """If it is proven that there is no plan, return a smallest set of requirements that cannot all be met."""
        if not self.found.proven:
            return []
        numbers, _ = find_conflict(self.planner, self.cost, NODES_MAX // 3)
        return self.planner.space.requirements(numbers)


RequirementsByDate = dict[tuple[str | None, Ending] | None, RequirementSet]
"""Requirements by target date. The key `None` holds today's requirements without those from `--want`."""


class TargetSearch:
    """The searches for one deployment, with the restrictions that earlier results put on later ones.

    Callers set these restrictions between searches: `excluded`, `fixed_platforms`, `destinations` and `blockers`.
    """

    def __init__(
        self,
        baseline: Baseline,
        packs: Sequence[Compiled],
        packs_on: Callable[[str], Iterable[Compiled]],
        constraints: Constraints,
        planner_for: Callable[[SearchSpace], Planner],
        requirement_sets: RequirementsByDate,
    ) -> None:
        """`requirement_sets` is a cache that all deployments with the same packs and constraints may share."""
        self.baseline, self.packs, self.packs_on, self.constraints, self.planner_for = baseline, packs, packs_on, constraints, planner_for
        if None not in requirement_sets:
            requirement_sets[None] = RequirementSet(packs, constraints.level, constraints.issuers, constraints.model.rules)
            if not constraints.wanted:
                requirement_sets[None, NOTHING_ENDS] = requirement_sets[None]
        self.requirement_set = requirement_sets[None]
        """Today's requirements, without those from `--want`."""
        self._requirement_sets = requirement_sets
        self._runs: dict[object, Outcomes] = {}
        self.excluded: set[tuple[FactRef, Value | Absence]] = set()
        """Values that plans must avoid, because no document covers the result, they need new machines, or they only escape a rule."""
        self.fixed_platforms: tuple[str, ...] = ()
        """Platform fields that are not changed merely to last longer."""
        self.destinations: Mapping[str, Value] = {}
        """The only releases to which these fields may change. They are among those that the user allows."""
        self.blockers: frozenset[str] = frozenset()
        """Clauses that may keep failing, because no change resolves them."""

    def exclude_new_machines(self) -> None:
        """Keep later searches to the releases that can be reached in place."""
        space = self.planner(day=None, inconclusive=frozenset()).space
        nodes = self.baseline.deployment.node_views()
        for field in (OS_RELEASE, WORKLOAD_RELEASE, *PLATFORMS, *host_fields()):
            unreachable = list_unreachable(nodes, field)
            for fact_ref in filter(space.is_change, space.fact_refs_of((field,))):
                self.excluded |= {(fact_ref, release) for release in unreachable if release != space.current_value(fact_ref)}

    def exclude_changes(self, field: str) -> None:
        """Keep later searches from changing a field where its value is known."""
        space = self.planner(day=None, inconclusive=frozenset()).space
        self.excluded |= {(fact_ref, CHECK_ONLY) for fact_ref in space.fact_refs_of((field,)) if space.is_change(fact_ref)}

    def cheapest(self, day: str | None = None, inconclusive: frozenset[str] = frozenset(), ending: Ending = NOTHING_ENDS) -> TargetResult:
        """Return the cheapest plan that reaches the level today and, if given, on `day`."""
        planner = self.planner(day, inconclusive, ending)
        result = TargetResult(planner, planner.cheapest(), inconclusive, ending)
        while _changes_design_needlessly(result):
            self.excluded = self.excluded | {(_TOPOLOGY_REF, result.choice[_TOPOLOGY_REF])}
            result = self._search_again(result, day, must_hold=set())
        lapsed = self._lapsed_extended_support(result, day)
        if lapsed:
            result = self._search_again(result, day, must_hold=lapsed)
        about_unlisted_pair = self._allowing_unlisted_pair(result)
        if not about_unlisted_pair:
            return result
        # The plan ends on an application and an operating system that the vendor's table does not list together.
        on_listed_pair = self._search_again(result, day, must_hold=lapsed | about_unlisted_pair)
        if on_listed_pair.exists:
            return on_listed_pair
        # The unlisted pair is accepted as the only fix for today, as what the user wants, or as the move that `check` names.
        is_named = self.destinations.keys() >= result.changed_fields.intersection((WORKLOAD_RELEASE, OS_RELEASE))
        if day is None or self.constraints.wanted or is_named:
            return result
        return on_listed_pair  # No plan: merely to last longer is not worth an unlisted pair.

    def _search_again(self, result: TargetResult, day: str | None, *, must_hold: set[int]) -> TargetResult:
        """Repeat a search, without exceptions for the requirements with these numbers."""
        space = self.planner(day, result.inconclusive_clauses, result.ending).space
        old = space.exceptions
        space.exceptions = old._replace(may_stay_unknown=old.may_stay_unknown - must_hold, lifted=old.lifted - must_hold)
        planner = self.planner_for(space)
        return result._replace(planner=planner, found=planner.cheapest())

    def _allowing_unlisted_pair(self, result: TargetResult) -> set[int]:
        """Return the requirements that may stay unknown, and so let a plan end on an application and OS that their table omits."""
        space = result.planner.space
        releases = {field: value for (field, _), value in result.choice.items() if field in (WORKLOAD_RELEASE, OS_RELEASE)}
        if not releases or look_up_pair({**space.deployment.node_views()[0], **releases}, self.packs) is not PairStatus.OMITTED:
            return set()
        may_stay_unknown = space.requirements(space.exceptions.may_stay_unknown)
        about_pairs = [rule for rule in may_stay_unknown if {WORKLOAD_RELEASE, OS_RELEASE}.issubset(rule.fields)]
        return {rule.number for rule in about_pairs if may_be_silent(rule)}

    def _lapsed_extended_support(self, result: TargetResult, day: str | None) -> set[int]:
        """Return the lifted requirements that a plan must meet after all: extended support does not carry over to the next release."""
        space = result.planner.space
        new_releases = {field for field, _ in result.choice}.intersection((WORKLOAD_RELEASE, OS_RELEASE))
        lapsed = set()
        for rule in space.requirements(space.exceptions.lifted):
            if new_releases.isdisjoint(rule.fields) or rule.clause.id in self.blockers:
                continue
            if day is None or is_future_pack(rule.pack):
                lapsed.add(rule.number)
        return lapsed

    def requirements_on(self, day: str | None, ending: Ending = NOTHING_ENDS) -> RequirementSet:
        """Return the requirements of today, of `--want` and, if given, of `day`."""
        if (day, ending) not in self._requirement_sets:
            packs = list(self.packs)
            if day is not None:
                packs += later_packs(self.packs, self.packs_on(day), day, without=ending.clauses)
            if ending.day is not None:
                packs += later_packs(self.packs, self.packs_on(ending.day), ending.day, only=ending.clauses)
            constraints = self.constraints
            packs += constraints.wanted
            self._requirement_sets[day, ending] = RequirementSet(packs, constraints.level, constraints.issuers, constraints.model.rules)
        return self._requirement_sets[day, ending]

    def planner(
        self, day: str | None, inconclusive: frozenset[str], ending: Ending = NOTHING_ENDS, *, lifted: frozenset[str] = frozenset()
    ) -> Planner:
        """Return the planner for a state that reaches the level today and, if given, on `day`. The clauses in `lifted` may fail."""
        constraints, requirement_set = self.constraints, self.requirements_on(day, ending)
        keep = (*constraints.keep, *self.fixed_platforms)
        exceptions = self._build_exceptions(requirement_set, inconclusive, may_fail=lifted | self.blockers)
        allow = {**constraints.allow, **{field: (value,) for field, value in self.destinations.items()}}
        space = SearchSpace(requirement_set, self.baseline.deployment, constraints.model, keep, allow, exceptions=exceptions)
        space.runs = self._runs
        return self.planner_for(space.without(self.excluded) if self.excluded else space)

    def rollout_space(self, inconclusive: frozenset[str], choice: Choice, *, first: Sequence[str]) -> tuple[SearchSpace, Choice]:
        """Return the search space and the changes for ordering a rollout. Values assumed after the work are assumed from the start.

        The fields in `first` are changed before a migration.
        """
        constraints, usual = self.constraints, self.planner(None, inconclusive).space.exceptions.usual
        start = with_chosen_values(self.baseline.deployment, {fact_ref: value for fact_ref, value in choice.items() if fact_ref in usual})
        work = {fact_ref: value for fact_ref, value in choice.items() if fact_ref not in usual}
        # A new release of the application reaches the nodes one by one.
        if (WORKLOAD_RELEASE, None) in work:
            for release, nodes in with_chosen_values(start, work).nodes_by_release().items():
                work |= {(NODE_WORKLOAD_RELEASE, node.name): release for node in nodes if (NODE_WORKLOAD_RELEASE, node.name) not in usual}
        moves = dict(constraints.model.moves)
        for field in moves.keys() & MIGRATION_FIELDS:
            moves[field] = moves[field]._replace(after=(*moves[field].after, *first))
        model = constraints.model._replace(moves=moves)
        exceptions = self._build_exceptions(self.requirement_set, inconclusive)
        return SearchSpace(self.requirement_set, start, model, constraints.keep, constraints.allow, exceptions=exceptions), work

    def _build_exceptions(
        self, requirement_set: RequirementSet, inconclusive: frozenset[str], may_fail: frozenset[str] = frozenset()
    ) -> SearchExceptions:
        exceptions = build_search_exceptions(self.baseline, requirement_set)
        return exceptions._replace(
            may_stay_unknown=exceptions.may_stay_unknown | _numbers_of(inconclusive, requirement_set),
            lifted=exceptions.lifted | _numbers_of(may_fail, requirement_set),
        )


def _changes_design_needlessly(result: TargetResult) -> bool:
    """Return whether a plan chooses another topology only so that a rule no longer applies.

    A failover cluster instance is no fix for an availability group that lacks its third server.
    """
    space = result.planner.space
    if TOPOLOGY not in result.changed_fields or TOPOLOGY in space.allow:
        return False
    rules = result.list_unmet_without([_TOPOLOGY_REF])
    required = [fields_required(rule.clause, rule.pack) for rule in rules]
    # A rule that requires no field objects to the design itself.
    return bool(rules) and all(fields and TOPOLOGY not in fields for fields in required)


def _numbers_of(clauses: frozenset[str], requirement_set: RequirementSet) -> set[int]:
    if not clauses:
        return set()
    return {rule.number for rule in requirement_set.requirements if rule.clause.id in clauses}
