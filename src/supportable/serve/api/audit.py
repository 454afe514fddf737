"""The audit log."""

from __future__ import annotations

from urllib.parse import urlencode

from starlette.responses import Response

from supportable.serve.access import audit
from supportable.serve.api.replies import AT, PAGING, reply
from supportable.serve.web.calls import Call, Route
from supportable.serve.web.inputs import Input

FILTER = (Input("kind", "Kind", choices={kind: kind for kind in audit.KINDS}), Input("person", "Person", most=200))


def list_audit_entries(call: Call) -> Response:
    """List sign-ins, refusals, tokens, changes, deletions and exports, newest first."""
    limit = call["limit"]
    entries = audit.entries(call.database, call.who.tenant, **{**call.given, "limit": limit + 1})
    following = f"{call.request.url.path}?{urlencode({**call.sent, 'after': entries[limit - 1].id})}" if entries[limit:] else None
    headers = {"link": f'<{following}>; rel="next"'} if following else {}
    return reply({"items": [entry._asdict() for entry in entries[:limit]], "next": following}, headers=headers)


ROUTES = (Route(f"GET {AT}/audit-log", list_audit_entries, (*FILTER, *PAGING), needs="audit", gives="AuditEntry[]"),)
