"""A mail as text, whatever format it was saved in."""

import re
from datetime import datetime
from html import unescape
from typing import NamedTuple

HEADER_MAX, TEXT_MAX = 1_000, 200_000
"""The characters of a header and of a part that are looked at."""

SAVE_AS_TEXT = "save the mail as .eml or as text, or copy its text into a file"

_TAG = re.compile(r"<(/?)([a-zA-Z!][^\s<>/]{0,40})[^<>]{0,4000}>")
_INVISIBLE = ("script", "style", "head")
_BLOCKS = ("p", "br", "div", "tr", "li", "hr", "blockquote", "h1", "h2", "h3")


class Mail(NamedTuple):
    """The parts of a mail that are used. `sent` is in UTC, and `None` if the mail has no date that can be read."""

    sender: str
    subject: str
    sent: datetime | None
    text: str
    forwarded: Mail | None = None


def text_of_html(html: str) -> str:
    r"""Return the text that HTML shows, with a line for each block. A quotation begins with `>`, as in plain text.

    >>> text_of_html("<style>p {color: red}</style><p>Remove <b>it</b> &amp; retry.</p><img src='x'>")
    'Remove it & retry.'
    """
    pieces: list[str] = []
    hidden_by = ""  # The invisible element that is open, if any.
    position = 0
    for tag in _TAG.finditer(html):
        if not hidden_by:
            pieces.append(" ".join(re.split(r"\s+", html[position : tag.start()])))
        is_end, element, position = bool(tag[1]), tag[2].lower(), tag.end()
        if is_end and element == hidden_by:
            hidden_by = ""
        elif not is_end and not hidden_by and element in _INVISIBLE:
            hidden_by = element
        within_line = " " if element == "td" else ""
        pieces.append("\n" if element in _BLOCKS else within_line)
        if element == "blockquote" and not is_end:
            pieces.append("> ")
    if not hidden_by:
        pieces.append(html[position:])
    # A numeric reference with thousands of digits would exceed the limit of `int`.
    return unescape(re.sub(r"&#\d{9,}", "", "".join(pieces))).strip()
