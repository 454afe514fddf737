"""Writes all-day events as an iCalendar file (RFC 5545).

Calendar programs match events by UID, so a later file replaces the events of an earlier one that have the same `identity`. The caller
gives the date for DTSTAMP, so that the same input gives the same bytes.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, date, datetime, timedelta
from hashlib import sha256
from typing import TYPE_CHECKING, NamedTuple

from supportable.errors import SupportableError
from supportable.files.installation import install_hint

if TYPE_CHECKING:
    from icalendar.cal import Component


class Reminder(NamedTuple):
    """A message that the calendar program shows some days before an event."""

    days_before: int
    text: str


class CalendarEntry(NamedTuple):
    """An all-day entry. `identity` is any text that stays the same when the entry is written again, and differs between entries."""

    identity: str
    day: str
    summary: str
    description: str = ""
    url: str = ""
    reminders: tuple[Reminder, ...] = ()


class Calendar(NamedTuple):
    """A calendar's title, the part of the program that wrote it, the domain of its UIDs, and the date of its data."""

    name: str
    product: str
    domain: str
    stamp: str
    description: str = ""


def write_calendar(calendar: Calendar, events: Sequence[CalendarEntry], *, if_empty: CalendarEntry) -> str:
    """Return the text of the file. A calendar must not be empty, so without events it has `if_empty` as a journal entry."""
    try:
        import icalendar
    except ImportError:
        raise SupportableError("a calendar needs `icalendar`", hint=install_hint("fleet")) from None
    root = icalendar.Calendar()
    root.add("prodid", f"-//supportable//{calendar.product}//EN")
    root.add("version", "2.0")
    root.add("x-wr-calname", calendar.name)
    if calendar.description:
        root.add("x-wr-caldesc", calendar.description)
    for entry in events:
        event = icalendar.Event()
        _fill(event, entry, calendar)
        event.add("transp", "TRANSPARENT")
        for reminder in entry.reminders:
            alarm = icalendar.Alarm()
            alarm.add("action", "DISPLAY")
            alarm.add("description", reminder.text)
            alarm.add("trigger", timedelta(days=-reminder.days_before))
            event.add_component(alarm)
        root.add_component(event)
    if not events:
        note = icalendar.Journal()
        _fill(note, if_empty, calendar)
        root.add_component(note)
    content: bytes = root.to_ical()
    return content.decode()


def _fill(component: Component, entry: CalendarEntry, calendar: Calendar) -> None:
    digest = sha256(entry.identity.encode("utf-8", "surrogatepass")).hexdigest()
    component.add("uid", f"{digest[:32]}@{calendar.domain}")
    component.add("dtstamp", datetime.fromisoformat(calendar.stamp).replace(tzinfo=UTC))
    component.add("dtstart", date.fromisoformat(entry.day))
    component.add("summary", entry.summary)
    if entry.description:
        component.add("description", entry.description)
    if entry.url:
        component.add("url", entry.url)
