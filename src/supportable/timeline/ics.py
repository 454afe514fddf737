"""Renders a timeline as an iCalendar file (RFC 5545), with one all-day event per change.

Calendar programs match events by UID, so it depends only on the deployment and the date. DTSTAMP is the date of the policy data, never the
current time, so that the output is reproducible.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from datetime import UTC, date, datetime
from typing import TYPE_CHECKING

from supportable.errors import SupportableError
from supportable.evidence.names import issuer_name
from supportable.files.installation import install_command
from supportable.pages.words import printable
from supportable.timeline.answers import OverTime
from supportable.timeline.period_text import describe_periods
from supportable.timeline.words import MAY_CHANGE, describe_changes, heading, last_known, level
from supportable.verdict.spans import Course, Timeline
from supportable.verdict.words import answer

if TYPE_CHECKING:
    from icalendar.cal import Component

PRODUCT = "-//supportable//timeline//EN"


def render(whole: OverTime, *, full: bool = False) -> str:
    """Return the calendar. Without changes it has one journal entry that says so, because a calendar must not be empty."""
    try:
        from icalendar import Calendar, Event, Journal
    except ImportError:
        raise SupportableError("calendar output needs the `icalendar` package", None, f"run `{install_command('fleet')}`") from None
    name = printable(whole.reading.deployment.name)
    calendar = Calendar()
    calendar.add("prodid", PRODUCT)
    calendar.add("version", "2.0")
    calendar.add("x-wr-calname", f"Support for {name}")
    days = list(_of_levels(whole.strict) if full or not whole.periods else _of_answers(whole))
    for day, summary, lines in days:
        event = Event()
        _fill(event, whole, day, f"{name} - {summary}", "\n".join(lines))
        event.add("transp", "TRANSPARENT")
        calendar.add_component(event)
    if not days:
        note = Journal()
        text = f"The support status does not change in the requested period; {MAY_CHANGE}."
        _fill(note, whole, whole.scope.as_of, f"{name} - no known changes", text)
        calendar.add_component(note)
    made: bytes = calendar.to_ical()
    return made.decode()


def _of_answers(found: OverTime) -> Iterator[tuple[str, str, list[str]]]:
    for period in describe_periods(found.periods, found.scope.as_of)[1:]:
        assert period.first is not None
        news = [text for text, _ in period.news]
        yield period.first, ": ".join([period.status, *news[:1]]), [f"{period.days}: {period.status}", *news]


def _of_levels(found: Timeline) -> Iterator[tuple[str, str, list[str]]]:
    for day in sorted({turn.day for course in found.courses for turn in course.turns}):
        turning = [(course, at) for course in found.courses for at, turn in enumerate(course.turns) if turn.day == day]
        summary = "; ".join(f"{issuer_name(course.issuer)}: {answer(course.spans[at + 1].verdict)}" for course, at in turning)
        yield day, summary, [heading(found), *(line for course, at in turning for line in _description(course, at))]


def _fill(component: Component, found: OverTime, day: str, summary: str, description: str) -> None:
    identity = hashlib.sha256(f"{found.reading.deployment.name}\0{day}".encode("utf-8", "surrogatepass")).hexdigest()[:32]
    stamp = date.fromisoformat(found.scope.known_on(found.scope.as_of))
    component.add("uid", f"{identity}@timeline.supportable")
    component.add("dtstamp", datetime(stamp.year, stamp.month, stamp.day, tzinfo=UTC))
    component.add("dtstart", date.fromisoformat(day))
    component.add("summary", summary)
    component.add("description", description)


def _description(course: Course, at: int) -> Iterator[str]:
    yield f"{issuer_name(course.issuer)}: {level(course.spans[at].verdict)}"
    yield f"  then: {level(course.spans[at + 1].verdict)}"
    for happening in describe_changes(course.turns[at]):
        yield from (f"  {event}" for event in happening.happened)
        yield from (f"    {clause}" for clause in happening.clauses)
    yield f"  {last_known(course)}"
