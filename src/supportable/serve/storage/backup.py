"""Checks, backs up, restores and moves the data of a console (the web server): its own database, and the store of support cases.

A backup is a zip of SQLite files, whichever database it came from, so it can be checked without a server and restored into either.
One has the console's tables, one the cases, and one the tokens that return only on request (`backup_tokens.py`).
"""

import os
import shutil
import tempfile
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import closing, contextmanager
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

from supportable.case.stores.places import open_store
from supportable.case.stores.store import verify_case
from supportable.errors import ErrorDetail, StoreError, UsageError
from supportable.files.moved import marked_as_moved
from supportable.files.postgresql import describe_url
from supportable.files.save import check_output_paths, write_atomically
from supportable.files.temporary_folders import temporary_folder
from supportable.serve.refusals import with_problems
from supportable.serve.storage.backup_tokens import TOKENS, SavedToken, set_tokens_aside, take_tokens
from supportable.serve.storage.copying import load_snapshot, require_empty, save_snapshot
from supportable.serve.storage.database import Database, open_database, open_url, schema_of
from supportable.serve.storage.folder import CASES, DATABASE, STORE_IN_POSTGRESQL, Folder, locked_folder


class CheckedContents(NamedTuple):
    """What a check found intact."""

    schema: int
    deployments: int
    fleets: int
    cases: int


class Backup(NamedTuple):
    """What a backup holds. `tokens` has all that are still valid, whether or not they were restored."""

    contents: CheckedContents
    tokens: list[SavedToken]


def require_console(folder: Folder) -> int:
    """Return the schema version; refuse a folder or database in which no console has run."""
    if schema := schema_of(folder.database):
        return schema
    hint = f"start `supportable serve`, or specify its {'database with `--database`' if folder.url else 'folder with `--data`'}"
    raise UsageError(f"no console has data in `{folder.shown}`", None, hint)


def with_last_store(folder: Folder) -> Folder:
    """Return a folder with the case store that its console last ran with."""
    require_console(folder)
    with open_database(folder.database) as database:
        store = database.setting("store")
    if store == STORE_IN_POSTGRESQL and "://" not in folder.store:
        raise UsageError("the cases of this console are in PostgreSQL", None, "specify their database with `--store postgresql://...`")
    return folder if store == STORE_IN_POSTGRESQL else folder._replace(store=store)


def check_folder(folder: Folder) -> CheckedContents:
    """Check the database, the digests of all stored facts and exports, and the hash chain of every case; raise with all problems."""
    schema = require_console(folder)
    with open_database(folder.database) as database:
        damage: list[str] = []
        if not folder.url:
            results = [row["integrity_check"] for row in database.rows("PRAGMA integrity_check")]
            damage += [f"{DATABASE}: {result}" for result in results if result != "ok"]
        damage += _find_digest_mismatches(database, "readings", ("deployment", "number"), "known")
        damage += _find_digest_mismatches(database, "fleet_files", ("fleet", "role"), "data")
        counts = database.rows("SELECT (SELECT count(*) FROM deployments) AS deployments, (SELECT count(*) FROM fleets) AS fleets")[0]
    with closing(open_store(folder.cases)) as store:
        cases = [row.case for row in store.cases()]
        damage += [f"case `{case}`: {problem.message}" for case in cases for problem in verify_case(store, case, None, None)]
    if damage:
        raise with_problems(503, [*map(ErrorDetail, damage), ErrorDetail("the data is damaged", None, "restore an earlier backup")])
    return CheckedContents(schema=schema, deployments=counts["deployments"], fleets=counts["fleets"], cases=len(cases))


def _find_digest_mismatches(database: Database, table: str, key: tuple[str, str], column: str) -> Iterator[str]:
    """Yield a message for each row that does not match its digest. Rows are read one by one, to limit memory and SQLite's locks."""
    owner, part = key
    query = f"SELECT digest, {column} FROM {table} WHERE tenant = 'local' AND {owner} = ? AND {part} = ?"  # noqa: S608 - our own names
    for row in database.rows(f"SELECT {owner}, {part} FROM {table}"):  # noqa: S608 - as above
        for stored in database.rows(query, row[owner], row[part]):
            content = stored[column]
            if sha256(content.encode() if isinstance(content, str) else content).hexdigest() != stored["digest"]:
                yield f"{owner} `{row[owner]}` is not as it was saved"


@contextmanager
def _temporary_folder(below: Path | None) -> Iterator[Folder]:
    with temporary_folder(below or Path(tempfile.gettempdir())) as path:
        yield Folder(path)


@contextmanager
def _snapshot(folder: Folder, below: Path | None) -> Iterator[Folder]:
    """Copy the data into a temporary folder, with the cases beside it."""
    with _temporary_folder(below) as copy:
        save_snapshot(folder, copy.path)
        with open_database(copy.database) as database:
            database.write("DELETE FROM settings WHERE name = 'store'")
            database.commit()
        yield copy


def save_backup(folder: Folder, target: Path, *, replace: bool = False) -> CheckedContents:
    """Write a checked backup, completely or not at all."""
    require_console(folder)
    check_output_paths([target], replace)
    with write_atomically(target, replace=replace, private=True) as written, _snapshot(folder, written.parent) as copy:
        with open_database(copy.database) as database:
            # The replies that are kept for repeated requests may hold secrets.
            database.write("DELETE FROM replies")
            database.commit()
        set_tokens_aside(copy.path)
        contents = check_folder(copy)
        with zipfile.ZipFile(written, "w", zipfile.ZIP_DEFLATED) as archive:
            for name in (DATABASE, CASES, TOKENS):
                archive.write(copy.path / name, name)
    return contents


@contextmanager
def _unpack(backup: Path, below: Path | None) -> Iterator[Folder]:
    """Unpack a backup into a temporary folder, which is created in `below` or else in the system's default place."""
    with _temporary_folder(below) as folder:
        try:
            with zipfile.ZipFile(backup) as archive:
                # Backups of versions up to 0.8.0 have no file of tokens.
                names = (DATABASE, CASES, TOKENS) if TOKENS in archive.namelist() else (DATABASE, CASES)
                for name in names:
                    (folder.path / name).touch(0o600)
                    with archive.open(name) as source, (folder.path / name).open("wb") as file:
                        shutil.copyfileobj(source, file)
                        file.flush()
                        os.fsync(file.fileno())
        except zipfile.BadZipFile, KeyError, zlib.error, EOFError, RuntimeError, ValueError:
            hint = "specify a file that `supportable serve backup` wrote; nothing was changed"
            raise StoreError(f"`{backup}` is not a backup of a console, or is damaged", None, hint) from None
        yield folder


def check_backup(backup: Path) -> Backup:
    """Check a backup as `check_folder` checks live data."""
    with _unpack(backup, None) as unpacked:
        return _prepare(unpacked, with_tokens=False)


def _prepare(unpacked: Folder, *, with_tokens: bool) -> Backup:
    """Check an unpacked backup, and make its database the one to restore."""
    return Backup(check_folder(unpacked), take_tokens(unpacked.path, restore=with_tokens))


def restore_backup(backup: Path, folder: Folder, *, with_tokens: bool = False) -> Backup:
    """Check a backup, and put it into a folder or database without data. Nothing is ever replaced.

    The tokens of enrolled nodes always return, and the others only `with_tokens`.
    """
    if folder.url:
        with open_url(folder.url) as target:
            require_empty(target, with_cases=True)
        with _unpack(backup, None) as unpacked:
            contents = _prepare(unpacked, with_tokens=with_tokens)
            load_snapshot(unpacked.path, folder.url)
        return contents
    with locked_folder(folder):
        existing = [name for name in (DATABASE, CASES) if (folder.path / name).exists()]
        if existing:
            hint = "move the data away, or specify a new folder with `--data`; nothing was changed"
            raise UsageError(f"`{folder.path}` already has {' and '.join(existing)}", None, hint)
        with _unpack(backup, folder.path) as unpacked:
            contents = _prepare(unpacked, with_tokens=with_tokens)
            for name in (CASES, DATABASE):
                (unpacked.path / name).replace(folder.path / name)
    return contents


def move_to_postgresql(folder: Folder, url: str) -> CheckedContents:
    """Copy a stopped SQLite console, with its keys and cases, into an empty database. The old files are marked as moved."""
    require_console(folder)
    # The cases may be in the target already, if the console ran with `--store`.
    with_cases = "://" not in folder.store or describe_url(folder.store, "the store") != describe_url(url, "the database")
    with open_url(url) as target:
        require_empty(target, with_cases=with_cases)
    with locked_folder(folder, "stop it first: what it saves during the move would be left behind"), _snapshot(folder, None) as copy:
        contents = check_folder(copy)
        sqlite_files = [folder.path / DATABASE] if "://" in folder.cases else [folder.path / DATABASE, Path(folder.cases).expanduser()]
        with marked_as_moved(sqlite_files, describe_url(url, "the database")):
            load_snapshot(copy.path, url, with_cases=with_cases)
    return contents
