"""The engine of `--engine duckdb`, which cross-checks `tables.py` and shares none of its logic.

DuckDB finds the rows of a batch that differ in what the rules read. The evaluator of `check` then judges each, one at a time.
"""

from collections.abc import Callable
from typing import Any

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from supportable.errors import Place
from supportable.facts.fields import LISTINGS
from supportable.fleet.engines.arrow import check_columns, schema_of
from supportable.fleet.engines.snapshots import MomentTables
from supportable.fleet.engines.tables import ClauseMasks, Words
from supportable.fleet.inventory.formats.workspace import Workspace, explain_errors, identifier
from supportable.fleet.rows.normal_form import KEY, deployment_of_row
from supportable.policy.engine import compile as evaluator
from supportable.policy.engine.clauses import Pack

_PLACE = "the inventory"


def make_cross_check(moment_tables: MomentTables) -> Callable[[Any], ClauseMasks]:
    """Return the engine for a pack. Of its tables, only the order of the clauses' bits is used."""
    tables = moment_tables.tables
    clauses = tables.clauses
    judge = evaluator.compile_pack(tables.pack._replace(clauses=clauses)).run
    # An unknown outcome does not say whether the clause applies. A clause that requires nothing holds exactly then.
    statements = tuple(clause._replace(kind="statement", requires=None, caps=None) for clause in clauses)
    judge_applying = evaluator.compile_pack(tables.pack._replace(clauses=statements)).run

    def compute_masks(batch: Any) -> ClauseMasks:
        groups = _group_equal_rows(batch, tables.pack)
        outcomes, applying = np.zeros((2, groups.num_rows, len(clauses)), np.uint8)
        group_of_row = np.zeros(batch.num_rows, np.intp)
        for number, group in enumerate(groups.to_pylist()):
            deployment = deployment_of_row(group)
            listings = evaluator.listings_of(deployment)
            outcomes[number] = judge(deployment.values, listings).outcomes
            applying[number] = judge_applying(deployment.values, listings).outcomes
            group_of_row[group["rows"]] = number

        def to_mask(flags: NDArray[np.bool_]) -> Words:
            return _pack_into_words(flags, tables.words)[:, group_of_row]

        return ClauseMasks(
            surely=to_mask(applying == evaluator.CODE_TRUE) & tables.requirements[:, None],
            failed=to_mask(outcomes == evaluator.CODE_FALSE),
            unknown=to_mask(outcomes == evaluator.CODE_UNKNOWN),
            harmless=to_mask(outcomes == evaluator.UNKNOWN_BUT_HARMLESS),
            absent=to_mask(outcomes == evaluator.NOT_APPLICABLE),
        )

    return compute_masks


def _group_equal_rows(batch: Any, pack: Pack) -> Any:
    """Return a table of the distinct rows, as far as a pack reads them. Its column `rows` has their positions in the batch."""
    check_columns(batch.schema, _PLACE)
    columns = [column for column in schema_of([pack]) if column.name in batch.schema.names and column.name != KEY]
    facts = {column.name: batch.column(column.name).cast(column.type) for column in columns}
    selection = [f"'' AS {KEY}", "list(position) AS rows"]
    for name in facts:
        # No rule reads the label of a node or contract, and with it no two rows would be equal.
        unlabelled = f"list_transform({identifier(name)}, lambda item: struct_update(item, name := '')) AS {identifier(name)}"
        selection.append(unlabelled if name in LISTINGS else identifier(name))
    with explain_errors(Place(_PLACE), "the rows cannot be compared"), Workspace() as workspace:
        workspace.connection.register("fleet", pa.table({"position": np.arange(batch.num_rows), **facts}))
        query = f"SELECT {', '.join(selection)} FROM fleet GROUP BY ALL HAVING count(*) > 0"  # noqa: S608 - only quoted names
        return workspace.connection.sql(query).to_arrow_table()


def _pack_into_words(flags: NDArray[np.bool_], words: int) -> Words:
    """Pack flags with one column per clause into 64-bit words of shape `[words, rows]`."""
    octets = np.packbits(flags, axis=1, bitorder="little")
    padded = np.zeros((len(flags), 8 * words), np.uint8)
    padded[:, : octets.shape[1]] = octets
    return np.ascontiguousarray(padded.view(np.uint64).T)
