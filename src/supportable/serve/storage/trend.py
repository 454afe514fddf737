"""Stores how many systems of each owner were in each group (Act now, Ends soon, Unknown, Fine) on each day, to show the trend.

Only the current answer of a system is stored, so these counts cannot be worked out later.
"""

# ruff: noqa: S608 - statements are put together from our own pieces; values are always bound

from collections.abc import Mapping, Sequence

from supportable.answer.groups import Group
from supportable.serve import clock
from supportable.serve.storage.database import Database
from supportable.serve.storage.selection import Where

KEPT_DAYS = 100
_TOTAL = ""
"""The owner under which the sum of all owners is stored."""
_COLUMNS = ("act_now", "ends_soon", "not_known", "fine")
"""In the order of `Group`."""

Counts = Mapping[Group, int]
"""The number of systems in each of the four groups."""


def has_begun(database: Database) -> bool:
    """Whether there is anything to count, or has been."""
    return database.row("SELECT 1 FROM sources UNION ALL SELECT 1 FROM group_counts WHERE owner = '' LIMIT 1") is not None


def store_day(database: Database, day: str, by_owner: Mapping[str, Counts]) -> None:
    """Replace the counts of a day. Nothing is written, and no writer is kept waiting, unless they differ."""
    new = {owner: tuple(counts[group] for group in Group) for owner, counts in by_owner.items()}
    new[_TOTAL] = tuple(sum(counts[group] for counts in by_owner.values()) for group in Group)
    rows = database.rows(f"SELECT owner, {', '.join(_COLUMNS)} FROM group_counts WHERE tenant = 'local' AND day = ?", day)
    if new == {row["owner"]: tuple(row[column] for column in _COLUMNS) for row in rows}:
        return
    database.write("DELETE FROM group_counts WHERE tenant = 'local' AND (day = ? OR day < ?)", day, clock.add_days(day, -KEPT_DAYS))
    database.write_each("INSERT INTO group_counts VALUES ('local', ?, ?, ?, ?, ?, ?)", ((day, owner, *new[owner]) for owner in new))


def counts_by_day(database: Database, owners: Sequence[str] | None) -> dict[str, Counts]:
    """Return the counts of some owners, or of all, on each recorded day on which they had systems; the earliest first."""
    where = Where("tenant = 'local'").among("owner", (_TOTAL,) if owners is None else owners)
    sums = ", ".join(f"sum({column}) AS {column}" for column in _COLUMNS)
    rows = database.rows(f"SELECT day, {sums} FROM group_counts WHERE {where} GROUP BY day ORDER BY day", *where.values)
    by_day = {row["day"]: [row[column] for column in _COLUMNS] for row in rows}
    return {day: dict(zip(Group, counts, strict=True)) for day, counts in by_day.items() if any(counts)}


def ranked_owners(database: Database) -> list[str]:
    """Return the owners of the last recorded day, starting with those who had the most systems in the most urgent group."""
    last_day = "SELECT max(day) FROM group_counts WHERE tenant = 'local'"
    order = ", ".join(f"{column} DESC" for column in _COLUMNS)
    query = f"SELECT owner FROM group_counts WHERE tenant = 'local' AND day = ({last_day}) AND owner != ? ORDER BY {order}, owner"
    return [row["owner"] for row in database.rows(query, _TOTAL)]
