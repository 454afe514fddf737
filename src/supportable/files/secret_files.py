"""The text of a file that holds one secret."""

from __future__ import annotations

from codecs import BOM_UTF16_BE, BOM_UTF16_LE


def secret_text(data: bytes) -> str:
    """Return the secret without the byte order mark and the line break that an editor or PowerShell adds.

    >>> secret_text("abc\\r\\n".encode("utf-16")), secret_text(b"abc\\n")
    ('abc', 'abc')
    """
    return data.decode("utf-16" if data.startswith((BOM_UTF16_LE, BOM_UTF16_BE)) else "utf-8-sig", "replace").strip()
