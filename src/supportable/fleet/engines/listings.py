"""Unpack a *listing* of a batch, such as the nodes of each row, into plain columns with an entry for each *item* (node)."""

from typing import Any

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from supportable.fleet.engines.codes import Columns, read_flags
from supportable.fleet.rows.normal_form import complete_column


class ListingItems:
    """The items of all rows end to end in `columns`, how many each row has, and which rows' lists are complete."""

    def __init__(self, columns: Columns, counts: NDArray[np.int64], complete: NDArray[np.bool_]) -> None:
        self.columns, self.counts, self.complete = columns, counts, complete
        self.offsets = np.concatenate(([0], np.cumsum(counts)))
        """The items of row N lie between the offsets N and N + 1."""
        self.total = int(self.offsets[-1])
        self.has_items = counts > 0

    def combine(self, operation: np.ufunc, by_item: NDArray[Any], if_empty: int) -> NDArray[Any]:
        """Combine the entries of each row's items into one.

        >>> items = ListingItems({}, counts=np.array([2, 0, 1]), complete=np.ones(3, bool))
        >>> items.combine(np.maximum, np.array([4, 5, 6]), if_empty=0).tolist()
        [5, 0, 6]
        """
        by_row = np.full(len(self.counts), if_empty, by_item.dtype)
        # `reduceat` would give an empty row the first item of the next.
        by_row[self.has_items] = operation.reduceat(by_item, self.offsets[:-1][self.has_items])
        return by_row


def unpack_items(columns: Columns, rows: int, listing: str) -> ListingItems:
    """Return the items of a listing of a batch of `rows` rows. A NULL list has none."""
    complete = read_flags(columns, complete_column(listing), rows)
    lists = columns.get(listing)
    if lists is None or pa.types.is_null(lists.type):
        return ListingItems({}, np.zeros(rows, np.int64), complete)
    counts = np.asarray(lists.value_lengths().fill_null(0), np.int64)
    structs = lists.flatten()
    item_columns = dict(zip(structs.type.names, structs.flatten(), strict=True)) if pa.types.is_struct(structs.type) else {}
    return ListingItems(item_columns, counts, complete)
