"""Keys: sign-in links that work once, the sessions of browsers, and tokens for programs.

The `make_...` functions return a random secret, and `find_key` finds its key again. Only the secret's digest is stored, and every key
expires. Using one writes nothing, except that a report renews the token of an *enrolled* node: one that got its own token by sending
its first bundle of evidence with an `enrol` token.
"""

# ruff: noqa: S608 - statements are put together from our own pieces; values are always bound

from datetime import timedelta
from hashlib import sha256
from secrets import token_urlsafe
from typing import NamedTuple

from supportable.errors import UsageError
from supportable.evidence.collectors.token_files import ENROLMENT_PREFIX
from supportable.serve.access.roles import Requester
from supportable.serve.clock import now
from supportable.serve.storage.database import Database, from_row
from supportable.serve.storage.schema import TENANT

LINK, BROWSER, TOKEN = "link", "browser", "token"
LINK_LASTS, BROWSER_LASTS = timedelta(hours=1), timedelta(days=30)
TOKEN_DAYS, TOKEN_DAYS_MAX = 90, 366
NODE_TOKEN_LASTS = timedelta(days=TOKEN_DAYS_MAX)
_SYSTEM_OWNED_ACCOUNT = "\nsystem"
"""The account of a token that belongs to its system. No person's account has a line break."""


class TokenScope(NamedTuple):
    """What a token is bound to.

    A `send` token reports to the deployment with the id `deployment`, or to one that its first report creates with the name
    `new_deployment` for `owner`. Any other token with an `owner` is limited to that owner's systems. A `node` got its token by
    enrolling with the `bundle` of that digest.
    """

    owner: str = ""
    deployment: str = ""
    new_deployment: str = ""
    node: str = ""
    bundle: str = ""


UNBOUND = TokenScope()


class AccessKey(NamedTuple):
    """A key without its secret. `id` is the beginning of its digest, and `may` is what it allows, such as `send` or `enrol`."""

    id: str
    person: str
    account: str
    name: str
    may: str
    ends_at: str
    scope: TokenScope

    @property
    def belongs_to_system(self) -> bool:
        """Whether this `send` token was handed over to its deployment. `person` then only says who made it."""
        return self.account == _SYSTEM_OWNED_ACCOUNT


def _digest(secret: str) -> str:
    return sha256(secret.encode(errors="replace")).hexdigest()


def _digest_range(key_id: str) -> tuple[str, str]:
    """Return the bounds of the digests that begin with an id, which has 16 of their 64 hex digits."""
    return key_id, key_id + "f" * 48


def _find_unexpired(database: Database, kind: str, condition: str, *values: object) -> list[AccessKey]:
    query = f"SELECT *, substr(digest, 1, 16) AS id FROM keys WHERE kind = ? AND ends_at > ? AND {condition} ORDER BY made_at, digest"
    return [from_row(AccessKey, row, scope=from_row(TokenScope, row)) for row in database.rows(query, kind, now(), *values)]


def _make_key(database: Database, who: Requester, *, kind: str, lasts: timedelta, name: str = "", scope: TokenScope = UNBOUND) -> str:
    prefix = ""
    if kind == TOKEN:
        prefix = ENROLMENT_PREFIX if who.may == "enrol" else "sup_"
    secret = prefix + token_urlsafe(32)
    database.write("DELETE FROM keys WHERE ends_at <= ?", now())
    row = {"digest": _digest(secret), "kind": kind, "tenant": TENANT, "person": who.person, "name": name, "may": who.may}
    row |= {"made_at": now(), "ends_at": now(lasts)}
    # Empty columns of schema 3 are left out, so that `serve token` and `serve link` work before the server has migrated its data.
    later_columns = {"account": who.account, "owner": scope.owner, "deployment": scope.deployment}
    later_columns |= {"new_deployment": scope.new_deployment, "node": scope.node, "bundle": scope.bundle}
    row |= {column: value for column, value in later_columns.items() if value}
    database.write(f"INSERT INTO keys ({', '.join(row)}) VALUES ({', '.join('?' * len(row))})", *row.values())
    return secret


def make_link(database: Database, who: Requester) -> str:
    """Return the secret of a link that signs in once."""
    return _make_key(database, who, kind=LINK, lasts=LINK_LASTS)


def make_session(database: Database, who: Requester, lasts: timedelta) -> str:
    """Return the secret of a browser's cookie."""
    return _make_key(database, who, kind=BROWSER, lasts=lasts)


def make_token(database: Database, who: Requester, *, name: str, days: int, scope: TokenScope = UNBOUND) -> str:
    """Return a new token of the kind `who.may`."""
    if not 1 <= days <= TOKEN_DAYS_MAX:
        raise UsageError(f"a token cannot last {days} days", None, f"every token expires: give 1 to {TOKEN_DAYS_MAX} days")
    return _make_key(database, who, kind=TOKEN, lasts=timedelta(days=days), name=name, scope=scope)


def find_key(database: Database, secret: str, *, kind: str) -> AccessKey | None:
    """Return the key with a secret; `None` if it is unknown, expired or of another kind."""
    return next(iter(_find_unexpired(database, kind, "digest = ?", _digest(secret))), None)


def use_link(database: Database, link: str) -> Requester | None:
    """Use up a link, and return whom it signs in. Of two requests at the same moment only one succeeds."""
    key = find_key(database, link, kind=LINK)
    if key is None or not end_key(database, link):
        return None
    return Requester(key.person, key.may)


def end_key(database: Database, secret: str) -> bool:
    """Delete a key; return whether there was one."""
    return database.write("DELETE FROM keys WHERE digest = ?", _digest(secret)) == 1


def tokens_of(database: Database, *, account: str | None = None) -> list[AccessKey]:
    """Return the valid tokens of an account or, with `None`, of everybody; the oldest first."""
    return _find_unexpired(database, TOKEN, "tenant = 'local' AND account = coalesce(?, account)", account)


def list_holders(database: Database) -> list[str]:
    """Return the people who have a key of any kind."""
    return [row["person"] for row in database.rows("SELECT DISTINCT person FROM keys WHERE tenant = 'local'")]


def token_with_id(database: Database, token: str) -> AccessKey | None:
    """Return a valid token by its id."""
    candidates = _find_unexpired(database, TOKEN, "digest BETWEEN ? AND ? AND tenant = 'local'", *_digest_range(token))
    return next((key for key in candidates if key.id == token), None)


def tokens_of_node(database: Database, scope: TokenScope) -> list[AccessKey]:
    """Return the tokens that a node of a deployment got by enrolling."""
    return _find_unexpired(database, TOKEN, "tenant = 'local' AND deployment = ? AND node = ?", scope.deployment, scope.node)


def tokens_of_deployment(database: Database, deployment: str) -> list[AccessKey]:
    """Return the tokens that report to a deployment."""
    return _find_unexpired(database, TOKEN, "tenant = 'local' AND deployment = ?", deployment)


class ExpiringToken(NamedTuple):
    """A token with the id and name of its `deployment`, and its `owner`, if it has these. `account` is empty for the operator's."""

    digest: str
    name: str
    may: str
    ends_at: str
    account: str
    deployment: str
    deployment_name: str
    owner: str


def list_expiring(database: Database, *, before: str) -> list[ExpiringToken]:
    """Return the tokens that end before a time, also those that have ended; the earliest first."""
    query = """
        SELECT k.digest, k.name, k.may, k.ends_at, k.account, k.deployment,
            coalesce(d.name, k.new_deployment) AS deployment_name, coalesce(d.owner, k.owner) AS owner
        FROM keys k LEFT JOIN deployments d ON d.tenant = k.tenant AND d.id = k.deployment
        WHERE k.tenant = 'local' AND k.kind = ? AND k.ends_at < ? ORDER BY k.ends_at"""
    return database.records(ExpiringToken, query, TOKEN, before)


def hand_to_system(database: Database, token: AccessKey) -> None:
    """Make a token that reports to a deployment independent of the person who made it."""
    database.write("UPDATE keys SET account = ? WHERE digest BETWEEN ? AND ?", _SYSTEM_OWNED_ACCOUNT, *_digest_range(token.id))


def renew(database: Database, token: AccessKey) -> None:
    """Restart the lifetime of an enrolled node's token."""
    database.write("UPDATE keys SET ends_at = ? WHERE digest BETWEEN ? AND ?", now(NODE_TOKEN_LASTS), *_digest_range(token.id))


def move_node(database: Database, token: AccessKey, deployment: str) -> None:
    """Make an enrolled node report to another deployment."""
    statement = "UPDATE keys SET deployment = ?, name = ? WHERE digest BETWEEN ? AND ?"
    database.write(statement, deployment, f"{token.scope.node} of {deployment}", *_digest_range(token.id))


def revoke(database: Database, token: AccessKey) -> None:
    """Delete a token."""
    database.write("DELETE FROM keys WHERE digest BETWEEN ? AND ?", *_digest_range(token.id))


def bind_tokens(database: Database, scope: TokenScope, deployment: str) -> None:
    """Bind all tokens that wait for the same new deployment to the one that now exists."""
    waiting = "tenant = 'local' AND may = 'send' AND deployment = '' AND owner = ? AND new_deployment = ?"
    database.write(f"UPDATE keys SET deployment = ? WHERE {waiting}", deployment, scope.owner, scope.new_deployment)
