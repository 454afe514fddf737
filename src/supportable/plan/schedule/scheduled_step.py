"""The record of one numbered step of a plan, such as "Update a and b to SLES 15 SP6".

The search's `PlanStep` says only which value a field gets. This record adds how the work is done, its price, and the answer after it.
"""

from collections.abc import Iterable
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import HYPERVISOR, NODE_WORKLOAD_RELEASE, OS_MINOR_RELEASE, OS_RELEASE
from supportable.facts.programs import Presence, Program
from supportable.facts.scopes import KnownValues
from supportable.plan.model.cost_model import Price
from supportable.plan.schedule.migration import MIGRATION_FIELDS
from supportable.plan.search.steps import PlanStep
from supportable.policy.tables.procedures import NodeSetting, Procedure, UpgradePath, numbered_releases
from supportable.upgrades.pairs import PairStatus
from supportable.upgrades.parts import Prerequisite
from supportable.upgrades.releases import RELEASE_SPECIFIC


class ProgramChange(NamedTuple):
    """A program before and after a step, and the sentences that say why the step is needed."""

    old: Program
    new: Program
    reason: str
    is_alone: bool
    """Whether it is upgraded as on a single server, because the cluster is not known to run it."""
    other_names: frozenset[str] = frozenset()
    """What else the input calls the release that the program has today."""


class ScheduledStep(NamedTuple):
    """A step with its procedure, its price and the state after it."""

    step: PlanStep
    along: tuple[PlanStep, ...]
    """The changes that come with it, such as the update level of a new release."""
    after: Answer | None
    """The answer of `check` after it. `None` if it was not evaluated, as in the middle of a move to a new cluster."""
    price: Price
    per_node: bool
    """Whether `price` is for each node."""
    procedure: Procedure | None
    beside: bool
    """Whether it is done on a new cluster, which is built beside the old one."""
    settings: tuple[NodeSetting, ...]
    """The settings that a new operating system needs."""
    name: str = ""
    """The name of the target release, if the value alone is unclear."""
    hosts: bool = False
    """Whether it is work on the hosts of virtual nodes."""
    prerequisites: tuple[Prerequisite, ...] = ()
    path: UpgradePath | None = None
    """The vendor's upgrade path that requires this intermediate step."""
    interim: bool = False
    """Whether the search did not choose it: it is a stop on the way to another release, or an update for the meantime."""
    reinstalls: bool = False
    """Whether nodes catch up with the others by a new installation."""
    needs: tuple[PlanStep, ...] = ()
    """The values that the result relies on, in fields whose present value is not known."""
    pair: PairStatus | None = None
    """What the vendor's tables say about the application on its operating system, if the step makes a new pair of them."""
    failures: tuple[Failure, ...] = ()
    """The failures behind the answer `after` it."""
    is_due: bool = False
    """Whether it is an interim update that the end of an update stream calls for."""
    behind: tuple[str, ...] = ()
    """For a release or update of the application that some nodes have already: the other nodes."""
    temporary_problems: tuple[Problem, ...] = ()
    """The problems that last only while some nodes have had the step and others have not."""
    replaceable: tuple[str, ...] = ()
    """If it is the first step in finishing an upgrade: the nodes that are behind, which may leave the cluster instead."""
    facts: KnownValues = {}  # noqa: RUF012 - never mutated
    """What is known of its first node afterwards."""
    result: Deployment | None = None
    """The deployment behind the answer `after` it."""
    program: ProgramChange | None = None
    """Set if the step upgrades a program other than the main application. Its `step` then treats that program as the application."""

    @property
    def nodes(self) -> tuple[str, ...]:
        """The nodes or other items to work on; none if the step is about the whole system."""
        return self.behind or self.step.items

    @property
    def in_place(self) -> bool:
        """Whether it changes what is installed. Otherwise it is done on new servers, or a node is installed anew."""
        if self.procedure is None:
            return not self.beside and self.step.field != OS_RELEASE
        return not self.beside and not self.procedure.beside

    @property
    def stops_cluster(self) -> bool:
        """Whether its procedure never lets old and new nodes run together."""
        return self.procedure is not None and self.procedure.rolling is False

    @property
    def builds(self) -> bool:
        """Whether it needs new machines."""
        return not self.in_place and not self.reinstalls

    @property
    def changes_release(self) -> bool:
        """Whether it installs other software, or another release or update of it."""
        field = self.step.field
        is_release = field in (*MIGRATION_FIELDS, NODE_WORKLOAD_RELEASE, *RELEASE_SPECIFIC, HYPERVISOR)
        return is_release or bool(self.program or numbered_releases(field))

    @property
    def optional(self) -> bool:
        """Whether it is a minor release update that neither a rule nor an upgrade path requires."""
        if not self.interim or self.step.field != OS_MINOR_RELEASE:
            return False
        is_required = self.path is not None or bool(self.step.unmet_without) or self.is_due
        return not is_required


def follow_steps(program: Program, steps: Iterable[ScheduledStep]) -> Program:
    """Return a program as it is after some steps. Several sources and nodes may have the same; a mention stays as it is."""
    for change in (step.program for step in steps if step.program):
        if program.presence is not Presence.MENTIONED and program.full_name in (change.old.full_name, *change.other_names):
            program = program._replace(name=change.new.name, version="")
    return program
