"""The cache folder: where it is, whether its files can be trusted, and how they are stamped and written.

It is read only if it belongs to the user and nobody else may write it, because it holds code.
"""

from __future__ import annotations

import os
import sys
from _pickle import Pickler, loads  # the same as in `pickle`, whose import is a twentieth of a check
from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from io import BytesIO
from pathlib import Path
from typing import Any


def cache_folder(environment: Mapping[str, str]) -> Path | None:
    """Return where compiled packs are kept, `None` when `SUPPORTABLE_CACHE` is empty or there is no home."""
    if "SUPPORTABLE_CACHE" in environment:
        return Path(environment["SUPPORTABLE_CACHE"]) if environment["SUPPORTABLE_CACHE"] else None
    home = f"{environment['HOME']}/.cache" if environment.get("HOME") else environment.get("LOCALAPPDATA", "")
    base = environment.get("XDG_CACHE_HOME") or home
    return Path(base) / "supportable" if base else None


def read_trusted(path: Path) -> Any:
    """Return what a file of the cache holds; `None` where it is missing, damaged, or somebody else may have written it."""
    try:
        with path.open("rb", buffering=0) as file:
            return loads(file.readall()) if only_mine(path.parent.stat()) and only_mine(os.fstat(file.fileno())) else None
    except Exception:  # what is damaged can raise anything, and is only made anew
        return None


class _Pickler(Pickler):
    def reducer_override(self, value: Any) -> Any:
        """Have named tuples made by `tuple` itself: their own constructors are Python, and a check loads ten thousand."""
        if isinstance(value, tuple) and hasattr(value, "_fields") and not hasattr(value, "__dict__"):
            return tuple.__new__, (type(value), tuple(value))
        return NotImplemented


def dumps(value: object) -> bytes:
    """Return a pickle that loads quickly."""
    data = BytesIO()
    _Pickler(data).dump(value)
    return data.getvalue()


def save(path: Path, data: bytes) -> None:
    """Write a file of the cache, whole or not at all. That it cannot be written is no error."""
    # Threads of one process may write at the same moment, each with its own `data`.
    temporary = path.with_name(f"{path.name}.{os.getpid()}-{id(data)}")
    try:
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        temporary.write_bytes(data)
        temporary.chmod(0o600)
        temporary.replace(path)
    except OSError:
        with suppress(OSError):
            temporary.unlink()


def only_mine(state: os.stat_result) -> bool:
    """Return whether only this user can write a file or folder."""
    return not hasattr(os, "getuid") or (state.st_uid == os.getuid() and not state.st_mode & 0o022)


@cache
def code_states() -> str:
    """Return the stamp of the interpreter and of the code that parses and compiles packs."""
    return f"{sys.version}{[states(str(Path(__file__).parent.parent / package)) for package in ('policy', 'facts', 'language')]}"


def states(place: str) -> list[tuple[str, int, int]]:
    """Return name, size and modification time of the files in a folder."""
    try:
        entries = os.scandir(place)
    except (FileNotFoundError, NotADirectoryError):
        return []
    with entries:
        found = [(entry.name, entry.stat()) for entry in entries if entry.name.endswith((".yaml", ".py", ".onnx"))]
    return sorted((name, state.st_size, state.st_mtime_ns) for name, state in found)
