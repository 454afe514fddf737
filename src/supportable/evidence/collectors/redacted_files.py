"""Replaces the secrets in a file's bytes with `[secret]`, keeps its encoding, and tells for which files that is possible."""

from __future__ import annotations

import codecs
import re

from supportable.evidence.pasted.unwrapping import detect_utf_16
from supportable.redaction.text import Redactor

_MARKS = (
    (codecs.BOM_UTF32_LE, "utf-32-le"),
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
    (codecs.BOM_UTF8, "utf-8"),
)
_CONTAINERS = (b"%PDF-", b"PK\x03\x04", b"\x1f\x8b", b"{\\rtf")  # The first bytes of PDF, zip, gzip and RTF.
# A crash leaves a long run of NUL bytes in a log, which is still text. So a run counts once.
_CONTROL_RUN = re.compile("[\x00-\x06\x10-\x19]+")
_SAMPLE = 4096
_CONTROL_RUNS_MAX = 2
# The header of a part of an email in which a secret would not be recognised.
_ENCODED_PART = re.compile(r"(?im)^content-transfer-encoding: *(?:base64|quoted-printable)")


def redact_bytes(data: bytes, *, accounts: bool = False) -> tuple[bytes, int]:
    """Return a text file without its secrets, and their number.

    >>> clean, count = redact_bytes("pwd=Sommer12".encode("utf-16"))
    >>> clean.decode("utf-16"), count
    ('pwd=[secret]', 1)
    """
    redactor = Redactor(accounts=accounts)
    mark, encoding = _detect_encoding(data)
    body = data.removeprefix(mark)
    if encoding != "utf-8":
        text = redactor.redact(body.decode(encoding, "replace"))
        if redactor.count:
            body = text.encode(encoding)
    # A UTF-16 file gets this second pass too, because another program may have appended UTF-8 to it.
    # Bytes of older code pages pass through as surrogates.
    text = redactor.redact(body.decode("utf-8", "surrogateescape"))
    return mark + text.encode("utf-8", "surrogateescape"), redactor.count


def is_text(data: bytes) -> bool:
    """Return whether a file is text. Replacing bytes in any other file would damage it."""
    if data.startswith(_CONTAINERS):
        return False
    start = data[:_SAMPLE].decode(_detect_encoding(data)[1], "replace")
    return len(_CONTROL_RUN.findall(start)) <= _CONTROL_RUNS_MAX


def can_redact(data: bytes) -> bool:
    """Return whether all of a file is plain text, without binary or encoded parts."""
    if not is_text(data):
        return False
    text = data.decode(_detect_encoding(data)[1], "replace")
    return len(_CONTROL_RUN.findall(text)) <= _CONTROL_RUNS_MAX and not _ENCODED_PART.search(text)


def _detect_encoding(data: bytes) -> tuple[bytes, str]:
    """Return the byte order mark, if there is one, and the encoding of what follows it."""
    for mark, encoding in _MARKS:
        if data.startswith(mark):
            return mark, encoding
    return b"", detect_utf_16(data) or "utf-8"
