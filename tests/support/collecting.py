"""Runs the real collector on a folder that acts as a node's root. Only programs that a test puts there can be found."""

import shutil
from collections.abc import Sequence
from pathlib import Path

from supportable.evidence.archives.members import LoadedFile
from supportable.evidence.collectors.collect import Collection, collect
from supportable.evidence.collectors.items import CollectorItem
from supportable.evidence.collectors.linux import ITEMS
from supportable.evidence.opening.walking import open_bundle

SYSTEM = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


class Node:
    """The files and programs of one machine."""

    def __init__(self, root: Path, host: str) -> None:
        self.root, self.host = root, host
        self.variables = {"PATH": str(root / "usr/bin"), "HOME": str(root / "home")}
        self.real("cat")

    def write(self, path: str, text: str) -> Path:
        file = self.root / path.lstrip("/")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def link(self, path: str, real: Path | str) -> None:
        link = self.root / path.lstrip("/")
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(real)

    def real(self, *programs: str) -> None:
        """Link these programs into the node, if this machine has them."""
        for program in programs:
            if found := shutil.which(program, path=SYSTEM):
                self.link(f"/usr/bin/{program}", found)

    def collect(self, *, login: bool = False, items: Sequence[CollectorItem] = ITEMS, limit_s: int | None = None) -> Collection:
        place = self.root.parent / f"{self.root.name}{'-login' * login}.tar.gz"
        when = 1_798_000_000, "2026-12-23T04:26:40Z"
        return collect(str(place), self.host, *when, self.variables, limit_s, items=items, root=self.root, login=login)


def everything_in(collection: Collection) -> str:
    """Return the text of all files in a bundle, including its manifest."""
    return "\n".join(member.data.decode() for member in open_bundle(Path(collection.place)) if isinstance(member, LoadedFile))
