"""Finds the default case store, and opens a store by its path or URL. Each kind of store is imported only when it is used."""

import re
from collections.abc import Mapping
from pathlib import Path
from urllib.parse import urlsplit

from supportable.case.stores.store import BUSY_S, CaseStore
from supportable.errors import UsageError
from supportable.files.data_folder import databases_folder
from supportable.files.moved import refuse_if_moved
from supportable.files.settings import read_settings

_SCHEME = re.compile(r"[a-zA-Z][a-zA-Z0-9+.-]+://")


def default_store(environment: Mapping[str, str]) -> str:
    """Return the default location of cases: `SUPPORTABLE_STORE`, or else a file in the user's data folder.

    >>> default_store({"HOME": "/home/eva"})
    '/home/eva/.local/share/supportable/cases.sqlite'
    """
    return environment.get("SUPPORTABLE_STORE") or str(databases_folder(environment) / "cases.sqlite")


def users_store(environment: Mapping[str, str]) -> str:
    """Return where a user keeps cases: as `default_store`, but the settings file comes before the data folder."""
    return default_store({"SUPPORTABLE_STORE": read_settings(environment).store, **environment})


def open_store(where: str, busy_s: float = BUSY_S) -> CaseStore:
    """Open the store at a path (SQLite) or a URL `postgresql://...`. A missing file is created by the first write."""
    if where.startswith(("postgresql://", "postgres://")):
        from supportable.case.stores.postgresql import PostgresqlStore

        return PostgresqlStore(where, busy_s)
    if _SCHEME.match(where):
        raise UsageError(f"`{urlsplit(where).scheme}` is not a case store", hint="specify a file, or a URL `postgresql://...`")
    if not where:
        raise UsageError("no location was given for the case store", hint="specify a file, or a URL `postgresql://...`")
    from supportable.case.stores.sqlite import SqliteStore

    try:
        path = Path(where).expanduser()
    except RuntimeError:
        raise UsageError(f"`{where}` names a user who has no home folder", hint="specify the file by its full path") from None
    refuse_if_moved(path, "`--store` or SUPPORTABLE_STORE")
    return SqliteStore(path, busy_s)
