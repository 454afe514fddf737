"""The worker task that writes a filtered list of systems as a statement (`statement`), a workbook (`workbook`) or a plan's (`plan`).

A stored answer is only a summary, so the systems are judged again. The writers are those of `fleet check` and `fleet plan`.
"""

import json
from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path

import pyarrow

from supportable.answer.answer import Answer
from supportable.answer.make import answer_of
from supportable.checking.check import check_reading
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import CORES, NODES
from supportable.facts.item_names import placeholder_name
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.engines.contracts import drop_expired_contracts
from supportable.fleet.engines.unchecked_entries import UncheckedEntries
from supportable.fleet.output.workbook import open_workbook
from supportable.fleet.planning.schedule import list_work
from supportable.fleet.planning.sheets import PlannedSystem, add_plans
from supportable.fleet.reports.html import render_statement
from supportable.fleet.rows.normal_form import DOUBTS, topics_among
from supportable.fleet.rows.terms import TERMS
from supportable.fleet.rows.unchecked import UNCHECKED, UncheckedProgram, read_unchecked
from supportable.fleet.statement import ListedSystem
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery
from supportable.report.system_rows import PARTLY_CHECKED
from supportable.serve.standing import groups_of
from supportable.serve.storage import joined
from supportable.serve.storage.acceptances import AcceptedRisks
from supportable.serve.storage.answers import NO_OWNER
from supportable.serve.storage.database import Database, open_database
from supportable.serve.storage.selection import AnsweredSystem, Selection
from supportable.serve.storage.summaries import summarise_problem
from supportable.serve.work.selection_plan import SelectedSystem, load_members, plan_members, unpack_plans
from supportable.serve.work.worker import report_progress


def write_selection(
    address: Path | str, selection: Selection, question: PolicyQuery, *, kind: str, notes: Sequence[str], packed_plans: bytes | None
) -> bytes:
    """Return the content of the file. `notes` stand at the top of a statement, and `packed_plans` are those of a plan's page."""
    members = load_members(address, selection)
    with open_database(address) as database:
        risks, is_partial = AcceptedRisks(database, question.as_of), groups_of(database, selection).is_partial
        unchecked = [_load_unchecked(database, member.system) for member in members]
    systems = _list_systems(members, selection, question, risks)
    entries = UncheckedEntries(compiled_packs(question), question.as_of)
    for place, (member, programs) in enumerate(zip(members, unchecked, strict=True)):
        of_system = entries.list_for(programs, systems[place].answer, partial(_load_facts, member))
        systems[place] = systems[place]._replace(unchecked=list(of_system))
    if kind == "statement":
        return render_statement(systems, question.as_of, [*notes, PARTLY_CHECKED] if is_partial else notes).encode()
    path = Path("systems.xlsx")
    with open_workbook(path, question.as_of) as sheets:
        sheets.fill(systems, is_partial=is_partial)
        if packed_plans is not None:
            plans = unpack_plans(packed_plans, members) or plan_members(members, question)
            by_system = {member.system.id: plan for plan, group in plans.with_members() for member in group}
            planned = []
            for member in members:
                nodes = [node.name for node in member.reading.deployment.nodes]
                planned.append(PlannedSystem(by_system[member.system.id], nodes))
            add_plans(sheets, planned, list_work(plans.configurations), question.as_of)
    return path.read_bytes()


def _load_unchecked(database: Database, system: AnsweredSystem) -> list[UncheckedProgram]:
    """Return the programs that are not checked in a system's row, or in the rows that a deployment follows."""
    parts = joined.parts_of(database, system.deployment) if system.deployment else ()
    rows = [system.row, *(json.loads(part.facts) for part in parts if joined.is_row_in_use(part))]
    return sorted({program for row in rows for program in read_unchecked(row.get(UNCHECKED))})


def _load_facts(member: SelectedSystem) -> Deployment:
    return member.reading.deployment


def _list_systems(
    members: Sequence[SelectedSystem], selection: Selection, question: PolicyQuery, risks: AcceptedRisks
) -> list[ListedSystem]:
    answers, own_names = _judge_rows([member for member in members if not member.known], question)
    for member in members:
        if member.known:
            judgement = check_reading(member.reading, question, suggest_rule=False)
            answers[member.system.id] = judgement.answer or answer_of(judgement)
    # The writers word an answer once for all systems that have the same object.
    shared: dict[tuple[int, str], Answer] = {}
    systems = []
    for system, _ in members:
        answer, overdue = answers[system.id], selection.cutoffs.describe_overdue(system.seen_by, system.seen_at)
        answer = shared.setdefault((id(answer), overdue), answer.with_overdue(overdue))
        accepted = risks.describe(system.id, system.owner, [summarise_problem(problem, answer.findings) for problem in answer.findings])
        owner = "" if system.owner == NO_OWNER else system.owner
        cores = {node.get("name") or placeholder_name(place): node.get(CORES) for place, node in enumerate(system.row.get(NODES, ()), 1)}
        names = own_names.get(system.id, {})
        systems.append(ListedSystem(system.name, owner, answer, system.node_names, accepted=accepted, cores=cores, own_names=names))
    return systems


def _judge_rows(members: Sequence[SelectedSystem], question: PolicyQuery) -> tuple[dict[str, Answer], dict[str, Mapping[str, str]]]:
    """Return the answers of rows of fleets, judged as one fleet, and their `ListedSystem.own_names`; both by id."""
    if not members:
        return {}, {}
    rows = [member.system.row for member in members]
    fields = {column.partition("|")[0] for row in rows for column in row}
    columns = [column for column in schema_of(topics=topics_among(fields)) if column.name.partition("|")[0] in fields]
    batch = pyarrow.RecordBatch.from_pylist(rows, pyarrow.schema([*columns, (DOUBTS, pyarrow.string()), (TERMS, pyarrow.string())]))
    answering = AnswerCollector(compiled_packs(question), question.as_of, names_releases=True)
    numbers = answering.take(drop_expired_contracts(batch, question.as_of)).tolist()
    answers = answering.answers(report_progress)
    own_names = {member.system.id: listed.own_names for member, listed in zip(members, answering.list_answered(), strict=False)}
    return {member.system.id: answers[number] for member, number in zip(members, numbers, strict=True)}, own_names
