"""Caches values that are slow to compute, such as parsed packs (the folders of YAML with vendors' rules), as files.

An entry's file name ends in a *stamp*, a checksum of its inputs, so changed inputs give another name. Entries are looked up in two folders,
in this order:

1. The user's, such as `~/.cache/supportable`. Its stamps are computed from file names, sizes and modification times, which is fast.
2. `PREBUILT`, which is filled at build time. Its stamps are computed from contents, because installation changes modification times.
   An entry that is found here is copied to the user's folder.

The entries contain code. They are loaded only if no other user can write them or, in `PREBUILT`, only users who can also modify the
program.
"""

import marshal
import os
import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import cached_property, lru_cache
from io import BytesIO
from pathlib import Path
from pickle import Pickler, load
from typing import Any
from zlib import adler32, crc32

PACKAGE = Path(__file__).parent.parent
PREBUILT = PACKAGE / "prebuilt"


def code_folders(*packages: str) -> tuple[str, ...]:
    """Return the folders of packages and of their subpackages, because a stamp covers the files of only one folder."""
    folders = []
    for package in packages:
        for folder, subfolders, _ in os.walk(PACKAGE / package):
            subfolders[:] = sorted(name for name in subfolders if name != "__pycache__")
            folders.append(folder)
    return tuple(folders)


PARSER_FOLDERS = code_folders("policy", "facts", "language", "files")
"""The folders of the code that parses and compiles packs. Everything built from packs depends on them."""

_PACKAGE_PREFIX = f"{PACKAGE}{os.sep}"
_SOURCE_SUFFIXES = (".yaml", ".py", ".txt", ".onnx")
_GROUP_OR_OTHERS_WRITE, _OTHERS_WRITE = 0o022, 0o002
_PACKAGE_STAMPS: dict[str, str] = {}
"""Stamps of the package's own folders, computed once per process."""


def cache_folder(environment: Mapping[str, str]) -> Path | None:
    """Return the cache folder, or `None` if `SUPPORTABLE_CACHE` is empty or there is no home folder."""
    if "SUPPORTABLE_CACHE" in environment:
        return Path(environment["SUPPORTABLE_CACHE"]) if environment["SUPPORTABLE_CACHE"] else None
    local = environment.get("LOCALAPPDATA", "")
    home = f"{environment['HOME']}/.cache" if environment.get("HOME") else ""
    platform_default = (local or home) if sys.platform == "win32" else (home or local)
    base = environment.get("XDG_CACHE_HOME") or platform_default
    return Path(base) / "supportable" if base else None


class CacheEntries:
    """The entries in a cache `folder` that depend on the current files in the `sources` folders, and on any further value in `also`.

    An untrusted or damaged entry is treated as missing, and a failed write is ignored. Entries of different `variant`s coexist. Instances
    that share `seen` reuse the first stamp computed for each folder.
    """

    def __init__(
        self,
        folder: Path | None,
        sources: Sequence[str],
        also: object = None,
        *,
        variant: Sequence[str] = (),
        seen: dict[str, str] | None = None,
    ) -> None:
        self._folder, self._sources, self._also = folder, sources, also
        self._prebuilding = folder == PREBUILT
        try:
            stamps = [stamp_of(source, seen) for source in sources]
        except OSError:
            self._folder, self._sources, stamps = None, (), []
        # Only what follows the dot is the stamp. `_write` removes the files that have the same name up to there.
        identity = crc32(os.pathsep.join([*sources, *variant]).encode(errors="replace"))
        self._name_suffix = f"-{identity:08x}.{fingerprint((sys.version, also, stamps))}"

    def load(self, name: str) -> Any:
        """Return the value of an entry, or `None`."""
        try:
            with open(self._find_trusted(name), "rb", buffering=0) as file:  # noqa: PTH123 - a `Path` for each entry would slow every start
                return load(file)  # noqa: S301 - only from a trusted file
        except Exception:  # a missing or damaged entry can raise anything; it is simply rebuilt
            return None

    def save(self, name: str, value: object) -> None:
        if self._prebuilding:
            from pickletools import optimize  # too slow for normal runs, but makes loading 25% faster

            self.write(name, optimize(dumps(value)))
        elif self._folder is not None:
            self.write(name, dumps(value))

    def file(self, name: str) -> Path | None:
        """Return the path of an entry's file, or `None` if there is no trusted one."""
        path = self._find_trusted(name)
        return Path(path) if path else None

    def write(self, name: str, data: bytes) -> None:
        """Write an entry's file and remove its versions with other stamps."""
        if self._prebuilding and (prebuilt := self._prebuilt_path(name)):
            _write(prebuilt, data, private=False)
        elif user_path := self._user_path(name):
            with suppress(OSError):
                _write(Path(user_path), data, private=True)

    def _find_trusted(self, name: str) -> str:
        """Return the path of a trusted file for the entry, or "". A prebuilt one is also copied to the user's folder."""
        user_path = self._user_path(name)
        if user_path and _is_private(user_path) and _is_private(str(self._folder)):
            return user_path
        prebuilt = self._prebuilt_path(name)
        if prebuilt is None:
            return ""
        program = Path(__file__)
        if not (_is_as_safe(prebuilt, program) and _is_as_safe(PREBUILT, program.parent)):
            return ""
        if user_path:
            with suppress(OSError):
                _write(Path(user_path), prebuilt.read_bytes(), private=True)
        return str(prebuilt)

    def _user_path(self, name: str) -> str:
        return "" if self._folder is None or self._prebuilding else f"{self._folder}{os.sep}{name}{self._name_suffix}"

    def _prebuilt_path(self, name: str) -> Path | None:
        return PREBUILT / f"{name}.{self._content_stamp}" if self._content_stamp else None

    @cached_property
    def _content_stamp(self) -> str:
        """The content-based stamp, or an empty string if no prebuilt entry can exist."""
        with suppress(OSError):
            is_all_shipped = self._sources and all(source.startswith(_PACKAGE_PREFIX) for source in self._sources)
            if is_all_shipped and (self._prebuilding or PREBUILT.is_dir()):
                return fingerprint((self._also, [_digest(source, stamp_of(source)) for source in self._sources]))
        return ""


def cached[Result](name: str, folders: Sequence[str], also: object, make: Callable[[], Result]) -> Result:
    """Return the result of `make`, cached for as long as the package `folders` and `also` are unchanged."""
    entries = CacheEntries(cache_folder(os.environ), code_folders(*folders), also)
    value: Result | None = entries.load(name)
    if value is None:
        value = make()
        entries.save(name, value)
    return value


def fingerprint(value: Any) -> str:
    """Return a 16-digit hexadecimal checksum of a value made of strings, numbers, tuples and lists."""
    data = marshal.dumps(value, 2)  # later marshal versions also encode object identity
    return f"{crc32(data):08x}{adler32(data):08x}"


def stamp_of(folder: str, seen: dict[str, str] | None = None) -> str:
    """Return the metadata stamp of a folder's files (empty if there are none), using `seen` as a cache."""
    stamps = _PACKAGE_STAMPS if folder.startswith(_PACKAGE_PREFIX) else seen
    if stamps is None:
        stamps = {}
    if folder not in stamps:
        states = _file_states(folder)
        stamps[folder] = fingerprint(states) if states else ""
    return stamps[folder]


def stamped_folders() -> set[str]:
    """Return the folders of this package that were stamped so far. Changing a file in one invalidates entries that this process used."""
    return set(_PACKAGE_STAMPS)


def _file_states(folder: str) -> list[tuple[str, int, int]]:
    """Return name, size and modification time of the files in a folder."""
    try:
        entries = os.scandir(folder)
    except FileNotFoundError, NotADirectoryError:
        return []
    with entries:
        files = [(entry.name, entry.stat()) for entry in entries if entry.name.endswith(_SOURCE_SUFFIXES)]
    return sorted([(name, state.st_size, state.st_mtime_ns) for name, state in files])


@lru_cache(maxsize=1024)
def _digest(folder: str, _stamp: str) -> str:
    """Return the content stamp of a folder. Its metadata stamp is only the key of the cache."""
    path, files = Path(folder), _file_states(folder)
    return fingerprint((path.name, [(name, (path / name).read_bytes()) for name, _, _ in files])) if files else ""


def _is_private(path: str) -> bool:
    """Return whether a file or folder exists, and only this user can write it."""
    try:
        state = os.stat(path)  # noqa: PTH116 - a `Path` for each entry would slow every start
    except OSError:
        return False
    if not hasattr(os, "getuid"):  # Windows
        return True
    return state.st_uid == os.getuid() and not state.st_mode & _GROUP_OR_OTHERS_WRITE


def _is_as_safe(path: Path, program: Path) -> bool:
    """Return whether a path exists and is writable only by this user or by users who can write `program`."""
    try:
        state, program_state = path.stat(), program.stat()
    except OSError:
        return False
    if not hasattr(os, "getuid"):  # Windows
        return True
    # That a group may write the program counts only if the path has the same group.
    comparable_bits = _GROUP_OR_OTHERS_WRITE if state.st_gid == program_state.st_gid else _OTHERS_WRITE
    program_writers = program_state.st_mode & comparable_bits
    further_writers = state.st_mode & _GROUP_OR_OTHERS_WRITE & ~program_writers
    return state.st_uid in (os.getuid(), program_state.st_uid) and not further_writers


def _write(file: Path, data: bytes, *, private: bool) -> None:
    """Write a file atomically and remove its versions with other stamps."""
    # Threads of one process may write at the same moment, each with its own `data`.
    temporary = file.with_name(f"writing-{os.getpid()}-{id(data)}")
    file.parent.mkdir(mode=0o700 if private else 0o755, parents=True, exist_ok=True)
    try:
        temporary.write_bytes(data)
        temporary.chmod(0o600 if private else 0o644)
        temporary.replace(file)
    except OSError:
        temporary.unlink(missing_ok=True)
        raise
    stem = f"{file.stem}."
    for name in os.listdir(file.parent):  # noqa: PTH208 - a `Path` for each file would slow the first run
        if name.startswith(stem) and name != file.name:
            file.with_name(name).unlink(missing_ok=True)


def dumps(value: object) -> bytes:
    """Return a pickle that loads quickly, in every supported Python."""
    data = BytesIO()
    _Pickler(data, 4).dump(_SharedParts().share(value))
    return data.getvalue()


class _SharedParts:
    """Gives equal texts, numbers and tuples one object, which a pickle then stores and loads only once.

    >>> first, second, third = _SharedParts().share([(1, "a"), tuple([1, "a"]), (True, "a")])
    >>> first is second, first is third
    (True, False)
    """

    def __init__(self) -> None:
        self._by_content: dict[object, object] = {}
        self._copies: dict[int, object] = {}

    def share(self, value: Any) -> Any:
        """Return an equal value that consists of shared parts."""
        if type(value) in (str, int):
            return self._by_content.setdefault(value, value)
        if id(value) not in self._copies:
            self._copies[id(value)] = self._copy(value)
        return self._copies[id(value)]

    def _copy(self, value: Any) -> object:
        if type(value) is list:
            return list(map(self.share, value))
        if type(value) is dict:
            return {self.share(key): self.share(part) for key, part in value.items()}
        if type(value) is not tuple and not _is_record(value):
            return value
        parts = list(map(self.share, value))
        # Equal parts are one object by now. Their ids, unlike their values, tell 1 from True.
        return self._by_content.setdefault((type(value), *map(id, parts)), tuple.__new__(type(value), parts))


def _is_record(value: object) -> bool:
    return isinstance(value, tuple) and hasattr(value, "_fields") and not hasattr(value, "__dict__")


class _Pickler(Pickler):
    def reducer_override(self, value: Any) -> Any:
        """Let `tuple.__new__` rebuild named tuples. Their own constructors are Python code, and a check loads ten thousand."""
        return (tuple.__new__, (type(value), tuple(value))) if _is_record(value) else NotImplemented
