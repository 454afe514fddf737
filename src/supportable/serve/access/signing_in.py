"""Makes a person from what the sign-in provider says, and describes their roles and groups for the logs."""

import re
from collections.abc import Iterable
from datetime import timedelta

from supportable.serve.access.roles import Requester
from supportable.serve.config import Settings
from supportable.serve.refusals import Refusal
from supportable.serve.storage.people import Person

SESSION_LASTS = timedelta(hours=12)
"""After this the provider is asked again, and so a change of groups takes effect."""
_NAME_MAX = 100


def person_from(account: str, name: str, email: str, groups: Iterable[str]) -> Person:
    """Return a person from what a provider or proxy says, with a name of one printable line and only a plain mail address.

    >>> person_from("17", " Eva   Berg ", "Eva <eva@example.com>", ["dba", "", "dba"])
    Person(account='17', name='Eva Berg', email='', groups=('dba',), seen_at='')
    """
    printable_name = "".join(letter if letter.isprintable() else " " for letter in name)
    one_line_name = " ".join(printable_name.split()) or "unnamed"
    address = email if re.fullmatch(r"[A-Za-z0-9._%+'-]{1,64}@[A-Za-z0-9.-]{1,253}", email) else ""
    escaped_account = ascii(account)[1:-1]  # without the quotes
    return Person(escaped_account, one_line_name[:_NAME_MAX], address, tuple(sorted(set(filter(None, groups)))))


def describe_sign_in(who: Requester) -> str:
    """Return what the audit log says about a sign-in."""
    return f"Signed in as {describe_roles(who)}"


def describe_roles(who: Requester) -> str:
    """Return a person's roles, each with the owners that it is limited to."""
    roles = []
    for grant in who.grants:
        limit = f" for {', '.join(grant.owners)}" if grant.owners else ""
        roles.append(grant.role + limit)
    return "; ".join(dict.fromkeys(roles)) or "no role"


def no_role(diagnosis: str = "") -> Refusal:
    """Return the refusal for a person who is in none of the configured groups."""
    hint = "ask its operator to add you to a group that has access"
    return Refusal(403, "your account has no role on this server", hint, diagnosis=diagnosis)


def describe_groups(person: Person, settings: Settings) -> str:
    """Return the groups of a person who has no role; first those that differ from a configured one only in case, path or domain."""
    if not person.groups:
        return "no group arrived"
    configured = {_short_name(grant.group): grant.group for grant in settings.grants}
    similar = [f"`{group}` is not `{configured[_short_name(group)]}`" for group in person.groups if _short_name(group) in configured]
    return "; ".join(["no group is listed in `access`", *similar, f"groups seen: {', '.join(person.groups)}"])


def _short_name(group: str) -> str:
    """Return a group's name in lower case and without its path or domain: `dba` for `/staff/DBA`."""
    return re.split(r"[/\\]", group)[-1].casefold()
