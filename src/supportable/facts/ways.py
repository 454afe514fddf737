"""The ways to find a fact, as the `collect` of a field lists them."""

from __future__ import annotations

from collections.abc import Iterable

from supportable.facts.conditions import Condition
from supportable.facts.scopes import ALWAYS
from supportable.facts.tuples import NamedTuple

ASK = "ask the administrator"
"""The way that is left where there is no other."""


class Way(NamedTuple):
    """`how` works where `when` holds, and the reader `read_by` takes its output. A `special` way is for certain products only."""

    how: str
    when: Condition = ALWAYS
    read_by: str = ""
    special: bool = False


def ways_in_words(ways: Iterable[Way]) -> str:
    """Return ways as one text.

    >>> ways_in_words([Way("`a`"), Way("`b`"), Way("with Acme, `c`", special=True)])
    '`a`, or `b`; with Acme, `c`'
    """
    text, last = "", None
    for way in ways:
        text += way.how if last is None else f"; {way.how}" if way.special or last.special else f", or {way.how}"
        last = way
    return text or ASK
