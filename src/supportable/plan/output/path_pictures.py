"""Lays out the diagram of a rollout: a column per step, a row per node, then the level by vendor and the deadlines.

Each set of values that a node has on the way gets a letter and a pattern. Equal neighbouring cells are merged, so the row of a node that
is upgraded reads "A", "out", "B". Everything is read from the evaluated deployments, not from the steps: a node that is missing from a
deployment is offline.

Positions are computed in thousandths of a per cent of the width, and returned as percentages in strings.
"""

from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import accumulate, groupby
from typing import NamedTuple

from supportable.facts.deployment import Deployment
from supportable.formatting.charts import format_percent, percent
from supportable.formatting.words import printable
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.output.path_words import list_step_deadlines, state_at
from supportable.plan.output.words import describe_plan_value
from supportable.plan.path.path import Rollout, StageKind
from supportable.plan.path.tasks import VALIDATED_BY

OUT = "out"
PATTERNS = 8
_STATES = ("full", "limited", "unsupported", "undecided", "silent")
_WIDTH_DIVISOR = 12
"""A stage, and each end column, is at least as wide as all steps together divided by this."""

_LABEL_WIDTHS = {"letter": (3_500, 3_500), "out": (10_000, 4_000), "word": (34_000, 9_000), "number": (7_000, 2_600)}
"""The width that each label needs on a phone and on a wide screen, in thousandths of a per cent."""

_Values = tuple[tuple[str, FactValue], ...]
"""The fields of a cell with their values."""


class RowSegment(NamedTuple):
    """A segment of a row: what it shows, its label and its position."""

    shows: str
    word: str
    rare: bool
    x: str
    width: str
    middle: str


class Row(NamedTuple):
    """A named row with its segments from left to right."""

    name: str
    pieces: tuple[RowSegment, ...]


class Heading(NamedTuple):
    """A label above or below the columns, with an optional suffix (`more`)."""

    text: str
    middle: str
    rare: bool = False
    more: str = ""


class DeadlineMark(NamedTuple):
    """A deadline: the date, its position, and whether the label goes to its right for lack of room."""

    day: str
    step: int
    at: str
    after: bool


class LegendEntry(NamedTuple):
    """A legend entry: the pattern, its letter and its description."""

    shows: str
    letter: str
    words: tuple[str, ...]


class Picture(NamedTuple):
    """The whole diagram. `edges` separate the stages."""

    heads: tuple[Heading, ...]
    edges: tuple[str, ...]
    rows: tuple[Row, ...]
    levels: tuple[Row, ...]
    steps: tuple[Heading, ...]
    dues: tuple[DeadlineMark, ...]
    legend: tuple[LegendEntry, ...]
    outs: bool

    @property
    def states(self) -> list[str]:
        """The states that any issuer has, best first."""
        states = {piece.shows for row in self.levels for piece in row.pieces}
        return [state for state in _STATES if state in states]


def lay_out_rollout(path: Rollout) -> Picture | None:
    """Return the picture of a rollout; `None` where it has no step."""
    if not path.stages:
        return None
    columns = (*path.states, path.end)
    edges, stage_edges = _find_edges(path)
    legend: dict[_Values, LegendEntry] = {}
    rows = []
    for name, cells in _list_rows(path, [column.deployment for column in columns]):
        labels = [_label_cell(values, legend) for values in cells]
        rows.append(Row(name, _merge_into_segments(labels, edges, "letter")))
    states_by_column = [{levels.issuer: state_at(levels) for levels in column.levels_by_issuer} for column in columns]
    level_rows = []
    for issuer in states_by_column[0]:
        states = [by_issuer.get(issuer, "silent") for by_issuer in states_by_column]
        if set(states) != {"silent"}:
            level_rows.append(Row(issuer, _merge_into_segments([(state, state) for state in states], edges, "word")))
    deadline_marks = tuple(
        DeadlineMark(day=deadline.day, step=deadline.step, at=format_percent(edges[deadline.step]), after=edges[deadline.step] < 45_000)
        for deadline in list_step_deadlines(path)
    )
    has_outages = any(piece.shows == OUT for row in rows for piece in row.pieces)
    return Picture(
        heads=tuple(_stage_headings(path, stage_edges)),
        edges=tuple(map(format_percent, stage_edges[1:-1])),
        rows=tuple(rows),
        levels=tuple(level_rows),
        steps=tuple(_step_numbers(len(path.steps), edges)),
        dues=deadline_marks,
        legend=tuple(legend.values()),
        outs=has_outages,
    )


def _find_edges(path: Rollout) -> tuple[list[int], list[int]]:
    """Return the edges of all columns (before, each step, after), and those of the stages."""
    minimum_width = Fraction(len(path.steps), _WIDTH_DIVISOR)
    widths: list[Fraction] = [max(Fraction(1), minimum_width)]
    stages = [0, 1]
    for stage in path.stages:
        widths += [max(Fraction(len(stage.steps)), minimum_width) / len(stage.steps)] * len(stage.steps)
        stages.append(len(widths))
    widths.append(widths[0])
    stages.append(len(widths))
    total_width = sum(widths)
    edges = [percent(before, total_width) for before in accumulate(widths, initial=Fraction(0))]
    return edges, [edges[index] for index in stages]


def _list_rows(path: Rollout, columns: Sequence[Deployment]) -> Iterator[tuple[str, list[_Values | None]]]:
    """Yield the rows with their cells: one for deployment-wide changes, if any, and one per node if nodes change."""
    nodes = [item.name for item in path.start.deployment.nodes]
    changes = [change for step in path.steps for change in step.changes]
    direct_changes = [change for change in changes if change.is_direct and change.field != VALIDATED_BY]
    node_fields = list(dict.fromkeys(change.field for change in direct_changes if change.item in nodes))
    other_fact_refs = list(dict.fromkeys((change.field, change.item) for change in direct_changes if change.item not in nodes))
    if other_fact_refs:
        yield "deployment", [tuple(_read_fact(column, field, item) for field, item in other_fact_refs) for column in columns]
    if node_fields or any(step.out for step in path.steps):
        for name in nodes:
            yield printable(name), [_read_node(column, name, node_fields) for column in columns]


def _read_fact(deployment: Deployment, field: str, item: str | None) -> tuple[str, FactValue]:
    if item is None:
        return field, deployment.values.get(field)
    values = (owner.values.get(field) for owner in deployment.listing(field.partition(".")[0]).items if owner.name == item)
    return f"{field} of {printable(item)}", next(values, None)


def _read_node(deployment: Deployment, name: str, fields: Sequence[str]) -> _Values | None:
    """Return the values of a node, or `None` if it is offline."""
    node = next((item for item in deployment.nodes if item.name == name), None)
    return None if node is None else tuple((field, node.values.get(field)) for field in fields)


def _label_cell(values: _Values | None, legend: dict[_Values, LegendEntry]) -> tuple[str, str]:
    """Return the pattern and the letter of a cell. New values get the next ones, and join the legend; an offline node does not."""
    if values is None:
        return OUT, OUT
    if values not in legend:
        number = len(legend)
        words = tuple(f"{field} {'not known' if value is None else describe_plan_value(value)}" for field, value in values)
        letter = chr(ord("A") + number % 26) + str(number // 26 or "")  # After Z comes A1.
        legend[values] = LegendEntry(f"runs-{number % PATTERNS}", letter, words or ("unchanged",))
    return legend[values].shows, legend[values].letter


def _merge_into_segments(cells: Sequence[tuple[str, str]], edges: Sequence[int], kind: str) -> tuple[RowSegment, ...]:
    """Merge equal adjacent cells into segments. A cell is what it shows and its label, whose `kind` is one of `_LABEL_WIDTHS`."""
    pieces: list[RowSegment] = []
    end = 0
    for (shows, word), equal_cells in groupby(cells):
        begin, end = end, end + len(list(equal_cells))
        left, right = edges[begin], edges[end]
        phone_room, wide_room = _LABEL_WIDTHS[OUT if shows == OUT else kind]
        label = word if right - left >= wide_room else ""
        pieces.append(
            RowSegment(
                shows=shows,
                word=label,
                rare=right - left < phone_room,
                x=format_percent(left),
                width=format_percent(right - left),
                middle=format_percent((left + right) // 2),
            )
        )
    return tuple(pieces)


_KINDS = {StageKind.WHOLE: "change", StageKind.ROLLING: "rolling", StageKind.TOGETHER: "at once", StageKind.VALIDATE: "validate"}


def _stage_headings(path: Rollout, edges: Sequence[int]) -> list[Heading]:
    words = ["now", *(str(number) for number, _ in enumerate(path.stages, 1)), "after"]
    kinds = ["", *(_KINDS[stage.kind] for stage in path.stages), ""]
    headings = []
    phone_room, wide_room = _LABEL_WIDTHS["word"]
    for word, kind, left, right in zip(words, kinds, edges[:-1], edges[1:], strict=True):
        more = f" {kind}" if kind and right - left >= wide_room else ""
        headings.append(Heading(text=word, middle=format_percent((left + right) // 2), rare=right - left < phone_room, more=more))
    return headings


def _step_numbers(count: int, edges: Sequence[int]) -> list[Heading]:
    """Return the step numbers below the columns, as many as fit."""
    headings: list[Heading] = []
    last_on_phone = last_on_wide_screen = -100_000
    phone_room, wide_room = _LABEL_WIDTHS["number"]
    for number in range(1, count + 1):
        middle = (edges[number] + edges[number + 1]) // 2
        fits_phone = middle - last_on_phone >= phone_room
        if not fits_phone and middle - last_on_wide_screen < wide_room:
            continue
        last_on_wide_screen = middle
        if fits_phone:
            last_on_phone = middle
        headings.append(Heading(str(number), format_percent(middle), rare=not fits_phone))
    return headings
