"""Adds the upgrade plans to the workbook that `fleet plan` writes.

Each system's row gets a deadline, a checklist, and steps such as "Now: ..." or "Only its hosts must change: ...".
The hosts below guests (virtual machines) are shared, so their upgrades go on a sheet of their own.

A plan has three lists of tasks. In `tasks`, the steps on the hosts and on the guest are mixed. `work` has them as separate tasks, and
`own_work` is `work` without the hosts. For a system that is no guest, the last two are the same.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.groups import URGENT, Group
from supportable.fleet.output.workbook import HOSTS_SHEET, HostsRow, SheetRow, Sheets
from supportable.fleet.planning.budget import list_budget
from supportable.fleet.planning.configuration_plans import NOT_SEARCHED, NOTHING_TO_DO, ConfigurationPlan
from supportable.fleet.planning.schedule import Job
from supportable.fleet.planning.tasks import Task
from supportable.fleet.reports.headline import describe_waiting
from supportable.fleet.reports.plan_words import describe_reasons, name_item
from supportable.formatting.words import day_in_words, joined
from supportable.plan.output.short_steps import shorten_steps
from supportable.plan.output.step_summary import StepSummary
from supportable.plan.output.words import list_real_names

_SEE_HOSTS = f"see the sheet {HOSTS_SHEET}"


class PlannedSystem(NamedTuple):
    """The plan of a system, `None` if no rule covers it. A plan knows nodes by their position, and `nodes` are their names."""

    plan: ConfigurationPlan | None
    nodes: Sequence[str] = ()

    @property
    def lacks_steps(self) -> bool:
        """Whether planning gave no steps. A plan that was skipped to save time does not count."""
        return self.plan is None or (not self.plan.tasks and self.plan.outcome != NOT_SEARCHED)


def add_plans(sheets: Sheets, planned: Sequence[PlannedSystem], jobs: Iterable[Job], today: str) -> None:
    """Give each system of filled sheets its steps and the day on which the first is due, and add the hosts and the budget."""
    checklists: dict[int, list[str]] = {}
    for index, (plan, nodes) in enumerate(planned):
        system = sheets.systems[index]
        if system.row.group is Group.ACT_NOW:
            system = system._replace(deadline=today)
        if plan is not None:
            if id(plan) not in checklists:
                checklists[id(plan)] = list(_list_instructions(plan))
            system = _add_plan(system, plan, nodes, today, checklists[id(plan)])
        sheets.systems[index] = system
    sheets.hosts = list(_list_hosts_rows(jobs, today))
    sheets.budget = list_budget(zip(sheets.listed, (system.plan for system in planned), strict=True), today)


def _add_plan(system: SheetRow, plan: ConfigurationPlan, nodes: Sequence[str], today: str, checklist: Sequence[str]) -> SheetRow:
    """Return a system's row with its steps, or with the reason why it has none."""
    # An early end of the hosts is on their sheet.
    early_ends = [] if plan.hosts_end_early else _describe_early_ends(plan.early_ends)
    if plan.tasks:
        deadline_task = _choose_task_for_deadline(system, plan)
        on_hosts = _refer_to_hosts_sheet(plan, are_hosts_first=deadline_task not in plan.own_work)
        fixes = [*on_hosts, *_describe_tasks(plan.own_work, nodes), *early_ends]
        if plan.leaves_problem and system.row.group in URGENT:
            # The steps may be years away, and be about another product.
            fixes += ["No steps were planned for the rest.", *(plan.obstacles or system.fixes)]
            deadline = min(deadline_task.by or today, system.deadline or today)
            return system._replace(deadline=deadline, fixes=fixes, checklist=checklist)
        return system._replace(deadline=deadline_task.by or today, fixes=fixes, checklist=checklist)
    if plan.outcome == NOTHING_TO_DO:
        return system._replace(deadline="", fixes=system.fixes or ["No change is needed."])
    # A plan asks about the cluster, which a single machine does not have.
    questions = () if system.row.has_only_dates else plan.questions
    return system._replace(fixes=["No steps were planned.", *plan.obstacles, *system.fixes, *questions, *early_ends])


def _choose_task_for_deadline(system: SheetRow, plan: ConfigurationPlan) -> Task:
    """Return the system's own first task. That of its hosts counts only if it has none, or if it is urgent and the dates differ.

    A guest on Windows Server 2019 and vSphere 8.0 is Fine, and gets the end of Windows, although its hosts are due earlier.
    One on Windows Server 2016 and vSphere 7.0 is "Act now" because of its hosts, so it is due today.
    """
    earliest_task = plan.tasks[0]
    if not plan.own_work:
        return earliest_task
    own_task = plan.own_work[0]
    if system.row.group in URGENT and own_task.by != earliest_task.by:
        return earliest_task
    return own_task


def _describe_early_ends(ends: Iterable[str]) -> list[str]:
    return [f"Support still ends early. {text}" for text in ends]


def _refer_to_hosts_sheet(plan: ConfigurationPlan, *, are_hosts_first: bool) -> list[str]:
    """Return a line that refers a guest to the sheet of hosts, if their upgrade is due first and no step of its own says so."""
    if not plan.own_work:
        return [f"Only its hosts must change: {_SEE_HOSTS}."]
    if any(task.waits_for for task in plan.own_work):
        return []  # That task names the hosts itself.
    are_hosts_due_now = plan.work[0].by is None and plan.work[0] not in plan.own_work
    if are_hosts_first or are_hosts_due_now:
        return [f"{_describe_due_day(plan.work[0].by)} Its hosts must change: {_SEE_HOSTS}."]
    return []


def _describe_due_day(day: str | None) -> str:
    return f"By {day_in_words(day)}:" if day else "Now:"


def _describe_tasks(tasks: Iterable[Task], nodes: Sequence[str]) -> Iterator[str]:
    for task in tasks:
        when = _describe_due_day(task.by)
        first, *others = (f"{step.title}." for step in task.steps)
        # Extended support must be arranged at once, whenever the rest of the task is due.
        if task.begins_with_extension:
            yield f"Now: {first}"
            first, *others = others
        waiting = [f"Wait until its hosts have {task.waits_for} ({_SEE_HOSTS})."] if task.waits_for else []
        yield " ".join([when, *waiting, *task.checks, first])
        if lagging_nodes := list_real_names(name_item(node, nodes) for node in task.lagging_nodes):
            yield f"Nodes that are behind: {joined(lagging_nodes)}."
        yield from (f"{when} {title}" for title in others)


def _list_instructions(plan: ConfigurationPlan) -> Iterator[str]:
    """Yield the checklist for a system's own steps, with one instruction on a line."""
    steps: list[StepSummary] = []
    for task in plan.own_work:
        steps += [step for step in task.steps if step.is_spelled_out]
    numbered = (step._replace(label=str(number)) for number, step in enumerate(steps, 1))
    for step in shorten_steps(numbered):
        yield f"{step.label}. {step.introduction}"
        yield from step._replace(after="").label_lines()


def _list_hosts_rows(jobs: Iterable[Job], today: str) -> Iterator[HostsRow]:
    """Yield a row for each upgrade of hosts that have guests."""
    for job in jobs:
        if job.hosts is None or not job.hosts.guests:
            continue
        steps = [f"{_describe_due_day(job.by)} {title}." for title in job.steps]
        fixes = [*steps, *describe_waiting(job.hosts), *_describe_early_ends(job.early_ends)]
        checklist = [line for step in job.checklists for line in (step.introduction, *step.label_lines())]
        yield HostsRow(job.hosts.release, job.hosts.guests, describe_reasons(job), job.by or today, fixes, job.hosts.host_keys, checklist)
