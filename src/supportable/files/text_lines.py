"""Splits a text table, such as a CSV export, into records with line numbers, regardless of encoding, line endings and quoting.

A record is one row of the table. The lines `db1,"first` and `second"` are one record, with `LINE_BREAK` between them. An unclosed quote
would swallow the rest of the file, so a multi-line record is accepted only if it has as many columns as the header.
"""

import csv
import gzip
import io
import re
from collections import deque
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import IO, NamedTuple, cast

from supportable.files.decoding import Encoding, find_encoding

DELIMITERS = ",;\t|"
REPLACEMENT = "\ufffd"
"""Stands for bytes that do not fit the encoding."""
CUT_LINE_REASON = "a line that is cut off within a character"
LINES_IN_A_CELL = 1000
LINE_BREAK = "\v"
"""Stands for a line break inside a cell, so that a record stays on one line. It is white space too."""
_SAMPLED_BYTES = 64 << 20
_QUOTE = b'"'
_OPENING_QUOTE = re.compile(r'(^|[,;\t|])\s*"')


class TableRecord(NamedTuple):
    """One record on one line; line breaks inside cells become `LINE_BREAK`. The last field says why a line is not a valid record."""

    line: int
    text: str
    lines: int = 1
    wrong: str | None = None


def open_bytes(path: Path) -> IO[bytes]:
    """Open a file, decompressing it if its name ends in .gz."""
    return cast("IO[bytes]", gzip.open(path, "rb")) if path.suffix.lower() == ".gz" else path.open("rb")


def encoding_of(path: Path, stated: str | None = None) -> Encoding:
    """Return the encoding of a file, judged by its first 64 MB unless the user `stated` it."""
    with open_bytes(path) as file:
        return find_encoding(file.read(_SAMPLED_BYTES), stated)


@contextmanager
def open_text(path: Path, encoding: Encoding, newline: str | None = None) -> Iterator[IO[str]]:
    """Open a file as text, after its byte order mark. `newline` is as for `open`."""
    with open_bytes(path) as raw:
        raw.read(len(encoding.mark))
        with io.TextIOWrapper(raw, encoding.codec, "replace", newline) as file:
            yield file


def describe_reading(encoding: Encoding, replaced_lines: int) -> str | None:
    """Return a note for the user if names may look wrong, given how many lines have a `REPLACEMENT`."""
    if replaced_lines:
        return f"unreadable characters are shown as {REPLACEMENT} in {replaced_lines:,} of its lines"
    code_page = {"cp1252": "Windows-1252", "latin_1": "Latin-1"}.get(encoding.codec)
    return f"read as {code_page} because it is not UTF-8" if code_page else None


def is_simple_csv(path: Path) -> bool:
    """Whether a simple CSV reader can be given this UTF-8 file.

    It may trip over invalid bytes, mixed line endings or a line with an odd number of quotes.
    """
    line_ends = crlf_ends = 0
    with open_bytes(path) as file:
        while block := file.read(1 << 20) + file.readline():
            if _QUOTE in block and any(line.count(_QUOTE) & 1 for line in block.split(b"\n")):
                return False
            if block.count(b"\r") != block.count(b"\r\n") or REPLACEMENT in block.decode(errors="replace"):
                return False
            line_ends += block.count(b"\n")
            crlf_ends += block.count(b"\r\n")
    return crlf_ends in (0, line_ends)


def read_records(path: Path, encoding: Encoding, delimiter: str | None, columns: int | None) -> Iterator[TableRecord]:
    """Yield the records that are not empty; `columns` is how many cells one has, where that is known.

    A line with an odd number of quotes is read in the first of these ways that fits:

    1. It has the right number of cells as it is, so the quote is literal: `db1,19" rack`.
    2. The next line with an odd number of quotes closes the cell, and together they have the right number of cells.
    3. It is reported as wrong, and reading goes on with the next line.

    Without a `delimiter`, cells are not counted, and only a quote that may start a cell is taken to open one.
    """
    # The lines that were read but not yet yielded, with their numbers. `line_at` reads more as needed.
    ahead: deque[tuple[int, str]] = deque()
    lines = enumerate(_read_lines(path, encoding), 1)

    def line_at(index: int) -> tuple[int, str] | None:
        while len(ahead) <= index:
            following = next(lines, None)
            if following is None:
                return None
            ahead.append(following)
        return ahead[index]

    def find_closing_line() -> int:
        """Return the place in `ahead` of the next line with an odd number of quotes, or 0 if there is none."""
        for index in range(1, LINES_IN_A_CELL):
            later = line_at(index)
            if later is not None and later[1].count('"') & 1:
                return index
        return 0

    while (first := line_at(0)) is not None:
        number, line = first
        if line.endswith(REPLACEMENT):  # Every line but the last ends with a line break.
            yield TableRecord(number, line, wrong=CUT_LINE_REASON)
            return
        text = line.removesuffix("\n")
        further_lines = 0
        has_odd_quotes = text.count('"') & 1
        if has_odd_quotes and delimiter is not None and _count_cells(text, delimiter) == columns:
            text = delimiter.join('"' + cell.replace('"', '""') + '"' for cell in cells_of(text, delimiter))
        elif has_odd_quotes and (delimiter is not None or _OPENING_QUOTE.search(text)):
            further_lines = find_closing_line()
            joined = LINE_BREAK.join(part.removesuffix("\n") for _, part in list(ahead)[: further_lines + 1])
            if not further_lines or (delimiter is not None and columns is not None and _count_cells(joined, delimiter) != columns):
                ahead.popleft()
                yield TableRecord(number, text, wrong="a quote that is not closed at the end of the cell")
                continue
            text = joined
        for _ in range(further_lines + 1):
            ahead.popleft()
        if text.strip():
            yield TableRecord(number, text, further_lines + 1)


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


def _read_lines(path: Path, encoding: Encoding) -> Iterator[str]:
    with open_text(path, encoding) as file:
        yield from file
