"""The result of `fleet plan` (`FleetPlan`), which `fleet/reports/plan_*.py` put into words.

A *deployment* is one system of the inventory, named by its *key*. A *configuration* is a group of deployments that share one plan.
A *clause* is a rule of an *issuer* (a vendor).
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple

from supportable.fleet.answered import FleetAnswers, NameCounts
from supportable.fleet.inventory.report import InventoryReport
from supportable.fleet.planning.configuration_plans import PLANNED_OUTCOMES, ConfigurationPlan, Outcome
from supportable.fleet.planning.ranking import Ranking
from supportable.fleet.planning.schedule import Configuration, Job, count_systems_by_text

TARGET_STATUSES = ("at the level", "below", "undecided", "silent")
"""A deployment's status relative to the target level before any change; `silent` means that no issuer covers it."""


class PlanScope(NamedTuple):
    """What was planned for: an inventory on the day `as_of`, which must have a `level` of support `until` a later day."""

    inventory: str
    level: str
    as_of: str
    until: str
    known: str
    """Documents that were published after this day do not count."""
    issuers: tuple[str, ...]
    """The issuers whose rules count."""
    selected_issuers: tuple[str, ...]
    """Those that the user named with `--issuer`."""
    cost_model: str
    has_own_prices: bool
    """Whether the cost model is the user's. Only then is the effort printed."""


class Obstacle(NamedTuple):
    """Why some deployments that need a change have no plan. `clauses` are those that cannot be met, alone or together."""

    text: str
    deployments: int
    example_key: str
    clauses: tuple[str, ...]


class OpenPoints(NamedTuple):
    """What the jobs leave open. Each entry has its number of deployments, and the largest is first."""

    blockers: Sequence[Obstacle]
    waiting: int
    """The number of deployments with problems that cannot be planned for until a question is answered."""
    keys_without_plan: Mapping[str, Sequence[str]]
    """The deployments of both kinds, by what stands in their way."""
    # These add up the plans' attributes of the same names, which `ConfigurationPlan` describes.
    early_ends: NameCounts
    offers: NameCounts
    questions: NameCounts
    fields_needed_first: NameCounts


class FleetPlan(NamedTuple):
    """The result of planning for an inventory."""

    scope: PlanScope
    report: InventoryReport
    """How the inventory was read."""
    answers: FleetAnswers | None
    """What `fleet check` says before any work; `None` if that was not computed, as with `--different 0`."""
    standings: Mapping[str, int]
    """The deployments by `TARGET_STATUSES`: today, and without assumptions. Plans use assumptions, and look at the years ahead."""
    configurations: Sequence[Configuration]
    jobs: tuple[Job, ...]
    """The schedule by due date, as JSON has it."""
    work: tuple[Job, ...]
    """The schedule for people, in which the upgrade of hosts is one job for all their virtual machines."""
    open_points: OpenPoints
    ranking: Ranking
    clause_texts: Mapping[str, str]

    @property
    def outcomes(self) -> Counter[Outcome]:
        """The number of deployments with each outcome."""
        return count_outcomes(self.configurations)

    @property
    def planned(self) -> int:
        """How many deployments have one of the `PLANNED_OUTCOMES`."""
        return sum(configuration.deployments for configuration in self.configurations if configuration.plan.outcome in PLANNED_OUTCOMES)

    @property
    def lifted(self) -> int:
        """How many of them have a plan that reaches the target."""
        return self.outcomes[Outcome.PROVEN] + self.outcomes[Outcome.NOT_PROVEN]


def count_outcomes(configurations: Iterable[Configuration]) -> Counter[Outcome]:
    """Return the number of deployments with each outcome."""
    counts = Counter[Outcome]()
    for configuration in configurations:
        counts[configuration.plan.outcome] += configuration.deployments
    return counts


def list_open_points(configurations: Sequence[Configuration]) -> OpenPoints:
    """Add up what the plans leave open."""

    def count(texts_of: Callable[[ConfigurationPlan], Iterable[str]]) -> NameCounts:
        return count_systems_by_text((texts_of(configuration.plan), configuration.deployments) for configuration in configurations)

    blockers: dict[object, Obstacle] = {}
    keys_without_plan = defaultdict[str, list[str]](list)
    for configuration in configurations:
        plan, deployments, keys = configuration.plan, configuration.deployments, configuration.keys
        if plan.outcome is Outcome.NO_WAY:
            # Obstacles with the same cause are added up, and the first example stays.
            text, clauses = " ".join(plan.obstacles), plan.blocking_clauses
            so_far = blockers.get((text, clauses), Obstacle(text, 0, keys[0], clauses))
            blockers[text, clauses] = so_far._replace(deployments=so_far.deployments + deployments)
        reasons = plan.obstacles if plan.outcome is Outcome.NO_WAY else plan.waiting_problems
        if reasons:
            keys_without_plan[" ".join(dict.fromkeys(reasons))] += keys
    return OpenPoints(
        blockers=sorted(blockers.values(), key=lambda obstacle: (-obstacle.deployments, obstacle.clauses)),
        waiting=sum(configuration.deployments for configuration in configurations if configuration.plan.waiting_problems),
        keys_without_plan={reason: sorted(keys) for reason, keys in sorted(keys_without_plan.items())},
        early_ends=count(lambda plan: plan.early_ends),
        offers=count(lambda plan: plan.offers),
        questions=count(lambda plan: plan.questions),
        fields_needed_first=count(lambda plan: plan.fields_needed_first),
    )
