"""Walks the headers of a tar archive, and yields the name, kind, position and size of each entry.

A tar is a sequence of 512-byte blocks: a header, the entry's data padded to whole blocks, the next header, and at last a block of zeros.
These bytes of a header are used:

    0-99 name      124-135 size      148-155 checksum      156 kind
    157-256 target of a link         257-262 "ustar\\0"     345-499 folders before the name

A long name or a large size is in an extension: an entry of its own, in the format of pax or GNU tar, that describes the next one.

`tarfile` is not used, because it loses members in silence: it takes a damaged header for the end of the archive, and so returns one file of
three without an error. It also allocates whatever a header claims, can be made to loop or backtrack for hours, and takes longer for a
header than decompression does for its file.
"""

from collections.abc import Iterator
from typing import NamedTuple, Protocol
from zlib import adler32

from supportable.evidence.archives.members import ArchiveStopped

BLOCK = 512
CUT = "truncated or damaged"
# The kinds of entries, as the values of one byte. NUL and `7` are read as ordinary files too.
FILE, HARD_LINK, SYMBOLIC_LINK, CHARACTER_DEVICE, BLOCK_DEVICE, DIRECTORY, PIPE, SPARSE = b"0123456S"
_FILE_KINDS = b"0\x007"
_KINDS_WITHOUT_DATA = b"123456"
_PAX_KINDS = b"xX"
_PAX_KEYS = {b"path", b"linkpath", b"size", b"GNU.sparse.name", b"GNU.sparse.size", b"GNU.sparse.major"}
_LONG_NAMES = {ord("L"): b"long name", ord("K"): b"long link"}
_EXTENSION_KINDS = b"xXgLK"
_EXTENSION_BYTES_MAX = 64 * 1024
_END = bytes(BLOCK)
_ADLER_MODULUS = 65521
_DAMAGED = f"the archive is {CUT}, and was read only up to that point"


class Header(NamedTuple):
    """An entry of a tar archive, with the position and size of its data."""

    name: str
    kind: int
    start: int
    size: int
    link: str


class Stream(Protocol):
    """The bytes of a tar archive."""

    position: int

    def read(self, count: int) -> bytes: ...

    def go(self, position: int) -> None: ...


def read_headers(stream: Stream) -> Iterator[Header]:
    """Yield the entries up to the end marker. Raise `ArchiveStopped` if there is none, because the archive may be truncated."""
    extensions: dict[bytes, bytes] = {}
    while (block := _read_exactly(stream, BLOCK)) != _END:
        size, kind = _checked_size(block), block[156]
        if kind in _EXTENSION_KINDS:
            extensions |= _read_extension(stream, kind, size)
            continue
        if b"size" in extensions:
            size = int(extensions[b"size"])
        # As in GNU tar and `tarfile`, an entry of unknown type is assumed to have data.
        if kind in _KINDS_WITHOUT_DATA:
            size = 0
        if size < 0:
            raise ArchiveStopped(_DAMAGED)
        if kind == SPARSE:
            _skip_sparse_map(stream, block)
        header = _parse_header(block, extensions, stream.position, size)
        yield header
        padding = -size % BLOCK
        stream.go(header.start + size + padding)
        extensions = {}


def _parse_header(block: bytes, extensions: dict[bytes, bytes], start: int, size: int) -> Header:
    kind, link = block[156], b""
    extended_name = extensions.get(b"GNU.sparse.name") or extensions.get(b"path") or extensions.get(b"long name")
    name = extended_name or _short_name(block)
    if b"GNU.sparse.size" in extensions or b"GNU.sparse.major" in extensions:
        kind = SPARSE
    elif kind in _FILE_KINDS:
        kind = DIRECTORY if size == 0 and name.endswith(b"/") else FILE
    elif kind in (HARD_LINK, SYMBOLIC_LINK):
        link = extensions.get(b"linkpath") or extensions.get(b"long link") or block[157:257].partition(b"\0")[0]
    return Header(name.decode("utf-8", "surrogateescape"), kind, start, size, link.decode("utf-8", "surrogateescape"))


def _short_name(block: bytes) -> bytes:
    name = block[:100].partition(b"\0")[0]
    has_prefix = block[345] and block[257:263] == b"ustar\0"
    return block[345:500].partition(b"\0")[0] + b"/" + name if has_prefix else name


def _checked_size(block: bytes) -> int:
    """Return the size that a header states; raise `ArchiveStopped` if its checksum is wrong."""
    checksum = block[148:156]
    try:
        stated_checksum, size = _parse_number(checksum), _parse_number(block[124:136])
    except ValueError:
        raise ArchiveStopped(_DAMAGED) from None
    # The checksum is the sum of all bytes, with spaces in its own place. The low half of Adler-32 is that sum, ten times as fast.
    difference = (adler32(block, 0) & 0xFFFF) - sum(checksum) + 8 * ord(" ") - stated_checksum
    if difference % _ADLER_MODULUS:
        # Some old programs add the bytes with their signs.
        difference -= 256 * sum(byte > 127 for byte in block)
        if difference % _ADLER_MODULUS:
            raise ArchiveStopped(_DAMAGED)
    return size


def _parse_number(field: bytes) -> int:
    """Read octal digits, or the binary form that GNU tar uses for large numbers."""
    if field[0] == 0x80:
        return int.from_bytes(field[1:])
    return int(field.partition(b"\0")[0].strip() or b"0", 8)


def _skip_sparse_map(stream: Stream, block: bytes) -> None:
    """Skip the blocks with more of a sparse file's map, which GNU tar puts after its header. One byte in each says if another follows."""
    continues = block[482]
    while continues:
        continues = _read_exactly(stream, BLOCK)[504]


def _read_extension(stream: Stream, kind: int, size: int) -> dict[bytes, bytes]:
    """Read an extended header, which describes the next entry. Global headers hold only comments and are ignored."""
    if size < 0:
        raise ArchiveStopped(_DAMAGED)
    if size > _EXTENSION_BYTES_MAX:
        raise ArchiveStopped("a name or header in the archive is over 64 KiB, and nothing after it was read")
    body = _read_exactly(stream, size + -size % BLOCK)[:size]
    if kind in _PAX_KINDS:
        return _parse_pax(body)
    return {_LONG_NAMES[kind]: body.partition(b"\0")[0]} if kind in _LONG_NAMES else {}


def _parse_pax(body: bytes) -> dict[bytes, bytes]:
    """Read records of the form `<length> <key>=<value>\\n`, where the length counts itself (POSIX pax, "Extended Header")."""
    records = {}
    position = 0
    while position < len(body) and body[position]:
        space = body.index(b" ", position, position + 20)
        end = position + int(body[position:space])
        if not space < end <= len(body):
            raise ValueError
        key, _, value = body[space + 1 : end - 1].partition(b"=")
        if key in _PAX_KEYS:
            records[key] = value
        position = end
    return records


def _read_exactly(stream: Stream, count: int) -> bytes:
    data = stream.read(count)
    if len(data) < count:
        raise ArchiveStopped("the tar archive has no end marker: it may be truncated")
    return data
