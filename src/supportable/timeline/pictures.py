"""Lays out timeline charts: one lane per level, with each span covering the lanes between its best and worst level.

Positions are percentages, as strings. A chart extends beyond the known dates on both sides, and the time after the last known date is drawn
lighter.
"""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from supportable.facts.dates import add_days, next_date
from supportable.formatting.charts import ChartLabel, axis, format_percent, percent
from supportable.timeline.words import name_state
from supportable.verdict.judge import Verdict
from supportable.verdict.spans import IssuerTimeline, Timeline

LANES = ("full", "limited", "unsupported")
_NARROWEST = 600
"""The minimum band width in thousandths of a per cent, so that a few days in twenty years remain visible."""


class Band(NamedTuple):
    """A span, or the part of one before or after the last known date."""

    state: str
    x: str
    y: str
    width: str
    height: str
    beyond: bool


class Mark(NamedTuple):
    """The marker of a change: its number in the list, its position, and when to show the number (0 always, 1 if room, 2 never)."""

    number: int
    at: str
    rare: int


class TimelineChart(NamedTuple):
    """The bands, change markers and axis, and the positions of "now" and the last known date (empty if out of range)."""

    bands: tuple[Band, ...]
    marks: tuple[Mark, ...]
    days: tuple[ChartLabel, ...]
    now: str
    last: str


class Stretch(NamedTuple):
    """Days in one state, and the lanes over which they are drawn."""

    first: str | None
    last: str | None
    state: str
    lanes: tuple[str, ...] = LANES


def draw_issuer_chart(course: IssuerTimeline, timeline: Timeline) -> TimelineChart | None:
    """Return the chart for one vendor, or `None` if there are no dates to show."""
    if timeline.first is None or timeline.last is None:
        return None
    stretches = [Stretch(span.first, span.last, name_state(span.verdict), lanes=_lanes(span.verdict)) for span in course.spans]
    return draw_chart(stretches, timeline, course.last)


def _lanes(verdict: Verdict) -> tuple[str, ...]:
    if not verdict.applies or verdict.best is None or verdict.worst is None:
        return LANES
    return verdict.best.word, verdict.worst.word


def draw_chart(stretches: Sequence[Stretch], timeline: Timeline, last_known: str | None = None) -> TimelineChart:
    """Return the chart of consecutive stretches, over the dates of a timeline."""
    first, last = _date_range(timeline)
    start = date.fromisoformat(first)
    day_count = max(1, (date.fromisoformat(last) - start).days + 1)

    def position_of(day: str) -> int:
        """Return the position of a day, in thousandths of a per cent of the width."""
        return percent((date.fromisoformat(day) - start).days, day_count)

    last_known_day = last_known if last_known is not None and last_known < last else None
    bands = []
    for stretch in stretches:
        for begin, end, is_after_last_known in _split_at_last_known(stretch, last_known_day, first, last):
            if begin <= last and end >= first:
                left = position_of(max(begin, first))
                right = position_of(min(next_date(end), next_date(last)))
                bands.append(_band(stretch, left, right, is_after_last_known))
    marks = _place_marks([position_of(stretch.first or first) for stretch in stretches[1:]])
    now = format_percent(position_of(timeline.scope.as_of)) if first <= timeline.scope.as_of <= last else ""
    return TimelineChart(
        bands=tuple(bands),
        marks=tuple(marks),
        days=axis(first, last),
        now=now,
        last=format_percent(position_of(last_known_day)) if last_known_day else "",
    )


def _place_marks(positions: Sequence[int]) -> list[Mark]:
    """Number the changes. A number that is close to the one before is shown only if there is room, or never."""
    marks = []
    last_always_shown = last_shown = -100_000  # A whole chart's width to the left.
    for number, position in enumerate(positions, 1):
        if position - last_always_shown >= 9_000:
            rare = 0
            last_always_shown = last_shown = position
        elif position - last_shown >= 2_500:
            rare = 1
            last_shown = position
        else:
            rare = 2
        marks.append(Mark(number, format_percent(position), rare))
    return marks


def _date_range(timeline: Timeline) -> tuple[str, str]:
    """Return the date range of the chart: the requested one, or the known dates plus a margin."""
    assert timeline.first is not None and timeline.last is not None
    day_count = (date.fromisoformat(timeline.last) - date.fromisoformat(timeline.first)).days
    margin = max(60, day_count // 12)
    first = timeline.scope.since or add_days(timeline.first, -margin)
    return first, timeline.scope.until or add_days(timeline.last, margin)


def _split_at_last_known(span: Stretch, last_known_day: str | None, first: str, last: str) -> list[tuple[str, str, bool]]:
    """Return the part of a span up to the last known date, and the part after it."""
    begin, end = span.first or first, span.last or last
    if last_known_day is None or end <= last_known_day:
        return [(begin, end, False)]
    return [(begin, end, True)] if begin > last_known_day else [(begin, last_known_day, False), (next_date(last_known_day), end, True)]


def _band(span: Stretch, left: int, right: int, is_after_last_known: bool) -> Band:
    edges = [percent(edge, len(LANES)) for edge in (LANES.index(span.lanes[0]), LANES.index(span.lanes[-1]) + 1)]
    width = max(_NARROWEST, right - left)
    return Band(
        state=span.state,
        x=format_percent(left),
        y=format_percent(edges[0]),
        width=format_percent(width),
        height=format_percent(edges[1] - edges[0]),
        beyond=is_after_last_known,
    )
