"""Converts an answer to the `answer` object of the JSON output (`report/schema.json`).

"Plain" values are those that `json.dumps` takes. Many records are copied whole, so a new field of theirs appears in the output
unless it is named here as internal.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from supportable.answer.answer import Answer
from supportable.answer.locations import Location
from supportable.answer.next_step import NextStep, Target
from supportable.answer.parts import Assumption, EvidenceNotes, Passage, Rule, Understood
from supportable.answer.problem import Problem
from supportable.answer.stack_row import StackRow
from supportable.answer.status import ONE_SYSTEM
from supportable.facts.fact import ABSENT
from supportable.policy.engine.fixes import NOT_STATED

_INTERNAL_OF_A_ROW = (
    "issuer", "loaded", "ended", "lacks_version", "is_left_out", "needs_updates", "earlier_end", "program", "has_ended", "next_end",
    "dates_page",
)  # fmt: skip
_INTERNAL_OF_A_PROBLEM = (
    "part_of", "last_day", "source_note", "without_nodes", "general_fix", "move", "fields", "remedy", "application", "links_to_release",
    "cause", "node_count", "guide_for", "second_route", "is_end_of_hosts", "is_on_every_system", "waits_for",
)  # fmt: skip


def plain_of(answer: Answer) -> dict[str, Any]:
    """Return an answer as plain values."""
    apart = answer.apart_from_end
    return {
        "kind": str(answer.kind),
        "status": str(answer.status),
        "group": str(answer.group),
        "headline": answer.headline,
        "apart_from_end": {"status": str(apart.status), "headline": apart.headline} if apart else None,
        "involved": list(answer.involved),
        "findings": [plain_problem(finding) for finding in answer.findings],
        "fine": [_without(check._asdict(), "in_stack", "plain_text", "condition", "source") for check in answer.fine],
        "stack": plain_stack(answer),
        "not_judged": list(answer.not_judged),
        "understood": [_understood(part) for part in answer.understood],
        "not_understood": list(answer.not_understood),
        "ask_without": answer.ask_without or None,
        "not_checked": [item._asdict() for item in answer.not_checked],
        "questions": [{"text": question.text, "fields": list(question.fields), "how": question.how} for question in answer.questions],
        "assumed": [_assumed(assumption) for assumption in answer.assumed],
        "not_covered": list(answer.not_covered),
        "until": answer.until,
        "ends": answer.ends,
        **_optional_keys(answer),
    }


def _optional_keys(answer: Answer) -> dict[str, Any]:
    """Return the keys of an answer that are present only if they have a value."""
    level = answer.update_level
    optional = {
        "details": list(answer.details),
        "conditions": list(answer.conditions),
        "acceptable": list(answer.acceptable),
        "passages": [plain_rule(rule) for rule in answer.passages],
        "more_rules": [plain_rule(rule) for rule in answer.more_rules],
        "asked_about": answer.asked_about,
        "only_rule": answer.only_rule,
        "silent": [_passage(passage) for passage in answer.silent],
        "advice": [_passage(advice) for advice in answer.advice],
        "next_steps": [_next_step(step) for step in answer.next_steps],
        "update_level": {**level._asdict(), "installed": level.installed._asdict(), "newest": level.newest._asdict()} if level else None,
        "dates_as_of": answer.dates_as_of,
        "minor_dates_as_of": answer.minor_dates_as_of,
        "end_pages": [page._asdict() for page in answer.end_pages],
        "unchecked_programs": list(answer.installed.unchecked),
        "found": answer.found,
        "forbidden_elsewhere": [plain_problem(problem) for alike in answer.forbidden_elsewhere for problem in alike],
        "no_cluster_found": answer.no_cluster_found,
        "evidence": _evidence(answer.evidence),
        "unsigned": list(answer.unsigned),
        "looked_for": list(answer.looked_for),
        "about": str(answer.about) if answer.about != ONE_SYSTEM else None,
        "contradictions": [contradiction._asdict() for contradiction in answer.contradictions],
        "third_party": [{**_without(note._asdict(), "template"), "component": note.component.plain()} for note in answer.third_party],
    }
    return {key: value for key, value in optional.items() if value}


def _understood(part: Understood) -> dict[str, Any]:
    return {**part._asdict(), "fields": {name: _value(value) for name, value in part.fields.items()}}


def plain_rule(rule: Rule) -> dict[str, Any]:
    """Return a rule that search found as plain values."""
    return {**rule._asdict(), "notes": list(rule.notes), "rows": list(rule.rows)}


def plain_stack(answer: Answer) -> list[dict[str, Any]]:
    """Return the rows of an answer as plain values."""
    return [_row(row) for row in answer.stack]


def _row(row: StackRow) -> dict[str, Any]:
    plain: dict[str, Any] = {
        **_without(row._asdict(), *_INTERNAL_OF_A_ROW),
        "layer": str(row.layer),
        "nodes": None if row.nodes is None else list(row.nodes),
        "status": str(row.status),
        "clauses": list(row.clauses),
        "where": _where(row.where),
    }
    if row.loaded is not None:
        plain["loaded"] = row.loaded
    if row.ended:
        plain["ended"] = row.ended
    if row.program:
        plain["program"] = str(row.program.presence)
    return plain


def _next_step(step: NextStep) -> dict[str, Any]:
    return {
        "product": step.product,
        "day": step.day,
        "ended": step.ended,
        "targets": [_target(target) for target in step.targets],
        "recommended": _target(step.recommended) if step.recommended else None,
        "extension": step.extension._asdict() if step.extension else None,
        "extend_first": step.is_time_short and step.extension is not None,
    }


def _target(target: Target) -> dict[str, Any]:
    return {
        "release": target.release,
        "until": target.until,
        "method": str(target.method),
        "facts": dict(target.facts),
        "through": list(target.through),
        "together_with": list(target.together_with),
        "also": list(target.also),
        "covered": target.is_covered,
    }


def _evidence(notes: EvidenceNotes) -> dict[str, object]:
    lists: dict[str, object] = {
        "collected_on": list(notes.collected_on),
        "missing": list(notes.missing),
        "too_large": list(notes.too_large),
        "not_fully_read": list(notes.not_fully_read),
        "missing_nodes": list(notes.missing_nodes),
    }
    if notes.set_aside:
        lists["set_aside"] = [
            {"report": record.folder, "machine": record.machine, "date": record.date or None, "why": record.use.value}
            for record in notes.set_aside
        ]
    return lists if any(lists.values()) else {}


def _passage(passage: Passage) -> dict[str, Any]:
    return _without(passage._asdict(), "is_recommendation", "in_short")


def plain_problem(problem: Problem) -> dict[str, Any]:
    """Return a problem as plain values."""
    plain = _without(problem._asdict(), *_INTERNAL_OF_A_PROBLEM)
    plain["source_date"] = problem.source_date or None
    effects = problem.remedy.effects if problem.remedy else NOT_STATED
    plain["impact"] = effects.impact.value if effects.impact else None
    plain["first"] = effects.first or None
    plain["sets"] = {field: [_value(value) for value in values] for field, values in effects.sets}
    note = {"source_note": problem.source_note} if problem.source_note else {}
    return {**plain, "status": str(problem.status), "where": _where(problem.where), "basis": str(problem.basis), **note}


def _where(places: Iterable[Location]) -> list[dict[str, Any]]:
    return [{"file": place.file, "line": place.line} if place.words is None else {"file": None, "words": place.words} for place in places]


def _without(plain: dict[str, Any], *keys: str) -> dict[str, Any]:
    return {key: value for key, value in plain.items() if key not in keys}


def _assumed(assumption: Assumption) -> dict[str, Any]:
    return {
        "text": assumption.text,
        "fields": list(assumption.fields),
        "value": _value(assumption.value),
        "ask": assumption.ask,
        "why": assumption.why,
    }


def _value(value: object) -> Any:
    return "none" if value is ABSENT else value
