"""The API for questions and saved deployments. A deployment is all that is known about one cluster or machine.

`POST .../judgements` with `{"words": "RHEL 9 cluster on VMware"}` returns an answer, and saves nothing. `POST .../deployments` saves a
deployment. Each later change to its facts adds a numbered *reading* (the use cases say *step*), which can be listed and undone.

The handlers' names and docstrings are published in the OpenAPI document.
"""

import json
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from starlette.responses import Response

from supportable.advisor import Advice
from supportable.evidence.exported_values import write_program
from supportable.evidence.plain_values import deployment_from
from supportable.formatting.status import plain_status
from supportable.serve.api.facts import export_facts
from supportable.serve.api.replies import PAGING, TENANT_PATH, location, page_of_keys, reply, reply_when_ready
from supportable.serve.api.sources import matches_json, source_json
from supportable.serve.refusals import Refusal
from supportable.serve.sources.changes import FactChange
from supportable.serve.storage import selection
from supportable.serve.storage.knowledge import check_size
from supportable.serve.storage.readings import SavedDeployment, history, system_id_of
from supportable.serve.use_cases import deployments, intake, steps, support_calendar, system_sources, systems, waivers
from supportable.serve.use_cases.deployments import ADDING_INPUTS, MERGING_INPUTS, NAME, OWNER, PROGRAMS, DeploymentStatus
from supportable.serve.use_cases.fact_rows import fact_groups
from supportable.serve.use_cases.intake import EVIDENCE_MAX, FACTS, FILES, PASTED
from supportable.serve.use_cases.plan_options import PLAN_OPTIONS
from supportable.serve.use_cases.program_rows import ProgramRow, list_program_rows
from supportable.serve.use_cases.questions import ANSWERS, AS_OF, FIELD, ITEM, RULE, VALUE, WORDS, answers_of
from supportable.serve.web.calls import MEDIA, Call, Route
from supportable.serve.web.inputs import Input

QUESTION_MAX = 32_000
"""Questions are answered in the server's own process, so the size limit bounds the time that they take."""
_FULL = Input("full", "Include the strict verdicts, rule by rule", "flag")


def _advice_json(call: Call, advice: Advice) -> dict[str, Any]:
    questions = [question.plain() for question in advice.questions]
    verdicts = {"verdicts": json.loads(advice.render("json"))["verdicts"]} if call.given.get("full") else {}
    remaining = {"question": next(iter(questions), None), "questions": questions}
    return {"as_of": advice.judgement.as_of, "answer": advice.plain(), **remaining, **verdicts}


def judge(call: Call) -> Response:
    """Answer a question in plain words, or check a set of facts. Nothing is saved."""
    if bool(call["words"]) == bool(call["facts"]):
        hint = 'send one of the two, such as {"words": "RHEL 9 cluster on VMware"}'
        raise Refusal(422, "exactly one of `words` and `facts` is required", hint)
    advisor, answers, as_of = call.console.advisor, answers_of(call.given), call["as_of"] or None
    if call["words"]:
        advice = advisor.ask(call["words"], answers=answers, as_of=as_of, rule=call["rule"] or None)
        return reply(_advice_json(call, advice))
    if call["rule"]:
        raise Refusal(422, "`rule` requires `words`", "send the question as `words`, and facts as `answers`")
    with intake.pointing_into_facts():
        deployment = deployment_from(call["facts"])
    check_size(len(listing.items) for listing in deployment.listings.values())
    return reply(_advice_json(call, advisor.check(deployment, answers=answers, as_of=as_of)))


def _status_json(current: DeploymentStatus) -> dict[str, Any]:
    return {
        "id": current.id,
        "name": current.name,
        "reading": current.reading,
        "status": current.status,
        "headline": current.headline,
        "conditions": current.conditions,
        "since": current.since,
        "endings": [{"day": ending.day, "text": ending.text} for ending in current.endings],
    }


def _change_json(change: FactChange) -> dict[str, Any]:
    return {"what": change.what, "before": change.before, "after": change.after, "field": change.field, "items": change.items}


def _deployment_json(call: Call, stored: SavedDeployment) -> dict[str, Any]:
    reading = stored.known.reading
    advice = deployments.advice_for(call, stored.known, as_of=call.given.get("as_of", ""))
    files_read = [{"file": file, "reader": reader} for file, reader in reading.read]
    files_unread = [{"file": unread.file, "reason": unread.reason} for unread in reading.unread]
    waiver_states = [
        {"clause": state.waiver.clause, "until": state.waiver.until, "counts": state.counts, "why": state.why}
        for state in advice.judgement.waivers
    ]
    return {
        "id": stored.id,
        "name": stored.name,
        "system": system_id_of(stored.id),
        "owner": deployments.owner_of(call, stored.id),
        "reading": stored.number,
        **_advice_json(call, advice),
        "facts": export_facts(reading.deployment),
        "read": files_read,
        "unread": files_unread,
        "more_unread": stored.known.more_unread,
        "waivers": waiver_states,
    }


def list_deployments(call: Call) -> Response:
    """List the deployments with their status, its start date, and their end-of-support dates."""
    listed: Iterable[str] = deployments.visible_names(call)
    if call["status"]:
        systems.list_pending(call)  # Called only to wait briefly for answers that are being renewed.
        listed = [system.deployment for system in selection.list_systems(call.database, systems.select_deployments(call))]
    return page_of_keys(call, listed, items=lambda ids: map(_status_json, deployments.current_statuses(call, ids)))


def create_deployment(call: Call) -> Response:
    """Create a deployment from files and pasted text, from facts, or from a description."""
    stored = deployments.create(call)
    looks_like = [{"id": other.id, "name": other.name, "why": other.why} for other in steps.find_duplicates(call, stored)]
    alike = {"looks_like": looks_like, "matches": matches_json(call, system_id_of(stored.id))}
    return reply({**_deployment_json(call, stored), **alike}, 201, headers=location("deployments", stored.id))


def get_deployment(call: Call) -> Response:
    """Get a deployment with its answer and the next question."""
    return reply(_deployment_json(call, deployments.load(call, number=call["reading"])))


def update_deployment(call: Call) -> Response:
    """Change the owner of a deployment; an empty value removes it. This adds no reading."""
    if "owner" not in call.sent:
        raise Refusal(422, "nothing new was sent", "send `owner`")
    deployments.set_owner(call, call.part("deployment"), call["owner"])
    return reply(_deployment_json(call, deployments.load(call)))


def delete_deployment(call: Call) -> Response:
    """Delete a deployment with its history. Its cases remain."""
    deployments.delete(call)
    return Response(status_code=204)


def _write_and_reply(call: Call, write: Callable[[Call], SavedDeployment]) -> Response:
    """Run `write`, and return the deployment with the changes of the reading that it added, if it added one."""
    number_before = deployments.load(call).number
    stored = write(call)
    changes = []
    if stored.number > number_before:
        newest = history(call.database, stored.id)[:1]
        changes = [_change_json(change) for step in steps.with_changes(call, stored, newest) for change in step.changes]
    return reply({**_deployment_json(call, stored), "changes": changes}, 201, headers=location("deployments", stored.id))


def add_reading(call: Call) -> Response:
    """Add evidence, answers, a correction, programs or a name. New facts replace old ones. If nothing changes, no reading is added."""
    return _write_and_reply(call, deployments.update)


def undo_reading(call: Call) -> Response:
    """Revert the changes of a reading, as a new reading. Values that later readings changed again are left alone."""
    return _write_and_reply(call, steps.undo)


def add_waiver(call: Call) -> Response:
    """Record a vendor's written exception to a rule."""
    return _write_and_reply(call, steps.add_waiver)


def merge_deployment(call: Call) -> Response:
    """Merge a new upload into the deployment that it `looks_like`, and delete the upload."""
    return _write_and_reply(call, steps.merge)


def list_readings(call: Call) -> Response:
    """List the history of a deployment: each reading with its changes and the answer at the time."""
    stored = deployments.load(call)
    # Paging sorts its keys as text, so the numbers are padded.
    rows = {f"{row.number:09}": row for row in history(call.database, stored.id)}

    def items(keys: list[str]) -> Iterator[dict[str, Any]]:
        for row, changes, can_be_undone in steps.with_changes(call, stored, [rows[key] for key in keys]):
            details = {"changes": [_change_json(change) for change in changes], "can_be_undone": can_be_undone}
            yield {**row._asdict(), "status": plain_status(row.status), **details}

    return page_of_keys(call, rows, items=items)


def list_facts(call: Call) -> Response:
    """List the facts that the answer uses, each with its origin and the values that it can be changed to, and the programs."""
    stored = deployments.load(call, number=call["reading"])
    groups = fact_groups(stored.known.reading.deployment, is_saved=True)
    origins = {} if call["reading"] else system_sources.sources_of_facts(call, stored, groups)
    facts = []
    for rows in groups.values():
        for row in rows:
            fact: dict[str, Any] = {
                "field": row.field,
                "label": row.label,
                "value": row.value,
                "items": row.items,
                "origin": row.origin,
                "note": row.note,
            }
            fact["sources"] = [{"file": source.file, "line": source.line} for source in row.sources]
            fact["from"] = list(map(source_json, origins.get((row.field, row.items), ())))
            fact["choices"] = [choice.text for choice in row.form.question.choices] if row.form else []
            facts.append(fact)
    programs = list_program_rows(stored.known.reading.deployment, deployments.advice_for(call, stored.known).answer)
    givers = {} if call["reading"] else system_sources.sources_of_programs(call, stored, programs)
    return reply({"facts": facts, "programs": [_program_json(entry, givers.get(entry.program, ())) for entry in programs]})


def _program_json(entry: ProgramRow, givers: Iterable[system_sources.SystemSource]) -> dict[str, Any]:
    row = entry.row
    return {
        **write_program(entry.program),
        "status": row.status if row else None,
        "until": row.first_end if row else None,
        "ended": row.ended or None if row else None,
        "sources": [{"file": source.file, "line": source.line} for source in entry.files],
        "from": list(map(source_json, givers)),
    }


def get_plan(call: Call) -> Response:
    """Get the changes that make a deployment supported and keep it supported."""
    return reply_when_ready(deployments.plan(call, deployments.load(call)))


def get_timeline(call: Call) -> Response:
    """Get the support status of a deployment over time."""
    return reply_when_ready(deployments.timeline(call, deployments.load(call)))


def get_calendar(call: Call) -> Response:
    """Get the end-of-support dates of all systems, or of one owner or fleet, as iCalendar."""
    return Response(support_calendar.calendar(call), media_type=MEDIA["ics"])


_DEPLOYMENT_PATH = TENANT_PATH + "/deployments/{deployment}"
_FACT_INPUTS = (NAME, FILES, PASTED, FACTS, ANSWERS)
_EARLIER = Input("reading", "The number of an earlier reading", "number", default=None)
_CALENDAR = (Input("token", "A token with the right `calendar`"), systems.OWNER, systems.FLEET)
ROUTES = (
    Route(
        f"POST {TENANT_PATH}/judgements",
        judge,
        (WORDS, FACTS, ANSWERS, AS_OF, RULE, _FULL),
        needs="judge",
        body_max=QUESTION_MAX,
        response="Judgement",
    ),
    Route(f"GET {TENANT_PATH}/deployments", list_deployments, (systems.STATUS, *PAGING), response="Standing[]"),
    Route(
        f"POST {TENANT_PATH}/deployments",
        create_deployment,
        (*_FACT_INPUTS, WORDS, OWNER),
        body_max=EVIDENCE_MAX,
        response="Deployment",
        status=201,
    ),
    Route(f"GET {_DEPLOYMENT_PATH}", get_deployment, (AS_OF, _FULL, _EARLIER), response="Deployment"),
    Route(f"PATCH {_DEPLOYMENT_PATH}", update_deployment, (OWNER,), response="Deployment"),
    Route(f"DELETE {_DEPLOYMENT_PATH}", delete_deployment, status=204),
    Route(f"GET {_DEPLOYMENT_PATH}/readings", list_readings, PAGING, response="Reading[]"),
    Route(
        f"POST {_DEPLOYMENT_PATH}/readings",
        add_reading,
        (*_FACT_INPUTS, FIELD, VALUE, ITEM, PROGRAMS, *ADDING_INPUTS),
        body_max=EVIDENCE_MAX,
        response="Deployment",
        status=201,
    ),
    Route(f"POST {_DEPLOYMENT_PATH}/undo", undo_reading, (steps.STEP,), response="Deployment", status=201),
    Route(f"POST {_DEPLOYMENT_PATH}/waivers", add_waiver, (waivers.CLAUSE, *waivers.FORM), response="Deployment", status=201),
    Route(f"POST {_DEPLOYMENT_PATH}/merge", merge_deployment, (steps.OTHER, *MERGING_INPUTS), response="Deployment", status=201),
    Route(f"GET {_DEPLOYMENT_PATH}/facts", list_facts, (_EARLIER,), response="FactList"),
    Route(f"GET {_DEPLOYMENT_PATH}/plan", get_plan, PLAN_OPTIONS, response="Plan", may_wait=True),
    Route(f"GET {_DEPLOYMENT_PATH}/timeline", get_timeline, response="Timeline", may_wait=True),
    Route(f"GET {TENANT_PATH}/calendar.ics", get_calendar, _CALENDAR, needs="calendar", response=MEDIA["ics"]),
)
