"""Sorts the rows of an inventory into configurations, plans those, and keeps the rows on disk until each can be written with its plan.

A *configuration* is a group of systems whose facts lead to the same plan. Separately, systems are grouped by their *answer*: what
`check` says of them today. A kept row refers to both by index. `docs/fleets/reports.md` describes the columns of the finished table.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from supportable.answer.answer import Answer
from supportable.answer.groups import Group
from supportable.facts.field_names import NODES
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.engines.configurations import ConfigurationCollector
from supportable.fleet.engines.derived import with_derived
from supportable.fleet.engines.levels import PLAN_SCHEMA, TargetLevelJudge
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.judging import Progress
from supportable.fleet.output.judged_rows import JudgedRows
from supportable.fleet.planning.configuration_plans import PLANNED_OUTCOMES, ConfigurationPlan, Outcome, with_urgent_work
from supportable.fleet.planning.configurations import FactCodes
from supportable.fleet.planning.processes import plan_on_all_cores
from supportable.fleet.planning.schedule import Configuration
from supportable.fleet.planning.sheets import PlannedSystem
from supportable.fleet.reports.plan_words import describe_lagging_nodes, describe_row_changes
from supportable.fleet.support_levels import by_issuer
from supportable.plan.make import Planning
from supportable.plan.schedule.due import Now, due_day
from supportable.plan.search.requirements import RequirementSet

_ANSWER_INDEX = "|kind"
"""The temporary column with the index of a row's answer."""
_ITEM_NAMES = "names|"
"""A shared plan knows nodes and other items only by position. Temporary columns such as `names|nodes` have a system's own names."""


class GroupedRows:
    """Call `read`, and then `plan`. Without a `collector` the rows get no answers, and without a `buffer` they are only counted."""

    def __init__(
        self, planning: Planning, requirements: RequirementSet, collector: AnswerCollector | None, buffer: JudgedRows | None
    ) -> None:
        request, packs = planning.request, by_issuer(planning.selected_packs)
        self._judge = TargetLevelJudge({name: packs[name] for name in requirements.issuers}, request.level, requirements.named_issuers)
        self._planning, self._collector, self._buffer = planning, collector, buffer
        self._answer_index_by_configuration: dict[int, int] = {}
        codes = FactCodes([*planning.whole, requirements.rules.pack], planning.model, (*request.allow, *planning.topics))
        self._grouping = ConfigurationCollector(codes)
        self.standings = Counter[str]()
        """The number of rows with each of the `TARGET_STATUSES`."""

    def read(self, batches: Iterable[Any], on_progress: Progress) -> None:
        """Judge and group the rows, which come as Arrow batches."""
        for batch in batches:
            rows = self._judge.rows(with_derived(batch), self._grouping, observed=batch)
            self.standings.update(rows.column("standing").to_pylist())
            indices = self._collector.take(batch) if self._collector else None
            if indices is not None:
                self._answer_index_by_configuration.update(zip(rows.column("configuration").to_pylist(), indices.tolist(), strict=True))
            if self._buffer:
                column = pyarrow.nulls(rows.num_rows, pyarrow.int64()) if indices is None else pyarrow.array(indices)
                self._buffer.write(0, rows.append_column(_ANSWER_INDEX, column))
            on_progress(self.standings.total())

    def plan(self, limit: int, on_progress: Progress, ready: Mapping[str, ConfigurationPlan]) -> list[Configuration]:
        """Return each configuration with its plan, which may be `ready` under a system's key. The `limit` leaves out the rarest."""

        def find_answer(number: int) -> Answer | None:
            answers = self._collector.answers(on_progress) if self._collector else []
            return answers[self._answer_index_by_configuration[number]] if answers else None

        found = self._grouping
        numbers = range(len(found.counts))
        most_common = sorted(numbers, key=lambda number: (-found.counts[number], found.keys[number]))[:limit]
        plans = {number: ready[found.keys[number][0]] for number in most_common if found.keys[number][0] in ready}
        deployments = {number: found.deployments[number] for number in most_common if number not in plans}
        plans |= plan_on_all_cores(self._planning, deployments, found.waivers, find_answer, on_progress)
        for number in numbers - plans.keys():
            plans[number] = with_urgent_work(ConfigurationPlan(Outcome.NOT_SEARCHED), find_answer(number), self._planning.until)
        return [Configuration(plans[number], found.counts[number], found.keys[number], found.groups[number]) for number in numbers]

    def list_planned(self, plans: Sequence[ConfigurationPlan]) -> Iterator[PlannedSystem]:
        """Yield each system with the plan of its configuration, for a workbook."""
        for rows in self._read_again():
            for row in rows:
                yield PlannedSystem(_find_plan(row, plans), row.get(_ITEM_NAMES + NODES) or ())

    def list_tables(self, plans: Sequence[ConfigurationPlan], answers: Sequence[Answer], today: str) -> Iterator[Any]:
        """Yield the rows with their plans and answers, as Arrow tables."""
        for rows in self._read_again():
            for row in rows:
                plan = _find_plan(row, plans) or ConfigurationPlan(Outcome.NOT_COVERED)
                _fill_in(row, plan, answers[row[_ANSWER_INDEX]] if answers else None, today)
            yield pyarrow.Table.from_pylist(rows, PLAN_SCHEMA)

    def _read_again(self) -> Iterator[list[dict[str, Any]]]:
        assert self._buffer is not None
        return (table.to_pylist() for _, table in self._buffer.read())


def _find_plan(row: dict[str, Any], plans: Sequence[ConfigurationPlan]) -> ConfigurationPlan | None:
    """Return `None` for a row that no rule covers, which is in no configuration."""
    return None if row["configuration"] is None else plans[row["configuration"]]


def _fill_in(row: dict[str, Any], plan: ConfigurationPlan, answer: Answer | None, today: str) -> None:
    item_names = {column.removeprefix(_ITEM_NAMES): names or () for column, names in row.items() if column.startswith(_ITEM_NAMES)}
    row.update(status=plan.status, due=_choose_due_day(plan, answer, today))
    if answer is not None:
        row.update(status=answer.status, headline=answer.headline, conditions=list(answer.conditions))
    if plan.outcome in PLANNED_OUTCOMES:
        row["proven"] = plan.outcome in (Outcome.PROVEN, Outcome.NO_WAY)
    else:
        row["configuration"] = None
    if plan.solution is not None:
        row.update(cost=plan.solution.cost, changes=describe_row_changes(plan.solution, item_names))
    if plan.solution is not None or plan.tasks:
        row["steps"] = list(_describe_steps(plan, item_names.get(NODES, ())))


def _choose_due_day(plan: ConfigurationPlan, answer: Answer | None, today: str) -> str | None:
    """Return the day of the first task. A system that is urgent and could not be planned gets the day of its answer."""
    if plan.tasks:
        return due_day(plan.tasks[0].due, today=today)
    is_settled = plan.solution is not None or plan.outcome is Outcome.NOTHING_TO_DO
    if is_settled or answer is None:
        return None
    return {Group.ACT_NOW: today, Group.ENDS_SOON: answer.until}.get(answer.group)


def _describe_steps(plan: ConfigurationPlan, nodes: Sequence[str]) -> Iterator[str]:
    for task in plan.tasks:
        when = "now" if isinstance(task.due, Now) else f"by {task.due.day}"
        for text in (*task.checks, *task.titles, *describe_lagging_nodes(task, nodes)):
            yield f"{when}: {text.removesuffix('.')}"
