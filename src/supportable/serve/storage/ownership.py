"""Reads which owner (a team or customer) the deployments, systems, support cases and accepted risks belong to."""

from typing import Literal

from supportable.serve.storage.database import Database
from supportable.serve.storage.selection import Where
from supportable.serve.storage.sources import AnswerSource

type Owned = Literal["deployment", "case", "system", "risk"]

_OWNER_BY_ID = {
    "deployment": "SELECT owner FROM deployments WHERE tenant = 'local' AND id = ?",
    "case": "SELECT owner FROM case_systems WHERE tenant = 'local' AND case_id = ?",
    "system": "SELECT owner FROM systems WHERE tenant = 'local' AND id = ?",
    "risk": "SELECT owner FROM acceptances WHERE tenant = 'local' AND id = ? AND owner != ''",
}


def owners_of(database: Database, what: Owned, name: str) -> list[str]:
    """Return the one owner of the thing with an id; none if it does not exist, or is a risk of all owners."""
    return [row["owner"] for row in database.rows(_OWNER_BY_ID[what], name)]


def by_case(database: Database) -> dict[str, str]:
    """Return the owner of each case that was opened for a deployment."""
    return {row["case_id"]: row["owner"] for row in database.rows("SELECT case_id, owner FROM case_systems WHERE tenant = 'local'")}


def by_deployment(database: Database) -> dict[str, str]:
    """Return the owner of each deployment, by its id."""
    return {row["id"]: row["owner"] for row in database.rows("SELECT id, owner FROM deployments WHERE tenant = 'local'")}


def by_deployment_called(database: Database, name: str) -> dict[str, str]:
    """Return the same for only the deployment with this name, and then the one with this id."""
    query = "SELECT id, owner FROM deployments WHERE tenant = 'local' AND (name = ? OR id = ?) ORDER BY name != ?"
    return {row["id"]: row["owner"] for row in database.rows(query, name, name, name)}


def count_systems(database: Database, source: AnswerSource | None = None) -> dict[str, int]:
    """Return how many systems each owner has, in one source or in all, joined ones included; in the order of their names."""
    where = Where("tenant = 'local'")
    if source:
        where.add("answer IN (SELECT id FROM answers WHERE tenant = 'local' AND source = ?)", source.id)
    query = f"SELECT owner, sum(systems) AS systems FROM answer_owners WHERE {where} GROUP BY 1 ORDER BY 1"  # noqa: S608 - values are bound
    return {row["owner"]: row["systems"] for row in database.rows(query, *where.values)}
