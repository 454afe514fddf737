"""Find the column of an inventory that a name in a mapping means: `os_version` also finds the header `OS Version`."""

import re
from collections.abc import Iterable


def column_at(position: int) -> str:
    """Return the name of a column without a title."""
    return f"column {position}"


def is_untitled(name: str) -> bool:
    """Whether a name only gives the position of its column."""
    return re.fullmatch(r"column \d+", name) is not None


def resolve_column(name: str, columns: Iterable[str]) -> str:
    """Resolve a column name: an exact match, or else the only column that differs just in case, spaces and `_`.

    >>> resolve_column("os_version", ["OS Version", "OS"]), resolve_column("OS", ["os", "Os"])
    ('OS Version', 'OS')
    """
    known = list(columns)
    if name in known:
        return name
    similar = [column for column in known if _simplify(column) == _simplify(name)]
    return similar[0] if len(similar) == 1 else name


def _simplify(name: str) -> str:
    return name.casefold().replace("_", "").replace(" ", "")
