"""Erases names and free text from the log of a support case, leaving its status and its chain of hashes intact.

The note "Eva Berg called" becomes "[removed]", and an event of the kind `ERASURE_KIND` records the erasure. There are two ways:

- An event with a `salt` has its text hashed separately, and loses only that text.
- An event from an earlier version has one hash for everything. It is *emptied*: it loses its whole body and retains its digest.
  The erasure event repeats its non-personal fields under `restated`, and they are put back when the log is read.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from supportable.case.log.commands import ERASABLE_FIELDS
from supportable.case.log.events import ERASURE_KIND, REMOVED_TEXT, Event
from supportable.case.log.timeline import effective_events
from supportable.case.stores.store import Erasure, files_only_of
from supportable.errors import UsageError


def refill_emptied_events(log: Sequence[Event]) -> tuple[Event, ...]:
    """Refill emptied events with the fields that their erasure event repeats."""
    restated_bodies = _find_restated_bodies(log)
    events = []
    for event in log:
        is_emptied = event.number in restated_bodies and not event.body
        events.append(event._replace(body=restated_bodies[event.number]) if is_emptied else event)
    return tuple(events)


def plan_erasure(log: Sequence[Event], numbers: Collection[int]) -> tuple[Erasure, dict[str, Any]]:
    """Plan the erasure of some events (all if `numbers` is empty). Return the store operation and the body of the erasure event."""
    for number in numbers:
        if not 1 <= number <= len(log):
            raise UsageError(f"event {number} does not exist", hint="`supportable case show` lists the event numbers")
    chosen_events = [event for event in log if event.kind != ERASURE_KIND]
    if numbers:
        chosen_events = [event for event in chosen_events if event.number in numbers]
    losing_text = tuple(event.number for event in chosen_events if event.salt)
    to_empty = _find_events_to_empty(chosen_events, log)
    losing_body = tuple(event.number for event in to_empty)
    removal = Erasure(texts=losing_text, bodies=losing_body, contents=files_only_of(log, set(losing_text)))

    first_efforts = _find_first_efforts(log)
    restated_bodies = {str(event.number): _erased_body(event, first_efforts) for event in to_empty}
    return removal, {"events": [*losing_text, *losing_body], "emptied": list(losing_body), "restated": restated_bodies}


def _find_events_to_empty(chosen_events: Sequence[Event], log: Sequence[Event]) -> list[Event]:
    """Return the chosen events of earlier versions that still have text. It has no hash of its own, so their whole body must go."""
    already_emptied = _find_restated_bodies(log)
    events = []
    for event in chosen_events:
        if event.text_hashes or event.number in already_emptied:
            continue
        if any(event.body.get(name) for name in ERASABLE_FIELDS):
            events.append(event)
    return events


def _find_restated_bodies(log: Sequence[Event]) -> dict[int, Mapping[str, Any]]:
    """Return the fields that erasure events repeat, by the number of the emptied event."""
    erasures = [event for event in log if event.kind == ERASURE_KIND]
    return {int(number): body for erasure in erasures for number, body in erasure.body["restated"].items()}


def _find_first_efforts(log: Sequence[Event]) -> dict[int, int]:
    """Map each event about a troubleshooting step to the first one about that step. This links them once the name of the step is erased."""
    return {event.number: event.body["first"] for event in effective_events(log) if event.body.get("what") == "effort"}


def without_texts(log: Sequence[Event], removal: Erasure) -> tuple[Event, ...]:
    """Return a log as it will read after an erasure."""
    erased = {*removal.texts, *removal.bodies}
    first_efforts = _find_first_efforts(log)
    return tuple(event._replace(body=_erased_body(event, first_efforts), salt="") if event.number in erased else event for event in log)


def _erased_body(event: Event, first_efforts: Mapping[int, int]) -> dict[str, Any]:
    body = {name: _erased_value(name, value) for name, value in event.body.items()}
    return {**body, "first": first_efforts[event.number]} if event.number in first_efforts else body


def _erased_value(name: str, value: Any) -> Any:
    if name not in ERASABLE_FIELDS or not value:
        return value
    return [] if isinstance(value, list | tuple) else REMOVED_TEXT
