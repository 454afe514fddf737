"""Summarises a selection of systems for the home page, a fleet's page and the calendar (`system_parts.html.jinja`)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from starlette.responses import Response

from supportable.answer.groups import SOON_DAYS, Group
from supportable.case.output import brief
from supportable.serve import clock, standing
from supportable.serve.access import owner_names
from supportable.serve.standing import Standing
from supportable.serve.storage import changes, group_counts, selection, trend
from supportable.serve.storage.selection import Selection, System, Tally
from supportable.serve.storage.summaries import END, RISK, STATUSES
from supportable.serve.storage.trend import Counts
from supportable.serve.use_cases import cases, fleets, systems
from supportable.serve.use_cases.support_calendar import affected_by
from supportable.serve.views.filters import in_words
from supportable.serve.views.frame import show
from supportable.serve.web.calls import Call, Route

SHOWN = 5
OWNERS_SHOWN = 8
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
    """Support deadlines on an axis from today, the position of each new year, and the number of later dates omitted."""

    ends: list[End]
    years: list[tuple[int, float]]
    more: int


class Week(NamedTuple):
    """A column of the trend: its counts, and for each group the top and the height of its part in percent."""

    day: str
    counts: Counts
    parts: list[tuple[Group, float, float]]


def weeks(found: Standing) -> list[Week]:
    """Return the columns of the trend, with today's as the last. The most urgent group is at the bottom, where heights can be compared."""
    days = {**found.earlier, clock.today(): found.counts}
    most = max(1, *(sum(counts.values()) for counts in days.values()))
    columns = []
    for day, counts in days.items():
        top, parts = 100.0, []
        for group, count in counts.items():
            height = 100 * count / most
            top -= height
            parts.append((group, round(top, 2), round(height, 2)))
        columns.append(Week(day, counts, parts))
    return columns


def urgent_owners(call: Call, chosen: Selection) -> tuple[dict[str, Counts], bool]:
    """Return the counts of the owners who have most to do, and whether there are others.

    Counting for hundreds of owners is slow, so the last record of the trend says which ones to count.
    """
    ranked = trend.ranked_owners(call.database, chosen.tenant) if chosen.owners is None else []
    if len(ranked) > OWNERS_SHOWN:
        chosen = chosen._replace(owners=tuple(ranked[:OWNERS_SHOWN]))
    counted = group_counts.by_owner(call.database, chosen)
    return {owner: counted[owner] for owner in list(counted)[:OWNERS_SHOWN]}, max(len(ranked), len(counted)) > OWNERS_SHOWN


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


def problems(call: Call, chosen: Selection) -> list[Tally]:
    """Return the problems: first those that occur only in systems with the worst status, then the most frequent."""
    return sorted(selection.by_term(call.database, chosen, RISK), key=lambda tally: max(map(list(STATUSES).index, tally.statuses)))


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
    soon = selection.statuses(call.database, systems.selected(call, {**filters, "ends": f"{SOON_DAYS}d"}))
    return {
        "filters": filters,
        "counts": selection.statuses(call.database, chosen),
        "soon": sum(soon.values()),
        "chart": chart(call, chosen, maximum=ends, detailed=2),
        "runs": changes.runs(call.database, chosen, limit=SHOWN),
    }


def overview(call: Call) -> dict[str, Any]:
    """Return the values below the question box of the home page, without waiting for running checks."""
    values = {**progress(call, wait=False), **status_summary(call, {}, ends=6)}
    chosen = systems.selected(call, {})
    today = standing.standing_of(call.database, chosen.tenant, chosen.owners, chosen.cutoffs)
    owners, more_owners = urgent_owners(call, chosen)
    values["warnings"] = owner_names.all_warnings(call.database, call.who, call.console.settings)
    values |= {"standing": today, "weeks": weeks(today), "owners": owners, "more_owners": more_owners}
    wrong = selection.by_term(call.database, systems.selected(call, {"group": Group.ACT_NOW}), RISK)
    every = brief.by_urgency(cases.listed(call, is_open=True), clock.today())
    # Cases without an owner are in everybody's list.
    mine = [row for row in every if str(row.summary.get("owner", "")).casefold() in ("", call.who.person.casefold())]
    return {**values, "problems": wrong, "cases": mine, "today": clock.today()}


def _owners(call: Call) -> Response:
    values, filters = progress(call, call["fleet"]), systems.filter_of(call)
    owners = group_counts.by_owner(call.database, systems.selected(call))
    values["warnings"] = owner_names.all_warnings(call.database, call.who, call.console.settings)
    return show(call, "owners", owners=owners, filters=filters, filter_labels=in_words(filters, values["fleet_names"]), **values)


ROUTES = (Route("GET /owners", _owners, (systems.FLEET,)),)
