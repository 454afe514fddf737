"""Stores the mails and webhook messages that wait for delivery, were sent or have failed, and lists them for administrators.

A message never changes once it is written, so a repeat has the same id and content. Its content is erased when it has been sent.
"""

import json
from collections.abc import Mapping
from datetime import timedelta
from typing import Any, NamedTuple

from supportable.serve import clock
from supportable.serve.storage.database import Database, from_row
from supportable.serve.storage.events import new_id

MAIL, WEBHOOK = "mail", "webhook"
PENDING, SENT, FAILED = "pending", "sent", "failed"
SENT_RETENTION = timedelta(days=30)
_PAUSED_UNTIL, _PAUSED = "mail paused until", "mail is paused, because the login was refused"
_SELECT_ROWS = "SELECT id, at, channel, target, subject, state, attempts, next_at, last_error FROM outbox WHERE tenant = 'local'"


class Audience(NamedTuple):
    """Why a message may go to its target: it covers these `owners`, or it is the address of this `person`."""

    owners: tuple[str, ...] = ()
    person: str = ""


class Message(NamedTuple):
    """A message to deliver; `payload` is JSON."""

    id: str
    at: str
    channel: str
    target: str
    audience: Audience
    payload: str
    attempts: int = 0


class MessageRow(NamedTuple):
    """A message as administrators see it. `next_at` is the next attempt while it is pending, and otherwise the last one."""

    id: str
    at: str
    channel: str
    target: str
    subject: str
    state: str
    attempts: int
    next_at: str
    last_error: str


def new_message(channel: str, target: str, audience: Audience, payload: Mapping[str, Any]) -> Message:
    """Return a message with a new id."""
    return Message(f"msg_{new_id()}", clock.now(), channel, target, audience, json.dumps(payload, separators=(",", ":")))


def add(database: Database, channel: str, target: str, audience: Audience, payload: Mapping[str, Any]) -> None:
    """Store a message in the caller's transaction."""
    message = new_message(channel, target, audience, payload)
    values = (message.id, message.at, channel, target, json.dumps(audience), payload["data"]["subject"], message.payload, PENDING)
    database.begin()
    paused_until = database.setting(_PAUSED_UNTIL) if channel == MAIL else ""
    next_at, last_error = (paused_until, _PAUSED) if paused_until > message.at else (message.at, "")
    database.write("INSERT INTO outbox VALUES ('local', ?, ?, ?, ?, ?, ?, ?, ?, 0, ?, ?)", *values, next_at, last_error)


def list_due(database: Database) -> list[MessageRow]:
    """Return the messages whose next attempt is due, oldest first."""
    return database.records(MessageRow, f"{_SELECT_ROWS} AND state = ? AND next_at <= ? ORDER BY id", PENDING, clock.now())


def load_due(database: Database, message_id: str) -> Message | None:
    """Return a message, unless it is no longer due."""
    query = "SELECT * FROM outbox WHERE tenant = 'local' AND id = ? AND state = ? AND next_at <= ?"
    if (row := database.row(query, message_id, PENDING, clock.now())) is None:
        return None
    owners, person = json.loads(row["audience"])
    return from_row(Message, row, audience=Audience(tuple(owners), person))


def store_attempt(database: Database, message: Message, state: str, *, delay_s: int, error: str) -> None:
    """Count an attempt to deliver a pending message, and give it its new state."""
    payload = "" if state == SENT else message.payload
    database.write(
        """UPDATE outbox SET state = ?, payload = ?, attempts = ?, next_at = ?, last_error = ?
        WHERE tenant = 'local' AND id = ? AND state = ?""",
        *(state, payload, message.attempts + 1, clock.now(timedelta(seconds=delay_s)), error, message.id, PENDING),
    )


def pause_mail(database: Database, *, until: str) -> None:
    """Put off all pending and new mail, because the login was refused."""
    database.set_setting(_PAUSED_UNTIL, until)
    statement = "UPDATE outbox SET next_at = ?, last_error = ? WHERE tenant = 'local' AND state = ? AND channel = ?"
    database.write(statement, until, _PAUSED, PENDING, MAIL)


def resume_mail(database: Database) -> None:
    """End a pause of mail, if there is one."""
    if database.setting(_PAUSED_UNTIL):
        database.set_setting(_PAUSED_UNTIL, "")
        database.write("UPDATE outbox SET next_at = ? WHERE tenant = 'local' AND state = ? AND channel = ?", clock.now(), PENDING, MAIL)


def make_all_due(database: Database) -> None:
    """Make every pending message due now, and end a pause of mail."""
    database.set_setting(_PAUSED_UNTIL, "")
    database.write("UPDATE outbox SET next_at = ? WHERE tenant = 'local' AND state = ?", clock.now(), PENDING)


def remove_old(database: Database) -> None:
    """Delete messages that were sent long ago. Failed ones stay until an administrator retries or discards them."""
    database.write("DELETE FROM outbox WHERE tenant = 'local' AND state = ? AND next_at < ?", SENT, clock.now(-SENT_RETENTION))


def list_recent(database: Database, *, state: str = "", before: str = "", limit: int = 100) -> list[MessageRow]:
    """Return the newest messages, of one state or of all, that are older than the id `before`. They are about all owners."""
    filters = {name: value for name, value in (("state = ?", state), ("id < ?", before)) if value}
    conditions = "".join(f"AND {name} " for name in filters)
    return database.records(MessageRow, f"{_SELECT_ROWS} {conditions} ORDER BY id DESC LIMIT ?", *filters.values(), limit)


def counts(database: Database) -> dict[str, int]:
    """Return the number of messages in each state."""
    rows = database.rows("SELECT state, count(*) AS messages FROM outbox WHERE tenant = 'local' GROUP BY state")
    return dict.fromkeys((PENDING, SENT, FAILED), 0) | {row["state"]: row["messages"] for row in rows}


def retry(database: Database, message_id: str | None = None) -> int:
    """Try a message that was not sent again now, or all of them; return how many. The caller commits."""
    statement = "UPDATE outbox SET state = ?, attempts = 0, next_at = ? WHERE tenant = 'local' AND state != ? AND id = coalesce(?, id)"
    return database.write(statement, PENDING, clock.now(), SENT, message_id)


def discard(database: Database) -> int:
    """Delete the failed messages; return how many. The caller commits."""
    return database.write("DELETE FROM outbox WHERE tenant = 'local' AND state = ?", FAILED)
