"""The case store in one SQLite file. A store belongs to the thread that opened it.

The journal is a rollback journal, not a write-ahead log, so every acknowledged event is in the one file, however it is copied or the
program ended. `synchronous` is EXTRA, not FULL, so the deletion of the journal, which is the commit, is on the disk before an event is
acknowledged (sqlite.org/pragma.html#pragma_synchronous).
"""

from __future__ import annotations

import os
import sqlite3
import zlib
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from hashlib import sha256
from pathlib import Path
from typing import Any
from urllib.parse import quote

from supportable.case.events import Event
from supportable.case.stores.store import (
    BUSY_S,
    NOTHING,
    SUMMARY_OF_NOTHING,
    Addition,
    CaseRow,
    Removal,
    addition,
    check_first,
    content_from,
    damaged,
    event_from_row,
    row_of_case,
    unknown_case,
)
from supportable.errors import StoreError, reason_of

VERSION_TABLE = "supportable_store"

_APPEND_ONLY = """
CREATE TRIGGER {table}_never_change BEFORE UPDATE ON {table} BEGIN SELECT RAISE(ABORT, '{table} are only added'); END;
CREATE TRIGGER {table}_never_go BEFORE DELETE ON {table} BEGIN SELECT RAISE(ABORT, '{table} are only added'); END;
CREATE TRIGGER {table}_never_replaced BEFORE INSERT ON {table}
WHEN EXISTS (SELECT 1 FROM {table} WHERE {same})
BEGIN SELECT RAISE(ABORT, '{table} are only added'); END;
"""
"""Formatted with our own names only. The third trigger is for `INSERT OR REPLACE`, which deletes without firing delete triggers."""

_TABLES = """
CREATE TABLE supportable_store (version INTEGER NOT NULL);
INSERT INTO supportable_store VALUES (0);
CREATE TABLE cases (
    id TEXT NOT NULL PRIMARY KEY, first_at TEXT NOT NULL, last_at TEXT NOT NULL,
    number INTEGER NOT NULL, digest TEXT NOT NULL, summary TEXT NOT NULL
);
CREATE TABLE events (
    case_id TEXT NOT NULL REFERENCES cases (id), number INTEGER NOT NULL, at TEXT NOT NULL, kind TEXT NOT NULL,
    body TEXT NOT NULL, previous TEXT NOT NULL, digest TEXT NOT NULL,
    PRIMARY KEY (case_id, number)
);
CREATE TABLE contents (digest TEXT NOT NULL PRIMARY KEY, compressed BLOB NOT NULL);
CREATE TABLE case_contents (
    case_id TEXT NOT NULL REFERENCES cases (id), digest TEXT NOT NULL REFERENCES contents (digest),
    PRIMARY KEY (case_id, digest)
);
CREATE TRIGGER cases_never_go BEFORE DELETE ON cases BEGIN SELECT RAISE(ABORT, 'cases are only added'); END;
CREATE TRIGGER cases_only_grow BEFORE UPDATE ON cases
WHEN NEW.id IS NOT OLD.id OR NEW.first_at IS NOT OLD.first_at OR NEW.number <= OLD.number
BEGIN SELECT RAISE(ABORT, 'cases only grow'); END;
CREATE TRIGGER cases_never_replaced BEFORE INSERT ON cases
WHEN EXISTS (SELECT 1 FROM cases WHERE id = NEW.id)
BEGIN SELECT RAISE(ABORT, 'cases are only added'); END;
"""

_TEXTS = """
CREATE TABLE texts (
    case_id TEXT NOT NULL, number INTEGER NOT NULL, salt TEXT NOT NULL, texts TEXT NOT NULL,
    PRIMARY KEY (case_id, number), FOREIGN KEY (case_id, number) REFERENCES events (case_id, number)
);
CREATE TRIGGER texts_never_change BEFORE UPDATE ON texts BEGIN SELECT RAISE(ABORT, 'texts are only added or removed'); END;
DROP TRIGGER events_never_change;
CREATE TRIGGER events_never_change BEFORE UPDATE ON events
WHEN NEW.body IS NOT '{}' OR NEW.case_id IS NOT OLD.case_id OR NEW.number IS NOT OLD.number OR NEW.at IS NOT OLD.at
OR NEW.kind IS NOT OLD.kind OR NEW.previous IS NOT OLD.previous OR NEW.digest IS NOT OLD.digest
OR NOT EXISTS (SELECT 1 FROM events WHERE case_id = OLD.case_id AND kind = 'removed' AND number > OLD.number)
BEGIN SELECT RAISE(ABORT, 'events are only added'); END;
DROP TRIGGER contents_never_go;
CREATE TRIGGER contents_never_go BEFORE DELETE ON contents
WHEN NOT EXISTS (SELECT 1 FROM events WHERE kind = 'removed')
BEGIN SELECT RAISE(ABORT, 'contents are only added'); END;
DROP TRIGGER case_contents_never_go;
CREATE TRIGGER case_contents_never_go BEFORE DELETE ON case_contents
WHEN NOT EXISTS (SELECT 1 FROM events WHERE case_id = OLD.case_id AND kind = 'removed')
BEGIN SELECT RAISE(ABORT, 'case_contents are only added'); END;
"""
"""Names and free text are stored apart from the events, so that they can be erased, but only after an event records it."""

MIGRATIONS = (
    _TABLES
    + _APPEND_ONLY.format(table="events", same="case_id = NEW.case_id AND number = NEW.number")
    + _APPEND_ONLY.format(table="contents", same="digest = NEW.digest")
    + _APPEND_ONLY.format(table="case_contents", same="case_id = NEW.case_id AND digest = NEW.digest"),
    _TEXTS,
)
"""Step n migrates schema n to schema n + 1; a released step never changes."""

_PRAGMAS = (
    "PRAGMA synchronous = EXTRA",
    "PRAGMA fullfsync = ON",  # macOS: without it, fsync does not reach the disk
    "PRAGMA foreign_keys = ON",
    "PRAGMA secure_delete = ON",  # what is removed is overwritten
    "PRAGMA cell_size_check = ON",  # finds a torn page when it is read, not later
    "PRAGMA trusted_schema = OFF",
)

_NOTHING_SAVED = "nothing was saved, and the existing data is intact"
_MESSAGES = {
    sqlite3.SQLITE_BUSY: ("is locked by another program", "try again when it has finished"),
    sqlite3.SQLITE_LOCKED: ("is locked by another program", "try again when it has finished"),
    sqlite3.SQLITE_READONLY: ("is read-only", f"{_NOTHING_SAVED}; check the write permission on the file and its folder"),
    sqlite3.SQLITE_FULL: ("cannot grow: the disk is full", f"{_NOTHING_SAVED}; free some space, then try again"),
    sqlite3.SQLITE_IOERR: (
        "cannot be read or written: disk I/O error",
        "check the disk (full? unplugged?), then the case: the last entry was saved completely or not at all",
    ),
    sqlite3.SQLITE_TOOBIG: ("cannot store a value this large", _NOTHING_SAVED),
    sqlite3.SQLITE_CANTOPEN: ("cannot be opened", "check the permissions on the file and its folder"),
    sqlite3.SQLITE_PERM: ("cannot be opened", "check the permissions on the file and its folder"),
    sqlite3.SQLITE_NOTADB: ("is not a case store", "specify another file; this one was not changed"),
}


class SqliteStore:
    """A store in a file, which the first write creates; until then the store is empty."""

    def __init__(self, path: Path, busy_s: float = BUSY_S) -> None:
        self._path, self._busy_s = path, busy_s
        self._where = str(path)
        self._open: sqlite3.Connection | None = None
        self._file: tuple[int, int] | None = None
        if os.path.isdir(path):  # noqa: PTH112 - unlike `Path.is_dir`, it does not raise for a folder that we cannot read
            raise StoreError(f"{self._where}: is a directory, not a case store", hint=f"specify a file, such as `{path / 'cases.sqlite'}`")
        try:
            with self._explain_errors():
                self._reader()
        except StoreError:
            self._disconnect()
            raise

    def create(self) -> None:
        """Create or migrate the tables now, instead of at the first write."""
        with self._writing():
            pass

    def append(
        self,
        events: Sequence[Event],
        summary: Mapping[str, Any] | None = None,
        contents: Mapping[str, bytes] | None = None,
        removal: Removal = NOTHING,
    ) -> None:
        """Store events of one case atomically; raises `CaseConflict` if another writer appended first."""
        added = addition(events, summary, contents)
        with self._writing() as connection:
            head = connection.execute("SELECT number, digest FROM cases WHERE id = ?", (added.case,)).fetchone()
            check_first(added, head)
            if head is not None:
                self._check_last(connection, added.case, head)
            _write(connection, added, new=head is None)
            _remove(connection, added.case, removal)

    def events(self, case: str) -> tuple[Event, ...]:
        """Return the log of a case."""
        with self._reading() as connection:
            self._head(connection, case)
            # A store with schema 1 has no table `texts` until it is written to.
            beside = "salt, texts FROM events LEFT JOIN texts USING (case_id, number)"
            if self._version(connection) == 1:
                beside = "NULL, NULL FROM events"
            query = f"SELECT case_id, number, at, kind, body, previous, digest, {beside} WHERE case_id = ? ORDER BY number"
            rows = connection.execute(query, (case,)).fetchall()
        return tuple(event_from_row(row, self._where) for row in rows)

    def head(self, case: str) -> tuple[int, str]:
        """Return number and digest of the last acknowledged event."""
        with self._reading() as connection:
            return self._head(connection, case)

    def cases(self) -> tuple[CaseRow, ...]:
        """List all cases by their ids."""
        with self._reading() as connection:
            if connection is None:
                return ()
            rows = connection.execute("SELECT id, first_at, last_at, number, summary FROM cases ORDER BY id").fetchall()
        return tuple(row_of_case(row, self._where) for row in rows)

    def save_content(self, data: bytes) -> str:
        """Store bytes once, and return their digest."""
        digest = sha256(data).hexdigest()
        with self._writing() as connection:
            _save_content(connection, digest, zlib.compress(data))
        return digest

    def content(self, digest: str) -> bytes:
        """Return the bytes of that digest."""
        with self._reading() as connection:
            row = connection and connection.execute("SELECT compressed FROM contents WHERE digest = ?", (digest,)).fetchone()
        return content_from(row[0] if row else None, digest, self._where)

    def contents_of(self, case: str) -> tuple[str, ...]:
        """List the digests of the contents that the events of a case refer to."""
        with self._reading() as connection:
            self._head(connection, case)
            return tuple(
                digest for (digest,) in connection.execute("SELECT digest FROM case_contents WHERE case_id = ? ORDER BY digest", (case,))
            )

    def close(self) -> None:
        """Close the file."""
        if self._open is not None:
            self._open.close()
            self._open = None

    def _head(self, connection: sqlite3.Connection | None, case: str) -> tuple[int, str]:
        row = connection and connection.execute("SELECT number, digest FROM cases WHERE id = ?", (case,)).fetchone()
        if row:
            return row[0], row[1]
        existing = connection.execute("SELECT id FROM cases ORDER BY id").fetchall() if connection else ()
        raise unknown_case(case, [str(name) for (name,) in existing], self._where)

    def _check_last(self, connection: sqlite3.Connection, case: str, head: tuple[int, str]) -> None:
        """Refuse to write after an event that is no longer the one acknowledged."""
        row = connection.execute("SELECT digest FROM events WHERE case_id = ? AND number = ?", (case, head[0])).fetchone()
        if row != (head[1],):
            raise damaged(self._where, f"event {head[0]} of case `{case}` is no longer the one that was acknowledged")

    @contextmanager
    def _reading(self) -> Iterator[Any]:
        """Yield a connection in one transaction, so that reads are consistent; `None` if the store does not exist yet."""
        with self._explain_errors():
            connection = self._reader()
            if connection is None:
                yield None
                return
            connection.execute("BEGIN")
            try:
                yield connection
            finally:
                _roll_back(connection)

    @contextmanager
    def _writing(self) -> Iterator[sqlite3.Connection]:
        """Yield a connection in a transaction that excludes other writers, and commit unless the block raises."""
        with self._explain_errors():
            connection = self._reader() or self._create_file()
            connection.execute("BEGIN IMMEDIATE")
            try:
                _migrate(connection, self._version(connection))
                yield connection
                connection.execute("COMMIT")
            except BaseException:
                _roll_back(connection)
                raise

    @contextmanager
    def _explain_errors(self) -> Iterator[None]:
        """Convert errors of SQLite and the system to `StoreError`, and close the connection so that the next use starts clean."""
        try:
            yield
        except sqlite3.ProgrammingError:
            raise  # a bug in the caller, such as use from another thread
        except sqlite3.Error as error:
            self._disconnect()
            # The low byte is the primary code (sqlite.org/rescode.html).
            code = getattr(error, "sqlite_errorcode", sqlite3.SQLITE_ERROR) & 0xFF
            what, hint = _MESSAGES.get(code, ("", ""))
            if not what:
                raise damaged(self._where, f"is damaged: {error}") from None
            waited = f" (waited {self._busy_s:g} s)" if code == sqlite3.SQLITE_BUSY else ""
            raise StoreError(f"{self._where}: {what}{waited}", hint=hint) from None
        except OSError as error:
            self._disconnect()
            raise StoreError(f"{self._where}: cannot be opened: {reason_of(error)}", hint=_MESSAGES[sqlite3.SQLITE_PERM][1]) from None

    def _disconnect(self) -> None:
        try:
            self.close()
        except sqlite3.Error:
            self._open = None

    def _reader(self) -> sqlite3.Connection | None:
        """Return the connection, or `None` while there is no file, or only an empty one."""
        file = self._identity()
        if self._open is not None and file != self._file:
            self._disconnect()  # the file was moved or replaced: writes to the old one would be lost
        if self._open is None and file is not None:
            # mode=rw: SQLite itself never creates the file, which it would do with the permissions of the umask.
            address = f"file:{quote(str(self._path.absolute()))}?mode=rw"
            self._open = sqlite3.connect(address, uri=True, timeout=self._busy_s, isolation_level=None)
            self._file = file
            for pragma in _PRAGMAS:
                self._open.execute(pragma)
            self._check_whole(self._open)
        if self._open is None or not self._version(self._open):
            return None
        return self._open

    def _identity(self) -> tuple[int, int] | None:
        try:
            found = self._path.stat()
        except FileNotFoundError:
            return None
        return found.st_dev, found.st_ino

    def _create_file(self) -> sqlite3.Connection:
        """Create the file and its folders, readable only by their owner."""
        for folder in reversed(self._path.absolute().parents):
            folder.mkdir(mode=0o700, exist_ok=True)
        try:
            os.close(os.open(self._path, os.O_CREAT | os.O_EXCL | os.O_RDWR, 0o600))
        except FileExistsError:
            pass  # it was empty, or another writer was first, which the transaction resolves
        self._reader()
        if self._open is None:
            raise StoreError(f"{self._where}: was removed while it was being opened")
        return self._open

    def _check_whole(self, connection: sqlite3.Connection) -> None:
        """Refuse a file that is shorter than its header states; SQLite would notice only when it reads the missing page."""
        connection.execute("BEGIN")
        try:
            self._version(connection)
            expected = connection.execute("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size").fetchone()[0]
            found = self._path.stat().st_size
        finally:
            _roll_back(connection)
        if found < expected:
            self._disconnect()
            raise damaged(self._where, f"is damaged: the file ends after {found} of {expected} bytes")

    def _version(self, connection: sqlite3.Connection) -> int:
        """Return the version of the schema, 0 for an empty file; refuses files of other programs and of later versions."""
        tables = [name for (name,) in connection.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        if VERSION_TABLE not in tables:
            if tables:
                raise StoreError(
                    f"{self._where}: is a database of another program, not a case store", hint=_MESSAGES[sqlite3.SQLITE_NOTADB][1]
                )
            return 0
        version: int | None = connection.execute("SELECT CAST(max(version) AS INTEGER) FROM supportable_store").fetchone()[0]
        if version is None:
            raise damaged(self._where, "is damaged: the version of its schema is missing")
        if version > len(MIGRATIONS):
            raise StoreError(
                f"{self._where}: has schema {version}, this program knows schemas up to {len(MIGRATIONS)}",
                hint="use the later version of supportable that wrote it; the file was not changed",
            )
        return version


def _roll_back(connection: sqlite3.Connection) -> None:
    """Roll back. If that fails too, the journal remains, and the next program to open the file rolls back."""
    try:
        if connection.in_transaction:
            connection.execute("ROLLBACK")
    except sqlite3.Error:
        pass


def _migrate(connection: sqlite3.Connection, version: int) -> None:
    """Migrate a store to the current schema in the open transaction."""
    for step in MIGRATIONS[version:]:
        # `executescript` would commit first.
        for statement in _statements(step):
            connection.execute(statement)
    if version < len(MIGRATIONS):
        connection.execute("UPDATE supportable_store SET version = ?", (len(MIGRATIONS),))


def _statements(script: str) -> Iterator[str]:
    collected = ""
    for line in script.splitlines(keepends=True):
        collected += line
        if sqlite3.complete_statement(collected):
            yield collected
            collected = ""


def _write(connection: sqlite3.Connection, added: Addition, new: bool) -> None:
    first, last = added.events[0], added.events[-1]
    if new:
        connection.execute(
            "INSERT INTO cases VALUES (?, ?, ?, ?, ?, ?)",
            (added.case, first.at, last.at, last.number, last.digest, added.summary or SUMMARY_OF_NOTHING),
        )
    else:
        connection.execute(
            "UPDATE cases SET last_at = ?, number = ?, digest = ?, summary = coalesce(?, summary) WHERE id = ?",
            (last.at, last.number, last.digest, added.summary, added.case),
        )
    connection.executemany("INSERT INTO events VALUES (?, ?, ?, ?, ?, ?, ?)", added.rows)
    connection.executemany("INSERT INTO texts VALUES (?, ?, ?, ?)", added.texts)
    for digest, compressed in added.contents:
        _save_content(connection, digest, compressed)
    for digest in added.named:
        connection.execute(
            "INSERT INTO case_contents SELECT ?1, digest FROM contents WHERE digest = ?2"
            " AND NOT EXISTS (SELECT 1 FROM case_contents WHERE case_id = ?1 AND digest = ?2)",
            (added.case, digest),
        )


def _remove(connection: sqlite3.Connection, case: str, removal: Removal) -> None:
    connection.executemany("DELETE FROM texts WHERE case_id = ? AND number = ?", [(case, number) for number in removal.texts])
    connection.executemany("UPDATE events SET body = '{}' WHERE case_id = ? AND number = ?", [(case, number) for number in removal.bodies])
    for digest in removal.contents:
        connection.execute("DELETE FROM case_contents WHERE case_id = ? AND digest = ?", (case, digest))
        # Another case may have the same file.
        connection.execute(
            "DELETE FROM contents WHERE digest = ?1 AND NOT EXISTS (SELECT 1 FROM case_contents WHERE digest = ?1)", (digest,)
        )


def _save_content(connection: sqlite3.Connection, digest: str, compressed: bytes) -> None:
    if connection.execute("SELECT 1 FROM contents WHERE digest = ?", (digest,)).fetchone() is None:
        connection.execute("INSERT INTO contents VALUES (?, ?)", (digest, compressed))
