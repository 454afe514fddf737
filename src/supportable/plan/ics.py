"""Renders the deadlines of a plan as all-day events in an iCalendar file (RFC 5545).

Calendar programs identify an event by its UID, so it depends only on the deployment, the date and the kind of event. DTSTAMP is the
`--known` date, never the clock.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from datetime import UTC, date, datetime
from typing import TYPE_CHECKING, NamedTuple

from supportable.errors import SupportableError
from supportable.files.installation import install_command
from supportable.pages.html import sentence
from supportable.pages.words import printable
from supportable.plan.path.words import Deadline, PathPage, path_page
from supportable.plan.planned import Planned
from supportable.plan.search_space import Requirement
from supportable.plan.summary import PlanSummary, summary_of
from supportable.plan.words import inside, requirement_lines_of

if TYPE_CHECKING:
    from icalendar.cal import Component

PRODUCT = "-//supportable//plan//EN"


class _Event(NamedTuple):
    day: str
    kind: str
    summary: str
    lines: tuple[str, ...]


def render(planned: Planned) -> str:
    """Return the calendar. Without deadlines it has one journal entry, because a calendar must not be empty."""
    try:
        from icalendar import Calendar, Event, Journal
    except ImportError:
        raise SupportableError("calendar output requires `icalendar`", None, f"run `{install_command('fleet')}`") from None
    summary = summary_of(planned)
    calendar = Calendar()
    calendar.add("prodid", PRODUCT)
    calendar.add("version", "2.0")
    calendar.add("x-wr-calname", f"Plan for {summary.name}")
    # A phase replaces the rollout steps that are due on the same date.
    days = {(due.day, due.kind): due for due in (*_rollout_events(planned, summary), *_advice_events(planned, summary))}
    for day in sorted(days.values()):
        event = Event()
        _fill(event, planned, day.day, f"{summary.name} - {day.summary}", "\n".join(filter(None, day.lines)), day.kind)
        event.add("transp", "TRANSPARENT")
        calendar.add_component(event)
    if not days:
        note = Journal()
        text = "\n".join([summary.headline, summary.answer, *(text for text, _ in summary.obstacles)])
        _fill(note, planned, planned.as_of, f"{summary.name} - no step has a deadline", text)
        calendar.add_component(note)
    made: bytes = calendar.to_ical()
    return made.decode()


def _advice_events(planned: Planned, summary: PlanSummary) -> Iterator[_Event]:
    """Yield the work due now, each later deadline, and the date on which the result expires."""
    advice = planned.advice
    assert advice is not None
    for phase, phase_summary in zip(advice.phases, summary.phases, strict=True):
        steps = (
            " ".join(filter(None, (f"{step.number}. {step.title}.", step.how, f"{sentence(step.takes)}."))) for step in phase_summary.steps
        )
        work = "; ".join(inside(step.title) for step in phase_summary.steps)
        yield _Event(
            day=phase.by or planned.as_of,
            kind="deadline" if phase.by else "now",
            summary=f"{'deadline' if phase.by else 'due now'}: {work}",
            lines=(phase_summary.title if phase.by else summary.headline, *steps),
        )
    last = advice.last
    if last.until is not None and (advice.phases or planned.plan.met):
        lines = ("The planned configuration is supported until this date. Plan again well in advance.", *summary.notes)
        yield _Event(day=last.until, kind="end", summary=printable(last.ends or "support ends"), lines=lines)


def _rollout_events(planned: Planned, plan_summary: PlanSummary) -> Iterator[_Event]:
    """Yield the deadlines of single rollout steps."""
    if planned.path is not None:
        path = path_page(planned.path)
        for deadline in path.deadlines:
            summary = f"complete step {deadline.step}: {_step(path, deadline.step)}"
            yield _Event(day=deadline.day, kind="deadline", summary=summary, lines=(_description(plan_summary.headline, path, deadline),))


def _fill(component: Component, planned: Planned, day: str, summary: str, description: str, kind: str = "deadline") -> None:
    name = f"{planned.plan.deployment.name}\0{day}\0{kind}"
    stamp = date.fromisoformat(planned.known)
    component.add("uid", f"{hashlib.sha256(name.encode('utf-8', 'surrogatepass')).hexdigest()[:32]}@plan.supportable")
    component.add("dtstamp", datetime(stamp.year, stamp.month, stamp.day, tzinfo=UTC))
    component.add("dtstart", date.fromisoformat(day))
    component.add("summary", summary)
    component.add("description", description)


def _step(path: PathPage, number: int) -> str:
    return next(step.title for stage in path.stages for step in stage.steps if step.number == number)


def _description(head: str, path: PathPage, deadline: Deadline) -> str:
    steps = [f"step {step.number}: {step.title}" for stage in path.stages for step in stage.steps if step.number <= deadline.step]
    return "\n".join([head, f"{sentence(deadline.text)}.", *map(_clause, deadline.then), *steps])


def _clause(requirement: Requirement) -> str:
    lines = requirement_lines_of(requirement)
    return f"{lines.clause}: {lines.quote or lines.says}" + (f" - {lines.place}" if lines.place else "")
