"""Runs single searches for one deployment. `today.py` and `lasting.py` combine them.

A search returns the cheapest values that meet today's clauses and, with a `LongTermGoal`, those of a later day too. It may leave an
`inconclusive` clause unknown: its document does not mention the case, which stays a question for the vendor.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from functools import cache, partial
from typing import NamedTuple

from supportable.answer.evaluation.required_questions import fields_required
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import CLUSTER_SOFTWARE, HYPERVISOR, NODE_WORKLOAD_RELEASE, OS_RELEASE, TOPOLOGY, WORKLOAD_RELEASE
from supportable.plan.model.chosen_values import with_chosen_values
from supportable.plan.model.cost_model import CostModel
from supportable.plan.model.future_rules import is_future_pack, later_packs
from supportable.plan.schedule.migration import MIGRATION_FIELDS
from supportable.plan.schedule.target_result import NOTHING_ENDS, Ending, TargetResult
from supportable.plan.search.baseline import Baseline, build_search_exceptions
from supportable.plan.search.options import CHECK_ONLY
from supportable.plan.search.requirements import RequirementSet, may_be_silent
from supportable.plan.search.search import Choice, Planner
from supportable.plan.search.search_facts import SearchExceptions
from supportable.plan.search.search_space import SearchSpace
from supportable.policy.engine.clauses import Level
from supportable.policy.engine.compile import Compiled, Outcomes
from supportable.upgrades.pairs import PairStatus, look_up_pair
from supportable.verdict.deciding import FactRef

PLATFORMS = (HYPERVISOR, CLUSTER_SOFTWARE)
"""Fields that a plan changes only to a value that the documents cover."""

_PAIR = frozenset((WORKLOAD_RELEASE, OS_RELEASE))
_TOPOLOGY_REF = (TOPOLOGY, None)


class Constraints(NamedTuple):
    """What holds for all searches."""

    level: Level
    """The degree of support to reach."""
    issuers: tuple[str, ...]
    """The vendors whose rules count; if empty, all that are involved."""
    keep: tuple[str, ...]
    allow: Mapping[str, tuple[Value | Absence, ...]]
    model: CostModel
    wanted: tuple[Compiled, ...] = ()
    """The values of `--want`, as rules."""
    has_own_prices: bool = False
    in_place: bool = False


class LongTermGoal(NamedTuple):
    """The day until which a plan must last, and the limits of one attempt to find it."""

    until: str
    ending: Ending = NOTHING_ENDS
    destinations: Mapping[str, Value] = {}
    """The only releases to which these fields may change."""
    keep: tuple[str, ...] = ()


class DatedRequirements:
    """Compiles the requirements of each day once, for all deployments with the same packs and constraints."""

    def __init__(self, packs_on: Callable[[str], Sequence[Compiled]], today: str, constraints: Constraints) -> None:
        self.packs, self._packs_on, self._constraints = packs_on(today), packs_on, constraints
        self.of_vendors = self._compile(self.packs)
        """Today's requirements, without those from `--want`."""
        self.today = self._compile([*self.packs, *constraints.wanted]) if constraints.wanted else self.of_vendors
        self._later: dict[tuple[str, Ending], RequirementSet] = {}

    def until(self, day: str, ending: Ending = NOTHING_ENDS) -> RequirementSet:
        """Return the requirements of today, of `--want` and of a later day."""
        if (day, ending) not in self._later:
            packs = [*self.packs, *later_packs(self.packs, self._packs_on(day), day, without=ending.clauses)]
            if ending.day is not None:
                packs += later_packs(self.packs, self._packs_on(ending.day), ending.day, only=ending.clauses)
            self._later[day, ending] = self._compile([*packs, *self._constraints.wanted])
        return self._later[day, ending]

    def _compile(self, packs: Sequence[Compiled]) -> RequirementSet:
        return RequirementSet(packs, self._constraints.level, self._constraints.issuers, self._constraints.model.rules)


class TargetSearch:
    """The searches for one deployment. What one of them decides binds the later ones: `excluded`, `fixed_platforms` and `blockers`."""

    def __init__(self, baseline: Baseline, requirements: DatedRequirements, constraints: Constraints) -> None:
        self.baseline, self.requirements, self.constraints = baseline, requirements, constraints
        self.packs, self.requirement_set = requirements.packs, requirements.of_vendors
        self.excluded: frozenset[tuple[FactRef, Value | Absence]] = frozenset()
        """Values that plans must avoid, because no document covers the result, they need new machines, or they only escape a rule."""
        self.fixed_platforms: tuple[str, ...] = ()
        """Platform fields that are not changed merely to last longer."""
        self.blockers: frozenset[str] = frozenset()
        """Clauses that may keep failing, because no change resolves them."""
        self._runs: dict[object, Outcomes] = {}
        self._find_exceptions = cache(partial(build_search_exceptions, baseline))

    def exclude_changes(self, fact_refs: Iterable[FactRef]) -> None:
        """Make later searches leave these facts as they are."""
        self.excluded |= {(fact_ref, CHECK_ONLY) for fact_ref in fact_refs}

    def cheapest(self, inconclusive: frozenset[str] = frozenset(), goal: LongTermGoal | None = None) -> TargetResult:
        """Return the cheapest plan, for today alone if there is no goal. The search is repeated where a plan takes a false way out."""

        def solve(must_hold: Set[int] = frozenset()) -> TargetResult:
            planner = make_planner(self.space(inconclusive, goal, must_hold=must_hold))
            return TargetResult(planner, planner.cheapest(), inconclusive, goal.ending if goal else NOTHING_ENDS)

        # 1. Another design is no fix.
        result = solve()
        while _changes_design_needlessly(result):
            self.excluded |= {(_TOPOLOGY_REF, result.choice[_TOPOLOGY_REF])}
            result = solve()

        # 2. Extended support does not carry over to the next release: that for SQL Server 2016 does not make 2017 last.
        lapsed = self._find_lapsed_support(result, goal)
        if lapsed:
            result = solve(must_hold=lapsed)

        # 3. Prefer an application and an operating system that the vendor lists together. MariaDB 11.4 is not built for Debian 13.
        about_unlisted_pair = self._find_unlisted_pair(result)
        if not about_unlisted_pair:
            return result
        on_listed_pair = solve(must_hold=lapsed | about_unlisted_pair)
        if on_listed_pair.exists:
            return on_listed_pair

        # 4. An unlisted pair will do as today's only fix, as the user's wish, or as the move that `check` names; not just to last longer.
        if goal is None or self.constraints.wanted or result.changed_fields.intersection(_PAIR).issubset(goal.destinations):
            return result
        return on_listed_pair  # No plan.

    def _find_lapsed_support(self, result: TargetResult, goal: LongTermGoal | None) -> set[int]:
        """Return the requirements that extended support lifts, although the plan replaces a release that they are about."""
        space = result.planner.space
        new_releases = {field for field, _ in result.choice if field in _PAIR}
        lifted = [rule for rule in space.requirements(space.exceptions.lifted) if rule.clause.id not in self.blockers]
        if goal is not None:
            lifted = [rule for rule in lifted if is_future_pack(rule.pack)]
        return {rule.number for rule in lifted if new_releases.intersection(rule.fields)}

    def _find_unlisted_pair(self, result: TargetResult) -> set[int]:
        """Return the requirements that may stay unknown, and so let a plan end on an application and OS that their table omits."""
        space = result.planner.space
        releases = {field: value for (field, _), value in result.choice.items() if field in _PAIR}
        if not releases or look_up_pair({**space.deployment.node_views()[0], **releases}, self.packs) is not PairStatus.OMITTED:
            return set()
        may_stay_unknown = space.requirements(space.exceptions.may_stay_unknown)
        return {rule.number for rule in may_stay_unknown if _PAIR.issubset(rule.fields) and may_be_silent(rule)}

    def space(
        self,
        inconclusive: frozenset[str] = frozenset(),
        goal: LongTermGoal | None = None,
        *,
        lifted: frozenset[str] = frozenset(),
        must_hold: Set[int] = frozenset(),
    ) -> SearchSpace:
        """Return the options and rules of one search. The `lifted` clauses may fail; the requirements in `must_hold` get no exception."""
        requirement_set, keep, allow = self.requirements.today, (*self.constraints.keep, *self.fixed_platforms), self.constraints.allow
        if goal is not None:
            requirement_set = self.requirements.until(goal.until, goal.ending)
            keep += goal.keep
            allow = {**allow, **{field: (release,) for field, release in goal.destinations.items()}}
        exceptions = self._build_exceptions(requirement_set, inconclusive, may_fail=lifted | self.blockers)
        exceptions = exceptions._replace(may_stay_unknown=exceptions.may_stay_unknown - must_hold, lifted=exceptions.lifted - must_hold)
        space = SearchSpace(requirement_set, self.baseline.deployment, self.constraints.model, keep, allow, exceptions=exceptions)
        space.runs = self._runs
        return space.without(self.excluded) if self.excluded else space

    def rollout_space(self, inconclusive: frozenset[str], choice: Choice, *, first: Sequence[str]) -> tuple[SearchSpace, Choice]:
        """Return the search space and the changes for ordering a rollout. The fields in `first` are changed before a migration."""
        # What is only assumed after the work is no change, and is assumed from the start.
        constraints, assumed = self.constraints, self.space(inconclusive).exceptions.usual
        start = with_chosen_values(self.baseline.deployment, {fact_ref: value for fact_ref, value in choice.items() if fact_ref in assumed})
        work = {fact_ref: value for fact_ref, value in choice.items() if fact_ref not in assumed}
        # A new release of the application reaches the nodes one by one.
        if (WORKLOAD_RELEASE, None) in work:
            for release, nodes in with_chosen_values(start, work).nodes_by_release().items():
                on_nodes = [(NODE_WORKLOAD_RELEASE, node.name) for node in nodes]
                work |= {fact_ref: release for fact_ref in on_nodes if fact_ref not in assumed}
        moves = dict(constraints.model.moves)
        for field in moves.keys() & MIGRATION_FIELDS:
            moves[field] = moves[field]._replace(after=(*moves[field].after, *first))
        model = constraints.model._replace(moves=moves)
        exceptions = self._build_exceptions(self.requirement_set, inconclusive)
        return SearchSpace(self.requirement_set, start, model, constraints.keep, constraints.allow, exceptions=exceptions), work

    def _build_exceptions(
        self, requirement_set: RequirementSet, inconclusive: frozenset[str], may_fail: frozenset[str] = frozenset()
    ) -> SearchExceptions:
        exceptions = self._find_exceptions(requirement_set)
        return exceptions._replace(
            may_stay_unknown=exceptions.may_stay_unknown | _numbers_of(inconclusive, requirement_set),
            lifted=exceptions.lifted | _numbers_of(may_fail, requirement_set),
        )


def make_planner(space: SearchSpace) -> Planner:
    """Return a planner that falls back on the MaxSAT solver if the extra `plan` is installed."""
    from supportable.plan.search import maxsat

    return Planner(space, maxsat if maxsat.is_installed() else None)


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
