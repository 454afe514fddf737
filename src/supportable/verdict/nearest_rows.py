"""Finds the table rows that differ from a failing deployment in exactly one cell.

Such a row is shown but never accepted: almost the right firmware is the wrong firmware.
"""

from collections.abc import Iterator
from typing import NamedTuple

from supportable.facts.conditions import All, Any, Condition, Every, InMatrix, Is, Matrix, Order, Present, Row, Some
from supportable.facts.deployment import Deployment, Item
from supportable.facts.fact import Fact
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.clauses import Clause
from supportable.policy.engine.evaluate import evaluate

ROWS_MAX = 2
"""The maximum number of rows shown per table and item."""
_SIMILARITY_MIN = 0.6

_Cell = Is | Order | Present


class NearRow(NamedTuple):
    """A row of a table, the cell in which it differs, the fact that does not match it, and the item it was asked about."""

    matrix: str
    row: str
    cell: _Cell
    fact: Fact
    item: str | None

    @property
    def field(self) -> str:
        return self.cell.field


def near_rows(clause: Clause, matrices: tuple[Matrix, ...], deployment: Deployment) -> tuple[NearRow, ...]:
    """Return the nearest rows of the tables that a clause requires to list the deployment; none where a row lists it or has ended."""
    if clause.requires is None:
        return ()
    by_id = {matrix.id: matrix for matrix in matrices}
    return tuple(dict.fromkeys(_find_near_rows(clause.requires, by_id, deployment, item=None)))


def _find_near_rows(condition: Condition, matrices: dict[str, Matrix], deployment: Deployment, item: Item | None) -> Iterator[NearRow]:
    match condition:
        case All(parts) | Any(parts):
            for part in parts:
                yield from _find_near_rows(part, matrices, deployment, item)
        case Every(listing, part) | Some(listing, part):
            for member in deployment.listing(listing).items:
                if evaluate(part, deployment, matrices, member).truth is FALSE:
                    yield from _find_near_rows(part, matrices, deployment, member)
        case InMatrix(name):
            if evaluate(condition, deployment, matrices, item).truth is FALSE:
                yield from _find_nearest_in_table(matrices[name], deployment, matrices, item)


def _find_nearest_in_table(matrix: Matrix, deployment: Deployment, matrices: dict[str, Matrix], item: Item | None) -> list[NearRow]:
    by_distance: list[tuple[float, NearRow]] = []
    for row in (*matrix.rows, *matrix.ended):
        mismatches = _find_single_mismatch(row, deployment, matrices, item)
        if row.has_expired and mismatches == ():
            return []  # The deployment was listed until this row ended, which explains the failure.
        if row.has_expired or not row.listed or not mismatches:
            continue
        (cell,) = mismatches
        holder = deployment if item is None or FIELDS[cell.field].listing is None else item
        near = NearRow(matrix.id, row.id, cell, holder.fact(cell.field), item.name if item is not None else None)
        distance = _distance(near)
        if distance <= 1 - _SIMILARITY_MIN or FIELDS[near.field].kind != "text":
            by_distance.append((distance, near))
    return [near for _, near in sorted(by_distance, key=lambda pair: pair[0])[:ROWS_MAX]]


def _find_single_mismatch(row: Row, deployment: Deployment, matrices: dict[str, Matrix], item: Item | None) -> tuple[_Cell, ...] | None:
    """Return the mismatching cell, or no cell if all match; `None` if several differ, one is unknown, or none matches."""
    truths = [(cell, evaluate(cell, deployment, matrices, item).truth) for cell in row.cells if cell is not None]
    mismatches = tuple(cell for cell, truth in truths if truth is not TRUE)
    if len(mismatches) > 1 or len(mismatches) == len(truths) or any(truth not in (TRUE, FALSE) for _, truth in truths):
        return None
    return mismatches


def _distance(near: NearRow) -> float:
    """Return how different two texts are, from 0 to 1; other values get 0 and keep the table's order."""
    value = getattr(near.fact, "value", None)
    if FIELDS[near.field].kind != "text" or not isinstance(near.cell, Is) or not isinstance(value, str):
        return 0.0
    # Imported here because few findings need it, and the command must start fast.
    from difflib import SequenceMatcher

    texts = [listed for listed in near.cell.values if isinstance(listed, str)]
    return 1 - max((SequenceMatcher(None, value.casefold(), text.casefold()).ratio() for text in texts), default=0.0)
