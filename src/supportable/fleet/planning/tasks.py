"""Turns the upgrade plan for one system into the tasks that a fleet report counts.

A plan (`Advice`) consists of phases: steps that share a due date. `list_tasks` makes one task of each phase, for JSON and tables.
`list_work` makes the version for people, which differs for a guest (a virtual machine). If one phase upgrades first its hosts and then
its operating system, these become two tasks, so that a report can list the upgrade of the hosts once for all their guests.

In December 2026, a cluster on Windows Server 2012 R2 whose hosts have vSphere 6.7 gets two tasks from `list_tasks`, and these from
`list_work`:

    now                 Upgrade the hosts to vSphere 8.0                           hosts.release: vSphere 6.7, hosts.is_awaited
    now                 Build a new cluster on Windows Server 2025, and migrate    waits_for: vSphere 8.0
    by 11 October 2027  Upgrade the hosts to vSphere 9.1                           hosts.release: vSphere 8.0

`Advice` also has the system's facts at the `start`, and its answer (what `check` says) `before` the plan and after the `last` step.
A `PlanSummary` has the same phases and steps in words.
"""

from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from itertools import takewhile, zip_longest
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.problem import Problem
from supportable.answer.stack_row import Layer
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import CLOUD, HYPERVISOR, HYPERVISOR_VERSION, OS_RELEASE, VIRTUAL, WORKLOAD_RELEASE
from supportable.facts.programs import Presence
from supportable.facts.scopes import KnownValues
from supportable.fleet.answered import HostUpgrade
from supportable.formatting.words import capitalised, day_in_words, printable
from supportable.names import name_of
from supportable.plan.output.deadline_words import describe_finishing
from supportable.plan.output.offer_words import name_offers
from supportable.plan.output.step_summary import StepSummary
from supportable.plan.output.summary import PlanSummary
from supportable.plan.schedule.advice import Advice
from supportable.plan.schedule.due import BroughtForward, Due, Now, due_order
from supportable.plan.schedule.migration import VALIDATION
from supportable.plan.schedule.scheduled_step import ScheduledStep, Site
from supportable.plan.schedule.timetable import Phase
from supportable.policy.tables.procedures import host_fields
from supportable.products.applications import name_application, read_application
from supportable.products.catalogue import find_listed_program
from supportable.products.ends import Machine, find_support
from supportable.products.release_names import is_same_release
from supportable.upgrades.releases import name_major_release

_CHECK_PROGRAMS = "First test your applications on each new release that has only end dates: its requirements were not checked."
_CHECK_HOST = "First check that the host supports a virtual machine's new operating system: the host's release is not known."
_RELEASE_FIELDS = (OS_RELEASE, WORKLOAD_RELEASE, HYPERVISOR_VERSION)
_UNKNOWN_RELEASE = "an unknown release"
_NEEDED_BY_GUEST = "The new release of a guest needs it."


class MoveKind(StrEnum):
    """What a budget calls a move. Only the first two are certain to cost money: no pack says which releases need a licence."""

    RENEWAL = "Renew paid support"
    EXTENSION = "Buy paid support"
    UPGRADE = "New release"
    OTHER = "Other work"
    NOT_PLANNED = "Not planned"


class ReleaseMove(NamedTuple):
    """A change from one release to another, or the purchase of extended support for a release."""

    product: str
    target: str
    kind: MoveKind = MoveKind.UPGRADE
    node: str | None = None
    """The node that needs it, as the plan names that; `None` for all nodes."""


class Task(NamedTuple):
    """Steps that share a due date, with their reasons and hours of work."""

    due: Due
    why: tuple[str, ...]
    steps: tuple[StepSummary, ...]
    hours: int
    checks: tuple[str, ...] = ()
    """What to make sure of first. Many tasks share these sentences, so a report has each once."""
    lagging_nodes: tuple[str, ...] = ()
    """If some nodes already have the upgrade: the others, named by their position."""
    fixes_problem: bool = False
    """Whether it is due now because of a problem, and is no routine update."""
    hosts: HostUpgrade | None = None
    """Set if the task is an upgrade of hosts."""
    waits_for: str | None = None
    """The release that a guest's hosts must have first."""
    moves: tuple[ReleaseMove, ...] = ()
    """What its steps change, in their order, for a budget."""

    @property
    def titles(self) -> tuple[str, ...]:
        """The title of each step."""
        return tuple(step.title for step in self.steps)

    @property
    def begins_with_extension(self) -> bool:
        """Whether its first step is to buy extended support."""
        return any(move.kind is MoveKind.EXTENSION for move in self.moves)

    @property
    def is_on_hosts_of_guest(self) -> bool:
        """Whether it changes the hosts below a virtual machine, rather than the system itself."""
        return self.hosts is not None and self.hosts.is_guest


class _Step(NamedTuple):
    """A step of a plan, and its description for the user."""

    scheduled: ScheduledStep
    summary: StepSummary


def with_usual_names(advice: Advice, today: str) -> Advice:
    """Name each program's old release in one way, so that `Tomcat 9` and `Tomcat 9.0.85` get one task: that for Apache Tomcat 9.0."""

    def rename(scheduled: ScheduledStep) -> ScheduledStep:
        if scheduled.program is None:
            return scheduled
        old = scheduled.program.old
        if facts := read_application(old.full_name):
            old = old._replace(name=name_application(facts), version="")
        elif release := find_listed_program(old):
            old = old._replace(name=find_support(release, Machine(), today).release, version="")
        return scheduled._replace(program=scheduled.program._replace(old=old))

    def rename_in(phases: Sequence[Phase]) -> tuple[Phase, ...]:
        return tuple(phase._replace(steps=tuple(map(rename, phase.steps))) for phase in phases)

    return advice._replace(phases=rename_in(advice.phases), meanwhile=rename_in(advice.meanwhile))


def list_tasks(advice: Advice, plan_summary: PlanSummary) -> tuple[Task, ...]:
    """Return a task for each phase."""
    problems = [problem.text for problem in advice.before.findings]
    return _join_urgent([_make_task(phase, steps, advice, problems) for phase, steps in _list_phases(advice, plan_summary)])


def make_plain_step(title: str, how: str, *, impact: str) -> StepSummary:
    """Return a step that has no checklist."""
    return StepSummary(title=title, heading=f"{title}.", how=how, reason=how, impact=impact)


def last_day(due: Due) -> str | None:
    """Return the day without its reason, or `None` for now, as JSON has it."""
    return None if isinstance(due, Now) else due.day


def list_work(advice: Advice, plan_summary: PlanSummary) -> tuple[Task, ...]:
    """Return the tasks for people. If support ends before the work can be finished, the first step is to buy extended support."""
    make_tasks = _split_off_hosts if _has_separate_work_on_hosts(advice) else list_tasks
    tasks = list(make_tasks(advice, plan_summary))
    # With weeks left for Windows Server 2016: "Arrange Extended Security Updates for Windows Server 2016", and then migrate.
    offers = [offer for offer in advice.offers if advice.short_time and advice.short_time.needs(offer)]
    first_own_index = next((index for index, task in enumerate(tasks) if task.hosts is None), None)
    if offers and first_own_index is not None:
        purchase = make_plain_step(printable(f"Arrange {name_offers(offers)}"), " ".join(plan_summary.urgent), impact="none")
        extensions = [move for offer in offers for move in list_purchases(offer.product or "", offer.name, MoveKind.EXTENSION, advice)]
        first = tasks[first_own_index]
        tasks[first_own_index] = first._replace(steps=(purchase, *first.steps), moves=(*extensions, *first.moves))
    return tuple(tasks)


def list_purchases(product: str, name: str, kind: MoveKind, advice: Advice) -> list[ReleaseMove]:
    """Return the purchase of support for a release, on the nodes that run it."""
    move = ReleaseMove(printable(product), printable(name), kind)
    row = next((row for row in advice.before.stack if is_same_release(row.product, product)), None)
    if row and row.nodes:
        return [move._replace(node=node) for node in row.nodes]
    if row and row.layer is Layer.OPERATING_SYSTEM and advice.start.nodes:
        # The answer only assumes that a node without a release is like the others.
        unknown = move._replace(product=_UNKNOWN_RELEASE)
        return [(move if OS_RELEASE in node.values else unknown)._replace(node=node.name) for node in advice.start.nodes]
    return [move]


def _is_guest(deployment: Deployment) -> bool:
    return any(node.values.get(VIRTUAL) for node in deployment.nodes)


def _has_separate_work_on_hosts(advice: Advice) -> bool:
    sites = {scheduled.site for phase in advice.phases for scheduled in phase.steps}
    # Other work on a cluster of hosts, such as on its storage, is for the same people, and may have to come first.
    return Site.HOSTS in sites if _is_guest(advice.start) else sites == {Site.HOSTS}


def _split_off_hosts(advice: Advice, plan_summary: PlanSummary) -> tuple[Task, ...]:
    """Return a task for each upgrade of the hosts, and one for the rest of each phase."""
    host_steps = [scheduled for scheduled in advice.steps if scheduled.site is Site.HOSTS]
    is_guest = _is_guest(advice.start)
    clauses_fixed_on_hosts = {rule.clause.id for scheduled in host_steps for rule in scheduled.step.unmet_without}
    field = host_steps[0].step.field
    # These two describe the hosts at the current step of the plan. Each upgrade of the hosts updates them.
    host_release = min((_name_release(field, node) for node in advice.start.node_views() if field in node), default=_UNKNOWN_RELEASE)
    host_problems = [problem.text for problem in _list_problems_of_hosts(advice.before) if problem.clause in clauses_fixed_on_hosts]
    own_problems = [problem.text for problem in advice.before.findings if problem.text not in host_problems]

    host_tasks: list[Task] = []
    own_tasks: list[Task] = []
    for phase, steps in _list_phases(advice, plan_summary):
        own_steps, waits_for = [], None
        for step in steps:
            if step.scheduled.site is Site.HOSTS:
                task = _make_task(phase, [step], advice, host_problems or [_NEEDED_BY_GUEST])
                # The effort counts for the hosts themselves, and not again for each guest.
                hours = 0 if is_guest else task.hours
                upgrade = HostUpgrade(host_release, is_guest)
                host_tasks.append(task._replace(hosts=upgrade, hours=hours))
                # From vSphere 6.5, the first step reaches 7.0. That has ended too, which is the reason for the second.
                host_release = _name_reached_release(step.scheduled)
                if step.scheduled.after is not None:
                    host_problems = [problem.text for problem in _list_problems_of_hosts(step.scheduled.after.answer)] or host_problems
            else:
                own_steps.append(step)
                if host_tasks and _must_wait_for(host_tasks[-1], step, phase):
                    host_tasks[-1] = host_tasks[-1]._replace(hosts=upgrade._replace(is_awaited=True))
                    waits_for = host_release
        if own_steps:
            has_host_steps = len(own_steps) < len(steps)
            own_phase = phase if has_host_steps else _with_own_date(phase, advice)
            own_tasks.append(_make_task(own_phase, own_steps, advice, own_problems)._replace(waits_for=waits_for))
    return tuple(sorted((*host_tasks, *_join_urgent(own_tasks)), key=lambda task: due_order(task.due)))


def _must_wait_for(host_task: Task, step: _Step, phase: Phase) -> bool:
    """Whether a guest's step waits for its hosts: it is a new operating system or a validation, and the hosts are due now or with it."""
    are_hosts_due = isinstance(host_task.due, Now) or last_day(host_task.due) == last_day(phase.due)
    return are_hosts_due and step.scheduled.step.field in (OS_RELEASE, VALIDATION)


def _with_own_date(phase: Phase, advice: Advice) -> Phase:
    """Return a guest's phase with its own end of support as due date, if it was due earlier only because the hosts' last release ends.

    The plan has a guest leave Windows Server 2019 by 12 August 2028, when vSphere 9.1 ends. Its own date is 9 January 2029.
    """
    if isinstance(phase.due, BroughtForward) and is_end_of_hosts(phase.due.day, advice.last):
        return phase._replace(due=phase.due.own)
    return phase


def is_end_of_hosts(day: str, answer: Answer) -> bool:
    """Return whether the hosts' release ends on a day, and nothing else."""
    fields = {end.field for end in answer.outlook.deadlines if end.day == day}
    return bool(fields) and fields <= host_fields()


def _list_problems_of_hosts(answer: Answer) -> list[Problem]:
    return [problem for problem in answer.findings if not host_fields().isdisjoint(problem.fields)]


def _name_release(field: str, facts: KnownValues) -> str:
    return name_major_release(field, facts) or name_of(field, facts[field])


def _name_reached_release(scheduled: ScheduledStep) -> str:
    return _name_release(scheduled.step.field, scheduled.facts) if scheduled.step.field in scheduled.facts else scheduled.release_name or ""


def _list_phases(advice: Advice, plan_summary: PlanSummary) -> Iterator[tuple[Phase, list[_Step]]]:
    for phase, summary in zip(advice.work, plan_summary.phases or plan_summary.meanwhile, strict=False):
        first, *others = summary.steps
        if phase.finishes:
            # The phase finishes an upgrade that some nodes already have. A fleet's report has no heading for a phase in which
            # to say so, and therefore the first step does.
            leftover_note = describe_finishing(phase.finishes, advice.start)
            first = first._replace(title=f"{leftover_note}. {first.title}", heading=f"{leftover_note}. {first.heading}")
        yield phase, list(map(_Step, phase.steps, (first, *others), strict=False))


def _make_task(phase: Phase, steps: Sequence[_Step], advice: Advice, problems: Sequence[str]) -> Task:
    """Return some steps of a phase as a task. The `problems` are its reasons if it is due now."""
    if isinstance(phase.due, Now):
        # Work that is due now although nothing is wrong has only the reasons of its steps.
        reasons = problems or [step.summary.reason for step in steps if step.summary.reason]
    else:
        when = f" on {day_in_words(phase.due.own.day)}" if isinstance(phase.due, BroughtForward) else ""
        reasons = [f"{capitalised(phase.due.because)}{when}."]
    lagging_nodes = phase.finishes.behind if phase.finishes else ()
    checks: tuple[str, ...] = (_CHECK_HOST,) if _needs_host_check(steps, advice.start) else ()
    if any(step.scheduled.program and step.scheduled.program.has_only_dates for step in steps):
        checks += (_CHECK_PROGRAMS,)
    hours = sum(_count_hours(step.scheduled, advice) for step in steps)
    return Task(
        due=phase.due,
        why=tuple(dict.fromkeys(map(printable, reasons))),
        steps=tuple(step.summary for step in steps),
        fixes_problem=isinstance(phase.due, Now) and bool(problems),
        lagging_nodes=lagging_nodes,
        checks=checks,
        hours=hours,
        moves=tuple(move for step in steps for move in _list_moves(step.scheduled, advice) if move.product != move.target),
    )


def _list_moves(scheduled: ScheduledStep, advice: Advice) -> Iterator[ReleaseMove]:
    """Yield the release that each node has before a step and after it. For an update within a release, both are the same."""
    field = scheduled.step.field
    if change := scheduled.program:
        present = [program for program in advice.start.programs if program.presence is not Presence.MENTIONED]
        nodes = {change.old.node, *(program.node for program in present if program.full_name in change.other_names)}
        for node in sorted(nodes):
            yield ReleaseMove(printable(change.old.full_name), printable(change.new.full_name), node=node or None)
    elif field in _RELEASE_FIELDS:
        steps_before = takewhile(lambda step: step is not scheduled, advice.steps)
        earlier = [step for step in steps_before if step.step.field == field and not step.program]
        for name, facts in zip_longest((node.name for node in advice.start.nodes), advice.start.member_views()):
            if scheduled.nodes and name not in scheduled.nodes:
                continue
            releases = [_name_release(field, facts) if field in facts else _UNKNOWN_RELEASE]
            releases += [_name_reached_release(step) for step in earlier if not step.nodes or name in step.nodes]
            yield ReleaseMove(printable(releases[-1]), printable(_name_reached_release(scheduled)), node=name)


def _count_hours(scheduled: ScheduledStep, advice: Advice) -> int:
    # The plan for a single machine includes a hypothetical extra node, which adds no work.
    if not scheduled.per_node or advice.is_single_machine:
        return scheduled.price.effort
    return scheduled.price.effort * (len(scheduled.nodes) or len(advice.start.nodes))


def _join_urgent(tasks: Sequence[Task]) -> tuple[Task, ...]:
    """Make one task of all that is due now, so that its steps stay in order and the system counts once."""
    urgent = [task for task in tasks if isinstance(task.due, Now)]
    if len(urgent) < 2:
        return tuple(tasks)
    joined_task = urgent[0]._replace(
        steps=tuple(step for task in urgent for step in task.steps),
        hours=sum(task.hours for task in urgent),
        checks=tuple(dict.fromkeys(check for task in urgent for check in task.checks)),
        waits_for=next((task.waits_for for task in reversed(urgent) if task.waits_for), None),
        moves=tuple(move for task in urgent for move in task.moves),
    )
    return (joined_task, *(task for task in tasks if not isinstance(task.due, Now)))


def _needs_host_check(steps: Sequence[_Step], start: Deployment) -> bool:
    """Whether a guest gets a new operating system while the release of its host is not known."""
    guests = {node.name for node in start.nodes if _has_unknown_host(node.values)}
    upgrades = [step.scheduled.step for step in steps if step.scheduled.step.field == OS_RELEASE]
    # A step that names no nodes (`items`) is for all of them.
    return any(guests.intersection(step.items or guests) for step in upgrades)


def _has_unknown_host(node: Mapping[str, object]) -> bool:
    # A hypervisor, such as "Hyper-V" without a release, makes a node a guest unless it is said to be physical.
    is_guest = node.get(VIRTUAL) is True or (isinstance(node.get(HYPERVISOR), str) and VIRTUAL not in node)
    return is_guest and HYPERVISOR_VERSION not in node and not isinstance(node.get(CLOUD), str)
