"""Replaces the secrets in a file's bytes with `[secret]`, keeps its encoding, and tells for which files that is possible."""

import re

from supportable.files.decoding import decode, find_encoding
from supportable.redaction.text import Redactor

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
    encoding = find_encoding(data)
    # Another program may have appended UTF-8 to a file of any encoding. All other bytes pass through as surrogates.
    text = redactor.redact(data.removeprefix(encoding.mark).decode("utf-8", "surrogateescape"))
    body, count = text.encode("utf-8", "surrogateescape"), redactor.count
    if encoding.codec != "utf_8":
        text = redactor.redact(body.decode(encoding.codec, "replace"))
        if redactor.count > count:
            return encoding.encode(text), redactor.count
    return encoding.mark + body, count


def is_text(data: bytes) -> bool:
    """Return whether a file is text. Replacing bytes in any other file would damage it."""
    if data.startswith(_CONTAINERS):
        return False
    start = decode(data[:_SAMPLE])
    return len(_CONTROL_RUN.findall(start)) <= _CONTROL_RUNS_MAX


def can_redact(data: bytes) -> bool:
    """Return whether all of a file is plain text, without binary or encoded parts."""
    if not is_text(data):
        return False
    text = decode(data)
    return len(_CONTROL_RUN.findall(text)) <= _CONTROL_RUNS_MAX and not _ENCODED_PART.search(text)
