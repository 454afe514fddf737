"""The packs installed by `supportable policy update`: their location, which of them are used, and which are signed.

After an upgrade of the program, a built-in pack may be newer than an installed one. The newer revision is used.
"""

from collections.abc import Iterable, Mapping
from pathlib import Path

from supportable.files.data_folder import data_folder, earlier_folders
from supportable.policy.folders.pack_files import SHIPPED, FileContents, issuer_of, pack_folders, read_files, revision_of

RECEIPT = "signed.yaml"
"""Written into an installed pack that came from a verified feed, and never taken from an update."""


def updates_folder(environment: Mapping[str, str]) -> Path | None:
    """Return the updates folder: `SUPPORTABLE_PACKS`, else the user's data folder; `None` if it is empty or there is no home.

    >>> str(updates_folder({"HOME": "/home/eva"})), updates_folder({"SUPPORTABLE_PACKS": ""})
    ('/home/eva/.local/share/supportable/packs', None)
    """
    return next(iter(updates_folders(environment)), None)


def updates_folders(environment: Mapping[str, str]) -> list[Path]:
    """Return the folders that may have updates, first the one in use: an earlier version for Windows may have filled several."""
    if "SUPPORTABLE_PACKS" in environment:
        return [Path(environment["SUPPORTABLE_PACKS"])] if environment["SUPPORTABLE_PACKS"] else []
    folders = [folder / "packs" for folder in (data_folder(environment), *earlier_folders(environment)) if folder]
    return sorted(folders, key=_recency, reverse=True) if len(folders) > 1 else folders


def _recency(folder: Path) -> tuple[float, bool]:
    """Return when updates were installed, and whether trusted keys are stored beside them."""
    installed = readable_folder(folder)
    return installed.stat().st_mtime if installed.is_dir() else 0, keys_folder(folder).is_dir()


def backup_path(folder: Path) -> Path:
    """Return the temporary path of a folder that is being replaced."""
    return folder.parent / f".{folder.name}.old"


def readable_folder(folder: Path) -> Path:
    """Return the folder, or its previous contents where a replacement was interrupted."""
    return backup_path(folder) if not folder.is_dir() and backup_path(folder).is_dir() else folder


def updated_packs(folder: Path | None, named: Iterable[Path | str] = ()) -> tuple[Path, ...]:
    """Return the installed updates that no built-in pack supersedes, and that are not replaced by a named pack."""
    if folder is None or not (folder := readable_folder(folder)).is_dir():
        return ()
    overridden = {folder.resolve().name for folder in pack_folders(tuple(Path(path) for path in named)) if folder.parent != SHIPPED}
    installed = sorted(path for path in folder.iterdir() if (path / "pack.yaml").is_file())
    return tuple(pack for pack in installed if pack.name not in overridden and not _is_superseded(pack))


def _is_superseded(folder: Path) -> bool:
    # A release may take the name of a pack that a company installs from its own feed. That is no earlier revision.
    built_in = SHIPPED / folder.name
    return revision_of(folder) <= revision_of(built_in) and issuer_of(folder) == issuer_of(built_in)


def keys_folder(folder: Path) -> Path:
    """Return the folder of the trusted keys. It is outside the updates folder, so that `--undo` does not remove them."""
    return folder.parent / f"{folder.name}.trusted"


def make_receipt(files: FileContents, key: str) -> bytes:
    """Return the record that these files of a pack were verified with a key."""
    return f"{_digest_line(files)}key: {key}\n".encode()


def is_signed(pack: Path) -> bool:
    """Return whether an installed pack came from a verified feed and was not edited since."""
    return (pack / RECEIPT).is_file() and (pack / RECEIPT).read_bytes().startswith(_digest_line(read_files(pack)).encode())


def is_unsigned_update(pack: Path, environment: Mapping[str, str]) -> bool:
    """Return whether a pack is an installed update that no verified feed vouches for."""
    folder = updates_folder(environment)
    return folder is not None and pack.absolute().parent in (folder.absolute(), backup_path(folder).absolute()) and not is_signed(pack)


def _digest_line(files: FileContents) -> str:
    from hashlib import sha256

    return f"sha256: {sha256(repr(sorted(files)).encode()).hexdigest()}\n"
