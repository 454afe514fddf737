"""Lays out the diagram of the stages that a support case can pass through: the pixel positions of its boxes, arrows and labels.

`draw` turns a `Diagram`, which only says which stages ("open", "suspected", ...) are connected, into a `Drawing` for an SVG picture.
The set of stages is fixed, so each has a fixed grid position and most arrows have a fixed route. Unused rows are collapsed.
"""

from itertools import pairwise
from textwrap import wrap
from typing import NamedTuple

from supportable.case.rehearsal.stages import END_STAGES, TONES, Connection, Diagram, stages_in_group

# In pixels: the size of a box, the size of a cell of the grid, and the centre of the top left cell.
_BOX_WIDTH, _BOX_HEIGHT = 136.0, 44.0
_COLUMN, _ROW = 160.0, 96.0
_LEFT, _TOP = 89.0, 66.0
_OUTCOME_ROW = 7
_GRID = {
    "open": (2, 0), "suspected": (1, 1), "believed": (2, 1), "unrelated": (3, 1),
    "reproduced": (3, 2), "not reproduced": (4, 2),
    "removal requested": (1, 3), "removal suggested": (3, 3), "removal declined": (2, 4), "removed": (0, 5),
    "referred": (4, 5), "vendor engaged": (3, 6),
    "closed: resolved after removal": (0, 7), "closed: resolved": (1, 7), "closed: withdrawn": (2, 7),
    "closed: referred, vendor engaged": (3, 7), "closed: referred, no vendor engaged": (4, 7),
}  # fmt: skip
"""Column and row of each stage."""

_HALF_WIDE, _HALF_HIGH = _BOX_WIDTH / 2 / _COLUMN, _BOX_HEIGHT / 2 / _ROW
"""Half the size of a box, in columns and rows."""
Point = tuple[float, float]
_Rectangle = tuple[float, float, float, float]
"""Left, top, right and bottom."""

_ROUTES: dict[tuple[str, str], tuple[Point, ...]] = {
    ("open", "believed"): ((0, _HALF_HIGH), (0, 1 - _HALF_HIGH)),
    ("open", "suspected"): ((-_HALF_WIDE, 0), (-1, 0), (-1, 1 - _HALF_HIGH)),
    ("open", "unrelated"): ((_HALF_WIDE, 0), (1, 0), (1, 1 - _HALF_HIGH)),
    ("suspected", "believed"): ((0.2, _HALF_HIGH), (0.2, 0.42), (0.8, 0.42), (0.8, _HALF_HIGH)),
    ("suspected", "removal requested"): ((-0.2, _HALF_HIGH), (-0.2, 2 - _HALF_HIGH)),
    ("believed", "removal requested"): ((-0.1, _HALF_HIGH), (-0.1, 1.5), (-0.95, 1.5), (-0.95, 2 - _HALF_HIGH)),
    ("reproduced", "removal requested"): ((-_HALF_WIDE, 0), (-1.8, 0), (-1.8, 1 - _HALF_HIGH)),
    ("not reproduced", "removal requested"): ((-0.25, _HALF_HIGH), (-0.25, 0.62), (-2.65, 0.62), (-2.65, 1 - _HALF_HIGH)),
    ("removal suggested", "removal requested"): ((-_HALF_WIDE, 0), (_HALF_WIDE - 2, 0)),
    ("not reproduced", "removal suggested"): ((-0.05, _HALF_HIGH), (-0.05, 1), (_HALF_WIDE - 1, 1)),
    ("not reproduced", "referred"): ((0.3, _HALF_HIGH), (0.3, 3 - _HALF_HIGH)),
    ("removal suggested", "removal declined"): ((-0.25, _HALF_HIGH), (-0.25, 1), (_HALF_WIDE - 1, 1)),
    ("removal requested", "removal declined"): ((0.25, _HALF_HIGH), (0.25, 1), (1 - _HALF_WIDE, 1)),
    ("removal suggested", "referred"): ((0.2, _HALF_HIGH), (0.2, 1.4), (0.9, 1.4), (0.9, 2 - _HALF_HIGH)),
    ("removal declined", "referred"): ((0.2, _HALF_HIGH), (0.2, 0.9), (2 - _HALF_WIDE, 0.9)),
    ("removal requested", "referred"): ((0, _HALF_HIGH), (0, 2.1), (3 - _HALF_WIDE, 2.1)),
    ("removal requested", "removed"): ((-_HALF_WIDE, 0), (-0.85, 0), (-0.85, 2 - _HALF_HIGH)),
    ("removal suggested", "removed"): ((0, _HALF_HIGH), (0, 0.5), (-3.1, 0.5), (-3.1, 2 - _HALF_HIGH)),
    ("referred", "removed"): ((-0.2, _HALF_HIGH), (-0.2, 0.42), (-3.75, 0.42), (-3.75, _HALF_HIGH)),
    ("vendor engaged", "removed"): ((-_HALF_WIDE, 0), (-2.9, 0), (-2.9, -1 + _HALF_HIGH)),
    ("referred", "vendor engaged"): ((0.05, _HALF_HIGH), (0.05, 1), (_HALF_WIDE - 1, 1)),
    ("referred", "closed: referred, no vendor engaged"): ((0.25, _HALF_HIGH), (0.25, 2 - _HALF_HIGH)),
    ("vendor engaged", "closed: referred, vendor engaged"): ((0, _HALF_HIGH), (0, 1 - _HALF_HIGH)),
    ("removed", "closed: resolved after removal"): ((-0.3, _HALF_HIGH), (-0.3, 2 - _HALF_HIGH)),
    ("removed", "closed: withdrawn"): ((-0.1, _HALF_HIGH), (-0.1, 1.62), (1.85, 1.62), (1.85, 2 - _HALF_HIGH)),
}
"""The corners of each arrow, in columns and rows relative to its origin."""


class Box(NamedTuple):
    """The box of a stage: its centre, text, tone (outcomes only), caption and highlighting."""

    stage: str
    x: float
    y: float
    lines: tuple[str, ...]
    tone: str
    below: str
    marked: bool


class Frame(NamedTuple):
    """A group of stages with its title."""

    title: str
    x: float
    y: float
    width: float
    height: float


class Arrow(NamedTuple):
    """An arrow as an SVG path, with its label and the label's position."""

    path: str
    label: str
    x: float
    y: float
    by_clause: bool
    marked: bool


class Drawing(NamedTuple):
    """A laid-out diagram in pixels. `half_wide` and `half_high` are half the size of a box."""

    width: float
    height: float
    frames: tuple[Frame, ...]
    boxes: tuple[Box, ...]
    arrows: tuple[Arrow, ...]
    half_wide: float = _BOX_WIDTH / 2
    half_high: float = _BOX_HEIGHT / 2


class _Grid:
    """Converts grid positions to pixels, omitting unused rows and unused columns on the left."""

    def __init__(self, stages: tuple[str, ...]) -> None:
        self.left = _LEFT - _COLUMN * min(_GRID[stage][0] for stage in stages)
        used = {_GRID[stage][1] for stage in stages}
        self.row_offsets = [0.0]
        for row in range(1, _OUTCOME_ROW + 1):
            # Leave a gap between the outcomes and the frame around the open stages.
            height = _ROW * (1.25 if row == _OUTCOME_ROW else 1)
            self.row_offsets.append(self.row_offsets[-1] + (height if row in used else 0))

    def y(self, row: float) -> float:
        """Return the pixel position of a row. The corners of arrows lie between rows, at 1.5 for example."""
        above = min(max(int(row), 0), _OUTCOME_ROW - 1)
        distance = self.row_offsets[above + 1] - self.row_offsets[above]
        is_collapsed = distance == 0
        return _TOP + self.row_offsets[above] + (row - above) * (_ROW if is_collapsed else distance)

    def middle(self, stage: str) -> Point:
        column, row = _GRID[stage]
        return self.left + column * _COLUMN, self.y(row)

    def corners(self, arrow: Connection, frames: dict[str, Frame]) -> list[Point]:
        x, y = self.middle(arrow.target)
        if arrow.origin in frames:
            frame = frames[arrow.origin]
            return [(x, frame.y + frame.height), (x, y - _BOX_HEIGHT / 2)]
        route = _ROUTES.get((arrow.origin, arrow.target))
        column, row = _GRID[arrow.origin]
        if route is None:
            return _route_directly(self.middle(arrow.origin), (x, y))
        points = [(self.left + (column + across) * _COLUMN, self.y(row + down)) for across, down in route]
        # Snap both ends to their boxes, because collapsed rows distort the offsets.
        return [_snap_to_box(points[0], self.middle(arrow.origin)), *points[1:-1], _snap_to_box(points[-1], (x, y))]


def _snap_to_box(point: Point, middle: Point) -> Point:
    """Move the end of an arrow onto the border of the box around `middle`."""
    (x, y), (box_x, box_y) = point, middle
    is_at_side = abs(x - box_x) >= _BOX_WIDTH / 2 - 1
    if is_at_side:
        side_x = box_x + _BOX_WIDTH / 2 if x > box_x else box_x - _BOX_WIDTH / 2
        return side_x, min(max(y, box_y - _BOX_HEIGHT / 4), box_y + _BOX_HEIGHT / 4)
    border_y = box_y + _BOX_HEIGHT / 2 if y > box_y else box_y - _BOX_HEIGHT / 2
    return x, border_y


def _route_directly(origin: Point, target: Point) -> list[Point]:
    """Route an arrow that has no fixed route: down, across between two rows, and down again."""
    (from_x, from_y), (to_x, to_y) = origin, target
    is_same_row = abs(from_y - to_y) < 1
    if is_same_row:
        to_side = _BOX_WIDTH / 2 if to_x > from_x else -_BOX_WIDTH / 2
        return [(from_x + to_side, from_y), (to_x - to_side, to_y)]
    to_border = _BOX_HEIGHT / 2 if to_y > from_y else -_BOX_HEIGHT / 2
    off_centre = 36
    start_x, end_x = from_x + off_centre, to_x + off_centre
    end_y = to_y - to_border
    turn_y = end_y - to_border * 1.2
    return [(start_x, from_y + to_border), (start_x, turn_y), (end_x, turn_y), (end_x, end_y)]


def draw(diagram: Diagram) -> Drawing:
    """Return the picture of a diagram."""
    grid = _Grid(diagram.stages)
    frames = _make_frames(diagram, grid)
    boxes = tuple(_make_box(stage, grid, diagram) for stage in diagram.stages)
    # A label must cover neither a box nor an earlier label.
    occupied = [(box.x - _BOX_WIDTH / 2, box.y - _BOX_HEIGHT / 2, box.x + _BOX_WIDTH / 2, box.y + _BOX_HEIGHT / 2) for box in boxes]
    arrows = []
    for arrow in diagram.ways:
        corners = grid.corners(arrow, frames)
        label = ", ".join(map(str, arrow.numbers))
        x, y = _place_label(corners, half_width=9 + 4.0 * len(label), occupied=occupied)
        occupied.append((x - 11, y - 11, x + 11, y + 11))
        arrows.append(Arrow(path=_write_path(corners), label=label, x=x, y=y, by_clause=arrow.by_clause, marked=arrow.marked))
    height = max(box.y for box in boxes) + _BOX_HEIGHT / 2 + 28
    # Draw highlighted arrows on top.
    ordered = sorted(arrows, key=lambda arrow: arrow.marked)
    width = max([box.x + _BOX_WIDTH / 2 for box in boxes] + [frame.x + frame.width for frame in frames.values()]) + 8
    return Drawing(width=width, height=height, frames=tuple(frames.values()), boxes=boxes, arrows=tuple(ordered))


def _make_box(stage: str, grid: _Grid, diagram: Diagram) -> Box:
    x, y = grid.middle(stage)
    tone = caption = ""
    if stage in END_STAGES:
        rank = END_STAGES.index(stage)
        tone = TONES[rank]
        captions = {0: "best outcome", len(END_STAGES) - 1: "withdrawn"}
        caption = captions.get(rank, f"outcome {rank + 1} of {len(END_STAGES)}")
    lines = tuple(wrap(diagram.label(stage), 20))
    return Box(stage=stage, x=x, y=y, lines=lines, tone=tone, below=caption, marked=stage in diagram.marked)


def _make_frames(diagram: Diagram, grid: _Grid) -> dict[str, Frame]:
    """Return a frame around each group. The inner frame is omitted if it would contain the same stages as the outer one."""
    outer = [grid.middle(stage) for stage in stages_in_group("case", diagram.stages)]
    inner = [grid.middle(stage) for stage in stages_in_group("search", diagram.stages)]
    frames = {"case": _frame_around(diagram.label("case"), outer, exits=[], padding=(13, 38, 32))}
    if inner != outer:
        # An arrow leaves a frame directly above its target, so the frame has to reach that far.
        targets = [grid.middle(arrow.target) for arrow in diagram.ways if arrow.origin == "search"]
        frames["search"] = _frame_around(diagram.label("search"), inner, exits=[x for x, _ in targets], padding=(6, 18, 27))
    return frames


def _frame_around(title: str, centres: list[Point], exits: list[float], padding: tuple[float, float, float]) -> Frame:
    """Return a frame around the boxes at `centres`, which reaches right as far as the x positions in `exits`."""
    pad_sides, pad_top, pad_bottom = padding
    xs, ys = [x for x, _ in centres], [y for _, y in centres]
    margin = pad_sides + _BOX_WIDTH / 2
    left, right = min(xs) - margin, max(xs + exits) + margin
    top, bottom = min(ys) - _BOX_HEIGHT / 2 - pad_top, max(ys) + _BOX_HEIGHT / 2 + pad_bottom
    return Frame(title=title, x=left, y=top, width=right - left, height=bottom - top)


def _place_label(corners: list[Point], half_width: float, occupied: list[_Rectangle]) -> Point:
    """Return the free spot that is nearest to about a third of the way along an arrow, or its middle if none is free."""
    spots = [spot for start, end in pairwise(corners) for spot in _list_spots(start, end)]
    preferred = len(spots) * 0.35
    for index in sorted(range(len(spots)), key=lambda index: abs(index - preferred)):
        if not any(_would_overlap(spots[index], half_width, area) for area in occupied):
            return spots[index]
    return spots[len(spots) // 2]


def _list_spots(start: Point, end: Point) -> list[Point]:
    """Return points about 8 pixels apart along a line."""
    length = abs(end[0] - start[0]) + abs(end[1] - start[1])
    count = max(int(length // 8), 1)
    return [(start[0] + (end[0] - start[0]) * step / count, start[1] + (end[1] - start[1]) * step / count) for step in range(count + 1)]


def _would_overlap(spot: Point, half_width: float, area: _Rectangle) -> bool:
    x, y = spot
    left, top, right, bottom = area
    return left - half_width < x < right + half_width and top - 10 < y < bottom + 10


def _write_path(corners: list[Point]) -> str:
    """Return an SVG path with rounded corners."""
    parts = [f"M{corners[0][0]:.0f} {corners[0][1]:.0f}"]
    for before, corner, after in zip(corners, corners[1:], corners[2:], strict=False):
        first, second = _step_towards(corner, before), _step_towards(corner, after)
        parts.append(f"L{first[0]:.0f} {first[1]:.0f}Q{corner[0]:.0f} {corner[1]:.0f} {second[0]:.0f} {second[1]:.0f}")
    return "".join([*parts, f"L{corners[-1][0]:.0f} {corners[-1][1]:.0f}"])


def _step_towards(corner: Point, other: Point) -> Point:
    """Return where the rounding of a corner meets the line to `other`: 9 pixels along it, and at most half way."""
    across, down = other[0] - corner[0], other[1] - corner[1]
    length = (across**2 + down**2) ** 0.5 or 1.0
    share = min(9, length / 2) / length
    return corner[0] + across * share, corner[1] + down * share
