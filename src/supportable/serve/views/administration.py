"""The administrators' pages: people, the audit log, and notifications."""

from __future__ import annotations

from starlette.responses import Response

from supportable.serve.access import audit, people
from supportable.serve.api.audit import FILTER
from supportable.serve.refusals import not_found
from supportable.serve.views.frame import ROWS, go_to, show
from supportable.serve.web.calls import Call, Route, address
from supportable.serve.web.inputs import Input


def _people(call: Call) -> Response:
    listed = [(person, people.describe_roles(person.who(call.console.settings))) for person in people.everybody(call.database)]
    return show(call, "people", people=listed)


def _end_access(call: Call) -> Response:
    person = next((person for person in people.everybody(call.database) if person.name == call["name"]), None)
    if person is None:
        raise not_found("person")
    count = people.end_access(call.database, person.account)
    call.audit(audit.TOKEN, f"Revoked all sessions and tokens of {person.name} ({count})")
    return go_to("access", "people")


def _audit(call: Call) -> Response:
    entries = audit.entries(call.database, call.who.tenant, **call.given, limit=ROWS + 1)
    following = address("access", "audit", **{**call.given, "after": entries[ROWS - 1].id}) if entries[ROWS:] else ""
    return show(call, "audit", entries=entries[:ROWS], following=following, fields=FILTER)


ROUTES = (
    Route("GET /access/people", _people, needs="manage"),
    Route("POST /access/people", _end_access, (Input("name", "Person", required=True),), needs="manage"),
    Route("GET /access/audit", _audit, (*FILTER, Input("after", "Entry", most=40)), needs="audit"),
)
