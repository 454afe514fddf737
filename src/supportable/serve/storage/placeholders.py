"""Sees to what version 0.9.0 stored under a *placeholder*, such as the owner `[not shown] (2)` or the system `cluster of fw-a`.

Placeholders were numbered by row, so one stood for different owners in different exports and fleets.
"""

import re

from supportable.fleet.inventory.columns.secret_columns import PSEUDONYM
from supportable.formatting.words import day_in_words, joined, shortened
from supportable.serve import clock
from supportable.serve.access.roles import Requester
from supportable.serve.notify.returned_risks import list_returned_risks
from supportable.serve.storage import acceptances, audit, events, selection
from supportable.serve.storage.database import Database
from supportable.serve.storage.differences import SystemsById
from supportable.serve.storage.selection import Selection

_PLACEHOLDER = re.compile(r"\[not shown\]|\[secret\]|(^|/)cluster of ")
_SYSTEMS_SHOWN = 10


def is_stand_in(name: str) -> bool:
    """Whether the name of a system has a placeholder or a pseudonym, so that the same system may come under another name."""
    return bool(_PLACEHOLDER.search(name) or PSEUDONYM.search(name))


def end_risks_of_placeholders(database: Database, *, notify: bool) -> None:
    """End the risks that were accepted for all systems of a placeholder, because they may already have passed to another owner."""
    for acceptance in acceptances.list_all(database):
        if acceptance.system or acceptance.until < clock.today() or not _PLACEHOLDER.match(acceptance.owner):
            continue
        database.begin()
        covered = [
            system.name for system in selection.list_systems(database, Selection(owners=(acceptance.owner,), risk=acceptance.problem))
        ]
        cause = f"{acceptance.owner} is a placeholder, which may stand for several owners"
        scope = f"It covered {joined(shortened(covered, _SYSTEMS_SHOWN)) or 'no system'} until {day_in_words(acceptance.until)}"
        values = (clock.add_days(clock.today(), -1), f"{acceptance.reason} (Ended early: {cause}. {scope}.)", acceptance.id)
        database.write("UPDATE acceptances SET until = ?, reason = ?, end_announced = 1 WHERE tenant = 'local' AND id = ?", *values)
        detail = f"Ended an accepted risk, because {cause}. {scope}: {acceptance.problem}"
        audit.record(database, Requester("the console"), audit.CHANGE, detail, action="start")
        if notify:
            events.record(database, list_returned_risks(database, acceptance, cause=cause))
        database.commit()


def keep_risks_of_systems(database: Database, old: SystemsById, new: SystemsById) -> None:
    """Let the risks that were accepted for a single system follow it from its placeholder to its owner. The export must be the same."""
    statement = "UPDATE acceptances SET owner = ? WHERE tenant = 'local' AND system = ? AND owner = ?"
    for system, row in old.items():
        if system in new and new[system].owner != row.owner and _PLACEHOLDER.match(row.owner):
            database.write(statement, new[system].owner, system, row.owner)
