"""Makes processes take turns at reading, changing and replacing a file, so that none overwrites the change of another."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from supportable.errors import SupportableError, reason_of

_WAIT_MINUTES = 10


@contextmanager
def lock_for_update(path: Path) -> Iterator[None]:
    """Wait until no other process updates `path`. The lock is the empty file `.NAME.lock` beside it, and ends with its process."""
    # Imported lazily for fast startup.
    from filelock import FileLock, Timeout

    lock_file = path.parent / f".{path.name}.lock"
    with ExitStack() as stack:
        try:
            stack.enter_context(FileLock(lock_file, timeout=_WAIT_MINUTES * 60))
        except Timeout:
            message = f"another update has held `{lock_file}` for {_WAIT_MINUTES} minutes"
            raise SupportableError(message, hint="let it finish or stop it, and try again; nothing was changed") from None
        except OSError as error:
            message = f"`{lock_file}` cannot be written: {reason_of(error)}"
            raise SupportableError(message, hint="run the update as the user who owns that folder; nothing was changed") from None
        yield
