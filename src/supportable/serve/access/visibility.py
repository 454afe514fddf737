"""Decides which deployments, systems, cases and fleets the sender of a request may see. The others are reported as not existing.

Each system belongs to an owner, such as a team or customer. A sender is limited to the owners in `who.owners`, or unlimited if that is
`None`. So somebody who is limited to `Web` gets status 404 for a deployment of `Databases`.

A fleet (an uploaded inventory) mixes all owners, so its files and reports are for unlimited senders only; the others see their own rows
among the systems. A support case belongs to the owner of the deployment that it was opened for. One that was imported or opened on the
command line has no owner.
"""

from collections.abc import Callable, Mapping
from functools import partial

from supportable.serve.access.roles import Requester
from supportable.serve.refusals import Refusal, not_found
from supportable.serve.storage import ownership
from supportable.serve.storage.answers import owner_label
from supportable.serve.storage.database import Database

_UNOWNED = ("tenant", "pack", "clause", "name", "digest")
"""The parameters of URL paths that name nothing of an owner. A digest is looked up within its case."""


class HiddenFromSender(Refusal):
    """The same reply as for something that does not exist; the audit log records it as a refusal."""

    def __init__(self, what: str) -> None:
        missing = not_found(what)
        super().__init__(missing.status, missing.message, missing.hint)


def sees_owner(who: Requester, owner: str) -> bool:
    """Whether a sender may see the systems of an owner; an empty owner stands for none."""
    return who.owners is None or owner_label(owner) in who.owners


def _sees(what: ownership.Owned, database: Database, who: Requester, name: str) -> bool:
    """Whether a sender may see the thing with an id."""
    return who.owners is None or any(sees_owner(who, owner) for owner in ownership.owners_of(database, what, name))


sees_deployment = partial(_sees, "deployment")
sees_case = partial(_sees, "case")
_SEES: Mapping[str, Callable[[Database, Requester, str], bool]] = {
    "deployment": sees_deployment,
    "case": sees_case,
    "system": partial(_sees, "system"),
    "risk": partial(_sees, "risk"),
    "fleet": lambda _database, who, _name: who.owners is None,
}


def check_visible(database: Database, who: Requester, what: str, name: str) -> None:
    """Refuse a parameter of a URL path that the sender may not act on. `what` is its kind, such as `deployment`, and `name` its value.

    A kind that is not listed in this module is a defect, and raises `KeyError`: it is never allowed.
    """
    if what in _UNOWNED or _SEES[what](database, who, name):
        return
    if who.can("read") and _SEES[what](database, who.acting("read"), name):
        raise Refusal(403, f"you may view this {what}, but not change it", "ask an administrator for the engineer role for its owner")
    raise HiddenFromSender(what)


def visible_cases(database: Database, who: Requester) -> Callable[[str], bool]:
    """Return a test for the ids of cases, made with one query."""
    if who.owners is None:
        return lambda _case: True
    return {case for case, owner in ownership.by_case(database).items() if sees_owner(who, owner)}.__contains__


def narrowed_owners(who: Requester, owner: str) -> tuple[str, ...] | None:
    """Return the owners to select for a filter by one owner, or by none."""
    if not owner:
        return who.owners
    may_see = who.owners is None or owner in who.owners
    return (owner,) if may_see else ()


def owner_to_assign(who: Requester, owner: str) -> str:
    """Return the owner for a deployment that the sender creates or reassigns: one of their own, by default their only one."""
    if sees_owner(who, owner):
        return owner
    assert who.owners is not None
    if not owner and len(who.owners) == 1:
        return who.owners[0]
    raise Refusal(403 if owner else 422, "the owner must be one whose systems you may change", f"use one of: {', '.join(who.owners)}")
