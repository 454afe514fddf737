"""Limits the time and memory that the search for support archives (`survey.py`) may take.

Three things are counted: the entries listed, the bytes unpacked, and the files kept in memory. Exceeding a limit raises `OverLimit`.

A compressed tar must be unpacked from start to end, including the logs that nobody reads. Skipping those takes time and no memory, so
the limit on unpacked bytes grows with the size of the packed file.
"""

from collections.abc import Callable, Iterator
from typing import BinaryIO

from supportable.evidence.archives import members

PASSED_FACTOR = 8
"""This multiple of `bytes_max` may always be unpacked, at any ratio of compression."""
STEPS_MAX = 5_000_000
"""The number of directory entries and tar headers. A file in a sos report has three."""


class SearchBudget:
    """The counters for one path that the user gave. Call `enter` and `leave` around each outermost packed file."""

    def __init__(self, bytes_max: int | None) -> None:
        limit = members.BYTES_MAX if bytes_max is None else bytes_max
        self._unpacked_max = PASSED_FACTOR * limit
        self._kept_max = limit // 4
        self._unpacked = 0
        self._kept = 0
        self._kept_files = 0
        self._steps = 0
        self._packed_position: Callable[[], int] | None = None

    def enter(self, packed: BinaryIO) -> None:
        """Begin a packed file that is not inside another: raise the limit by its size, and watch how much of it is read."""
        self._unpacked_max += members.RATIO_MAX * packed.seek(0, 2)
        packed.seek(0)
        self._packed_position = packed.tell

    def leave(self) -> None:
        self._packed_position = None

    def step(self) -> None:
        """Count an entry or a header."""
        self._steps += 1
        if self._steps > STEPS_MAX:
            raise members.OverLimit(f"it was not read completely: the limit of {STEPS_MAX:,} entries was reached")

    def unpack(self, count: int) -> None:
        self._unpacked += count
        if self._unpacked > self._unpacked_max:
            raise members.OverLimit(f"it was not read completely: {members.ZIP_BOMB_REASON}")

    def keep(self, count: int) -> None:
        """Count a file that stays in memory."""
        self._kept += count
        self._kept_files += 1
        if self._kept > self._kept_max or self._kept_files > members.FILES_MAX:
            size = members.size_text(self._kept_max)
            raise members.OverLimit(f"it was not read completely: the limit of {size} or {members.FILES_MAX:,} files was reached")

    def guarded(self, chunks: Iterator[bytes]) -> Iterator[bytes]:
        """Pass on the chunks of one file or section; raise `TooLarge` if they come from too few packed bytes."""
        position = self._packed_position
        if position is None:
            yield from chunks
            return
        # Allow for the decompressor's read-ahead.
        start, size = position() - members.CHUNK_BYTES, 0
        for chunk in chunks:
            size += len(chunk)
            if not members.may_unpack(position() - start, size):
                raise members.TooLarge(members.ZIP_BOMB_REASON)
            yield chunk
