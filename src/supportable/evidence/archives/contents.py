"""Looks up the files of a support archive by the paths that its layout lists, separately for each machine.

A layout is the table of paths that are read in one kind of archive. Its paths are relative to the archive's top folder, so the file
`report.tgz/report/n1/cib.xml` is found by `*/cib.xml`. A section of a file has the path `FILE#TITLE`, such as `ha.txt#cibadmin -Q`.

Most archives are about one machine. A crm report has a folder for each node.
"""

import posixpath
from collections.abc import Iterator
from typing import NamedTuple

from supportable.evidence.archives.kept_files import KeptFile
from supportable.evidence.archives.survey import SupportArchive
from supportable.evidence.layouts.layout import SECTION, Layout, matches_path

_LINKS_MAX = 4


class MachineFiles(NamedTuple):
    """The files about one machine. `node` is the name of its folder, in an archive that has one for each node."""

    files: list[tuple[str, KeptFile]]
    node: str = ""

    def at(self, pattern: str) -> list[KeptFile]:
        """Return the files or sections at a path of the layout. A file that could not be read stands for its sections."""
        file_path = pattern.partition(SECTION)[0]
        return [file for path, file in self.files if path == file_path or matches_path(pattern, path)]


def contents_by_machine(archive: SupportArchive) -> list[MachineFiles]:
    """Return the contents of each machine. Files in the top folder belong to all."""
    all_contents = MachineFiles(list(_list_with_paths(archive)))
    machines = []
    for node in _node_folders(all_contents, archive.layout):
        files = [(path, file) for path, file in all_contents.files if posixpath.dirname(path) in ("", node)]
        machines.append(MachineFiles(files, node))
    return machines or [all_contents]


def _list_with_paths(archive: SupportArchive) -> Iterator[tuple[str, KeptFile]]:
    """Yield each file with its path in the layout. A link gets the content of its target, and a broken link is left out."""
    by_name = {file.name: file for file in archive.files}
    for file in archive.files:
        target = _follow_links(file, by_name, archive.root)
        if target is not None:
            path = file.name.removeprefix(f"{archive.root}/").removeprefix(archive.layout.prefix)
            yield f"{path}{SECTION}{file.title}" if file.title else path, target._replace(name=file.name)


def _follow_links(file: KeptFile, by_name: dict[str, KeptFile], root: str) -> KeptFile | None:
    """Return the kept file that a link leads to. Only names are compared, so no link leads out of the archive."""
    for _ in range(_LINKS_MAX):
        if not file.link:
            return file
        start = root if file.link.startswith("/") else posixpath.dirname(file.name)
        target = posixpath.normpath(f"{start}/{file.link}")
        if target not in by_name:
            return None
        file = by_name[target]
    return None


def _node_folders(all_contents: MachineFiles, layout: Layout) -> list[str]:
    """Return the folders that the list of nodes names, or that have a file such as `RUNNING`. If there is none, return all folders."""
    if not layout.node_markers:
        return []
    listed_nodes = {name for file in all_contents.at(layout.node_list) for name in file.text.split()}
    folders, nodes = set(), set()
    for path, _ in all_contents.files:
        if matches_path("*/*", path):
            folder = posixpath.dirname(path)
            folders.add(folder)
            if folder in listed_nodes or any(matches_path(marker, path) for marker in layout.node_markers):
                nodes.add(folder)
    return sorted(nodes or folders)
