"""Summarises a selection of systems for the home page, a fleet's page and the calendar (`system_parts.html.jinja`)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from supportable.answer.parts import NOT_SUPPORTED
from supportable.case import brief
from supportable.serve import cases, clock, fleets, systems
from supportable.serve.storage import changes, selection
from supportable.serve.storage.selection import Selection, System, Tally
from supportable.serve.storage.summaries import END, PROBLEM, STATUSES
from supportable.serve.support_calendar import affected_by
from supportable.serve.web.calls import Call

SHOWN = 5
_NAMED, _WITH_OWNERS = 4, 8
_YEARS_MAX, _LABELS_MAX = 12, 6


class End(NamedTuple):
    """An end of support. `share` is its position on the axis in percent. It lists `systems` if there are few, else `owners`."""

    tally: Tally
    days: int
    share: float
    systems: Sequence[System]
    owners: Sequence[Tally]


class Chart(NamedTuple):
    """End-of-support dates on an axis from today, the position of each new year, and the number of later dates omitted."""

    ends: list[End]
    years: list[tuple[int, float]]
    more: int


def chart(call: Call, chosen: Selection, *, maximum: int = 0, detailed: int = 0) -> Chart:
    """Return the next `maximum` dates, or all. The first `detailed`, or all, list the affected systems or owners."""
    every = selection.by_term(call.database, chosen, END)
    shown, today = every[: maximum or None], date.fromisoformat(clock.today())
    last = min(int(shown[-1].day[:4]) if shown else 0, today.year + _YEARS_MAX)
    span = (date(max(last, today.year + 1) + 1, 1, 1) - today).days
    ends = []
    for place, tally in enumerate(shown):
        days, these, few = (date.fromisoformat(tally.day) - today).days, affected_by(chosen, tally), tally.total <= _NAMED
        wanted = not detailed or place < detailed
        named = list(selection.systems(call.database, these, limit=_NAMED)) if wanted and few else []
        owners = selection.by_owner(call.database, these) if wanted and not few and place < _WITH_OWNERS else []
        ends.append(End(tally, days, round(min(100, max(1, 100 * days / span)), 1), named, owners))
    years = [
        (year, round(100 * (date(year, 1, 1) - today).days / span, 1)) for year in range(today.year + 1, max(last, today.year + 1) + 1)
    ]
    return Chart(ends, years[:: 1 + (len(years) > _LABELS_MAX)], len(every) - len(shown))


def worst_first(tallies: Sequence[Tally]) -> list[Tally]:
    """Sort owners, starting with those who have the most systems in the worst status."""
    return sorted(tallies, key=lambda tally: [-tally.statuses.get(status, 0) for status in STATUSES])


def problems(call: Call, chosen: Selection) -> list[Tally]:
    """Return the problems: first those that occur only in systems with the worst status, then the most frequent."""
    return sorted(selection.by_term(call.database, chosen, PROBLEM), key=lambda tally: max(map(list(STATUSES).index, tally.statuses)))


def progress(call: Call, fleet: str = "", *, wait: bool = True) -> dict[str, Any]:
    """Return what the macro `progress` shows."""
    pending = systems.pending(call, fleet, wait=wait)
    names = {row["id"]: row["name"] for row in fleets.listed(call)}
    if call.who.owners is not None:
        names = {fleet: names[fleet] for fleet in selection.by_fleet(call.database, systems.selected(call, {})) if fleet in names}
    return {"pending": pending, "fleet_names": names}


def status_summary(call: Call, filters: Mapping[str, str], *, ends: int) -> dict[str, Any]:
    """Return the statuses, end-of-support dates and recent changes of the systems that match a filter."""
    chosen = systems.selected(call, filters)
    soon = selection.statuses(call.database, systems.selected(call, {**filters, "ends": f"{systems.SOON_DAYS}d"}))
    return {
        "filters": filters,
        "counts": selection.statuses(call.database, chosen),
        "soon": sum(soon.values()),
        "chart": chart(call, chosen, maximum=ends, detailed=2),
        "runs": changes.runs(call.database, chosen, limit=SHOWN),
    }


def overview(call: Call) -> dict[str, Any]:
    """Return the values below the question box of the home page, without waiting for running checks."""
    found = {**progress(call, wait=False), **status_summary(call, {}, ends=6)}
    wrong = selection.by_term(call.database, systems.selected(call, {"status": NOT_SUPPORTED}), PROBLEM)
    every = brief.by_urgency(cases.listed(call, is_open=True), clock.today())
    # Cases without an owner are in everybody's list.
    mine = [row for row in every if str(row.summary.get("owner", "")).casefold() in ("", call.who.person.casefold())]
    return {**found, "problems": wrong, "cases": mine, "today": clock.today()}
