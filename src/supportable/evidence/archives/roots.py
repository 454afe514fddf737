"""Recognises the top folder (the root) of a support archive by the names in it, which may come in any order.

Each kind of archive has a layout with groups of markers: files or folders that are typical of it. A folder is a root once a marker of
every group was seen in it. So `a/basic-environment.txt` and `a/rpm.txt` together make `a` the root of a supportconfig.
"""

from collections.abc import Container

from supportable.evidence.archives.search_budget import SearchBudget
from supportable.evidence.layouts.layout import Layout, matches_path
from supportable.evidence.layouts.vendor_archives import LAYOUTS

_MARKERS = sorted({marker for layout in LAYOUTS for group in layout.markers for marker in group})
_FOLDER_MARKERS = [marker for marker in _MARKERS if marker.endswith("/")]
_FILE_MARKERS = [marker for marker in _MARKERS if not marker.endswith("/")]
MARKER_NAMES = {marker.rpartition("/")[2] for marker in _FILE_MARKERS}


def outermost_folder(name: str, folders: Container[str]) -> str | None:
    """Return the shortest of these folders that is `name` or holds it.

    >>> outermost_folder("a/b/c", {"a/b", "a/b/c"}), outermost_folder("a/bc", {"a/b"})
    ('a/b', None)
    """
    end = name.find("/")
    while end >= 0:
        if name[:end] in folders:
            return name[:end]
        end = name.find("/", end + 1)
    return name if name in folders else None


class RootFinder:
    """Collects markers as the files go by. `layouts` has the roots that are recognised so far, each with its layout."""

    def __init__(self, effort: SearchBudget) -> None:
        self.layouts: dict[str, Layout] = {}
        self._markers: dict[str, set[str]] = {}
        self._effort = effort

    def see_folder(self, folder: str) -> None:
        """Note the markers in the path of a folder that has a file: `a/sos_commands/host` gives `a` the marker `sos_commands/`."""
        path = f"{folder}/"
        for marker in _FOLDER_MARKERS:
            if marker in path and (end := path.find(f"/{marker}")) > 0:
                self._note(path[:end], marker)

    def see_file(self, name: str) -> None:
        """Note a file whose name is one of `MARKER_NAMES`: `a/n1/cib.xml` gives `a` the marker `*/cib.xml`."""
        for marker in _FILE_MARKERS:
            root, *rest = name.rsplit("/", marker.count("/") + 1)
            if matches_path(marker, "/".join(rest)):
                self._note(root, marker)

    def _note(self, root: str, marker: str) -> None:
        if root not in self._markers:
            # Each candidate stays in memory, so it counts against the limits.
            self._effort.keep(len(root))
        seen = self._markers.setdefault(root, set())
        seen.add(marker)
        for layout in LAYOUTS:
            if all(seen.intersection(group) for group in layout.markers):
                self.layouts.setdefault(root, layout)
