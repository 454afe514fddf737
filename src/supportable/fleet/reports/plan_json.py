"""Renders `fleet plan` as deterministic JSON (`supportable/fleet-plan/1`; `plan_schema.json` describes the keys).

`schedule` has the tasks by due date. `order` ranks changes by how many systems ("deployments") they "lift" to the target level of
support, and `not_lifted` has the vendor rules ("clauses") that block the others. An absent value is `null`.
"""

from typing import Any

from supportable.facts.fact import ABSENT, Absence, Value
from supportable.fleet.planning.impact import Change
from supportable.fleet.planning.results import OUTCOMES, ChangeReport, FleetPlan, Lift, ValueCounts
from supportable.fleet.planning.schedule import Job
from supportable.fleet.reports.json import counted_texts, data_quality, dump_document, status_counts_json
from supportable.fleet.reports.plan_words import describe_change
from supportable.plan.output.step_summary import StepSummary

SCHEMA = "supportable/fleet-plan/1"


def render(result: FleetPlan) -> str:
    """Return the plan as one JSON document."""
    outcomes = [{"outcome": name, "configurations": result.outcomes[name], "deployments": result.deployments[name]} for name in OUTCOMES]
    complete_sets = [{"changes": list(map(_change, changes)), "deployments": count} for changes, count in result.complete_sets]
    not_lifted = []
    for blocker in result.blocked:
        clauses = [{"clause": clause, "says": result.says.get(clause, "")} for clause in blocker.clauses]
        not_lifted.append({"clauses": clauses, "deployments": blocker.deployments, "key": blocker.key})
    return dump_document(
        {
            "schema": SCHEMA,
            "inventory": result.where,
            "level": result.level,
            "issuers": list(result.issuers),
            "as_of": result.as_of,
            "known": result.known,
            "model": result.model,
            "deployments": result.report.deployments,
            "answers": status_counts_json(result.answers) if result.answers is not None else None,
            "standings": dict(result.standings),
            "planned": {
                "deployments": result.planned,
                "configurations": sum(result.outcomes.values()),
                "outcomes": outcomes,
            },
            "until": result.until,
            "nothing_to_change": result.without_work,
            "schedule": [_job(job) for job in result.jobs],
            "ends_early": counted_texts(result.early_ends),
            "offers": counted_texts(result.offers),
            "questions": counted_texts(result.questions),
            "find_out_first": [{"field": field, "deployments": count} for field, count in result.fields_needed_first],
            "order": {"by": "greedy", "rounds": [_lift(lift) for lift in result.lifts]},
            "alone": complete_sets,
            "not_lifted": not_lifted,
            **data_quality(result.report),
        }
    )


def _job(job: Job) -> dict[str, Any]:
    return {
        "by": job.by,
        "steps": job.steps,
        "how": job.how,
        "why": counted_texts(job.why),
        "deployments": job.deployments,
        "keys": job.keys,
        "groups": counted_texts(job.groups),
        "hours": job.hours,
        "checklists": [_checklist(step) for step in job.checklists],
    }


def _checklist(step: StepSummary) -> dict[str, Any]:
    checklist = step.checklist
    parts = {"warnings": checklist.warnings, "before": checklist.before, "do": checklist.do, "after": checklist.after}
    return {"heading": step.heading, "checklist": parts, "guide": step.guide}


def _lift(lift: Lift) -> dict[str, Any]:
    this_round = lift.round
    best = None
    if this_round.best_lifted is not None:
        best = {"lifts": this_round.best_lifted, "changes": [_change(change) for change in this_round.best_changes]}
    return {
        "changes": [_change_report(report) for report in lift.changes],
        "lifts": this_round.lifts,
        "lifted_so_far": this_round.lifted_so_far,
        "points": this_round.points,
        "changes_so_far": this_round.steps,
        "best_of_so_many": best,
    }


def _change_report(report: ChangeReport) -> dict[str, Any]:
    return {
        **_change(report.change),
        "does": describe_change(report),
        "deployments": report.deployments,
        "turns_out": _values(report.expected_values),
        "comes_with": [{"field": field, "values": _values(values)} for field, values in report.side_effects],
        "asked_by": [{"clause": clause, "deployments": count} for clause, count in report.clauses],
    }


def _change(change: Change) -> dict[str, Any]:
    plain: dict[str, Any] = {"kind": change.kind, "field": change.field}
    if change.kind == "change":
        plain["value"] = _value(change.value)
    return plain


def _values(values: ValueCounts) -> list[dict[str, Any]]:
    return [{"value": _value(value), "deployments": count} for value, count in values]


def _value(value: Value | Absence | None) -> Value | None:
    return None if value is None or value is ABSENT else value
