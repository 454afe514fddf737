"""Summarises a selection of systems for the home page, a fleet's page and the calendar (`system_parts.html.jinja`).

There are two diagrams: `chart` puts the coming ends of support on a time axis, and `list_week_columns` stacks a column for each week
of the trend. A *group* says how urgent a system is, from "act now" to "fine". A *tally* counts the systems that share something, such as
an end of support or an *owner* (a customer or team). A *standing* has today's counts by group, and those of earlier weeks.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from starlette.responses import Response

from supportable.answer.groups import SOON_DAYS, Group
from supportable.case.output import brief
from supportable.serve import clock, standing
from supportable.serve.access import owner_names
from supportable.serve.access.visibility import sees_owner
from supportable.serve.sources import matching
from supportable.serve.standing import Standing
from supportable.serve.storage import changes, group_counts, saved_fleets, selection, trend
from supportable.serve.storage.selection import AnsweredSystem, Selection, Tally
from supportable.serve.storage.summaries import END, RISK, STATUSES
from supportable.serve.storage.trend import Counts
from supportable.serve.use_cases import cases, systems
from supportable.serve.use_cases.support_calendar import affected_by
from supportable.serve.views.filters import describe_filters
from supportable.serve.views.frame import show
from supportable.serve.web.calls import Call, Route

SHOWN = 5
OWNERS_SHOWN = 8
_NAMED_MAX = 4
"""An end of support that affects more systems than this lists their owners instead."""
_ENDS_WITH_OWNERS = 8
"""Only the first so many ends of support list owners."""
_YEARS_MAX = 12
_LABELS_MAX = 6
"""On an axis with more years than this, only every second one is labelled."""


class ChartedEnd(NamedTuple):
    """An end of support. `share` is its position on the axis in percent. It lists `systems` if there are few, else `owners`."""

    tally: Tally
    days: int
    share: float
    systems: Sequence[AnsweredSystem]
    owners: Sequence[Tally]


class Chart(NamedTuple):
    """Support deadlines on an axis from today, the position of each new year, and the number of later dates omitted."""

    ends: list[ChartedEnd]
    years: list[tuple[int, float]]
    more: int


class Week(NamedTuple):
    """A column of the trend: its counts, and for each group the top and the height of its part in percent."""

    day: str
    counts: Counts
    parts: list[tuple[Group, float, float]]


def list_week_columns(current: Standing) -> list[Week]:
    """Return the columns of the trend, with today's as the last. The most urgent group is at the bottom, where heights can be compared."""
    counts_by_day = {**current.earlier, clock.today(): current.counts}
    largest_total = max(1, *(sum(counts.values()) for counts in counts_by_day.values()))
    columns = []
    for day, counts in counts_by_day.items():
        top = 100.0
        parts = []
        for group, count in counts.items():
            height = 100 * count / largest_total
            top -= height
            parts.append((group, round(top, 2), round(height, 2)))
        columns.append(Week(day, counts, parts))
    return columns


def urgent_owners(call: Call, chosen: Selection) -> tuple[dict[str, Counts], bool]:
    """Return the counts of the owners who have most to do, and whether there are others.

    Counting for hundreds of owners is slow, so the last record of the trend says which ones to count.
    """
    ranked = trend.ranked_owners(call.database) if chosen.owners is None else []
    if len(ranked) > OWNERS_SHOWN:
        chosen = chosen._replace(owners=tuple(ranked[:OWNERS_SHOWN]))
    counts = group_counts.by_owner(call.database, chosen)
    has_others = max(len(ranked), len(counts)) > OWNERS_SHOWN
    return {owner: counts[owner] for owner in list(counts)[:OWNERS_SHOWN]}, has_others


def chart(call: Call, chosen: Selection, *, maximum: int = 0, detailed: int = 0) -> Chart:
    """Return the next `maximum` ends of support, of which the first `detailed` list who is affected. For both, 0 means all."""
    tallies = selection.by_term(call.database, chosen, END)
    shown_tallies = tallies[: maximum or None]
    today = date.fromisoformat(clock.today())
    # The axis runs to the end of the last date's year: at least through next year, and at most `_YEARS_MAX` years ahead.
    last_year = today.year + 1
    if shown_tallies:
        last_year = max(last_year, min(int(shown_tallies[-1].day[:4]), today.year + _YEARS_MAX))
    axis_days = (date(last_year + 1, 1, 1) - today).days

    ends = []
    for place, tally in enumerate(shown_tallies):
        affected = affected_by(chosen, tally)
        named_systems: Sequence[AnsweredSystem] = []
        owners: Sequence[Tally] = []
        if not detailed or place < detailed:
            if tally.total <= _NAMED_MAX:
                named_systems = list(selection.list_systems(call.database, affected, limit=_NAMED_MAX))
            elif place < _ENDS_WITH_OWNERS:
                owners = selection.by_owner(call.database, affected)
        days = (date.fromisoformat(tally.day) - today).days
        share = min(100, max(1, 100 * days / axis_days))
        ends.append(ChartedEnd(tally, days, round(share, 1), named_systems, owners))

    years = []
    for year in range(today.year + 1, last_year + 1):
        days = (date(year, 1, 1) - today).days
        years.append((year, round(100 * days / axis_days, 1)))
    if len(years) > _LABELS_MAX:
        years = years[::2]
    return Chart(ends, years, more=len(tallies) - len(shown_tallies))


def problems(call: Call, chosen: Selection) -> list[Tally]:
    """Return the problems: first those that occur only in systems with the worst status, then the most frequent."""
    worst_first = list(STATUSES)

    def best_status(tally: Tally) -> int:
        return max(map(worst_first.index, tally.statuses))

    return sorted(selection.by_term(call.database, chosen, RISK), key=best_status)


def progress_values(call: Call, fleet: str = "", *, wait: bool = True) -> dict[str, Any]:
    """Return the checks that are running or have failed, and the names of the fleets that the user may see, for the macro `progress`."""
    pending = systems.list_pending(call, fleet, wait=wait)
    names = saved_fleets.names(call.database)
    if call.who.owners is not None:
        names = {fleet: names[fleet] for fleet in selection.by_fleet(call.database, systems.make_selection(call, {})) if fleet in names}
    return {"pending": pending, "fleet_names": names}


def status_summary(call: Call, filters: Mapping[str, str], *, ends: int) -> dict[str, Any]:
    """Return the statuses, end-of-support dates and recent changes of the systems that match a filter."""
    chosen = systems.make_selection(call, filters)
    soon = selection.count_statuses(call.database, systems.make_selection(call, {**filters, "ends": f"{SOON_DAYS}d"}))
    return {
        "filters": filters,
        "counts": selection.count_statuses(call.database, chosen),
        "soon": sum(soon.values()),
        "chart": chart(call, chosen, maximum=ends, detailed=2),
        "runs": changes.list_runs(call.database, chosen, limit=SHOWN),
    }


def overview(call: Call) -> dict[str, Any]:
    """Return the values below the question box of the home page, without waiting for running checks."""
    values = {**progress_values(call, wait=False), **status_summary(call, {}, ends=6)}
    chosen = systems.make_selection(call, {})
    current = standing.standing_of(call.database, chosen.owners, chosen.cutoffs)
    owners, more_owners = urgent_owners(call, chosen)
    values["warnings"] = owner_names.all_warnings(call.database, call.who, call.console.settings)
    values["copies"] = matching.list_pairs_across_owners(call.database, partial(sees_owner, call.who))
    values |= {"standing": current, "weeks": list_week_columns(current), "owners": owners, "more_owners": more_owners}
    urgent_problems = selection.by_term(call.database, systems.make_selection(call, {"group": Group.ACT_NOW}), RISK)
    open_cases = brief.by_urgency(cases.list_visible(call, is_open=True), clock.today())
    # Cases without an owner are in everybody's list.
    mine = [row for row in open_cases if str(row.summary.get("owner", "")).casefold() in ("", call.who.person.casefold())]
    return {**values, "problems": urgent_problems, "cases": mine, "today": clock.today()}


def _owners_page(call: Call) -> Response:
    values, filters = progress_values(call, call["fleet"]), systems.filter_of(call)
    owners = group_counts.by_owner(call.database, systems.make_selection(call))
    values["warnings"] = owner_names.all_warnings(call.database, call.who, call.console.settings)
    return show(call, "owners", owners=owners, filters=filters, filter_labels=describe_filters(filters, values["fleet_names"]), **values)


ROUTES = (Route("GET /owners", _owners_page, (systems.FLEET,)),)
