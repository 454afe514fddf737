"""Splits a text table, such as a CSV export, into records with line numbers, regardless of encoding, line endings and quoting.

A record is one row of the table. The lines `db1,"first` and `second"` are one record, `db1,"first second"`. An unclosed quote would swallow
the rest of the file, so a multi-line record is accepted only if it has as many columns as the header.

Bytes that are not UTF-8 are read as Windows-1252, which Excel and ServiceNow use in Western locales.
"""

from __future__ import annotations

import csv
import gzip
import io
import re
from collections import deque
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import IO, NamedTuple, cast

DELIMITERS = ",;\t|"
WINDOWS = "windows-1252"
LINES_IN_A_CELL = 1000
_QUOTE = b'"'
_OPENING_QUOTE = re.compile(r'(^|[,;\t|])\s*"')
_ESCAPED = re.compile("[\udc80-\udcff]")
"""Bytes that could not be decoded, as `surrogateescape` keeps them."""


class Record(NamedTuple):
    """One record on one line; line breaks inside cells become spaces. `wrong` explains why a line is not a valid record."""

    line: int
    text: str
    lines: int = 1
    wrong: str | None = None


class Decoding(NamedTuple):
    """A file's encoding. If it is `guessed`, a line may also be Windows-1252."""

    encoding: str
    guessed: bool


def opened(path: Path) -> IO[bytes]:
    """Open a file, decompressing it if its name ends in .gz."""
    return cast("IO[bytes]", gzip.open(path, "rb")) if path.suffix.lower() == ".gz" else path.open("rb")


def decoding_of(head: bytes, stated: str | None) -> Decoding:
    """Choose the encoding: by byte order mark, then as the user `stated`, and otherwise by a guess from the file's `head`.

    >>> decoding_of("id".encode("utf-16"), None), decoding_of(b"id", None), decoding_of(b"id", "cp850")
    (Decoding(encoding='utf-16', guessed=False), Decoding(encoding='utf-8-sig', guessed=True), Decoding(encoding='cp850', guessed=False))
    """
    if head[:2] in (b"\xff\xfe", b"\xfe\xff"):
        return Decoding("utf-16", False)
    if stated is None:
        # In UTF-16, every second byte of ASCII text is zero.
        for encoding, high_bytes in (("utf-16-le", head[1:2000:2]), ("utf-16-be", head[0:2000:2])):
            if 2 * high_bytes.count(0) > len(high_bytes) > 0:
                return Decoding(encoding, False)
        return Decoding("utf-8-sig", True)
    return Decoding("utf-8-sig" if stated == "utf-8" else stated, False)


def flaws_of(path: Path) -> frozenset[str]:
    """Return what may trip a plain CSV reader.

    That is "encoding" for invalid UTF-8, and "lines" for mixed line endings or a line with an odd number of quotes.
    """
    ends_in_crlf, flaws = set(), set()
    with opened(path) as file:
        for line in file:
            if line.count(_QUOTE) & 1 or b"\r" in line[:-2]:
                flaws.add("lines")
            if not line.isascii():
                try:
                    line.decode()
                except UnicodeDecodeError:
                    flaws.add("encoding")
            if line.endswith(b"\n"):
                ends_in_crlf.add(line[-2:] == b"\r\n")
    if len(ends_in_crlf) > 1:
        flaws.add("lines")
    return frozenset(flaws)


def records(path: Path, how: Decoding, delimiter: str | None, columns: int | None) -> Iterator[Record]:
    """Yield the records that are not empty; `columns` is how many cells one has, where that is known.

    A line with an odd number of quotes is read in the first of these ways that fits:

    1. It has the right number of cells as it is, so the quote is literal: `db1,19" rack`.
    2. The next line with an odd number of quotes closes the cell, and together they have the right number of cells.
    3. It is reported as wrong, and reading goes on with the next line.

    Without a `delimiter`, cells are not counted, and only a quote that may start a cell is taken to open one.
    """
    # The lines that were read but not yet yielded, with their numbers. `line_at` reads more as needed.
    ahead: deque[tuple[int, str | None]] = deque()
    lines = enumerate(_read_lines(path, how), 1)

    def line_at(place: int) -> tuple[int, str | None] | None:
        while len(ahead) <= place:
            following = next(lines, None)
            if following is None:
                return None
            ahead.append(following)
        return ahead[place]

    def find_closing_line() -> int:
        """Return the place in `ahead` of the next line with an odd number of quotes, or 0 if there is none."""
        for place in range(1, LINES_IN_A_CELL):
            later = line_at(place)
            if later is not None and (later[1] or "").count('"') & 1:
                return place
        return 0

    while (first := line_at(0)) is not None:
        number, text = first
        if text is None:
            ahead.popleft()
            yield Record(number, "", wrong="characters that are invalid in the file's encoding")
            continue
        further_lines = 0
        has_odd_quotes = text.count('"') & 1
        if has_odd_quotes and delimiter is not None and _count_cells(text, delimiter) == columns:
            text = delimiter.join('"' + cell.replace('"', '""') + '"' for cell in cells_of(text, delimiter))
        elif has_odd_quotes and (delimiter is not None or _OPENING_QUOTE.search(text)):
            further_lines = find_closing_line()
            joined = " ".join(line or "" for _, line in list(ahead)[: further_lines + 1])
            if not further_lines or (delimiter is not None and columns is not None and _count_cells(joined, delimiter) != columns):
                ahead.popleft()
                yield Record(number, text, wrong="a quote that is not closed at the end of the cell")
                continue
            text = joined
        for _ in range(further_lines + 1):
            ahead.popleft()
        if text.strip():
            yield Record(number, text, further_lines + 1)


def cells_of(text: str, delimiter: str) -> list[str]:
    """Return the cells of one record, or an empty list if a cell exceeds the CSV reader's size limit."""
    try:
        return next(csv.reader([text], delimiter=delimiter), [])
    except csv.Error:
        return []


def join_cells(cells: Sequence[str], delimiter: str) -> str:
    """Return cells as one record."""
    line = io.StringIO()
    csv.writer(line, delimiter=delimiter).writerow(cells)
    return line.getvalue().removesuffix("\r\n")


def _count_cells(text: str, delimiter: str) -> int:
    try:
        return len(next(csv.reader([text], delimiter=delimiter, strict=True), []))
    except csv.Error:
        return 0


def _read_lines(path: Path, how: Decoding) -> Iterator[str | None]:
    """Yield the lines without line breaks, or `None` for a line that cannot be decoded."""
    errors = "surrogateescape" if how.guessed else "replace"
    with opened(path) as raw, io.TextIOWrapper(raw, how.encoding, errors, newline=None) as file:
        for line in file:
            text = line.removesuffix("\n")
            if not text.isascii():
                # Decode only the invalid bytes as Windows-1252, because one line can mix both encodings.
                text = _ESCAPED.sub(_decode_as_windows, text)
                if _ESCAPED.search(text) or (not how.guessed and "\ufffd" in text):
                    yield None
                    continue
            yield text


def _decode_as_windows(escaped: re.Match[str]) -> str:
    """Decode an invalid UTF-8 byte as Windows-1252, leaving it unchanged if that has no such character."""
    try:
        return bytes([ord(escaped[0]) - 0xDC00]).decode(WINDOWS)
    except UnicodeDecodeError:
        return escaped[0]
