"""The one place where rights are checked, for pages, downloads, the API, metrics and MCP.

`identify` finds who sends a request, and `authorise` whether they may use its route. Three things limit a sender:

- Their *key*, which is a browser's session or a program's token. `key.may` is its kind: a `read` token cannot write.
- Their *grants*: the roles that their groups give them. Keys made on the command line have the role of an administrator.
- The *owners* (customers or teams) to whose systems a grant or a token is limited. `None` stands for all owners.

Use cases check what a body names (`access/visibility.py`), and which tokens a role may create (`access/tokens.py`).
"""

from collections.abc import Mapping

from starlette.requests import Request

from supportable.serve import clock
from supportable.serve.access import proxy, signing_in, tokens, visibility
from supportable.serve.access.roles import ADMINISTRATOR, ROLES, UNLIMITED, Requester
from supportable.serve.config import Proxy, Settings
from supportable.serve.refusals import Refusal, not_found
from supportable.serve.storage import audit, keys, people
from supportable.serve.storage.database import Database
from supportable.serve.storage.schema import TENANT
from supportable.serve.web.calls import Route, decode_segment
from supportable.serve.web.origins import client_of, cookie_name

NOBODY = Requester("", "", grants=(), owners=())


class NotSignedIn(Refusal):
    """A page was requested without a valid session. That is how every visit begins, so the audit log leaves it out."""

    def __init__(self, settings: Settings) -> None:
        hint = "open the link that `supportable serve` printed; `supportable serve link` prints a new one"
        super().__init__(401, "you are not signed in", None if settings.url else hint)


def identify(database: Database, settings: Settings, request: Request, route: Route) -> Requester:
    """Return the sender: a program by its token, a person by the cookie or by the proxy's headers."""
    if route.for_programs:
        return _token_holder(database, settings, request)
    if isinstance(settings.sign_in, Proxy):
        return _named_by_proxy(database, settings, settings.sign_in, request)
    key = keys.find_key(database, request.cookies.get(cookie_name(request, settings), ""), kind=keys.BROWSER)
    # A session from a link (no account) does not count on a team server (which has a URL), nor one from a provider on a local console.
    if key is None or bool(key.account) != bool(settings.url):
        raise NotSignedIn(settings)
    return tokens.holder_of(database, settings, key)._replace(may=UNLIMITED if key.may == "write" else key.may, token="")


def _token_holder(database: Database, settings: Settings, request: Request) -> Requester:
    scheme, _, secret = request.headers.get("authorization", "").partition(" ")
    # Outlook sends `Bearer` without a token, to show that it can use OAuth.
    in_header = scheme.lower() == "bearer" and bool(secret.strip())
    key = keys.find_key(database, secret.strip() if in_header else request.query_params.get("token", ""), kind=keys.TOKEN)
    # URLs end up in logs and other programs, so only a token that is limited to the calendar may appear in one.
    if key is None or not (in_header or key.may == "calendar"):
        hint = "send `Authorization: Bearer TOKEN`; create a token on the Account page, or with `supportable serve token NAME`"
        raise Refusal(401, "the token is missing, unknown, revoked or expired", hint)
    return tokens.holder_of(database, settings, key)


def _named_by_proxy(database: Database, settings: Settings, trusted: Proxy, request: Request) -> Requester:
    """Return the person in the proxy's headers. Record a sign-in if they are new, have changed, or were last seen a session ago."""
    proxy_person = proxy.person_in(request.headers, trusted)
    person = people.by_account(database, proxy_person.account)
    if person is None and not proxy_person.who(settings.grants).grants:
        person = proxy_person  # A stranger without a role is not stored, and is refused below.
    elif (
        person is None
        or (person.email, person.groups) != (proxy_person.email, proxy_person.groups)
        or person.seen_at < clock.now(-signing_in.SESSION_LASTS)
    ):
        person = people.record(database, proxy_person)
        detail = signing_in.describe_sign_in(person.who(settings.grants))
        audit.record(database, person.who(settings.grants), audit.SIGN_IN, detail, action="proxy", client=client_of(request, settings))
        database.commit()
    who = request.state.who = person.who(settings.grants)
    if not who.grants:
        raise signing_in.no_role(f"header {trusted.groups_header}: {signing_in.describe_groups(person, settings)}")
    return who


def authorise(database: Database, who: Requester, route: Route, parts: Mapping[str, str]) -> Requester:
    """Refuse a route that the sender may not use, or whose path parameters (`parts`) name what they may not see.

    Return the sender, limited to the owners for whom they have the route's right.
    """
    if parts.get("tenant", TENANT) != TENANT:
        raise not_found("address")
    if not who.grants:
        raise signing_in.no_role()
    if not who.key_allows(route.right):
        hint = f"`supportable serve token NAME --may {route.right}` creates one"
        raise Refusal(403, f"this needs a token that may `{route.right}`", hint)
    if not who.can(route.right):
        needed = next((role for role, rights in ROLES.items() if route.right in rights), ADMINISTRATOR)
        raise Refusal(403, f"this needs the {needed} role, and yours is {who.role}", "ask an administrator of this server")
    who = who.acting(route.right)
    if route.all_owners and who.owners is not None:
        raise Refusal(403, "this concerns the systems of all owners, and your access is limited to some", "yours are listed under Systems")
    for what, name in parts.items():
        visibility.check_visible(database, who, what, decode_segment(name))
    return who
