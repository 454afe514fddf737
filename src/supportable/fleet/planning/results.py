"""The result of `fleet plan` (`FleetPlan`), and the parts of it that rank the changes and list what blocks a plan.

A *configuration* is a group of deployments that share one plan. To *lift* a deployment is to bring it to the target level of support.
A *round* is a set of changes that lifts some: if one upgrade is all that most deployments need, it is the first round (see `impact.py`).
A *clause* is a rule of an *issuer* (a vendor).
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple

from supportable.facts.fact import Absence, Value
from supportable.facts.fields import LISTINGS
from supportable.fleet.answered import FleetAnswers
from supportable.fleet.planning.configuration_plans import ConfigurationPlan, PlannedChanges
from supportable.fleet.planning.impact import Change, ChangeRanker, LiftableGroup, Round
from supportable.fleet.planning.schedule import Configuration, Job, count_systems_by_text
from supportable.fleet.results import Ranked
from supportable.plan.model.cost_model import CostModel

TARGET_STATUSES = ("at the level", "below", "undecided", "silent")
"""A deployment's status relative to the target level before any change; `silent` means that no issuer covers it."""

OUTCOMES = ("proven", "not proven", "no way", "not known", "not found", "not searched")
"""The result of planning a configuration, in this order: a plan proven cheapest; a plan not proven cheapest; no plan exists; it depends
on an open question; none found in time; not attempted because there are too many configurations.
"""

ValueCounts = tuple[tuple[Value | Absence, int], ...]
"""Values with their deployment counts, largest first."""


class ChangeReport(NamedTuple):
    """One change, its description, and the number of deployments that it helps to lift in its round.

    `expected_values` are what plans expect a check to find. `side_effects` holds the other fields that the same work sets, with their
    values. `clauses` are those that require the change.
    """

    change: Change
    does: str
    deployments: int
    expected_values: ValueCounts
    side_effects: tuple[tuple[str, ValueCounts], ...]
    clauses: Ranked


class Lift(NamedTuple):
    """One round of the greedy order, with a report for each of its changes."""

    round: Round
    changes: tuple[ChangeReport, ...]


class ChangeSet(NamedTuple):
    """A set of changes that is a complete plan, and the number of deployments that it lifts by itself."""

    changes: tuple[Change, ...]
    deployments: int


class Blocker(NamedTuple):
    """Clauses that cannot be met, alone or together, with the number of affected deployments and an example key."""

    clauses: tuple[str, ...]
    deployments: int
    key: str
    obstacles: tuple[str, ...]


class FleetPlan(NamedTuple):
    """The result of planning for an inventory."""

    where: str
    level: str
    issuers: tuple[str, ...]
    standings: Mapping[str, int]
    """The deployments by `TARGET_STATUSES`: today, and without assumptions. Plans use assumptions, and look at the years ahead."""
    outcomes: Mapping[str, int]
    """The planned configurations by `OUTCOMES`."""
    deployments: Mapping[str, int]
    """The planned deployments by `OUTCOMES`."""
    lifts: tuple[Lift, ...]
    complete_sets: tuple[ChangeSet, ...]
    blocked: tuple[Blocker, ...]
    says: Mapping[str, str]
    """The text of each clause."""
    report: Any
    model: str
    as_of: str
    known: str
    until: str
    selected_issuers: tuple[str, ...]
    """The issuers that the user selected."""
    fields_needed_first: Ranked
    """The unknown fields that identify software, with the number of deployments that have no plan for lack of each."""
    jobs: tuple[Job, ...]
    """The work by due date."""
    without_work: int
    """The number of deployments that need no work before `until`."""
    questions: Ranked
    offers: Ranked
    """The kinds of extended support that can be bought."""
    early_ends: Ranked
    answers: FleetAnswers | None = None
    """The answers before any work, as in `fleet check`; `None` if there are too many configurations."""
    plans: tuple[ConfigurationPlan, ...] = ()
    """The plan for each configuration, indexed by the `configuration` column."""
    waiting: tuple[tuple[str, int, str], ...] = ()
    """Problems of deployments whose plan depends on an open question: the text, the count and an example key."""
    without_plan: Mapping[str, Sequence[str]] = {}
    """The keys of those deployments and of the blocked ones, by their problems."""
    has_own_prices: bool = False
    """Whether the user gave a cost model. Only then is the effort printed."""
    without_search: Mapping[str, int] = {}
    """The number of deployments with the outcomes `ENDS_EARLY` and `TOO_OLD`."""
    scheduled: int = 0
    """The number of deployments that are in any job."""
    checks: Ranked = ()
    work: tuple[Job, ...] = ()
    """The `jobs` for people, in which the upgrade of hosts is one job for all their guests."""

    @property
    def planned(self) -> int:
        """How many deployments were planned for."""
        return sum(self.deployments.values())

    @property
    def lifted(self) -> int:
        """How many of them have a plan."""
        return self.deployments["proven"] + self.deployments["not proven"]


def count_outcomes(configurations: Sequence[Configuration]) -> tuple[dict[str, int], dict[str, int]]:
    """Return the numbers of configurations, and of deployments, for each of `OUTCOMES`."""
    of_configurations = dict.fromkeys(OUTCOMES, 0)
    of_deployments = dict.fromkeys(OUTCOMES, 0)
    for configuration in configurations:
        outcome = configuration.plan.outcome
        if outcome in OUTCOMES:
            of_configurations[outcome] += 1
            of_deployments[outcome] += configuration.deployments
    return of_configurations, of_deployments


def list_blockers(configurations: Sequence[Configuration]) -> tuple[Blocker, ...]:
    """Return the clauses that make a plan impossible, most deployments first."""
    by_obstacle: dict[object, list[Configuration]] = {}
    for configuration in configurations:
        plan = configuration.plan
        if plan.outcome == "no way":
            by_obstacle.setdefault((plan.blocking_clauses, plan.obstacles), []).append(configuration)

    blockers = []
    for group in by_obstacle.values():
        first = group[0]
        deployments = sum(configuration.deployments for configuration in group)
        blockers.append(Blocker(first.plan.blocking_clauses, deployments, first.keys[0], first.plan.obstacles))
    return tuple(sorted(blockers, key=lambda blocker: (-blocker.deployments, blocker.clauses)))


class _CountedPlan(NamedTuple):
    solution: PlannedChanges
    deployments: int


def rank_changes(configurations: Sequence[Configuration], model: CostModel) -> tuple[tuple[Lift, ...], tuple[ChangeSet, ...]]:
    """Return the changes in order of benefit, and each set of changes that is a whole plan."""
    incomplete_plans = []
    candidates = []
    for configuration in configurations:
        plan = configuration.plan
        if plan.solution is not None:
            incomplete_plans.append(_CountedPlan(plan.solution, configuration.deployments))
            candidates.append(LiftableGroup(configuration.deployments, plan.cost, (frozenset(plan.solution.changes),)))
    ranker = ChangeRanker(candidates)

    lifts = []
    changes_made: set[Change] = set()
    for this_round in ranker.rounds():
        changes_made.update(this_round.changes)
        # A plan counts in the round that makes the last of its changes.
        completed_plans = [entry for entry in incomplete_plans if changes_made.issuperset(entry.solution.changes)]
        incomplete_plans = [entry for entry in incomplete_plans if not changes_made.issuperset(entry.solution.changes)]
        reports = tuple(_report_change(change, completed_plans, model) for change in this_round.changes)
        lifts.append(Lift(this_round, reports))
    return tuple(lifts), tuple(ChangeSet(*entry) for entry in ranker.alone())


def _report_change(change: Change, completed_plans: Sequence[_CountedPlan], model: CostModel) -> ChangeReport:
    plans = [plan for plan in completed_plans if change in plan.solution.changes]
    move = model.moves.get(change.field)
    is_check = change.kind == "look" and change.field not in LISTINGS
    expected_values = _count_expected_values(change, plans) if is_check else ()
    side_effects = _count_side_effects(move.resets, plans) if move and not is_check else ()
    deployments = sum(plan.deployments for plan in plans)
    return ChangeReport(
        change=change,
        does=move.does if move else "",
        deployments=deployments,
        expected_values=expected_values,
        side_effects=side_effects,
        clauses=count_systems_by_text((solution.clauses[change], deployments) for solution, deployments in plans),
    )


def _count_expected_values(check: Change, plans: Sequence[_CountedPlan]) -> ValueCounts:
    counts = Counter[Value | Absence]()
    for solution, deployments in plans:
        for value in {solution.choice[fact_ref] for fact_ref in solution.changes[check]}:
            counts[value] += deployments
    return _rank_values(counts)


def _count_side_effects(fields: Collection[str], plans: Sequence[_CountedPlan]) -> tuple[tuple[str, ValueCounts], ...]:
    counts: dict[str, Counter[Value | Absence]] = defaultdict(Counter)
    for solution, deployments in plans:
        for fact_ref in solution.side_effects:
            field, _ = fact_ref
            if field in fields:
                counts[field][solution.choice[fact_ref]] += deployments
    return tuple((field, _rank_values(counts[field])) for field in sorted(counts))


def _rank_values(counts: Counter[Value | Absence]) -> ValueCounts:
    return tuple(sorted(counts.items(), key=lambda entry: (-entry[1], str(entry[0]))))
