"""Counts the systems that a filter selects by *group*: Act now, Ends soon, Unknown or Fine.

Systems with the same answer share one row `a` of `answers`, and the queries read those rows wherever the filter allows it.
`tables_for_counting` chooses the tables; its `weight` is the SQL for the number of systems that one row stands for.
"""

# ruff: noqa: S608 - statements are put together from our own pieces; values are always bound

from hashlib import sha256
from typing import Literal

from supportable.answer.groups import Group
from supportable.serve.storage.database import Database
from supportable.serve.storage.groups import group_expression
from supportable.serve.storage.selection import Selection, tables_for_counting
from supportable.serve.storage.summaries import STATUSES


def by_status(database: Database, selection: Selection, *, maximum: int = 0) -> dict[Group, dict[str, int]]:
    """Return the systems of each group by status, worst first. A search for a name with many matches stops counting at `maximum`."""
    tables, where, weight = tables_for_counting(selection)
    group, values = group_expression(selection.cutoffs)
    limit = f"LIMIT {maximum:d}" if maximum and selection.common_name else ""
    rows = f"SELECT {group} AS own_group, a.status, {weight} AS systems FROM {tables} WHERE {where} {limit}"
    query = f"SELECT own_group, status, sum(systems) AS systems FROM ({rows}) counted GROUP BY 1, 2"
    counts = {(row["own_group"], row["status"]): row["systems"] for row in database.rows(query, *values, *where.values)}
    by_group = {}
    for name in Group:
        by_group[name] = {status: counts[name, status] for status in STATUSES if (name, status) in counts}
    return by_group


def by_owner(database: Database, selection: Selection) -> dict[str, dict[Group, int]]:
    """Return the counts of each owner, starting with those who have the most systems in the most urgent group."""
    counts = _count_by(database, selection, "s.owner")
    urgent_first = sorted(counts, key=lambda owner: ([-count for count in counts[owner].values()], owner))
    return {owner: counts[owner] for owner in urgent_first}


def by_fleet(database: Database, selection: Selection) -> dict[str, dict[Group, int]]:
    """Return the counts of each fleet by its id."""
    return _count_by(database, selection._replace(every_row=True), "a.fleet")


def _count_by(database: Database, selection: Selection, column: Literal["s.owner", "a.fleet"]) -> dict[str, dict[Group, int]]:
    tables, where, weight = tables_for_counting(selection, by_owner=column == "s.owner")
    group, values = group_expression(selection.cutoffs)
    query = f"SELECT {group} AS own_group, {column} AS name, sum({weight}) AS total FROM {tables} WHERE {where} GROUP BY 1, 2"
    counts: dict[str, dict[Group, int]] = {}
    for row in database.rows(query, *values, *where.values):
        counts.setdefault(row["name"], dict.fromkeys(Group, 0))[Group(row["own_group"])] = row["total"]
    return counts


def digest(database: Database, selection: Selection) -> str:
    """Return a text that changes when a selection has other systems, or its systems have other facts, owners or groups."""
    tables, where, weight = tables_for_counting(selection, by_owner=True)
    group, values = group_expression(selection.cutoffs)
    query = f"""
        SELECT a.id, s.owner, {group}, r.facts, r.mapping, r.policy, sum({weight}) FROM {tables} CROSS JOIN sources r
        WHERE {where} AND r.tenant = a.tenant AND r.id = a.source GROUP BY 1, 2, 3, 4, 5, 6 ORDER BY 1, 2"""
    return sha256(ascii([tuple(row) for row in database.rows(query, *values, *where.values)]).encode()).hexdigest()
