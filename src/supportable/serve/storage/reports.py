"""Stores the last *report* of each node: the evidence that the node itself sent to the server, for its deployment (its cluster).

A report is *overdue* if its node has been silent for too long.
"""

from collections.abc import Iterable
from typing import NamedTuple

from supportable.serve.storage.database import Database, from_row


class StoredReport(NamedTuple):
    """`heard_at` is when the report arrived, and `collected_at` when the node made it.

    `known` has its facts as JSON. It is empty if they are stored only as part of the deployment's facts, as before schema 4.
    """

    node: str
    heard_at: str
    collected_at: str
    digest: str
    known: str
    overdue: bool = False


class ClusterNode(NamedTuple):
    """A node, with the id, `name` and `owner` of its deployment."""

    node: str
    deployment: str
    name: str
    owner: str


def of_deployment(database: Database, deployment: str) -> dict[str, StoredReport]:
    """Return the reports of a deployment by node."""
    rows = database.rows("SELECT * FROM node_reports WHERE tenant = 'local' AND deployment = ? ORDER BY node", deployment)
    return {row["node"]: from_row(StoredReport, row, overdue=bool(row["overdue"])) for row in rows}


def put(database: Database, deployment: str, report: StoredReport) -> None:
    """Replace the report of a node."""
    statement = """
        INSERT INTO node_reports (tenant, deployment, node, heard_at, collected_at, digest, known, overdue)
        VALUES ('local', ?, ?, ?, ?, ?, ?, ?)
        ON CONFLICT (tenant, deployment, node) DO UPDATE SET heard_at = excluded.heard_at, collected_at = excluded.collected_at,
        digest = excluded.digest, known = excluded.known, overdue = excluded.overdue"""
    database.write(statement, deployment, *report)


def delete(database: Database, deployment: str, nodes: Iterable[str]) -> None:
    """Forget that some nodes have reported."""
    statement = "DELETE FROM node_reports WHERE tenant = 'local' AND deployment = ? AND node = ?"
    database.write_each(statement, ((deployment, node) for node in nodes))


def discard_facts(database: Database, deployment: str) -> None:
    """Forget what the nodes of a deployment have reported, but not when."""
    database.write("UPDATE node_reports SET known = '' WHERE tenant = 'local' AND deployment = ?", deployment)


def move(database: Database, nodes: Iterable[str], *, of: str, to: str) -> None:
    """Give the reports of some nodes to another deployment. Of two reports of one node, the newer one stays."""
    moving = of_deployment(database, of)
    existing = of_deployment(database, to)
    for node in moving.keys() & set(nodes):
        if node not in existing or existing[node].collected_at <= moving[node].collected_at:
            put(database, to, moving[node])
        delete(database, of, [node])


def move_tokens(database: Database, *, of: str, to: str) -> None:
    """Make the nodes that report to one deployment report to another."""
    database.write("UPDATE keys SET deployment = ? WHERE tenant = 'local' AND deployment = ?", to, of)


def list_silent(database: Database, *, since: str) -> dict[ClusterNode, str]:
    """Return when the last report of each node arrived, if that was before a time."""
    query = """
        SELECT n.deployment, d.name, d.owner, n.node, n.heard_at FROM node_reports n
        JOIN deployments d ON d.tenant = n.tenant AND d.id = n.deployment
        WHERE n.tenant = 'local' AND n.heard_at < ? ORDER BY d.id, n.node"""
    return {from_row(ClusterNode, row): row["heard_at"] for row in database.rows(query, since)}


def oldest_evidence_by_owner(database: Database) -> dict[str, str]:
    """Return when evidence last arrived for each owner's most neglected deployment. Answers and edits bring no evidence."""
    query = """
        SELECT d.owner, min(e.at) AS at FROM deployments d JOIN (
            SELECT deployment, max(at) AS at FROM (
                SELECT deployment, at FROM readings WHERE tenant = 'local' AND (number = 1 OR how IN ('uploaded', 'sent', 'reported'))
                UNION ALL SELECT deployment, heard_at FROM node_reports WHERE tenant = 'local'
            ) arrivals GROUP BY deployment
        ) e ON e.deployment = d.id WHERE d.tenant = 'local' GROUP BY d.owner"""
    return {row["owner"]: row["at"] for row in database.rows(query)}


def list_wrongly_marked(database: Database, heard_before: str) -> list[str]:
    """Return the id of each deployment with a report that is overdue and not marked so, or the reverse."""
    query = "SELECT DISTINCT deployment FROM node_reports WHERE tenant = 'local' AND overdue != CAST(heard_at < ? AS INTEGER) ORDER BY 1"
    return [row["deployment"] for row in database.rows(query, heard_before)]


def mark_overdue(database: Database, deployment: str, heard_before: str) -> None:
    """Mark the reports of a deployment that arrived before a moment, and no others."""
    statement = "UPDATE node_reports SET overdue = CAST(heard_at < ? AS INTEGER) WHERE tenant = 'local' AND deployment = ?"
    database.write(statement, heard_before, deployment)
