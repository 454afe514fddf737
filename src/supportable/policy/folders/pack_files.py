"""Where packs are, and which files a pack has."""

import os
import re
from collections.abc import Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path

from supportable.errors import ErrorDetail, Place, UsageError, reason_of
from supportable.files.decoding import decode

SHIPPED = Path(__file__).parents[2] / "packs"
BASE = SHIPPED / "base"
"""The vocabulary that no vendor owns. It has no `pack.yaml`, because it has no issuer and no clauses."""

VOCABULARY_PARTS = ("vocabulary.yaml", "vocabulary/*.yaml")
PACK_PARTS = (*VOCABULARY_PARTS, "clauses/*.yaml", "matrices/*.yaml", "topics/*.yaml", "rewritten.yaml", "asked.yaml")

FileContents = list[tuple[str, bytes]]
"""The files of one pack: each name, relative to the folder's parent, with its bytes."""


def pack_folders(extra: tuple[Path, ...] = ()) -> list[Path]:
    """Return the folders of the built-in packs and of `extra` (packs, or folders of packs).

    A folder in `extra` replaces a built-in pack with the same name, so that a newer one can be used before it is released.
    """
    extra_folders = pack_folders_in(extra)
    names = {_real_name(folder) for folder in extra_folders}
    return [*(folder for folder in _list_built_in() if folder.name not in names), *extra_folders]


@cache
def _list_built_in() -> list[Path]:
    is_file = os.path.isfile  # a `Path` for each `pack.yaml` would slow every start
    return [SHIPPED / name for name in sorted(os.listdir(SHIPPED)) if is_file(f"{SHIPPED}/{name}/pack.yaml")]  # noqa: PTH208


def _real_name(folder: Path) -> str:
    # Resolving a path is slow, and changes the last name only in these two cases.
    return folder.resolve().name if folder.name in ("", "..") or folder.is_symlink() else folder.name


def pack_folders_in(paths: Sequence[Path]) -> list[Path]:
    """Return the packs that a user named: each path is a pack, or a folder of packs."""
    folders: list[Path] = []
    for path in paths:
        if (path / "pack.yaml").is_file():
            folders.append(path)
            continue
        subfolders = sorted(entry for entry in path.iterdir() if (entry / "pack.yaml").is_file()) if path.is_dir() else []
        if not subfolders:
            raise UsageError(f"`{path}` is not a pack", hint="a pack is a folder with a `pack.yaml`")
        folders.extend(subfolders)
    return folders


def read_files(folder: Path, parts: Sequence[str] = PACK_PARTS) -> FileContents:
    """Return `pack.yaml` and the other files of a pack in a fixed order."""
    paths = [] if folder == BASE else [folder / "pack.yaml"]
    for part in parts:
        paths += sorted(folder.glob(part), key=lambda path: path.parts)  # On Windows, paths themselves sort without regard to case.
    try:
        return [(f"{folder.name}/{path.relative_to(folder).as_posix()}", path.read_bytes()) for path in paths]
    except OSError as error:
        raise UsageError(f"pack `{folder.name}` cannot be read: {reason_of(error)}", Place(str(error.filename))) from None


def decode_pack_file(file: str, data: bytes) -> str:
    """Return the text of a file, named as in `FileContents`. Signatures and stored copies need its bytes, so only the parser gets text."""
    shipped = SHIPPED / file
    # The names in an imported case could lead anywhere.
    is_inside = shipped.is_relative_to(SHIPPED) and ".." not in shipped.parts
    with suppress(OSError, ValueError):
        # Our own files are UTF-8. Reading them must not need the library, which is slow to import and absent while building.
        if is_inside and shipped.read_bytes() == data:
            return data.decode()
    return decode(data)


def is_installed(folder: Path) -> bool:
    """Return whether a pack is part of an installed program, as opposed to a checkout or a folder of the user's."""
    return folder.resolve().parent == SHIPPED.resolve() and not (SHIPPED.parents[2] / "pyproject.toml").is_file()


def is_vocabulary(file: str) -> bool:
    """Return whether a file, named as in `FileContents`, is part of a vocabulary."""
    return file.partition("/")[2].startswith(("vocabulary.", "vocabulary/"))


_REVISION = re.compile(rb"^revision: *[\"']?([^\"'\n]*)", re.M)
_ISSUER = re.compile(rb"^issuer: *[\"']?([\w.-]*)", re.M)


def revision_of(folder: Path) -> str:
    """Return the revision of a pack without parsing it, or an empty text if there is no pack."""
    return revision_in(_read_head(folder))


def issuer_of(folder: Path) -> bytes:
    """Return the issuer of a pack without parsing it."""
    match = _ISSUER.search(_read_head(folder))
    return match[1] if match else b""


def _read_head(folder: Path) -> bytes:
    try:
        return (folder / "pack.yaml").read_bytes()
    except OSError:
        return b""


def revision_in(head: bytes) -> str:
    """Return the revision that a `pack.yaml` names."""
    match = _REVISION.search(head)
    return match[1].decode("utf-8", "replace").strip() if match else ""


def advise_upgrade(files: Sequence[tuple[str, bytes]], name: str) -> list[ErrorDetail]:
    """For an invalid pack that is newer than its built-in counterpart, return the advice to upgrade the program."""
    built_in = revision_of(SHIPPED / name)
    revision = next((revision_in(data) for file, data in files if file.endswith("/pack.yaml")), "")
    if not built_in or revision <= built_in:
        return []
    hint = "install a newer version of supportable, or remove the pack (`supportable policy update --undo` if an update installed it)"
    message = f"this version of supportable cannot load revision {revision} of the pack `{name}`; its built-in revision is {built_in}"
    return [ErrorDetail(message, Place(f"{name}/pack.yaml"), hint)]
