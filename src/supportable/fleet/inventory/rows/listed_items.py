"""Read the nodes of each cluster, and its other lists, where one row of an inventory describes a whole cluster.

Such a list is a *listing*, and its members are *items*. A row can hold them in two ways:

- *Nested*: one column has a list of structs (`each: nodes` in the mapping).
- *Spread*: each item has its own columns, such as `Node 1` and `Node 2` (`item: 1`), or a column applies to all (`item: all`).

The items of all rows are kept in one sequence. `offsets` says where each row's begin: `[0, 2, 5]` for rows with two and three nodes.
"""

from collections.abc import Sequence
from typing import Any

from supportable.errors import InventoryError, Place
from supportable.fleet.inventory.cells import FIRST_VALUE_CODE, FieldCells, any_filled, is_stored_as_text, merge_cells, unknown_cells
from supportable.fleet.inventory.formats.opening import RawBatch, missing_column_error
from supportable.fleet.inventory.lazy_libraries import numpy, pyarrow
from supportable.fleet.inventory.mapping.model import EVERY_ITEM, ITEMS_AT_MOST, ListColumn
from supportable.fleet.inventory.rows.mapped_rows import COMPLETE_CODE, MappedRows


def read_listings(fleet: MappedRows, raw: RawBatch, keys: Any) -> list[tuple[str, Any]]:
    """Return two columns for each listing: the items of each row, and whether they are known to be all."""
    listing_columns: list[tuple[str, Any]] = []
    for listing in fleet.mapping.listings:
        list_column = next((candidate for candidate in fleet.mapping.lists if candidate.listing == listing), None)
        flag_codes, count_codes = fleet.completeness(listing, raw.columns, raw.place)
        if list_column is not None:
            array = raw.columns.column(raw.columns.schema.get_field_index(list_column.name))
            cells, offsets = _read_nested(fleet, list_column, array, raw.place, keys)
        else:
            cells, offsets, nameless = _read_spread(fleet, listing, raw, count_codes, keys)
        complete = flag_codes == COMPLETE_CODE
        if count_codes is not None:
            complete = numpy.diff(offsets) == count_codes - FIRST_VALUE_CODE
        elif list_column is not None:
            # A NULL list is not an empty list.
            complete &= array.is_valid().to_numpy(zero_copy_only=False)
        elif fleet.mapping.completeness_of(listing).always:
            complete &= ~nameless
        else:
            # The row's own flag can confirm an empty list, but not one item that stands for an unknown number.
            complete &= ~nameless | (numpy.diff(offsets) == 0)
        listing_columns += fleet.builder.build_listing(listing, cells, offsets, complete)
    return listing_columns


def _read_nested(fleet: MappedRows, list_column: ListColumn, array: Any, place: Place, keys: Any) -> tuple[dict[str, FieldCells], Any]:
    """Return the cells and the offsets of the items in a column of lists."""
    columns, kind = list_column.columns, array.type
    is_list = pyarrow.types.is_list(kind) or pyarrow.types.is_large_list(kind)
    if pyarrow.types.is_null(kind):
        item_type = pyarrow.struct([(column.name, pyarrow.string()) for column in columns])
        array = pyarrow.nulls(len(array), pyarrow.list_(item_type))
    elif not is_list or not pyarrow.types.is_struct(kind.value_type):
        name = list_column.name
        raise InventoryError(f"the column `{name}` has the type {kind}, but `each` needs lists of structs", place, "map another column")
    lengths = array.value_lengths().fill_null(0).to_numpy(zero_copy_only=False)
    offsets = numpy.concatenate([[0], numpy.cumsum(lengths)])
    items = array.flatten()
    table = pyarrow.RecordBatch.from_arrays(items.flatten(), names=[field.name for field in items.type])
    for column in columns:
        if table.schema.get_field_index(column.name) < 0:
            raise missing_column_error(column.name, dict.fromkeys(table.schema.names, ""), place)
    item_keys = keys.take(numpy.repeat(numpy.arange(len(keys)), lengths))
    return fleet.cells_of(columns, table, place, item_keys), offsets


def _read_spread(fleet: MappedRows, listing: str, raw: RawBatch, count_codes: Any, keys: Any) -> tuple[dict[str, FieldCells], Any, Any]:
    """Return the cells and the offsets of items that are spread over columns, and a mask of the rows without numbered items.

    A numbered item exists if any of its columns, such as `Node 1`, is filled. Without numbered columns, a row has as many items as
    `count_codes` states, or else one that represents all.
    """
    columns = [column for column in fleet.mapping.columns if column.listing == listing]
    numbers = sorted({column.item for column in columns if column.item})
    shared_cells = fleet.cells_of([column for column in columns if column.item == EVERY_ITEM], raw.columns, raw.place, keys)
    # Each entry of `item_cells` has the cells of one item number, for all rows.
    filled, item_cells = [], []
    for number in numbers:
        item_columns = [column for column in columns if column.item == number]
        filled.append(any_filled(raw.columns, [column.name for column in item_columns]))
        own_cells = fleet.cells_of(item_columns, raw.columns, raw.place, keys)
        in_both = {
            field: merge_cells(field, [shared_cells[field], own_cells[field]], fleet.tally, keys)
            for field in own_cells
            if field in shared_cells
        }
        item_cells.append(shared_cells | own_cells | in_both)
    rows = raw.columns.num_rows
    if numbers:
        exists = numpy.stack(filled, axis=1)
        nameless = ~exists.any(axis=1)
        # A row without numbered items gets one, to hold the cells of `item: all`.
        exists[:, 0] |= bool(shared_cells) & nameless
        at_row, at_item = numpy.nonzero(exists)
        positions, counts = at_item * rows + at_row, exists.sum(axis=1)
    else:
        counts = numpy.ones(rows, numpy.int64) if count_codes is None else numpy.clip(count_codes - FIRST_VALUE_CODE, 1, 2 * ITEMS_AT_MOST)
        positions = numpy.repeat(numpy.arange(rows), counts)
        item_cells, nameless = [shared_cells], numpy.ones(rows, bool)
    fields = (*fleet.mapping.fields_of(listing), *fleet.everywhere.marks(listing))
    cells = {field: _chain_cells(field, item_cells, rows).take(positions) for field in fields}
    return cells, numpy.concatenate([[0], numpy.cumsum(counts)]), nameless


def _chain_cells(field: str, item_cells: Sequence[dict[str, FieldCells]], rows: int) -> FieldCells:
    """Return a field's cells for the first item of all rows, then for the second, and so on. An item without the field is unknown."""
    parts = [cells_of_item.get(field) or unknown_cells(field, rows) for cells_of_item in item_cells]
    if not is_stored_as_text(field):
        return FieldCells(numpy.concatenate([part.codes for part in parts]))
    return FieldCells(None, pyarrow.concat_arrays([part.texts for part in parts]), numpy.concatenate([part.is_absent for part in parts]))
