"""Read a column of text that holds lists as JSON, such as the CSV cell `[{"name": "a1"}, {"name": "a2"}]` for the nodes of a cluster."""

from typing import Any

from supportable.fleet.inventory.cells import cell_type, is_text, text_column
from supportable.fleet.inventory.formats.opening import Inventory, RawBatch
from supportable.fleet.inventory.formats.parquet_and_json import json_is_list, json_list
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.mapping.model import ROW_INDEX
from supportable.fleet.inventory.report import InventoryTally


def parse_json_lists(
    raw: RawBatch, keys: Any, name: str, members: tuple[str, ...], inventory: Inventory, tally: InventoryTally
) -> tuple[Any, Any]:
    """Return the rows and their keys, with the column `name` as lists of structs that have these `members`.

    Only a column of text is changed. Rows whose text is no list of objects are dropped, and recorded in the tally.
    """
    table = raw.columns
    if not is_text(cell_type(table.column(name))):
        return table, keys

    texts = inventory.workspace.connection.from_arrow(pyarrow.table({"cell": text_column(table.column(name))}))
    validity = f"cell IS NULL OR CASE WHEN json_valid(cell) THEN {json_is_list('cell')} ELSE false END"
    parsed = texts.project(f"{validity}, CASE WHEN {validity} THEN {json_list('cell', members)} END").to_arrow_table()
    is_valid, lists = (column.combine_chunks() for column in parsed.columns)
    broken = table.column(ROW_INDEX).filter(~is_valid.to_numpy(zero_copy_only=False))
    tally.lose_rows(raw.place, f"`{name}` is not a list of objects", broken.to_pylist())
    return table.set_column(table.schema.get_field_index(name), name, lists).filter(is_valid), keys.filter(is_valid)
