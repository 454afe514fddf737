"""Lays out stacked bars and time axes for SVG charts.

Positions are percentages, so a chart scales with the page. They are computed as integers, in thousandths of a per cent, and formatted last.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from fractions import Fraction
from math import ceil
from typing import NamedTuple

FULL_SIZE = 100_000
"""The full width or height of a chart."""

AXIS_MOST = 9
"""The most labels on a time axis."""
_DAY_STEPS = (1, 2, 7, 14)
_MONTH_STEPS = (1, 2, 3, 6, 12, 24, 60, 120, 240, 600, 1200, 2400, 6000, 12000, 24000)


class BarSegment(NamedTuple):
    """One segment of a bar: its name, start and width."""

    name: str
    start: str
    width: str


def percent(part: Fraction | int, whole: Fraction | int) -> int:
    """Return a share in thousandths of a per cent, clamped to the range from 0 to 100 per cent.

    >>> percent(1, 3), percent(5, 0)
    (33333, 0)
    """
    return min(FULL_SIZE, max(0, round(Fraction(FULL_SIZE) * part / whole))) if whole else 0


def format_percent(thousandths: int) -> str:
    """Format thousandths of a per cent as an SVG attribute value.

    >>> format_percent(33333), format_percent(100000)
    ('33.333%', '100.000%')
    """
    return f"{thousandths // 1000}.{thousandths % 1000:03}%"


def bar(parts: Iterable[tuple[str, Fraction | int]], whole: Fraction | int) -> tuple[BarSegment, ...]:
    """Return the segments of a stacked bar, omitting those that are zero or negative."""
    segments: list[BarSegment] = []
    total_so_far, edge = Fraction(0), 0
    for name, count in parts:
        if count > 0:
            total_so_far += count
            end = percent(total_so_far, whole)
            segments.append(BarSegment(name, format_percent(edge), format_percent(end - edge)))
            edge = end
    return tuple(segments)


class ChartLabel(NamedTuple):
    """A chart label, `at` from the top and `across` from the left. `rare` says when it shows: 0 always, 1 only on wide screens, 2 never."""

    text: str
    at: str
    across: str = "0%"
    rare: int = 0


def axis(first: str, until: str) -> tuple[ChartLabel, ...]:
    """Return the labels of the time axis between two dates: days, months or years, in the smallest step that fits `AXIS_MOST`.

    >>> [label.text for label in axis("2026-12-18", "2031-12-18")]
    ['2027', '2028', '2029', '2030', '2031']
    """
    start, end = date.fromisoformat(first), date.fromisoformat(until)
    span = max(1, (end - start).days)
    if span < _DAY_STEPS[-1] * AXIS_MOST:
        step = next(step for step in _DAY_STEPS if span // step < AXIS_MOST)
        days = [date.fromordinal(day) for day in range(start.toordinal(), end.toordinal() + 1, step)]
        return _place_labels({day: day.isoformat() for day in days}, start, span, narrow_gap=36_000, wide_gap=11_000)
    # Months are counted from January of the year 0, so a multiple of 12 is a January. That year itself is no valid date.
    first_month, last_month = 12 * start.year + start.month - 1, 12 * end.year + end.month - 1
    step = next(step for step in _MONTH_STEPS if (last_month - first_month) // step < AXIS_MOST)
    months = range(ceil(first_month / step) * step, last_month + 1, step)
    month_starts = [date(month // 12, month % 12 + 1, 1) for month in months if month >= 12]
    days = [day for day in month_starts if start <= day <= end]
    if step >= 12:
        return _place_labels({day: str(day.year) for day in days}, start, span, narrow_gap=17_000, wide_gap=5_000)
    return _place_labels({day: day.isoformat()[:7] for day in days}, start, span, narrow_gap=27_000, wide_gap=7_000)


def _place_labels(texts: Mapping[date, str], start: date, span: int, *, narrow_gap: int, wide_gap: int) -> tuple[ChartLabel, ...]:
    positions = [percent((day - start).days, span) for day in texts]
    rarities = thin_out(positions, narrow_gap=narrow_gap, wide_gap=wide_gap)
    labels = zip(texts.values(), positions, rarities, strict=True)
    return tuple(ChartLabel(text=text, at="0%", across=format_percent(position), rare=rare) for text, position, rare in labels)


def thin_out(positions: Iterable[int], *, narrow_gap: int, wide_gap: int) -> list[int]:
    """Return `ChartLabel.rare` for each position, so that the visible labels keep the given gaps on narrow and on wide screens.

    >>> thin_out([0, 1_000, 5_000, 20_000], narrow_gap=13_000, wide_gap=3_000)
    [0, 2, 1, 0]
    """
    rarities = []
    last_on_wide = last_on_narrow = -FULL_SIZE
    for position in positions:
        if position - last_on_wide < wide_gap:
            rarities.append(2)
        elif position - last_on_narrow < narrow_gap:
            rarities.append(1)
            last_on_wide = position
        else:
            rarities.append(0)
            last_on_wide = last_on_narrow = position
    return rarities
