"""Group the undecided rows of a fleet into patterns, and find the facts that would decide them.

A row is *undecided* if unknown facts leave its level of support open. If a clause (a vendor's rule) requires fencing, and 10,000 rows do
not say whether they have it, that one fact may decide them all. The search for such facts is slow, so it runs once for each *pattern*: a
set of rows that the clauses cannot tell apart.

A pattern is a string of bytes. It says which *open* clauses could still lower the level, the class of each fact that they read
(`codes.py`), and the number and order of the items in each *listing*, such as the nodes. Item names are not part of it, and are restored at
the end.

For example, two clusters that differ only in their service pack share a pattern if the only open clause is the one on fencing.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from supportable.facts.conditions import Same
from supportable.facts.deployment import deployment_of
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.item_names import placeholder_name
from supportable.fleet.comparing.snapshots import join
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.engines.codes import Codes, Columns, columns_of, encode_field, number_for_same, stack_codes
from supportable.fleet.engines.filling import FillableRows
from supportable.fleet.engines.listings import unpack_items
from supportable.fleet.engines.row_codes import row_at
from supportable.fleet.engines.snapshots import LevelRange, MomentTables, compile_moments, level_range_at
from supportable.fleet.engines.tables import ClauseMasks
from supportable.fleet.rows.normal_form import columns_read, deployment_of_row
from supportable.policy.engine.clauses import Pack, conditions_read, fields_read
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.value_classes import ValueClasses
from supportable.verdict.ambiguity import ambiguous_facts, read_both_ways
from supportable.verdict.deciding import make_value_lookup
from supportable.verdict.undecided import UndecidedCache, make_deciding_search

PATTERNS_AT_MOST = 100_000
"""The number of patterns for which an example row is stored. Further undecided rows get `NOT_STORED`."""

TESTS_AT_MOST = 1_000
"""The number of values tried for one pattern before its search is abandoned."""

DECIDED, NOT_STORED = -1, -2
"""Stand in for the pattern number of a row that needs no pattern, and of an undecided row whose pattern was not stored."""

DecidingFacts = tuple[tuple[str, int | str | None], ...]
"""Facts that decide a pattern: each a field and its item's index in the row, or the item's name if it is not in the row."""


class SingleDecidingFields(NamedTuple):
    """The number of undecided rows that each field decides by itself, whatever its value, and the number of rows examined."""

    fields: Counter[str]
    rows: int


class Pattern(NamedTuple):
    """A pattern, the flags of its open clauses packed into bytes, how many rows it has, and one of them."""

    pattern: bytes
    open: bytes
    rows: int
    example: Mapping[str, Any]


class _Inputs(NamedTuple):
    """What a set of open clauses reads, and so what belongs in the patterns of its rows.

    `whole` and `items` are indices of columns in the matrices of codes: that of the deployments, and that of each listing's items.
    """

    fields: frozenset[str]
    whole: tuple[int, ...]
    items: Mapping[str, tuple[int, ...]]
    listings: tuple[str, ...]


class UndecidedPatterns:
    """Collects the undecided rows of a fleet by pattern.

    First call `note` for each batch, or `add` for patterns from elsewhere. Then `count_deciding_fields` finds the single deciding fields
    of all patterns, and `search` a smallest set of deciding facts for the most frequent ones.
    """

    def __init__(
        self, packs: Sequence[Compiled], moment_tables: MomentTables, engine: Callable[[MomentTables], Callable[[Any], ClauseMasks]]
    ) -> None:
        self.packs, self.moment_tables, self.engine = list(packs), moment_tables, engine
        pack = moment_tables.joined.pack
        clauses = moment_tables.tables.clauses
        # For each clause, in the order of their bits: its fields, and the level to which it lowers a row (0 is unsupported, 2 full).
        self.reads = [frozenset(fields_read(clause, pack.matrices)) for clause in clauses]
        self.caps = np.array([2 - pack.tier_rank(clause.caps or "") for clause in clauses], np.int8)
        self.fields, self.listings = columns_read([pack])
        self.columns = frozenset(schema_of([pack]).names)
        self.whole = _classes_of(None, moment_tables.tables.classes)
        self.items = {listing: _classes_of(listing, moment_tables.tables.classes) for listing in self.listings}
        conditions = [condition for clause in clauses for condition in conditions_read(clause, pack.matrices)]
        self.same = tuple(dict.fromkeys(condition.field for condition in conditions if isinstance(condition, Same)))
        """The fields of which a clause asks whether all items agree."""
        self.domain = make_value_lookup([(clause, pack.matrices) for clause in clauses], deployment_of("", {}, {}))
        """Gives the values of a field that are worth trying."""

        self.numbers: dict[bytes, int] = {}
        """The number of each pattern, which is its index in `counts` (of rows) and `open` (its packed flags of open clauses)."""
        self.counts: list[int] = []
        self.open: list[bytes] = []
        self._examples: list[Any] = []
        """Batches that together hold one row for each pattern, in order."""
        self._inputs_by_open: dict[bytes, _Inputs] = {}

    def note(self, batch: Any, masks: ClauseMasks, levels: LevelRange) -> NDArray[np.int32]:
        """Count the undecided rows of a batch, and return each row's pattern number, `DECIDED` or `NOT_STORED`."""
        pattern_numbers = np.full(batch.num_rows, DECIDED, np.int32)
        undecided_rows = np.flatnonzero(levels.covered & ~levels.decided)
        if not len(undecided_rows):
            return pattern_numbers
        # The examples of all patterns stay in memory, and Spark sends them to the driver, so they hold only what is read.
        undecided = batch.select([name for name in batch.schema.names if name in self.columns]).take(pa.array(undecided_rows))
        first_of_new_patterns: list[int] = []
        open_flags = self._flag_open_clauses(masks, levels, undecided_rows)
        for at, (open_clauses, pattern) in enumerate(self._make_patterns(undecided, open_flags)):
            number = self.numbers.get(pattern)
            if number is None and len(self.counts) < PATTERNS_AT_MOST:
                number = self.numbers[pattern] = len(self.counts)
                self.counts.append(0)
                self.open.append(open_clauses)
                first_of_new_patterns.append(at)
            if number is not None:
                self.counts[number] += 1
            pattern_numbers[undecided_rows[at]] = NOT_STORED if number is None else number
        if first_of_new_patterns:
            self._examples.append(undecided.take(pa.array(first_of_new_patterns)))
        return pattern_numbers

    def _flag_open_clauses(self, masks: ClauseMasks, levels: LevelRange, rows: NDArray[np.intp]) -> NDArray[np.uint8]:
        """Return, for each of these rows and each clause, whether the clause is open.

        If a requirement definitely applies to the row, an unknown clause is open if it could lower the row's best level. So for a row that
        is limited at best, a clause that would also make it limited is not. If none definitely applies, every unknown or harmless clause
        is open, because it could be the first that applies.
        """
        applies = levels.applies[rows, None]
        unsettled_words = np.where(levels.applies, masks.unknown, masks.unknown | masks.harmless)[:, rows]
        flags = np.unpackbits(np.ascontiguousarray(unsettled_words.T).view(np.uint8), axis=1, bitorder="little")[:, : len(self.caps)]
        could_lower = self.caps[None, :] < levels.best[rows, None]
        return flags & (~applies | could_lower).astype(np.uint8)

    def _make_patterns(self, batch: Any, flags: NDArray[np.uint8]) -> list[tuple[bytes, bytes]]:
        """Return each row's packed flags of open clauses, and its pattern.

        The pattern joins those flags, the codes of the deployment's fields that the open clauses read, and for each listing that they
        read, its size (`b"2,1"` is two items in a complete list) and the codes of its items.
        """
        count = batch.num_rows
        columns = columns_of(batch)
        deployment_codes = stack_codes(_encode_fields(columns, self.whole, count), count)
        codes_by_listing = {listing: self._item_codes(columns, listing, count) for listing in self.listings}
        patterns = []
        for at, packed_flags in enumerate(np.packbits(flags, axis=1)):
            open_clauses = packed_flags.tobytes()
            inputs = self._inputs_by_open.get(open_clauses) or self._note_inputs(open_clauses, flags[at])
            parts = [open_clauses, deployment_codes[at, inputs.whole].tobytes()]
            for listing in inputs.listings:
                codes, starts, sizes = codes_by_listing[listing]
                parts += [sizes[at], codes[starts[at] : starts[at + 1], inputs.items[listing]].tobytes()]
            patterns.append((open_clauses, b"\0".join(parts)))
        return patterns

    def _note_inputs(self, open_clauses: bytes, flags: NDArray[np.uint8]) -> _Inputs:
        """Store and return what a set of open clauses reads. The set is given twice: packed, and as a flag for each clause."""
        fields = frozenset[str]().union(*(self.reads[bit] for bit in np.flatnonzero(flags)))

        def indices_read(columns: Iterable[str]) -> tuple[int, ...]:
            return tuple(at for at, field in enumerate(columns) if field in fields)

        # The columns are in the order of `_item_codes`: the classes, and then the identities for `same`.
        items = {listing: indices_read([*self.items[listing], *self._list_same_fields(listing)]) for listing in self.listings}
        listings = tuple(listing for listing in self.listings if listing in fields or items[listing])
        self._inputs_by_open[open_clauses] = _Inputs(fields=fields, whole=indices_read(self.whole), items=items, listings=listings)
        return self._inputs_by_open[open_clauses]

    def _list_same_fields(self, listing: str) -> list[str]:
        return [field for field in self.same if FIELDS[field].listing == listing]

    def _item_codes(self, columns: Columns, listing: str, count: int) -> tuple[Codes, list[int], list[bytes]]:
        """Return the codes of all items, each row's offset into them, and each row's item count and completeness."""
        items = unpack_items(columns, count, listing)
        codes = _encode_fields(items.columns, self.items[listing], items.total)
        for field in self._list_same_fields(listing):
            codes.append(renumber_within_rows(number_for_same(items.columns, field, items.total), items.counts))
        sizes = [b"%d,%d" % size for size in zip(items.counts.tolist(), items.complete.tolist(), strict=True)]
        return stack_codes(codes, items.total), items.offsets.tolist(), sizes

    def rows(self) -> Any:
        """Return one row of each pattern, by its number, as a table."""
        return pa.Table.from_batches(self._examples).combine_chunks()

    def list_patterns(self) -> Iterator[Pattern]:
        """Yield the patterns in order, for passing to `add` on another instance."""
        rows = (row for part in self._examples for row in part.to_pylist())
        yield from map(Pattern, self.numbers, self.open, self.counts, rows, strict=False)

    def add(self, patterns: Sequence[Pattern], schema: Any) -> None:
        """Add new patterns that were collected elsewhere; `schema` describes their example rows."""
        for pattern in patterns:
            self.numbers[pattern.pattern] = len(self.counts)
            self.counts.append(pattern.rows)
            self.open.append(pattern.open)
            if pattern.open not in self._inputs_by_open:
                self._note_inputs(pattern.open, np.unpackbits(np.frombuffer(pattern.open, np.uint8))[: len(self.caps)])
        if patterns:
            self._examples.append(pa.RecordBatch.from_pylist([dict(pattern.example) for pattern in patterns], schema))

    def count_deciding_fields(self) -> SingleDecidingFields:
        """Count the rows that each field would decide by itself if it were known for every item, whatever its value.

        Fencing counts for a pattern only if its example is settled with each value that clauses can distinguish, such as true and false.
        Each value is tried on all patterns at once, and those that it leaves unsettled drop out. For a listing, the fact is that it is
        complete.
        """
        rows_by_field: Counter[str] = Counter()
        if not self.counts:
            return SingleDecidingFields(rows_by_field, 0)
        examples, rows_by_pattern = FillableRows(self.rows(), self.listings, self.fields), np.array(self.counts)
        # A cache of compiled clauses, which the searches of all patterns share.
        remainders: UndecidedCache = {}
        is_settled = self._make_settled_test(examples)
        # Without a field, `filled` only gives an unknown item to each listing that has no known ones. That alone can decide a clause
        # about every node, and such a pattern is credited to no field.
        still_open = ~is_settled(examples.filled(np.arange(len(rows_by_pattern))))
        for field in (*self.fields, *self.listings):
            reads_field = np.array([field in self._inputs_by_open[open_].fields for open_ in self.open], bool)
            candidate_patterns = np.flatnonzero(reads_field & still_open & examples.unknown(field))
            for value in self.domain((field, None)):
                if len(candidate_patterns):
                    candidate_patterns = candidate_patterns[is_settled(examples.filled(candidate_patterns, field, value))]
            if field in LISTINGS or FIELDS[field].listing is not None:
                # So far all items were given the same value; the slow search also tries nodes that differ from each other.
                numbers = [number for number in candidate_patterns.tolist() if self._decides_alone(number, field, remainders)]
                candidate_patterns = np.array(numbers, np.intp)
            if len(candidate_patterns):
                rows_by_field[field] += int(rows_by_pattern[candidate_patterns].sum())
        return SingleDecidingFields(rows_by_field, int(rows_by_pattern.sum()))

    def _make_settled_test(self, rows: FillableRows) -> Callable[[Any], NDArray[np.bool_]]:
        """Return a test for the rows that need no further facts, as in `verdict/undecided.py`.

        No fact settles an ambiguous clause, such as a table that says nothing about a release. So the clauses are read both leniently and
        strictly, and a row passes if it is decided, or not covered, under each reading.
        """
        lenient: list[Pack] = []
        strict: list[Pack] = []
        for compiled in self.packs:
            pack = compiled.pack
            requirements = [clause for clause in pack.clauses if clause.kind == "requirement"]
            ambiguous = ambiguous_facts(requirements, pack.matrices, rows.values, rows.any_empty)
            clause_readings = read_both_ways(requirements, pack.matrices, ambiguous)
            lenient.append(pack._replace(clauses=(*clause_readings.alike, *clause_readings.lenient), matrices=clause_readings.matrices))
            strict.append(pack._replace(clauses=(*clause_readings.alike, *clause_readings.strict), matrices=clause_readings.matrices))
        # If the two readings differ, they are compiled as two moments of one pack, so that a batch is evaluated only once.
        readings = self.moment_tables
        if lenient != strict:
            readings = compile_moments(join(self.moment_tables.joined.pack.issuer, (lenient, strict)))
        compute_masks = self.engine(readings)

        def is_settled(batch: Any) -> NDArray[np.bool_]:
            masks = compute_masks(batch)
            ranges = [level_range_at(moment, masks) for moment in readings.moments]
            settled: NDArray[np.bool_] = np.logical_and.reduce([levels.decided | ~levels.covered for levels in ranges])
            return settled

        return is_settled

    def _decides_alone(self, number: int, field: str, remainders: UndecidedCache) -> bool:
        deployment = deployment_of_row(row_at(self._examples, number))
        return make_deciding_search(deployment, self.packs, remainders).decides_alone(field)

    def search(self, at_most: int) -> dict[int, DecidingFacts]:
        """Find deciding facts for the `at_most` most frequent patterns; each can take a few tenths of a second."""
        patterns = list(self.numbers)
        # Break ties by pattern, so that the choice does not depend on row order.
        most_frequent = sorted(range(len(patterns)), key=lambda number: (-self.counts[number], patterns[number]))[:at_most]
        remainders: UndecidedCache = {}
        facts_by_pattern = {number: self._find_deciding_facts(number, remainders) for number in most_frequent}
        return {number: fact_refs for number, fact_refs in facts_by_pattern.items() if fact_refs is not None}

    def _find_deciding_facts(self, number: int, remainders: UndecidedCache) -> DecidingFacts | None:
        """Return the facts that decide one pattern, or `None` if the search takes too long."""
        row = row_at(self._examples, number)
        names_by_listing = item_names(row, self.listings)
        search = make_deciding_search(deployment_of_row(row), self.packs, remainders)
        search.tests_at_most = TESTS_AT_MOST
        deciding = search.run()
        if not deciding.smallest:
            return None
        return tuple((field, _index_or_name(field, item, names_by_listing)) for field, item in deciding.fact_refs)


def _index_or_name(field: str, item: str | None, names_by_listing: Mapping[str, Sequence[str]]) -> int | str | None:
    """Replace an item's name with its index if the row has it, because the other rows of the pattern have other names."""
    if item is None or field not in FIELDS:
        return item
    names = names_by_listing.get(FIELDS[field].listing or "", [])
    return names.index(item) if item in names else item


def item_names(row: Mapping[str, Any], listings: Sequence[str]) -> dict[str, list[str]]:
    """Return the item names of each listing of a row, as `fleet/rows/normal_form.py` assigns them."""
    names = {}
    for listing in listings:
        items = row.get(listing) or ()
        names[listing] = [str(item.get("name") or placeholder_name(position)) for position, item in enumerate(items, 1)]
    return names


def describe_deciding_facts(fact_refs: DecidingFacts, names_by_listing: Mapping[str, Sequence[str]]) -> list[str]:
    """Format deciding facts for display. `names_by_listing` has a row's item names for each listing.

    >>> describe_deciding_facts((("cluster.fencing_enabled", None), ("nodes.virtual", 1)), {"nodes": ["db1", "db2"]})
    ['cluster.fencing_enabled', 'nodes.virtual of db2']
    """
    described = []
    for field, item in fact_refs:
        name = names_by_listing[FIELDS[field].listing or ""][item] if isinstance(item, int) else item
        described.append(field if item is None else f"{field} of {name}")
    return described


def _classes_of(listing: str | None, classes: Mapping[str, ValueClasses]) -> dict[str, ValueClasses]:
    """Return the classes for the items of a listing, or for the whole deployment if it is `None`."""
    return {field: of_field for field, of_field in classes.items() if FIELDS[field].listing == listing}


def _encode_fields(columns: Columns, classes: Mapping[str, ValueClasses], count: int) -> list[Codes]:
    return [encode_field(columns, field, count, of_field.of) for field, of_field in classes.items()]


def renumber_within_rows(numbers: NDArray[np.uint32], counts: NDArray[np.int64]) -> NDArray[np.uint32]:
    """Renumber the items' values by first appearance within each row, so that only which of them are equal remains.

    `counts` has each row's number of items. 0 (unknown) and 1 (absent) are unchanged.

    >>> renumber_within_rows(np.array([7, 7, 9, 0, 5], np.uint32), np.array([2, 3])).tolist()
    [2, 2, 2, 0, 3]
    """
    renumbered = np.empty_like(numbers)
    at = 0
    for count in counts.tolist():
        new_numbers: dict[int, int] = {0: 0, 1: 1}
        renumbered[at : at + count] = [new_numbers.setdefault(number, len(new_numbers)) for number in numbers[at : at + count].tolist()]
        at += count
    return renumbered
