"""Builds reproducible zip archives.

Members are stored uncompressed, because compressed output depends on the compressor's version. An archive records neither when nor where it
was built.
"""

from collections.abc import Sequence
from io import BytesIO
from zipfile import ZIP_STORED, ZipFile, ZipInfo

_EPOCH = (1980, 1, 1, 0, 0, 0)
"""The earliest timestamp that the zip format can represent."""


def build_zip(members: Sequence[tuple[str, bytes]]) -> bytes:
    """Return a zip of these members, in their order."""
    buffer = BytesIO()
    with ZipFile(buffer, "w", ZIP_STORED) as file:
        for name, data in members:
            info = ZipInfo(name, _EPOCH)
            info.create_system = 3  # Unix, for which the upper 16 bits of the attributes are the file's mode.
            info.external_attr = 0o644 << 16
            file.writestr(info, data)
    return buffer.getvalue()
