"""Notifies of fleets whose answers are no longer kept current. A fleet is an inventory, whose export is uploaded again and again.

There are three reasons: the latest export was *held* back instead of imported, it cannot be checked, or none has arrived for too long.

Recipients of all systems get one event with the details. Those who are limited to some owners get one for each of their owners in the
fleet, without the details, which may be about other owners' rows.
"""

from collections.abc import Mapping
from urllib.parse import quote, urlencode

from supportable.errors import ErrorDetail
from supportable.formatting.numbers import many
from supportable.formatting.words import capitalised
from supportable.serve.notify.scans import announce_once, date_in_words
from supportable.serve.storage import held, joined, ownership, saved_fleets
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import IMPORT_FAILED, IMPORT_OVERDUE, Event
from supportable.serve.storage.groups import Cutoffs
from supportable.serve.storage.sources import AnswerBasis, AnswerSource, StoredFleet

_HELD, _UNCHECKED = "held exports", "failed checks"
"""The names under which `announce_once` remembers what it has announced."""
_EventsByKey = dict[tuple[str, ...], Event]
"""Events by a key that stays the same for as long as their cause lasts."""


def scan_exports(database: Database, cutoffs: Cutoffs) -> None:
    """Record the exports that were held since the last scan, and the fleets that have now waited too long for one."""
    database.begin()
    held_exports = held.by_fleet(database)
    failed, overdue = _EventsByKey(), _EventsByKey()
    for export in held_exports.values():
        if export.reason == held.HoldReason.OFFERED:
            continue  # Whoever uploaded it is being asked what it is.
        advice = "Confirm it, discard it, or upload another export." if export.can_be_confirmed else "Upload another export."
        if export.sheets:
            advice = "Choose the sheet, or discard it."
        lines = (f"{export.name}, from {export.person}: {export.message}.", advice)
        event = Event(IMPORT_FAILED, "", "", "the latest export was not imported", lines, "/files", {"reason": export.reason.value})
        failed |= _for_all_recipients(database, export.fleet, export.id, event)
    for fleet in saved_fleets.list_all(database):
        if fleet.at >= cutoffs.export or not cutoffs.describe_overdue(joined.kind_of_export(database, fleet.id), fleet.at):
            continue
        summary = f"no export was imported since {date_in_words(fleet.at)}"
        advice = "A newer one is held." if fleet.id in held_exports else "Check the job that sends it, or upload a newer one."
        event = Event(IMPORT_OVERDUE, "", "", summary, (advice,), "/files", {"last_export": fleet.at})
        overdue |= _for_all_recipients(database, fleet.id, fleet.at, event)
    announce_once(database, _HELD, failed)
    announce_once(database, IMPORT_OVERDUE, overdue)


def record_failures(
    database: Database, stale: Mapping[StoredFleet, AnswerBasis], failures: Mapping[AnswerSource, tuple[ErrorDetail, ...]]
) -> None:
    """Record the fleets that could not be checked, once for each export and mapping, and commit. Call it when no check is running."""
    events_by_key = _EventsByKey()
    for fleet, basis in stale.items():
        problem = failures[fleet.source][0]
        lines = (f"{capitalised(problem.message)}.", "Correct the mapping, or upload another export.")
        event = Event(IMPORT_FAILED, "", "", "the export could not be checked", lines, "/mapping", {"reason": "check-failed"})
        events_by_key |= _for_all_recipients(database, fleet.id, basis.facts + basis.mapping, event)
    announce_once(database, _UNCHECKED, events_by_key)
    database.commit()


def _for_all_recipients(database: Database, fleet: str, state: str, event: Event) -> _EventsByKey:
    """Complete the draft of an event, and add a version without details for each owner in the fleet.

    The draft has no name and no owner, its path is relative to the fleet's page, and its last line is the advice. `state`, such as the
    id of the export, tells this event from an earlier one of the same fleet.
    """
    owners = ownership.count_systems(database, AnswerSource(fleet))
    name = saved_fleets.names(database).get(fleet)
    if name is None:
        return {}  # deleted meanwhile
    event = event._replace(name=f"Fleet {name}", details={"fleet": fleet, **event.details})
    *explanation, advice = event.lines
    lines = (*explanation, *_out_of_date(sum(owners.values())), advice)
    by_key: _EventsByKey = {(fleet, state): event._replace(lines=lines, path=f"/fleets/{quote(fleet, safe='')}{event.path}")}
    for owner, count in owners.items():
        path = f"/systems?{urlencode({'fleet': fleet, 'owner': owner})}"
        lines = (*_out_of_date(count), "Ask whoever sends this export.")
        by_key[fleet, state, owner] = event._replace(owner=owner, lines=lines, path=path, details={"fleet": fleet}, only_for_limited=True)
    return by_key


def _out_of_date(count: int) -> list[str]:
    if not count:
        return []
    return [f"The {'answer' if count == 1 else 'answers'} for {many(count, 'system')} may be out of date."]
