"""Finds the files and programs that the collector needs, and the account that must run a product's programs.

Some programs are not on PATH, so a `ProgramLocation` says where to look. For Oracle's `crsctl`, it says: find the line `crs_home=/u01/grid`
in `/etc/oracle/olr.loc`, then look in `/u01/grid/bin`. All paths are taken below `root`, which is `/` except in tests.
"""

import os
import re
from collections.abc import Sequence
from pathlib import Path

from supportable.evidence.collectors.items import ProgramLocation
from supportable.files.decoding import decode

HOMES_MAX = 8
"""The maximum number of folders from which one command is run."""

_READ_BYTES_MAX = 1024 * 1024


def glob_under(root: Path, pattern: str) -> list[Path]:
    """Return the paths that an absolute pattern matches below the root, in order."""
    if set(pattern).isdisjoint("*?["):
        path = root / pattern.lstrip("/")
        # The files in a folder that this user cannot enter are reported as "permission denied".
        is_folder_closed = os.access(path.parent, os.F_OK) and not os.access(path.parent, os.X_OK)
        return [path] if is_folder_closed or os.path.lexists(path) else []
    try:
        return sorted(root.glob(pattern.lstrip("/")))
    except OSError:
        return []


def find_programs(name: str, home: ProgramLocation, root: Path) -> list[Path]:
    """Return the distinct paths of a program in the folders of a home."""
    candidates = [folder / name for folder in _folders(home, root)]
    executables = [path for path in candidates if os.access(path, os.X_OK) and path.is_file()]
    if not executables and home.otherwise is not None:
        return find_programs(name, home.otherwise, root)
    by_real_path = {os.path.realpath(path): path for path in executables}
    return list(by_real_path.values())[:HOMES_MAX]


def existing_paths(homes: Sequence[ProgramLocation], root: Path) -> list[str]:
    """Return the distinct paths that these homes name and that exist."""
    by_real_path: dict[str, str] = {}
    for home in homes:
        for path in _folders(home, root):
            if os.access(path, os.F_OK):
                by_real_path.setdefault(os.path.realpath(path), str(path))
    return list(by_real_path.values())[:HOMES_MAX]


def has_line(file: Path, pattern: str) -> bool:
    """Return whether a line of a file matches a pattern."""
    return any(re.search(pattern, line) for line in _read_text(file).splitlines())


def _folders(home: ProgramLocation, root: Path) -> list[Path]:
    if not home.named_in:
        return glob_under(root, home.folder)
    parents = [root] if home.inside is None else _folders(home.inside, root)[:HOMES_MAX]
    text = "\n".join(_read_text(parent / home.named_in.lstrip("/")) for parent in parents)
    return [root / home.folder.format(path).lstrip("/") for path in _paths_named_in(text, home) if path.startswith("/")]


def _paths_named_in(text: str, home: ProgramLocation) -> list[str]:
    """Return the paths that the home's pattern finds in a text. One value may hold several, as in `SBD_DEVICE=/dev/sdb;/dev/sdc`."""
    paths: list[str] = []
    for line in text.splitlines():
        for match in re.finditer(home.pattern, line):
            is_excluded = home.unless and re.search(home.unless, match[0])
            if not is_excluded:
                paths += [path.strip() for path in match[1].split(";")]
    return paths


def _read_text(path: Path) -> str:
    """Return the start of a regular file, or "" if it cannot be read."""
    try:
        if not path.is_file():
            return ""
        with path.open("rb") as file:
            return decode(file.read(_READ_BYTES_MAX))
    except OSError:
        return ""


def command_as_owner(line: str, program: Path) -> tuple[str, ...] | None:
    """Return the command that lets root run `line` as the account that can modify the program, or `None` if that is not needed.

    Root must not run a program that a database account can replace, and such programs need that account's environment.
    """
    if os.geteuid() != 0:
        return None
    # Imported lazily: `--list` and `--script` also run on Windows, which has no `pwd` module.
    import pwd

    owner = _first_owner_besides_root(program)
    if owner == 0:
        return None
    try:
        account = pwd.getpwuid(owner).pw_name
    except KeyError:
        account = str(owner)
    # --session-command keeps it in the process group that is ended at the time limit: runuser(1).
    return ("runuser", "--login", "--shell", "/bin/sh", "--session-command", line, account)


def _first_owner_besides_root(program: Path) -> int:
    """Return the id of the first other user who owns the program, a link to it or a folder above either; 0 if root owns them all."""
    real = program.resolve()
    for path in (real, *real.parents, program, *program.parents):
        owner = path.lstat().st_uid
        if owner != 0:
            return owner
    return 0
