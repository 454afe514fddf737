"""Encode a column of facts as small numbers, *codes*, by calling an ordinary function once for each distinct value.

Values that no rule tells apart form a *class* (`policy/engine/value_classes.py`). If the only test of a field is "service pack at least 2",
the classes of the column 0, 1, 2, 9, NULL are 1, 1, 2, 2, 0. NULL means unknown, and always has the code 0, unless the column
`FIELD|absent` says that there is known to be no value. A missing column is like one of NULLs.
"""

from collections.abc import Callable, Hashable, Mapping, Sequence
from typing import Any

import numpy as np
import pyarrow.compute as pc
from numpy.typing import NDArray

from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.fields import FIELDS
from supportable.fleet.rows.normal_form import absent_column

Codes = NDArray[np.uint32]
Columns = Mapping[str, Any]
"""Arrow arrays of one length, by name: those of a batch, or those of the items of a listing."""


def columns_of(batch: Any) -> dict[str, Any]:
    """Return the columns of a batch by name."""
    return dict(zip(batch.schema.names, batch.columns, strict=True))


def read_flags(columns: Columns, name: str, rows: int) -> NDArray[np.bool_]:
    """Return where a Boolean column is true."""
    array = columns.get(name)
    if array is None or array.null_count == rows:
        return np.zeros(rows, np.bool_)
    return np.asarray(array.cast("bool").fill_null(False))


def encode_field(columns: Columns, field: str, rows: int, code_of: Callable[[Value | Absence], int]) -> Codes:
    """Return the code of a field's value in each row."""
    array = columns.get(field)
    if array is None or array.null_count == rows:
        codes = np.zeros(rows, np.uint32)
    else:
        encoded = pc.dictionary_encode(array, null_encoding="encode")
        by_index = [0 if value is None else code_of(value) for value in encoded.dictionary.to_pylist()]
        # A column that came as a dictionary keeps its NULLs. They get the index -1, and so the 0 at the end.
        indices = encoded.indices.cast("int64").fill_null(-1) if encoded.null_count else encoded.indices
        codes = np.array([*by_index, 0], np.uint32).take(indices)
    is_absent = read_flags(columns, absent_column(field), rows)
    if is_absent.any():
        # A value outranks the flag.
        codes[is_absent if array is None else is_absent & np.asarray(array.is_null())] = code_of(ABSENT)
    return codes


def number_values(columns: Columns, field: str, rows: int, key_of: Callable[[Any], Hashable]) -> Codes:
    """Give equal numbers to the values with equal keys; 0 is unknown and 1 is absent. The numbers are valid within one call only."""
    number_by_key: dict[Hashable, int] = {}

    def number_of(value: Value | Absence) -> int:
        return 1 if value is ABSENT else number_by_key.setdefault(key_of(value), len(number_by_key) + 2)

    return encode_field(columns, field, rows, number_of)


def number_for_same(columns: Columns, field: str, rows: int) -> Codes:
    """Number the values of a field for the condition `same`, which asks whether all items, such as nodes, have the same value.

    Versions are compared by their order key, so all texts without a version are equal.

    >>> import pyarrow
    >>> number_for_same({"nodes.os.release": pyarrow.array(["rhel-9", None, "rhel-8", "rhel-9"])}, "nodes.os.release", 4).tolist()
    [2, 0, 3, 2]
    """
    return number_values(columns, field, rows, FIELDS[field].order_key if FIELDS[field].kind == "version" else lambda value: value)


def stack_codes(codes: Sequence[Codes], rows: int) -> Codes:
    """Return a matrix with a column for each array of codes."""
    return np.stack(codes, axis=1) if codes else np.zeros((rows, 0), np.uint32)
