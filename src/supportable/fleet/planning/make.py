"""Runs `fleet plan`: plans the upgrades for every system of an inventory, and adds them up into a schedule (`FleetPlan`).

Planning is slow, so systems whose facts lead to the same plan are grouped into a *configuration*, which is planned once. Separately,
systems are grouped by their *answer*: what `check` says of them today. A row refers to both by index.

Optionally, a table or a workbook with a row for each system is written, atomically. `docs/fleets/reports.md` describes its columns.
"""

import tempfile
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from supportable.answer.answer import Answer
from supportable.answer.groups import URGENT, Group
from supportable.errors import UsageError, unknown_word
from supportable.facts.field_names import NODES
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.inventory.doubts import rows_in_effect
from supportable.fleet.inventory.formats.workspace import require_libraries
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.judging import (
    FleetQuestion,
    Progress,
    list_topics,
    make_answer_collector,
    opened_fleet,
    refuse_to_overwrite_inventory,
)
from supportable.fleet.output.judged_rows import JudgedRows
from supportable.fleet.output.outputs import Output, is_workbook, open_output
from supportable.fleet.output.workbook import Sheets, open_workbook
from supportable.fleet.planning import configuration_plans, schedule
from supportable.fleet.planning.configurations import FactCodes
from supportable.fleet.planning.processes import plan_on_all_cores
from supportable.fleet.planning.results import OUTCOMES, TARGET_STATUSES, FleetPlan, count_outcomes, list_blockers, rank_changes
from supportable.fleet.planning.sheets import PlannedSystem, add_plans
from supportable.fleet.reports.plan_words import describe_row_changes, name_item
from supportable.fleet.statement import ListedSystem
from supportable.fleet.support_levels import by_issuer
from supportable.fleet.workbooks.sheet_columns import NameCollector
from supportable.fleet.workbooks.sheet_rows import fill_with_answers
from supportable.formatting.words import joined
from supportable.plan.make import Planning
from supportable.plan.output.words import list_real_names
from supportable.plan.search.requirements import RequirementSet
from supportable.plan.stages.request import Request
from supportable.policy.load import compiled_packs

FORMATS = ("text", "json", "html", "csv")
_ANSWER_INDEX = "|kind"
"""The temporary column with the index of a row's answer."""

CONFIGURATIONS_MAX = 2_000
"""The number of configurations that get a plan, most common first."""


def plan_fleet(
    question: FleetQuestion, request: Request, output: str | Path | None, on_progress: Progress, cache: Path | None
) -> FleetPlan:
    """Plan each configuration as `plan` does, to last three years or until `request.until`, and aggregate the work.

    The table is written to `output` if given (see `fleet/output/outputs.py`).
    """
    if output is None:
        return _plan_rows(question, request, None, None, on_progress, cache)
    require_libraries()
    if is_workbook(output):
        if question.documents:
            raise UsageError("a workbook cannot be used with `--document`, whose result has no groups", hint="write a .csv file")
        with open_workbook(Path(output), question.as_of) as sheet:
            return _plan_rows(question, request, output, sheet, on_progress, cache)
    from supportable.fleet.engines.levels import PLAN_SCHEMA

    with open_output(str(output), PLAN_SCHEMA) as table_output:
        return _plan_rows(question, request, output, table_output, on_progress, cache)


def _plan_rows(
    question: FleetQuestion,
    request: Request,
    output: str | Path | None,
    writer: Output | Sheets | None,
    on_progress: Progress,
    cache: Path | None,
) -> FleetPlan:
    """Group the rows into configurations, plan each, write the rows with their plans, and add up the work."""
    with opened_fleet(question) as (fleet, folder):
        from supportable.fleet.engines.configurations import ConfigurationCollector
        from supportable.fleet.engines.levels import TargetLevelJudge

        refuse_to_overwrite_inventory(fleet, output)
        planning = Planning(request._replace(reasons=False), question.question(cache), topics=list_topics(fleet))
        packs_by_issuer = by_issuer(planning.selected_packs)
        requirements = RequirementSet(planning.selected_packs, request.level, request.issuers, planning.model.rules)
        judge = TargetLevelJudge({name: packs_by_issuer[name] for name in requirements.issuers}, request.level, requirements.named_issuers)
        codes = FactCodes([*planning.whole, requirements.rules.pack], planning.model, (*request.allow, *planning.topics))

        # Reading the rows fills these four. The buffer keeps the rows until their plans are known.
        grouping = ConfigurationCollector(codes)
        buffer = JudgedRows(folder / "planned")
        collector = _start_answers(question, request, cache, list_each=is_workbook(output))
        names = NameCollector()
        batches = rows_in_effect(fleet, question.as_of)
        batches = names.record_names(batches) if isinstance(writer, Sheets) else batches
        standings, answer_indices = _group_rows(batches, judge, grouping, collector, buffer if writer is not None else None, on_progress)

        plans = _make_plans(planning, grouping, collector, answer_indices, on_progress)
        answers = collector.answers(on_progress) if collector is not None else []
        parts_of_each = zip(plans, grouping.counts, grouping.keys, grouping.groups, strict=True)
        configurations = [schedule.Configuration(*parts) for parts in parts_of_each]
        rounds, complete_sets = rank_changes(configurations, planning.model)
        work = schedule.list_work(configurations)

        if isinstance(writer, Sheets):
            assert collector is not None
            names.add_environments(fleet)
            writer.is_partial, writer.labels = bool(fleet.tally.left_out), names.labels
            planned_systems = list(_list_planned(buffer, plans))
            fill_with_answers(writer, names.add_to(_with_releases_named(collector, planned_systems)))
            add_plans(writer, planned_systems, work, question.as_of)
        elif writer is not None:
            on_progress("writing the rows")
            for _, rows in buffer.read():
                writer.write(_add_answers_and_plans(rows, plans, answers, question.as_of))

        texts_by_clause = {requirement.clause.id: requirement.clause.says for requirement in requirements.requirements}
        status_counts = {status: standings[status] for status in TARGET_STATUSES}
        outcomes, deployments = count_outcomes(configurations)
        by_outcome = Counter(dict(_count_deployments(configurations, lambda plan: [plan.outcome])))
        return FleetPlan(
            where=question.inventory,
            level=request.level.word,
            issuers=request.issuers or requirements.issuers,
            standings=status_counts,
            outcomes=outcomes,
            deployments=deployments,
            lifts=rounds,
            complete_sets=complete_sets,
            blocked=list_blockers(configurations),
            says=texts_by_clause,
            report=fleet.report(),
            model=planning.model.name,
            as_of=question.as_of,
            known=question.known,
            until=planning.until,
            selected_issuers=request.issuers,
            fields_needed_first=_count_deployments(configurations, lambda plan: plan.fields_needed_first),
            jobs=schedule.list_jobs(configurations),
            work=work,
            without_work=by_outcome[configuration_plans.NOTHING_TO_DO],
            without_search={outcome: by_outcome[outcome] for outcome in (configuration_plans.ENDS_EARLY, configuration_plans.TOO_OLD)},
            questions=_count_deployments(configurations, lambda plan: plan.questions),
            early_ends=_count_deployments(configurations, lambda plan: plan.early_ends),
            offers=_count_deployments(configurations, lambda plan: plan.offers),
            answers=collector.summarise() if collector is not None else None,
            plans=tuple(plans),
            waiting=schedule.list_waiting_problems(configurations),
            without_plan=schedule.without_plan(configurations),
            scheduled=schedule.count_scheduled(configurations),
            checks=_count_deployments(configurations, lambda plan: plan.checks),
            has_own_prices=request.cost is not None,
        )


def _list_planned(buffer: JudgedRows, plans: Sequence[configuration_plans.ConfigurationPlan]) -> Iterator[PlannedSystem]:
    for _, rows in buffer.read():
        for row in rows.to_pylist():
            plan = None if row["configuration"] is None else plans[row["configuration"]]
            yield PlannedSystem(plan, row.get(f"names|{NODES}") or ())


def _with_releases_named(collector: AnswerCollector, planned_systems: Sequence[PlannedSystem]) -> Iterator[ListedSystem]:
    """Yield the systems. An urgent one without steps gets an answer whose fixes name the releases to move to."""
    indices = [index for _, _, index in collector.list_systems()]
    without_steps = {index for index, system in zip(indices, planned_systems, strict=True) if system.lacks_steps}
    urgent = [index for index in sorted(without_steps) if collector.answers()[index].group in URGENT]
    answers_with_releases = collector.name_releases(urgent)
    for index, system in zip(indices, collector.list_answered(), strict=True):
        yield system._replace(answer=answers_with_releases.get(index, system.answer))


def _start_answers(question: FleetQuestion, request: Request, cache: Path | None, *, list_each: bool) -> AnswerCollector | None:
    """Return a collector of today's answers from the requested vendors."""
    packs = compiled_packs(question.question(cache))
    requested = [compiled for compiled in packs if not request.issuers or compiled.pack.issuer in request.issuers]
    return make_answer_collector(question, requested, list_each)


def _count_deployments(
    configurations: Sequence[schedule.Configuration], texts_of: Callable[[configuration_plans.ConfigurationPlan], Iterable[str]]
) -> tuple[tuple[str, int], ...]:
    """Count the deployments whose plan has each text."""
    return schedule.count_systems_by_text((texts_of(configuration.plan), configuration.deployments) for configuration in configurations)


def _group_rows(
    batches: Iterable[Any], judge: Any, grouping: Any, collector: AnswerCollector | None, buffer: JudgedRows | None, on_progress: Progress
) -> tuple[Counter[str], dict[int | None, int]]:
    """Group the rows into configurations. Return the counts by status, and the index of each configuration's answer."""
    from supportable.fleet.engines.derived import with_derived

    status_counts: Counter[str] = Counter()
    answer_indices: dict[int | None, int] = {}
    for batch in batches:
        rows = judge.rows(with_derived(batch), grouping, observed=batch)
        status_counts.update(rows.column("standing").to_pylist())
        row_answer_indices = collector.take(batch) if collector is not None else None
        if row_answer_indices is not None:
            answer_indices.update(zip(rows.column("configuration").to_pylist(), row_answer_indices.tolist(), strict=True))
        if buffer is not None:
            indices = pyarrow.nulls(rows.num_rows, pyarrow.int64()) if row_answer_indices is None else pyarrow.array(row_answer_indices)
            buffer.write(0, rows.append_column(_ANSWER_INDEX, indices))
        on_progress(status_counts.total())
    return status_counts, answer_indices


def _make_plans(
    planning: Planning, grouping: Any, collector: AnswerCollector | None, answer_indices: Mapping[int | None, int], on_progress: Progress
) -> list[configuration_plans.ConfigurationPlan]:
    """Return the plan for each configuration. The limit leaves out the rarest, so it affects few deployments."""

    def find_answer(number: int) -> Answer | None:
        answers = collector.answers(on_progress) if collector is not None else []
        return answers[answer_indices[number]] if answers else None

    numbers = range(len(grouping.counts))
    most_common = sorted(numbers, key=lambda number: (-grouping.counts[number], grouping.keys[number]))[:CONFIGURATIONS_MAX]
    plans = plan_on_all_cores(planning, {number: grouping.deployments[number] for number in most_common}, find_answer, on_progress)
    unplanned = configuration_plans.ConfigurationPlan(configuration_plans.NOT_SEARCHED)
    return [plans.get(number) or configuration_plans.with_urgent_work(unplanned, find_answer(number), planning.until) for number in numbers]


def _add_answers_and_plans(rows: Any, plans: list[configuration_plans.ConfigurationPlan], answers: Sequence[Answer], today: str) -> Any:
    """Add answers and plans to the rows. Without `answers`, the status is the one from which the plan started."""

    from supportable.fleet.engines.levels import PLAN_SCHEMA

    records = rows.to_pylist()
    for row in records:
        plan = (
            plans[row["configuration"]]
            if row["configuration"] is not None
            else configuration_plans.ConfigurationPlan(configuration_plans.NOT_COVERED_OUTCOME)
        )
        row["status"] = plan.status
        if answers:
            answer = answers[row[_ANSWER_INDEX]]
            row.update(status=answer.status, headline=answer.headline, conditions=list(answer.conditions))
            if plan.outcome != configuration_plans.NOTHING_TO_DO:
                row["due"] = {Group.ACT_NOW: today, Group.ENDS_SOON: answer.until}.get(answer.group)
        if plan.outcome in OUTCOMES:
            row["proven"] = plan.proven
        else:
            row["configuration"] = None

        # A shared plan knows nodes only by position. Columns such as `names|nodes` have their names in this system.
        item_names = {}
        for column, names in row.items():
            if column.startswith("names|"):
                item_names[column.removeprefix("names|")] = names or []
        if plan.solution is not None:
            row.update(cost=plan.cost, changes=describe_row_changes(plan.solution, item_names))
        if plan.solution is not None or plan.tasks:
            row["due"] = (plan.tasks[0].by or today) if plan.tasks else None
            row["steps"] = list(_describe_steps(plan, item_names.get(NODES, ())))
    return pyarrow.Table.from_pylist(records, PLAN_SCHEMA)


def _describe_steps(plan: configuration_plans.ConfigurationPlan, nodes: Sequence[str]) -> Iterator[str]:
    for task in plan.tasks:
        when = f"by {task.by}" if task.by else "now"
        for text in (*task.checks, *(step.title for step in task.steps)):
            yield f"{when}: {text.removesuffix('.')}"
        if behind := list_real_names(name_item(node, nodes) for node in task.lagging_nodes):
            yield f"{when}: Nodes that are behind: {joined(behind)}"


def render(result: FleetPlan, form: str, width: int) -> str:
    """Render the result as text, JSON or HTML."""
    if form == "text":
        from supportable.fleet.reports import plan_text

        return plan_text.render(result, width)
    if form == "json":
        from supportable.fleet.reports import plan_json

        return plan_json.render(result)
    if form == "html":
        from supportable.fleet.reports import plan_html

        return plan_html.render(result)
    raise unknown_word(form, ("text", "json", "html"), "format")


def plan_fleet_as_csv(question: FleetQuestion, request: Request, on_progress: Progress, cache: Path | None) -> tuple[FleetPlan, str]:
    """Return the result, and its table as CSV."""
    with tempfile.TemporaryDirectory(prefix="supportable-") as folder:
        path = Path(folder) / "rows.csv"
        planned = plan_fleet(question, request, path, on_progress, cache)
        return planned, path.read_text(encoding="utf-8")
