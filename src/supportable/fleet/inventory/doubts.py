"""Adds the `|doubts` column to the batches of a fleet, which have one row for each cluster or single machine.

If two rows of a cluster disagree on a field such as `cluster.service`, or its cell is not recognised, the field is NULL like a missing
one. But the inventory did state something, so no usual value may be assumed for it. `|doubts` marks such fields; see
`fleet/rows/normal_form.py`.
"""

from collections.abc import Iterator
from typing import Any

from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.inventory.rows.normal_form import NormalFleet
from supportable.fleet.rows.normal_form import DOUBTS, KEY


def schema_with_doubts(fleet: MappedFleet | NormalFleet) -> Any:
    """Return the columns of the batches that `with_doubts` yields."""
    return fleet.schema if isinstance(fleet, NormalFleet) else fleet.schema.append(pyarrow.field(DOUBTS, pyarrow.string()))


def with_doubts(fleet: MappedFleet | NormalFleet) -> Iterator[Any]:
    """Yield the batches with the `|doubts` column. A normalised file either has it already or has no doubts."""
    if isinstance(fleet, NormalFleet):
        yield from fleet
        return
    for batch in fleet:
        marks_by_key = fleet.tally.marks_by_key
        doubts = pyarrow.nulls(batch.num_rows, pyarrow.string())
        if marks_by_key:
            marks_by_row = list(map(marks_by_key.get, batch.column(KEY).to_pylist()))
            texts = {fields: " ".join(sorted(fields)) if fields else None for fields in set(marks_by_row)}
            doubts = pyarrow.array([texts[fields] for fields in marks_by_row], pyarrow.string())
        yield batch.append_column(DOUBTS, doubts)


def rows_in_effect(fleet: MappedFleet | NormalFleet, as_of: str) -> Iterator[Any]:
    """Yield the batches as the rules see them on a date: with doubts, and without expired contracts."""
    from supportable.fleet.engines.contracts import drop_expired_contracts

    for batch in with_doubts(fleet):
        yield drop_expired_contracts(batch, as_of)
