"""Stores the mails and webhook messages that wait for delivery, were sent or have failed, and lists them for administrators.

A failed attempt is repeated after 5 seconds, then 15, then 45, and so on up to an hour. If the mail server refuses the login, all mail is
paused for an hour.

A message never changes once it is written, so a repeat has the same id and content. Its content is erased when it has been sent.
"""

import json
from datetime import timedelta
from typing import NamedTuple

from supportable.serve import clock
from supportable.serve.notify.content import Payload, one_line
from supportable.serve.notify.events import new_id
from supportable.serve.notify.settings import MAIL
from supportable.serve.storage.database import Database

PENDING, SENT, FAILED = "pending", "sent", "failed"
FIRST_DELAY_S, DELAY_MAX_S = 5, 3_600
ATTEMPTS_MAX = 125
"""About five days. Attempts are counted and not time, so that a server that was stopped does not give up at its start."""
SENT_RETENTION = timedelta(days=30)
MAIL_PAUSE_S = DELAY_MAX_S
"""After a refused login. One attempt an hour is too few to lock an account, and mail resumes by itself when the cause is gone."""
_PAUSED_UNTIL, _PAUSED = "mail paused until", "mail is paused, because the login was refused"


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


class Undelivered(Exception):
    """A message was not accepted. It is tried again unless the refusal is `permanent`, and not before `retry_after_s`."""

    def __init__(self, reason: str, *, permanent: bool = False, retry_after_s: int = 0) -> None:
        super().__init__(one_line(reason))
        self.permanent, self.retry_after_s = permanent, retry_after_s


class LoginRefused(Undelivered):
    """The credentials for mail were refused, so no other mail can be sent either."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason, retry_after_s=MAIL_PAUSE_S)


def new_message(channel: str, target: str, audience: Audience, payload: Payload) -> Message:
    """Return a message with a new id."""
    return Message(f"msg_{new_id()}", clock.now(), channel, target, audience, json.dumps(payload, separators=(",", ":")))


def add(database: Database, channel: str, target: str, audience: Audience, payload: Payload) -> None:
    """Store a message in the caller's transaction."""
    message = new_message(channel, target, audience, payload)
    values = (message.id, message.at, channel, target, json.dumps(audience), payload["data"]["subject"], message.payload, PENDING)
    database.begin()
    paused_until = database.setting(_PAUSED_UNTIL) if channel == MAIL else ""
    next_at, last_error = (paused_until, _PAUSED) if paused_until > message.at else (message.at, "")
    database.write("INSERT INTO outbox VALUES ('local', ?, ?, ?, ?, ?, ?, ?, ?, 0, ?, ?)", *values, next_at, last_error)


def list_due(database: Database) -> list[MessageRow]:
    """Return the messages whose next attempt is due, oldest first."""
    return _select_messages(database, "AND state = ? AND next_at <= ? ORDER BY id", PENDING, clock.now())


def load_due(database: Database, message_id: str) -> Message | None:
    """Return a message, unless it is no longer due."""
    query = """
        SELECT at, channel, target, audience, payload, attempts FROM outbox
        WHERE tenant = 'local' AND id = ? AND state = ? AND next_at <= ?"""
    if (row := database.row(query, message_id, PENDING, clock.now())) is None:
        return None
    at, channel, target, audience, payload, attempts = row
    owners, person = json.loads(audience)
    return Message(message_id, at, channel, target, Audience(tuple(owners), person), payload, attempts)


def record_attempt(database: Database, message: Message, failure: Undelivered | None) -> str:
    """Record that a message was sent, or why it was not; return its new state."""
    if isinstance(failure, LoginRefused):
        _pause_mail(database)
    elif failure is None and message.channel == MAIL and database.setting(_PAUSED_UNTIL):
        _resume_mail(database)
    attempts = message.attempts + 1
    if failure is None:
        state, payload, delay = SENT, "", 0
    elif failure.permanent or attempts >= ATTEMPTS_MAX:
        state, payload, delay = FAILED, message.payload, 0
    else:
        state, payload = PENDING, message.payload
        delay = min(max(FIRST_DELAY_S * 3**message.attempts, failure.retry_after_s), DELAY_MAX_S)
    database.write(
        """UPDATE outbox SET state = ?, payload = ?, attempts = ?, next_at = ?, last_error = ?
        WHERE tenant = 'local' AND id = ? AND state = ?""",
        *(state, payload, attempts, clock.now(timedelta(seconds=delay)), str(failure or ""), message.id, PENDING),
    )
    return state


def _pause_mail(database: Database) -> None:
    until = clock.now(timedelta(seconds=MAIL_PAUSE_S))
    database.set_setting(_PAUSED_UNTIL, until)
    statement = "UPDATE outbox SET next_at = ?, last_error = ? WHERE tenant = 'local' AND state = ? AND channel = ?"
    database.write(statement, until, _PAUSED, PENDING, MAIL)


def _resume_mail(database: Database) -> None:
    database.set_setting(_PAUSED_UNTIL, "")
    database.write("UPDATE outbox SET next_at = ? WHERE tenant = 'local' AND state = ? AND channel = ?", clock.now(), PENDING, MAIL)


def make_all_due(database: Database) -> None:
    """Make every pending message due now, and end a pause of mail."""
    database.set_setting(_PAUSED_UNTIL, "")
    database.write("UPDATE outbox SET next_at = ? WHERE tenant = 'local' AND state = ?", clock.now(), PENDING)


def remove_old(database: Database) -> None:
    """Delete messages that were sent long ago. Failed ones stay until an administrator retries or discards them."""
    database.write("DELETE FROM outbox WHERE tenant = 'local' AND state = ? AND next_at < ?", SENT, clock.now(-SENT_RETENTION))


def _select_messages(database: Database, rest: str, *values: object) -> list[MessageRow]:
    columns = "id, at, channel, target, subject, state, attempts, next_at, last_error"
    query = f"SELECT {columns} FROM outbox WHERE tenant = 'local' {rest}"  # noqa: S608 - our own pieces
    return [MessageRow(*row) for row in database.rows(query, *values)]


def list_recent(database: Database, *, state: str = "", before: str = "", limit: int = 100) -> list[MessageRow]:
    """Return the newest messages, of one state or of all, that are older than the id `before`. They are about all owners."""
    filters = {name: value for name, value in (("state = ?", state), ("id < ?", before)) if value}
    conditions = "".join(f"AND {name} " for name in filters)
    return _select_messages(database, conditions + "ORDER BY id DESC LIMIT ?", *filters.values(), limit)


def counts(database: Database) -> dict[str, int]:
    """Return the number of messages in each state."""
    rows = database.rows("SELECT state, count(*) FROM outbox WHERE tenant = 'local' GROUP BY state")
    return dict.fromkeys((PENDING, SENT, FAILED), 0) | {row[0]: row[1] for row in rows}


def retry(database: Database, message_id: str | None = None) -> int:
    """Try a message that was not sent again now, or all of them; return how many. The caller commits."""
    statement = "UPDATE outbox SET state = ?, attempts = 0, next_at = ? WHERE tenant = 'local' AND state != ? AND id = coalesce(?, id)"
    return database.write(statement, PENDING, clock.now(), SENT, message_id)


def discard(database: Database) -> int:
    """Delete the failed messages; return how many. The caller commits."""
    return database.write("DELETE FROM outbox WHERE tenant = 'local' AND state = ?", FAILED)
