"""Reads the record of changes, which `answers.py` writes.

A *run* is one judging of a source, or one pass over many deployments, that changed answers. Only these parts of a selection apply here,
because a system that was removed has no others: tenant, owners, fleet, every_row, ids, change and run.
"""

# ruff: noqa: S608 - statements are built from constant parts; values are always bound

from __future__ import annotations

from typing import NamedTuple

from supportable.fleet.answers_compared import KINDS
from supportable.serve.storage.database import Database
from supportable.serve.storage.selection import Selection, Where


class Change(NamedTuple):
    """`kind` is one of `KINDS`, and `cause` is facts, mapping, policy or day. A status is empty if the system did not exist at that
    time.
    """

    id: str
    run: str
    at: str
    fleet: str
    system: str
    name: str
    owner: str
    kind: str
    cause: str
    why: str
    old_status: str
    new_status: str
    is_there: bool
    """Whether the system is still listed."""


class Run(NamedTuple):
    """The worst change of a run, and how many of each kind it had."""

    first: Change
    kinds: dict[str, int]


def _where(chosen: Selection) -> Where:
    where = Where("c.tenant = ?", chosen.tenant).among("c.owner", chosen.owners).among("c.system", chosen.ids)
    return where.equal(c_fleet=chosen.fleet, c_kind=chosen.change, c_run=chosen.run).without_saved_rows("c.system", chosen)


def changes(database: Database, chosen: Selection, *, after: str = "", limit: int) -> list[Change]:
    """Return the changes that follow an id: the newest run first, and within a run the worst change first."""
    where = _where(chosen)
    # An id begins with its run.
    where.add("c.id > ?", max(after, chosen.run))
    if chosen.run:
        where.add("c.id < ?", f"{chosen.run}:")
    columns = ", ".join(f"c.{name}" for name in Change._fields[:-1])
    there = "EXISTS (SELECT 1 FROM systems s WHERE s.tenant = c.tenant AND s.id = c.system)"
    query = f"SELECT {columns}, {there} FROM changes c WHERE {where} ORDER BY c.id LIMIT ?"
    return [Change._make((*row[:-1], bool(row[-1]))) for row in database.rows(query, *where.values, limit)]


def runs(database: Database, chosen: Selection, *, limit: int) -> list[Run]:
    """Return the newest runs."""
    newest: list[Run] = []
    while len(newest) < limit and (first := changes(database, chosen, after=f"{newest[-1].first.run}:" if newest else "", limit=1)):
        where = _where(chosen._replace(run=first[0].run))
        counts = {
            row[0]: row[1] for row in database.rows(f"SELECT c.kind, count(*) FROM changes c WHERE {where} GROUP BY 1", *where.values)
        }
        newest.append(Run(first[0], {kind: counts[kind] for kind in KINDS if kind in counts}))
    return newest
