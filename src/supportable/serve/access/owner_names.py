"""Warns of owners that are probably misspelt. An owner is the team or customer that a system belongs to.

Roles, tokens and recipients of notifications can be limited to owners. Names are compared exactly there, so that no right widens by
itself. A role for `web` thus sees nothing of `Web`, and only these warnings say why.
"""

from collections.abc import Collection

from supportable.serve.access.roles import Requester
from supportable.serve.access.visibility import sees_owner
from supportable.serve.config import Settings
from supportable.serve.storage import keys, ownership
from supportable.serve.storage.answers import NO_OWNER
from supportable.serve.storage.database import Database


def owners_in_use(database: Database, who: Requester) -> list[str]:
    """Return the owners of the systems that a sender may see."""
    return [owner for owner in ownership.count_systems(database) if sees_owner(who, owner)]


def warning_for(owner: str, in_use: Collection[str], *, among: str = "system") -> str:
    """Return what is doubtful about the owner of a token, a role or a recipient, or an empty string.

    >>> warning_for("web", ["Web"])
    'no system has the owner “web”; did you mean “Web”? Letter case matters.'
    """
    if owner in ("", NO_OWNER) or owner in in_use:
        return ""
    for other in in_use:
        if other.casefold() == owner.casefold():
            return f"no {among} has the owner “{owner}”; did you mean “{other}”? Letter case matters."
    return f"no {among} has the owner “{owner}”. Check the spelling, unless its systems are still to come."


def warning_for_system(database: Database, who: Requester, settings: Settings, owner: str) -> str:
    """Return what is doubtful about the owner that one system just got: no other system, role or recipient has it."""
    named = [name for _, name in _mentions_of_owners(settings)]
    named += [name for name, count in ownership.count_systems(database).items() if name != owner or count > 1]
    return warning_for(owner, [name for name in named if sees_owner(who, name)], among="other system, role or recipient")


def all_warnings(database: Database, who: Requester, settings: Settings) -> list[str]:
    """Return the owners that differ only in letter case and, for an administrator, those that are named but have no system."""
    in_use = owners_in_use(database, who)
    spellings: dict[str, list[str]] = {}
    for owner in in_use:
        spellings.setdefault(owner.casefold(), []).append(f"“{owner}”")
    warnings = [
        f"{' and '.join(alike)} count as different owners. If they are one, correct the export or the deployment's owner."
        for alike in spellings.values()
        if len(alike) > 1
    ]
    if not (in_use and who.can("manage")):
        return warnings
    in_tokens = [(f"Token “{key.name}”", key.scope.owner) for key in keys.tokens_of(database) if not key.scope.deployment]
    for place, owner in dict.fromkeys([*_mentions_of_owners(settings), *in_tokens]):
        if warning := warning_for(owner, in_use):
            warnings.append(f"{place}: {warning}")
    return warnings


def _mentions_of_owners(settings: Settings) -> list[tuple[str, str]]:
    """Return each place in the configuration that names an owner, with that owner: roles, then recipients."""
    mentions: list[tuple[str, str]] = []
    for grant in settings.grants:
        mentions += [(f"Role of the group {grant.group}", owner) for owner in grant.owners or ()]
    recipients = settings.notifications.recipients if settings.notifications else ()
    for recipient in recipients:
        mentions += [("Recipient of notifications", owner) for owner in recipient.owners or ()]
    return mentions
