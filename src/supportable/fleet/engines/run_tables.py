"""Run the lookup tables of `lookup.py` over an Arrow batch of a fleet, giving the truth of every formula (condition) for each row.

A `Layer` has steps, each of which computes an array of small codes, and tables that the codes index. The result has 64-bit *words* for each
row: first those with a "not false" bit for each formula, then those with a "true" bit. An unknown formula has only the first.

A condition on a *listing*, such as "every node is virtual", is evaluated in a layer of its own, with a row for each *item* (node). The
items' words are then combined for each deployment. NULL, empty, partial and complete lists are four different cases: if one node is listed
and it is virtual, the condition is true only if the list is known to be complete.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from supportable.errors import EngineError
from supportable.facts.fields import FIELDS
from supportable.fleet.engines.codes import Coder, Codes, Identities, flags_of, valid_of
from supportable.fleet.engines.lookup import (
    AboveCodes,
    FieldCodes,
    Group,
    JoinCodes,
    Layer,
    OddCodes,
    SameCodes,
    SizeCodes,
    SlotCodes,
    TableCodes,
)
from supportable.fleet.rows import absent_column, complete_column

BLOCK_ROWS = 16_384
Words = NDArray[np.uint64]


class ItemLayer(NamedTuple):
    """The tables for the items of one listing; `if_empty` holds the words of a listing that is complete and empty."""

    layer: Layer
    if_empty: Words


class Items(NamedTuple):
    """The items of one listing in a batch: their columns, how many each row has, where they start, and which lists are complete."""

    columns: Mapping[str, Any]
    counts: NDArray[np.int64]
    complete: NDArray[np.uint8]

    @property
    def filled(self) -> NDArray[np.intp]:
        """The rows that have items."""
        return np.flatnonzero(self.counts)

    @property
    def starts(self) -> NDArray[np.int64]:
        """Where the items of each row that has some start."""
        return (np.cumsum(self.counts) - self.counts)[self.filled]


class Run:
    """The evaluation of one batch. Call `words` once: it fills `codes` step by step, and later steps read the earlier codes."""

    def __init__(self, columns: Mapping[str, Any], rows: int, coders: Mapping[str, Coder], below: Mapping[str, ItemLayer]) -> None:
        self.columns = columns
        self.rows = rows
        self.coders = coders
        self.below = below
        self.codes: list[Codes] = []
        self._items: dict[str, Items] = {}
        self._bits_by_listing: dict[str, tuple[NDArray[np.uint8], NDArray[np.uint8]]] = {}

    def words(self, layer: Layer) -> Words:
        """Return the words of the layer of whole deployments."""
        for step in layer.steps:
            match step:
                case FieldCodes(field):
                    step_codes = self._field(field, self.columns, self.rows)
                case SizeCodes(listing, bounds):
                    items = self.items(listing)
                    place = np.searchsorted(np.array(bounds), items.counts, "right").astype(np.uint8)
                    step_codes = place * np.uint8(2) + items.complete
                case OddCodes(listing):
                    items = self.items(listing)
                    # 2 (true) if odd, 0 (false) if even, and 1 (unknown) if the list is incomplete.
                    step_codes = np.where(items.complete, items.counts % 2 * 2, 1).astype(np.uint8)
                case SameCodes(field):
                    step_codes = self._same(field)
                case SlotCodes(listing, slot):
                    step_codes = self._slot(listing, slot)
                case _:
                    step_codes = _run_step(step, self.codes, self.rows)
            self.codes.append(step_codes)
        return _look_up_words(layer, self.codes, self.rows)

    def _field(self, field: str, columns: Mapping[str, Any], rows: int) -> Codes:
        coder = self.coders[field]
        array = columns.get(field)
        return coder.codes(pa.nulls(rows) if array is None else array, columns.get(absent_column(field)))

    def items(self, listing: str) -> Items:
        """Return the items of a listing."""
        if listing not in self._items:
            self._items[listing] = items_of(self.columns, self.rows, listing)
        return self._items[listing]

    def _slot(self, listing: str, slot: int) -> Codes:
        """Return the truth (0 false, 1 unknown, 2 true) of one "every" condition on a listing for each row."""
        if listing not in self._bits_by_listing:
            words = self._item_words(listing)
            # Transpose to one row per byte: first the "not false" bits, then the "true" bits.
            octets = np.ascontiguousarray(words.view(np.uint8).reshape(self.rows, words.shape[1] * 8).T)
            self._bits_by_listing[listing] = octets[: len(octets) // 2], octets[len(octets) // 2 :]
        not_false, true = self._bits_by_listing[listing]
        byte, bit = divmod(slot, 8)
        codes: Codes = ((not_false[byte] >> bit) & 1) + ((true[byte] >> bit) & 1)
        return codes

    def _item_words(self, listing: str) -> Words:
        """Return each row's words: the conjunction over its items, adjusted for incomplete and empty lists."""
        layer, if_empty = self.below[listing]
        items = self.items(listing)
        count = int(items.counts.sum())
        codes: list[Codes] = []
        for step in layer.steps:
            match step:
                case FieldCodes(field):
                    codes.append(self._field(field, items.columns, count))
                case AboveCodes(above):
                    codes.append(np.repeat(self.codes[above], items.counts))
                case _:
                    codes.append(_run_step(step, codes, count))
        item_words = _look_up_words(layer, codes, count)
        row_words = np.empty((self.rows, 2 * layer.words), np.uint64)
        row_words[:] = if_empty
        if count:
            starts = items.starts
            for word in range(2 * layer.words):
                row_words[items.filled, word] = np.bitwise_and.reduceat(np.ascontiguousarray(item_words[:, word]), starts)
        partial = items.complete == 0
        # An unlisted item could be anything, so nothing is true, and for an empty list nothing is false either.
        row_words[partial, layer.words :] = 0
        row_words[partial & (items.counts == 0), : layer.words] = ~np.uint64(0)
        return row_words

    def _same(self, field: str) -> Codes:
        """Return the truth (0 false, 1 unknown, 2 true) of "all items have the same value in this field" for each row."""
        items = self.items(FIELDS[field].listing or "")
        array = items.columns.get(field)
        total = int(items.counts.sum())
        numbers = Identities(field).numbers(pa.nulls(total) if array is None else array, items.columns.get(absent_column(field)))
        differ, unknown = np.zeros(self.rows, np.bool_), np.zeros(self.rows, np.bool_)
        if total:
            filled, starts = items.filled, items.starts
            greatest = np.maximum.reduceat(numbers, starts)
            is_unknown = numbers == 0
            is_not_greatest = np.repeat(greatest, items.counts[filled]) != numbers
            # Two bits per item (1: it differs, 2: it is unknown), combined over each row's items in one pass.
            marks = (is_not_greatest & ~is_unknown).view(np.uint8) | (is_unknown.view(np.uint8) << 1)
            joined = np.bitwise_or.reduceat(marks, starts)
            differ[filled], unknown[filled] = (joined & 1) == 1, joined >= 2
        complete = items.complete == 1
        true = complete & (~unknown | (items.counts < 2))
        return np.where(differ, np.uint8(0), np.where(true, np.uint8(2), np.uint8(1)))


def items_of(columns: Mapping[str, Any], rows: int, listing: str) -> Items:
    """Return the items of a listing of a batch of `rows` rows."""
    flags = flags_of(columns.get(complete_column(listing)), complete_column(listing))
    complete = np.zeros(rows, np.uint8) if flags is None else flags
    array = columns.get(listing)
    if array is None or pa.types.is_null(array.type):
        return Items({}, np.zeros(rows, np.int64), complete)
    is_list = pa.types.is_list(array.type) or pa.types.is_large_list(array.type)
    if not is_list or not (pa.types.is_struct(array.type.value_type) or pa.types.is_null(array.type.value_type)):
        raise EngineError(
            f"column `{listing}` holds `{array.type}`, not lists of items",
            hint=f"make it a list of structs, one for each of the {listing}",
        )
    offsets = array.offsets.to_numpy()
    counts = np.diff(offsets).astype(np.int64)
    valid = valid_of(array)
    counts = counts if valid is None else counts * valid
    structs = array.flatten()
    if not pa.types.is_struct(structs.type):
        return Items({}, counts, complete)
    names = [structs.type.field(at).name for at in range(structs.type.num_fields)]
    return Items(dict(zip(names, structs.flatten(), strict=True)), counts, complete)


def _run_step(step: Any, codes: list[Codes], rows: int) -> Codes:
    """Run a step that reads only the codes of earlier steps."""
    match step:
        case TableCodes((), _, table):
            return np.repeat(table, rows)
        case TableCodes(inputs, strides, table):
            return table.take(_table_indices(inputs, strides, codes, slice(None), len(table)), mode="clip")
        case JoinCodes(inputs, least):
            joined = codes[inputs[0]]
            for source in inputs[1:]:
                joined = np.minimum(joined, codes[source]) if least else np.maximum(joined, codes[source])
            return joined
    raise AssertionError(step)


def _table_indices(inputs: tuple[int, ...], strides: tuple[int, ...], codes: list[Codes], rows: slice, size: int) -> NDArray[np.intp]:
    """Return each row's index in a table of `size` entries: the sum of each input's code times its stride."""
    kind = np.uint16 if size <= 1 << 16 else np.intp
    indices: NDArray[Any] | None = None
    for source, stride in zip(inputs, strides, strict=True):
        term = codes[source][rows].astype(kind)
        if stride != 1:
            np.multiply(term, kind(stride), term)
        indices = term if indices is None else np.add(indices, term, indices)
    assert indices is not None
    return indices.astype(np.intp)


def _look_up_words(layer: Layer, codes: list[Codes], rows: int) -> Words:
    """Return the conjunction of all groups' table entries, in blocks small enough to stay in the CPU cache."""
    row_words = np.empty((rows, 2 * layer.words), np.uint64)
    row_words[:] = layer.constant
    scratch = np.empty((min(rows, BLOCK_ROWS), 2 * layer.words), np.uint64)
    for start in range(0, rows, BLOCK_ROWS):
        block = slice(start, min(start + BLOCK_ROWS, rows))
        _and_groups(layer.groups, codes, block, row_words[block], scratch[: block.stop - start])
    return row_words


def _and_groups(groups: tuple[Group, ...], codes: list[Codes], block: slice, result: Words, scratch: Words) -> None:
    """Apply the bitwise "and" of each group's entries for a block of rows to `result`, in place."""
    for inputs, strides, table in groups:
        np.take(table, _table_indices(inputs, strides, codes, block, len(table)), axis=0, out=scratch, mode="clip")
        np.bitwise_and(result, scratch, result)
