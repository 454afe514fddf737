"""Compiles a *matrix*, a vendor's table of allowed and excluded combinations, into one small lookup table for each column.

The tables form a state machine that SQL can run. Its input is the *class* of each column's value: a number for the values that no rule
tells apart. Start in state 0, and look up `state * number of classes + class` in each table in turn, which gives the next state. The last
table gives the truth: 0 (false), 1 (unknown) or 2 (true).

A state stands for the rows of the matrix that still fit. States with the same future are merged, so the tables grow with the distinctions
that the matrix makes, not with the number of combinations.
"""

from typing import NamedTuple

from supportable.facts.conditions import Matrix
from supportable.facts.truth import FALSE, TRUE, UNKNOWN
from supportable.policy.engine.value_classes import ValueClasses

ENTRIES_MAX = 50_000
"""Above this number of entries, a matrix is better written as a formula."""

_Masks = tuple[int, int]
"""Two sets of rows of the matrix, with a bit for each row: those that surely fit, and those that may fit."""


class MatrixWalk(NamedTuple):
    """One table per column, in column order. A matrix without columns has only `truth`."""

    tables: tuple[tuple[int, ...], ...]
    truth: int


def compile_walk(matrix: Matrix, classes: tuple[ValueClasses, ...]) -> MatrixWalk | None:
    """Return the tables of a matrix, or `None` if they would be too large."""
    all_rows = (1 << len(matrix.rows)) - 1
    start: _Masks = (all_rows, all_rows)
    if not classes:
        return MatrixWalk((), _truth_of_final_state(matrix, start))
    states = [start]
    transitions: list[list[int]] = []
    entries = 0
    for column_index, column in enumerate(classes):
        cells = _list_fitting_rows(matrix, column_index, column)
        next_states: dict[_Masks, int] = {}
        table = []
        for surely_fit, may_fit in states:
            entries += len(cells)
            if entries > ENTRIES_MAX:
                return None
            for cell_surely_fits, cell_may_fit in cells:
                table.append(next_states.setdefault((surely_fit & cell_surely_fits, may_fit & cell_may_fit), len(next_states)))
        states = list(next_states)
        transitions.append(table)
    truths = [_truth_of_final_state(matrix, state) for state in states]
    return MatrixWalk(_merge_states(transitions, truths, [column.size for column in classes]), truth=0)


def _list_fitting_rows(matrix: Matrix, column_index: int, column: ValueClasses) -> list[_Masks]:
    """The rows whose cell is TRUE, and those whose cell is not FALSE, for each class of the column."""
    masks = []
    for number in range(column.size):
        surely_fit = may_fit = 0
        for row, matrix_row in enumerate(matrix.rows):
            cell = matrix_row.cells[column_index]
            truth = TRUE if cell is None else column.truths[cell][number]
            surely_fit |= (truth == TRUE) << row
            may_fit |= (truth != FALSE) << row
        masks.append((surely_fit, may_fit))
    return masks


def _truth_of_final_state(matrix: Matrix, state: _Masks) -> int:
    """Return the truth of a final state. It is true if no row rules it out, and a row lists it or the matrix allows unlisted ones."""
    listed = sum(row.listed << number for number, row in enumerate(matrix.rows))
    ruled_out = sum((not row.listed) << number for number, row in enumerate(matrix.rows))

    def any_of(rows: int) -> int:
        surely_fit, may_fit = state
        if surely_fit & rows:
            return TRUE
        return UNKNOWN if may_fit & rows else FALSE

    return int(min(max(matrix.unlisted, any_of(listed)), TRUE - any_of(ruled_out)))


def _merge_states(transitions: list[list[int]], final_truths: list[int], widths: list[int]) -> tuple[tuple[int, ...], ...]:
    """Merge the states whose entries are equal, from the last column to the first. `final_truths` has the truth of each final state."""
    tables: list[tuple[int, ...]] = []
    for transition, width in zip(reversed(transitions), reversed(widths), strict=True):
        rows = [tuple(final_truths[state] for state in transition[first : first + width]) for first in range(0, len(transition), width)]
        numbers = {row: number for number, row in enumerate(dict.fromkeys(rows))}
        tables.append(tuple(entry for row in numbers for entry in row))
        final_truths = [numbers[row] for row in rows]
    return tuple(reversed(tables))
