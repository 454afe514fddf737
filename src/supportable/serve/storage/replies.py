"""Makes it safe to repeat a request: a client that sends the same `Idempotency-Key` again gets the first reply, and nothing is written.

The reply is stored for a day, in the same transaction as the write. Support cases are in another store, outside that transaction. So the
key is marked as started before a case is written, and a write that a crash interrupted is never repeated.

The same table holds *notices*: the lines that tell the user on the next page what their form changed. Each *subject*, such as a case,
has one.
"""

import json
from collections.abc import Sequence
from datetime import timedelta
from hashlib import sha256
from typing import NamedTuple

from starlette.responses import JSONResponse, Response

from supportable.serve.clock import now
from supportable.serve.refusals import Refusal
from supportable.serve.storage.database import Database
from supportable.serve.storage.schema import TENANT

RETENTION = timedelta(hours=24)
_KEY_MAX = 500


class IdempotencyKey(NamedTuple):
    """An idempotency key, and the digest of the request that came with it."""

    key: str
    request_digest: str

    @property
    def stored_key(self) -> str:
        """The key, or its digest if it could be too long for an index in PostgreSQL."""
        return self.key if len(self.key) <= _KEY_MAX else f"\n\n{sha256(ascii(self.key).encode()).hexdigest()}"


def first_reply(database: Database, once: IdempotencyKey) -> Response | None:
    """Return the stored reply to a key, `None` for a new key. Waits while another server is handling the same key."""
    database.lock(f"reply {TENANT} {once.key}")
    row = database.row("SELECT * FROM replies WHERE tenant = 'local' AND key = ? AND at > ?", once.stored_key, now(-RETENTION))
    if row is None:
        return None
    if row["asked"] != once.request_digest:
        raise Refusal(422, "this Idempotency-Key was used for another request", "use a new key for each new request")
    if row["status"] is None:
        hint = "check the case: the entry was saved completely or not at all. If it is missing, send it with a new key"
        raise Refusal(409, "the console stopped while it was processing this request", hint)
    return Response(row["body"], row["status"], json.loads(row["headers"]))


def save_reply(database: Database, once: IdempotencyKey, *, reply: Response | None) -> None:
    """Store the reply to a key; `None` marks the request as started."""
    values: tuple[object, ...] = (None, None, None)
    if reply is not None:
        values = (reply.status_code, json.dumps(dict(reply.headers)), reply.body)
    database.write("DELETE FROM replies WHERE at <= ?", now(-RETENTION))
    database.write("DELETE FROM replies WHERE tenant = 'local' AND key = ?", once.stored_key)
    database.write("INSERT INTO replies VALUES ('local', ?, ?, ?, ?, ?, ?)", once.stored_key, once.request_digest, now(), *values)


def save_notice(database: Database, subject: str, *, receipt: str, lines: Sequence[str]) -> None:
    """Store what a form changed, in place of the subject's previous notice. Another server may show the next page."""
    save_reply(database, _notice_key(subject, receipt), reply=JSONResponse(lines))


def notice_of(database: Database, subject: str, *, receipt: str) -> list[str]:
    """Return what the form with this receipt changed, for a day after it was sent."""
    query = "SELECT body FROM replies WHERE tenant = 'local' AND key = ? AND asked = ? AND at > ?"
    row = database.row(query, _notice_key(subject, receipt).stored_key, receipt, now(-RETENTION))
    return list(json.loads(row["body"])) if row else []


def _notice_key(subject: str, receipt: str) -> IdempotencyKey:
    """Return a key that no client can send, because it starts with a line break."""
    return IdempotencyKey(f"\n{subject}", receipt)


def release_key(database: Database, once: IdempotencyKey) -> None:
    """Release a key whose write was refused."""
    database.write("DELETE FROM replies WHERE tenant = 'local' AND key = ? AND status IS NULL", once.stored_key)
