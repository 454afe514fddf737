"""Evaluates an inventory for `fleet forecast` and `fleet diff`, and counts together the rows for which every rule has the same outcome.

A *mask* has one bit for each rule of an issuer (a vendor), such as "this rule failed", and is stored in 64-bit columns: `failed|0`,
`failed|1`, ... A *pattern* is a distinct combination of masks, with its number of rows and an example key. The rest of a comparison
works on patterns instead of rows. Two inventories are paired by key, so that a pattern has the masks of both: `b` before, `a` after.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.engines.end_of_support import EndOfSupportCounter
from supportable.fleet.inventory.lazy_libraries import numpy, parquet, pyarrow
from supportable.fleet.judging import Progress
from supportable.fleet.rows.normal_form import KEY, columns_read

if TYPE_CHECKING:
    from supportable.fleet.engines.snapshots import MomentTables


BatchObserver = AnswerCollector | EndOfSupportCounter
"""Receives the batches of a fleet while they are evaluated."""


_STORED_MASKS = ("surely", "failed", "unknown", "harmless")


def _mask_column_names(moment_tables: MomentTables) -> list[str]:
    return [f"{name}|{word}" for name in _STORED_MASKS for word in range(moment_tables.tables.words)]


def collect_patterns(
    issuer_tables: Mapping[str, MomentTables], batches: Iterable[Any], on_progress: Progress, observers: Sequence[BatchObserver] = ()
) -> dict[str, Any]:
    """Evaluate a fleet, and return each issuer's distinct masks with their row counts."""
    from supportable.fleet.engines.snapshots import RowCounter, mask_columns

    patterns = {issuer: RowCounter(_mask_column_names(tables)) for issuer, tables in issuer_tables.items()}
    for batch, issuer, masks in _evaluate_batches(issuer_tables, batches, on_progress, observers):
        patterns[issuer].add(mask_columns(masks, _STORED_MASKS), batch.column(KEY))
    return {issuer: issuer_patterns.table() for issuer, issuer_patterns in patterns.items()}


def _evaluate_batches(
    issuer_tables: Mapping[str, MomentTables], batches: Iterable[Any], on_progress: Progress, observers: Sequence[BatchObserver] = ()
) -> Iterator[tuple[Any, str, Any]]:
    """Yield each batch with each issuer and its masks. On the way, the `observers` get each batch once."""
    from supportable.fleet.engines.derived import with_derived

    rows_read = 0
    # When two inventories are compared, one may lack a topic column of the other.
    read_by_clauses = columns_read(tables.joined.pack for tables in issuer_tables.values())[0]
    for stated_batch in batches:
        batch = with_derived(stated_batch, read_by_clauses)
        for observer in observers:
            observer.take(stated_batch if isinstance(observer, AnswerCollector) else batch)
        for issuer, moment_tables in issuer_tables.items():
            yield batch, issuer, moment_tables.tables.masks(batch)
        rows_read += batch.num_rows
        on_progress(rows_read)


def save_masks(
    issuer_tables: Mapping[str, MomentTables],
    batches: Iterable[Any],
    folder: Path,
    side_number: int,
    on_progress: Progress,
    observers: BatchObserver,
) -> dict[str, str]:
    """Write the keys and masks of an inventory to one Parquet file per issuer, and return the paths."""
    from supportable.fleet.engines.snapshots import mask_columns

    schemas = {}
    for issuer, tables in issuer_tables.items():
        mask_types = [(name, pyarrow.uint64()) for name in _mask_column_names(tables)]
        schemas[issuer] = pyarrow.schema([(KEY, pyarrow.string()), *mask_types])
    paths = {issuer: str(folder / f"side{side_number}.{at}.parquet") for at, issuer in enumerate(issuer_tables)}
    writers = {issuer: parquet.ParquetWriter(paths[issuer], schemas[issuer]) for issuer in issuer_tables}
    for batch, issuer, masks in _evaluate_batches(issuer_tables, batches, on_progress, [observers]):
        columns = {KEY: batch.column(KEY).cast(pyarrow.string()), **mask_columns(masks, _STORED_MASKS)}
        writers[issuer].write_table(pyarrow.table(columns, schema=schemas[issuer]))
    for writer in writers.values():
        writer.close()
    return paths


def pair_patterns(connection: Any, moment_tables: MomentTables, paths: Sequence[str]) -> Any:
    """Return the patterns of pairs, in the order of their first keys."""
    mask_names = _mask_column_names(moment_tables)
    columns = ", ".join(f'{side}."{word}" AS "{side}.{word}"' for side in ("b", "a") for word in mask_names)
    sides = "b.key IS NOT NULL AS here_b, a.key IS NOT NULL AS here_a"
    query = (
        f"SELECT {sides}, {columns}, count(*) AS count, min(coalesce(b.key, a.key)) AS key "  # noqa: S608 - generated names
        "FROM read_parquet($before) b FULL JOIN read_parquet($after) a USING (key) GROUP BY ALL ORDER BY key"
    )
    return connection.sql(query, params={"before": paths[0], "after": paths[1]}).to_arrow_table()


def masks_of_side(table: Any, side: str, moment_tables: MomentTables) -> tuple[Any, Any]:
    """Return the masks of each pattern in one inventory, and whether that inventory lists its rows."""
    from supportable.fleet.engines.snapshots import masks_from

    words = moment_tables.tables.words
    if f"here_{side}" not in table.column_names:
        # Both sides have the same inventory.
        return masks_from(table, words), numpy.ones(table.num_rows, bool)
    names = _mask_column_names(moment_tables)
    # The masks of a missing row are NULL.
    empty_mask = pyarrow.scalar(0, pyarrow.uint64())
    columns = pyarrow.table({name: table.column(f"{side}.{name}").fill_null(empty_mask) for name in names})
    is_listed = numpy.asarray(table.column(f"here_{side}").to_numpy())
    return masks_from(columns, words), is_listed
