"""Renders the stack, which is the table of a system's products with their statuses, as columns of text."""

from collections.abc import Iterator, Sequence

from supportable.answer.output.rule_text import Paint, painter
from supportable.answer.output.stack_words import RowText
from supportable.formatting.words import printable, wrap_lines

COLOURS = {"full": "32", "limited": "33", "unsupported": "31", "open": "36", "silent": "36"}
"""The ANSI code of each CSS class."""
_GAP = "  "


def stack_paragraph(rows: Sequence[RowText], width: int) -> list[str]:
    """Return the rows without colour after an empty line, for the reports that begin with an answer; nothing if there are none."""
    return ["", *stack_lines(rows, width, painter(colour=False))] if rows else []


def fits_in_columns(rows: Sequence[RowText], width: int) -> bool:
    """Return whether product, vendor and status have room beside each other."""
    columns = zip(*((row.product, row.vendor, row.bare_status) for row in rows), strict=True)
    return sum(len(_GAP) + max(map(len, column)) for column in columns) <= width


def stack_lines(rows: Sequence[RowText], width: int, paint: Paint) -> Iterator[str]:
    """Yield a line for each row. Where there is no room the layer is left out, and then each row becomes a wrapped sentence."""
    table = [[printable(cell) for cell in (row.layer, row.product, row.vendor, row.bare_status)] for row in rows]
    for cells in (table, [line[1:] for line in table]):
        widths = [max(map(len, column)) for column in zip(*cells, strict=True)]
        if sum(widths) + len(_GAP) * len(widths) <= width:
            for row, (*left, status) in zip(rows, cells, strict=True):
                padded = [cell.ljust(room) for cell, room in zip(left, widths, strict=False) if room]
                start = _GAP.join(("", *padded, ""))
                is_one_line = not row.condition or len(start + row.status) <= width
                yield start + paint(printable(row.status) if is_one_line else status, COLOURS[row.tone])
                if not is_one_line:
                    yield " " * min(len(start), width - len(row.condition)) + paint(row.condition, COLOURS[row.tone])
                yield from wrap_lines(printable(row.found), width, 4, 4) if row.found else ()
            return
    for row in rows:
        yield from wrap_lines(printable(row.sentence), width, 2, 4)
