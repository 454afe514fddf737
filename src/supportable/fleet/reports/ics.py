"""Render a fleet forecast as an iCalendar file (RFC 5545), with one all-day event per date.

The UID depends only on the inventory and the date, so a later forecast replaces the earlier events. DTSTAMP is the publication cut-off
date, not the current time, so the same forecast always gives the same bytes.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, date, datetime
from typing import TYPE_CHECKING

from supportable.answer.sentences import day_in_words
from supportable.errors import SupportableError
from supportable.evidence.names import issuer_name
from supportable.facts.dates import add_days
from supportable.files.installation import install_command
from supportable.fleet.reports.headline import groups_words
from supportable.fleet.reports.text import clause_words
from supportable.fleet.reports.words import change_in_words, kind_of, turn_words
from supportable.fleet.results import ChangeDate, FleetForecast, Reason
from supportable.pages.numbers import many, number
from supportable.pages.words import printable

if TYPE_CHECKING:
    from icalendar.cal import Component

CLAUSES_SHOWN = 10
PRODUCT = "-//supportable//fleet forecast//EN"


def render_forecast(found: FleetForecast) -> str:
    """Render the calendar. A calendar cannot be empty, so a forecast without changes gets one journal entry."""
    try:
        from icalendar import Calendar, Event, Journal
    except ImportError:
        raise SupportableError("a calendar needs `icalendar`", None, f"run `{install_command('fleet')}`") from None
    calendar = Calendar()
    calendar.add("prodid", PRODUCT)
    calendar.add("version", "2.0")
    calendar.add("x-wr-calname", f"Support dates for {printable(found.where)}")
    ends = {loss.day for loss in found.losses}
    # An end of support is shown on its last day, so the level drop on the next day gets no second event.
    change_days = {turn.day for issuer in found.issuers for turn in issuer.turns if add_days(turn.day, -1) not in ends}
    days = sorted({*ends, *change_days})
    for day in days:
        turns = [(issuer.issuer, turn) for issuer in found.issuers for turn in issuer.turns if turn.day == day and day in change_days]
        losses = [loss for loss in found.losses if loss.day == day]
        event = Event()
        summary = "; ".join(f"{loss.text}: {many(loss.deployments)}" for loss in losses) or _summary(turns)
        lines = [
            f"{loss.text}: {many(loss.deployments)}, {groups_words(loss.groups, CLAUSES_SHOWN) or ', '.join(loss.keys)}" for loss in losses
        ]
        _fill(
            event,
            found,
            day,
            printable(summary),
            "\n".join([*map(printable, lines), *([_description(turns, found.says)] if turns else [])]),
        )
        event.add("transp", "TRANSPARENT")
        calendar.add_component(event)
    if not days:
        note = Journal()
        summary = f"No support changes up to {day_in_words(found.until)}"
        _fill(note, found, found.first, summary, f"No system in {printable(found.where)} changes its support level.")
        calendar.add_component(note)
    made: bytes = calendar.to_ical()
    return made.decode()


def _fill(component: Component, found: FleetForecast, day: str, summary: str, description: str) -> None:
    identity = hashlib.sha256(f"{found.where}\0{day}".encode("utf-8", "surrogatepass")).hexdigest()[:32]
    known = date.fromisoformat(found.known)
    component.add("uid", f"{identity}@supportable")
    component.add("dtstamp", datetime(known.year, known.month, known.day, tzinfo=UTC))
    component.add("dtstart", date.fromisoformat(day))
    component.add("summary", summary)
    component.add("description", description)


def _summary(turns: Sequence[tuple[str, ChangeDate]]) -> str:
    """Describe the largest drop on a date. Drops are not summed over issuers, because they may concern the same deployments."""
    issuer, worst = max(turns, key=lambda entry: entry[1].falling)
    if worst.falling:
        others = sum(turn.falling > 0 for _, turn in turns) - 1
        rest = f"; also drops for {many(others, 'other vendor')}" if others else ""
        return f"{many(worst.falling)} {kind_of('falls', worst.falling)} ({printable(issuer_name(issuer))}){rest}"
    issuer, first = turns[0]
    return f"{turn_words(first)} ({printable(issuer_name(issuer))})"


def _description(turns: Sequence[tuple[str, ChangeDate]], says: Mapping[str, str]) -> str:
    lines: list[str] = []
    for issuer, turn in turns:
        lines.append(f"{printable(issuer_name(issuer))}, from {day_in_words(turn.day)}: {turn_words(turn)}")
        for move in turn.moves:
            lines.append(f"  {number(move.deployments)} {change_in_words(move)}, for example {printable(move.key)}")
        lines += _because("Reasons for the drop", turn.falls_because, says)
        lines += _because("Reasons for the other changes" if turn.falling else "Reasons for the changes", turn.others_because, says)
    return "\n".join(lines)


def _because(title: str, reasons: Sequence[Reason], says: Mapping[str, str]) -> Iterator[str]:
    if reasons:
        yield f"  {title}"
    for reason in reasons[:CLAUSES_SHOWN]:
        text = printable(reason.finding).rstrip(".") if reason.finding else clause_words(reason.clause, says)
        yield f"  {number(reason.deployments)} {text}, for example {printable(reason.key)}"
    if len(reasons) > CLAUSES_SHOWN:
        yield f"  and {many(len(reasons) - CLAUSES_SHOWN, 'more rule')}"
