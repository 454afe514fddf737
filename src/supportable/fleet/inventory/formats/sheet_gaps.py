"""Moves the stray cells of an XLSX workbook closer to its table, so that reading it does not exhaust the memory.

The reader, python-calamine, allocates the whole rectangle around a sheet's values: 512 GB if one of them is in the last cell, XFD1048576.
So the addresses in the sheet's XML are rewritten, without the long runs of empty rows and columns.
"""

import io
import re
import zipfile
import zlib
from bisect import bisect_right
from collections.abc import Iterable
from contextlib import suppress
from typing import IO

EMPTY_ROWS_AT_MOST = 1000
"""A longer gap is left out."""
_EMPTY_COLUMNS_AT_MOST = 100
_SMALL_SHEET_CELLS = 1_000_000
_HEAD_BYTES = 4096
_ADDRESS = re.compile(rb"([A-Z]{1,3})(\d{1,7})")
_LAST_CELL = re.compile(rb'dimension ref="\w+:%b"' % _ADDRESS.pattern)
"""The size that a sheet declares: `dimension ref="A1:D20"`."""
_FILLED_CELL = re.compile(rb'<(?:\w+:)?c [^<>]*?\br="%b"[^<>]*(?<!/)>' % _ADDRESS.pattern)
"""Matches `<c r="B7">`, but not the empty `<c r="B7"/>`."""
_REFERENCE = re.compile(rb'<(?:\w+:)?(?:c|mergeCell|dimension) [^<>]*?\b(?:r|ref)="[\w:]+"')


class _Axis:
    """Renumbers rows or columns, so that each long gap between the used ones disappears.

    >>> axis = _Axis([1, 3, 5000], longest_gap=10)
    >>> axis.move(3), axis.move(5000)
    (3, 4)
    """

    def __init__(self, used: Iterable[int], longest_gap: int) -> None:
        self._used = [0, *sorted(set(used))]
        self._moved = [0]
        for index, number in enumerate(self._used[1:]):
            gap = number - self._used[index] - 1
            self._moved.append(self._moved[-1] + 1 + (gap if gap <= longest_gap else 0))

    def move(self, number: int) -> int:
        index = bisect_right(self._used, number) - 1
        return self._moved[index] + number - self._used[index]


def close_gaps(file: IO[bytes]) -> IO[bytes]:
    """Return a workbook, or a copy in memory without long gaps if one of its XLSX sheets is large and nearly empty."""
    # python-calamine reads the other formats, and explains a damaged file.
    with suppress(zipfile.BadZipFile, zlib.error, EOFError, RuntimeError), zipfile.ZipFile(file) as book:
        sparse = [part for part in book.infolist() if _is_sparse_sheet(book, part)]
        if sparse:
            file = _copy_without_gaps(book, sparse)
    file.seek(0)
    return file


def _is_sparse_sheet(book: zipfile.ZipFile, part: zipfile.ZipInfo) -> bool:
    """Whether a sheet declares more cells than its XML has bytes."""
    if "worksheets/" not in part.filename:
        return False
    with book.open(part) as sheet:
        last = _LAST_CELL.search(sheet.read(_HEAD_BYTES))
    return last is not None and _number_column(last[1]) * int(last[2]) > max(part.file_size, _SMALL_SHEET_CELLS)


def _copy_without_gaps(book: zipfile.ZipFile, sheets: list[zipfile.ZipInfo]) -> IO[bytes]:
    copy = io.BytesIO()
    with zipfile.ZipFile(copy, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as written:
        for part in book.infolist():
            content = book.read(part)
            written.writestr(part.filename, _move_cells(content) if part in sheets else content)
    return copy


def _move_cells(sheet: bytes) -> bytes:
    from openpyxl.utils import get_column_letter

    filled = _FILLED_CELL.findall(sheet)
    columns = _Axis((_number_column(letters) for letters, _ in filled), _EMPTY_COLUMNS_AT_MOST)
    rows = _Axis((int(row) for _, row in filled), EMPTY_ROWS_AT_MOST)

    def move_address(address: re.Match[bytes]) -> bytes:
        return b"%b%d" % (get_column_letter(columns.move(_number_column(address[1]))).encode(), rows.move(int(address[2])))

    return _REFERENCE.sub(lambda tag: _ADDRESS.sub(move_address, tag[0]), sheet)


def _number_column(letters: bytes) -> int:
    number = 0
    for letter in letters:
        number = number * 26 + letter - ord("A") + 1
    return number
