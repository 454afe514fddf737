"""Build the Arrow batches of the *normal form*: the table with one row per deployment (a cluster or machine) that `fleet/rows.py` defines.

What goes in are `Cells`, the values of one field for all rows. A mapping for the name and the system of each node gives columns such as
`key`, `nodes` (a list of structs, one per node) and `nodes|complete` (whether no node is missing). Such a list is called a *listing*.
A field that can be known to be absent has a second column, such as `cluster.service|absent`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from supportable.facts.fact import ABSENT
from supportable.facts.field_names import ON_NODE, SERVICE
from supportable.fleet.inventory.cells import Cells, FieldCoder, unknown_cells
from supportable.fleet.inventory.lazy_libraries import numpy, pyarrow
from supportable.fleet.inventory.mapping.cell_values import may_be_absent
from supportable.fleet.inventory.mapping.model import NAME_OF_ITEM, Column, InventoryMapping, is_name_of_item
from supportable.fleet.inventory.report import Tally
from supportable.fleet.inventory.rows.everywhere import Everywhere, find_silent_rows
from supportable.fleet.inventory.rows.inferred_software import SoftwareInference
from supportable.fleet.rows import KEY, absent_column, complete_column


class BatchBuilder:
    """Builds the batches for one mapping, and fills gaps with its facts for the whole fleet and with inferred cluster software."""

    def __init__(self, mapping: InventoryMapping, codes: dict[str, FieldCoder], everywhere: Everywhere, tally: Tally) -> None:
        self._mapping, self._codes, self._everywhere = mapping, codes, everywhere
        self._inference = SoftwareInference(mapping.infer_cluster_software, tally)
        self.may_be_absent = _list_absent_fields(mapping)
        self.schema = self._make_schema()

    def build_batch(self, keys: Any, cells: dict[str, Cells], listings: Sequence[tuple[str, Any]]) -> Any:
        """Return a batch from the deployments' keys, their own cells, and the columns that `build_listing` gave."""
        columns = {KEY: keys}
        for field in (*self._mapping.label_columns, *self._mapping.fields_of(None)):
            columns |= self.build_field(field, cells.get(field), len(keys))
        if self._mapping.owner:
            owner_column = self._mapping.label_columns[0]
            columns[owner_column] = columns[owner_column].fill_null(self._mapping.owner)
        columns |= dict(listings)
        self._everywhere.fill(columns, cells, None)
        if self._mapping.infer_cluster_software:
            self._inference.fill(columns, find_silent_rows(SERVICE, columns, cells))
        return pyarrow.RecordBatch.from_pydict(columns)

    def build_listing(self, listing: str, cells: dict[str, Cells], offsets: Any, complete: Any) -> list[tuple[str, Any]]:
        """Return the two columns of a listing. `cells` has the items of all deployments, and `offsets` where those of each begin."""
        item_count = int(offsets[-1])
        members: dict[str, Any] = {}
        # The name of an item comes first, even if no column gives it.
        for field in dict.fromkeys([f"{listing}.{NAME_OF_ITEM}", *self._mapping.item_fields_of(listing)]):
            members |= self.build_field(field, cells.get(field), item_count)
        self._everywhere.fill(members, cells, listing)
        items = pyarrow.StructArray.from_arrays(list(members.values()), names=list(members))
        # An empty list that is not known to be complete becomes NULL.
        is_unknown = (numpy.diff(offsets) == 0) & ~complete
        item_lists = pyarrow.ListArray.from_arrays(pyarrow.array(offsets, pyarrow.int32()), items, mask=pyarrow.array(is_unknown))
        return [(listing, item_lists), (complete_column(listing), pyarrow.array(complete))]

    def build_field(self, field: str, cells: Cells | None, rows: int) -> list[tuple[str, Any]]:
        """Return a field's column of values, and its `|absent` column if it has one. Without `cells`, all values are unknown."""
        cells = cells or unknown_cells(field, rows)
        values = cells.texts if cells.codes is None else self._codes[field].decoded(cells.codes)
        columns = [(NAME_OF_ITEM if is_name_of_item(field) else field, values)]
        if field in self.may_be_absent:
            columns.append((absent_column(field), pyarrow.array(cells.is_absent)))
        return columns

    def _make_schema(self) -> Any:
        """Return the schema of a batch without rows, which all others share."""
        offsets, complete = numpy.zeros(1, int), numpy.zeros(0, bool)
        listings = [column for listing in self._mapping.listings for column in self.build_listing(listing, {}, offsets, complete)]
        return self.build_batch(pyarrow.array([], pyarrow.string()), {}, listings).schema


def _list_absent_fields(mapping: InventoryMapping) -> set[str]:
    """Return the fields that a column or `everywhere` can mark as absent."""
    by_columns = {field for column in mapping.all_columns for field in _absent_fields(column)}
    if mapping.rows == "node":
        by_columns |= {node_field for field, node_field in ON_NODE.items() if field in by_columns}
    return by_columns | {field for field, value in mapping.everywhere.items() if value is ABSENT}


def _absent_fields(column: Column) -> Iterator[str]:
    yield from filter(may_be_absent, column.settable)
    for meaning in column.translations.values():
        yield from (field for field, value in meaning.items() if value is ABSENT)
    own_field = column.field
    # With `none_is`, "none" is an ordinary value: no service pack is service pack 0.
    if own_field is not None and own_field.none_is is None:
        understands_none = own_field.kind not in ("text", "boolean")
        if column.absent or understands_none:
            yield own_field.name
