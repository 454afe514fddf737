"""Decides who gets which events, and turns them into messages. Nothing else decides what a recipient may learn.

A recipient who is limited to some owners gets an event only if the system was theirs when it happened, and still is when the message is
written. Counts and links are made from those events alone.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta

from supportable.serve import clock
from supportable.serve.access.people import by_name
from supportable.serve.access.visibility import sees_case
from supportable.serve.config import Settings
from supportable.serve.notify import content, events, outbox
from supportable.serve.notify.events import FOR_DIGEST, HELD, READY, StoredEvent
from supportable.serve.notify.outbox import Audience, Message, Undelivered
from supportable.serve.notify.settings import MAIL, Notifications, Recipient
from supportable.serve.storage.answers import listed_owner
from supportable.serve.storage.database import Database

DIGEST_HOUR = 7
HELD_MAX = timedelta(hours=1)
"""Events do not wait longer than this for the end of a daily pass."""
_LAST_DIGEST = "last digest"


def route(database: Database, settings: Settings, origin: str) -> None:
    """Replace the events that are ready by messages, write the digests when they are due, and commit."""
    notifications = settings.notifications
    assert notifications is not None
    week = _digest_date(notifications)
    overdue = "" < events.oldest(database, HELD) < clock.now(-HELD_MAX)
    if not (overdue or events.oldest(database, READY) or events.mark(database, _LAST_DIGEST) < week):
        return
    database.begin()
    if overdue:
        events.advance(database, HELD, READY)
    ready, weekly = events.at_stage(database, READY), [recipient for recipient in notifications.recipients if recipient.weekly]
    immediate = _shares([recipient for recipient in notifications.recipients if not recipient.weekly], ready)
    for channel, target, audience, share in (*immediate, *_personal_shares(database, settings, ready, immediate)):
        for kind in events.KINDS:
            if found := [stored for stored in share if stored.event.kind == kind]:
                outbox.add(database, channel, target, audience, content.payload_of(kind, found, origin))
    events.advance(database, READY, FOR_DIGEST if weekly else None)
    if (last := events.mark(database, _LAST_DIGEST)) < week:
        events.set_mark(database, _LAST_DIGEST, week)
        if last:
            for channel, target, audience, share in _shares(weekly, events.at_stage(database, FOR_DIGEST)):
                outbox.add(database, channel, target, audience, content.digest_of(share, origin))
            events.advance(database, FOR_DIGEST, None)
    database.commit()


def _digest_date(notifications: Notifications) -> str:
    """Return the local date of the latest digest that is due."""
    day = (datetime.now() - timedelta(hours=DIGEST_HOUR)).date()
    return (day - timedelta(days=(day.weekday() - notifications.digest_day) % 7)).isoformat()


_Share = tuple[str, str, Audience, list[StoredEvent]]
"""A channel, a target, and the events that it gets."""


def _owners(stored: StoredEvent) -> set[str]:
    """Return the owners that a recipient must cover."""
    return {stored.event.owner} if stored.current_owner is None else {stored.event.owner, listed_owner(stored.current_owner)}


def _shares(recipients: Iterable[Recipient], waiting: Sequence[StoredEvent]) -> list[_Share]:
    """Return the events of each target that has any. A target that is listed several times gets each event once."""
    groups: dict[tuple[str, frozenset[str], str], list[int]] = {}
    for number, stored in enumerate(waiting):
        groups.setdefault((stored.event.kind, frozenset(_owners(stored)), stored.event.already_notified), []).append(number)
    chosen: dict[tuple[str, str], set[int]] = {}
    for recipient in recipients:
        for (kind, owners, earlier), numbers in groups.items():
            if kind in recipient.kinds and all(map(recipient.covers, owners)) and not (earlier and recipient.covers(earlier)):
                chosen.setdefault((recipient.channel, recipient.target), set()).update(numbers)
    shares = {key: [waiting[number] for number in sorted(numbers)] for key, numbers in chosen.items()}
    return [
        (*key, Audience(tuple(sorted({owner for stored in share for owner in _owners(stored)}))), share) for key, share in shares.items()
    ]


def _personal_shares(database: Database, settings: Settings, ready: Sequence[StoredEvent], others: Sequence[_Share]) -> Iterator[_Share]:
    """Yield the events about each person's own cases, except those that their address gets as a listed recipient."""
    by_person: dict[str, list[StoredEvent]] = {}
    for stored in ready:
        if stored.event.person:
            by_person.setdefault(stored.event.person.casefold(), []).append(stored)
    for name, own in by_person.items():
        found = by_name(database, settings, name)
        if found is None or settings.notifications is None or not settings.notifications.allows_personal(found[0].email):
            continue
        person, who = found
        listed = {id(stored) for channel, target, _, share in others if target.lower() == person.email.lower() for stored in share}
        share = [stored for stored in own if id(stored) not in listed and sees_case(database, who, stored.event.case)]
        yield MAIL, person.email, Audience(person=person.name), share


def recipient_of(database: Database, settings: Settings, message: Message) -> Recipient:
    """Return where a message goes; raise `Undelivered` if the configuration no longer allows it."""
    notifications = settings.notifications
    assert notifications is not None
    if message.audience.person:
        found = by_name(database, settings, message.audience.person)
        if found is not None and found[0].email == message.target and notifications.allows_personal(message.target):
            return Recipient(MAIL, message.target)
        raise Undelivered("this person no longer has access, or this address is no longer allowed", permanent=True)
    entries = [entry for entry in notifications.recipients if (entry.channel, entry.target) == (message.channel, message.target)]
    if entries and all(any(entry.covers(owner) for entry in entries) for owner in message.audience.owners):
        return entries[0]
    raise Undelivered("the configuration no longer lists this recipient for these owners", permanent=True)
