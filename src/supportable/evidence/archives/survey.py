"""Finds the vendors' support archives among the files of a path, packed or not, in one pass.

Given `case.zip` with `sosreport-db1.tar.xz` and `notes.txt`, it finds the top folder (the root) of the sosreport, and keeps in memory the
files that `reading.py` will need. `notes.txt` is a loose file: one outside all support archives. Those are left to
`evidence/opening/walking.py`, which asks `ArchiveSurvey.covers` what to skip.

An archive inside another support archive is history, such as last month's crm report in a supportconfig, and is ignored.
"""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import BinaryIO, NamedTuple

from supportable.evidence.archives.kept_files import KeptFile, kept_if_small, kept_parts, may_be_listed
from supportable.evidence.archives.members import ArchiveStopped, FileRefused, ListedFile, OverLimit, TooLarge, archive_kind, can_open
from supportable.evidence.archives.roots import MARKER_NAMES, RootFinder, outermost_folder
from supportable.evidence.archives.search_budget import SearchBudget
from supportable.evidence.layouts.expected_items import describe_lost_archive
from supportable.evidence.layouts.layout import Layout
from supportable.evidence.layouts.vendor_archives import COMPANIONS, OWN_FILES, SUPPORTCONFIG
from supportable.facts.fact import ArchiveLoss, UnreadFile

NESTING_MAX = 3
"""Enough for a zip with the archive of `sos collect`, which holds each node's."""
_PACKED_NAMES = (".zip", ".tar", ".tgz", ".tbz", ".tbz2", ".txz", ".gz", ".bz2", ".xz", ".zst", ".tzst")
_TAR_NAME = re.compile(r"(?i)\.t(?:ar\b|gz|bz|xz|zst)[^/]*$")
_NEAR_TOP_DEPTH = 2
"""Down to this depth, a packed file is found under any name."""
_FOLDERS_MAX = 100_000
_COMPANION = re.compile(COMPANIONS)


class SupportArchive(NamedTuple):
    """The top folder of a support archive, its kept files, and why its packed file was not read to the end, if so."""

    root: str
    layout: Layout
    files: list[KeptFile]
    fault: UnreadFile | None = None


class ArchiveSurvey:
    """The support archives in one path. The whole search runs when it is created."""

    def __init__(self, entries: Iterable[ListedFile], bytes_max: int | None = None) -> None:
        self._effort = SearchBudget(bytes_max)
        self._roots = RootFinder(self._effort)
        self._kept: dict[str, list[KeptFile]] = {}  # By file name: the file, or its sections.
        self._faults: dict[str, str] = {}  # Why a packed file or a root was not read to its end.
        self._covered: set[str] = set()  # The roots and packed files that must not be read again as loose files.
        self.unread: list[UnreadFile] = []
        """What could be read neither as a support archive nor as loose files."""
        self.losses: dict[str, ArchiveLoss] = {}
        """The archives that were not read to their end, by name."""
        try:
            self._visit(self._count_entries(entries), "", 0, set())
        except ArchiveStopped as stopped:
            self._faults.update(dict.fromkeys(self._roots.layouts, str(stopped)))
            self.losses.update({root: _make_over_limit_loss(root) for root in self._roots.layouts})
        self._covered.update(self._roots.layouts)

    def archives(self) -> list[SupportArchive]:
        """Return the archives in name order."""
        layouts = self._roots.layouts
        archives = {}
        for root in sorted(layouts):
            if outermost_folder(root, layouts) == root:
                damaged_name = outermost_folder(root, self._faults)
                fault = UnreadFile(damaged_name, self._faults[damaged_name]) if damaged_name else None
                archives[root] = SupportArchive(root, layouts[root], [], fault)
        for name in sorted(self._kept):
            if root_of_file := outermost_folder(name, archives):
                archives[root_of_file].files.extend(self._kept[name])
        return list(archives.values())

    def covers(self, name: str) -> bool:
        """Whether a file or folder belongs to the support archives, so that it is no loose file."""
        if not self._covered:
            return False
        return outermost_folder(name, self._covered) is not None or _COMPANION.search(name) is not None

    def fragment(self, name: str) -> SupportArchive | None:
        """Return the listed sections of a loose file that was taken out of a supportconfig."""
        files = [file for file in self._kept.get(name, ()) if file.title]
        return SupportArchive(name.rpartition("/")[0], SUPPORTCONFIG, files) if files else None

    def _count_entries(self, entries: Iterable[ListedFile]) -> Iterator[ListedFile]:
        for entry in entries:
            self._effort.step()
            yield entry

    def _visit(self, entries: Iterable[ListedFile], container: str, nesting: int, loose_folders: set[str]) -> None:
        """Look at each entry of the path, or of the packed file `container`, which is `nesting` packed files deep.

        Add to `loose_folders` the folders of the files that were in no known root when they came. Their root may be recognised later.
        """
        # Entries mostly come folder by folder, so `root` and `is_near_top` are computed again only when the folder changes.
        current_folder = last_loose_folder = root = None
        is_near_top = True
        for entry in entries:
            folder, _, base_name = entry.name.rpartition("/")
            if base_name.startswith("._"):  # macOS adds these.
                continue
            if folder != current_folder:
                current_folder = folder
                is_near_top = folder.count("/", len(container)) <= _NEAR_TOP_DEPTH
                root = self._find_root(folder)
            if root is None and base_name in MARKER_NAMES:
                self._roots.see_file(entry.name)
                root = self._find_root(folder)
            may_be_top = folder == root or (root is None and is_near_top)
            if may_be_listed(entry.name, base_name):
                self._keep(entry.name, kept_parts(entry, self._effort))
            elif may_be_top and base_name.endswith(OWN_FILES):
                # The user may have put a deployment file into the archive's top folder.
                self._keep(entry.name, kept_if_small(entry))
            elif root is None and (is_near_top or base_name.endswith(_PACKED_NAMES)):
                self._look_inside(entry, nesting)
            is_new_loose_folder = root is None and folder != last_loose_folder
            if is_new_loose_folder and entry.name not in self._covered and not _COMPANION.search(entry.name):
                last_loose_folder = folder
                _add_folder(loose_folders, folder, container)

    def _find_root(self, folder: str) -> str | None:
        """Return the root that holds a folder. If none is known yet, note the markers in the folder's path, which may complete one."""
        layouts = self._roots.layouts
        if layouts and (root := outermost_folder(folder, layouts)):
            return root
        self._roots.see_folder(folder)
        return outermost_folder(folder, layouts) if layouts else None

    def _keep(self, name: str, files: Iterable[KeptFile]) -> None:
        if name in self._kept:
            return
        for file in files:
            self._effort.keep(len(file.text) + len(file.link))
            self._kept.setdefault(name, []).append(file)

    def _look_inside(self, entry: ListedFile, nesting: int) -> None:
        if entry.link or nesting >= NESTING_MAX:
            return
        # A file that cannot be opened is reported as a loose file.
        with suppress(FileRefused, OSError), entry.open() as file:
            kind = archive_kind(file.peek(512)[:512])  # type: ignore[attr-defined]
            if kind and can_open(kind):
                self._visit_packed(file, kind, entry.name, nesting)

    def _visit_packed(self, file: BinaryIO, kind: str, name: str, nesting: int) -> None:
        """Search a packed file, and record whether it is damaged and whether it is left to be read as loose files."""
        # Imported lazily: most runs need no archive library.
        from supportable.evidence.archives.entries import packed_entries

        layouts = self._roots.layouts
        roots_before = len(layouts)
        loose_folders: set[str] = set()
        fault = ""
        if nesting == 0:
            self._effort.enter(file)
        try:
            self._visit(packed_entries(file, kind, name, self._effort), name, nesting + 1, loose_folders)
        except (OverLimit, TooLarge) as refusal:
            fault = str(refusal)
            if len(layouts) > roots_before:
                self.losses[name] = _make_over_limit_loss(name)
        except FileRefused as refusal:
            fault = str(refusal)
            # A compressed log is refused too, because it holds no tar. That is no damaged archive.
            had_members = bool(loose_folders) or len(layouts) > roots_before
            if kind in ("zip", "tar") or had_members or _TAR_NAME.search(name):
                self.losses[name] = describe_lost_archive(name)
        if nesting == 0:
            self._effort.leave()
        if len(layouts) == roots_before:
            return  # It holds no support archive.
        has_loose_files = any(outermost_folder(folder, layouts) is None for folder in loose_folders)
        if fault:
            self._faults[name] = fault
        elif has_loose_files and nesting == 0:
            return  # `walking.py` opens it again for the loose files. It does not open an archive inside another.
        elif has_loose_files:
            self.unread.append(UnreadFile(name, "only the support archive in it was read: extract it to have its other files read"))
        self._covered.add(name)


def _make_over_limit_loss(name: str) -> ArchiveLoss:
    return ArchiveLoss(name, "is too large to be read to its end", "Extract it, remove the logs, and check the folder.")


def _add_folder(folders: set[str], folder: str, container: str) -> None:
    """Add a folder, unless one above it is there. With too many, the whole container stands for them."""
    if outermost_folder(folder, folders) is None:
        folders.add(folder if len(folders) < _FOLDERS_MAX else container)
