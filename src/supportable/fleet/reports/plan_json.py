"""Renders `fleet plan` as deterministic JSON (`supportable/fleet-plan/1`; `plan_schema.json` describes the keys).

`schedule` has the tasks by due date. `order` ranks changes by how many systems ("deployments") they "lift" to the target level of
support, and `not_lifted` has the vendor rules ("clauses") that block the others. An absent value is `null`.
"""

from __future__ import annotations

from typing import Any

from supportable.facts.fact import ABSENT, Absence, Value
from supportable.fleet.impact import Change
from supportable.fleet.plan_results import OUTCOMES, ChangeReport, FleetPlan, Lift, ValueCounts
from supportable.fleet.plan_schedule import Job
from supportable.fleet.reports.json import counted_texts, data_quality, document, statuses
from supportable.fleet.reports.plan_words import change_words
from supportable.plan.output.step_summary import StepSummary

SCHEMA = "supportable/fleet-plan/1"


def render(planned: FleetPlan) -> str:
    """Return the plan as one JSON document."""
    outcomes = [
        {"outcome": outcome, "configurations": planned.outcomes[outcome], "deployments": planned.deployments[outcome]}
        for outcome in OUTCOMES
    ]
    alone = [{"changes": list(map(_change, way_set.changes)), "deployments": way_set.deployments} for way_set in planned.alone]
    not_lifted = []
    for blocker in planned.blocked:
        clauses = [{"clause": clause, "says": planned.says.get(clause, "")} for clause in blocker.clauses]
        not_lifted.append({"clauses": clauses, "deployments": blocker.deployments, "key": blocker.key})
    return document(
        {
            "schema": SCHEMA,
            "inventory": planned.where,
            "level": planned.level,
            "issuers": list(planned.issuers),
            "as_of": planned.as_of,
            "known": planned.known,
            "model": planned.model,
            "deployments": planned.report.deployments,
            "answers": statuses(planned.answers) if planned.answers is not None else None,
            "standings": dict(planned.standings),
            "planned": {
                "deployments": planned.planned,
                "configurations": sum(planned.outcomes.values()),
                "outcomes": outcomes,
            },
            "until": planned.until,
            "nothing_to_change": planned.lasting,
            "schedule": [_job(job) for job in planned.jobs],
            "ends_early": counted_texts(planned.short),
            "offers": counted_texts(planned.offers),
            "questions": counted_texts(planned.asks),
            "find_out_first": [{"field": field, "deployments": count} for field, count in planned.first],
            "order": {"by": "greedy", "rounds": [_lift(lift) for lift in planned.lifts]},
            "alone": alone,
            "not_lifted": not_lifted,
            **data_quality(planned.report),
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
    step = lift.round
    best = None
    if step.most is not None:
        best = {"lifts": step.most, "changes": [_change(change) for change in step.best]}
    return {
        "changes": [_change_report(report) for report in lift.changes],
        "lifts": step.lifts,
        "lifted_so_far": step.in_all,
        "points": step.points,
        "changes_so_far": step.steps,
        "best_of_so_many": best,
    }


def _change_report(report: ChangeReport) -> dict[str, Any]:
    return {
        **_change(report.change),
        "does": change_words(report),
        "deployments": report.deployments,
        "turns_out": _values(report.turns_out),
        "comes_with": [{"field": field, "values": _values(values)} for field, values in report.comes_with],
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
