"""Writes a bundle, the files that the collector gathered on one machine, atomically as a tar file, a zip file or a folder.

The bundle is readable only by its owner. Existing files are never overwritten, because they may be evidence.
"""

import gzip
import os
import shutil
import tarfile
import time
from collections.abc import Sequence
from contextlib import suppress
from io import BytesIO
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from supportable.errors import SupportableError, UsageError, reason_of
from supportable.files.save import check_output_paths, save_files

Members = Sequence[tuple[str, bytes]]
"""The files of a bundle: each one's relative path and content."""

_ZIP_EPOCH = 315_532_800  # 1980-01-01, the earliest time that a zip file can record.
_ZIP_UNIX = 3  # With this system of origin, the upper 16 bits of a member's attributes are its mode.
_ENDINGS = {".tar.gz": "tar", ".tgz": "tar", ".zip": "zip"}


def bundle_format(destination: str) -> str:
    """Return the bundle format for a path: `tar`, `zip` or `folder`. Raise `UsageError` for any other extension.

    >>> bundle_format("a.tar.gz"), bundle_format("evidence/")
    ('tar', 'folder')
    """
    if destination.endswith("/") or Path(destination).is_dir():
        return "folder"
    for ending, form in _ENDINGS.items():
        if destination.lower().endswith(ending):
            return form
    hint = "end the name with .tar.gz or .zip, or with / for a folder"
    raise UsageError(f"cannot tell the bundle format from the name `{destination}`", hint=hint)


def check_bundle_path(destination: str) -> None:
    """Raise `UsageError` if a bundle cannot or must not be written to this path. Call this before collecting."""
    path = Path(destination)
    if bundle_format(destination) != "folder":
        check_output_paths([path], replace=False)
    elif path.exists() and (not path.is_dir() or any(path.iterdir())):
        raise UsageError(f"`{destination}` already exists and is not empty", hint="specify another folder")
    elif not path.absolute().parent.is_dir():
        raise UsageError(f"`{path.parent}` is not an existing folder", hint="create the folder first, or specify another path")


def save_bundle(destination: str, members: Members, folder: str, when: float) -> None:
    """Write a bundle; in an archive, all members go under `folder`. On failure, write nothing and raise `SupportableError`."""
    form = bundle_format(destination)
    check_bundle_path(destination)
    if form == "folder":
        _save_folder(Path(destination), members)
        return
    archive_members = [(f"{folder}/{name}", data) for name, data in members]
    archive = _build_tar(archive_members, when) if form == "tar" else _build_zip(archive_members, when)
    save_files([(Path(destination), archive)])


def _build_tar(members: Members, when: float) -> bytes:
    buffer = BytesIO()
    with (
        gzip.GzipFile("", "wb", fileobj=buffer, mtime=when) as packed,
        tarfile.open(fileobj=packed, mode="w", format=tarfile.PAX_FORMAT) as tar,
    ):
        for name, data in members:
            info = tarfile.TarInfo(name)
            info.size, info.mtime, info.mode = len(data), int(when), 0o600
            tar.addfile(info, BytesIO(data))
    return buffer.getvalue()


def _build_zip(members: Members, when: float) -> bytes:
    buffer = BytesIO()
    with ZipFile(buffer, "w", ZIP_DEFLATED) as file:
        for name, data in members:
            info = ZipInfo(name, time.gmtime(max(when, _ZIP_EPOCH))[:6])
            info.create_system = _ZIP_UNIX
            info.external_attr = 0o600 << 16
            info.compress_type = ZIP_DEFLATED
            file.writestr(info, data)
    return buffer.getvalue()


def _save_folder(path: Path, members: Members) -> None:
    """Write to a temporary folder and rename it, so that the bundle appears complete."""
    temporary = path.absolute().with_name(f".{path.absolute().name}.{os.getpid()}")
    try:
        temporary.mkdir(0o700)
        for name, data in members:
            file = temporary / name
            file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            handle = os.open(file, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
            with os.fdopen(handle, "wb") as stream:
                stream.write(data)
                stream.flush()
                os.fsync(stream.fileno())
        # A rename can replace only an empty folder.
        temporary.rename(path)
    except BaseException as error:
        with suppress(OSError):
            shutil.rmtree(temporary)
        if isinstance(error, OSError):
            why = reason_of(error)
            raise SupportableError(f"`{path}` cannot be written: {why}", hint="nothing was written") from None
        raise
