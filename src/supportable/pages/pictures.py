"""Lay out stacked bars and time axes."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from fractions import Fraction
from typing import NamedTuple


class Part(NamedTuple):
    """One segment of a bar: its name, start and width."""

    name: str
    start: str
    width: str


def percent(part: Fraction | int, whole: Fraction | int) -> int:
    """Return a share in thousandths of a per cent, clamped to the range from 0 to 100 per cent.

    >>> percent(1, 3), percent(5, 0)
    (33333, 0)
    """
    return min(100_000, max(0, round(Fraction(100_000) * part / whole))) if whole else 0


def written(thousandths: int) -> str:
    """Format thousandths of a per cent as an SVG attribute value.

    >>> written(33333), written(100000)
    ('33.333%', '100.000%')
    """
    return f"{thousandths // 1000}.{thousandths % 1000:03}%"


def bar(parts: Iterable[tuple[str, Fraction | int]], whole: Fraction | int) -> tuple[Part, ...]:
    """Return the segments of a stacked bar, omitting those that are zero or negative."""
    segments: list[Part] = []
    before, edge = Fraction(0), 0
    for name, count in parts:
        if count > 0:
            before += count
            end = percent(before, whole)
            segments.append(Part(name, written(edge), written(end - edge)))
            edge = end
    return tuple(segments)


class Label(NamedTuple):
    """A chart label. `rare` controls its visibility: 0 always, 1 only on wide screens, 2 never."""

    text: str
    at: str
    across: str = "0%"
    rare: int = 0


def axis(first: str, until: str) -> tuple[Label, ...]:
    """Return the labels of the time axis between two dates."""
    start, end = date.fromisoformat(first), date.fromisoformat(until)
    return _days(start, end, max(1, (end - start).days))


_MONTHS = (1, 2, 3, 6, 12, 24, 60, 120, 240, 600, 1200, 2400, 6000, 12000, 24000)


_DAYS = (1, 2, 7, 14)


AXIS_MOST = 9


def _days(start: date, end: date, span: int) -> tuple[Label, ...]:
    """Return labels for days, months or years, using the smallest step that fits `AXIS_MOST`."""
    ticks: list[date] = []
    if span < _DAYS[-1] * AXIS_MOST:
        step = next(step for step in _DAYS if span // step < AXIS_MOST)
        ticks = [date.fromordinal(day) for day in range(start.toordinal(), end.toordinal() + 1, step)]
        return _labelled(ticks, [day.isoformat() for day in ticks], start, span, 36_000, 11_000)
    first, last = 12 * start.year + start.month - 1, 12 * end.year + end.month - 1
    step = next(step for step in _MONTHS if (last - first) // step < AXIS_MOST)
    months = range(-(-first // step) * step, last + 1, step)
    ticks = [day for day in (date(month // 12, month % 12 + 1, 1) for month in months if month >= 12) if start <= day <= end]
    years = step >= 12
    texts = [str(day.year) if years else day.isoformat()[:7] for day in ticks]
    return _labelled(ticks, texts, start, span, 17_000 if years else 27_000, 5_000 if years else 7_000)


def _labelled(days: Sequence[date], texts: Sequence[str], start: date, span: int, narrow: int, wide: int) -> tuple[Label, ...]:
    """Return labels, hiding those that are too close to the previous one on narrow screens or on all screens."""
    labels = []
    last, last_narrow = -100_000, -100_000
    for day, text in zip(days, texts, strict=True):
        at = percent((day - start).days, span)
        rare = 2
        if at - last_narrow >= narrow and at - last >= wide:
            rare, last, last_narrow = 0, at, at
        elif at - last >= wide:
            rare, last = 1, at
        labels.append(Label(text=text, at="0%", across=written(at), rare=rare))
    return tuple(labels)
