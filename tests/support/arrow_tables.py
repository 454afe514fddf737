"""Deployments as the input of an engine."""

from collections.abc import Iterable, Mapping
from typing import Any

import pyarrow as pa

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absent, Fact, Known
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.rows.normal_form import KEY, absent_column, complete_column


def table_of(deployments: Iterable[Deployment], schema: pa.Schema | None = None) -> pa.Table:
    """Convert deployments to a table with the columns of `schema` (default: all columns)."""
    return pa.Table.from_pylist([row_of(deployment) for deployment in deployments], schema=schema or schema_of())


def row_of(deployment: Deployment) -> dict[str, Any]:
    """Convert a deployment to a row that has only the columns with data."""
    row: dict[str, Any] = {KEY: deployment.name, **_cells(deployment.facts)}
    for name, listing in deployment.listings.items():
        row[name] = [{"name": item.name, **_cells(item.facts)} for item in listing.items]
        row[complete_column(name)] = listing.complete
    return row


def _cells(facts: Mapping[str, Fact]) -> dict[str, Any]:
    cells: dict[str, Any] = {}
    for name, fact in facts.items():
        match fact:
            case Known(value):
                cells[name] = value
            case Absent():
                cells[absent_column(name)] = True
            case _:
                pass
    return cells
