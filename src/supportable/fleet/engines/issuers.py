"""Judge the batches of a fleet by the rules of one issuer (a vendor), producing result rows and summary counts.

A result row says whether the issuer's policy applies, the worst and best level that the known facts allow, and which clauses (rules) failed
or are unknown. A row is *undecided* if it has no single level, such as "unsupported at worst, full at best". Its *deciding facts* are the
unknown ones that would settle that. They are searched only after the last batch, so rows are finished in a second pass:

1. `judge_batch` for each batch;
2. `undecided.search`, which finds the deciding facts of the most frequent patterns of undecided rows;
3. `with_deciding_facts` for each result of step 1.

An engine is any function from a batch to `ClauseMasks`; all later steps are shared by all engines.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from supportable.fleet.comparing.snapshots import join
from supportable.fleet.engines import snapshots
from supportable.fleet.engines.patterns import DECIDED, NOT_STORED, DecidingFacts, UndecidedPatterns, describe_deciding_facts, item_names
from supportable.fleet.engines.tables import ClauseMasks
from supportable.fleet.rows.normal_form import KEY
from supportable.policy.engine.compile import Compiled

_TEXT, _TEXTS = pa.string(), pa.list_(pa.string())
LEVELS_SCHEMA = pa.schema(
    [
        (KEY, _TEXT), ("issuer", _TEXT), ("applies", _TEXT), ("level", _TEXT), ("worst", _TEXT), ("best", _TEXT),
        ("failed", _TEXTS), ("unknown", _TEXTS), ("deciding", _TEXTS),
    ]
)  # fmt: skip
"""The columns of the result table; see `docs/fleets/reports.md`."""
_LEVEL_WORDS = pa.array(["unsupported", "limited", "full"], _TEXT)
_COUNTED_MASKS = ("surely", "failed", "unknown", "harmless")
Engine = Callable[[Any], ClauseMasks]
EngineMaker = Callable[[snapshots.MomentTables], Engine]


def make_table_engine(moment_tables: snapshots.MomentTables) -> Engine:
    """Return the engine that evaluates whole columns."""
    return moment_tables.tables.masks


class IssuerCounts(NamedTuple):
    """One issuer's counts of rows: by state (worst and best level, see `STATES`), and by failed and unknown clause."""

    states: Mapping[int, int]
    failed: Counter[str]
    unknown: Counter[str]
    deciding_alone: Counter[str]
    """For each field, the undecided rows that knowing only this field would decide."""
    searched: int
    """The undecided rows that were examined for `deciding_alone`."""
    groups: Mapping[str, Mapping[str | None, Counter[int]]]
    """Counts by state for each value of each grouping column."""


class IssuerJudge:
    """Evaluates batches against one issuer's packs, and counts the results."""

    def __init__(
        self,
        issuer: str,
        packs: Sequence[Compiled],
        groups: Sequence[str] = (),
        engine: EngineMaker = make_table_engine,
        moment_tables: snapshots.MomentTables | None = None,
        searching: bool = True,
    ) -> None:
        """`groups` are columns by whose values the rows are also counted. Undecided rows are stored only if `searching` is set.

        `moment_tables` are the tables of the packs, if they are compiled already.
        """
        self.searching = searching
        self.issuer = issuer
        self.moment_tables = moment_tables or snapshots.compile_moments(join(issuer, [[pack.pack for pack in packs]]))
        self.pack = self.moment_tables.joined.pack
        self.engine = engine(self.moment_tables)
        self.undecided = UndecidedPatterns(packs, self.moment_tables, engine)
        self.groups = tuple(groups)
        self.masks = snapshots.RowCounter([f"{name}|{word}" for name in _COUNTED_MASKS for word in range(self.moment_tables.tables.words)])
        self.levels = {name: snapshots.RowCounter(["group", "state"]) for name in groups}

    def judge_batch(self, batch: Any, rows_wanted: bool = True, counts_wanted: bool = True) -> Any:
        """Judge one batch; return its rows for `with_deciding_facts`, or `None` where only the counts are wanted."""
        masks = self.engine(batch)
        moment = self.moment_tables.moments[0]
        levels = snapshots.level_range_at(moment, masks)
        states = snapshots.states_of(levels)
        keys = batch.column(KEY).cast(_TEXT)
        if counts_wanted:
            self.masks.add(snapshots.mask_columns(masks, _COUNTED_MASKS), keys)
            for name in self.groups:
                texts = batch.column(name).cast(_TEXT) if name in batch.schema.names else pa.nulls(batch.num_rows, _TEXT)
                self.levels[name].add({"group": texts, "state": states}, keys)
        if self.searching:
            patterns = self.undecided.note(batch, masks, levels)
        else:
            patterns = np.where(levels.covered & ~levels.decided, NOT_STORED, DECIDED).astype(np.int32)
        if not rows_wanted:
            return None
        applies_index = np.where(levels.applies, 0, np.where(levels.covered, 1, 2)).astype(np.int8)
        decided = np.where(levels.decided, levels.best, -1)
        return pa.table(
            {
                KEY: keys,
                "issuer": pa.repeat(self.issuer, batch.num_rows),
                "applies": pa.array(["yes", "perhaps", "no"], _TEXT).take(pa.array(applies_index)),
                "level": name_levels(decided),
                "worst": name_levels(np.where(levels.covered, levels.worst, -1)),
                "best": name_levels(np.where(levels.covered, levels.best, -1)),
                "failed": snapshots.list_clause_ids(self.moment_tables, moment, masks.failed),
                "unknown": snapshots.list_clause_ids(self.moment_tables, moment, masks.unknown),
                "pattern": patterns,
                **(self._item_name_columns(batch, patterns >= 0) if self.searching else {}),
            }
        )

    def _item_name_columns(self, batch: Any, row_mask: NDArray[np.bool_]) -> dict[str, Any]:
        """Return the item names of each listing for the selected rows, so that deciding facts can refer to them."""
        name_columns: dict[str, Any] = {}
        rows = np.flatnonzero(row_mask)
        for listing in self.undecided.listings:
            names: list[list[str] | None] = [None] * batch.num_rows
            if listing in batch.schema.names:
                for row, items in zip(rows.tolist(), batch.column(listing).take(pa.array(rows)).to_pylist(), strict=True):
                    names[row] = item_names({listing: items}, [listing])[listing]
            name_columns[f"names|{listing}"] = pa.array(names, _TEXTS)
        return name_columns

    def with_deciding_facts(self, rows: Any, decided_by: Mapping[int, DecidingFacts]) -> Any:
        """Add the `deciding` column to rows from `judge_batch`: empty for a decided row, NULL if no search was made."""
        numbers = rows.column("pattern").to_numpy()
        # `places` has each row's index in `deciding`: 0 if no search was made, 1 if it is decided, or an entry of its own.
        deciding: list[Sequence[str] | None] = [None, ()]
        places = (numbers == DECIDED).astype(np.int64)
        for row_index in np.flatnonzero(np.isin(numbers, list(decided_by))).tolist():
            names_by_listing = {name: rows.column(f"names|{name}")[row_index].as_py() or [] for name in self.undecided.listings}
            places[row_index] = len(deciding)
            deciding.append(describe_deciding_facts(decided_by[int(numbers[row_index])], names_by_listing))
        kept = rows.select([name for name in LEVELS_SCHEMA.names if name != "deciding"])
        return kept.append_column(LEVELS_SCHEMA.field("deciding"), pa.array(deciding, _TEXTS).take(places)).cast(LEVELS_SCHEMA)

    def final_counts(self) -> IssuerCounts:
        """Return the counts so far, with the fields that would decide rows alone."""
        single_fields = self.undecided.count_deciding_fields()
        return self.partial_counts()._replace(deciding_alone=single_fields.fields, searched=single_fields.rows)

    def partial_counts(self) -> IssuerCounts:
        """Return the counts so far without the deciding facts. These counts can be summed over partitions."""
        failed: Counter[str] = Counter()
        unknown: Counter[str] = Counter()
        states: Counter[int] = Counter()
        table = self.masks.table()
        if table is not None:
            masks = snapshots.masks_from(table, self.moment_tables.tables.words)
            counts = table.column("count").to_numpy()
            pattern_states = snapshots.states_of(snapshots.level_range_at(self.moment_tables.moments[0], masks))
            states.update({state: int(counts[pattern_states == state].sum()) for state in range(len(snapshots.STATES))})
            for counter, words in ((failed, masks.failed), (unknown, masks.unknown)):
                counter.update(clause_counts(self.moment_tables, words, counts))
        groups = {name: _by_group(level.table()) for name, level in self.levels.items()}
        return IssuerCounts(states=states, failed=failed, unknown=unknown, deciding_alone=Counter(), searched=0, groups=groups)


def clause_counts(moment_tables: snapshots.MomentTables, mask: NDArray[np.uint64], counts: NDArray[np.int64]) -> dict[str, int]:
    """Count the rows in which a mask includes each clause; each pattern represents `counts` rows."""
    bits = np.unpackbits(np.ascontiguousarray(mask.T).view(np.uint8), axis=1, bitorder="little")[:, : len(moment_tables.tables.order)]
    sums = counts @ bits.astype(np.int64)
    rows_by_clause: Counter[str] = Counter()
    for place, number in zip(moment_tables.tables.order, sums.tolist(), strict=True):
        if number:
            rows_by_clause[moment_tables.joined.clauses[place]] += number
    return rows_by_clause


def _by_group(table: Any) -> dict[str | None, Counter[int]]:
    states_by_group: dict[str | None, Counter[int]] = {}
    for row in table.to_pylist() if table is not None else ():
        states_by_group.setdefault(row["group"], Counter())[row["state"]] += row["count"]
    return states_by_group


def name_levels(levels: NDArray[Any]) -> Any:
    """Return the words of levels, NULL for -1."""
    return _LEVEL_WORDS.take(pa.array(levels.astype(np.int8), mask=levels < 0))
