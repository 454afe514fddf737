"""Decides who gets which events, and turns them into messages. Nothing else decides what a recipient may learn.

An event is a piece of news, such as a changed answer. A *recipient* is an entry of the configuration, and its *target* a mail address or
webhook. The events that one target gets are its *share*. They become one message for each kind of event, or a part of the weekly digest.
Events about a support case or a token also go to the person who has it, and a node with two owners to the administrators.

A recipient can be limited to the systems of some owners (teams or customers). It then gets an event only if the system was theirs when it
happened, and still is when the message is written. Counts and links are made from those events alone.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from supportable.formatting.words import day_in_words
from supportable.serve import clock
from supportable.serve.access.roles import Requester
from supportable.serve.access.visibility import sees_case, sees_owner
from supportable.serve.config import Settings
from supportable.serve.notify import content, digest, settling
from supportable.serve.notify.answer_changes import is_news_of_problems
from supportable.serve.notify.attempts import Undelivered
from supportable.serve.notify.settings import NotificationSettings, Recipient
from supportable.serve.storage import events, outbox, unsettled
from supportable.serve.storage.acceptances import AcceptedRisks, accepted_until
from supportable.serve.storage.answers import NO_OWNER, owner_label
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import FOR_DIGEST, HELD, READY, Event, StoredEvent
from supportable.serve.storage.outbox import MAIL, Audience, Message
from supportable.serve.storage.people import Person, everybody

DIGEST_HOUR = 7
HELD_MAX = timedelta(hours=1)
"""Events do not wait longer than this for the end of a daily pass."""
_LAST_DIGEST = "last digest"
_ACCEPTED_UNTIL = "accepted_until"

_Address = tuple[str, str]
"""A channel, which is mail or webhook, and a target."""


class _Share(NamedTuple):
    """The events that one target gets, and why it may get them."""

    channel: str
    target: str
    audience: Audience
    stored_events: list[StoredEvent]


def route(database: Database, settings: Settings, origin: str) -> None:
    """Replace the events that are ready by messages, write the digests when they are due, and commit. Links begin with `origin`."""
    notifications = settings.notifications
    assert notifications is not None
    digest_date = _digest_date(notifications)
    oldest_held = events.oldest(database, HELD)
    is_held_too_long = oldest_held != "" and oldest_held < clock.now(-HELD_MAX)
    settling_time = timedelta(hours=notifications.settle_hours)
    has_news = is_held_too_long or events.oldest(database, READY) or unsettled.list_settled(database, settling_time)
    if not has_news and events.load_mark(database, _LAST_DIGEST) >= digest_date:
        return

    database.begin()
    if is_held_too_long:
        events.advance(database, HELD, READY)
    settling.release(database, settling_time)
    immediate = [recipient for recipient in notifications.recipients if not recipient.weekly]
    weekly = [recipient for recipient in notifications.recipients if recipient.weekly]
    _write_messages(database, settings, immediate, origin)
    events.advance(database, READY, FOR_DIGEST if weekly else None)

    last_digest_date = events.load_mark(database, _LAST_DIGEST)
    if last_digest_date < digest_date:
        events.set_mark(database, _LAST_DIGEST, digest_date)
        # A new server only notes the date, and writes its first digest on the next one.
        if last_digest_date:
            _write_digests(database, settings, weekly, origin)
            events.advance(database, FOR_DIGEST, None)
    database.commit()


def _write_messages(database: Database, settings: Settings, immediate: Sequence[Recipient], origin: str) -> None:
    """Write a message for each target and each kind of event that is ready."""
    ready = _load_events(database, READY)
    listed_shares = _list_shares(immediate, ready)
    personal_shares = list(_personal_shares(database, settings, ready, listed_shares))
    for share in listed_shares + personal_shares:
        for kind in events.KINDS:
            of_kind = [stored for stored in share.stored_events if stored.event.kind == kind]
            if of_kind:
                outbox.add(database, share.channel, share.target, share.audience, content.payload_of(kind, of_kind, origin))


def _write_digests(database: Database, settings: Settings, weekly: Sequence[Recipient], origin: str) -> None:
    """Write a digest for each target that has systems or events."""
    shares = _list_shares(weekly, _load_events(database, FOR_DIGEST))
    events_by_address = {(share.channel, share.target): share.stored_events for share in shares}
    for address in dict.fromkeys((recipient.channel, recipient.target) for recipient in weekly):
        entries = [entry for entry in weekly if (entry.channel, entry.target) == address]
        stored_events = events_by_address.get(address, [])
        beginning = digest.write_opening(database, settings, entries)
        if not (stored_events or beginning):
            continue
        owners = _owners_of_all(stored_events)
        if beginning:
            owners.update(beginning.owners)
        payload = content.digest_of(stored_events, origin, beginning.data if beginning else {})
        outbox.add(database, *address, Audience(tuple(sorted(owners))), payload)


def _load_events(database: Database, stage: str) -> list[StoredEvent]:
    """Return the events at a stage, with the risks that are accepted by now."""
    waiting = events.at_stage(database, stage)
    wholly_accepted = accepted_until(database, [stored.event.system for stored in waiting if is_news_of_problems(stored.event)])
    risks = AcceptedRisks(database, clock.today())
    for number, stored in enumerate(waiting):
        event = stored.event._replace(lines=_with_acceptances(stored.event, risks))
        if is_news_of_problems(event) and (until := wholly_accepted.get(event.system)):
            event = event._replace(details={**event.details, _ACCEPTED_UNTIL: until})
        waiting[number] = stored._replace(event=event)
    return waiting


def _with_acceptances(event: Event, risks: AcceptedRisks) -> tuple[str, ...]:
    """Return the lines of an event, with a further one below each that names an accepted problem."""
    accepted = risks.find(event.system, event.owner, event.problems)
    lines = []
    for line in event.lines:
        lines.append(line)
        # With a purchase that would remove it, the sentence of a problem goes on.
        days = [acceptance.until for text, acceptance in accepted.items() if text.rstrip(".") in line]
        if days:
            lines.append(f"This problem is accepted as a risk until {day_in_words(min(days))}.")
    return tuple(lines)


def _digest_date(notifications: NotificationSettings) -> str:
    """Return the local date of the latest digest that is due."""
    day = (datetime.now() - timedelta(hours=DIGEST_HOUR)).date()
    return (day - timedelta(days=(day.weekday() - notifications.digest_day) % 7)).isoformat()


def _owners(stored: StoredEvent) -> set[str]:
    """Return the owners that a recipient must cover: the one at the time of the event, and the present one."""
    return {stored.event.owner} if stored.current_owner is None else {stored.event.owner, owner_label(stored.current_owner)}


def _owners_of_all(stored_events: Iterable[StoredEvent]) -> set[str]:
    return {owner for stored in stored_events for owner in _owners(stored)}


class _Criteria(NamedTuple):
    """All that decides who gets an event; see `Event`. Events with equal criteria need only one decision for each recipient."""

    kind: str
    owners: frozenset[str]
    already_notified: str
    only_for_limited: bool
    is_accepted: bool


def _criteria_of(stored: StoredEvent) -> _Criteria:
    event = stored.event
    is_accepted = _ACCEPTED_UNTIL in event.details
    return _Criteria(event.kind, frozenset(_owners(stored)), event.already_notified, event.only_for_limited, is_accepted)


def _should_get(recipient: Recipient, criteria: _Criteria) -> bool:
    if criteria.kind not in recipient.kinds or (criteria.is_accepted and recipient.omits_accepted):
        return False
    if criteria.only_for_limited and recipient.owners is None:
        return False
    had_it = bool(criteria.already_notified) and recipient.covers(criteria.already_notified)
    return all(map(recipient.covers, criteria.owners)) and not had_it


def _list_shares(recipients: Iterable[Recipient], waiting: Sequence[StoredEvent]) -> list[_Share]:
    """Return the events of each target that has any. A target that is listed several times gets each event once."""
    positions_by_criteria: dict[_Criteria, list[int]] = {}
    for position, stored in enumerate(waiting):
        positions_by_criteria.setdefault(_criteria_of(stored), []).append(position)
    positions_by_address: dict[_Address, set[int]] = {}
    for recipient in recipients:
        for criteria, positions in positions_by_criteria.items():
            if _should_get(recipient, criteria):
                positions_by_address.setdefault((recipient.channel, recipient.target), set()).update(positions)
    shares = []
    for (channel, target), chosen in positions_by_address.items():
        stored_events = [waiting[position] for position in sorted(chosen)]
        audience = Audience(tuple(sorted(_owners_of_all(stored_events))))
        shares.append(_Share(channel, target, audience, stored_events))
    return shares


def _personal_shares(database: Database, settings: Settings, ready: Sequence[StoredEvent], listed: Sequence[_Share]) -> Iterator[_Share]:
    """Yield the events about each person's own cases and tokens, except those that their address gets as a listed recipient."""
    by_person: dict[str, list[StoredEvent]] = {}
    for stored in ready:
        if stored.event.person:
            by_person.setdefault(stored.event.person.casefold(), []).append(stored)
    if copies := [stored for stored in ready if stored.event.kind == events.NODE_DUPLICATED]:
        for person in everybody(database):
            if person.who(settings.grants).can("manage"):
                by_person.setdefault(person.name.casefold(), []).extend(copies)
    for name, personal in by_person.items():
        reader = _find_reader(database, settings, name)
        if reader is None:
            continue
        same_address = [share for share in listed if share.target.lower() == reader.email.lower()]
        already_shared = {id(stored) for share in same_address for stored in share.stored_events}
        remaining = [stored for stored in personal if id(stored) not in already_shared]
        visible = [stored for stored in remaining if _may_see(database, reader.who(settings.grants), stored)]
        yield _Share(MAIL, reader.email, Audience(person=reader.name), visible)


def _may_see(database: Database, who: Requester, stored: StoredEvent) -> bool:
    """Whether a person may hear of their case or token. They may have lost the role for its system."""
    event = stored.event
    if event.case:
        return sees_case(database, who, event.case)
    is_of_nobody = event.owner == NO_OWNER and not event.system
    return is_of_nobody or all(sees_owner(who, owner) for owner in _owners(stored))


def recipient_of(database: Database, settings: Settings, message: Message) -> Recipient:
    """Return where a message goes; raise `Undelivered` if the configuration no longer allows it."""
    notifications = settings.notifications
    assert notifications is not None
    if message.audience.person:
        reader = _find_reader(database, settings, message.audience.person)
        if reader and reader.email == message.target:
            return Recipient(MAIL, message.target)
        raise Undelivered("this person no longer has access, or this address is no longer allowed", permanent=True)
    entries = [entry for entry in notifications.recipients if (entry.channel, entry.target) == (message.channel, message.target)]
    covers_all_owners = all(any(entry.covers(owner) for entry in entries) for owner in message.audience.owners)
    if entries and covers_all_owners:
        return entries[0]
    raise Undelivered("the configuration no longer lists this recipient for these owners", permanent=True)


def _find_reader(database: Database, settings: Settings, name: str) -> Person | None:
    """Return the person with a name, in any letter case, if they have a role and their address may get mail."""
    person = next((person for person in everybody(database) if person.name.casefold() == name.casefold()), None)
    if person is None or settings.notifications is None or not settings.notifications.allows_personal(person.email):
        return None
    return person if person.who(settings.grants).grants else None
