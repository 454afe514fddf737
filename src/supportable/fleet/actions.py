"""Turns the answers of a fleet into a ranked to-do list. Each action says what to do, on how many systems, and by when.

Systems with the same facts form a *configuration*, and share one *answer*: what `check` says of them, with the problems and
a `Group` of urgency, such as "Act now". A configuration's task is the first of its upgrade plan, or else the fix of its worst problem.
Equal tasks make one action: "upgrade the hosts" is listed once, however many virtual machines (guests) run on them.

Plans are expensive, so only the most common configurations get one. `_urgency_sort_key` defines the order of the actions.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from typing import TYPE_CHECKING, NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.groups import URGENT, Group, is_soon
from supportable.answer.output.next_step_words import describe_due, describe_urgent_extensions
from supportable.answer.problem import Problem
from supportable.facts.dates import add_days
from supportable.facts.deployment import Deployment
from supportable.fleet.answered import Action, Actions, HostUpgrade, rank_counts, share_hosts
from supportable.fleet.answers_counted import DeploymentGroup, Usage, merge_groups
from supportable.fleet.engines.answers import AnswerCollector
from supportable.policy.question import PolicyQuery
from supportable.report.row_causes import find_causes, worst_finding
from supportable.report.system_rows import make_row

if TYPE_CHECKING:
    from supportable.fleet.planning.tasks import Task
    from supportable.plan.make import Planning

DAYS_AHEAD = 365
NEAR_DAYS = 30
"""What is due within this time leads, because it can still be prevented."""
COVERED_MIN = 0.9
"""The share of a group's deployments needing work that plans must cover."""


class FirstTask(NamedTuple):
    """The first task for one deployment or its hosts, with its due date (`None`: now) and reason.

    It comes from a plan, or is a *plain fix*: the sentence that `check` gives, which has no `hours`. For the last fields, see `Task`.
    """

    steps: tuple[str, ...]
    by: str | None
    why: str
    hours: int | None
    checks: tuple[str, ...] = ()
    group: Group = Group.ACT_NOW
    hosts: HostUpgrade | None = None
    waits_for: str | None = None
    begins_with_extension: bool = False


class _ConfigurationTask(NamedTuple):
    """A task, with the answer and the systems of one configuration that needs it."""

    task: FirstTask
    answer: Answer
    usage: Usage


Planner = Callable[[int, Answer], Sequence[FirstTask]]
"""Returns the first task for a configuration and that for its hosts, given its index among the answers and its answer."""

_Configurations = Sequence[tuple[Answer, DeploymentGroup]]
"""The answer and the systems of each configuration. Other code refers to a configuration by its index here."""


def rank_actions(
    configurations: _Configurations,
    until: str,
    planner: Planner,
    plans_max: int,
    split_by_use: Callable[[int], Sequence[Usage]] | None = None,
) -> Actions:
    """Return the actions for current problems and for support that ends by `until`, calling `planner` at most `plans_max` times.

    `split_by_use` separates a configuration's retired systems, which get actions of their own, from those in use.
    Without it, each system counts as one machine in use.
    """
    system_counts = _count_systems_needing_work(configurations, until)
    with_plan = _choose_to_plan(system_counts, configurations, plans_max)
    short_fixes = _shorten_fixes([configurations[index][0] for index in system_counts])

    work_by_action: dict[object, list[_ConfigurationTask]] = {}
    without_action = 0
    for index, count in system_counts.items():
        answer, systems = configurations[index]
        planned_tasks = planner(index, answer) if index in with_plan else ()
        tasks = [task for task in planned_tasks if task.by is None or task.by <= until]
        # No plan was made, it has no steps, or none of them is due by `until`.
        if not tasks:
            tasks = list(_make_task_without_plan(answer, short_fixes))
        if not tasks:
            without_action += count
        usages = split_by_use(index) if split_by_use else [Usage(systems, machines=count)]
        for task in tasks:
            action_key = _identify_action(task, answer)
            for usage in usages:
                work_by_action.setdefault((action_key, usage.is_retired), []).append(_ConfigurationTask(task, answer, usage))

    actions = sorted(map(_merge_into_action, work_by_action.values()), key=_urgency_sort_key)
    systems_needing_work = sum(system_counts.values())
    unplanned = systems_needing_work - sum(system_counts[index] for index in with_plan)
    return Actions(ranked=tuple(actions), needing=systems_needing_work, unplanned=unplanned, until=until, without_action=without_action)


def _count_systems_needing_work(configurations: _Configurations, until: str) -> dict[int, int]:
    """Return the number of systems of each configuration that has a problem, or whose support ends by `until`."""
    counts = {}
    for index, (answer, systems) in enumerate(configurations):
        if answer.findings or (answer.until and answer.until <= until):
            counts[index] = systems.labels.total()
    return counts


def _identify_action(task: FirstTask, answer: Answer) -> object:
    """Return a key that is equal for the tasks that are listed as one action."""
    if task.hosts:
        # Hosts on vSphere 7.0 are upgraded once, however urgent each of their guests is.
        return task.steps, task.hosts.release
    # A general fix such as "upgrade to a supported release" is a separate action for each vendor.
    is_plain_fix = task.hours is None
    worst = worst_finding(answer) if is_plain_fix else None
    vendor = worst.issuer if worst else ""
    return task.steps, task.group, vendor


def _choose_to_plan(system_counts: Mapping[int, int], configurations: _Configurations, plans_max: int) -> set[int]:
    """Return the configurations that get a plan: the most common ones of each group, beginning with the most urgent group."""
    chosen_indices: set[int] = set()
    for group in Group:
        group_indices = [index for index in system_counts if configurations[index][0].group is group]
        group_indices.sort(key=lambda index: -system_counts[index])
        most_common = group_indices[: plans_max - len(chosen_indices)]
        covered_systems = sum(system_counts[index] for index in most_common)
        all_systems = sum(system_counts[index] for index in group_indices)
        if covered_systems < COVERED_MIN * all_systems:
            # Less urgent groups get no plans either: their upgrades of hosts would miss the guests of this group.
            break
        chosen_indices.update(most_common)
    return chosen_indices


def _shorten_fixes(answers: Sequence[Answer]) -> dict[tuple[str, str], str]:
    """Map each vendor and fix to the shortest fix of that vendor with which it begins, so that an added remark makes no second action."""
    fixes_by_vendor: dict[str, set[str]] = {}
    for worst in map(worst_finding, answers):
        if worst is not None and (fix := _recommended_fix(worst)):
            fixes_by_vendor.setdefault(worst.issuer, set()).add(fix)
    short_fixes = {}
    for vendor, fixes in fixes_by_vendor.items():
        for full_fix in fixes:
            # Of several beginnings of one text, the shortest sorts first.
            short_fixes[vendor, full_fix] = min(other for other in fixes if full_fix.startswith(other))
    return short_fixes


def _recommended_fix(problem: Problem) -> str | None:
    """Return the fix of a problem without its alternative (the second route), which only a system's own answer shows."""
    return problem.with_second_route("").fix


def _make_task_without_plan(answer: Answer, short_fixes: Mapping[tuple[str, str], str]) -> Iterator[FirstTask]:
    """Yield at most one task: the fix of the worst problem, or else the upgrade that is due before support ends."""
    # Where time is short, this is a sentence such as "Arrange Extended Security Updates ...".
    purchase = describe_urgent_extensions(answer)
    purchase_steps = (purchase,) if purchase else ()
    if worst := worst_finding(answer):
        if fix := _recommended_fix(worst):
            steps = (*purchase_steps, short_fixes[worst.issuer, fix])
            yield FirstTask(steps, by=None, why=worst.text, hours=None, begins_with_extension=bool(purchase))
    elif due_upgrades := describe_due(answer):
        steps = (*purchase_steps, due_upgrades[0])
        yield FirstTask(steps, by=answer.until, why=f"{make_row(answer).cause}.", hours=None, group=answer.group)


def _urgency_sort_key(action: Action) -> tuple[object, ...]:
    """Return the sort key: systems in use before retired ones, what is due within a month first, then by group, machines and date."""
    # What is due now comes first. Within that, a problem without a date follows those that began on a known day.
    date = (not action.now, not action.day, action.day)
    return action.is_retired, not action.near_end, list(Group).index(action.group), -action.machines, date, action.steps


def _find_near_end(work: _ConfigurationTask) -> str:
    """Return the day within `NEAR_DAYS` before which a task or its purchase is due; empty if there is none."""
    task, answer = work.task, work.answer
    if task.group not in URGENT:
        return ""
    if task.by is not None:
        days = [task.by]
    elif task.begins_with_extension or task.group is Group.ENDS_SOON:
        # The task has no date, because time is so short that it must begin today. Take the end of support that causes this:
        # that of the hosts for work on them, and otherwise the system's own.
        is_for_hosts = _is_on_hosts_of_guest(task)
        days = [end.day for end in find_causes(answer).ends if end.is_of_hosts == is_for_hosts]
    else:
        days = []
    return min((day for day in days if is_soon(day, answer.as_of, NEAR_DAYS)), default="")


def _is_on_hosts_of_guest(task: FirstTask) -> bool:
    return task.hosts is not None and task.hosts.is_guest


def _merge_into_action(works: Sequence[_ConfigurationTask]) -> Action:
    tasks = [work.task for work in works]
    reasons, awaited_releases = Counter[str](), Counter[str]()
    due_now = hours = 0
    checks: list[str] = []
    on_hosts = []
    for task, _, usage in works:
        count = usage.systems.labels.total()
        reasons[task.why] += count
        hours += (task.hours or 0) * count
        checks += task.checks
        if task.by is None:
            due_now += count
        if task.waits_for:
            awaited_releases[task.waits_for] += count
        if task.hosts:
            on_hosts.append((task.hosts, count, usage.systems.keys))

    keys, labels = merge_groups([work.usage.systems for work in works])
    hosts = share_hosts(on_hosts)
    # The owners of guests do not upgrade the hosts.
    _, owners = merge_groups([work.usage.systems for work in works if not _is_on_hosts_of_guest(work.task)])
    named_owners = {name: count for name, count in owners.items() if name is not None}
    due_days = [task.by for task in tasks if task.by]
    days_of_reasons = [work.task.by or make_row(work.answer).day for work in works]
    most_urgent_group = min((task.group for task in tasks), key=list(Group).index)
    machines = sum(work.usage.machines for work in works)
    return Action(
        steps=tasks[0].steps,
        checks=tuple(dict.fromkeys(checks)),
        deployments=labels.total(),
        now=due_now,
        by=min(due_days, default=None),
        why=rank_counts(reasons)[:1] if hosts else rank_counts(reasons),
        groups=rank_counts(named_owners),
        hours=None if tasks[0].hours is None else hours,
        group=most_urgent_group,
        keys=tuple(keys),
        hosts=hosts,
        waiting=rank_counts(awaited_releases),
        machines=machines,
        day=min(filter(None, days_of_reasons), default=""),
        near_end=min(filter(None, map(_find_near_end, works)), default=""),
        is_retired=works[0].usage.is_retired,
    )


def fleet_actions(
    collector: AnswerCollector, question: PolicyQuery, topics: Sequence[str], plans_max: int, on_progress: Callable[[str], None]
) -> Actions:
    """Return the actions for the next twelve months, with the plans of `fleet plan`."""

    @cache
    def planning() -> Planning:
        from supportable.plan.make import Planning
        from supportable.plan.stages.request import Request

        on_progress("planning the top actions")
        return Planning(Request(reasons=False), question, topics=topics)

    def planner(configuration_index: int, answer: Answer) -> list[FirstTask]:
        with_waivers = planning().with_waivers(collector.list_waivers(configuration_index))
        return _list_first_tasks(with_waivers, collector.example(configuration_index), answer)

    return rank_actions(collector.list_configurations(), add_days(question.as_of, DAYS_AHEAD), planner, plans_max, collector.split_by_use)


def _list_first_tasks(planning: Planning, deployment: Deployment, answer: Answer) -> list[FirstTask]:
    """Return the system's own first task, and those for its hosts."""
    from supportable.fleet.engines.configurations import number_items
    from supportable.fleet.planning.configuration_plans import plan_configuration

    orders = {name: range(len(listing.items)) for name, listing in deployment.listings.items()}
    work = plan_configuration(planning, number_items(deployment, orders), answer).work
    own_tasks = [task for task in work if task.hosts is None]
    on_hosts = [task for task in work if task.hosts]
    return [_describe_task(task, answer) for task in own_tasks[:1] + on_hosts]


def _describe_task(task: Task, answer: Answer) -> FirstTask:
    from supportable.fleet.planning.tasks import last_day

    worst, by = worst_finding(answer), last_day(task.due)
    # An action shows one reason for each system: its worst problem if the task fixes that, and otherwise the task's first.
    if worst is not None and worst.text in task.why:
        reason = worst.text
    else:
        reason = task.why[0] if task.why else ""
    return FirstTask(
        steps=tuple(dict.fromkeys(task.titles)),
        by=by,
        why=reason,
        hours=task.hours,
        checks=task.checks,
        waits_for=task.waits_for,
        group=_choose_group(task, by, answer),
        hosts=task.hosts,
        begins_with_extension=task.begins_with_extension,
    )


def _choose_group(task: Task, by: str | None, answer: Answer) -> Group:
    """Return how urgent a task is. A system may be "Act now" for another reason, and this task still have years to go."""
    if answer.group not in URGENT:
        # The system is Fine or Unknown. The upgrade of its hosts is the same routine action in both cases.
        return Group.FINE if task.hosts else answer.group
    if task.fixes_problem:
        return answer.group
    is_due_now_for_near_end = by is None and answer.group is Group.ENDS_SOON
    return Group.ENDS_SOON if is_soon(by, answer.as_of) or is_due_now_for_near_end else Group.FINE
