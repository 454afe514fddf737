"""Creates, lists and revokes API tokens. A token belongs to the person who made it, and never has a right that they lack.

`may` is the kind of a token, a key of `DESCRIPTIONS`. Its scope can limit it to the systems of one owner (a team or customer) or, for
a token that may `send`, to one deployment (a saved cluster or machine).

A token that reports to a deployment can outlast its maker's rights: when the deployment gets another owner, or its maker leaves, it is
*handed over*, and from then on belongs to the system. It can still do nothing but report there.
"""

from supportable.serve.access import visibility
from supportable.serve.access.roles import OPERATOR, TOKEN_RIGHTS, Requester
from supportable.serve.config import Settings
from supportable.serve.refusals import Refusal, not_found
from supportable.serve.storage import keys, ownership, people, sources
from supportable.serve.storage.answers import NO_OWNER, owner_label
from supportable.serve.storage.database import Database
from supportable.serve.storage.keys import AccessKey, TokenScope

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


def holder_of(database: Database, settings: Settings, key: AccessKey) -> Requester:
    """Return who holds a token or a session, with the roles that they have now, narrowed to the key's owner if it has one."""
    if key.belongs_to_system:
        # Like a `send` token from the command line, it acts under its own name, and its scope limits it.
        return Requester(key.name, key.may, grants=OPERATOR, token=key.id, token_name=key.name)
    person = people.by_account(database, key.account) if key.account else None
    if person:
        grants = person.who(settings.grants).grants
    elif key.account:
        grants = ()  # The key's account is unknown.
    else:
        grants = OPERATOR
    owner = key.scope.owner
    if owner and key.may != "send":
        covering_owner = [grant for grant in grants if grant.owners is None or owner in grant.owners]
        grants = tuple(grant._replace(owners=(owner,)) for grant in covering_owner)
    return Requester(key.person, key.may, key.account, grants, token=key.id, token_name=key.name)


def can_report(database: Database, settings: Settings, token: AccessKey) -> bool:
    """Whether a token for a deployment has the right to report there. It has not if its maker lost the role for that owner."""
    return visibility.sees_deployment(database, holder_of(database, settings, token).acting("send"), token.scope.deployment)


def kinds_for(who: Requester) -> list[str]:
    """Return the kinds of token that a person may create."""
    return [kind for kind, rights in TOKEN_RIGHTS.items() if all(map(who.can, rights))]


def create(database: Database, who: Requester, *, may: str, name: str, days: int, deployment: str = "", owner: str = "") -> tuple[str, str]:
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
    elif owner and not visibility.sees_owner(who.acting(may), owner):
        hint = f"leave the owner out, or use one of: {', '.join(who.acting(may).owners or ())}"
        raise Refusal(403, f"your role does not allow a token that may `{may}` for the owner “{owner}”", hint)
    database.begin()
    scope = _scope_for_sending(database, who.acting("send"), deployment, owner) if deployment else TokenScope(owner)
    secret = keys.make_token(database, who._replace(may=may), name=name, days=days, scope=scope)
    scope_text = ""
    if deployment:
        scope_text = f" for {deployment}"
    elif owner:
        scope_text = f" for the owner {owner}"
    return secret, f"Created the token “{name}” ({may}{scope_text}, {days} days)"


def _scope_for_sending(database: Database, who: Requester, deployment: str, owner: str) -> TokenScope:
    """Return the scope for the visible deployment with this name, or else with this id; without one, for a new deployment."""
    for deployment_id, present_owner in ownership.by_deployment_called(database, deployment).items():
        if not visibility.sees_owner(who.acting("read"), present_owner):
            continue
        visibility.check_visible(database, who, "deployment", deployment_id)
        if owner not in ("", owner_label(present_owner)):
            hint = "leave the owner out, or use another name"
            raise Refusal(409, f"the deployment “{deployment}” already exists with another owner", hint)
        return TokenScope(deployment=deployment_id)
    new_owner = visibility.owner_to_assign(who, owner)
    return TokenScope("" if new_owner == NO_OWNER else new_owner, new_deployment=deployment)


def list_revocable(database: Database, who: Requester) -> list[AccessKey]:
    """Return the tokens that a person may revoke: their own, and those that report to systems which they may change.

    An administrator may revoke everybody's.
    """
    everybodys = keys.tokens_of(database)
    if who.can("manage"):
        return everybodys
    changeable = set()
    if who.can("send"):
        sender = who.acting("send")
        changeable = {deployment for deployment, owner in ownership.by_deployment(database).items() if visibility.sees_owner(sender, owner)}
    return [token for token in everybodys if _is_own(who, token) or token.scope.deployment in changeable]


def _is_own(who: Requester, token: AccessKey) -> bool:
    if token.account != who.account:
        return False
    # Keys from the command line have no account. Of each other's tokens, they see only the kinds that they could create.
    return bool(who.account) or token.may in kinds_for(who)


def revoke(database: Database, who: Requester, token_id: str) -> AccessKey:
    """Revoke a token, and return it."""
    database.begin()
    token = next((token for token in list_revocable(database, who) if token.id == token_id), None)
    if token is None:
        raise not_found("token")
    keys.revoke(database, token)
    return token


def hand_over(database: Database, settings: Settings, deployment: str) -> None:
    """Keep the nodes of a deployment reporting. Call it just before the deployment, or its tokens, go to another owner."""
    stored = sources.load_deployment(database, deployment)
    # A token that was made before the deployment, and has not been used yet, finds it only by its name and present owner.
    keys.bind_tokens(database, TokenScope(stored.owner, new_deployment=stored.name), deployment)
    for token in keys.tokens_of_deployment(database, deployment):
        # A token that stopped with its maker's role must not come back to life.
        if can_report(database, settings, token):
            keys.hand_to_system(database, token)
