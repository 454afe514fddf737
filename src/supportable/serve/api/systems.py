"""The API for systems and the log of their changed answers. A system is a saved deployment, or a row of a fleet (an inventory export).

Lists show stored answers, which are renewed in the background; `pending` in a reply lists the renewals that are unfinished or failed.
The handlers' names and docstrings are published in the OpenAPI document.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from starlette.responses import Response

from supportable.serve import clock
from supportable.serve.api.facts import export_facts
from supportable.serve.api.replies import PAGING, SYSTEM_PATH, TENANT_PATH, location, page_reply, reply, reply_when_ready
from supportable.serve.storage import changes, selection
from supportable.serve.storage.acceptances import accepted_until
from supportable.serve.storage.answers import NO_OWNER
from supportable.serve.storage.selection import AnsweredSystem, Tally
from supportable.serve.storage.summaries import END, PRODUCT, QUESTION, RISK, StoredProblem, plain_summary
from supportable.serve.use_cases import deployments, system_files, systems
from supportable.serve.use_cases.plan_options import PLAN_OPTIONS
from supportable.serve.use_cases.systems import AFTER, CHANGE, FILTER, FLEET, OWNER, RUN
from supportable.serve.web.calls import MEDIA, Call, Route
from supportable.serve.web.encoded_texts import encode_texts

_ONLY_FOR_COMPARING = ("known", "blind_spots", "may_lack_fixes", "asked_fields", "product_ends")
"""The keys of a stored summary that the API leaves out."""


def _problem_json(problem: StoredProblem) -> dict[str, Any]:
    return {
        "status": problem.status,
        "text": problem.text,
        "fix": problem.fix,
        "unless": problem.unless,
        "clause": problem.clause,
        "basis": problem.basis,
        "final_phase": problem.final_phase,
    }


def _system_json(system: AnsweredSystem, accepted_days: Mapping[str, str]) -> dict[str, Any]:
    """Return a system with its stored answer. `accepted_days` says, by system, until when its risks are accepted."""
    summary = system.summary
    public_summary = {key: value for key, value in plain_summary(summary).items() if key not in _ONLY_FOR_COMPARING}
    problems = list(map(_problem_json, summary.problems))
    endings = [{"day": end.day, "text": end.text} for end in summary.endings]
    owner = None if system.owner == NO_OWNER else system.owner
    last_seen = clock.day_of(system.seen_at) if system.seen_at else None
    return {
        "id": system.id,
        "name": system.name,
        "owner": owner,
        "fleet": system.fleet or None,
        "deployment": system.deployment or None,
        **public_summary,
        "status": summary.plain_status,
        "shown_status": summary.status,
        "problems": problems,
        "endings": endings,
        "as_of": system.day,
        "policy": system.policy,
        "last_seen": last_seen,
        "accepted_until": accepted_days.get(system.id),
        "page": systems.path_of(system),
    }


def _pending(call: Call) -> list[dict[str, Any]]:
    """Wait briefly for answers that are being renewed, and return the work that is left."""
    pending = []
    for work in systems.list_pending(call, call["fleet"]):
        errors = [problem.message for problem in work.problems]
        pending.append({"fleet": work.fleet or None, "progress": work.progress, "errors": errors})
    return pending


def _tallies_json(tallies: Iterable[Tally]) -> list[dict[str, Any]]:
    rows = []
    for tally in tallies:
        day = {"day": tally.day} if tally.day else {}  # Only an end of support has one.
        rows.append({**day, "text": tally.text, "count": tally.total, "statuses": tally.statuses})
    return rows


def list_systems(call: Call) -> Response:
    """List saved deployments and fleet rows with their answers: worst status first, then by the next end of support."""
    chosen, pending = systems.make_selection(call), _pending(call)
    rows, cursor = systems.page_of(call, selection.with_name_resolved(call.database, chosen), call["limit"])
    accepted = accepted_until(call.database, [system.id for system in rows])
    return page_reply(call, (_system_json(system, accepted) for system in rows), cursor, pending=pending)


def count_systems(call: Call) -> Response:
    """Count the systems by status, problem, question, product, end of support and owner. Each text can be used as a filter."""
    chosen, pending = systems.make_selection(call), _pending(call)
    statuses = selection.count_statuses(call.database, chosen)
    kinds = {"problems": RISK, "questions": QUESTION, "products": PRODUCT, "endings": END}
    tallies = {name: _tallies_json(selection.by_term(call.database, chosen, kind)) for name, kind in kinds.items()}
    owners = _tallies_json(selection.by_owner(call.database, chosen))
    return reply({"count": sum(statuses.values()), "statuses": statuses, **tallies, "owners": owners, "pending": pending})


def systems_csv(call: Call) -> Response:
    """Get the systems as CSV. The status is 202 while some are still being checked."""
    chosen = systems.make_selection(call)
    # Work with problems has failed, so there is no point in waiting for it.
    is_checking = any(not work.problems for work in systems.list_pending(call, call["fleet"]))
    if is_checking:
        return reply_when_ready(None)
    return system_files.csv_file(call, chosen, "systems")


def get_system(call: Call) -> Response:
    """Get a system with its facts and its full answer."""
    system = systems.load(call)
    known = systems.load_evidence(call, system)
    details = {"answer": deployments.advice_for(call, known).plain(), "facts": export_facts(known.reading.deployment)}
    accepted = accepted_until(call.database, [system.id])
    return reply({**_system_json(system, accepted), **details, "kept_as": systems.find_deployment_id(call, system) or None})


def plan_system(call: Call) -> Response:
    """Get the changes that make a system supported and keep it supported."""
    system = systems.load(call)
    if system.deployment:
        return reply_when_ready(deployments.plan(call, deployments.load(call, system.deployment)))
    return reply_when_ready(systems.plan(call, system))


def keep_system(call: Call) -> Response:
    """Save a fleet row as a deployment that follows the export, to add evidence and cases. Repeating the call returns the same one."""
    stored = systems.save_as_deployment(call, systems.load(call))
    return reply({"id": stored}, 201, headers=location("deployments", stored))


def list_changes(call: Call) -> Response:
    """List the answers that changed, newest first, with the cause: new facts, a new mapping, newer policies, or the date."""
    pending, limit = _pending(call), call["limit"]
    chosen = systems.make_selection(call)
    last_id = "".join(systems.from_cursor(call["after"], 1))
    rows = changes.list_changes(call.database, chosen, after=last_id, limit=limit + 1)
    items = []
    for row in rows[:limit]:
        values = {"run": row.run, "at": row.at, "fleet": row.fleet, "system": row.system, "name": row.name, "owner": row.owner}
        values |= {"kind": row.kind, "cause": row.cause, "why": row.why, "old_status": row.old_status, "new_status": row.new_status}
        item = {key: value or None for key, value in values.items()}
        if row.owner == NO_OWNER:
            item["owner"] = None
        items.append(item)
    cursor = encode_texts(rows[limit - 1].id) if len(rows) > limit else ""
    return page_reply(call, items, cursor, pending=pending)


_LIMIT = PAGING[0]
_PAGING = (_LIMIT, AFTER)
ROUTES = (
    Route(f"GET {TENANT_PATH}/systems", list_systems, (*FILTER, *_PAGING), response="Systems"),
    Route(f"GET {TENANT_PATH}/system-counts", count_systems, FILTER, response="SystemCounts"),
    Route(f"GET {TENANT_PATH}/systems.csv", systems_csv, FILTER, response=MEDIA["csv"], may_wait=True),
    Route(f"GET {SYSTEM_PATH}", get_system, response="WholeSystem"),
    Route(f"GET {SYSTEM_PATH}/plan", plan_system, PLAN_OPTIONS, response="Plan", may_wait=True),
    Route(f"POST {SYSTEM_PATH}/deployment", keep_system, response="Imported", status=201),
    Route(f"GET {TENANT_PATH}/changes", list_changes, (OWNER, FLEET, CHANGE, RUN, *_PAGING), response="Changes"),
)
