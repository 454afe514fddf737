"""Writes users' files so that each appears completely or not at all: first under a temporary name, and then renamed.

- `save_text` replaces a file without a copy. It is for reports, which can be made again.
- `save_draft` is for files that the user goes on to edit. It keeps the old `a.yaml` as `a.yaml.~1~`.
- `save_files` writes several files together. By default they are private, and replace nothing.

Links are followed, and a replaced file keeps its mode and owner. A stream (a device, a pipe, `/dev/stdout`) is written to, not replaced.
"""

import errno
import os
import shutil
import stat
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from itertools import count
from pathlib import Path

from supportable.errors import SupportableError, UsageError, reason_of
from supportable.files.temporary_folders import temporary_folder

_SQLITE = b"SQLite format 3\0"
_DUCKDB = b"DUCK"
"""It follows a checksum of eight bytes."""
_OUTPUT_STREAMS = (1, 2)


def save_text(path: Path, text: str, *, private: bool = False) -> None:
    """Write a report, or the new text of a file that the command is meant to change."""
    save_files([(path, text.encode())], replace=True, private=private)


def save_draft(path: Path, text: str) -> Path | None:
    """Write a file that its user may have edited. If it had other contents, keep those in a copy, and return that."""
    copy = None
    with _explain_errors(path):
        has_contents = path.is_file() and not _is_stream(path)
        if has_contents and path.read_bytes() == text.encode():
            return None
        with write_atomically(path) as temporary:
            write_to_disk(temporary, text.encode())
            if has_contents:
                copy = keep_copy(path)
    return copy


def keep_copy(path: Path) -> Path:
    """Copy a file to the first free name of `NAME.~1~`, `NAME.~2~` and so on, and return that."""
    numbered = (path.with_name(f"{path.name}.~{number}~") for number in count(1))
    copy = next(candidate for candidate in numbered if not os.path.lexists(candidate))
    with _explain_errors(copy), write_atomically(copy, replace=False) as temporary:
        shutil.copyfile(path, temporary)
        _copy_access(path, temporary)
    return copy


def save_files(files: Sequence[tuple[Path, bytes]], replace: bool = False, *, private: bool = True) -> None:
    """Write several files. None appears before all are on the disk, and then they appear in their order."""
    with ExitStack() as stack:
        # A file appears when its context is left, and the stack leaves the last one first.
        for path, data in reversed(files):
            stack.enter_context(_explain_errors(path))
            temporary = stack.enter_context(write_atomically(path, replace=replace, private=private))
            write_to_disk(temporary, data)


@contextmanager
def write_atomically(path: Path, *, replace: bool = True, private: bool = False) -> Iterator[Path]:
    """Yield the name of a file to create, which becomes `path` if the block succeeds. Raise `OSError` on failure.

    Only its owner can read a `private` file, whatever it replaces.
    """
    if path.is_dir():
        raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR))
    if not replace and os.path.lexists(path):
        raise FileExistsError(errno.EEXIST, os.strerror(errno.EEXIST))
    if _is_stream(path):
        from tempfile import gettempdir

        with temporary_file(Path(gettempdir())) as temporary:
            yield temporary
            _copy_to_stream(temporary, path)
        return
    target = Path(os.path.realpath(path))
    # A rename works only within one file system.
    with temporary_file(target.parent) as temporary:
        yield temporary
        flush_to_disk(temporary)
        if private:
            with suppress(PermissionError):  # The file system of a USB stick has no modes.
                temporary.chmod(0o600)
        elif target.exists():
            _copy_access(target, temporary)
        _move(temporary, target, replace)
        with suppress(OSError):  # Some file systems cannot flush a folder.
            flush_to_disk(target.parent)


@contextmanager
def temporary_file(below: Path) -> Iterator[Path]:
    """Yield a free name in a new temporary folder."""
    with temporary_folder(below) as folder:
        # The dot hides the file if its folder is read as an inventory.
        yield folder / ".new"


def free_name(file: Path) -> Path:
    """Return a numbered variant of a file name that does not exist yet."""
    numbered = (file.with_stem(f"{file.stem}-{number}") for number in count(2))
    return next(candidate for candidate in numbered if not candidate.exists())


def check_output_paths(paths: Sequence[Path], replace: bool) -> None:
    """Raise `UsageError` for paths that cannot or must not be written. Call this before doing any work."""
    refuse_conflicts(paths)
    for path in paths:
        if path.is_dir():
            raise UsageError(f"`{path}` is a folder", hint="specify a file name")
        if not path.parent.is_dir():
            raise UsageError(f"`{path.parent}` is not an existing folder", hint="create the folder first, or specify another path")
        if path.exists() and not replace:
            raise UsageError(f"`{path}` already exists", hint="specify another file, or use `--force` to replace it")


def refuse_conflicts(paths: Sequence[Path], beside: Sequence[Path] = ()) -> None:
    """Raise `UsageError` if one of `paths` is a database, or the same file as another of them or as one of the outputs `beside`."""
    seen = {Path(os.path.realpath(path)) for path in beside}
    for path in paths:
        with suppress(OSError):  # Writing reports what is wrong with the path.
            if _is_stream(path):
                continue
            if _is_database(path):
                raise UsageError(f"`{path}` is a case store or another database, and is never replaced", hint="specify another file")
        target = Path(os.path.realpath(path))
        if target in seen:
            raise UsageError(f"`{path}` is specified twice", hint="give each output its own file")
        seen.add(target)


def _is_database(path: Path) -> bool:
    # SQLite has the latest changes of `cases.sqlite` in `cases.sqlite-wal`, which must not be replaced either.
    with Path(os.path.realpath(path).removesuffix("-wal")).open("rb") as file:
        head = file.read(len(_SQLITE))
    return head == _SQLITE or head[8:12] == _DUCKDB


def _is_stream(path: Path) -> bool:
    try:
        mode = path.stat().st_mode
    except FileNotFoundError:
        return False
    return not stat.S_ISREG(mode) or _find_own_stream(path) is not None


def _find_own_stream(path: Path) -> int | None:
    """Return the handle that a link such as `/dev/stdout` names. The shell may have redirected that to a log, which must stay."""
    for handle in _OUTPUT_STREAMS:
        with suppress(OSError):
            if path.is_symlink() and os.path.samestat(path.stat(), os.fstat(handle)):
                return handle
    return None


def _copy_to_stream(file: Path, path: Path) -> None:
    handle = _find_own_stream(path)
    with file.open("rb") as source, open(handle or path, "wb", closefd=handle is None) as stream:
        shutil.copyfileobj(source, stream)


def _copy_access(original: Path, copy: Path) -> None:
    status = original.stat()
    # Only root may give a file away, but a member may keep its group. Windows has neither.
    with suppress(OSError, AttributeError):
        os.chown(copy, -1, status.st_gid)
        os.chown(copy, status.st_uid, -1)
    if copy.stat().st_mode != status.st_mode:
        copy.chmod(stat.S_IMODE(status.st_mode))


def write_to_disk(path: Path, data: bytes) -> None:
    """Write a file, and wait until it would survive a power cut."""
    path.write_bytes(data)
    flush_to_disk(path)  # A full disk may show only now.


def flush_to_disk(path: Path) -> None:
    """Wait until a file, or the entries of a folder, would survive a power cut."""
    # A folder can be opened only for reading, but Windows cannot flush a file that was opened that way.
    handle = os.open(path, os.O_RDONLY if path.is_dir() else os.O_RDWR)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)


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
    except OSError, AttributeError:
        if os.path.lexists(path):
            raise FileExistsError(errno.EEXIST, os.strerror(errno.EEXIST)) from None
        temporary.replace(path)


@contextmanager
def _explain_errors(path: Path) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise SupportableError(f"`{path}` cannot be written: {reason_of(error)}", hint="nothing was written") from None
