"""Makes the hidden folders, such as `.supportable-3fa94c01d2e7`, in which files are written, and removes those of killed programs.

A folder in use has a locked file, whose lock ends with its process. A folder is removed only if it has that file, and nobody holds
the lock. So all others stay: a running program's, another user's or machine's, and any on Windows or a file system without locks.
"""

import os
import shutil
import stat
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import cache
from pathlib import Path

_PREFIX = ".supportable-"
_NO_LOCKS = (ImportError, OSError)
"""Windows and Python in a browser have no `fcntl`, and some file systems have no locks."""


@contextmanager
def temporary_folder(below: Path) -> Iterator[Path]:
    """Yield a new folder, and remove it afterwards."""
    _remove_abandoned(below.absolute())
    folder = below / f"{_PREFIX}{os.urandom(6).hex()}"
    # Others must not read a file before it has its mode. On Windows it would keep a private folder's rights, so there it inherits.
    folder.mkdir(0o777 if os.name == "nt" else 0o700)
    try:
        with ExitStack() as stack:
            with suppress(*_NO_LOCKS):
                stack.enter_context(_mark_as_in_use(folder))
            yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


@contextmanager
def _mark_as_in_use(folder: Path) -> Iterator[None]:
    import fcntl

    unlocked = folder / ".unlocked"
    with unlocked.open("xb") as file:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        # It gets its name only now, so that no other program finds it without the lock.
        unlocked.rename(_lock_file(folder))
        yield


def _lock_file(folder: Path) -> Path:
    # The locks on a network share may hold only on one machine.
    return folder / f".in-use-on-{os.uname().nodename}"


@cache
def _remove_abandoned(below: Path) -> None:
    """Remove the folders that killed programs have left. A process looks only once, because it may write many files in one place."""
    with suppress(OSError):
        for folder in below.glob(f"{_PREFIX}*"):
            with suppress(*_NO_LOCKS):
                _remove_if_abandoned(folder)


def _remove_if_abandoned(folder: Path) -> None:
    """Remove a folder of this user. Raise `OSError` if it has no lock file, or if that is locked."""
    import fcntl

    status = folder.lstat()
    if not stat.S_ISDIR(status.st_mode) or status.st_uid != os.geteuid():
        return
    with _lock_file(folder).open("r+b") as file:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    shutil.rmtree(folder, ignore_errors=True)
