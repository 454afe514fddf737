"""Stores and finds the people who have signed in, and describes their roles and groups for the logs.

The sign-in provider says which groups a person is in, and the configuration gives roles to groups (*grants*). Only the groups are stored,
not the roles, so that a changed configuration applies at once.
"""

import json
import re
from collections.abc import Iterable
from datetime import timedelta
from typing import NamedTuple

from supportable.serve import clock
from supportable.serve.access.roles import UNLIMITED, Requester
from supportable.serve.config import Settings
from supportable.serve.refusals import Refusal
from supportable.serve.storage.database import Database

SESSION_LASTS = timedelta(hours=12)
"""After this the provider is asked again, and so a change of groups takes effect."""
_NAME_MAX = 100
_SELECT_PEOPLE = "SELECT account, name, email, member_of, seen_at FROM people WHERE tenant = 'local'"


class Person(NamedTuple):
    """`account` is the provider's permanent id. `name` is unique and never changes, because cases name their owners by it."""

    account: str
    name: str
    email: str
    groups: tuple[str, ...]
    seen_at: str = ""

    def who(self, settings: Settings) -> Requester:
        """Return the person as the sender of a request: with the roles of their groups, and limited to the owners that they may read."""
        grants = tuple(grant for grant in settings.grants if grant.group in self.groups)
        return Requester(self.name, UNLIMITED, self.account, grants).acting("read")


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


def _people(rows: Iterable[Iterable[str]]) -> list[Person]:
    return [Person(account, name, email, tuple(json.loads(groups)), seen_at) for account, name, email, groups, seen_at in rows]


def everybody(database: Database) -> list[Person]:
    """Return all people, by name."""
    return sorted(_people(database.rows(_SELECT_PEOPLE)), key=lambda person: person.name.casefold())


def by_account(database: Database, account: str) -> Person | None:
    """Return the person with an account."""
    return next(iter(_people(database.rows(f"{_SELECT_PEOPLE} AND account = ?", account))), None)


def by_name(database: Database, settings: Settings, name: str) -> tuple[Person, Requester] | None:
    """Return the person with a name, in any letter case, and their rights; `None` if there is none, or they have no role."""
    person = next((person for person in everybody(database) if person.name.casefold() == name.casefold()), None)
    if person is None:
        return None
    who = person.who(settings)
    return (person, who) if who.grants else None


def record(database: Database, person: Person) -> Person:
    """Store what the provider says about a person now, and return them under their stored name."""
    database.begin()
    known = by_account(database, person.account)
    person = person._replace(name=known.name if known else _free_name(database, person.name), seen_at=clock.now())
    database.write(
        """INSERT INTO people VALUES ('local', ?, ?, ?, ?, ?) ON CONFLICT (tenant, account) DO UPDATE SET
        email = excluded.email, member_of = excluded.member_of, seen_at = excluded.seen_at""",
        *(person.account, person.name, person.email, json.dumps(person.groups), person.seen_at),
    )
    return person


def _free_name(database: Database, wanted: str) -> str:
    """Return a name that nobody has yet: `Eva`, or else `Eva (2)`, and so on."""
    taken_names = {person.name.casefold() for person in everybody(database)}
    name, number = wanted, 1
    while name.casefold() in taken_names:
        number += 1
        name = f"{wanted} ({number})"
    return name


def end_access(database: Database, account: str) -> int:
    """End a person's sessions and tokens, and return how many there were. They have no role until they sign in again."""
    database.write("UPDATE people SET member_of = '[]' WHERE tenant = 'local' AND account = ?", account)
    return database.write("DELETE FROM keys WHERE tenant = 'local' AND account = ?", account)
