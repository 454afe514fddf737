"""The store for support cases as portable SQL. `sqlite` and `postgresql` add the schema, the connection, transactions and error messages.

The tables:
- `cases`: a row for each case, with its summary and its *head*: the number and digest of the last event that was acknowledged as saved.
- `events`: the logs. Names and free text are in `texts` instead, so that they can be erased.
- `contents`: compressed bytes by their digest, such as an attached file. `case_contents` says which cases refer to each.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from typing import Any, Protocol

from supportable.case.log.events import Event
from supportable.case.stores.store import (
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

NOTHING_SAVED = "nothing was saved, and the existing data is intact"

_EVENTS = """
SELECT case_id, number, at, kind, body, previous, digest, salt, texts FROM events LEFT JOIN texts USING (case_id, number)
WHERE case_id = ? ORDER BY number
"""
_EVENTS_OF_SCHEMA_1 = "SELECT case_id, number, at, kind, body, previous, digest, NULL, NULL FROM events WHERE case_id = ? ORDER BY number"
"""A store with schema 1 has no table `texts` until it is written to."""


class Transaction(Protocol):
    """An open transaction. Statements have `?` placeholders, and name tables without a schema."""

    def schema_version(self) -> int:
        """Return the version of the store's schema."""

    def rows(self, query: str, *values: object) -> Sequence[tuple[Any, ...]]:
        """Return all rows of a query."""

    def locked_rows(self, query: str, *values: object) -> Sequence[tuple[Any, ...]]:
        """Return all rows of a query, and keep other writers from them until the transaction ends."""

    def write(self, statement: str, rows: Sequence[Sequence[object]]) -> None:
        """Run a statement once for each row of values."""

    def add_content(self, digest: str, compressed: bytes) -> None:
        """Insert a content unless it exists."""


class SqlStore(ABC):
    """A `CaseStore` in a database. It belongs to the thread that opened it."""

    option = ""
    _where: str
    """How errors name the store."""

    @abstractmethod
    def _reading(self) -> AbstractContextManager[Transaction | None]:
        """Open a transaction whose reads are consistent; `None` if the store does not exist yet."""

    @abstractmethod
    def _writing(self) -> AbstractContextManager[Transaction]:
        """Create or migrate the tables, open a transaction, and commit unless the block raises."""

    @abstractmethod
    def close(self) -> None:
        """Close the connection."""

    def append(
        self,
        events: Sequence[Event],
        summary: Mapping[str, Any] | None = None,
        contents: Mapping[str, bytes] | None = None,
        removal: Removal = NOTHING,
    ) -> None:
        """Store events of one case atomically; raises `CaseConflict` if another writer appended first."""
        added = addition(events, summary, contents)
        with self._writing() as transaction:
            heads = transaction.locked_rows("SELECT number, digest FROM cases WHERE id = ?", added.case)
            head = heads[0] if heads else None
            check_first(added, head)
            if head is not None:
                self._check_last(transaction, added.case, *head)
            _write(transaction, added, is_new=head is None)
            _remove(transaction, added.case, removal)

    def events(self, case: str) -> tuple[Event, ...]:
        """Return the log of a case."""
        with self._reading() as transaction:
            transaction = self._require_case(transaction, case)
            rows = transaction.rows(_EVENTS_OF_SCHEMA_1 if transaction.schema_version() == 1 else _EVENTS, case)
        return tuple(event_from_row(row, self._where) for row in rows)

    def head(self, case: str) -> tuple[int, str]:
        """Return number and digest of the last acknowledged event."""
        with self._reading() as transaction:
            transaction = self._require_case(transaction, case)
            number, digest = transaction.rows("SELECT number, digest FROM cases WHERE id = ?", case)[0]
        return number, digest

    def cases(self) -> tuple[CaseRow, ...]:
        """List all cases by their ids."""
        with self._reading() as transaction:
            rows = transaction.rows("SELECT id, first_at, last_at, number, summary FROM cases") if transaction else ()
        # Sorted here, because the order of text in PostgreSQL depends on the database's locale.
        return tuple(row_of_case(row, self._where) for row in sorted(rows, key=lambda row: str(row[0])))

    def content(self, digest: str) -> bytes:
        """Return the bytes of that digest."""
        with self._reading() as transaction:
            rows = transaction.rows("SELECT compressed FROM contents WHERE digest = ?", digest) if transaction else ()
        return content_from(rows[0][0] if rows else None, digest, self._where)

    def contents_of(self, case: str) -> tuple[str, ...]:
        """List the digests of the contents that the events of a case refer to."""
        with self._reading() as transaction:
            transaction = self._require_case(transaction, case)
            rows = transaction.rows("SELECT digest FROM case_contents WHERE case_id = ? ORDER BY digest", case)
        return tuple(digest for (digest,) in rows)

    def _require_case(self, transaction: Transaction | None, case: str) -> Transaction:
        """Return the transaction if the store has this case; otherwise raise `UnknownCase`."""
        if transaction is not None and transaction.rows("SELECT 1 FROM cases WHERE id = ?", case):
            return transaction
        existing = transaction.rows("SELECT id FROM cases") if transaction else ()
        raise unknown_case(case, sorted(str(name) for (name,) in existing), self._where, self.option)

    def _check_last(self, transaction: Transaction, case: str, number: int, digest: str) -> None:
        """Refuse to write after an event that is no longer the one acknowledged."""
        if transaction.rows("SELECT digest FROM events WHERE case_id = ? AND number = ?", case, number) != [(digest,)]:
            raise damaged(self._where, f"event {number} of case `{case}` is no longer the one that was acknowledged")


def _write(transaction: Transaction, added: Addition, *, is_new: bool) -> None:
    case, first, last = added.case, added.events[0], added.events[-1]
    if is_new:
        summary = added.summary or SUMMARY_OF_NOTHING
        transaction.write("INSERT INTO cases VALUES (?, ?, ?, ?, ?, ?)", [(case, first.at, last.at, last.number, last.digest, summary)])
    else:
        transaction.write(
            "UPDATE cases SET last_at = ?, number = ?, digest = ?, summary = coalesce(?, summary) WHERE id = ?",
            [(last.at, last.number, last.digest, added.summary, case)],
        )
    transaction.write("INSERT INTO events VALUES (?, ?, ?, ?, ?, ?, ?)", added.rows)
    transaction.write("INSERT INTO texts VALUES (?, ?, ?, ?)", added.texts)
    for digest, compressed in added.contents:
        transaction.add_content(digest, compressed)
    transaction.write(
        "INSERT INTO case_contents SELECT ?, digest FROM contents WHERE digest = ?"
        " AND NOT EXISTS (SELECT 1 FROM case_contents WHERE case_id = ? AND digest = contents.digest)",
        [(case, digest, case) for digest in added.named],
    )


def _remove(transaction: Transaction, case: str, removal: Removal) -> None:
    transaction.write("DELETE FROM texts WHERE case_id = ? AND number = ?", [(case, number) for number in removal.texts])
    transaction.write("UPDATE events SET body = '{}' WHERE case_id = ? AND number = ?", [(case, number) for number in removal.bodies])
    transaction.write("DELETE FROM case_contents WHERE case_id = ? AND digest = ?", [(case, digest) for digest in removal.contents])
    # Another case may have the same file.
    transaction.write(
        "DELETE FROM contents WHERE digest = ? AND NOT EXISTS (SELECT 1 FROM case_contents WHERE digest = contents.digest)",
        [(digest,) for digest in removal.contents],
    )
