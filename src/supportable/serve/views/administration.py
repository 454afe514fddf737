"""The administrators' pages: the people who have signed in, the audit log, and the outbox of notifications.

The two long lists fetch one row more than a page shows, to know whether a further page follows.
"""

from starlette.responses import Response

from supportable.formatting.words import counted
from supportable.serve.access import signing_in, tokens
from supportable.serve.api.audit import FILTER
from supportable.serve.refusals import not_found
from supportable.serve.storage import audit, keys, outbox, people
from supportable.serve.use_cases import cases, deployments
from supportable.serve.views.frame import NOTICE_RECEIPT, ROWS_PER_PAGE, go_to, go_to_with_notice, notices_for, show
from supportable.serve.web.calls import Call, Route, address
from supportable.serve.web.inputs import Input, label_choices


def _people_page(call: Call) -> Response:
    listed = [(person, signing_in.describe_roles(person.who(call.console.settings.grants))) for person in people.everybody(call.database)]
    return show(call, "people", people=listed, notices=notices_for(call))


def _named_person(call: Call) -> people.Person:
    person = next((person for person in people.everybody(call.database) if person.name == call["name"]), None)
    if person is None:
        raise not_found("person")
    return person


def _revoke_page(call: Call) -> Response:
    """Say what will stop with a person's tokens and which cases they leave, and ask whether their nodes shall go on reporting."""
    person = _named_person(call)
    everybodys = keys.tokens_of(call.database)
    persons_tokens = [token for token in everybodys if token.account == person.account]
    return show(
        call,
        "people_revoke",
        person=person,
        reporting=[token for token in persons_tokens if token.scope.deployment],
        others=[token for token in persons_tokens if not token.scope.deployment],
        handed_over=[token for token in everybodys if token.belongs_to_system and token.person == person.name],
        open_cases=cases.list_visible(call, owner=person.name, is_open=True),
        names=deployments.visible_names(call),
        may=tokens.DESCRIPTIONS,
    )


def _end_access(call: Call) -> Response:
    call.database.begin()
    person = _named_person(call)
    reporting = [token for token in keys.tokens_of(call.database, account=person.account) if token.scope.deployment]
    of_nodes = f"{counted(len(reporting), 'token')} of nodes"
    outcome = ""
    if reporting and call["keep_nodes"]:
        for token in reporting:
            keys.hand_to_system(call.database, token)
        outcome = f", except {of_nodes}, which go on reporting"
    elif reporting:
        outcome = f", including {of_nodes}, which must enrol again"
    count = people.end_access(call.database, person.account)
    audit_text = f"Revoked all sessions and tokens of {person.name}"
    call.audit(audit.TOKEN, f"{audit_text} ({count}){outcome}")
    return go_to_with_notice(call, "access", "people", notice=f"{audit_text}{outcome}.")


def _audit_page(call: Call) -> Response:
    entries = audit.list_entries(call.database, **call.given, limit=ROWS_PER_PAGE + 1)
    following = ""
    if len(entries) > ROWS_PER_PAGE:
        following = address("access", "audit", **{**call.given, "after": entries[ROWS_PER_PAGE - 1].id})
    return show(call, "audit", entries=entries[:ROWS_PER_PAGE], following=following, fields=FILTER)


def _messages_page(call: Call) -> Response:
    messages = outbox.list_recent(call.database, **call.given, limit=ROWS_PER_PAGE + 1)
    following = ""
    if len(messages) > ROWS_PER_PAGE:
        following = address("access", "messages", state=call["state"], before=messages[ROWS_PER_PAGE - 1].id)
    values = {"counts": outbox.counts(call.database), "is_configured": call.console.settings.notifications is not None}
    return show(call, "messages", messages=messages[:ROWS_PER_PAGE], following=following, **values)


def _retry_or_discard(call: Call) -> Response:
    if call["action"] == "retry":
        count = counted(outbox.retry(call.database), "message")
        call.audit(audit.CHANGE, f"Queued {count} again")
    else:
        count = counted(outbox.discard(call.database), "message")
        call.audit(audit.DELETION, f"Discarded {count} that had failed")
    return go_to("access", "messages")


_PERSON = Input("name", "Person", required=True)
_KEEP_NODES = Input("keep_nodes", "Keep the nodes running", "flag")
_STATE = Input("state", "State", choices=label_choices((outbox.PENDING, outbox.SENT, outbox.FAILED)))
_ACTION = Input("action", "Action", required=True, choices=label_choices(("retry", "discard")))
ROUTES = (
    Route("GET /access/messages", _messages_page, (_STATE, Input("before", "Message", maximum=80)), needs="manage"),
    Route("POST /access/messages", _retry_or_discard, (_ACTION,), needs="manage"),
    Route("GET /access/people", _people_page, (NOTICE_RECEIPT,), needs="manage"),
    Route("GET /access/people/revoke", _revoke_page, (_PERSON,), needs="manage"),
    Route("POST /access/people", _end_access, (_PERSON, _KEEP_NODES), needs="manage", only_once=True),
    Route("GET /access/audit", _audit_page, (*FILTER, Input("after", "Entry", maximum=40)), needs="audit"),
)
