"""Roles and rights: decides what the sender of a request may do.

A request comes with a *key*: a token, or a browser's session. It needs its right twice: from that key, and from a role of the key's
person. So an engineer cannot write with a token that may only read, and a viewer cannot write with any token:

>>> Requester("eva", may="read", grants=(Grant("dba", ENGINEER),)).can("write")
False
>>> Requester("max", may="write", grants=(Grant("staff", VIEWER),)).can("write")
False
"""

from typing import NamedTuple

VIEWER, ENGINEER, ADMINISTRATOR = "viewer", "engineer", "administrator"
_READING = ("judge", "calendar", "metrics", "read")
ROLES = {
    VIEWER: _READING,
    ENGINEER: (*_READING, "write", "send", "enrol"),
    ADMINISTRATOR: (*_READING, "write", "send", "enrol", "audit", "manage"),
}
"""The rights of each role, from the least to the most."""
TOKEN_RIGHTS = {
    "read": _READING,
    "write": (*_READING, "write"),
    "judge": ("judge",),
    "calendar": ("calendar",),
    "metrics": ("metrics",),
    "send": ("send",),
    "enrol": ("enrol",),
    "audit": ("audit",),
}
"""The rights of each kind of token."""
UNLIMITED = "unlimited"
"""In place of a kind of token, for a browser: only the person's roles limit it."""


class Grant(NamedTuple):
    """A role for the members of a group, over the systems of some owners (teams or customers) or, with `None`, of all."""

    group: str
    role: str
    owners: tuple[str, ...] | None = None


OPERATOR = (Grant("", ADMINISTRATOR),)
"""The grants of keys made on the command line: the operator can read and change the database anyway."""


class Requester(NamedTuple):
    """The sender of a request.

    `may` is the kind of the key: one of `TOKEN_RIGHTS`, or `UNLIMITED`. `account` identifies a person who signed in, and is empty for the
    operator. `token` is the id of the token that was used, and `token_name` its name. `owners` limits this request to their systems, and
    is `None` for all; `acting` sets it.
    """

    person: str
    may: str = "write"
    account: str = ""
    grants: tuple[Grant, ...] = OPERATOR
    token: str = ""
    token_name: str = ""
    owners: tuple[str, ...] | None = None

    @property
    def role(self) -> str:
        """The highest role, or an empty string."""
        own_roles = {grant.role for grant in self.grants}
        return next((role for role in reversed(ROLES) if role in own_roles), "")

    def key_allows(self, right: str) -> bool:
        """Whether the token or browser key has a right, whatever the roles are."""
        return self.may == UNLIMITED or right in TOKEN_RIGHTS.get(self.may, ())

    def can(self, right: str) -> bool:
        """Whether both the key and a role have a right."""
        return self.key_allows(right) and any(right in ROLES[grant.role] for grant in self.grants)

    def acting(self, right: str) -> Requester:
        """Return the same sender, limited to the owners for which a role gives this right.

        >>> who = Requester("eva", grants=(Grant("staff", VIEWER), Grant("dba", ENGINEER, ("Contoso",))))
        >>> who.acting("read").owners, who.acting("write").owners, who.acting("manage").owners
        (None, ('Contoso',), ())
        """
        limits = [grant.owners for grant in self.grants if right in ROLES[grant.role]]
        owners: set[str] = set()
        for limit in limits:
            if limit is None:
                return self._replace(owners=None)
            owners.update(limit)
        return self._replace(owners=tuple(sorted(owners)))
