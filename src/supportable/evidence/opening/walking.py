"""Iterates over the files in a path (here also called a bundle), which can be a file, a directory, a zip archive or a tar archive.

A path is walked twice:

1. `list_bundle` yields a `ListedFile` for each file without opening it, so that `archives/survey.py` can find vendors' support archives.
2. `open_bundle` reads the files that those archives do not cover, and yields a `LoadedFile` with the bytes of each.

Every skipped file is yielded as `UnopenedFile` with a reason, so that it cannot be mistaken for a checked one. Iteration is lazy, and
nothing is written. Below, `name` is what the user is shown: `/tmp/case/n1/cib.xml` is `case/n1/cib.xml`.
"""

import errno
import os
import re
import stat
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from heapq import nsmallest
from io import BufferedReader, BytesIO
from itertools import count
from pathlib import Path
from typing import BinaryIO

from supportable.errors import EvidenceError, UsageError, reason_of
from supportable.evidence.archives.members import (
    BEGINNING_BYTES,
    BYTES_MAX,
    DEPTH_MAX,
    FILE_BYTES_MAX,
    FileRefused,
    ListedFile,
    LoadedFile,
    Quota,
    archive_kind,
    can_open,
    describe_oversized,
    entries_max,
    printable_name,
    reading_order,
    size_text,
)
from supportable.evidence.readers.reader import UnopenedFile

_ARCHIVE_NAME = re.compile(r"(?i)\.(?:zip|tgz|tbz2?|txz|tzst|tar(?:\.\w+)?)$")
_LINK = "a symbolic link, which is not followed"
# Opening a pipe without a writer would block forever, and a file can be replaced by a link after it was checked.
_FLAGS = os.O_RDONLY | getattr(os, "O_NONBLOCK", 0) | getattr(os, "O_CLOEXEC", 0) | getattr(os, "O_BINARY", 0) | getattr(os, "O_NOCTTY", 0)
_NOFOLLOW = getattr(os, "O_NOFOLLOW", 0)


def name_paths(paths: Sequence[Path]) -> list[str]:
    """Return the name under which each path is cited: its last part, after as many folders as tell it from the others.

    >>> name_paths([Path("/case/n1/cib.xml"), Path("/case/n2/cib.xml"), Path("/case/notes.txt")])
    ['n1/cib.xml', 'n2/cib.xml', 'notes.txt']
    """
    names = [_basename(path) for path in paths]
    places: dict[str, list[int]] = {}
    for place, name in enumerate(names):
        places.setdefault(name, []).append(place)
    for same_name_places in places.values():
        parts = {place: Path(os.path.abspath(paths[place])).parts[1:] for place in same_name_places}  # noqa: PTH100  # follows no link
        length = 1
        while len({path[-length:] for path in parts.values()}) < len(set(parts.values())):
            length += 1
        for place, path in parts.items():
            names[place] = "/".join((*path[-length:-1], names[place]))
    return [printable_name(name) for name in names]


def name_files(files: Iterable[tuple[str, bytes]]) -> list[tuple[str, bytes]]:
    """Return in-memory files with names that tell different contents apart.

    >>> name_files([("a", b"x"), ("a", b"y"), ("a", b"x")])
    [('a', b'x'), ('(2)/a', b'y'), ('a', b'x')]
    """
    versions: dict[str, list[bytes]] = {}
    named_files = []
    for name, data in files:
        contents = versions.setdefault(name, [])
        if data not in contents:
            contents.append(data)
        number = contents.index(data) + 1
        named_files.append((f"({number})/{name}" if number > 1 else name, data))
    return named_files


def is_yaml_file(path: Path) -> bool:
    """Return whether a path is a single file that is named as YAML, and is not packed."""
    with suppress(OSError, ValueError):
        if path.suffix in (".yaml", ".yml") and path.is_file():
            with path.open("rb") as file:
                return archive_kind(file.read(512)) is None
    return False


def open_bundle(path: Path, covered: Callable[[str], bool] | None = None, name: str = "") -> Iterator[LoadedFile | UnopenedFile]:
    """Yield each file in `path`, or why it was not read, in name order (archive order for a compressed tar).

    Only problems with `path` itself are raised: `UsageError` if it is missing or is neither a file nor a directory, and `EvidenceError` if
    it cannot be opened. What is `covered` is left out.
    """
    disk_path, quota = os.fspath(path), Quota(covered=covered)
    shown = printable_name(disk_path)
    try:
        name = name or printable_name(_basename(path))
        status = os.stat(disk_path)  # noqa: PTH116  # the rest of this module needs `os` as well
        if quota.is_covered(name):
            return
        if stat.S_ISDIR(status.st_mode):
            members = _read_directory(disk_path, _list_directory(disk_path), name, quota, 1)
        elif stat.S_ISREG(status.st_mode):
            members = _read_file_or_archive(_open_checked(disk_path, status, _FLAGS), name, quota)
        else:
            raise UsageError(f"`{shown}` is {_describe_special(status.st_mode)}", hint="save its contents to a file and specify that file")
    except (FileNotFoundError, NotADirectoryError, ValueError) as error:
        advice = "standard input is not read: save it to a file, and name that" if shown == "-" else "check the spelling of the path"
        raise UsageError(f"no such file or directory: `{shown}`", hint=advice) from error
    except FileRefused as refused:
        raise EvidenceError(f"`{shown}` was not read: {refused}", hint="try again when no other program is writing to it") from refused
    except OSError as error:
        hint = "ask its owner for read permission" if isinstance(error, PermissionError) else None
        raise EvidenceError(f"`{shown}` {_describe_read_error(error)}", hint=hint) from error
    yield from members
    if rest := quota.describe_skipped(name):
        yield rest


def open_files(
    files: Iterable[tuple[str, bytes]], bytes_max: int | None = None, covered: Callable[[str], bool] | None = None
) -> Iterator[LoadedFile | UnopenedFile]:
    """Like `open_bundle`, but for in-memory files given as names and bytes."""
    quota = Quota(bytes_max, covered)
    for name, data in files:
        if not quota.is_covered(_display_name(name)) and quota.admits(name):
            yield from _read_file_or_archive(BytesIO(data), _display_name(name), quota)
    if rest := quota.describe_skipped("(all files)"):
        yield rest


def list_bundle(path: Path, name: str = "") -> Iterator[ListedFile]:
    """Yield the files and links in `path` without opening them. What cannot be listed is left for `open_bundle` to report."""
    disk_path = os.fspath(path)
    with suppress(OSError, ValueError):
        name, status = name or printable_name(_basename(path)), path.stat()
        if stat.S_ISDIR(status.st_mode):
            yield from _directory_entries(disk_path, name, 1)
        elif stat.S_ISREG(status.st_mode):
            yield ListedFile(name, partial(_open_checked, disk_path, status, _FLAGS))


def list_files(files: Iterable[tuple[str, bytes]]) -> Iterator[ListedFile]:
    """Like `list_bundle`, but for in-memory files."""
    for name, data in files:
        yield ListedFile(_display_name(name), partial(BufferedReader, BytesIO(data)))


def _directory_entries(disk_path: str, name: str, depth: int) -> Iterator[ListedFile]:
    with suppress(OSError):
        with os.scandir(disk_path) as listing:
            children = nsmallest(entries_max(), listing, key=lambda child: child.name)
        for child in children:
            child_name = f"{name}/{printable_name(child.name)}"
            if child.is_symlink():
                yield ListedFile(child_name, BytesIO, os.readlink(child.path).replace(os.sep, "/"))  # noqa: PTH115
            elif child.is_file():
                yield ListedFile(child_name, partial(_open_without_following, child.path))
            elif child.is_dir() and depth < DEPTH_MAX:
                yield from _directory_entries(child.path, child_name, depth + 1)


def _open_without_following(disk_path: str) -> BinaryIO:
    return _open_checked(disk_path, os.lstat(disk_path), _FLAGS | _NOFOLLOW)


def _display_name(name: str) -> str:
    return printable_name(name.lstrip("/")) or "(unnamed file)"


def _basename(path: Path) -> str:
    # `.`, `..` and `/` have no name of their own, and a name must never begin with a slash.
    return (path.name if path.name not in ("", "..") else path.resolve().name) or "root"


def _list_directory(disk_path: str) -> tuple[list[str], int]:
    """Return the first names of a directory in reading order, and how many were omitted. A directory can hold millions of entries."""
    listed = count()
    with os.scandir(disk_path) as listing:
        all_names = (entry.name for entry, _ in zip(listing, listed, strict=False))
        # One more than the limit, to distinguish a directory that is exactly at the limit from one that exceeds it.
        names = nsmallest(entries_max(), all_names, key=reading_order)
    return names, next(listed) - len(names)


def _read_directory(
    disk_path: str, listing: tuple[list[str], int], name: str, quota: Quota, depth: int
) -> Iterator[LoadedFile | UnopenedFile]:
    entries, omitted = listing
    for entry in entries:
        child_path, child_name = os.path.join(disk_path, entry), f"{name}/{printable_name(entry)}"  # noqa: PTH118  # 20,000 `Path`s take a second
        if quota.is_covered(child_name):
            continue
        try:
            status = os.lstat(child_path)
            if not stat.S_ISDIR(status.st_mode):
                members = _read_entry(child_path, status, child_name, quota)
            elif depth >= DEPTH_MAX:
                members = iter([UnopenedFile(child_name, f"a directory more than {DEPTH_MAX} levels deep, which was not searched")])
            else:
                members = _read_directory(child_path, _list_directory(child_path), child_name, quota, depth + 1)
        except OSError as error:
            members = iter([UnopenedFile(child_name, _describe_read_error(error))])
        yield from members
    if omitted:
        quota.count_skipped(omitted)


def _read_entry(disk_path: str, status: os.stat_result, name: str, quota: Quota) -> Iterator[LoadedFile | UnopenedFile]:
    """Yield the contents of one directory entry. Links and special files are never opened."""
    if not quota.admits(name):
        return
    if stat.S_ISLNK(status.st_mode):
        yield UnopenedFile(name, _LINK, has_content=False)
    elif not stat.S_ISREG(status.st_mode):
        yield UnopenedFile(name, f"{_describe_special(status.st_mode)}, which is not read", has_content=False)
    else:
        try:
            file = _open_checked(disk_path, status, _FLAGS | _NOFOLLOW)
        except FileRefused as refused:
            yield UnopenedFile(name, str(refused))
        except OSError as error:
            yield UnopenedFile(name, _LINK if error.errno == errno.ELOOP else _describe_read_error(error))
        else:
            yield from _read_file_or_archive(file, name, quota)


def _open_checked(disk_path: str, checked_status: os.stat_result, flags: int) -> BinaryIO:
    """Open a file that was already checked with `stat`. Raise `FileRefused` if it has been replaced since."""
    file = os.fdopen(os.open(disk_path, flags), "rb")
    status = os.fstat(file.fileno())
    if not stat.S_ISREG(status.st_mode) or not os.path.samestat(status, checked_status):
        file.close()
        raise FileRefused("the file was replaced while it was being opened")
    return file


def _read_file_or_archive(file: BinaryIO, name: str, quota: Quota) -> Iterator[LoadedFile | UnopenedFile]:
    """Yield an open file, or its members if its content shows that it is an archive. Close it afterwards."""
    with file:
        try:
            # Seeking to the end does not give the size of files in /proc.
            size = len(file.getbuffer()) if isinstance(file, BytesIO) else os.fstat(file.fileno()).st_size
            kind = archive_kind(file.read(512))
            file.seek(0)
        except OSError as error:
            yield UnopenedFile(name, _describe_read_error(error))
            return
        if kind is None and size < 512 and _ARCHIVE_NAME.search(name):
            # Too little is left to tell what it is. A copy to a full disk leaves an empty file.
            yield UnopenedFile(name, "it is named as an archive, but is too short to be one", damaged_archive=name)
        elif kind is None:
            yield _read_plain_file(file, size, name, quota)
        elif size > BYTES_MAX:
            yield UnopenedFile(name, f"it is {size_text(size)}; archives over {size_text(BYTES_MAX)} are not opened")
        elif kind == "zip":
            # Imported lazily: most runs read one small file and need no archive support.
            from supportable.evidence.archives.zips import zip_members

            yield from zip_members(file, name, quota)
        elif can_open(kind):
            from supportable.evidence.archives.tars import packed_members, plain_members

            yield from plain_members(file, name, quota) if kind == "tar" else packed_members(file, kind, name, quota)
        else:
            yield UnopenedFile(name, f"{kind} archives are not supported: extract it and specify the directory")


def _read_plain_file(file: BinaryIO, size: int, name: str, quota: Quota) -> LoadedFile | UnopenedFile:
    try:
        if size > FILE_BYTES_MAX:
            quota.spend(BEGINNING_BYTES)
            return describe_oversized(name, size, file.read(BEGINNING_BYTES))
        # The reported size is unreliable: logs grow, and files in /proc report a size of 0.
        data = file.read(size + 1)
        if len(data) > size:
            data += file.read(FILE_BYTES_MAX + 1 - len(data))
        if len(data) > FILE_BYTES_MAX:
            return describe_oversized(name, len(data), data)
        quota.spend(len(data))
    except OSError as error:
        return UnopenedFile(name, _describe_read_error(error))
    except FileRefused as refused:
        return UnopenedFile(name, str(refused))
    return LoadedFile(name, data)


def _describe_special(mode: int) -> str:
    if stat.S_ISFIFO(mode):
        return "a named pipe"
    if stat.S_ISSOCK(mode):
        return "a socket"
    return "a device" if stat.S_ISCHR(mode) or stat.S_ISBLK(mode) else "neither a file nor a directory"


def _describe_read_error(error: OSError) -> str:
    return f"cannot be read: {reason_of(error)}"
