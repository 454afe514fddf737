"""Runs `fleet plan`: plans the upgrades for every system of an inventory, and adds them up into a schedule (`FleetPlan`).

Planning is slow, so systems whose facts lead to the same plan are grouped into a *configuration*, which is planned once. A system's
*answer* is what `check` says of it today. Optionally, a table or a workbook with a row for each system is written, atomically.
"""

import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path

from supportable.answer.groups import URGENT
from supportable.errors import UsageError, unknown_word
from supportable.fleet import judging
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.inventory.doubts import rows_in_effect
from supportable.fleet.inventory.formats.workspace import require_libraries
from supportable.fleet.judging import FleetQuestion, Progress
from supportable.fleet.output.judged_rows import JudgedRows
from supportable.fleet.output.outputs import Output, is_workbook, open_output
from supportable.fleet.output.workbook import Sheets, open_workbook
from supportable.fleet.planning.configuration_plans import ConfigurationPlan
from supportable.fleet.planning.ranking import rank_changes
from supportable.fleet.planning.results import TARGET_STATUSES, FleetPlan, PlanScope, list_open_points
from supportable.fleet.planning.schedule import list_jobs, list_work
from supportable.fleet.planning.sheets import PlannedSystem, add_plans
from supportable.fleet.statement import ListedSystem
from supportable.fleet.workbooks.system_names import NameCollector
from supportable.plan.make import Planning
from supportable.plan.search.requirements import RequirementSet
from supportable.plan.stages.request import Request
from supportable.policy.load import compiled_packs

FORMATS = ("text", "json", "html", "csv")
CONFIGURATIONS_MAX = 2_000
"""The number of configurations that get a plan, most common first."""


def plan_fleet(
    question: FleetQuestion,
    request: Request,
    output: str | Path | None,
    on_progress: Progress,
    cache: Path | None,
    ready: Mapping[str, ConfigurationPlan] | None = None,
) -> FleetPlan:
    """Plan each configuration as `plan` does, to last three years or until `request.until`, and aggregate the work.

    The table is written to `output` if given (see `fleet/output/outputs.py`). Without one, the console can pass the plans that are `ready`
    from its page, by key. They number the nodes otherwise, which only a table would show.
    """
    with _open_writer(output, question) as writer, judging.opened_fleet(question, cache) as (fleet, folder):
        from supportable.fleet.planning.rows import GroupedRows  # It needs the libraries that opening the fleet has checked for.

        judging.refuse_to_overwrite_inventory(fleet.files, output)
        planning = Planning(request._replace(reasons=False), question.question(cache), topics=judging.list_topics(fleet))
        requirements = RequirementSet(planning.selected_packs, request.level, request.issuers, planning.model.rules)
        collector = _start_answers(question, planning, list_each=is_workbook(output))
        rows = GroupedRows(planning, requirements, collector, buffer=JudgedRows(folder / "planned") if writer else None)
        names = NameCollector()
        batches = rows_in_effect(fleet, question.as_of)
        rows.read(names.record_names(batches) if isinstance(writer, Sheets) else batches, on_progress)

        configurations = rows.plan(CONFIGURATIONS_MAX, on_progress, ready or {})
        plans = [configuration.plan for configuration in configurations]
        answers = collector.answers(on_progress) if collector else []
        work = list_work(configurations)

        if isinstance(writer, Sheets):
            assert collector is not None  # Only `--document` has none.
            names.add_environments(fleet)
            planned_systems = list(rows.list_planned(plans))
            writer.fill(names.add_to(_list_systems(collector, planned_systems)), names.labels, is_partial=bool(fleet.tally.left_out))
            add_plans(writer, planned_systems, work, question.as_of)
        elif isinstance(writer, Output):
            on_progress("writing the rows")
            for table in rows.list_tables(plans, answers, question.as_of):
                writer.write(table)

        return FleetPlan(
            scope=_make_scope(question, planning, requirements),
            report=collector.add_unapplied_terms(fleet.report()) if collector else fleet.report(),
            answers=collector.summarise() if collector else None,
            standings={status: rows.standings[status] for status in TARGET_STATUSES},
            configurations=configurations,
            jobs=list_jobs(configurations),
            work=work,
            open_points=list_open_points(configurations),
            ranking=rank_changes(configurations, planning.model),
            clause_texts={requirement.clause.id: requirement.clause.says for requirement in requirements.requirements},
        )


def _open_writer(output: str | Path | None, question: FleetQuestion) -> AbstractContextManager[Sheets | Output | None]:
    if output is None:
        return nullcontext()
    require_libraries()
    if is_workbook(output):
        if question.documents:
            raise UsageError("a workbook cannot be used with `--document`, whose result has no groups", hint="write a .csv file")
        return open_workbook(Path(output), question.as_of)
    from supportable.fleet.engines.levels import PLAN_SCHEMA

    return open_output(str(output), PLAN_SCHEMA)


def _start_answers(question: FleetQuestion, planning: Planning, *, list_each: bool) -> AnswerCollector | None:
    """Return a collector of today's answers from the requested vendors."""
    packs = compiled_packs(planning.question, cache=planning.pack_cache)
    requested = [compiled for compiled in packs if compiled.pack.issuer in planning.issuers]
    return judging.make_answer_collector(question, requested, list_each)


def _list_systems(collector: AnswerCollector, planned_systems: Sequence[PlannedSystem]) -> Iterator[ListedSystem]:
    """Yield the systems of a workbook. An urgent one without steps gets an answer whose fixes name the releases to move to."""
    answer_indices = [index for _key, _owner, index in collector.list_systems()]
    without_steps = {index for index, system in zip(answer_indices, planned_systems, strict=True) if system.lacks_steps}
    urgent = [index for index in sorted(without_steps) if collector.answers()[index].group in URGENT]
    answers_with_releases = collector.name_releases(urgent)
    for index, system in zip(answer_indices, collector.list_answered(), strict=True):
        yield system._replace(answer=answers_with_releases.get(index, system.answer))


def _make_scope(question: FleetQuestion, planning: Planning, requirements: RequirementSet) -> PlanScope:
    request = planning.request
    return PlanScope(
        inventory=question.title,
        level=request.level.word,
        as_of=question.as_of,
        until=planning.until,
        known=question.known,
        issuers=request.issuers or requirements.issuers,
        selected_issuers=request.issuers,
        cost_model=planning.model.name,
        has_own_prices=request.cost is not None,
    )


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
