"""The interface of a store for support cases, and the check of a stored case.

A store holds three things: the log of each case, whose events form a chain of hashes; *contents*, such as an attached file, which events
refer to by their SHA-256 digest; and a summary of each case for lists. After `store.append([first, second])`, `store.head(case)` is
`(2, second.digest)`. That pair is a *receipt*: whoever keeps it can later tell whether the log was cut or rewritten.

A store checks contents against their digests, but returns events unchecked: `verify_case` checks that a log is intact.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple, Protocol

from supportable.case.log.events import Event, check_log
from supportable.errors import ErrorDetail, StoreError

BUSY_S = 10.0
"""How long a store waits for another writer before it reports that it is locked."""


class CaseRow(NamedTuple):
    """A case as a list shows it, without its events."""

    case: str
    first_at: str
    last_at: str
    number: int
    """The number of the last event, which is how many there are."""
    summary: Mapping[str, Any]
    """The latest summary that was stored: title, status, deployment, ..."""


class Erasure(NamedTuple):
    """What an append erases: the separately stored texts of events, the bodies of events without such texts, and contents."""

    texts: tuple[int, ...] = ()
    bodies: tuple[int, ...] = ()
    contents: tuple[str, ...] = ()


NO_ERASURE = Erasure()


class CaseStore(Protocol):
    """A store for the logs of cases. Logs are append-only. Every method raises `StoreError` if the storage fails."""

    option: str
    """What printed commands pass to `--store`, or "" if they find this store without it."""

    def append(
        self,
        events: Sequence[Event],
        summary: Mapping[str, Any] | None = None,
        contents: Mapping[str, bytes] | None = None,
        removal: Erasure = NO_ERASURE,
    ) -> None:
        """Store events of one case atomically, with their contents and the case's summary.

        `removal` is erased in the same transaction; one of the events records that. Raises `CaseConflict` and stores nothing if another
        writer appended first. When it returns, everything is on the disk.
        """

    def events(self, case: str) -> tuple[Event, ...]:
        """Return the log of a case; raises `UnknownCase`."""

    def head(self, case: str) -> tuple[int, str]:
        """Return number and digest of the last acknowledged event: a receipt; raises `UnknownCase`."""

    def cases(self) -> tuple[CaseRow, ...]:
        """List all cases by their ids, without reading their events."""

    def content(self, digest: str) -> bytes:
        """Return the bytes with this digest; raises if they are missing or were changed."""

    def contents_of(self, case: str) -> tuple[str, ...]:
        """List the digests of the contents that the events of a case refer to; raises `UnknownCase`."""

    def close(self) -> None:
        """Close the store."""


def verify_case(store: CaseStore, case: str, head: str | None = None, count: int | None = None) -> list[ErrorDetail]:
    """Check a stored case: its log, its contents, and a receipt (digest and number of an event) if one is given."""
    stored_count, digest = store.head(case)
    events = store.events(case)
    problems = check_log(events, digest, stored_count)
    # Another writer may have added events between the two reads.
    if len(events) > stored_count and len(events) > store.head(case)[0]:
        problems.append(ErrorDetail(f"event {stored_count + 1} of case `{case}` was never acknowledged: the store counts {stored_count}"))
    if head is not None or count is not None:
        problems.extend(problem for problem in check_log(events, head, count) if problem not in problems)
    for content in store.contents_of(case):
        try:
            store.content(content)
        except StoreError as error:
            problems.extend(error.problems)
    return problems


def damage_error(where: str, what: str) -> StoreError:
    """Return the error for a store that no longer holds what was written."""
    return StoreError(f"{where}: {what}", hint="do not change it; restore the case from a backup or an export")


def files_only_of(log: Sequence[Event], numbers: Collection[int]) -> tuple[str, ...]:
    """Return the digests of the files that only these events refer to."""
    own_digests: set[str] = set()
    other_digests: set[str] = set()
    for event in log:
        digests = {digest for _, digest in event.body.get("files", ())}
        if event.number in numbers:
            own_digests |= digests
        else:
            other_digests |= digests
    return tuple(sorted(own_digests - other_digests))
