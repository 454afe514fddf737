"""Where an answer points: the place at which a fact was read, and the nodes that it concerns."""

from collections.abc import Iterable
from typing import NamedTuple

from supportable.facts.fact import USER_INPUT, Source
from supportable.facts.item_names import is_placeholder_name
from supportable.formatting.words import joined, shortened

UNNAMED = "a node"
NAMES_MAX = 4
"""Longer lists of nodes are shortened to a count."""


def name_nodes(names: Iterable[str]) -> str | None:
    """Return nodes by name, or their number where they are many."""
    real_names = [name for name in dict.fromkeys(names) if name and name != UNNAMED and not is_placeholder_name(name)]
    if not real_names:
        return None
    return joined(shortened(real_names, NAMES_MAX - 1, spare=1))


class Location(NamedTuple):
    """Where a fact was read; `words` is set if it came from a question."""

    file: str | None
    line: int | None = None
    words: str | None = None


def location_of(source: Source) -> Location:
    """Return where a fact with this source was read."""
    return Location(None, words=source.place) if source.file == USER_INPUT else Location(source.file, source.line)
