"""Find the distinct rows of Arrow columns, so that Python handles each only once, however large the fleet is."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

_ROOM = 1 << 62


class RowCodes(NamedTuple):
    """The code of each row, counted from 0, and the index of the first row with each code."""

    codes: Any
    firsts: Any


def distinct_rows(columns: Sequence[Any], rows: int) -> RowCodes:
    """Give equal codes to rows that are equal in all these columns; NULL equals NULL."""
    import numpy

    codes, size = numpy.zeros(rows, numpy.int64), 1
    for column in columns:
        if column.null_count == rows:
            continue
        encoded = column if hasattr(column, "dictionary") else column.dictionary_encode()
        column_codes = encoded.indices.fill_null(-1).to_numpy(zero_copy_only=False).astype(numpy.int64) + 1
        wide = len(encoded.dictionary) + 1
        if size * wide > _ROOM:
            size, codes = _dense(codes)
        codes, size = codes * wide + column_codes, size * wide
    _, firsts, dense = numpy.unique(codes, return_index=True, return_inverse=True)
    return RowCodes(dense, firsts)


def _dense(codes: Any) -> tuple[int, Any]:
    import numpy

    different, dense = numpy.unique(codes, return_inverse=True)
    return len(different), dense
