"""What the readers of directories, zip archives and tar archives share: limits, errors, safe names, and telling an archive by its start.

A member is one file in a directory or archive. Its name begins with that of the path which the user gave:

>>> name_member("a.zip", "./etc/os-release", backslash_separates=True)
('a.zip/etc/os-release', None)
>>> name_member("a.zip", "../passwd", backslash_separates=True)
('a.zip/../passwd', 'its path points outside the archive')

Names and contents are untrusted. Names are escaped so that they are safe to print. A size in a header can cause a file to be rejected, but
is never relied on: bytes are counted as they are read.
"""

from collections.abc import Callable
from importlib.util import find_spec
from io import BytesIO
from typing import BinaryIO, NamedTuple

from supportable.evidence.readers.reader import UnopenedFile

MIB = 1024 * 1024
FILE_BYTES_MAX = 64 * MIB
BYTES_MAX = 1024 * MIB
FILES_MAX = 20_000
WANTED_FILES_MAX = 2_000
"""Files with one of the names in `_WANTED_PATHS` that are read beyond `FILES_MAX`."""
BEGINNING_BYTES = 256 * 1024
"""How much is read of a log, or of a file that is too large."""
DEPTH_MAX = 64
NAME_CHARS_MAX = 1_024
RATIO_MAX = 200
RATIO_FROM_BYTES = MIB
"""Up to this unpacked size, any ratio of compression is accepted."""
CHUNK_BYTES = 64 * 1024
ZIP_BOMB_REASON = f"it expands to more than {RATIO_MAX} times its size, which suggests a zip bomb"

# Magic numbers. A tar archive has none at its start and is recognised by its header.
_MAGIC = {
    b"PK\x03\x04": "zip",
    b"PK\x05\x06": "zip",
    b"PK\x07\x08": "zip",
    b"\x1f\x8b\x08": "gzip",
    b"BZh": "bzip2",
    b"\xfd7zXZ\x00": "xz",
    b"\x28\xb5\x2f\xfd": "zstd",
    b"7z\xbc\xaf\x27\x1c": "7-zip",
    b"Rar!\x1a\x07": "rar",
    b"MSCF\x00\x00\x00\x00": "cabinet",
}
# What follows "BZh" and the level: a block, or the end of an empty file. "BZh" alone could begin a text.
_BZIP2_BLOCKS = (b"1AY&SY", b"\x17rE8P\x90")


_FOLDERS_READ_LAST = ("log", "logs", "journal", "crash", "cores", "coredump", "spool", "cache", "tmp", "proc", "sys")
"""Folders that are read last, because they are large and hold logs or other data that no policy needs."""
_WANTED_PATHS = (
    "/commands/", "/files/", "/dmi/id/", "/etc/corosync/", "/etc/cluster/", "/etc/patroni", "/sysconfig/sbd", "-release", "installed-rpms",
    "rpm_-qa", "dpkg_-l", "dmidecode", "/uname", "cib.xml", "cib.txt", "crm_mon", "sysinfo.txt", "corosync.conf", "/ha.txt", "/rpm.txt",
    "basic-environment.txt", "ERRORLOG", "MANIFEST.json",
)  # fmt: skip
"""Path fragments of the files that readers recognise. They have their own quota, because a compressed tar cannot be sorted."""


def reading_order(*folders: str) -> tuple[tuple[bool, str], ...]:
    """Return the sort key for reading files: by name, with the `_FOLDERS_READ_LAST` folders last among their siblings.

    >>> sorted(["logs", "n1", "etc"], key=reading_order)
    ['etc', 'n1', 'logs']
    """
    return tuple((name.casefold() in _FOLDERS_READ_LAST, name) for name in folders)


class ListedFile(NamedTuple):
    """A file that was listed and not yet read, or a link with its target."""

    name: str
    open: Callable[[], BinaryIO]
    link: str = ""


class LoadedFile(NamedTuple):
    """A file that was read: its name, starting with the name of the user's argument, and its bytes."""

    name: str
    data: bytes


class FileRefused(Exception):
    """This file must not be read; `str()` is the reason."""


class TooLarge(FileRefused):
    """The file exceeds a limit for one file."""


class ArchiveStopped(FileRefused):
    """The rest of the enclosing archive cannot be read either."""


class OverLimit(ArchiveStopped):
    """The archive may be whole, but it exceeds a limit."""


class Quota:
    """Tracks how many more files and bytes may be read from one path, and how many files were skipped.

    Call `admits` once before each file, `spend` for its bytes, and `describe_skipped` at the end. Past a limit, only `_WANTED_PATHS` files
    are admitted. `covered` tells the files and folders that were already read as parts of support archives. They are passed at no cost.
    """

    __slots__ = ("_bytes_left", "_files_left", "_is_count_exact", "_limit_reached", "_skipped", "_wanted_left", "bytes_max", "is_covered")

    def __init__(self, bytes_max: int | None = None, covered: Callable[[str], bool] | None = None) -> None:
        self.is_covered = covered or (lambda _: False)
        self.bytes_max = BYTES_MAX if bytes_max is None else bytes_max
        self._files_left = FILES_MAX
        self._wanted_left = WANTED_FILES_MAX
        self._bytes_left = self.bytes_max
        self._skipped = 0
        self._limit_reached: str | None = None
        self._is_count_exact = True

    def admits(self, name: str) -> bool:
        """Count a file by its path. Return `False` if it must be skipped."""
        if self._limit_reached is None and self._files_left == 0:
            self._limit_reached = f"{FILES_MAX:,} files"
        if self._limit_reached is not None:
            path = "/" + name.replace("\\", "/")
            has_room_for_wanted = self._wanted_left and self._bytes_left >= 0
            if has_room_for_wanted and any(part in path for part in _WANTED_PATHS):
                self._wanted_left -= 1
                return True
            self._skipped += 1
            return False
        self._files_left -= 1
        return True

    def spend(self, count: int) -> None:
        """Count bytes read or extracted. Raise `ArchiveStopped` if the limit is exceeded."""
        self._bytes_left -= count
        if self._bytes_left < 0:
            self._limit_reached = self._limit_reached or f"{size_text(self.bytes_max)} in total"
            self._is_count_exact = False
            raise ArchiveStopped(f"it was not read completely: the limit of {size_text(self.bytes_max)} in total was reached")

    def count_skipped(self, count: int) -> None:
        """Count skipped entries that were not examined, some of which may be directories."""
        self._limit_reached = self._limit_reached or f"{FILES_MAX:,} files"
        self._skipped += count
        self._is_count_exact = False

    def describe_skipped(self, name: str) -> UnopenedFile | None:
        if not self._skipped:
            return None
        at_least = "" if self._is_count_exact else "at least "
        verb = "was" if self._skipped == 1 else "were"
        more = f"{at_least}{self._skipped:,} more {verb}"
        return UnopenedFile(name, f"the limit of {self._limit_reached} was reached, and {more} left unread")


def entries_max() -> int:
    """Return the maximum number of entries to keep from one directory listing."""
    return FILES_MAX + 1


def size_text(count: int) -> str:
    """Format a number of bytes for display.

    >>> size_text(64 * 1024 * 1024), size_text(1500), size_text(5)
    ('64 MiB', '1.5 KiB', '5 bytes')
    """
    if count < 1024:
        return f"{count} bytes"
    size, unit = float(count), "bytes"
    for larger in ("KiB", "MiB", "GiB", "TiB"):
        if size >= 1024:
            size, unit = size / 1024, larger
    return f"{size:.0f} {unit}" if size >= 10 else f"{size:.1f} {unit}"


def describe_oversized(name: str, size: int, beginning: bytes) -> UnopenedFile:
    """Return the `UnopenedFile` entry for an oversized file."""
    reason = f"it is {size_text(size)}; files over {size_text(FILE_BYTES_MAX)} are not read"
    if not beginning.strip(b"\0"):
        return UnopenedFile(name, reason, has_content=False)
    return UnopenedFile(name, reason, beginning[:BEGINNING_BYTES])


def printable_name(name: str) -> str:
    """Escape unprintable characters (terminal escapes, bidirectional marks, undecodable bytes) and truncate long names.

    >>> printable_name("a\\x1b[31mb")
    'a\\\\x1b[31mb'
    """
    if len(name) > NAME_CHARS_MAX:
        name = name[:NAME_CHARS_MAX] + "..."
    if name.isprintable():
        return name
    return "".join(char if char.isprintable() else char.encode("unicode_escape").decode() for char in name)


def name_member(archive: str, name: str, *, backslash_separates: bool) -> tuple[str, str | None]:
    """Return the display name of an archive member, and the reason to reject it or `None`.

    Nothing is extracted to disk, so path traversal is harmless here, but it indicates a malicious archive.
    """
    if _is_plain(name):
        return f"{archive}/{name}", None
    slashed = name.replace("\\", "/")
    path = slashed if backslash_separates else name
    parts = [part for part in path.split("/") if part not in ("", ".")]
    display_name = f"{archive}/{printable_name('/'.join(parts))}"
    if len(name) > NAME_CHARS_MAX:
        return display_name, f"its name is longer than {NAME_CHARS_MAX:,} characters"
    has_drive_letter = slashed[1:2] == ":" and slashed[0].isascii() and slashed[0].isalpha()
    if slashed.startswith("/") or has_drive_letter or ".." in slashed.split("/"):
        return f"{archive}/{printable_name(name)}", "its path points outside the archive"
    if not parts:
        return f"{archive}/{printable_name(name)}", "it has no name"
    return display_name, None


def _is_plain(name: str) -> bool:
    """Whether a member's name needs neither tidying nor escapes, as nearly all do."""
    path = f"/{name}/"
    if "/." in path or "//" in path:  # A part may be `.` or `..`, or is empty.
        return False
    if "\\" in name or name[1:2] == ":":  # It may be a path of Windows.
        return False
    return len(name) <= NAME_CHARS_MAX and name.isprintable()


def archive_kind(head: bytes) -> str | None:
    """Recognise an archive or a compressed file by its first 512 bytes, `None` when it is neither."""
    for magic, kind in _MAGIC.items():
        if head.startswith(magic) and (kind != "bzip2" or head[4:10] in _BZIP2_BLOCKS):
            return kind
    return "tar" if is_tar(head) else None


def can_open(kind: str | None) -> bool:
    """Whether this Python unpacks a kind of archive. It can be built without zstd."""
    return kind in ("zip", "tar", "gzip", "bzip2", "xz") or (kind == "zstd" and find_spec("_zstd") is not None)


def is_tar(head: bytes) -> bool:
    """Whether these 512 bytes are a tar header. Archives from before 1988 have no magic number, only a checksum."""
    if len(head) < 512:
        return False
    if head[257:263] == b"ustar\0" or head[257:265] == b"ustar  \0":
        return True
    # The checksum is the sum of all bytes in octal digits, with eight spaces counted in its own place.
    digits = head[148:156].strip(b" \0")
    if head[0] == 0 or not digits or digits.strip(b"01234567"):
        return False
    return int(digits, 8) == sum(head[:148]) + 8 * ord(" ") + sum(head[156:512])


def refuse_nested_archive(data: bytes) -> str | None:
    """Return the reason to skip an archive member that is itself an archive or compressed, or `None`."""
    kind = archive_kind(data[:512])
    if kind in ("gzip", "bzip2", "xz", "zstd"):
        return f"a file compressed with {kind} inside an archive, which is not opened"
    return f"a {kind} archive inside an archive, which is not opened" if kind else None


def read_limited(read: Callable[[int], bytes]) -> bytes:
    """Read a file in chunks, and raise `FileRefused` as soon as it exceeds the size limit, regardless of its header."""
    # BytesIO hands over its buffer without a copy, which joining the chunks would make.
    buffer = BytesIO()
    while chunk := read(CHUNK_BYTES):
        if buffer.tell() + len(chunk) > FILE_BYTES_MAX:
            raise TooLarge(f"it expands to more than {size_text(FILE_BYTES_MAX)}, the limit for one file")
        buffer.write(chunk)
    return buffer.getvalue()


def may_unpack(packed: int, unpacked: int) -> bool:
    """Whether the compression ratio is acceptable. Repetitive text stays below 200:1."""
    return unpacked <= RATIO_FROM_BYTES or unpacked <= RATIO_MAX * packed
