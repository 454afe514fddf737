"""Validates host names and short text from evidence before they are used in observations."""

import re

from supportable.facts.fact import THIS_MACHINE

_NAME = re.compile(r"(?=.*\w)[\w.-]{1,255}")


def machine_name(*candidates: str | None) -> str:
    """Return the first candidate that is a host name, or else `THIS_MACHINE`: the unnamed machine on which the evidence was collected.

    `.` and `localhost` are no host names.

    >>> machine_name(".", "EXN1")
    'EXN1'
    """
    for text in candidates:
        if text is None or not _NAME.fullmatch(text):
            continue
        if text.casefold() != "localhost" and text.strip(".-_"):
            return text
    return THIS_MACHINE


def short_printable_text(text: str | None) -> str | None:
    """Return `text` on one line if it is short and printable. Return `None` for empty text, binary data or email addresses."""
    words = " ".join((text or "").split())
    is_plain = 0 < len(words) <= 120 and words.isprintable() and "@" not in words
    return words if is_plain else None
