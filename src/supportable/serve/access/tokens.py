"""Creates, lists and revokes API tokens. A token belongs to the person who made it, and never has a right that they lack.

`may` is the kind of a token, a key of `DESCRIPTIONS`. Its scope can limit it to the systems of one owner (a team or customer) or, for
a token that may `send`, to one deployment (a saved cluster or machine).
"""

from __future__ import annotations

from supportable.serve.access import visibility
from supportable.serve.access.roles import TOKEN_RIGHTS, Who
from supportable.serve.refusals import Refusal, not_found
from supportable.serve.storage import keys
from supportable.serve.storage.database import Database
from supportable.serve.storage.keys import Key, Scope

DESCRIPTIONS = {
    "read": "read",
    "write": "read and change",
    "judge": "only ask questions",
    "calendar": "only read the calendar",
    "metrics": "only read the metrics",
    "send": "only send a node's evidence",
    "enrol": "only enrol an owner's nodes",
    "audit": "only read the audit log",
}


def kinds_for(who: Who) -> list[str]:
    """Return the kinds of token that a person may create."""
    return [kind for kind, rights in TOKEN_RIGHTS.items() if all(map(who.can, rights))]


def create(database: Database, who: Who, *, may: str, name: str, days: int, deployment: str = "", owner: str = "") -> tuple[str, str]:
    """Return a new token, and what the audit log says about it. `deployment` is the id or name of one that exists, or a new name."""
    if may not in kinds_for(who):
        raise Refusal(403, f"your role cannot create a token that may `{may}`", f"it can create these: {', '.join(kinds_for(who))}")
    if (may == "send") != bool(deployment):
        hint = "give both, or neither; one token that may `enrol` serves all of an owner's nodes"
        raise Refusal(422, "a token that may `send` needs a deployment, and no other token takes one", hint)
    if owner and may in ("judge", "audit"):
        raise Refusal(422, f"a token that may `{may}` cannot be limited to an owner", "leave the owner out")
    if may == "enrol":
        owner = visibility.owner_to_assign(who.acting(may), owner)
    database.begin()
    scope = _scope_for_sending(database, who.acting("send"), deployment, owner) if deployment else Scope(owner)
    secret = keys.make_token(database, who._replace(may=may), name=name, days=days, scope=scope)
    about = ""
    if deployment:
        about = f" for {deployment}"
    elif owner:
        about = f" for the owner {owner}"
    return secret, f"Created the token “{name}” ({may}{about}, {days} days)"


def _scope_for_sending(database: Database, who: Who, deployment: str, owner: str) -> Scope:
    """Return the scope for the visible deployment with this name, or else with this id; without one, for a new deployment."""
    query = "SELECT id, owner FROM deployments WHERE tenant = ? AND (name = ? OR id = ?) ORDER BY name != ?"
    for deployment_id, present_owner in database.rows(query, who.tenant, deployment, deployment, deployment):
        if visibility.sees_owner(who, present_owner):
            if owner not in ("", present_owner):
                raise Refusal(
                    409, f"the deployment “{deployment}” already exists with another owner", "leave the owner out, or use another name"
                )
            return Scope(deployment=deployment_id)
    return Scope(visibility.owner_to_assign(who, owner), new_deployment=deployment)


def listed(database: Database, who: Who) -> list[Key]:
    """Return the tokens that a person may revoke: their own, and for an administrator everybody's."""
    if who.can("manage"):
        return keys.tokens_of(database, who.tenant)
    own_tokens = keys.tokens_of(database, who.tenant, account=who.account)
    if who.account:
        return own_tokens
    # Keys from the command line have no account. Of each other's tokens, they see only the kinds that they could create.
    return [token for token in own_tokens if token.may in kinds_for(who)]


def revoke(database: Database, who: Who, token_id: str) -> str:
    """Revoke a token, and return what the audit log says about it."""
    token = next((token for token in listed(database, who) if token.id == token_id), None)
    if token is None:
        raise not_found("token")
    keys.revoke(database, token)
    return f"Revoked the token “{token.name}” of {token.person}"
