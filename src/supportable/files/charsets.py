"""Decodes text whose sender names its character set: a part of a mail, or the reply of a web server."""

from __future__ import annotations

import codecs
from contextlib import suppress

from supportable.files.decoding import decode

_REFUSED_CODECS = ("idna", "punycode", "unicode-escape", "raw-unicode-escape")
"""Codecs of Python that no sender uses. Some of them take quadratic time."""


def decode_as_labelled(data: bytes, charset: str) -> str:
    """Return bytes as text. If the character set is unknown, or the bytes do not fit it, the encoding is detected instead.

    >>> decode_as_labelled("Ошибка".encode("koi8-r"), "koi8-r"), decode_as_labelled("Viele Grüße".encode(), "us-ascii")
    ('Ошибка', 'Viele Grüße')
    """
    with suppress(LookupError, ValueError):
        if codecs.lookup(charset).name not in _REFUSED_CODECS:
            # UTF-7 can hold half of a surrogate pair, which no output could write.
            return data.decode(charset).encode("utf-8", "replace").decode("utf-8-sig")
    return decode(data)
