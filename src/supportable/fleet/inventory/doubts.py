"""Adds the `|doubts` column to the batches of a fleet, which have one row for each cluster or single machine.

If two rows of a cluster disagree on a field such as `cluster.service`, or its cell is not recognised, the field is NULL like a missing
one. But the inventory did state something, so no usual value may be assumed for it. `|doubts` marks such fields; see
`fleet/rows/normal_form.py`.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.inventory.report import InventoryTally
from supportable.fleet.inventory.rows.normal_form import NormalFleet
from supportable.fleet.inventory.rows.term_cells import name_subjects, share_with_bare_nodes
from supportable.fleet.rows.normal_form import DOUBTS, KEY
from supportable.fleet.rows.terms import TERMS, write_row_terms
from supportable.fleet.rows.unchecked import UNCHECKED, Reason, UncheckedProgram, read_unchecked, write_unchecked
from supportable.formatting.numbers import many


def schema_with_doubts(fleet: MappedFleet | NormalFleet) -> Any:
    """Return the columns of the batches that `with_doubts` yields."""
    added = [TERMS] if _needs_terms(fleet) else []
    if isinstance(fleet, MappedFleet):
        added += [UNCHECKED, DOUBTS]
    return pyarrow.schema([*fleet.schema, *((name, pyarrow.string()) for name in added)])


def _needs_terms(fleet: MappedFleet | NormalFleet) -> bool:
    """Whether the column of terms must be added to the fleet's own."""
    if isinstance(fleet, MappedFleet) and fleet.mapping.term_names:
        return True
    return fleet.tally.waivers is not None and TERMS not in fleet.schema.names


def with_doubts(fleet: MappedFleet | NormalFleet) -> Iterator[Any]:
    """Yield the batches with the columns `|terms`, `|unchecked` and `|doubts`. A normalised file either has them already or needs none."""
    tally = fleet.tally
    for batch in fleet:
        if _needs_terms(fleet):
            batch = batch.append_column(TERMS, _write_terms(batch, tally))
        if tally.waivers:
            batch = tally.waivers.add_to(batch)
        if isinstance(fleet, MappedFleet):
            _add_undated_counts(batch, tally)
            batch = batch.append_column(UNCHECKED, _write_column(batch, tally.unchecked_by_key, write_unchecked))
            batch = batch.append_column(DOUBTS, _write_column(batch, tally.marks_by_key, lambda marks: " ".join(sorted(marks))))
        for cell in batch.column(UNCHECKED).value_counts().to_pylist() if UNCHECKED in batch.schema.names else ():
            tally.unchecked_programs.update(dict.fromkeys(read_unchecked(cell["values"]), cell["counts"]))
        yield batch


def _write_terms(batch: Any, tally: InventoryTally) -> Any:
    cells: list[str | None] = [None] * batch.num_rows
    places = [place for place, key in enumerate(batch.column(KEY).to_pylist()) if key in tally.terms_by_key]
    for place, row in zip(places, batch.take(pyarrow.array(places, pyarrow.int64())).to_pylist(), strict=True):
        terms = [term._replace(source=source) for term, source in tally.terms_by_key[row[KEY]].items()]
        terms = list(share_with_bare_nodes(terms, tally.bare_nodes_by_key.get(row[KEY], ())))
        cells[place] = write_row_terms(name_subjects(terms, row))
    return pyarrow.array(cells, pyarrow.string())


def _add_undated_counts(batch: Any, tally: InventoryTally) -> None:
    """Record a scanner's programs without dates as one entry for each machine: `212 installed programs on db1`."""
    for key in batch.column(KEY).to_pylist() if tally.undated_by_key else ():
        for machine, count in tally.undated_by_key.pop(key, Counter()).items():
            where = "" if machine == key else f" on {machine}"
            tally.add_unchecked([UncheckedProgram(many(count, "installed program") + where, Reason.UNDATED)], [key])


def _write_column[Entries](batch: Any, entries_by_key: Mapping[str, Entries], write: Callable[[Entries], str]) -> Any:
    if not entries_by_key:
        return pyarrow.nulls(batch.num_rows, pyarrow.string())
    entries_by_row = list(map(entries_by_key.get, batch.column(KEY).to_pylist()))
    texts = {entries: write(entries) if entries else None for entries in set(entries_by_row)}
    return pyarrow.array([texts[entries] for entries in entries_by_row], pyarrow.string())


def rows_in_effect(fleet: MappedFleet | NormalFleet, as_of: str) -> Iterator[Any]:
    """Yield the batches as the rules see them on a date: with doubts, and without expired contracts."""
    from supportable.fleet.engines.contracts import drop_expired_contracts

    for batch in with_doubts(fleet):
        yield drop_expired_contracts(batch, as_of)
