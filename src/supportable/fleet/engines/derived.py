"""Derive facts for a fleet a column at a time, by the same rules as for one deployment (`facts/derived.py`).

Every engine thus sees the same facts as `check`. The resulting columns depend only on the batch's schema, never on its rows.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
from numpy.typing import NDArray

from supportable.facts.conditions import Condition, Is, Present
from supportable.facts.derived import CLASHES, Rule, rules, to_fixed_point
from supportable.facts.fact import ABSENT
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.fleet.engines.codes import flags_of
from supportable.fleet.engines.topics import with_unused_topics
from supportable.fleet.rows import absent_column

Flags = NDArray[np.bool_]
_TYPES = {"integer": pa.int64(), "boolean": pa.bool_()}
_LISTING = "nodes"


def input_columns() -> set[str]:
    """Return the columns from which facts can be derived."""
    return {name for rule in rules() for field, _ in rule.when for name in (field, absent_column(field))}


class _Facts:
    """The facts of rows or of listing items: columns by name, cached tests, and the rows with contradictions."""

    def __init__(self, columns: dict[str, Any], rows: int) -> None:
        self.columns, self.rows = columns, rows
        self.changed = False
        self._tested: dict[tuple[str, Condition], Flags] = {}
        self._disputed: dict[str, Flags] = {}

    def has(self, field: str) -> bool:
        return field in self.columns or absent_column(field) in self.columns

    def absent(self, field: str) -> Flags:
        flags = flags_of(self.columns.get(absent_column(field)), absent_column(field))
        return np.zeros(self.rows, np.bool_) if flags is None else flags.view(np.bool_) & ~self.known(field)

    def known(self, field: str) -> Flags:
        return _flags(self.columns[field].is_valid()) if field in self.columns else np.zeros(self.rows, np.bool_)

    def test(self, field: str, test: Condition) -> Flags:
        """Return a mask of the rows in which a condition on one field holds."""
        found = self._tested.get((field, test))
        if found is None:
            found = self._tested[field, test] = self._test(field, test)
        return found

    def _test(self, field: str, test: Condition) -> Flags:
        found = self.absent(field) if fits(test, {field: ABSENT}) else np.zeros(self.rows, np.bool_)
        column = self.columns.get(field)
        if column is None or pa.types.is_null(column.type):
            return found
        if isinstance(test, Present):
            return self.known(field)
        if pa.types.is_dictionary(column.type):
            named = _fitting(column.dictionary, field, test)
            places = column.indices.fill_null(0).to_numpy(zero_copy_only=False)
            return found | (_flags(column.is_valid()) & (named[places] if len(named) else found))
        return found | _fitting(column, field, test)

    def dispute(self, fields: Sequence[str], where: Flags) -> None:
        """Make contradictory fields unknown in these rows, and prevent deriving them again."""
        for field in fields:
            self._disputed[field] = self._disputed.get(field, np.zeros(self.rows, np.bool_)) | where
            if field in self.columns:
                self._put(field, pc.if_else(pa.array(where), pa.scalar(None, self.columns[field].type), self.columns[field]))
            if absent_column(field) in self.columns:
                self._put(absent_column(field), pa.array(self.absent(field) & ~where))
        self._forget(fields)

    def add(self, field: str, value: Any, where: Flags) -> bool:
        """Give a field a value where `where` holds and nothing is known of it; return whether a cell or a column is new."""
        is_new = not self.has(field)
        where = where & ~self.known(field) & ~self.absent(field) & ~self._disputed.get(field, np.zeros(self.rows, np.bool_))
        if value is ABSENT:
            if not where.any() and absent_column(field) in self.columns:
                return False
            self._put(absent_column(field), pa.array(self.absent(field) | where))
        else:
            column = self.columns.get(field)
            if column is not None and not where.any() and not pa.types.is_dictionary(column.type) and not pa.types.is_null(column.type):
                return False
            kind = _TYPES.get(FIELDS[field].kind, pa.string()) if column is None or pa.types.is_null(column.type) else column.type
            plain = kind.value_type if pa.types.is_dictionary(kind) else kind
            old = pa.nulls(self.rows, plain) if column is None else column.cast(plain)
            self._put(field, pc.if_else(pa.array(where), pa.scalar(value, plain), old))
        self._forget((field,))
        return is_new or bool(where.any())

    def _put(self, name: str, column: Any) -> None:
        self.columns[name], self.changed = column, True

    def _forget(self, fields: Sequence[str]) -> None:
        for key in [key for key in self._tested if key[0] in fields]:
            del self._tested[key]


def _fitting(column: Any, field: str, test: Condition) -> Flags:
    """Return which cells of a plain column have a value that meets a condition."""
    tried = test.values if isinstance(test, Is) else pc.unique(column).drop_null().to_pylist()
    values = [value for value in tried if value is not ABSENT and fits(test, {field: value})]
    return _flags(pc.is_in(column, value_set=pa.array(values, column.type)))


def _flags(array: Any) -> Flags:
    found: Flags = array.fill_null(False).to_numpy(zero_copy_only=False)
    return found


def with_derived(batch: Any) -> Any:
    """Add derived facts to a batch, and mark unstated topics as not used."""
    batch = with_unused_topics(batch)
    whole = _Facts({name: batch.column(name) for name in batch.schema.names}, batch.num_rows)
    listed = whole.columns.get(_LISTING)
    items, offsets = None, np.zeros(batch.num_rows + 1, np.int64)
    if listed is not None and not pa.types.is_null(listed.type):
        lengths = _numbers(listed.value_lengths())
        offsets = np.concatenate([[0], np.cumsum(lengths)])
        flat = listed.flatten()
        items = _Facts(dict(zip([member.name for member in flat.type], flat.flatten(), strict=True)), len(flat))
    if items is not None:
        for clash, other in CLASHES:
            if items.has(clash.field) and items.has(other.field):
                where = items.test(clash.field, clash) & items.test(other.field, other)
                if where.any():
                    items.dispute((clash.field, other.field), where)
    tested = {field for rule in rules() for field, _ in rule.when}
    present = {field for field in tested if (side := items if FIELDS[field].listing else whole) is not None and side.has(field)}
    to_fixed_point(lambda rule: _apply(rule, whole, items, offsets), present)
    if listed is not None and items is not None and items.changed:
        struct = pa.StructArray.from_arrays([_array(column) for column in items.columns.values()], names=list(items.columns))
        nothing = pa.array(~_flags(listed.is_valid()))
        whole.columns[_LISTING] = pa.ListArray.from_arrays(pa.array(offsets, pa.int32()), struct, mask=nothing)
    if not whole.changed and (items is None or not items.changed):
        return batch
    return pa.RecordBatch.from_arrays([_array(column) for column in whole.columns.values()], names=list(whole.columns))


def _apply(rule: Rule, whole: _Facts, items: _Facts | None, offsets: NDArray[np.int64]) -> bool:
    target = items if FIELDS[rule.field].listing else whole
    if target is None:
        return False
    held = []
    for field, test in rule.when:
        side = items if items is not None and FIELDS[field].listing else whole
        flags = side.test(field, test)
        held.append(
            flags if side is target else np.repeat(flags, np.diff(offsets)) if side is whole else _rows_with_some_item(flags, offsets)
        )
    return target.add(rule.field, rule.value, reduce(np.logical_and, held))


def derived_schema(schema: Any) -> Any:
    """Return the schema of a batch after derived facts have been added."""
    return with_derived(pa.RecordBatch.from_pylist([], schema)).schema


def _numbers(array: Any) -> NDArray[np.int64]:
    found: NDArray[np.int64] = array.fill_null(0).to_numpy(zero_copy_only=False)
    return found


def _rows_with_some_item(held: Flags, offsets: NDArray[np.int64]) -> Flags:
    """Return a mask of the rows in which the condition holds for at least one item."""
    sums = np.concatenate([[0], np.cumsum(held)])
    found: Flags = sums[offsets[1:]] > sums[offsets[:-1]]
    return found


def _array(column: Any) -> Any:
    return column.combine_chunks() if isinstance(column, pa.ChunkedArray) else column
