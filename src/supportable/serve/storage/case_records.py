"""What the console stores beside a support case's own log: the deployment that it was opened for, and who downloaded what."""

from hashlib import sha256
from typing import NamedTuple

from supportable.serve import clock
from supportable.serve.storage.database import Database


class Download(NamedTuple):
    """A packet or an export of a case that somebody downloaded."""

    at: str
    person: str
    what: str
    digest: str


def link(database: Database, case: str, deployment: str, owner: str) -> None:
    """Record the deployment of a case, whose owner decides who sees it."""
    statement = """INSERT INTO case_systems VALUES ('local', ?, ?, ?)
        ON CONFLICT (tenant, case_id) DO UPDATE SET deployment = excluded.deployment, owner = excluded.owner"""
    database.write(statement, case, deployment, owner)


def linked_deployments(database: Database) -> dict[str, str]:
    """Return the id of the deployment for which each case was opened in the console. It is empty once that was deleted."""
    rows = database.rows("SELECT case_id, deployment FROM case_systems WHERE tenant = 'local'")
    return {row["case_id"]: row["deployment"] for row in rows}


def record_download(database: Database, case: str, data: bytes, *, person: str, what: str) -> None:
    """Add to the download log of a case."""
    insert = """INSERT INTO handed_out (tenant, case_id, at, person, what, digest, ordinal)
        SELECT 'local', ?, ?, ?, ?, ?, coalesce(max(ordinal), 0) + 1 FROM handed_out WHERE tenant = 'local' AND case_id = ?"""
    database.write(insert, case, clock.now(), person, what, sha256(data).hexdigest(), case)


def list_downloads(database: Database, case: str) -> list[Download]:
    """Return the downloads of a case, newest first."""
    query = "SELECT at, person, what, digest FROM handed_out WHERE tenant = 'local' AND case_id = ? ORDER BY ordinal DESC"
    return database.records(Download, query, case)
