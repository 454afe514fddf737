"""The audit log: sign-ins, refusals, tokens, changes, deletions and exports.

An entry is written in the same transaction as the action that it records, and stays for two years, even if its subject is deleted. So it
holds no secret, no query string of a URL, and no free text of a support case, which must stay erasable.
"""

import time
from datetime import timedelta
from secrets import token_hex
from typing import NamedTuple

from supportable.serve import clock
from supportable.serve.access.roles import Requester
from supportable.serve.storage.database import Database
from supportable.serve.storage.selection import Where

SIGN_IN, REFUSAL, TOKEN, CHANGE, DELETION, EXPORT = KINDS = ("sign-in", "refusal", "token", "change", "deletion", "export")
RETAINED = timedelta(days=731)
_TEXT_MAX = 500


class AuditEntry(NamedTuple):
    """`token` is the name of the token that was used, `client` the sender's network address, `action` a method and path or a command."""

    id: str
    at: str
    person: str
    token: str
    client: str
    kind: str
    action: str
    detail: str


def _id_at(nanoseconds: int) -> str:
    """Ids count down, so that they sort with the newest first."""
    return f"{10**19 - nanoseconds:019}"


def record(database: Database, who: Requester, kind: str, detail: str, *, action: str, client: str = "") -> None:
    """Add an entry in the caller's transaction, and delete those that are past their retention."""
    now = time.time_ns()
    texts = (who.person, who.token_name, client, kind, action, detail)
    values = (_id_at(now) + token_hex(4), clock.now(), *(text[:_TEXT_MAX] for text in texts))
    database.write("INSERT INTO audit_log VALUES ('local', ?, ?, ?, ?, ?, ?, ?, ?)", *values)
    oldest_id_kept = _id_at(now - int(RETAINED.total_seconds()) * 10**9)
    database.write("DELETE FROM audit_log WHERE tenant = 'local' AND id > ?", oldest_id_kept)


def list_entries(database: Database, *, kind: str = "", person: str = "", after: str = "", limit: int) -> list[AuditEntry]:
    """Return entries, the newest first. `person` has any letter case, and `after` is the id of the previous page's last entry."""
    where = Where("e.tenant = 'local' AND e.id > ?", after).equal(e_kind=kind)
    if person:
        # SQLite's `lower` knows only ASCII.
        names = database.rows("SELECT DISTINCT person FROM audit_log WHERE tenant = 'local'")
        where.among("e.person", [row["person"] for row in names if row["person"].casefold() == person.casefold()])
    query = f"SELECT * FROM audit_log e WHERE {where} ORDER BY e.id LIMIT ?"  # noqa: S608 - values are bound
    return database.records(AuditEntry, query, *where.values, limit)
