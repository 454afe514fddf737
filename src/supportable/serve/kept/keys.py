"""Who may come in: sign-in links that work once, the browsers that they signed in, and tokens for programs.

In: a secret. Out: `Who`. Only digests are kept, every key has an end, and to use one writes nothing.
"""

from __future__ import annotations

from datetime import timedelta
from hashlib import sha256
from secrets import token_urlsafe
from typing import NamedTuple

from supportable.errors import UsageError
from supportable.serve.clock import now
from supportable.serve.kept.database import Database

LINK, BROWSER, TOKEN = "link", "browser", "token"
LINK_LASTS, BROWSER_LASTS = timedelta(hours=1), timedelta(days=30)
TOKEN_DAYS, TOKEN_DAYS_MAX = 90, 366

RIGHTS = {
    "read": ("judge", "calendar", "read"),
    "write": ("judge", "calendar", "read", "write"),
    "judge": ("judge",),
    "calendar": ("calendar",),
}
"""What a key of each kind may do."""


class Who(NamedTuple):
    """A person, whose data they see, and their right."""

    tenant: str
    person: str
    may: str = "write"


class Token(NamedTuple):
    """What is shown of a token; `id` is the beginning of its digest."""

    id: str
    name: str
    may: str
    ends_at: str


def _digest(secret: str) -> str:
    return sha256(secret.encode(errors="replace")).hexdigest()


def _make(database: Database, who: Who, *, kind: str, lasts: timedelta, name: str = "") -> str:
    secret = ("sup_" if kind == TOKEN else "") + token_urlsafe(32)
    database.write("DELETE FROM keys WHERE ends_at <= ?", now())
    values = (_digest(secret), kind, who.tenant, who.person, name, who.may, now(), now(lasts))
    database.write("INSERT INTO keys (digest, kind, tenant, person, name, may, made_at, ends_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?)", *values)
    return secret


def make_link(database: Database, who: Who) -> str:
    """Return the secret of a link that signs in once."""
    return _make(database, who, kind=LINK, lasts=LINK_LASTS)


def make_token(database: Database, who: Who, *, name: str, days: int) -> str:
    """Return a new token."""
    if not 1 <= days <= TOKEN_DAYS_MAX:
        raise UsageError(f"a token cannot last {days} days", None, f"every token has an end: give 1 to {TOKEN_DAYS_MAX} days")
    return _make(database, who, kind=TOKEN, lasts=timedelta(days=days), name=name)


def holder_of(database: Database, secret: str, *, kind: str) -> Who | None:
    """Return whose key this is, `None` for one that is unknown, over or of another kind."""
    row = database.row("SELECT tenant, person, may FROM keys WHERE digest = ? AND kind = ? AND ends_at > ?", _digest(secret), kind, now())
    return Who(*row) if row is not None else None


def sign_in(database: Database, link: str) -> str | None:
    """Use up a link, and return the secret of the browser; of two at the same moment one gets it."""
    who = holder_of(database, link, kind=LINK)
    return _make(database, who, kind=BROWSER, lasts=BROWSER_LASTS) if who is not None and end_key(database, link) else None


def end_key(database: Database, secret: str) -> bool:
    """End a key; return whether there was one."""
    return database.write("DELETE FROM keys WHERE digest = ?", _digest(secret)) == 1


def tokens_of(database: Database, tenant: str) -> list[Token]:
    """Return the tokens that work, the oldest first."""
    query = "SELECT substr(digest, 1, 16), name, may, ends_at FROM keys WHERE tenant = ? AND kind = ? AND ends_at > ? ORDER BY made_at"
    return [Token._make(row) for row in database.rows(query, tenant, TOKEN, now())]


def revoke(database: Database, tenant: str, *, token: str) -> None:
    """End a token by its id."""
    database.write("DELETE FROM keys WHERE tenant = ? AND kind = ? AND substr(digest, 1, 16) = ?", tenant, TOKEN, token)
