"""Read a column of text that holds lists as JSON, such as the CSV cell `[{"name": "a1"}, {"name": "a2"}]` for the nodes of a cluster."""

from __future__ import annotations

from typing import Any

from supportable.fleet.inventory.cells import (
    text_column,
)
from supportable.fleet.inventory.formats.opening import Inventory, RawBatch
from supportable.fleet.inventory.mapping.model import (
    ROW_INDEX,
)
from supportable.fleet.inventory.report import Tally


def parse_json_lists(raw: RawBatch, name: str, members: tuple[str, ...], inventory: Inventory, tally: Tally) -> tuple[RawBatch, Any]:
    """Return the batch with the column `name` as lists of structs that have these `members`. Only a column of text is changed.

    Rows whose text is no list of objects are dropped, and recorded in the tally. The second result is then a mask of the rows that
    remain, and otherwise `None`.
    """
    import pyarrow

    from supportable.fleet.inventory.formats.parquet_and_json import json_is_list, json_list
    from supportable.fleet.inventory.formats.workspace import quoted

    position = raw.columns.schema.get_field_index(name)
    kind = raw.columns.schema.field(position).type
    cell_type = kind.value_type if pyarrow.types.is_dictionary(kind) else kind
    if not (pyarrow.types.is_string(cell_type) or pyarrow.types.is_large_string(cell_type)):
        return raw, None

    connection = inventory.workspace.connection
    connection.register("texts", pyarrow.table({"text": text_column(raw.columns.column(position))}))
    text = quoted("text")
    validity = f"text IS NULL OR CASE WHEN json_valid({text}) THEN {json_is_list(text)} ELSE false END"
    query = f"SELECT {validity}, CASE WHEN {validity} THEN {json_list(text, members)} END FROM texts"  # noqa: S608 - no user text
    parsed = connection.sql(query).to_arrow_table().combine_chunks()
    connection.unregister("texts")
    is_valid, lists = (column.combine_chunks() for column in parsed.columns)

    columns = list(raw.columns.columns)
    columns[position] = lists
    batch = pyarrow.RecordBatch.from_arrays(columns, names=raw.columns.schema.names)
    if not is_valid.false_count:
        return RawBatch(batch, raw.place), None
    broken = batch.column(ROW_INDEX).filter(~is_valid.to_numpy(zero_copy_only=False))
    tally.lose_rows(raw.place, f"`{name}` is not a list of objects", broken.to_pylist())
    return RawBatch(batch.filter(is_valid), raw.place), is_valid
