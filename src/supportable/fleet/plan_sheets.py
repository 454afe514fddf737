"""Adds the upgrade plans to the workbook that `fleet plan` writes.

Each system's row gets a deadline, a checklist, and steps such as "Now: ..." or "Only its hosts must change: ...".
The hosts below guests (virtual machines) are shared, so their upgrades go on a sheet of their own.

A plan has three lists of tasks. In `tasks`, the steps on the hosts and on the guest are mixed. `work` has them as separate tasks, and
`own_work` is `work` without the hosts. For a system that is no guest, the last two are the same.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from supportable.answer.groups import URGENT, Group
from supportable.facts.field_names import NODES
from supportable.fleet.configuration_plans import NOT_SEARCHED, NOTHING_TO_DO, ConfigurationPlan
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.output.workbook import HOSTS_SHEET, HostsRow, SheetRow, Sheets
from supportable.fleet.plan_schedule import Job
from supportable.fleet.plan_tasks import Task
from supportable.fleet.reports.headline import describe_waiting
from supportable.fleet.reports.plan_words import own_name, why
from supportable.fleet.sheet_rows import list_fixes
from supportable.pages.words import day_in_words, joined
from supportable.plan.output.short_steps import shorten_steps
from supportable.plan.output.step_summary import StepSummary
from supportable.plan.output.words import named

_SEE_HOSTS = f"see the sheet {HOSTS_SHEET}"


def add_plans(sheets: Sheets, answering: AnswerCollector, tables: Iterable[Any], plans: Sequence[ConfigurationPlan], today: str) -> None:
    """Give each row of `sheets.systems` its steps, and the day on which the first is due.

    `answering` and the Arrow `tables` have the same systems in the same order. For each, the one has the index of its answer, and
    the other the index of its plan in `plans` (`None` if no rule covers it) and the names of its nodes.
    """
    answer_numbers = [number for _, _, number in answering.list_systems()]
    plan_numbers: list[int | None] = []
    node_names: list[Sequence[str]] = []
    for table in tables:
        for record in table.to_pylist():
            plan_numbers.append(record["configuration"])
            node_names.append(record.get(f"names|{NODES}") or ())

    # An urgent system without steps gets fixes that name the releases to move to.
    without_steps = set()
    for answer_number, plan_number in zip(answer_numbers, plan_numbers, strict=True):
        if plan_number is None or _lacks_steps(plans[plan_number]):
            without_steps.add(answer_number)
    urgent = [number for number in sorted(without_steps) if answering.answers()[number].group in URGENT]
    fixes = {number: list_fixes(answer) for number, answer in answering.name_releases(urgent).items()}

    checklists = [list(_list_instructions(plan)) for plan in plans]
    for place, (answer_number, plan_number) in enumerate(zip(answer_numbers, plan_numbers, strict=True)):
        system = sheets.systems[place]
        deadline = today if system.row.group is Group.ACT_NOW else system.deadline
        system = system._replace(fixes=fixes.get(answer_number, system.fixes), deadline=deadline)
        if plan_number is not None:
            system = _add_plan(system, plans[plan_number], node_names[place], today, checklists[plan_number])
        sheets.systems[place] = system


def _lacks_steps(plan: ConfigurationPlan) -> bool:
    """Whether planning gave no steps. Plans that were skipped to save time do not count, because naming releases is slow too."""
    return not plan.tasks and plan.outcome != NOT_SEARCHED


def _add_plan(system: SheetRow, plan: ConfigurationPlan, nodes: Sequence[str], today: str, checklist: Sequence[str]) -> SheetRow:
    """Return a system's row with its steps, or with the reason why it has none."""
    # An early end of the hosts is on their sheet.
    early_ends = [] if plan.hosts_end_early else _describe_early_ends(plan.short)
    if plan.tasks:
        deadline_task = _choose_task_for_deadline(system, plan)
        on_hosts = _point_to_hosts(plan, are_hosts_first=deadline_task not in plan.own_work)
        fixes = [*on_hosts, *_describe_tasks(plan.own_work, nodes), *early_ends]
        return system._replace(deadline=deadline_task.by or today, fixes=fixes, checklist=checklist)
    if plan.outcome == NOTHING_TO_DO:
        return system._replace(deadline="", fixes=system.fixes or ["No change is needed."])
    # A plan asks about the cluster, which a single machine does not have.
    questions = () if system.row.has_only_dates else plan.asks
    return system._replace(fixes=["No steps were planned.", *plan.obstacles, *system.fixes, *questions, *early_ends])


def _choose_task_for_deadline(system: SheetRow, plan: ConfigurationPlan) -> Task:
    """Return the system's own first task. That of its hosts counts only if it has none, or if it is urgent and the dates differ.

    A guest on Windows Server 2019 and vSphere 8.0 is Fine, and gets the end of Windows, although its hosts are due earlier.
    One on Windows Server 2016 and vSphere 7.0 is "Act now" because of its hosts, so it is due today.
    """
    earliest = plan.tasks[0]
    if not plan.own_work:
        return earliest
    own = plan.own_work[0]
    if system.row.group in URGENT and own.by != earliest.by:
        return earliest
    return own


def _describe_early_ends(ends: Iterable[str]) -> list[str]:
    return [f"Support still ends early. {text}" for text in ends]


def _point_to_hosts(plan: ConfigurationPlan, *, are_hosts_first: bool) -> list[str]:
    """Return a guest's line on its hosts, if their upgrade is all that is due first, and no step of its own waits for it."""
    if not plan.own_work:
        return [f"Only its hosts must change: {_SEE_HOSTS}."]
    if any(task.waits_for for task in plan.own_work):
        return []  # That task names the hosts itself.
    are_hosts_due_now = plan.work[0].by is None and plan.work[0] not in plan.own_work
    if are_hosts_first or are_hosts_due_now:
        return [f"{_say_when(plan.work[0].by)} Its hosts must change: {_SEE_HOSTS}."]
    return []


def _say_when(day: str | None) -> str:
    return f"By {day_in_words(day)}:" if day else "Now:"


def _describe_tasks(tasks: Iterable[Task], nodes: Sequence[str]) -> Iterator[str]:
    for task in tasks:
        when = _say_when(task.by)
        first, *others = (f"{step.title}." for step in task.steps)
        # Extended support must be arranged at once, whenever the rest of the task is due.
        if task.begins_with_extension:
            yield f"Now: {first}"
            first, *others = others
        waiting = [f"Wait until its hosts have {task.waits_for} ({_SEE_HOSTS})."] if task.waits_for else []
        yield " ".join([when, *waiting, *task.checks, first])
        if behind := named(own_name(node, nodes) for node in task.behind):
            yield f"Nodes that are behind: {joined(behind)}."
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


def list_hosts_rows(jobs: Iterable[Job], today: str) -> Iterator[HostsRow]:
    """Yield a row for each upgrade of hosts that have guests."""
    for job in jobs:
        if job.hosts is None or not job.hosts.guests:
            continue
        fixes = [*(f"{_say_when(job.by)} {title}." for title in job.steps), *describe_waiting(job.hosts), *_describe_early_ends(job.short)]
        checklist = [line for step in job.checklists for line in (step.introduction, *step.label_lines())]
        yield HostsRow(job.hosts.release, job.hosts.guests, why(job), job.by or today, fixes, job.hosts.host_keys, checklist)
