"""Finds the table rows that concern a deployment, above all those that listed it until a date that has passed.

An expired row is reported only if all its cells certainly match. The clause may also fail for another reason.
"""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from supportable.facts.conditions import Condition, Every, InMatrix, Matrix, Row, Some, holds, parts_of
from supportable.facts.deployment import Deployment, Item
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE, UNKNOWN, Truth
from supportable.policy.engine.clauses import Clause
from supportable.policy.engine.evaluate import evaluate


class ExpiredRow(NamedTuple):
    """An expired row: its table, its id, its last date, and the node or other item that it matched."""

    matrix: str
    row: str
    until: str
    item: str | None


def find_expired_rows(clause: Clause, matrices: tuple[Matrix, ...], deployment: Deployment) -> tuple[ExpiredRow, ...]:
    """Return the distinct expired rows that match this deployment in the tables of a clause's `requires`."""
    if clause.requires is None:
        return ()
    by_id = {matrix.id: matrix for matrix in matrices}
    expired = []
    for name, item in tables_consulted(clause.requires, deployment):
        for row, truths in rows_about(by_id[name], deployment, item):
            if row.has_expired and row.dates.until is not None and UNKNOWN not in truths:
                expired.append(ExpiredRow(matrix=name, row=row.id, until=row.dates.until, item=item.name if item is not None else None))
    return tuple(dict.fromkeys(expired))


def rows_about(matrix: Matrix, deployment: Deployment, item: Item | None) -> Iterator[tuple[Row, list[Truth]]]:
    """Yield the rows, including lapsed ones, that have no known mismatch, with the truth of each cell."""
    values = [(deployment if item is None or FIELDS[column].listing is None else item).values.get(column) for column in matrix.columns]
    for row in (*matrix.rows, *matrix.ended):
        truths = []
        for cell, value in zip(row.cells, values, strict=True):
            if cell is not None:
                truths.append(UNKNOWN if value is None else holds(cell, value))
                if truths[-1] is FALSE:
                    break
        else:
            yield row, truths


def rows_consulted(condition: Condition, matrices: Mapping[str, Matrix], deployment: Deployment) -> Iterator[tuple[str, Row, str | None]]:
    """Yield the rows of tables that a condition reads and that may match this deployment, each with the item it is read for."""
    for name, item in tables_consulted(condition, deployment):
        if name not in matrices:
            continue
        for row in matrices[name].rows:
            truths = (evaluate(cell, deployment, {}, item).truth for cell in row.cells if cell is not None)
            if all(truth is not FALSE for truth in truths):
                yield name, row, item.name if item is not None else None


def tables_consulted(condition: Condition, deployment: Deployment, item: Item | None = None) -> Iterator[tuple[str, Item | None]]:
    """Yield the name of each table that a condition reads, once for each item that it is read for."""
    if isinstance(condition, InMatrix):
        yield condition.matrix, item
    elif isinstance(condition, (Every, Some)):
        for member in deployment.listing(condition.listing).items:
            yield from tables_consulted(condition.part, deployment, member)
    else:
        for part in parts_of(condition):
            yield from tables_consulted(part, deployment, item)
