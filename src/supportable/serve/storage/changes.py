"""Reads the record of changes: which system is worse, open, better, new or gone, or has another release or owner.

`differences.py` writes it. A *run* is one judging of a fleet or deployment, or one pass over many deployments, that changed answers.
The id of a change begins with the id of its run, which is digits that count down. So sorting by id lists the newest run first.

Only these fields of a `Selection` (a filter for systems) apply here, because a system that was removed has no others: owners,
fleet, every_row, ids, change and run.
"""

# ruff: noqa: S608 - statements are built from constant parts; values are always bound

from typing import NamedTuple

from supportable.serve.storage.database import Database, from_row
from supportable.serve.storage.differences import BEFORE_EARLIER_OWNER
from supportable.serve.storage.selection import Selection, Where
from supportable.serve.storage.summaries import CHANGE_KINDS


class RecordedChange(NamedTuple):
    """One system's change. `kind` is one of `CHANGE_KINDS`, and `cause` is the input that changed: facts, mapping, policy or day.

    A status is empty if the system did not exist at that time.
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
    """Whether the system is still listed, and with one of the selected owners."""


class ChangeRun(NamedTuple):
    """The worst change of a run, and how many of each kind it had."""

    first: RecordedChange
    kinds: dict[str, int]


def _where(selection: Selection) -> Where:
    where = Where("c.tenant = 'local'").among("c.owner", selection.owners).among("c.system", selection.ids)
    return where.equal(c_fleet=selection.fleet, c_kind=selection.change, c_run=selection.run).without_joined("c.system", selection)


def _end_of_run(run: str) -> str:
    """Return a text that sorts after the ids of a run's changes, and before those of older runs: a colon sorts after all digits."""
    return f"{run}:"


def list_changes(database: Database, selection: Selection, *, after: str = "", limit: int) -> list[RecordedChange]:
    """Return the changes that follow an id: the newest run first, and within a run the worst change first."""
    where = _where(selection)
    where.add("c.id > ?", max(after, selection.run))
    if selection.run:
        where.add("c.id < ?", _end_of_run(selection.run))
    listed = Where("s.tenant = c.tenant AND s.id = c.system").among("s.owner", selection.owners)
    query = f"SELECT c.*, EXISTS (SELECT 1 FROM systems s WHERE {listed}) AS is_there FROM changes c WHERE {where} ORDER BY c.id LIMIT ?"
    rows = database.rows(query, *listed.values, *where.values, limit)
    return [_name_owners(from_row(RecordedChange, row, is_there=bool(row["is_there"])), selection) for row in rows]


def _name_owners(change: RecordedChange, selection: Selection) -> RecordedChange:
    """Say that the owner changed, if it did. Somebody who is limited to some owners does not learn the names of others."""
    why, _, earlier_owner = change.why.partition(BEFORE_EARLIER_OWNER)
    if not earlier_owner:
        return change
    origin = f" from {earlier_owner}" if selection.owners is None or earlier_owner in selection.owners else ""
    return change._replace(why=f"The owner changed{origin} to {change.owner}. {why}".rstrip())


def list_runs(database: Database, selection: Selection, *, limit: int) -> list[ChangeRun]:
    """Return the newest runs."""
    newest: list[ChangeRun] = []
    after = ""
    while len(newest) < limit:
        following = list_changes(database, selection, after=after, limit=1)
        if not following:
            break
        worst = following[0]
        where = _where(selection._replace(run=worst.run))
        rows = database.rows(f"SELECT c.kind, count(*) AS systems FROM changes c WHERE {where} GROUP BY 1", *where.values)
        counts = {row["kind"]: row["systems"] for row in rows}
        newest.append(ChangeRun(worst, {kind: counts[kind] for kind in CHANGE_KINDS if kind in counts}))
        after = _end_of_run(worst.run)
    return newest


def arrived_as_other_left(database: Database, system: str, *, other: str) -> bool:
    """Whether a system was new in the same run in which another was gone."""
    query = """
        SELECT 1 FROM changes departure JOIN changes arrival ON arrival.tenant = departure.tenant AND arrival.run = departure.run
        WHERE departure.tenant = 'local' AND departure.system = ? AND departure.kind = 'gone'
        AND arrival.system = ? AND arrival.kind = 'new'"""
    return database.row(query, other, system) is not None
