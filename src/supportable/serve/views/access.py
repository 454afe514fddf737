"""The Account page: who is signed in, and their tokens, with which programs and nodes call the API.

A token's secret is shown once, on the page that answers the form, because only its digest is stored.
"""

from starlette.responses import Response

from supportable.serve.access import owner_names, signing_in, tokens
from supportable.serve.config import Proxy
from supportable.serve.storage import audit, keys, replies
from supportable.serve.use_cases import deployments
from supportable.serve.views.frame import NOTICE_RECEIPT, go_to, go_to_with_notice, notices_for, show
from supportable.serve.web.calls import Call, Route
from supportable.serve.web.inputs import Input
from supportable.serve.web.origins import own_origin

_NAME = Input("name", "Purpose", required=True, maximum=120)
_MAY = Input("may", "Permission", choices=tokens.DESCRIPTIONS, default="read")
_DAYS = Input("days", "Days until it expires", "number", default=keys.TOKEN_DAYS, maximum=keys.TOKEN_DAYS_MAX)
_DEPLOYMENT = Input(
    "deployment", "Deployment", maximum=120, help="Only for sending evidence. If none has this name, the first report creates it."
)
_OWNER = Input("owner", "Owner", maximum=200, help="Optional. Limits the token to this owner's systems; a new deployment gets this owner.")
_REPEATED = Input("repeated", "The form was sent again", "flag")


def _account_page(call: Call, secret: str = "", warning: str = "") -> Response:
    """Show the page, with the `secret` of a token that was just created."""
    settings = call.console.settings
    permissions = {kind: _MAY.choices[kind] for kind in tokens.kinds_for(call.who)}
    fields = [_NAME, _MAY._replace(choices=permissions), _DAYS]
    if call.who.can("send"):
        fields.append(_DEPLOYMENT)
    fields.append(_OWNER._replace(choices={owner: owner for owner in call.who.owners or ()}))
    existing = tokens.list_revocable(call.database, call.who)
    created = keys.find_key(call.database, secret, kind=keys.TOKEN) if secret else None
    roles = signing_in.describe_roles(call.who) if settings.url else ""
    return show(
        call,
        "access",
        tokens=existing,
        names=deployments.visible_names(call),
        notices=notices_for(call),
        is_repeated=call.given.get(_REPEATED.name),
        fields=fields,
        may=tokens.DESCRIPTIONS,
        secret=secret,
        created=created,
        warning=warning,
        origin=own_origin(call.request, settings),
        roles=roles,
        can_sign_out=not isinstance(settings.sign_in, Proxy),
    )


def _create_token(call: Call) -> Response:
    secret, detail = tokens.create(call.database, call.who, **call.given)
    call.audit(audit.TOKEN, detail)
    if call.once:
        # Reloading the page sends the form again. That must neither create a second token, nor need the secret to be stored.
        replies.save_reply(call.database, call.once, reply=go_to("access", repeated="true"))
    in_use = owner_names.owners_in_use(call.database, call.who)
    return _account_page(call, secret, owner_names.warning_for(call["owner"], in_use))


def _revoke(call: Call) -> Response:
    token = tokens.revoke(call.database, call.who, call["token"])
    call.audit(audit.TOKEN, f"Revoked the token “{token.name}” of {token.person}")
    notice = f"Revoked the token “{token.name}”."
    if token.scope.node:
        notice += " To report again, the node must enrol again."
    elif token.scope.deployment:
        notice += " To report again, its nodes need a new token."
    return go_to_with_notice(call, "access", notice=notice)


ROUTES = (
    Route("GET /access", _account_page, (NOTICE_RECEIPT, _REPEATED)),
    Route("POST /access", _create_token, (_NAME, _MAY, _DAYS, _DEPLOYMENT, _OWNER), needs="read", show_again=_account_page, only_once=True),
    Route(
        "POST /access/revoke", _revoke, (Input("token", "Token", required=True),), needs="read", show_again=_account_page, only_once=True
    ),
)
