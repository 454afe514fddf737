"""Reads all files of a tar archive: an uncompressed one in name order, a compressed one in archive order.

Each file becomes a `LoadedFile` with its bytes, named such as `a.tar/etc/os-release`, or an `UnopenedFile` with the reason.
The `Quota` limits the files and bytes of the whole path that the user gave.

`_UncompressedTar` and `_CompressedTar` have the same methods. They differ in what counts against the quota: for the first, only the
files that are read; for the second, every byte that is unpacked.
"""

import io
import lzma
import struct
import zlib
from bz2 import BZ2File
from collections.abc import Iterator
from gzip import GzipFile
from typing import TYPE_CHECKING, BinaryIO

from supportable.evidence.archives import members, tar_headers
from supportable.evidence.archives.tar_headers import BLOCK, CUT, Header, read_headers
from supportable.evidence.readers.reader import UnopenedFile

if TYPE_CHECKING:
    from _typeshed import WriteableBuffer

# `xz -9` needs 65 MiB; a header may ask for 4 GiB.
_XZ_MEMORY_BYTES_MAX = 80 * members.MIB
FAULTS = (zlib.error, lzma.LZMAError, struct.error, EOFError, OSError, RuntimeError, ValueError, ArithmeticError, LookupError)
if members.can_open("zstd"):
    from compression import zstd

    FAULTS += (zstd.ZstdError,)  # type: ignore[assignment]  # mypy unpacks only a tuple of fixed length in `except`.
_SKIP_REASON_BY_KIND = {
    tar_headers.SYMBOLIC_LINK: "a symbolic link, which is not followed",
    tar_headers.HARD_LINK: "a hard link, which is not followed",
    tar_headers.CHARACTER_DEVICE: "a device, which is not read",
    tar_headers.BLOCK_DEVICE: "a device, which is not read",
    tar_headers.PIPE: "a named pipe, which is not read",
    tar_headers.SPARSE: "a sparse file, which is not read",
}


class _UncompressedTar:
    """An uncompressed tar file, in which seeking is free."""

    can_sort = True

    def __init__(self, file: BinaryIO, quota: members.Quota) -> None:
        self._file = file
        self._quota = quota
        self._end = file.seek(0, io.SEEK_END)
        self.go(0)

    def go(self, position: int) -> None:
        if position > self._end:
            raise members.ArchiveStopped(f"the archive is {CUT}")
        self.position = self._file.seek(position)

    def read(self, count: int) -> bytes:
        data = self._file.read(count)
        self.position += len(data)
        return data

    def packed_position(self) -> int:
        return self.position

    def spend(self, count: int) -> None:
        self._quota.spend(count)

    def skip_without_cost(self, count: int) -> None:
        """Do nothing: seeking costs nothing."""


class _CompressedTar:
    """A compressed tar stream. Seeking requires decompression, so skipped bytes count against the quota."""

    can_sort = False

    def __init__(self, unpacked: BinaryIO, file: BinaryIO, quota: members.Quota) -> None:
        self._unpacked = unpacked
        self._file = file
        self._quota = quota
        self.position = 0

    def go(self, position: int) -> None:
        while self.position < position:
            if not self.read(min(members.CHUNK_BYTES, position - self.position)):
                raise members.ArchiveStopped(f"the archive is {CUT}")

    def read(self, count: int) -> bytes:
        data = self._unpacked.read(count)
        self.position += len(data)
        self._quota.spend(len(data))
        return data

    def packed_position(self) -> int:
        return self._file.tell()

    def spend(self, count: int) -> None:
        """Do nothing: `read` has already counted these bytes."""

    def skip_without_cost(self, count: int) -> None:
        """Skip a file that was already read as part of a support archive. Its bytes are credited first, because `go` counts them."""
        self._quota.spend(-count)
        self.go(self.position + count)


_TarStream = _UncompressedTar | _CompressedTar


class _Xz(io.RawIOBase):
    """Like `lzma.LZMAFile`, but with a memory limit."""

    def __init__(self, file: BinaryIO) -> None:
        self._file = file
        self._decoder = self._new_decoder()

    @staticmethod
    def _new_decoder() -> lzma.LZMADecompressor:
        return lzma.LZMADecompressor(lzma.FORMAT_XZ, memlimit=_XZ_MEMORY_BYTES_MAX)

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: WriteableBuffer) -> int:
        view = memoryview(buffer)
        while True:
            if self._decoder.eof:
                # An xz file may have several streams, one after the other.
                data = self._decoder.unused_data or self._file.read(members.CHUNK_BYTES)
                if not data:
                    return 0
                self._decoder = self._new_decoder()
            elif not self._decoder.needs_input:
                data = b""
            elif not (data := self._file.read(members.CHUNK_BYTES)):
                raise EOFError
            if unpacked := self._decoder.decompress(data, len(view)):
                view[: len(unpacked)] = unpacked
                return len(unpacked)


def plain_members(file: BinaryIO, name: str, quota: members.Quota) -> Iterator[members.LoadedFile | UnopenedFile]:
    """Yield the members of a tar archive in name order. Malformed content never raises an exception."""
    return _members(_UncompressedTar(file, quota), name, quota)


def packed_members(file: BinaryIO, kind: str, name: str, quota: members.Quota) -> Iterator[members.LoadedFile | UnopenedFile]:
    """Yield the members of a compressed tar archive in archive order. Other compressed files are reported as not read."""
    try:
        with decompressed(file, kind) as unpacked:
            holds_tar = members.is_tar(unpacked.read(BLOCK))
    except FAULTS:
        yield UnopenedFile(name, f"the {kind} file is {CUT}")
        return
    if not holds_tar:
        yield UnopenedFile(name, "a compressed file, not an archive: decompress it first")
        return
    file.seek(0)
    with decompressed(file, kind) as unpacked:
        yield from _members(_CompressedTar(unpacked, file, quota), name, quota)


def decompressed(file: BinaryIO, kind: str) -> BinaryIO:
    """Return the unpacked bytes of a file that is compressed with gzip, bzip2, xz or zstd."""
    if kind == "zstd":
        # The library itself refuses a header that asks for more than 128 MiB of memory.
        return zstd.ZstdFile(file)  # type: ignore[return-value]
    if kind == "gzip":
        return GzipFile(fileobj=file, mode="rb")  # type: ignore[return-value]
    return BZ2File(file) if kind == "bzip2" else io.BufferedReader(_Xz(file))  # type: ignore[return-value]


def _members(stream: _TarStream, name: str, quota: members.Quota) -> Iterator[members.LoadedFile | UnopenedFile]:
    """Yield the members, and last the damage that ended the archive, if any. The members before the damage are still read."""
    to_read_later: list[Header] = []
    seen_names: set[str] = set()
    fault: str | None = None
    try:
        for header in read_headers(stream):
            if quota.is_covered(members.name_member(name, header.name, backslash_separates=False)[0]):
                stream.skip_without_cost(header.size)
                continue
            if header.kind == tar_headers.DIRECTORY or not quota.admits(header.name):
                continue
            if stream.can_sort:
                to_read_later.append(header)
            else:
                yield _read_member(stream, header, name, seen_names)
        _check_end(stream)
    except members.FileRefused as refusal:
        fault = str(refusal)
    except FAULTS:
        fault = f"the archive is {CUT}"
    for header in sorted(to_read_later, key=lambda header: members.reading_order(*header.name.split("/"))):
        try:
            stream.go(header.start)
            yield _read_member(stream, header, name, seen_names)
        except (members.FileRefused, *FAULTS) as error:
            member_name, _ = members.name_member(name, header.name, backslash_separates=False)
            yield UnopenedFile(member_name, str(error) if isinstance(error, members.FileRefused) else CUT)
    if fault:
        yield UnopenedFile(name, fault)


def _read_member(stream: _TarStream, header: Header, name: str, seen_names: set[str]) -> members.LoadedFile | UnopenedFile:
    """Read the entry at the stream's position in the archive `name`, and add its name to `seen_names`."""
    member_name, reason = members.name_member(name, header.name, backslash_separates=False)
    if not reason and member_name in seen_names:
        reason = "its name appears twice in the archive, and only the first entry was read"
    seen_names.add(member_name)
    if not reason and header.kind != tar_headers.FILE:
        reason = _SKIP_REASON_BY_KIND.get(header.kind, "neither a file nor a directory")
    if not reason and header.size > members.FILE_BYTES_MAX:
        stream.spend(members.BEGINNING_BYTES)
        return members.describe_oversized(member_name, header.size, stream.read(members.BEGINNING_BYTES))
    if reason:
        return UnopenedFile(member_name, reason, has_content=header.kind == tar_headers.FILE)
    try:
        data = _read_data(stream, header)
    except members.ArchiveStopped:
        raise
    except members.FileRefused as refusal:
        return UnopenedFile(member_name, str(refusal))
    reason = members.refuse_nested_archive(data)
    return UnopenedFile(member_name, reason) if reason else members.LoadedFile(member_name, data)


def _read_data(stream: _TarStream, header: Header) -> bytes:
    """Return an entry's bytes. Raise `FileRefused` as soon as they expand like a zip bomb."""
    end = header.start + header.size
    # Allow for the decompressor's read-ahead of one chunk, or the first bytes of a file would have an infinite ratio.
    packed_start = stream.packed_position() - members.CHUNK_BYTES

    def read(count: int) -> bytes:
        chunk = stream.read(min(count, end - stream.position))
        if not chunk and stream.position < end:
            raise members.ArchiveStopped(f"the archive is {CUT}")
        stream.spend(len(chunk))
        if not members.may_unpack(stream.packed_position() - packed_start, stream.position - header.start):
            raise members.FileRefused(members.ZIP_BOMB_REASON)
        return chunk

    return members.read_limited(read)


def _check_end(stream: _TarStream) -> None:
    """Raise `ArchiveStopped` if anything but zeros follows the end marker."""
    while rest := stream.read(members.CHUNK_BYTES):
        if rest.strip(b"\0"):
            raise members.ArchiveStopped("data after the end of the archive was not read")
