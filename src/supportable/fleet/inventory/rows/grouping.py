"""Make one row for each deployment (a cluster or single machine) from the rows of an inventory, as Arrow batches.

A row's *key* names its deployment. If rows are machines, those with the key `c1` become the nodes of `c1` (`node_rows.py`). If rows are
whole deployments, those with the same key are duplicates, and are merged (`duplicate_rows.py`).

Memory stays bounded because DuckDB sorts the rows, on disk if necessary, and only a batch of keys is merged at a time.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from supportable.errors import Place
from supportable.fleet.inventory.formats.workspace import BATCH_ROWS, explain_errors, registered_batches
from supportable.fleet.inventory.lazy_libraries import pc, pyarrow
from supportable.fleet.inventory.rows.duplicate_rows import find_shared_keys, merge_stored_rows
from supportable.fleet.inventory.rows.listed_items import read_listings
from supportable.fleet.inventory.rows.mapped_rows import MappedRows
from supportable.fleet.inventory.rows.node_rows import NodeRows, find_run_starts


def batches_of_deployments(fleet: MappedRows) -> Iterator[Any]:
    """Yield one row per deployment in inventory order. Rows that share a key come last, merged and sorted by key."""
    shared = find_shared_keys(fleet)
    shared_file = fleet.inventory.workspace.folder / "shared.arrow"
    own_columns = [column for column in fleet.mapping.columns if column.listing is None]
    with explain_errors(Place(str(fleet.inventory.where)), "the rows cannot be read into a temporary file"):
        with pyarrow.OSFile(str(shared_file), "wb") as sink, pyarrow.ipc.new_stream(sink, fleet.schema) as writer:
            for raw, keys in fleet.read_batches():
                cells = fleet.cells_of(own_columns, raw.columns, raw.place, keys) | fleet.labels_of(raw.columns)
                batch = fleet.builder.build_batch(keys, cells, read_listings(fleet, raw, keys))
                if len(shared):
                    is_shared = pc.is_in(keys, shared)
                    writer.write_batch(batch.filter(is_shared))
                    batch = batch.filter(pc.invert(is_shared))
                yield batch
        if len(shared):
            yield from merge_stored_rows(fleet, shared_file)
        shared_file.unlink()


def batches_of_nodes(fleet: MappedRows) -> Iterator[Any]:
    """Group node rows into one row per deployment, sorted by key."""
    with explain_errors(Place(str(fleet.inventory.where)), "the rows cannot be sorted"):
        fleet.spellings.find(fleet.inventory, fleet.tally)
        node_rows = NodeRows(fleet)
        connection = fleet.inventory.workspace.connection
        # The rows of the last key so far, which may go on in the next batch.
        pending: list[Any] = []
        with registered_batches(connection, "node_rows", node_rows.schema, node_rows.batches()):
            for batch in connection.sql("SELECT * FROM node_rows ORDER BY k, n").to_arrow_reader(BATCH_ROWS):
                keys = batch.column("k")
                last_start = int(find_run_starts(keys)[-1]) if len(keys) else 0
                if last_start == 0 and pending and pending[0].column("k")[0] == keys[0]:
                    pending.append(batch)  # The whole batch continues the pending key.
                    continue
                yield from node_rows.deployments([*pending, batch.slice(0, last_start)])
                pending = [batch.slice(last_start)]
        yield from node_rows.deployments(pending)
