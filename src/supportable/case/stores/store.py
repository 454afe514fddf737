"""The interface of a store for support cases, and the code that all stores share.

A store holds three things: the log of each case, whose events form a chain of hashes; *contents*, such as an attached file, which events
refer to by their SHA-256 digest; and a summary of each case for lists. After `store.append([first, second])`, `store.head(case)` is
`(2, second.digest)`. That pair is a *receipt*: whoever keeps it can later tell whether the log was cut or rewritten.

A store checks contents against their digests, but returns events unchecked: `verify_case` checks that a log is intact.
"""

from __future__ import annotations

import re
import zlib
from collections.abc import Collection, Mapping, Sequence
from hashlib import sha256
from typing import Any, NamedTuple, Protocol

from supportable.case.log.events import Event, canonical, check_log, event_of, has_valid_hashes, hashed_body, parse, texts_of
from supportable.case.printed_commands import case_command
from supportable.errors import CaseConflict, ErrorDetail, EventError, StoreError, UnknownCase, nearest

BUSY_S = 10.0
"""How long a store waits for another writer before it reports that it is locked."""

SUMMARY_OF_NOTHING = "{}"

# Exactly 64 hexadecimal digits, anywhere in a text.
_DIGEST = re.compile(rb"(?<![0-9a-f])[0-9a-f]{64}(?![0-9a-f])")


class CaseRow(NamedTuple):
    """A case as a list shows it, without its events."""

    case: str
    first_at: str
    last_at: str
    number: int
    """The number of the last event, which is how many there are."""
    summary: Mapping[str, Any]
    """The latest summary that was stored: title, status, deployment, ..."""


class Removal(NamedTuple):
    """What an append erases: the separately stored texts of events, the bodies of events without such texts, and contents."""

    texts: tuple[int, ...] = ()
    bodies: tuple[int, ...] = ()
    contents: tuple[str, ...] = ()


NOTHING = Removal()


class Addition(NamedTuple):
    """What one append adds, in the form that every store writes."""

    case: str
    events: tuple[Event, ...]
    rows: tuple[tuple[str, int, str, str, str, str, str], ...]
    """Case, number, at, kind, hashed body as canonical JSON, previous, digest."""
    texts: tuple[tuple[str, int, str, str], ...]
    """Case, number, salt, and the separately hashed texts as canonical JSON."""
    summary: str | None
    contents: tuple[tuple[str, bytes], ...]
    """Digest and compressed bytes, by digest, so that two writers lock them in one order."""
    named: tuple[str, ...]
    """Every digest that the events mention or that comes with them; each that is stored belongs to the case."""


class CaseStore(Protocol):
    """A store for the logs of cases. Logs are append-only. Every method raises `StoreError` if the storage fails."""

    option: str
    """What printed commands pass to `--store`, or "" if they find this store without it."""

    def append(
        self,
        events: Sequence[Event],
        summary: Mapping[str, Any] | None = None,
        contents: Mapping[str, bytes] | None = None,
        removal: Removal = NOTHING,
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


def addition(events: Sequence[Event], summary: Mapping[str, Any] | None, contents: Mapping[str, bytes] | None) -> Addition:
    """Convert an append to the form that stores write; refuse events that are not a consecutive part of one log."""
    if not events:
        raise StoreError("there are no events to append")
    for before, event in zip((None, *events), events, strict=False):
        follows = before is None or (event.case, event.number, event.previous) == (before.case, before.number + 1, before.digest)
        if not has_valid_hashes(event) or not follows:
            raise StoreError(
                f"event {event.number} of case `{event.case}` cannot be saved: its hash is wrong, or it does not follow the previous event"
            )
    bodies = [canonical(hashed_body(event)) for event in events]
    sorted_contents = dict(sorted((contents or {}).items()))
    for digest, data in sorted_contents.items():
        if sha256(data).hexdigest() != digest:
            raise StoreError(f"the content `{digest}` cannot be saved: the data has a different digest")
    texts = [(event, canonical(texts_of(event))) for event in events if event.salt]
    all_json = [*bodies, *(text for _, text in texts)]
    mentioned = {digest.decode() for text in all_json for digest in _DIGEST.findall(text)}
    rows = tuple(
        (event.case, event.number, event.at, event.kind, body.decode(), event.previous, event.digest)
        for event, body in zip(events, bodies, strict=True)
    )
    text_rows = tuple((event.case, event.number, event.salt, text.decode()) for event, text in texts)
    summary_json = None if summary is None else canonical(summary).decode()
    return Addition(
        case=events[0].case,
        events=tuple(events),
        rows=rows,
        texts=text_rows,
        summary=summary_json,
        contents=tuple((digest, zlib.compress(data)) for digest, data in sorted_contents.items()),
        named=tuple(sorted(mentioned | sorted_contents.keys())),
    )


def check_first(addition: Addition, head: tuple[int, str] | None) -> None:
    """Raise `CaseConflict` unless an addition follows the current head of the case, which is `None` for a new case."""
    number, digest = head or (0, "")
    first = addition.events[0]
    if (first.number, first.previous) == (number + 1, digest):
        return
    if first.number > number + 1:
        raise StoreError(f"event {first.number} of case `{first.case}` cannot be saved: the store ends at event {number}")
    raise CaseConflict(
        f"event {first.number} of case `{first.case}` was not saved: another writer changed the case first, which is at event {number} now",
        hint="review the case, then repeat the entry if it still applies",
    )


def event_from_row(row: Sequence[Any], where: str) -> Event:
    """Parse a stored event; `where` names the store in errors."""
    case, number, at, kind, body, previous, digest, salt, texts = row
    fields = {"case": case, "number": number, "at": at, "kind": kind, "previous": previous, "digest": digest}
    try:
        erasable = {"salt": salt, "texts": parse(texts)} if salt is not None else {}
        return event_of({**fields, "body": parse(body), **erasable})
    except (EventError, TypeError) as error:
        reason = error.message if isinstance(error, EventError) else "its body is not text"
        raise damaged(where, f"event {number} of case `{case}` cannot be read: {reason}") from None


def row_of_case(row: Sequence[Any], where: str) -> CaseRow:
    """Parse a row of the list of cases."""
    case, first_at, last_at, number, summary = row
    try:
        fields = parse(summary)
    except (EventError, TypeError):
        fields = None
    if not isinstance(fields, dict):
        raise damaged(where, f"the summary of case `{case}` cannot be read")
    return CaseRow(case=case, first_at=first_at, last_at=last_at, number=number, summary=fields)


def content_from(compressed: bytes | None, digest: str, where: str) -> bytes:
    """Decompress a content; raise if it is missing or does not match its digest."""
    if compressed is None:
        raise StoreError(f"{where}: no content has the digest `{digest}`")
    try:
        data = zlib.decompress(compressed)
    except (zlib.error, TypeError):
        data = None
    if data is None or sha256(data).hexdigest() != digest:
        raise damaged(where, f"the content `{digest}` was changed: it no longer matches its digest")
    return data


def unknown_case(case: str, stored_cases: Sequence[str], where: str, option: str = "") -> UnknownCase:
    """Return the error for an unknown case, which suggests the nearest name."""
    near = nearest(case, stored_cases)
    if near:
        hint = f"did you mean `{near}`?"
    elif stored_cases:
        hint = f"`{case_command('list', store=option)}` lists the existing cases"
    else:
        hint = "it has no cases yet"
    return UnknownCase(f"{where}: unknown case `{case}`", hint=hint)


def damaged(where: str, what: str) -> StoreError:
    """Return the error for a store that no longer holds what was written."""
    return StoreError(f"{where}: {what}", hint="do not change it; restore the case from a backup or an export")


def files_only_of(log: Sequence[Event], numbers: Collection[int]) -> tuple[str, ...]:
    """Return the digests of the files that only these events refer to."""
    theirs: set[str] = set()
    others: set[str] = set()
    for event in log:
        digests = {digest for _, digest in event.body.get("files", ())}
        if event.number in numbers:
            theirs |= digests
        else:
            others |= digests
    return tuple(sorted(theirs - others))
