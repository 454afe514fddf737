"""Stores the answer that was last announced for each system whose news waits for further changes (`notify/settling.py`)."""

import json
from collections.abc import Iterable
from datetime import timedelta
from typing import Literal, NamedTuple

from supportable.serve import clock
from supportable.serve.storage.database import Database, from_row
from supportable.serve.storage.summaries import AnswerSummary, summary_from_json, summary_to_json

_SETTLED = """
    SELECT u.system, s.name, coalesce(o.deployment, '') AS deployment, a.summary, s.owner, u.run, j.deployment AS joined_into
    FROM unsettled u
    JOIN systems s ON s.tenant = u.tenant AND s.id = u.system
    JOIN answers a ON a.tenant = s.tenant AND a.id = s.answer
    JOIN sources o ON o.tenant = a.tenant AND o.id = a.source
    LEFT JOIN joined_systems j ON j.tenant = u.tenant AND j.system = u.system
    WHERE u.tenant = 'local' AND u.since <= ?
    AND NOT EXISTS (SELECT 1 FROM waiting_joins w WHERE w.tenant = u.tenant AND w.system = u.system)
    AND NOT EXISTS (
        SELECT 1 FROM sources whole JOIN answers b ON b.tenant = whole.tenant AND b.source = whole.id
        JOIN systems t ON t.tenant = b.tenant AND t.answer = b.id JOIN unsettled v ON v.tenant = t.tenant AND v.system = t.id
        WHERE whole.tenant = j.tenant AND whole.deployment = j.deployment
    )"""
"""The systems that have waited since a given time; not those about to be joined, or joined into a deployment that is still unsettled."""


class ChangeCause(NamedTuple):
    """`kind` is its value in webhooks, `words` its wording in mail.

    With `more_may_follow`, as when nodes report one after the other, the news waits.
    """

    kind: str
    words: str
    more_may_follow: bool = False


class WaitingNews(NamedTuple):
    """A row of `unsettled`: the last announced answer (`None` for a new system), the owner then, and the causes of the steps since."""

    since: str
    announced: AnswerSummary | None
    owner: str
    causes: tuple[ChangeCause, ...]


class SettledSystem(NamedTuple):
    """A system that has waited long enough, with its `current` answer and owner. `deployment` is empty for a row of a fleet."""

    system: str
    name: str
    deployment: str
    current: AnswerSummary
    owner: str
    run: str
    joined_into: str | None


def systems_in(database: Database, table: Literal["joined_systems", "waiting_joins", "unsettled"], only: str) -> set[str]:
    """Return the ids of the systems in a table; with `only`, at most that one."""
    query = f"SELECT system FROM {table} WHERE tenant = 'local'"  # noqa: S608 - one of three names
    rows = database.rows(f"{query} AND system = ?", only) if only else database.rows(query)
    return {row["system"] for row in rows}


def load(database: Database, system: str) -> WaitingNews | None:
    """Return the news of a system, if it waits."""
    row = database.row("SELECT * FROM unsettled WHERE tenant = 'local' AND system = ?", system)
    if row is None:
        return None
    announced = summary_from_json(row["summary"]) if row["summary"] else None
    return from_row(WaitingNews, row, announced=announced, causes=tuple(ChangeCause(*cause) for cause in json.loads(row["causes"])))


def add(database: Database, system: str, news: WaitingNews, run: str) -> None:
    """Let a system wait that does not yet."""
    summary = summary_to_json(news.announced) if news.announced else ""
    values = (system, news.since, summary, news.owner, json.dumps(news.causes), run)
    database.write("INSERT INTO unsettled VALUES ('local', ?, ?, ?, ?, ?, ?)", *values)


def remove(database: Database, systems: Iterable[str]) -> None:
    """End the wait of some systems."""
    database.write_each("DELETE FROM unsettled WHERE tenant = 'local' AND system = ?", ((system,) for system in systems))


def any_settled(database: Database, settling_time: timedelta) -> bool:
    """Whether any system has waited long enough."""
    return database.row(f"{_SETTLED} LIMIT 1", clock.now(-settling_time)) is not None


def list_settled(database: Database, settling_time: timedelta) -> list[SettledSystem]:
    """Return the systems that have waited long enough, the longest first."""
    rows = database.rows(f"{_SETTLED} ORDER BY u.since, u.system", clock.now(-settling_time))
    return [from_row(SettledSystem, row, current=summary_from_json(row["summary"])) for row in rows]


def announced_of_parts(database: Database, deployment: str) -> list[AnswerSummary]:
    """Return the answers that were last announced for the systems which are now joined into a deployment."""
    query = """
        SELECT coalesce(u.summary, a.summary) AS summary FROM joined_systems j
        JOIN systems s ON s.tenant = j.tenant AND s.id = j.system
        JOIN answers a ON a.tenant = s.tenant AND a.id = s.answer
        LEFT JOIN unsettled u ON u.tenant = j.tenant AND u.system = j.system
        WHERE j.tenant = 'local' AND j.deployment = ? ORDER BY j.system"""
    return [summary_from_json(row["summary"]) for row in database.rows(query, deployment) if row["summary"]]


def has_changed_to(database: Database, system: str, status: str) -> bool:
    """Whether the record of changes shows that a system got a status after its arrival."""
    query = "SELECT 1 FROM changes WHERE tenant = 'local' AND system = ? AND new_status = ? AND old_status != ''"
    return database.row(query, system, status) is not None
