"""Where the console (the web server) stores its data: a folder that only its owner can read, and optionally a PostgreSQL database.

Without PostgreSQL, the folder has two SQLite files: the console's own tables, and the *store* of support cases.
"""

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import NamedTuple

from supportable.errors import StoreError
from supportable.files.postgresql import describe_url

STORE_IN_POSTGRESQL = "postgresql://"
"""Stored in place of the URL of a case store, which may contain a password."""
DATABASE, CASES = "console.sqlite", "cases.sqlite"
_IN_USE = "`supportable serve link` prints a link to it; or stop it, or specify another folder with `--data`"


class Folder(NamedTuple):
    """The data folder, the case `store` if it is elsewhere, and the `url` of a PostgreSQL database that replaces the SQLite files.

    A URL may contain a password: print `shown` instead.
    """

    path: Path
    store: str = ""
    url: str = ""

    @property
    def database(self) -> Path | str:
        """The address for `open_database`."""
        return self.url or self.path / DATABASE

    @property
    def shown(self) -> str:
        """Where the data is, for messages."""
        return describe_url(self.url, "the database") if self.url else str(self.path)

    @property
    def scratch(self) -> Path:
        """The folder for uploads while they are read; emptied at every start."""
        return self.path / "console-scratch"

    @property
    def cases(self) -> str:
        """The address of the case store."""
        return self.store or self.url or str(self.path / CASES)


@contextmanager
def locked_folder(folder: Folder, hint: str = _IN_USE) -> Iterator[None]:
    """Create the folder, and keep other servers out of it. SQLite's lock works on every system, and ends with the process."""
    folder.path.mkdir(mode=0o700, parents=True, exist_ok=True)
    lock = folder.path / "console.lock"
    lock.touch(0o600)
    with closing(sqlite3.connect(lock, timeout=0, isolation_level=None)) as connection:
        try:
            connection.execute("PRAGMA journal_mode = OFF")
            connection.execute("BEGIN EXCLUSIVE")
        except sqlite3.Error:
            raise StoreError(f"a console is running on `{folder.path}` already", None, hint) from None
        yield
