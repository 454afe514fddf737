"""The types in which `vendor_archives` describes a kind of support archive, and the matching of its path patterns.

A `Layout` says how to recognise the archive, and lists the items to read. `LayoutItem("etc/os-release", "usr/lib/os-release")` reads the
first of the two files that gives facts.
"""

import re
from collections.abc import Iterator
from enum import Enum, auto
from functools import cache
from typing import NamedTuple

from supportable.facts.fact import CollectedBy

SECTION = "#"
"""Separates a file from the title of one of its sections: `ha.txt#cibadmin -Q`."""
# Keeps `*` from matching names such as `.hidden`, `my.cnf~`, `my.cnf.bak`, `my.cnf.1`, `my.cnf.example` and the folder `old/`.
_NO_COPY = r"(?!\.|[^/]*(?:~|[._-](?:bak|old|orig|save|rpm(?:new|save|orig))|\.\d)(?:/|$)|[^/]*\.example$|(?:old|backups?)/)"


class ItemRole(Enum):
    """What an item shows, where that affects how it is read or whether it is missed."""

    SYSTEM = auto()
    PACKAGES = auto()
    CIB = auto()
    """Pacemaker's configuration."""
    COROSYNC = auto()
    HOST = auto()
    """It names the machine itself, and no other."""
    FILTERED = auto()
    """The tool keeps only some of its lines, so it shows no absence."""
    MIXED = auto()
    """It also has the output of commands that no reader knows, which is no damage."""
    START_OF_LOG = auto()
    """Only its beginning is read."""
    OTHER = auto()


class LayoutItem:
    """One piece of the present state, with the paths that may have it. The first path that gives facts is used.

    In a path, `*` stands for any part of a name, or any part of a section's title.
    """

    def __init__(self, *paths: str, role: ItemRole = ItemRole.OTHER) -> None:
        self.paths = paths
        self.role = role


class Layout(NamedTuple):
    """One kind of archive."""

    kind: CollectedBy
    markers: tuple[tuple[str, ...], ...]
    """A folder is such an archive if it has one path of each group. A path that ends in `/` is a folder."""
    items: tuple[LayoutItem, ...]
    dates: tuple[str, ...]
    """The files that begin with the time of collection."""
    folder_name: str = ""
    """A regular expression for the name that the tool gives its folder, with the groups `host` and `date`."""
    prefix: str = ""
    """A folder in which some versions keep all files."""
    node_markers: tuple[str, ...] = ()
    """For an archive with one folder a node: the files that show that a folder is a node's."""
    node_list: str = ""
    """For such an archive: the file with the names of the nodes."""
    stopped_marker: str = ""
    """For such an archive: the file that shows that the cluster is stopped on a node."""

    def paths(self) -> Iterator[str]:
        """Yield every path that is needed to read the archive."""
        for item in self.items:
            yield from item.paths
        yield from self.dates
        yield from self.node_markers
        if self.node_list:
            yield self.node_list


@cache
def _compile_pattern(pattern: str) -> re.Pattern[str]:
    """Return the regular expression for a path of a layout. A name with `*` never stands for a hidden file or a backup."""
    file, separator, title = pattern.partition(SECTION)
    names = []
    for name in file.split("/"):
        guard = _NO_COPY if "*" in name else ""
        names.append(guard + re.escape(name).replace(r"\*", "[^/]*"))
    return re.compile("/".join(names) + separator + re.escape(title).replace(r"\*", ".*"))


def matches_path(pattern: str, path: str) -> bool:
    """Whether a path of a layout stands for this path.

    >>> matches_path("etc/*.cnf", "etc/my.cnf"), matches_path("etc/*.cnf", "etc/old/my.cnf")
    (True, False)
    >>> matches_path("ha.txt#crm_mon *", "ha.txt#crm_mon -1")
    True
    """
    start, wildcard, _ = pattern.partition("*")
    if not wildcard:
        return path == pattern
    return path.startswith(start) and _compile_pattern(pattern).fullmatch(path) is not None
