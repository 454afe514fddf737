"""Writes one or several files atomically."""

from __future__ import annotations

import errno
import os
import stat
from collections.abc import Sequence
from contextlib import suppress
from itertools import count
from pathlib import Path

from supportable.errors import SupportableError, UsageError, reason_of


def save_text(path: Path, text: str, like: os.stat_result | None = None) -> None:
    """Write a file atomically, with the mode and, if permitted, the owner of `like`."""
    temporary = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        if like is not None:
            # The temporary file must not expose contents that only the owner could read before.
            temporary.touch(0o600)
        temporary.write_text(text, encoding="utf-8", newline="")
        if like is not None:
            with suppress(OSError, AttributeError):
                os.chown(temporary, like.st_uid, like.st_gid)
            temporary.chmod(stat.S_IMODE(like.st_mode))
        temporary.replace(path)
    except OSError as error:
        with suppress(OSError):
            temporary.unlink()
        raise SupportableError(f"`{path}` cannot be written: {reason_of(error)}", None, "nothing was written") from None


def save_public(path: Path, data: bytes) -> None:
    """Write a file atomically with default permissions. Raise `OSError` on failure."""
    temporary = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        _write(temporary, data, 0o666)
        temporary.replace(path)
    finally:
        temporary.unlink(missing_ok=True)


def free_name(file: Path) -> Path:
    """Return a numbered variant of a file name that does not exist yet."""
    numbered = (file.with_stem(f"{file.stem}-{number}") for number in count(2))
    return next(candidate for candidate in numbered if not candidate.exists())


def check_places(paths: Sequence[Path], replace: bool) -> None:
    """Raise `UsageError` for paths that cannot or must not be written. Call this before doing any work."""
    for path in paths:
        if path.is_dir():
            raise UsageError(f"`{path}` is a folder", None, "specify a file name")
        if not path.parent.is_dir():
            raise UsageError(f"`{path.parent}` is not an existing folder", None, "create the folder first, or specify another path")
        if path.exists() and not replace:
            raise UsageError(f"`{path}` already exists", None, "specify another file, or use `--force` to replace it")
    if len({path.resolve() for path in paths}) < len(paths):
        raise UsageError(
            f"`{paths[0]}` is specified twice", None, "use two files: the packet is sent, and the list of names stays with you"
        )


def save_files(files: Sequence[tuple[Path, bytes]], replace: bool = False) -> None:
    """Write all files or none, readable only by the owner. Each is written to a temporary file first, and then all are moved."""
    check_places([path for path, _ in files], replace)
    beside = [path.with_name(f".{path.name}.{os.getpid()}") for path, _ in files]
    moved: list[Path] = []
    path = files[0][0]
    try:
        for (place, data), temporary in zip(files, beside, strict=True):
            path = place
            _write(temporary, data)
        for (place, _), temporary in zip(files, beside, strict=True):
            path = place
            _move(temporary, path, replace)
            moved.append(path)
    except OSError as error:
        for temporary in beside:
            with suppress(OSError):
                temporary.unlink()
        if not replace:
            for done in moved:
                with suppress(OSError):
                    done.unlink()
        why = "no space left on device" if error.errno == errno.ENOSPC else reason_of(error)
        raise SupportableError(f"`{path}` cannot be written: {why}", None, "nothing was written") from None


def _write(path: Path, data: bytes, mode: int = 0o600) -> None:
    handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL | getattr(os, "O_BINARY", 0), mode)
    with os.fdopen(handle, "wb") as file:
        file.write(data)
        file.flush()
        os.fsync(file.fileno())


def _move(temporary: Path, path: Path, replace: bool) -> None:
    if replace:
        temporary.replace(path)
        return
    # Linking fails if the file was created in the meantime, whereas renaming would overwrite it. Some file systems have no links,
    # and Python in a browser has no `os.link`.
    try:
        os.link(temporary, path)
    except FileExistsError:
        raise
    except (OSError, AttributeError):
        temporary.replace(path)
    else:
        temporary.unlink()
