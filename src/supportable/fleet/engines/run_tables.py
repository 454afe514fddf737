"""Run the lookup tables of `lookup.py` over an Arrow batch of a fleet, giving the truth of every formula (condition) for each row.

A `LookupLayer` has steps, each of which computes an array of small codes, and tables that the codes index. The result has 64-bit *words*
for each row: first those with a "not false" bit for each formula, then those with a "true" bit. An unknown formula has only the first.

A condition on a *listing*, such as "every node is virtual", is evaluated in a layer of its own, with a row for each *item* (node). The
items' words are then combined for each deployment. NULL, empty, partial and complete lists are four different cases: if one node is listed
and it is virtual, the condition is true only if the list is known to be complete.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from supportable.errors import EngineError
from supportable.facts.fields import FIELDS
from supportable.fleet.engines import lookup_steps
from supportable.fleet.engines.codes import ClassCoder, Codes, ValueNumberer, mask_true, mask_valid
from supportable.fleet.rows.normal_form import absent_column, complete_column

BLOCK_ROWS = 16_384
Words = NDArray[np.uint64]


class ItemLayer(NamedTuple):
    """The tables for the items of one listing; `if_empty` holds the words of a listing that is complete and empty."""

    layer: lookup_steps.LookupLayer
    if_empty: Words


class ListingItems(NamedTuple):
    """The items of one listing in a batch: their columns, how many each row has, and which lists are complete (1) or not (0).

    The items of all rows lie end to end in `columns`. NumPy's `reduceat` can combine each row's items, but not those of an empty row:

    >>> items = ListingItems({}, counts=np.array([2, 0, 3]), complete=np.ones(3, np.uint8))
    >>> items.filled.tolist(), items.starts.tolist()
    ([0, 2], [0, 2])
    """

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


class BatchRun:
    """The evaluation of one batch. Call `words` once: it fills `codes` step by step, and later steps read the earlier codes.

    `codes` has an array for each input of the deployment's layer, and `below` the layer for the items of each listing.
    """

    def __init__(self, columns: Mapping[str, Any], rows: int, coders: Mapping[str, ClassCoder], below: Mapping[str, ItemLayer]) -> None:
        self.columns = columns
        self.rows = rows
        self.coders = coders
        self.below = below
        self.codes: list[Codes] = []
        self._items: dict[str, ListingItems] = {}
        self._bits_by_listing: dict[str, tuple[NDArray[np.uint8], NDArray[np.uint8]]] = {}

    def words(self, layer: lookup_steps.LookupLayer) -> Words:
        """Return the words of the layer of whole deployments."""
        for step in layer.steps:
            match step:
                case lookup_steps.FieldCodes(field):
                    step_codes = self._encode_field(field, self.columns, self.rows)
                case lookup_steps.SizeCodes(listing, bounds):
                    items = self.items(listing)
                    bounds_reached = np.searchsorted(np.array(bounds), items.counts, "right").astype(np.uint8)
                    step_codes = bounds_reached * np.uint8(2) + items.complete
                case lookup_steps.OddCodes(listing):
                    items = self.items(listing)
                    # 2 (true) if odd, 0 (false) if even, and 1 (unknown) if the list is incomplete.
                    step_codes = np.where(items.complete, items.counts % 2 * 2, 1).astype(np.uint8)
                case lookup_steps.SameCodes(field):
                    step_codes = self._truth_of_same(field)
                case lookup_steps.ItemTestCodes(listing, slot):
                    step_codes = self._truth_of_slot(listing, slot)
                case _:
                    step_codes = _run_step(step, self.codes, self.rows)
            self.codes.append(step_codes)
        return _look_up_words(layer, self.codes, self.rows)

    def _encode_field(self, field: str, columns: Mapping[str, Any], rows: int) -> Codes:
        coder = self.coders[field]
        array = columns.get(field)
        return coder.codes(pa.nulls(rows) if array is None else array, columns.get(absent_column(field)))

    def items(self, listing: str) -> ListingItems:
        if listing not in self._items:
            self._items[listing] = unpack_items(self.columns, self.rows, listing)
        return self._items[listing]

    def _truth_of_slot(self, listing: str, slot: int) -> Codes:
        """Return the truth (0 false, 1 unknown, 2 true) of one "every" condition on a listing for each row."""
        if listing not in self._bits_by_listing:
            words = self._combine_items(listing)
            # Transpose to one row per byte: first the "not false" bits, then the "true" bits.
            octets = np.ascontiguousarray(words.view(np.uint8).reshape(self.rows, words.shape[1] * 8).T)
            self._bits_by_listing[listing] = octets[: len(octets) // 2], octets[len(octets) // 2 :]
        not_false, true = self._bits_by_listing[listing]
        byte, bit = divmod(slot, 8)
        codes: Codes = ((not_false[byte] >> bit) & 1) + ((true[byte] >> bit) & 1)
        return codes

    def _combine_items(self, listing: str) -> Words:
        """Return each row's words: the conjunction over its items, adjusted for incomplete and empty lists.

        For "every node is virtual":

            nodes                complete list    incomplete list
            virtual, virtual     true             unknown
            virtual, physical    false            false
            none                 `if_empty`       unknown
        """
        layer, if_empty = self.below[listing]
        items = self.items(listing)
        item_count = int(items.counts.sum())
        item_codes: list[Codes] = []
        for step in layer.steps:
            match step:
                case lookup_steps.FieldCodes(field):
                    item_codes.append(self._encode_field(field, items.columns, item_count))
                case lookup_steps.DeploymentCodes(above):
                    # A condition on nodes may also read a field of the deployment. Each node gets its deployment's code.
                    item_codes.append(np.repeat(self.codes[above], items.counts))
                case _:
                    item_codes.append(_run_step(step, item_codes, item_count))
        item_words = _look_up_words(layer, item_codes, item_count)
        row_words = np.empty((self.rows, 2 * layer.words), np.uint64)
        row_words[:] = if_empty
        if item_count:
            starts = items.starts
            for word in range(2 * layer.words):
                row_words[items.filled, word] = np.bitwise_and.reduceat(np.ascontiguousarray(item_words[:, word]), starts)
        is_incomplete = items.complete == 0
        # An unlisted item could be anything, so nothing is true, and for an empty list nothing is false either.
        row_words[is_incomplete, layer.words :] = 0
        row_words[is_incomplete & (items.counts == 0), : layer.words] = ~np.uint64(0)
        return row_words

    def _truth_of_same(self, field: str) -> Codes:
        """Return the truth (0 false, 1 unknown, 2 true) of "all items have the same value in this field" for each row.

        Two known values that differ make it false. Otherwise it is true if the list is complete and no value is unknown. A complete list
        of a single node is true even if that node's value is unknown.
        """
        items = self.items(FIELDS[field].listing or "")
        array = items.columns.get(field)
        total = int(items.counts.sum())
        numbers = ValueNumberer(field).numbers(pa.nulls(total) if array is None else array, items.columns.get(absent_column(field)))
        differ, has_unknown = np.zeros(self.rows, np.bool_), np.zeros(self.rows, np.bool_)
        if total:
            filled, starts = items.filled, items.starts
            # Unknown is 0, so a row's greatest number is a known value if it has any. The others are compared with that one.
            greatest = np.maximum.reduceat(numbers, starts)
            is_unknown = numbers == 0
            is_not_greatest = np.repeat(greatest, items.counts[filled]) != numbers
            # Two bits per item (1: it differs, 2: it is unknown), combined over each row's items in one pass.
            item_bits = (is_not_greatest & ~is_unknown).view(np.uint8) | (is_unknown.view(np.uint8) << 1)
            row_bits = np.bitwise_or.reduceat(item_bits, starts)
            differ[filled], has_unknown[filled] = (row_bits & 1) == 1, row_bits >= 2
        complete = items.complete == 1
        true = complete & (~has_unknown | (items.counts < 2))
        return np.where(differ, np.uint8(0), np.where(true, np.uint8(2), np.uint8(1)))


def unpack_items(columns: Mapping[str, Any], rows: int, listing: str) -> ListingItems:
    """Return the items of a listing of a batch of `rows` rows."""
    flags = mask_true(columns.get(complete_column(listing)), complete_column(listing))
    complete = np.zeros(rows, np.uint8) if flags is None else flags
    array = columns.get(listing)
    if array is None or pa.types.is_null(array.type):
        return ListingItems({}, np.zeros(rows, np.int64), complete)
    is_list = pa.types.is_list(array.type) or pa.types.is_large_list(array.type)
    if not is_list or not (pa.types.is_struct(array.type.value_type) or pa.types.is_null(array.type.value_type)):
        hint = f"make it a list of structs, one for each of the {listing}"
        raise EngineError(f"column `{listing}` holds `{array.type}`, not lists of items", hint=hint)
    offsets = array.offsets.to_numpy()
    counts = np.diff(offsets).astype(np.int64)
    valid = mask_valid(array)
    counts = counts if valid is None else counts * valid  # A NULL list may span items, which `flatten` leaves out.
    structs = array.flatten()
    if not pa.types.is_struct(structs.type):
        return ListingItems({}, counts, complete)
    names = [structs.type.field(at).name for at in range(structs.type.num_fields)]
    return ListingItems(dict(zip(names, structs.flatten(), strict=True)), counts, complete)


def _run_step(step: Any, codes: list[Codes], rows: int) -> Codes:
    """Run a step that reads only the codes of earlier steps."""
    match step:
        case lookup_steps.TableCodes((), _, table):  # A constant: without inputs, the table has one entry.
            return np.repeat(table, rows)
        case lookup_steps.TableCodes(inputs, strides, table):
            taken: Codes = table.take(_table_indices(inputs, strides, codes, slice(None), len(table)), mode="clip")
            return taken
        case lookup_steps.JoinCodes(inputs, least):
            joined = codes[inputs[0]]
            for source in inputs[1:]:
                joined = np.minimum(joined, codes[source]) if least else np.maximum(joined, codes[source])
            return joined
    raise AssertionError(step)


def _table_indices(inputs: tuple[int, ...], strides: tuple[int, ...], codes: list[Codes], rows: slice, size: int) -> NDArray[np.intp]:
    """Return each row's index in a table of `size` entries: the sum of each input's code times its stride."""
    index_type = np.uint16 if size <= 1 << 16 else np.intp
    indices: NDArray[Any] | None = None
    for source, stride in zip(inputs, strides, strict=True):
        term: NDArray[Any] = codes[source][rows].astype(index_type)
        if stride != 1:
            np.multiply(term, index_type(stride), term)
        indices = term if indices is None else np.add(indices, term, indices)
    assert indices is not None
    return indices.astype(np.intp)


def _look_up_words(layer: lookup_steps.LookupLayer, codes: list[Codes], rows: int) -> Words:
    """Return the conjunction of all groups' table entries, in blocks small enough to stay in the CPU cache."""
    row_words = np.empty((rows, 2 * layer.words), np.uint64)
    row_words[:] = layer.constant
    scratch = np.empty((min(rows, BLOCK_ROWS), 2 * layer.words), np.uint64)
    for start in range(0, rows, BLOCK_ROWS):
        block = slice(start, min(start + BLOCK_ROWS, rows))
        block_words, entries = row_words[block], scratch[: block.stop - start]
        for inputs, strides, table in layer.groups:
            np.take(table, _table_indices(inputs, strides, codes, block, len(table)), axis=0, out=entries, mode="clip")
            np.bitwise_and(block_words, entries, block_words)
    return row_words
