"""Encode a column of facts as small numbers, which index the lookup tables of `lookup.py`.

Values that no rule tells apart form a *class* (`policy/engine/value_classes.py`), and a cell's *code* is the number of its class. If the
only test of a field is "service pack at least 2", the column 0, 1, 2, 9, NULL becomes 1, 1, 2, 2, 0. A code has 8 bits, or 16 for more than
256 classes. NULL means unknown, unless the column `FIELD|absent` says that there is known to be no value.

The data under a NULL in an Arrow array is arbitrary, so every code is masked by validity.
"""

from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
from numpy.typing import NDArray

from supportable.errors import EngineError
from supportable.facts.fact import Value
from supportable.facts.fields import FIELDS
from supportable.policy.engine.value_classes import UNKNOWN_CLASS, ValueClasses

Codes = NDArray[Any]
_MEMO_MAX = 1 << 17
"""The most texts whose codes a `ClassCoder` caches before it starts afresh."""
_TABLE_MAX = 1 << 16
"""The widest range of integers that gets a table. Beyond it, each value is searched among the bounds."""
_TYPE_IN_WORDS = {"integer": "whole numbers", "boolean": "true or false"}


def smallest_type(size: int) -> type[Any]:
    """Return the smallest unsigned type that counts from 0 to `size - 1`."""
    if size <= 1 << 8:
        return np.uint8
    return np.uint16 if size <= 1 << 16 else np.uint32


def unpack_bitmap(buffer: Any, offset: int, length: int) -> NDArray[np.uint8]:
    """Unpack an Arrow bitmap into one 0 or 1 per row."""
    octets = np.frombuffer(buffer, np.uint8)[offset // 8 : (offset + length + 7) // 8]
    return np.unpackbits(octets, bitorder="little")[offset % 8 : offset % 8 + length]


def mask_valid(array: Any) -> NDArray[np.uint8] | None:
    """Return 1 where the array has a value and 0 where it is NULL, `None` where it has values only."""
    if array.null_count == 0:
        return None
    buffer = array.buffers()[0]
    return np.zeros(len(array), np.uint8) if buffer is None else unpack_bitmap(buffer, array.offset, len(array))


def mask_true(array: Any, name: str) -> NDArray[np.uint8] | None:
    """Return 1 where a Boolean column is true, or `None` if the column is missing or never true."""
    if array is None or pa.types.is_null(array.type):
        return None
    if not pa.types.is_boolean(array.type):
        raise _wrong_type(name, array.type, "boolean")
    flags = unpack_bitmap(array.buffers()[1], array.offset, len(array)) if len(array) else np.zeros(0, np.uint8)
    valid = mask_valid(array)
    flags = flags if valid is None else flags & valid
    return flags if flags.any() else None


def _raw_values(array: Any, kind: Any) -> NDArray[Any]:
    """Return the numbers of an Arrow array without copying them, including the arbitrary ones under NULLs."""
    return np.frombuffer(array.buffers()[1], kind)[array.offset : array.offset + len(array)]


def _wrong_type(name: str, actual_type: Any, kind: str) -> EngineError:
    message = f"column `{name}` holds `{actual_type}`, not {_TYPE_IN_WORDS.get(kind, 'text')}"
    return EngineError(message, hint="convert it to the type of the field")


class ClassCoder:
    """Encodes the values of one field, caching the texts that it has seen.

    `table` is a shortcut. For integers, it has the code of each value from `table_start` on, if the bounds that rules test are close enough
    together. For names and texts, it has the code of each of `texts`. Versions and dates have none.

    For "at least 2", the table is [1, 1, 2], for the values 0, 1 and 2. A value outside it gets the code at the nearer end, so 9 gets 2.
    For "at least 100,000", it is [1, 2] and starts at 99,999.
    """

    def __init__(self, classes: ValueClasses) -> None:
        self.classes = classes
        self.kind = FIELDS[classes.field].kind
        self.type = smallest_type(classes.size)
        self.memo: dict[Value, int] = dict(classes.named)
        self.table_start = 0
        self.table: Codes | None = None
        if self.kind == "integer":
            # The first integer after each range of a class: "below 2" gives 2, and "2 or below" gives 3.
            self.bounds = [bound + includes_bound for bound, includes_bound, _ in classes.below]
            low, high = (self.bounds[0] - 1, self.bounds[-1]) if self.bounds else (0, 0)
            if high - low < _TABLE_MAX and abs(low) < 1 << 62:
                # A table that starts at zero is indexed by the values as they are, which saves a subtraction.
                self.table_start = 0 if low >= 0 and high < _TABLE_MAX else low
                self.table = self._search_bounds(np.arange(self.table_start, high + 1))
        elif self.kind not in ("boolean", "version", "date"):
            texts = list(classes.named)
            self.texts = pa.array(texts, pa.string())
            self.table = np.array([classes.named[text] for text in texts] or [classes.other], self.type)

    def codes(self, array: Any, absent: Any = None) -> Codes:
        """Return the codes of a column; `absent` is its column of Booleans, if there is one."""
        is_absent = mask_true(absent, f"{self.classes.field}|absent")
        if pa.types.is_dictionary(array.type) and array.dictionary.null_count:
            # Arrow does not count a NULL among a dictionary's values as a NULL of the column.
            array = array.dictionary_decode()
        valid = mask_valid(array)
        codes = np.zeros(len(array), self.type) if pa.types.is_null(array.type) else self._encode_values(array)
        if valid is not None:
            # Multiplying in place by 0 or 1 gives each NULL the code 0, which is `UNKNOWN_CLASS`.
            np.multiply(codes, valid, codes)
            if is_absent is not None:
                codes[is_absent > valid] = self.classes.absent  # Flagged as absent, and NULL.
        return codes

    def _encode_values(self, array: Any) -> Codes:
        """Return a code for each cell. That of a NULL is arbitrary."""
        if self.kind == "integer":
            return self._encode_integers(array)
        if self.kind == "boolean":
            if not pa.types.is_boolean(array.type):
                raise _wrong_type(self.classes.field, array.type, self.kind)
            no, yes = self.classes.other, self.classes.named[True]
            is_true = unpack_bitmap(array.buffers()[1], array.offset, len(array)).view(np.bool_)
            codes: Codes = np.where(is_true, self.type(yes), self.type(no))
            return codes
        return self._encode_texts(array)

    def _encode_integers(self, array: Any) -> Codes:
        if not pa.types.is_integer(array.type):
            raise _wrong_type(self.classes.field, array.type, self.kind)
        if pa.types.is_uint64(array.type):
            # Without the cap, a value of 2 ** 63 or more would turn negative.
            values = np.minimum(_raw_values(array, np.uint64), np.uint64(2**63 - 1)).astype(np.int64)
        else:
            values = _raw_values(array, np.dtype(str(array.type))).astype(np.int64, copy=False)
        if self.table is not None:
            if self.table_start:
                values = np.clip(values, self.table_start, self.table_start + len(self.table) - 1) - self.table_start
            codes: Codes = self.table.take(values, mode="clip")
            return codes
        return self._search_bounds(values)

    def _search_bounds(self, values: NDArray[np.int64]) -> Codes:
        """Return the code of each integer by binary search. Those beyond the last bound are in the class `other`."""
        below = [number for _, _, number in self.classes.below]
        return np.array([*below, self.classes.other], self.type).take(np.searchsorted(np.array(self.bounds, np.int64), values, "right"))

    def _encode_texts(self, array: Any) -> Codes:
        """Look plain texts up in `table` if there is one. Otherwise classify each distinct value once."""
        if not pa.types.is_dictionary(array.type):
            if not (pa.types.is_string(array.type) or pa.types.is_large_string(array.type) or pa.types.is_string_view(array.type)):
                raise _wrong_type(self.classes.field, array.type, self.kind)
            if self.table is not None:
                return self._look_up_texts(array)
            array = array.dictionary_encode()
        table = np.array([self._code_of(value) for value in array.dictionary.to_pylist()] or [UNKNOWN_CLASS], self.type)
        indices = array.indices
        return table.take(_raw_values(indices, np.dtype(str(indices.type))).astype(np.intp), mode="clip")

    def _look_up_texts(self, array: Any) -> Codes:
        """Return the code of each cell that is among `texts`, and `other` for the rest."""
        assert self.table is not None
        if not len(self.texts):
            return np.full(len(array), self.classes.other, self.type)
        text_indices = pc.index_in(array, value_set=self.texts.cast(array.type))
        codes: Codes = self.table.take(_raw_values(text_indices, np.int32), mode="clip")
        is_named = mask_valid(text_indices)
        return codes if is_named is None else np.where(is_named.view(np.bool_), codes, self.type(self.classes.other))

    def _code_of(self, value: Value) -> int:
        if not isinstance(value, str):
            raise _wrong_type(self.classes.field, type(value).__name__, self.kind)
        code = self.memo.get(value)
        if code is None:
            if len(self.memo) >= _MEMO_MAX:
                self.memo = dict(self.classes.named)
            code = self.memo[value] = self.classes.of(value)
        return code


class ValueNumberer:
    """Numbers the values of one field for the condition `same`, which asks whether all items, such as nodes, have the same value.

    Equal values get equal numbers; 0 is unknown and 1 is absent. Versions are compared by their order key, so all texts without a version
    are equal. The numbers are valid within one array only.

    >>> ValueNumberer("nodes.os.release").numbers(pa.array(["rhel-9", None, "rhel-8", "rhel-9"])).tolist()
    [2, 0, 3, 2]
    """

    def __init__(self, field: str) -> None:
        self.field = field
        self.kind = FIELDS[field].kind

    def numbers(self, array: Any, absent: Any = None) -> NDArray[np.uint32]:
        """Return one number a row."""
        if pa.types.is_null(array.type):
            numbers = np.zeros(len(array), np.uint32)
        else:
            encoded = array if pa.types.is_dictionary(array.type) else array.dictionary_encode()
            table = self._number_values(encoded.dictionary.to_pylist())
            indices = encoded.indices
            numbers = table.take(_raw_values(indices, np.dtype(str(indices.type))).astype(np.intp), mode="clip")
            valid = mask_valid(indices)
            numbers = numbers if valid is None else numbers * valid
        flags = mask_true(absent, f"{self.field}|absent")
        if flags is not None:
            numbers[(numbers == 0) & flags.view(np.bool_)] = 1
        return numbers

    def _number_values(self, values: list[Any]) -> NDArray[np.uint32]:
        """Return the number of each value of an Arrow dictionary. The result is never empty, so that `take` works on it."""
        keys = values
        if self.kind == "version":
            order_key = FIELDS[self.field].order_key
            keys = [None if value is None else order_key(value) for value in values]
        number_by_key: dict[object, int] = {}
        pairs = zip(values, keys, strict=True)
        numbers = [0 if value is None else number_by_key.setdefault(key, len(number_by_key) + 2) for value, key in pairs]
        return np.array(numbers or [0], np.uint32)
