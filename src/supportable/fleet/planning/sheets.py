"""Adds the upgrade plans to the workbook that `fleet plan` writes.

Each system's row gets a deadline, a checklist, and steps such as "Now: ..." or "Only its hosts must change: ...".
The hosts below guests (virtual machines) are shared, so their upgrades go on a sheet of their own.

A plan has three lists of tasks. In `tasks`, the steps on the hosts and on the guest are mixed. `work` has them as separate tasks, and
`own_work` is `work` without the hosts. For a system that is no guest, the last two are the same.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.groups import URGENT, Group
from supportable.fleet.answered import SharedHostUpgrade
from supportable.fleet.output.workbook import Sheets
from supportable.fleet.planning.budget import make_budget
from supportable.fleet.planning.configuration_plans import ConfigurationPlan, Outcome
from supportable.fleet.planning.schedule import Job
from supportable.fleet.planning.tasks import Task, last_day
from supportable.fleet.reports.headline import describe_waiting
from supportable.fleet.reports.plan_words import describe_lagging_nodes, describe_reasons
from supportable.fleet.workbooks.columns import CHECKLIST, Column, DateCell, Sheet
from supportable.fleet.workbooks.sheet_rows import SheetRow
from supportable.formatting.words import day_in_words
from supportable.plan.output.short_steps import shorten_steps
from supportable.plan.schedule.due import Due, Now, due_day

_HOSTS_SHEET = "Hosts"
_SEE_HOSTS = f"see the sheet {_HOSTS_SHEET}"


class PlannedSystem(NamedTuple):
    """The plan of a system, `None` if no rule covers it. A plan knows nodes by their position, and `nodes` are their names."""

    plan: ConfigurationPlan | None
    nodes: Sequence[str] = ()

    @property
    def lacks_steps(self) -> bool:
        """Whether planning gave no steps. A plan that was skipped to save time does not count."""
        return self.plan is None or (not self.plan.tasks and self.plan.outcome is not Outcome.NOT_SEARCHED)


class _HostsRow(NamedTuple):
    job: Job
    hosts: SharedHostUpgrade


def add_plans(sheets: Sheets, planned: Sequence[PlannedSystem], jobs: Iterable[Job], today: str) -> None:
    """Give each system of filled sheets its steps and the day on which the first is due, and add the hosts and the budget."""
    checklists: dict[int, list[str]] = {}
    for index, (row, planned_system) in enumerate(zip(sheets.systems, planned, strict=True)):
        plan = planned_system.plan
        if row.brief.group is Group.ACT_NOW:
            row = row._replace(deadline=today)
        if plan is not None:
            if id(plan) not in checklists:  # Many systems share a plan.
                checklists[id(plan)] = list(_list_instructions(plan))
            fixes = _list_fixes(row, plan, planned_system.nodes)
            row = row._replace(deadline=_choose_deadline(row, plan, today), fixes=fixes, checklist=checklists[id(plan)])
        sheets.systems[index] = row
    if hosts := [_HostsRow(job, job.hosts) for job in jobs if job.hosts and job.hosts.guests]:
        sheets.of_plan.append(Sheet(_HOSTS_SHEET, _list_hosts_columns(today), hosts))
    sheets.of_plan += make_budget([row.system for row in sheets.systems], planned, today)


def _list_hosts_columns(today: str) -> list[Column[_HostsRow]]:
    return [
        Column("Release", 22, lambda row: row.hosts.release),
        Column("Guests", 10, lambda row: row.hosts.guests),
        Column("Cause", 45, lambda row: describe_reasons(row.job)),
        Column("Deadline", 13, lambda row: DateCell(due_day(row.job.due, today=today))),
        Column("Fix", 60, _list_steps_on_hosts),
        Column("Hosts", 24, lambda row: ", ".join(row.hosts.host_keys)),
        Column(CHECKLIST, 130, lambda row: [line for step in row.job.checklists for line in (step.introduction, *step.label_lines())]),
    ]


def _choose_deadline(row: SheetRow, plan: ConfigurationPlan, today: str) -> str | None:
    """Return the deadline of a system with a plan. The `row` still has that of `fleet check`."""
    if not plan.tasks:
        return None if plan.outcome is Outcome.NOTHING_TO_DO else row.deadline
    planned_day = due_day(_choose_task_for_deadline(row, plan).due, today=today)
    if _stays_urgent(row, plan):
        return min(planned_day, row.deadline or today)
    return planned_day


def _stays_urgent(row: SheetRow, plan: ConfigurationPlan) -> bool:
    """Whether an urgent problem remains after the steps. Those may be years away, and be about another product."""
    return plan.outcome is Outcome.NO_WAY and row.brief.group in URGENT


def _list_fixes(row: SheetRow, plan: ConfigurationPlan, nodes: Sequence[str]) -> Sequence[str]:
    """Return the steps of a system, or the reason why it has none. The `row` still has the fixes of `fleet check`."""
    early_ends = [] if plan.early_ends_of_hosts else _describe_early_ends(plan.early_ends)
    if plan.tasks:
        steps = [*_refer_to_hosts_sheet(row, plan), *_describe_tasks(plan.own_work, nodes), *early_ends]
        if _stays_urgent(row, plan):
            return [*steps, "No steps were planned for the rest.", *(plan.obstacles or row.fixes)]
        return steps
    if plan.outcome is Outcome.NOTHING_TO_DO:
        return row.fixes or ["No change is needed."]
    # A plan asks about the cluster, which a single machine does not have.
    questions = () if row.brief.has_only_dates else plan.questions
    return ["No steps were planned.", *plan.obstacles, *row.fixes, *questions, *early_ends]


def _choose_task_for_deadline(row: SheetRow, plan: ConfigurationPlan) -> Task:
    """Return the system's own first task. That of its hosts counts only if it has none, or if it is urgent and the dates differ.

    A guest on Windows Server 2019 and vSphere 8.0 is Fine, and gets the end of Windows, although its hosts are due earlier.
    One on Windows Server 2016 and vSphere 7.0 is "Act now" because of its hosts, so it is due today.
    """
    earliest_task = plan.tasks[0]
    if not plan.own_work:
        return earliest_task
    own_task = plan.own_work[0]
    if row.brief.group in URGENT and last_day(own_task.due) != last_day(earliest_task.due):
        return earliest_task
    return own_task


def _describe_early_ends(ends: Iterable[str]) -> list[str]:
    return [f"Support still ends early. {text}" for text in ends]


def _refer_to_hosts_sheet(row: SheetRow, plan: ConfigurationPlan) -> list[str]:
    """Return a line that refers a guest to the sheet of hosts, if their upgrade is due first and no step of its own says so."""
    if not plan.own_work:
        return [f"Only its hosts must change: {_SEE_HOSTS}."]
    if any(task.waits_for for task in plan.own_work):
        return []  # That task names the hosts itself.
    do_hosts_set_deadline = _choose_task_for_deadline(row, plan) not in plan.own_work
    are_hosts_due_now = isinstance(plan.work[0].due, Now) and plan.work[0] not in plan.own_work
    if do_hosts_set_deadline or are_hosts_due_now:
        return [f"{_describe_due_day(plan.work[0].due)} Its hosts must change: {_SEE_HOSTS}."]
    return []


def _describe_due_day(due: Due) -> str:
    return "Now:" if isinstance(due, Now) else f"By {day_in_words(due.day)}:"


def _describe_tasks(tasks: Iterable[Task], nodes: Sequence[str]) -> Iterator[str]:
    for task in tasks:
        when = _describe_due_day(task.due)
        first, *others = (f"{title}." for title in task.titles)
        # Extended support must be arranged at once, whenever the rest of the task is due.
        if task.begins_with_extension:
            yield f"Now: {first}"
            first, *others = others
        waiting = [f"Wait until its hosts have {task.waits_for} ({_SEE_HOSTS})."] if task.waits_for else []
        yield " ".join([when, *waiting, first])
        yield from describe_lagging_nodes(task, nodes)
        yield from (f"{when} {title}" for title in others)
        yield from task.checks


def _list_instructions(plan: ConfigurationPlan) -> Iterator[str]:
    """Yield the checklist for a system's own steps, with one instruction on a line."""
    steps = [step for task in plan.own_work for step in task.steps if step.is_spelled_out]
    numbered = (step._replace(label=str(number)) for number, step in enumerate(steps, 1))
    for step in shorten_steps(numbered):
        yield f"{step.label}. {step.introduction}"
        yield from step._replace(after=None).label_lines()


def _list_steps_on_hosts(row: _HostsRow) -> list[str]:
    steps = [f"{_describe_due_day(row.job.due)} {title}." for title in row.job.steps]
    return [*steps, *describe_waiting(row.hosts), *_describe_early_ends(row.job.early_ends)]
