"""Lay out the step chart of a forecast.

Positions are percentages, so a chart scales with the page while its labels keep their size. Widths are differences of rounded edges,
because rounding each width separately leaves gaps.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from supportable.fleet.results import IssuerForecast
from supportable.pages.levels import LEVELS, by_level
from supportable.pages.numbers import number
from supportable.pages.pictures import Label, axis, percent, written

APART = 7
"""The minimum distance between two labels beside the chart, in per cent of its height."""


_Step = tuple[int, Mapping[str, int]]
"""The start of a step, and the levels from then on."""


class Block(NamedTuple):
    """The deployments of one level from one step of a curve to the next."""

    level: str
    x: str
    y: str
    width: str
    height: str


class Mark(NamedTuple):
    """A date on which levels change: its number in the list below the chart, and whether any level drops."""

    number: int
    at: str
    falls: bool
    rare: int


class Curve(NamedTuple):
    """A forecast chart. `beside` labels the levels that remain at the end; `within` labels the others inside the chart."""

    blocks: tuple[Block, ...]
    marks: tuple[Mark, ...]
    days: tuple[Label, ...]
    counts: tuple[Label, ...]
    beside: tuple[Label, ...]
    within: tuple[Label, ...]

    @property
    def digits(self) -> int:
        """The length of the longest number on the vertical axis."""
        return max((len(label.text) for label in self.counts), default=1)


def curve(issuer_forecast: IssuerForecast, first: str, until: str) -> Curve:
    """Lay out one issuer's forecast between two dates."""
    start, end = date.fromisoformat(first), date.fromisoformat(until)
    span = max(1, (end - start).days)

    def across(day: str) -> int:
        return percent((date.fromisoformat(day) - start).days, span)

    steps = [(across(day), levels) for day, levels in issuer_forecast.steps]
    whole = max((sum(levels.values()) for _, levels in steps), default=0)
    edges = [*(at for at, _ in steps[1:]), 100_000]
    blocks = tuple(block for (at, levels), until_at in zip(steps, edges, strict=False) for block in _column(levels, whole, at, until_at))
    marks = _marks([(across(turn.day), turn.falling > 0) for turn in issuer_forecast.turns])
    lasting = steps[-1][1] if steps else {}
    return Curve(
        blocks=blocks,
        marks=marks,
        days=axis(first, until),
        counts=_counts(whole),
        beside=_beside(lasting, whole),
        within=tuple(_within(steps, edges, whole, lasting)),
    )


def _heights(levels: Mapping[str, int], whole: int) -> Iterable[tuple[str, int, int]]:
    """Yield each level with the edges of its band, measured from the bottom."""
    before, edge = 0, 0
    for level, count in by_level(levels):
        before += count
        top = percent(before, whole)
        yield level, edge, top
        edge = top


def _column(levels: Mapping[str, int], whole: int, at: int, until: int) -> Iterable[Block]:
    if until > at:
        for level, foot, top in _heights(levels, whole):
            if top > foot:
                yield Block(level=level, x=written(at), y=written(100_000 - top), width=written(until - at), height=written(top - foot))


def _marks(turns: Sequence[tuple[int, bool]]) -> tuple[Mark, ...]:
    marks = []
    last_wide, last_narrow = -100_000, -100_000
    for place, (at, falls) in enumerate(turns, 1):
        rare = 2
        if at - last_narrow >= 13_000 and at - last_wide >= 3_000:
            rare, last_narrow, last_wide = 0, at, at
        elif at - last_wide >= 3_000:
            rare, last_wide = 1, at
        marks.append(Mark(number=place, at=written(at), falls=falls, rare=rare))
    return tuple(marks)


def _beside(levels: Mapping[str, int], whole: int) -> tuple[Label, ...]:
    """Return a label for each band at the end of a curve, moved apart where bands are thin."""
    bands = [(level, 100_000 - (foot + top) // 2) for level, foot, top in _heights(levels, whole)][::-1]
    places: list[int] = []
    for _, wanted in bands:
        places.append(max(wanted, places[-1] + 1000 * APART if places else 3_000))
    floor = 97_000
    for at in range(len(places) - 1, -1, -1):
        places[at] = min(places[at], floor)
        floor = places[at] - 1000 * APART
    return tuple(Label(level, written(place)) for (level, _), place in zip(bands, places, strict=True))


def _within(steps: Sequence[_Step], edges: Sequence[int], whole: int, lasting: Mapping[str, int]) -> Iterable[Label]:
    """Yield a label for each level that no longer occurs at the end, if there is room."""
    bands = [{level: (foot, top) for level, foot, top in _heights(levels, whole)} for _, levels in steps]
    for level in (level for level in LEVELS if not lasting.get(level)):
        best, label = 0, None
        for first, (at, _) in enumerate(steps):
            foot, top = 0, 100_000
            for band, until in zip(bands[first:], edges[first:], strict=False):
                foot, top = max(foot, band.get(level, (0, 0))[0]), min(top, band.get(level, (0, 0))[1])
                if top - foot < 8_000:
                    break
                area = (until - at) * (top - foot)
                if until - at >= 10_000 and area > best:
                    best = area
                    label = Label(
                        text=level,
                        at=written(100_000 - (foot + top) // 2),
                        across=written((at + until) // 2),
                        rare=int(until - at < 45_000),
                    )
        if label is not None:
            yield label


def _counts(whole: int) -> tuple[Label, ...]:
    """Return round numbers up to `whole`, at most six of them."""
    if not whole:
        return (Label("0", "100%"),)
    step = next(base * 10**power for power in range(40) for base in (1, 2, 5) if base * 10**power * 5 >= whole)
    return tuple(Label(number(count), written(100_000 - percent(count, whole))) for count in range(0, whole + 1, step))
