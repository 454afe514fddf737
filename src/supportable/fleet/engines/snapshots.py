"""Turn the outcomes of clauses (a vendor's rules) into each row's level of support, at one or several moments.

A *moment* is a date or a revision of the rules. The clauses of all moments are merged into one pack (`fleet/comparing/snapshots.py`), so a
fleet is evaluated once. That gives `ClauseMasks`, with a bit for each row and clause, and each moment then looks only at the bits of its
own clauses.

Facts may be unknown, so a row has a range of levels. If one failed clause caps it at limited, and an unknown one would make it unsupported,
it is limited at best and unsupported at worst. That pair is the row's *state*.

`RowCounter` counts identical rows, so the cost of a report depends on the number of distinct rows.
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from supportable.fleet.comparing.snapshots import MergedPack
from supportable.fleet.engines.row_codes import distinct_rows
from supportable.fleet.engines.tables import ClauseMasks, CompiledTables, Words, compile_tables, find_highest_ranks, mask_of
from supportable.policy.engine.clauses import Level

SILENT, PERHAPS_FULL = 6, 7
"""The indices of the last two `STATES`."""
STATES = (
    (Level.UNSUPPORTED, Level.UNSUPPORTED),
    (Level.LIMITED, Level.LIMITED),
    (Level.FULL, Level.FULL),
    (Level.UNSUPPORTED, Level.LIMITED),
    (Level.UNSUPPORTED, Level.FULL),
    (Level.LIMITED, Level.FULL),
    None,
    (Level.FULL, Level.FULL),  # Undecided all the same: it is not known whether any rule applies.
)
"""The possible states of a row: its worst and best level, equal if decided, or `None` if no policy covers it."""

_STATE_OF = np.full((3, 3), SILENT, np.uint8)
"""The index in `STATES` by worst and best level."""
for _number, _ends in enumerate(STATES[:SILENT]):
    if _ends is not None:
        _STATE_OF[_ends] = _number
ROWS_AT_ONCE = 200_000


class MomentMasks(NamedTuple):
    """Masks of the clauses in effect at one moment.

    `ranks` has those that cap the level at each rank or lower (1 is limited, 2 unsupported). `notes` has those that lower the vendor's own
    grade of support, but not the level.
    """

    clauses: Words
    ranks: tuple[tuple[int, Words], ...]
    notes: Words | None = None


class MomentTables(NamedTuple):
    """A compiled merged pack; it can be pickled."""

    joined: MergedPack
    tables: CompiledTables
    moments: tuple[MomentMasks, ...]


class LevelRange(NamedTuple):
    """For each row: whether a requirement definitely applies, whether any may apply, and the worst and best level as numbers."""

    applies: NDArray[np.bool_]
    covered: NDArray[np.bool_]
    worst: NDArray[np.int8]
    best: NDArray[np.int8]

    @property
    def decided(self) -> NDArray[np.bool_]:
        """Which rows have one level."""
        is_decided: NDArray[np.bool_] = self.applies & (self.worst == self.best)
        return is_decided


def compile_moments(merged: MergedPack) -> MomentTables:
    """Return the tables of a joined pack, and the masks of its moments."""
    tables = compile_tables(merged.pack)
    bit_of = {clause_index: bit for bit, clause_index in enumerate(tables.order)}
    moments = []
    for clause_indices in merged.moments:
        clauses = mask_of((bit_of[clause_index] for clause_index in clause_indices), tables.words)
        ranks_in_effect = tuple((rank, words & clauses) for rank, words in tables.ranks)
        notes = [bit_of[clause_index] for clause_index in merged.notes.intersection(clause_indices)]
        moments.append(MomentMasks(clauses, ranks_in_effect, mask_of(notes, tables.words) if notes else None))
    return MomentTables(merged, tables, tuple(moments))


def level_range_at(moment: MomentMasks, masks: ClauseMasks) -> LevelRange:
    """Return the range of levels of every row at one moment."""

    def level_allowed_by(mask: Words) -> NDArray[np.int8]:
        return 2 - find_highest_ranks(moment.ranks, mask).astype(np.int8)

    may_fail = masks.failed | masks.unknown
    # A harmless clause holds if it applies. It lowers the worst level only while no requirement definitely applies.
    may_fail_or_harmless = may_fail | masks.harmless
    best = level_allowed_by(masks.failed)
    worst_if_applies = level_allowed_by(may_fail)
    worst_otherwise = level_allowed_by(may_fail_or_harmless)
    applies = np.logical_or.reduce(masks.surely & moment.clauses[:, None], axis=0)
    covered = applies | (worst_otherwise < Level.FULL)
    if moment.notes is not None:
        covered |= np.logical_or.reduce(may_fail_or_harmless & moment.notes[:, None], axis=0)
    return LevelRange(applies=applies, covered=covered, worst=np.where(applies, worst_if_applies, worst_otherwise), best=best)


def states_of(levels: LevelRange) -> NDArray[np.uint8]:
    """Return the index of each row's state in `STATES`."""
    is_perhaps_full = ~levels.applies & (levels.worst == Level.FULL)
    states = np.where(is_perhaps_full, np.uint8(PERHAPS_FULL), _STATE_OF[levels.worst, levels.best])
    return np.where(levels.covered, states, np.uint8(SILENT))


def list_clause_ids(moment_tables: MomentTables, moment: MomentMasks, mask: Words) -> Any:
    """Return an Arrow array with each row's list of the clause ids in a mask at one moment, in pack order."""
    words = mask & moment.clauses[:, None]
    # Build each distinct list only once.
    codes, firsts = distinct_rows([pa.array(np.ascontiguousarray(word)) for word in words], words.shape[1])
    distinct_words = np.ascontiguousarray(words[:, firsts].T)
    bits = np.unpackbits(distinct_words.view(np.uint8), axis=1, bitorder="little")[:, : len(moment_tables.tables.order)]
    in_order = np.empty_like(bits)
    in_order[:, list(moment_tables.tables.order)] = bits
    rows, clause_indices = np.nonzero(in_order)
    offsets = np.zeros(len(distinct_words) + 1, np.int32)
    np.cumsum(np.bincount(rows, minlength=len(distinct_words)), out=offsets[1:])
    names = pa.DictionaryArray.from_arrays(pa.array(clause_indices.astype(np.int32)), pa.array(moment_tables.joined.clauses, pa.string()))
    return pa.ListArray.from_arrays(pa.array(offsets), names.cast(pa.string())).take(codes)


class RowCounter:
    """Counts the rows that are equal in some columns, and keeps the key of the first of each."""

    def __init__(self, names: Sequence[str]) -> None:
        self.names = list(names)
        self._pending: list[Any] = []
        self._totals: Any = None
        self._pending_rows = 0

    def add(self, columns: Mapping[str, Any], keys: Any) -> None:
        rows = pa.table({**columns, "row": np.arange(len(keys))})
        counts = rows.group_by(self.names, use_threads=False).aggregate([("row", "first"), ("row", "count")])
        first = keys.take(counts.column("row_first").combine_chunks())
        part = counts.select(self.names).append_column("count", counts.column("row_count")).append_column("key", first)
        self._pending.append(part)
        self._pending_rows += part.num_rows
        if self._pending_rows > ROWS_AT_ONCE + (0 if self._totals is None else self._totals.num_rows):
            self._merge_pending()

    def _merge_pending(self) -> None:
        parts = self._pending if self._totals is None else [self._totals, *self._pending]
        merged = pa.concat_tables(parts, promote_options="permissive")
        counts = merged.group_by(self.names, use_threads=False).aggregate([("count", "sum"), ("key", "first")])
        self._totals = counts.rename_columns([*self.names, "count", "key"])
        self._pending, self._pending_rows = [], 0

    def table(self) -> Any:
        """Return the columns with `count` and `key`, in order of first appearance, or `None` if there were no rows."""
        if self._pending:
            self._merge_pending()
        return self._totals


def mask_columns(masks: ClauseMasks, names: Sequence[str] = ClauseMasks._fields) -> dict[str, Words]:
    """Return the words of masks as columns, named `MASK|WORD`."""
    return {f"{name}|{word}": words for name in names for word, words in enumerate(getattr(masks, name))}


def masks_from(table: Any, words: int) -> ClauseMasks:
    """Return the masks of a table that has their columns; those it does not have are empty."""
    none = np.zeros(table.num_rows, np.uint64)
    names = set(table.column_names)

    def stacked(name: str) -> Words:
        word_columns = [f"{name}|{word}" for word in range(words)]
        return np.stack([table.column(column).to_numpy() if column in names else none for column in word_columns])

    return ClauseMasks(*map(stacked, ClauseMasks._fields))
