"""Stores and finds the people who have signed in.

The sign-in provider says which groups a person is in, and the configuration gives roles to groups (*grants*). Only the groups are stored,
not the roles, so that a changed configuration applies at once.
"""

import json
from collections.abc import Iterable
from sqlite3 import Row
from typing import NamedTuple

from supportable.serve import clock
from supportable.serve.access.roles import UNLIMITED, Grant, Requester
from supportable.serve.storage.database import Database, from_row

_SELECT_PEOPLE = "SELECT account, name, email, member_of, seen_at FROM people WHERE tenant = 'local'"


class Person(NamedTuple):
    """`account` is the provider's permanent id. `name` is unique and never changes, because cases name their owners by it."""

    account: str
    name: str
    email: str
    groups: tuple[str, ...]
    seen_at: str = ""

    def who(self, configured: Iterable[Grant]) -> Requester:
        """Return the person as the sender of a request: with the roles of their groups, and limited to the owners that they may read."""
        grants = tuple(grant for grant in configured if grant.group in self.groups)
        return Requester(self.name, UNLIMITED, self.account, grants).acting("read")


def _people(rows: Iterable[Row]) -> list[Person]:
    return [from_row(Person, row, groups=tuple(json.loads(row["member_of"]))) for row in rows]


def everybody(database: Database) -> list[Person]:
    """Return all people, by name."""
    return sorted(_people(database.rows(_SELECT_PEOPLE)), key=lambda person: person.name.casefold())


def by_account(database: Database, account: str) -> Person | None:
    """Return the person with an account."""
    return next(iter(_people(database.rows(f"{_SELECT_PEOPLE} AND account = ?", account))), None)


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
