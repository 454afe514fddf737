"""The names of nodes and other items, and the placeholders for nodes that have none.

A placeholder is recognised by its form, because it is saved in deployment files, fleets' tables and the server's database.
"""

import re
from collections.abc import Sequence


def placeholder_name(label: str | int) -> str:
    """Return a name that only tells a node from the others. No host name has this form, and sentences omit it."""
    return f"({label})"


def is_only_counted(names: Sequence[str]) -> bool:
    """Return whether nodes are called `node 1`, `node 2` and so on, because only their number was given."""
    return all(name == f"node {number}" for number, name in enumerate(names, 1))


def is_placeholder_name(name: str) -> bool:
    """Return whether a name was made by `placeholder_name`.

    >>> is_placeholder_name(placeholder_name(2)), is_placeholder_name("(old) db1")
    (True, False)
    """
    return name.startswith("(") and name.endswith(")")


UNNAMED_MACHINE = placeholder_name("unnamed machine")
"""The machine of evidence that names none."""


class FullName(str):
    """A node's name that is compared with its domain, because another node has the same host name."""

    __slots__ = ()

    def __str__(self) -> str:
        return self  # `str(name)` keeps the mark.


def item_key(listing: str, name: str) -> str:
    """Return the key that identifies an item. Nodes are compared by host name, ignoring domain and case.

    >>> item_key("nodes", "EXN1.contoso.local")
    'exn1'
    """
    if listing != "nodes":
        return name.casefold()
    return FullName(name.casefold()) if type(name) is FullName else host_key(name)


def host_key(name: str) -> str:
    """Return a machine's name in lower case and without its domain. An address stays whole."""
    folded = name.casefold()
    if "." not in folded or re.fullmatch(r"[\d.:]+", folded):
        return folded
    return folded.partition(".")[0]
