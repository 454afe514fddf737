"""Stores the events that people are notified of, such as "node db1 stopped reporting", until they have become messages.

An event goes through stages. Those of a daily pass are `HELD` until it ends, so that the whole pass makes one message. When an event is
`READY`, `notify/routing.py` writes its messages, and then deletes it or keeps it `FOR_DIGEST` until the weekly digest.

A *mark* is a small note that keeps an event from being found twice. It has a kind, a subject and a value: for example, how far the log
of each support case has been read.
"""

import json
import time
from collections.abc import Iterable, Mapping
from secrets import token_hex
from typing import NamedTuple
from urllib.parse import quote

from supportable.serve import clock
from supportable.serve.storage.database import Database, from_row
from supportable.serve.storage.summaries import StoredProblem

ANSWER_CHANGED, SUPPORT_ENDING, NODE_SILENT = "answer.changed", "support.ending", "node.silent"
CASE_ASSIGNED, CASE_LATE, TOKEN_EXPIRING = "case.assigned", "case.late", "token.expiring"
SUPPORT_MOVED, RISK_RETURNED, NODE_MISSING = "support.moved", "risk.returned", "node.missing"
IMPORT_FAILED, IMPORT_OVERDUE = "import.failed", "import.overdue"
SYSTEM_REMOVED, NODE_REFUSED, NODE_DUPLICATED = "system.removed", "node.refused", "node.duplicated"
KINDS = (
    ANSWER_CHANGED,
    RISK_RETURNED,
    SUPPORT_ENDING,
    SUPPORT_MOVED,
    IMPORT_FAILED,
    IMPORT_OVERDUE,
    NODE_SILENT,
    NODE_MISSING,
    NODE_REFUSED,
    NODE_DUPLICATED,
    SYSTEM_REMOVED,
    CASE_ASSIGNED,
    CASE_LATE,
    TOKEN_EXPIRING,
)

HELD, READY, FOR_DIGEST = "held", "ready", "digest"


class Event(NamedTuple):
    """One thing that happened to a system or a support case. It is stored as a JSON list, so the order of the fields matters."""

    kind: str
    name: str
    owner: str
    """The team or customer that the system belonged to at that moment; empty if only recipients of all owners may hear of it."""
    summary: str
    lines: tuple[str, ...]
    path: str
    details: Mapping[str, str | int]
    """The values that webhooks get beside the text."""
    system: str = ""
    case: str = ""
    rank: int = 0
    """Lower is more urgent."""
    person: str = ""
    """Who the case is assigned to, or whose token it is."""
    already_notified: str = ""
    """An earlier owner. Recipients who cover that owner had this event before."""
    only_for_limited: bool = False
    """Whether this is one owner's part of an event, which recipients of all owners get whole."""
    is_bad_news: bool = False
    """Whether the answer became worse. A recipient may skip that if all problems of the system are accepted risks."""
    problems: tuple[StoredProblem, ...] = ()
    """The present problems that `lines` may name, so that the acceptance of a risk can be put beside each."""


class StoredEvent(NamedTuple):
    """An event with its time, and the owner that its system or case has now (`None` if that no longer exists)."""

    at: str
    event: Event
    current_owner: str | None


def new_id() -> str:
    """Return a unique id that sorts by time."""
    return f"{time.time_ns():016x}{token_hex(8)}"


def system_path(system: str, deployment: str) -> str:
    """Return the path of the page of a system, which is a deployment or a row of a fleet."""
    return f"/deployments/{quote(deployment, safe='')}" if deployment else f"/systems/{system}"


def record(database: Database, events: Iterable[Event], stage: str = READY) -> None:
    """Store events in the caller's transaction."""
    prefix, at = new_id(), clock.now()
    rows = [(f"{prefix}{number:08x}", stage, at, event.system, event.case, json.dumps(event)) for number, event in enumerate(events)]
    if rows:
        database.write_each("INSERT INTO outbox_events VALUES ('local', ?, ?, ?, ?, ?, ?)", rows)


def oldest(database: Database, stage: str) -> str:
    """Return the time of the oldest event at a stage, or an empty string."""
    row = database.row("SELECT at FROM outbox_events WHERE tenant = 'local' AND stage = ? ORDER BY at LIMIT 1", stage)
    return str(row["at"]) if row else ""


def at_stage(database: Database, stage: str) -> list[StoredEvent]:
    """Return the events at a stage, oldest first."""
    query = """
        SELECT e.at, e.event, coalesce(s.owner, c.owner) AS current_owner FROM outbox_events e
        LEFT JOIN systems s ON s.tenant = e.tenant AND s.id = e.system
        LEFT JOIN case_systems c ON c.tenant = e.tenant AND c.case_id = e.case_id
        WHERE e.tenant = 'local' AND e.stage = ? ORDER BY e.id"""
    return [from_row(StoredEvent, row, event=_event_from_json(row["event"])) for row in database.rows(query, stage)]


def _event_from_json(text: str) -> Event:
    event = Event(*json.loads(text))
    return event._replace(problems=tuple(StoredProblem(*fields) for fields in event.problems))


def advance(database: Database, stage: str, to: str | None) -> None:
    """Move all events of a stage to another one, or delete them if `to` is `None`."""
    if to is None:
        database.write("DELETE FROM outbox_events WHERE tenant = 'local' AND stage = ?", stage)
    else:
        database.write("UPDATE outbox_events SET stage = ? WHERE tenant = 'local' AND stage = ?", to, stage)


def load_marks(database: Database, kind: str) -> dict[str, str]:
    """Return the marks of a kind by their subjects."""
    rows = database.rows("SELECT subject, value FROM outbox_marks WHERE tenant = 'local' AND kind = ?", kind)
    return {row["subject"]: row["value"] for row in rows}


def set_marks(database: Database, kind: str, wanted: Mapping[str, str]) -> None:
    """Replace the marks of a kind. Only differences are written."""
    stored = load_marks(database, kind)
    if stored != wanted:
        gone = ((kind, subject) for subject, value in stored.items() if wanted.get(subject) != value)
        database.write_each("DELETE FROM outbox_marks WHERE tenant = 'local' AND kind = ? AND subject = ?", gone)
        new = ((kind, subject, value) for subject, value in wanted.items() if stored.get(subject) != value)
        database.write_each("INSERT INTO outbox_marks VALUES ('local', ?, ?, ?)", new)


def load_mark(database: Database, kind: str) -> str:
    """Return the mark of a kind that has only one, or an empty string."""
    return load_marks(database, kind).get("", "")


def set_mark(database: Database, kind: str, value: str) -> None:
    """Write the mark of a kind that has only one."""
    set_marks(database, kind, {"": value})
