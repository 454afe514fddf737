"""Lays out the chart of a forecast: time runs to the right, and the systems are stacked in one band for each level of support.

Positions are percentages, so a chart scales with the page while its labels keep their size. They are computed as integers, in
thousandths of a per cent (`FULL_SIZE` is the full width or height), and `format_percent` formats them. Widths are differences of rounded
edges, because rounding each width separately leaves gaps.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from supportable.fleet.results import IssuerForecast
from supportable.formatting.charts import FULL_SIZE, ChartLabel, axis, format_percent, percent, thin_out
from supportable.formatting.levels import LEVELS, by_level
from supportable.formatting.numbers import number

LABEL_GAP_MIN = 7
"""The minimum distance between two labels beside the chart, in per cent of its height."""

# The room that a label needs inside a band.
_LABEL_HEIGHT = 8_000
_LABEL_WIDTH = 10_000
_LABEL_WIDTH_ON_NARROW_SCREENS = 45_000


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
    """When it is hidden for lack of room, as in `ChartLabel`."""


class Curve(NamedTuple):
    """A forecast chart. `beside` labels the levels that remain at the end; `within` labels the others inside the chart."""

    blocks: tuple[Block, ...]
    marks: tuple[Mark, ...]
    days: tuple[ChartLabel, ...]
    counts: tuple[ChartLabel, ...]
    beside: tuple[ChartLabel, ...]
    within: tuple[ChartLabel, ...]

    @property
    def digits(self) -> int:
        """The length of the longest number on the vertical axis."""
        return max((len(label.text) for label in self.counts), default=1)


def curve(issuer_forecast: IssuerForecast, first: str, until: str) -> Curve:
    """Lay out one issuer's forecast between two dates."""
    start, end = date.fromisoformat(first), date.fromisoformat(until)
    span = max(1, (end - start).days)

    def x_position(day: str) -> int:
        return percent((date.fromisoformat(day) - start).days, span)

    steps = [(x_position(day), levels) for day, levels in issuer_forecast.steps]
    total = max((sum(levels.values()) for _, levels in steps), default=0)
    edges = [*(at for at, _ in steps[1:]), FULL_SIZE]
    spans = zip(steps, edges, strict=False)
    blocks = tuple(block for (at, levels), until_at in spans for block in _list_blocks(levels, total, at, until_at))
    marks = _make_marks([(x_position(turn.day), turn.falling > 0) for turn in issuer_forecast.turns])
    final_levels = steps[-1][1] if steps else {}
    return Curve(
        blocks=blocks,
        marks=marks,
        days=axis(first, until),
        counts=_count_axis(total),
        beside=_labels_beside(final_levels, total),
        within=tuple(_labels_within(steps, edges, total, final_levels)),
    )


def _list_bands(levels: Mapping[str, int], total: int) -> Iterable[tuple[str, int, int]]:
    """Yield each level with the edges of its band, measured from the bottom."""
    count_so_far, edge = 0, 0
    for level, count in by_level(levels):
        count_so_far += count
        top = percent(count_so_far, total)
        yield level, edge, top
        edge = top


def _list_blocks(levels: Mapping[str, int], total: int, at: int, until: int) -> Iterable[Block]:
    if until > at:
        for level, bottom, top in _list_bands(levels, total):
            if top > bottom:
                x, y = format_percent(at), format_percent(FULL_SIZE - top)
                yield Block(level=level, x=x, y=y, width=format_percent(until - at), height=format_percent(top - bottom))


def _make_marks(turns: Sequence[tuple[int, bool]]) -> tuple[Mark, ...]:
    """Return the marks for the dates of change, each given by its position and whether a level drops."""
    rarities = thin_out([at for at, _ in turns], narrow_gap=13_000, wide_gap=3_000)
    return tuple(Mark(index + 1, at=format_percent(at), falls=falls, rare=rarities[index]) for index, (at, falls) in enumerate(turns))


def _labels_beside(levels: Mapping[str, int], total: int) -> tuple[ChartLabel, ...]:
    """Return a label for each band at the end of a curve, moved apart where bands are thin."""
    bands = [(level, FULL_SIZE - (bottom + top) // 2) for level, bottom, top in _list_bands(levels, total)][::-1]
    # From the top, push each label below the previous one. Then, from the bottom, push back what has left the chart.
    positions: list[int] = []
    for _, wanted in bands:
        positions.append(max(wanted, positions[-1] + 1000 * LABEL_GAP_MIN if positions else 3_000))
    floor = 97_000
    for at in range(len(positions) - 1, -1, -1):
        positions[at] = min(positions[at], floor)
        floor = positions[at] - 1000 * LABEL_GAP_MIN
    return tuple(ChartLabel(level, format_percent(place)) for (level, _), place in zip(bands, positions, strict=True))


def _labels_within(steps: Sequence[_Step], edges: Sequence[int], total: int, final_levels: Mapping[str, int]) -> Iterable[ChartLabel]:
    """Yield a label for each level that no longer occurs at the end, if there is room."""
    bands = [{level: (bottom, top) for level, bottom, top in _list_bands(levels, total)} for _, levels in steps]
    for level in LEVELS:
        if final_levels.get(level):
            continue
        label = _label_in_band(level, [band.get(level, (0, 0)) for band in bands], steps, edges)
        if label is not None:
            yield label


def _label_in_band(level: str, band: Sequence[tuple[int, int]], steps: Sequence[_Step], edges: Sequence[int]) -> ChartLabel | None:
    """Centre a label in the largest rectangle inside a band. For each step, `band` has its foot and top, and `edges` its right edge."""
    largest_area, label = 0, None
    for first, (left, _) in enumerate(steps):
        bottom, top = 0, FULL_SIZE
        for (step_bottom, step_top), right in zip(band[first:], edges[first:], strict=False):
            bottom, top = max(bottom, step_bottom), min(top, step_top)
            width, height = right - left, top - bottom
            if height < _LABEL_HEIGHT:
                break
            if width >= _LABEL_WIDTH and width * height > largest_area:
                largest_area = width * height
                label = ChartLabel(
                    text=level,
                    at=format_percent(FULL_SIZE - (bottom + top) // 2),
                    across=format_percent((left + right) // 2),
                    rare=int(width < _LABEL_WIDTH_ON_NARROW_SCREENS),
                )
    return label


def _count_axis(total: int) -> tuple[ChartLabel, ...]:
    """Return round numbers up to `total`, at most six of them."""
    if not total:
        return (ChartLabel("0", "100%"),)
    round_steps = (base * 10**power for power in range(40) for base in (1, 2, 5))
    step = next(step for step in round_steps if step * 5 >= total)
    return tuple(ChartLabel(number(count), format_percent(FULL_SIZE - percent(count, total))) for count in range(0, total + 1, step))
