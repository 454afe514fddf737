"""Text helpers for reports: escaping, pluralising and wrapping."""

from __future__ import annotations

import re
from textwrap import wrap
from typing import NamedTuple


def printable(text: str) -> str:
    """Escape control characters, so that evidence cannot control a terminal.

    >>> printable("a\\x1b[31m")
    'a\\\\x1b[31m'
    """
    if text.isprintable():
        return text
    return "".join(character if character.isprintable() else character.encode("unicode_escape").decode() for character in text)


class Piece(NamedTuple):
    """A part of a text: prose, or code between backticks."""

    text: str
    code: bool


def pieces(text: str) -> tuple[Piece, ...]:
    """Split a text at its backticks; a text with an odd number of them is all prose.

    >>> pieces("run `crm_mon` once")
    (Piece(text='run ', code=False), Piece(text='crm_mon', code=True), Piece(text=' once', code=False))
    """
    parts = text.split("`")
    if len(parts) % 2 == 0:
        return (Piece(text, False),)
    return tuple(Piece(part, number % 2 == 1) for number, part in enumerate(parts) if part)


def counted(count: int, noun: str) -> str:
    """Return a number with its noun.

    >>> counted(1, "document"), counted(2, "document"), counted(2, "duty"), counted(0, "search")
    ('1 document', '2 documents', '2 duties', '0 searches')
    """
    if count == 1:
        return f"1 {noun}"
    plural = f"{noun[:-1]}ies" if noun.endswith(("ty", "ry")) else f"{noun}es" if noun.endswith("ch") else f"{noun}s"
    return f"{count} {plural}"


# Matches the space between digit groups, where a line must not break.
_GROUPED = re.compile(r"(?<=\d) (?=\d{3}(?!\w))")


def wrap_lines(text: str, width: int, first: int = 0, rest: int = 0) -> list[str]:
    """Wrap a text, indenting the first line by `first` and the others by `rest`. Long words stay whole so that keys can be copied."""
    held = _GROUPED.sub("\0", text)
    lines = wrap(held, width, initial_indent=" " * first, subsequent_indent=" " * rest, break_long_words=False, break_on_hyphens=False)
    return [line.replace("\0", " ") for line in lines]
