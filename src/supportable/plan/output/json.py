"""Renders a plan as JSON, valid against `schema.json`.

At the top is the result of the search: `ways` are the cheapest sets of changes, and `core` the rules that cannot all be met. `advice` has
the steps in phases, as the text shows them, and `path` the rollout node by node. Each function below returns one object of the schema.
Its keys are fixed, so some differ from the names in Python, and a missing text is often empty instead of null.

The number at the end of `SCHEMA` changes with every incompatible change.
"""

import json

from supportable.answer.answer import Answer
from supportable.answer.output.json import answer_to_json
from supportable.evidence.output.formatting import format_fact
from supportable.facts.dates import next_date
from supportable.facts.fact import ABSENT, Absence, Fact, Value
from supportable.formatting.words import printable
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.output.blockers import describe_hazard
from supportable.plan.output.path_words import list_step_deadlines
from supportable.plan.output.step_summary import StepSummary
from supportable.plan.output.summary import PhaseSummary, summary_of
from supportable.plan.path.path import BrokenRule, EvaluatedState, Rollout, RolloutStep, Stage, StepChange
from supportable.plan.schedule.due import Now
from supportable.plan.schedule.offers import Offer
from supportable.plan.schedule.planned import Planned
from supportable.plan.schedule.scheduled_step import Goal, ScheduledStep
from supportable.plan.schedule.timetable import Phase
from supportable.plan.search.obstacles import Obstacle
from supportable.plan.search.requirements import Requirement
from supportable.plan.search.steps import PlanStep, Solution
from supportable.policy.engine.clauses import Level
from supportable.products.applications import PROGRAM_FIELDS
from supportable.verdict.judge import Verdict
from supportable.verdict.words import answer_for_programs, cite_clause

SCHEMA = "supportable/plan/1"

Json = dict[str, object]


def render(planned: Planned) -> str:
    """Return the plan."""
    plan = planned.plan
    tree = {
        "schema": SCHEMA,
        "deployment": printable(plan.deployment.name),
        **({"instance": planned.instances.planned} if planned.instances else {}),
        "answer": answer_to_json(planned.advice.before),
        "level": plan.level.word,
        "issuers": list(plan.issuers),
        "as_of": planned.basis.as_of,
        "known": planned.basis.known,
        "certain": planned.basis.certain,
        "model": planned.basis.model.name,
        "met": plan.met and not planned.remaining_problems,
        "proven": plan.proven,
        "all_told": plan.all_listed,
        "at_least": plan.at_least if plan.solutions or plan.met else None,
        "now": [_verdict(verdict) for verdict in plan.current_verdicts if verdict.applies],
        "first": [_step(step) for step in plan.identity_checks],
        "ways": [_solution(solution) for solution in plan.solutions],
        "minding": [_requirement(duty) for duty in plan.duties],
        "core": [{**_requirement(blocked.requirement), "facts": list(map(_obstacle, blocked.obstacles))} for blocked in plan.conflict],
        "core_smallest": plan.is_conflict_smallest,
        "advice": _advice(planned),
        "path": _path(planned.path) if planned.path is not None else None,
        "read": [{"file": printable(file), "reader": reader} for file, reader in planned.basis.read],
        "unread": [{"file": printable(unread.file), "reason": printable(unread.reason)} for unread in planned.basis.unread],
    }
    return json.dumps(tree, indent=2, ensure_ascii=False) + "\n"


def _advice(planned: Planned) -> Json:
    advice, summary = planned.advice, summary_of(planned)
    choices = [choice.sentence for choice in summary.choices]
    return {
        "until": planned.basis.until,
        "now": _status(advice.before),
        "phases": list(map(_phase, advice.phases, summary.phases, strict=False)),
        "meanwhile": list(map(_phase, advice.meanwhile, summary.meanwhile, strict=False)),
        "remaining": [printable(problem.text) for problem in planned.remaining_problems],
        "notes": [*map(describe_hazard, advice.hazards), *summary.notes, *summary.limits, *summary.urgent, *choices],
        "offers": list(map(_offer, advice.offers)),
        "questions": [{"text": printable(asked.text), "fields": list(asked.fields), "how": asked.how} for asked in summary.questions],
        "not_covered": [printable(text) for text in advice.last.not_covered],
        "assumed": [printable(assumption.text) for assumption in advice.last.assumed],
    }


def _offer(offer: Offer) -> Json:
    return {
        "name": offer.name,
        "issuer": offer.issuer,
        "product": offer.product or "",
        "bought": offer.bought,
        "covers": offer.covers or "",
        "from": next_date(offer.ends) if offer.ends else None,
        "until": offer.until,
    }


def _phase(phase: Phase, summary: PhaseSummary) -> Json:
    due = phase.due
    return {
        "by": None if isinstance(due, Now) else due.day,
        "at_latest": due.at_latest.day if isinstance(due, Now) and due.at_latest else None,
        "steps": list(map(_scheduled_step, phase.steps, summary.steps, strict=False)),
        "instead": list(map(_scheduled_step, phase.instead, summary.instead, strict=False)),
        "rebuilding": list(map(_scheduled_step, phase.rebuilding, summary.rebuilding, strict=False)),
        "after": _status(phase.after),
    }


def _scheduled_step(scheduled: ScheduledStep, step_summary: StepSummary) -> Json:
    change = {
        "field": scheduled.step.field,
        "items": list(map(printable, scheduled.nodes)),
        "values": list(map(_value, scheduled.step.values)),
    }
    if scheduled.program and scheduled.step.field in PROGRAM_FIELDS:
        # `workload.release` would be taken for that of the main application.
        old, new = scheduled.program.old, scheduled.program.new
        change = {"field": "programs", "items": [printable(old.full_name)], "values": [printable(new.name)]}
    return {
        **change,
        "interim": not isinstance(scheduled.purpose, Goal),
        "title": step_summary.title,
        "heading": step_summary.heading,
        "reason": step_summary.reason or "",
        "how": step_summary.how,
        "checklist": step_summary.checklist._asdict(),
        "source": step_summary.source or "",
        "documented": step_summary.documented,
        "guide": step_summary.guide or "",
        "impact": step_summary.impact,
        "way_back": step_summary.way_back or "",
        "takes": step_summary.takes,
        "after": _status(scheduled.after.answer) if scheduled.after is not None else None,
    }


def _status(answer: Answer) -> Json:
    return {
        "status": answer.status,
        "headline": printable(answer.headline),
        "conditions": [printable(condition) for condition in answer.conditions],
        "until": answer.until,
        "ends": answer.ends,
    }


def _verdict(verdict: Verdict) -> Json:
    return {"issuer": verdict.issuer, "answer": answer_for_programs(verdict), "worst": _word(verdict.worst), "best": _word(verdict.best)}


def _solution(solution: Solution) -> Json:
    return {
        "cost": solution.cost,
        "price": solution.price.by_key(),
        "steps": [_step(step) for step in solution.steps],
        "after": [_verdict(verdict) for verdict in solution.verdicts if verdict.applies],
    }


def _step(step: PlanStep) -> Json:
    return {
        "kind": step.kind,
        "field": step.field,
        "items": list(map(printable, step.items)),
        "now": [_current_fact(item, fact) for item, fact in step.old],
        "values": list(map(_value, step.values)),
        "unusual": step.unusual,
        "does": step.does,
        "cost": step.cost,
        "price": step.price.by_key(),
        "otherwise": step.price_otherwise.by_key() if step.price_otherwise is not None else None,
        "asked_by": [_requirement(needed) for needed in step.unmet_without],
    }


def _current_fact(item: str | None, fact: Fact) -> Json:
    return {"item": item and printable(item), "value": format_fact(fact), "sources": [str(source) for source in fact.sources]}


def _obstacle(obstacle: Obstacle) -> Json:
    return {
        "field": obstacle.field,
        "items": list(map(printable, obstacle.items)),
        "value": format_fact(obstacle.fact),
        "fixed": obstacle.why or None,
        "could_be": list(map(_value, obstacle.could_be)),
        "released_later": [{"value": _value(later), "day": day} for later, day in obstacle.later],
    }


def _path(path: Rollout) -> Json:
    """In a rollout, null means known to be absent; unknown values are omitted."""
    return {
        "best": path.is_optimal,
        "below": len(path.below),
        "interruptions": path.cost.interruptions,
        "steps": len(path.steps),
        "detours": list(path.detours),
        "looks": [{"field": field, "item": item and printable(item), "value": _value(fact)} for (field, item), fact in path.expected_facts],
        "start": _state(path.start),
        "stages": [_stage(stage) for stage in path.stages],
        "deadlines": [{"day": due.day, "do": due.step, "because": list(map(_requirement, due.then))} for due in list_step_deadlines(path)],
        "until": path.end.last.day if path.end.last is not None and path.stages else None,
        "blocked": [_block(block) for block in path.blocked],
        "beside": _path(path.with_second_machines) if path.with_second_machines is not None else None,
    }


def _block(block: BrokenRule) -> Json:
    return {**_requirement(block.rule), "by": [{"field": field, **_if_known("value", target)} for field, target in block.by]}


def _state(state: EvaluatedState) -> Json:
    issuers = [{"issuer": levels.issuer, "worst": _word(levels.worst), "best": _word(levels.best)} for levels in state.levels_by_issuer]
    return {
        "met": state.met,
        "issuers": issuers,
        "in_the_way": [{**_requirement(unmet.requirement), "fails": unmet.fails} for unmet in state.blocking],
        "last": state.last.day if state.last is not None else None,
    }


def _word(level: Level | None) -> str | None:
    return None if level is None else level.word


def _stage(stage: Stage) -> Json:
    return {
        "kind": stage.kind,
        "does": [{"field": field, "does": does, **_if_known("value", target)} for field, does, target in stage.does],
        "nodes": list(map(printable, stage.nodes)),
        "at_once": stage.at_once,
        "steps": [_rollout_step(step) for step in stage.steps],
    }


def _rollout_step(step: RolloutStep) -> Json:
    return {
        "number": step.number,
        "kind": step.kind,
        "nodes": list(map(printable, step.nodes)),
        "changes": [_change(change) for change in step.changes],
        "out": list(map(printable, step.out)),
        "after": _state(step.after),
    }


def _change(step_change: StepChange) -> Json:
    return {
        "field": step_change.field,
        "item": step_change.item and printable(step_change.item),
        **_if_known("old", step_change.old),
        **_if_known("new", step_change.new),
        "own": step_change.is_direct,
        "detour": step_change.detour,
    }


def _if_known(key: str, current: FactValue) -> Json:
    return {} if current is None else {key: _value(current)}


def _requirement(rule: Requirement) -> Json:
    """Return a clause with its quotation and location, or a rule of the cost model."""
    if not rule.clause.citation.document:
        return {"rule": rule.clause.id, "says": rule.clause.says}
    cited, says = cite_clause(rule.clause, rule.pack), printable(rule.clause.says)
    return {"issuer": rule.pack.issuer, "clause": rule.clause.id, "says": says, "quote": cited.quote, "place": cited.place}


def _value(value: Value | Absence) -> object:
    """Return a value, or null if it is known to be absent."""
    return None if value is ABSENT else value
