"""Find the distinct rows of Arrow columns, so that Python handles each only once, however large the fleet is."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from supportable.fleet.inventory.lazy_libraries import numpy

_CODES_MAX = 1 << 62
"""The most codes that are safe in a signed 64-bit integer."""


class RowCodes(NamedTuple):
    """The code of each row, counted from 0, and the index of the first row with each code."""

    codes: Any
    firsts: Any


def distinct_rows(columns: Sequence[Any], rows: int) -> RowCodes:
    """Give equal codes to rows that are equal in all these columns; NULL equals NULL.

    >>> import pyarrow
    >>> codes, firsts = distinct_rows([pyarrow.array(["a", "b", "a"]), pyarrow.array([1, 1, 1])], 3)
    >>> codes.tolist(), firsts.tolist()
    ([0, 1, 0], [0, 1])
    """

    # Each column adds one digit to a row's code, in a base that has room for its distinct values and NULL.
    codes, size = numpy.zeros(rows, numpy.int64), 1
    for column in columns:
        if column.null_count == rows:
            continue
        encoded = column if hasattr(column, "dictionary") else column.dictionary_encode()
        column_codes = encoded.indices.fill_null(-1).to_numpy(zero_copy_only=False).astype(numpy.int64) + 1
        radix = len(encoded.dictionary) + 1
        if size * radix > _CODES_MAX:
            size, codes = _renumber(codes)
        codes, size = codes * radix + column_codes, size * radix
    _, firsts, dense = numpy.unique(codes, return_index=True, return_inverse=True)
    return RowCodes(dense, firsts)


def _renumber(codes: Any) -> tuple[int, Any]:
    """Return how many codes are in use, and the codes renumbered without gaps."""

    different, dense = numpy.unique(codes, return_inverse=True)
    return len(different), dense


def row_at(batches: Sequence[Any], index: int) -> dict[str, Any]:
    """Return the row with an index that counts through all batches."""
    for batch in batches:
        if index < batch.num_rows:
            return dict(batch.slice(index, 1).to_pylist()[0])
        index -= batch.num_rows
    raise IndexError(index)
