"""Reads all files of a zip archive in name order.

Each file becomes a `LoadedFile` with its bytes, named such as `a.zip/etc/os-release`, or an `UnopenedFile` with the reason.
The `Quota` limits the files and bytes of the whole path that the user gave.

Only stored and deflated members are read, because the standard library decompresses other methods without a memory limit. Backslashes in
names are directory separators, as Windows tools wrote them for years.
"""

import stat
import struct
import zlib
from collections.abc import Iterator
from typing import BinaryIO
from zipfile import ZIP_DEFLATED, ZIP_STORED, BadZipFile, ZipFile, ZipInfo

from supportable.evidence.archives import members
from supportable.evidence.readers.reader import UnopenedFile

CONTENTS_BYTES_MAX = 8 * members.MIB
_ENCRYPTED = 0x1
FAULTS = (
    BadZipFile, zlib.error, struct.error, EOFError, OSError, NotImplementedError, RuntimeError, ValueError, ArithmeticError, LookupError,
)  # fmt: skip


class CountingFile:
    """A file wrapper that counts the bytes read. It limits the size of one read, because `ZipFile` reads the table of contents at once."""

    def __init__(self, file: BinaryIO, contents_max: int = CONTENTS_BYTES_MAX) -> None:
        self._limit = contents_max
        self._file = file
        self.count = 0
        self.seek, self.tell, self.seekable = file.seek, file.tell, file.seekable

    def read(self, size: int = -1) -> bytes:
        # `ZipFile` reads the last 64 KiB without passing a size.
        data = self._file.read(self._limit + 1 if size < 0 else min(size, self._limit + 1))
        if len(data) > self._limit:
            raise members.OverLimit(f"its table of contents is over {members.size_text(self._limit)}")
        self.count += len(data)
        return data


def zip_members(file: BinaryIO, name: str, quota: members.Quota) -> Iterator[members.LoadedFile | UnopenedFile]:
    """Yield the members of a zip archive. Malformed content never raises an exception."""
    counting_file = CountingFile(file)
    try:
        archive = ZipFile(counting_file)
    except members.FileRefused as refusal:
        yield UnopenedFile(name, str(refusal))
        return
    except FAULTS:
        yield UnopenedFile(name, "a zip archive that is truncated or damaged")
        return
    seen_names: set[str] = set()
    with archive:
        # `filename` is cut at a NUL byte; `orig_filename` is the name as stored.
        for info in sorted(archive.infolist(), key=lambda info: members.reading_order(*info.orig_filename.replace("\\", "/").split("/"))):
            if info.orig_filename.endswith(("/", "\\")) and info.file_size == 0:
                continue
            member_name, _ = members.name_member(name, info.orig_filename, backslash_separates=True)
            if not quota.is_covered(member_name) and quota.admits(info.orig_filename):
                yield _read_member(archive, info, name, counting_file, quota, seen_names)


def _read_member(
    archive: ZipFile, info: ZipInfo, name: str, counting_file: CountingFile, quota: members.Quota, seen_names: set[str]
) -> members.LoadedFile | UnopenedFile:
    """Read one member of the archive `name`, and add its name to `seen_names`."""
    member_name, reason = members.name_member(name, info.orig_filename, backslash_separates=True)
    if not reason and member_name in seen_names:
        reason = "its name appears twice in the archive, and only the first entry was read"
    reason = reason or _find_refusal(info)
    seen_names.add(member_name)
    if reason:
        return UnopenedFile(member_name, reason, has_content=stat.S_IFMT(info.external_attr >> 16) in (0, stat.S_IFREG))
    try:
        if info.file_size > members.FILE_BYTES_MAX:
            quota.spend(members.BEGINNING_BYTES)
            with archive.open(info) as member:
                return members.describe_oversized(member_name, info.file_size, member.read(members.BEGINNING_BYTES))
        data = _read_data(archive, info, counting_file, quota)
    except members.FileRefused as refusal:
        return UnopenedFile(member_name, str(refusal))
    except FAULTS:
        return UnopenedFile(member_name, "damaged: the contents do not match the archive's header", damaged_archive=name)
    reason = members.refuse_nested_archive(data)
    return UnopenedFile(member_name, reason) if reason else members.LoadedFile(member_name, data)


def _find_refusal(info: ZipInfo) -> str | None:
    # The upper half of the attributes is the Unix mode, or 0 if the archiver wrote none.
    kind = stat.S_IFMT(info.external_attr >> 16)
    if kind == stat.S_IFLNK:
        return "a symbolic link, which is not followed"
    if kind not in (0, stat.S_IFREG) or info.orig_filename.endswith(("/", "\\")):
        return "neither a file nor an empty directory"
    return why_unreadable(info)


def why_unreadable(info: ZipInfo) -> str | None:
    """Return why the way in which a member is stored keeps it from being read, if it does."""
    if info.flag_bits & _ENCRYPTED:
        return "encrypted: extract the archive with its password and specify the directory"
    if info.compress_type not in (ZIP_STORED, ZIP_DEFLATED):
        return f"compressed with zip method {info.compress_type}; only stored and deflated files are read"
    return None


def _read_data(archive: ZipFile, info: ZipInfo, counting_file: CountingFile, quota: members.Quota) -> bytes:
    """Return a member's bytes. Raise `FileRefused` as soon as they expand like a zip bomb, measured by the packed bytes really read."""
    counting_file.count = 0
    unpacked_size = 0
    with archive.open(info) as member:

        def read(size: int) -> bytes:
            nonlocal unpacked_size
            chunk = member.read(size)
            unpacked_size += len(chunk)
            quota.spend(len(chunk))
            if not members.may_unpack(counting_file.count, unpacked_size):
                raise members.FileRefused(members.ZIP_BOMB_REASON)
            return chunk

        data = members.read_limited(read)
    if len(data) != info.file_size:
        raise BadZipFile
    return data
