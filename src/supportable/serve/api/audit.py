"""The API for the audit log, which records who signed in, was refused, or changed something."""

from starlette.responses import Response

from supportable.serve.api.replies import PAGING, TENANT_PATH, page_reply
from supportable.serve.storage import audit
from supportable.serve.web.calls import Call, Route
from supportable.serve.web.inputs import Input

FILTER = (Input("kind", "Kind", choices={kind: kind for kind in audit.KINDS}), Input("person", "Person", maximum=200))


def list_audit_entries(call: Call) -> Response:
    """List sign-ins, refusals, tokens, changes, deletions and exports, newest first."""
    limit = call["limit"]
    entries = audit.list_entries(call.database, **{**call.given, "limit": limit + 1})
    cursor = entries[limit - 1].id if len(entries) > limit else ""
    keys = ("id", "at", "person", "token", "client", "kind", "action", "detail")
    return page_reply(call, (dict(zip(keys, entry, strict=True)) for entry in entries[:limit]), cursor)


ROUTES = (Route(f"GET {TENANT_PATH}/audit-log", list_audit_entries, (*FILTER, *PAGING), needs="audit", response="AuditEntry[]"),)
