"""Remove expired support contracts from the rows of a fleet, as `facts/contracts.py` does for one deployment.

Each row has a list of contracts. One that ends on the day of the check stays, and so does one without an end date.
"""

from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from supportable.facts.contracts import CONTRACTS, UNTIL
from supportable.facts.dates import NO_DATE
from supportable.fleet.engines.listings import unpack_items


def drop_expired_contracts(batch: Any, as_of: str) -> Any:
    """Return the batch without the contracts that ended before `as_of`."""
    if as_of == NO_DATE or CONTRACTS not in batch.schema.names:
        return batch
    lists = batch.column(CONTRACTS)
    items = unpack_items({CONTRACTS: lists}, batch.num_rows, CONTRACTS)
    if UNTIL not in items.columns:
        return batch
    is_active = pc.greater_equal(items.columns[UNTIL].cast(pa.string()), as_of).fill_null(True)
    if not is_active.false_count:
        return batch

    # A list column is one flat array of items, and the offset at which each row begins.
    row_of_item = np.repeat(np.arange(batch.num_rows), items.counts)
    counts = np.bincount(row_of_item[np.asarray(is_active)], minlength=batch.num_rows)
    offsets = np.concatenate(([0], np.cumsum(counts)))
    active = type(lists).from_arrays(offsets, lists.flatten().filter(is_active), type=lists.type, mask=lists.is_null())
    columns = list(batch.columns)
    columns[batch.schema.get_field_index(CONTRACTS)] = active
    return pa.record_batch(columns, schema=batch.schema)
