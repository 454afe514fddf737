"""Fill in one unknown field for many rows, to test whether knowing it would decide their level of support (`patterns.py`).

`FillableRows.filled(rows, "nodes.virtual", True)` returns those rows as they would be if each node that does not say so were virtual. Known
values stay. A *listing* is a list in a row, such as `nodes`, and an *item* is one member.

A listing without known items gets one unknown item, as in `verdict/judge.py`, because knowing the items is useless without knowing their
facts.
"""

from collections.abc import Sequence
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
from numpy.typing import NDArray

from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.fleet.engines.arrow import type_of_field
from supportable.fleet.engines.codes import read_flags
from supportable.fleet.engines.listings import unpack_items
from supportable.fleet.rows.normal_form import KEY, absent_column, complete_column


class _Listing:
    """One listing of all rows: the `columns` of all its `items`, and for each row the item count and whether the list is complete."""

    def __init__(self, columns: dict[str, Any], rows: int, name: str) -> None:
        listing_items = unpack_items(columns, rows, name)
        empty = (listing_items.counts == 0) & ~listing_items.complete
        # A list without items that is not known to be complete gets one placeholder item, whose values are all NULL.
        # With the counts 2, 0, 1, the new counts are 2, 1, 1, and `sources` (each item's old index) is 0, 1, NULL, 2.
        counts = np.where(empty, 1, listing_items.counts)
        ends = np.cumsum(counts)
        old_indices = np.zeros(int(counts.sum()), np.int64)
        is_placeholder = np.zeros(len(old_indices), bool)
        is_placeholder[(ends - counts)[empty]] = True
        old_indices[~is_placeholder] = np.arange(listing_items.total)
        sources = pa.array(old_indices, mask=is_placeholder)
        self.columns = {column: array.take(sources) for column, array in listing_items.columns.items()}
        self.counts, self.complete, self.items = counts, listing_items.complete, len(old_indices)


class FillableRows:
    """A table in the normal form, ready to be filled in."""

    def __init__(self, table: Any, listings: Sequence[str], fields: Sequence[str]) -> None:
        columns = {name: table.column(name).combine_chunks() for name in table.column_names}
        columns = {name: array.dictionary_decode() if pa.types.is_dictionary(array.type) else array for name, array in columns.items()}
        self.rows = table.num_rows
        self.listed = {name: _Listing(columns, self.rows, name) for name in listings}
        column_names = {KEY, *(name for field in fields for name in (field, absent_column(field)))}
        self.whole = {name: array for name, array in columns.items() if name in column_names}

    def values(self, field: str) -> list[Value]:
        """Return the values of a field that are known in any row."""
        listing = FIELDS[field].listing
        array = (self.whole if listing is None else self.listed[listing].columns).get(field)
        return [] if array is None else [value for value in array.unique().to_pylist() if value is not None]

    def any_empty(self, listing: str) -> bool:
        """Return whether a listing is known to be empty in any row."""
        listing_items = self.listed[listing]
        return bool((listing_items.complete & (listing_items.counts == 0)).any())

    def unknown(self, field: str) -> NDArray[np.bool_]:
        """Return a mask of the rows in which the field is unknown for any item, or in which the listing is not known to be complete."""
        if field in LISTINGS:
            return ~self.listed[field].complete
        listing = FIELDS[field].listing
        if listing is None:
            return _is_unknown(self.whole, field, self.rows)
        listing_items = self.listed[listing]
        row_of_item = np.repeat(np.arange(self.rows), listing_items.counts)
        is_unknown = np.zeros(self.rows, bool)
        is_unknown[row_of_item[_is_unknown(listing_items.columns, field, listing_items.items)]] = True
        return is_unknown

    def filled(self, rows: NDArray[np.intp], field: str = "", value: Value | Absence = ABSENT) -> Any:
        """Return the batch of these rows with the field filled in. If `field` names a listing, that is marked as complete instead."""
        row_indices = pa.array(rows)
        whole = {name: array.take(row_indices) for name, array in self.whole.items()}
        if field in FIELDS and FIELDS[field].listing is None:
            _fill(whole, field, value, len(rows))
        for name, listing_items in self.listed.items():
            starts = np.cumsum(listing_items.counts) - listing_items.counts
            counts = listing_items.counts[rows]
            offsets = np.concatenate(([0], np.cumsum(counts)))
            # The indices of the chosen rows' items. With the counts 2, 1, 3 and the rows 0 and 2, they are 0, 1, 3, 4, 5.
            item_indices = np.arange(offsets[-1]) + np.repeat(starts[rows] - offsets[:-1], counts)
            items = {column: array.take(pa.array(item_indices)) for column, array in listing_items.columns.items()}
            if field in FIELDS and FIELDS[field].listing == name:
                _fill(items, field, value, len(item_indices))
            complete = listing_items.complete[rows] if field != name else np.ones(len(rows), bool)
            if items:
                structs = pa.StructArray.from_arrays(list(items.values()), list(items))
            else:
                structs = pa.array([{}] * len(item_indices), pa.struct([]))
            whole[name] = pa.ListArray.from_arrays(pa.array(offsets.astype(np.int32)), structs)
            whole[complete_column(name)] = pa.array(complete)
        return pa.record_batch(whole)


def _is_unknown(columns: dict[str, Any], field: str, count: int) -> NDArray[np.bool_]:
    array = columns.get(field)
    is_null = np.ones(count, bool) if array is None else np.asarray(array.is_null().to_numpy(zero_copy_only=False))
    return is_null & ~read_flags(columns, absent_column(field), count)


def _fill(columns: dict[str, Any], field: str, value: Value | Absence, count: int) -> None:
    """Set a field wherever it is unknown, by replacing its column in `columns`."""
    unknown = _is_unknown(columns, field, count)
    if value is ABSENT:
        columns[absent_column(field)] = pa.array(unknown | read_flags(columns, absent_column(field), count))
        return
    kind = type_of_field(field)
    array = columns.get(field)
    array = pa.nulls(count, kind) if array is None else array.cast(kind)
    columns[field] = pc.if_else(pa.array(unknown), pa.scalar(value, kind), array)
