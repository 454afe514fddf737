"""The record of one numbered step of a plan, such as "Update a and b to SLES 15 SP6".

The search's `PlanStep` says only which value a field gets. This record adds where the work is done (`Site`), why (`Purpose`),
how, at what price, and the state after it.
"""

from collections.abc import Iterable, Sequence
from enum import Enum, auto
from typing import NamedTuple

from supportable.answer.problem import Problem
from supportable.facts.field_names import HYPERVISOR, NODE_WORKLOAD_RELEASE, OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.programs import Presence, Program
from supportable.facts.scopes import KnownValues
from supportable.plan.model.cost_model import Price
from supportable.plan.schedule.evaluator import CheckedState
from supportable.plan.schedule.migration import MIGRATION_FIELDS
from supportable.plan.search.steps import PlanStep, StepKind
from supportable.policy.tables.procedures import NodeSetting, Procedure, UpgradePath, numbered_releases
from supportable.products.catalogue import find_listed_program
from supportable.products.ends import Machine
from supportable.products.requirements import describe_stops, is_installed_beside
from supportable.program_dates.records import Origin
from supportable.upgrades.pairs import PairStatus
from supportable.upgrades.parts import Prerequisite
from supportable.upgrades.releases import RELEASE_SPECIFIC

_CUTOVER = PlanStep(StepKind.CHANGE, "cutover", items=(), old=(), values=(True,))
"""It changes no fact."""


class Site(Enum):
    """The machines on which a step is done."""

    NODES = auto()
    HOSTS = auto()
    """The hypervisor below the nodes."""
    NEW_CLUSTER = auto()
    """A cluster that is built beside the old one."""
    REINSTALLED_NODES = auto()
    """Nodes that catch up with the others by a new installation."""


class Goal(NamedTuple):
    """A change that the search chose. It `relies_on` values in fields whose present value is not known."""

    relies_on: tuple[PlanStep, ...] = ()


class RequiredStop(NamedTuple):
    """A release that the vendor's upgrade `path` does not let the plan skip."""

    path: UpgradePath


class Interim(Enum):
    """A release or update for the meantime."""

    STOP = auto()
    """One on the way to a goal, such as the release that `check` names."""
    DUE_UPDATE = auto()
    """A minor release that restores support, or keeps it when an update stream ends."""
    OPTIONAL_UPDATE = auto()
    """A minor release that still gets fixes, although no rule asks for it."""


type Purpose = Goal | RequiredStop | Interim


class ProgramChange(NamedTuple):
    """A program before and after a step, and the sentences that say why the step is needed."""

    old: Program
    new: Program
    reasons: tuple[str, ...]
    is_alone: bool
    """Whether it is upgraded as on a single server, because the cluster is not known to run it."""
    other_names: frozenset[str] = frozenset()
    """What else the input calls the release that the program has today."""
    has_only_dates: bool = False
    """Whether no rule or procedure is known for it, so that the target was chosen by its end of support alone."""
    is_provisional: bool = False
    """Whether the step is so far ahead that the vendor's present release only stands for the one that is current then."""

    @property
    def leads_to_package(self) -> bool:
        """Whether the new release is the distribution's package."""
        new = find_listed_program(self.new)
        return self.has_only_dates and new is not None and new.origin is Origin.DISTRIBUTION

    @property
    def keeps_release(self) -> bool:
        """Whether only the maintainer changes, as from nginx 1.18 to the distribution's package of that."""
        old, new = find_listed_program(self.old), find_listed_program(self.new)
        return self.leads_to_package and old is not None and new is not None and old.overlaps(new)

    @property
    def has_stops(self) -> bool:
        """Whether its data must pass releases that have no step, as that of Elasticsearch 6.8 must pass 7.17."""
        old, new = find_listed_program(self.old), find_listed_program(self.new)
        return self.has_only_dates and old is not None and new is not None and any(describe_stops(old, new))


class ScheduledStep(NamedTuple):
    """A step with its procedure, its price and the state after it."""

    step: PlanStep
    along: tuple[PlanStep, ...]
    """The changes that come with it, such as the update level of a new release."""
    site: Site
    purpose: Purpose
    price: Price
    per_node: bool
    """Whether `price` is for each node."""
    procedure: Procedure | None = None
    prerequisites: tuple[Prerequisite, ...] = ()
    settings: tuple[NodeSetting, ...] = ()
    """The settings that a new operating system needs."""
    release_name: str | None = None
    """The name of the target release, if the value alone is unclear."""
    program: ProgramChange | None = None
    """Set if the step upgrades a program other than the main application. Its `step` then treats that program as the application."""
    other_programs: tuple[Program, ...] = ()
    """For a step of the main application: what else runs on its machines by then."""

    nodes_behind: tuple[str, ...] = ()
    """For a release or update of the application that some nodes have already: the other nodes."""
    replaceable_nodes: tuple[str, ...] = ()
    """If it is the first step in finishing an upgrade: the nodes that are behind, which may leave the cluster instead."""
    temporary_problems: tuple[Problem, ...] = ()
    """The problems that last only while some nodes have had the step and others have not."""

    facts: KnownValues = {}  # noqa: RUF012 - never mutated
    """What is known of its first node afterwards."""
    pair: PairStatus | None = None
    """What the vendor's tables say about the application on its operating system, if the step makes a new pair of them."""
    after: CheckedState | None = None
    """`None` if that state was not checked, as in the middle of a move to a new cluster."""

    @property
    def nodes(self) -> tuple[str, ...]:
        """The nodes or other items to work on; none if the step is about the whole system."""
        return self.nodes_behind or self.step.items

    @property
    def only_cuts_over(self) -> bool:
        """Whether it moves the service to a new cluster that the steps before have set up."""
        return self.step == _CUTOVER

    @property
    def upgrades_os(self) -> bool:
        """Whether it changes the operating system of the present nodes."""
        return self.step.field == OS_RELEASE and self.site is Site.NODES

    @property
    def in_place(self) -> bool:
        """Whether it changes what is installed. Otherwise it is done on new servers, or a node is installed anew."""
        if self.site in (Site.NEW_CLUSTER, Site.REINSTALLED_NODES):
            return False
        return self.step.field != OS_RELEASE if self.procedure is None else not self.procedure.beside

    @property
    def installs_beside(self) -> bool:
        """Whether it brings a program of which the operating system's own release must stay, such as Python."""
        new = find_listed_program(self.program.new) if self.program else None
        return new is not None and is_installed_beside(new, Machine.from_facts(self.facts).system)

    @property
    def stops_cluster(self) -> bool:
        """Whether its procedure never lets old and new nodes run together."""
        return self.procedure is not None and self.procedure.rolling is False

    @property
    def builds(self) -> bool:
        """Whether it needs new machines."""
        return not self.in_place and self.site is not Site.REINSTALLED_NODES

    @property
    def changes_release(self) -> bool:
        """Whether it installs other software, or another release or update of it."""
        field = self.step.field
        is_release = field in (*MIGRATION_FIELDS, NODE_WORKLOAD_RELEASE, *RELEASE_SPECIFIC, HYPERVISOR)
        return is_release or bool(self.program or numbered_releases(field))


def with_cutover_last(steps: Sequence[ScheduledStep], programs: Sequence[ScheduledStep] = ()) -> tuple[ScheduledStep, ...]:
    """Return the steps with the cutover after all other work on a new cluster, which includes installing the `programs`.

    The cutover is the migration of the application, if that comes last. Otherwise it becomes a step of its own.
    """
    on_new_cluster = [position for position, scheduled in enumerate(steps) if scheduled.site is Site.NEW_CLUSTER]
    if len(on_new_cluster) + len(programs) < 2:
        return tuple(steps)
    end, last = on_new_cluster[-1], steps[on_new_cluster[-1]]
    if last.only_cuts_over or last.step.field == WORKLOAD_RELEASE:
        return (*steps[:end], *programs, *steps[end:])
    cutover = ScheduledStep(_CUTOVER, along=(), site=Site.NEW_CLUSTER, purpose=Goal(), price=Price(), per_node=False)
    cutover = cutover._replace(facts=last.facts, after=last.after, other_programs=last.other_programs)
    return (*steps[:end], last._replace(after=None), *programs, cutover, *steps[end + 1 :])


def follow_steps(program: Program, steps: Iterable[ScheduledStep]) -> Program:
    """Return a program as it is after some steps. Several sources and nodes may have the same; a mention stays as it is."""
    for change in (step.program for step in steps if step.program):
        if program.presence is not Presence.MENTIONED and program.full_name in (change.old.full_name, *change.other_names):
            program = program._replace(name=change.new.name, version="")
    return program
