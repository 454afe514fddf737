"""What people who keep packs right work with, beside the packs: lists of sentences, the typical systems and the scope.

In: the folder of a pack, or a file. Out: lists by document; systems. None of it is part of what a pack means, and a pack without
it has none.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

from supportable.authoring.scaffold import Listed, parse_work_list
from supportable.authoring.scope import Scope, parse_scopes
from supportable.authoring.systems import System, parse_systems
from supportable.errors import PackError, SupportableError, reason_of
from supportable.files.strict_yaml import read_marked
from supportable.files.yaml_checks import Problems
from supportable.files.yaml_nodes import Node
from supportable.policy.pack_files import SHIPPED

SYSTEMS = SHIPPED / "systems.yaml"
_Entry = TypeVar("_Entry")


def load_work_lists(folder: Path) -> dict[str, list[Listed]]:
    """Return the work lists of a pack by the document that each is of."""
    return {path.stem: parse_work_list(_read(path).decode("utf-8", "replace")) for path in sorted(folder.glob("sentences/*.txt"))}


def load_systems(path: Path = SYSTEMS) -> tuple[System, ...]:
    """Return the systems of a file; raise `PackError` with everything that is wrong with them."""
    return _load(path, parse_systems)


def load_scopes() -> tuple[Scope, ...]:
    """Return what the packs that ship cover, by product."""
    return _load(SHIPPED / "scope.yaml", parse_scopes)


def _load(path: Path, parse: Callable[[Node, Problems], tuple[_Entry, ...]]) -> tuple[_Entry, ...]:
    tree, found = read_marked(_read(path), path.name)
    problems = Problems(found)
    entries = parse(tree, problems) if tree is not None else ()
    if problems:
        raise PackError(problems)
    return entries


def _read(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError as error:
        raise SupportableError(f"`{path}` cannot be read: {reason_of(error)}", None, "fix or remove the file") from None
