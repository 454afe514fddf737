"""The methods for finding a fact, as listed in a field's `collect` key."""

from collections.abc import Iterable
from typing import NamedTuple

from supportable.facts.conditions import Condition
from supportable.facts.scopes import ALWAYS

ASK = "ask the administrator"
"""The fallback if a field has no other method."""


class CollectionMethod(NamedTuple):
    """A method: `how` applies if `when` holds, and the reader `read_by` parses its output. A `special` method is product-specific."""

    how: str
    when: Condition = ALWAYS
    read_by: str = ""
    special: bool = False


def describe_methods(methods: Iterable[CollectionMethod]) -> str:
    """Join the methods into one phrase.

    >>> describe_methods([CollectionMethod("`a`"), CollectionMethod("`b`"), CollectionMethod("with Acme, `c`", special=True)])
    '`a`, or `b`; with Acme, `c`'
    """
    text, last = "", None
    for method in methods:
        if last is not None:
            text += "; " if method.special or last.special else ", or "
        text += method.how
        last = method
    return text or ASK
