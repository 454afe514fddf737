"""Stores the answer that was last announced for each system whose news waits for further changes (`notify/settling.py`)."""

import json
from collections.abc import Iterable
from datetime import timedelta
from sqlite3 import Row
from typing import Literal, NamedTuple

from supportable.serve import clock
from supportable.serve.notify.answer_changes import Transition
from supportable.serve.notify.causes import ChangeCause
from supportable.serve.storage.database import Database, from_row
from supportable.serve.storage.summaries import STATUSES, AnswerSummary, summary_from_json, summary_to_json


class WaitingNews(NamedTuple):
    """A row of `unsettled`: the last announced answer (`None` for a new system), the owner then, and the causes of the steps since."""

    since: str
    announced: AnswerSummary | None
    owner: str
    causes: tuple[ChangeCause, ...]


def systems_in(database: Database, table: Literal["joined_systems", "waiting_joins", "unsettled"], only: str) -> set[str]:
    """Return the ids of the systems in a table; with `only`, at most that one."""
    query = f"SELECT system FROM {table} WHERE tenant = 'local'"  # noqa: S608 - one of three names
    rows = database.rows(f"{query} AND system = ?", only) if only else database.rows(query)
    return {row["system"] for row in rows}


def load(database: Database, system: str) -> WaitingNews | None:
    """Return the news of a system, if it waits."""
    row = database.row("SELECT * FROM unsettled WHERE tenant = 'local' AND system = ?", system)
    return _load_news(row) if row else None


def _load_news(row: Row) -> WaitingNews:
    announced = summary_from_json(row["summary"]) if row["summary"] else None
    return from_row(WaitingNews, row, announced=announced, causes=tuple(ChangeCause(*cause) for cause in json.loads(row["causes"])))


def add(database: Database, news: Transition, since: str) -> None:
    """Let a system wait that does not yet. `news` begins at its last announced answer."""
    summary = summary_to_json(news.before) if news.before else ""
    values = (news.system, since, summary, news.earlier_owner, json.dumps(news.causes), news.run)
    database.write("INSERT INTO unsettled VALUES ('local', ?, ?, ?, ?, ?, ?)", *values)


def remove(database: Database, systems: Iterable[str]) -> None:
    """End the wait of some systems."""
    database.write_each("DELETE FROM unsettled WHERE tenant = 'local' AND system = ?", ((system,) for system in systems))


def list_settled(database: Database, settling_time: timedelta) -> list[Transition]:
    """Return the news of the systems that have waited long enough, the longest first.

    A system goes on waiting if it is about to be joined, or is joined into a deployment that is still unsettled.
    """
    query = """
        SELECT u.*, s.name, coalesce(o.deployment, '') AS deployment, a.summary AS latest, s.owner AS present_owner FROM unsettled u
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
        ) ORDER BY u.since, u.system"""
    settled = []
    for row in database.rows(query, clock.now(-settling_time)):
        news = _load_news(row)
        earlier = {"before": news.announced, "earlier_owner": news.owner, "causes": news.causes}
        present = {"after": summary_from_json(row["latest"]), "owner": row["present_owner"], "day": clock.today()}
        settled.append(from_row(Transition, row, **earlier, **present))
    return settled


def worst_announced_of_parts(database: Database, deployment: str) -> AnswerSummary | None:
    """Return the worst answer that was announced for any system which is now joined into a deployment."""
    query = """
        SELECT coalesce(u.summary, a.summary) AS summary FROM joined_systems j
        JOIN systems s ON s.tenant = j.tenant AND s.id = j.system
        JOIN answers a ON a.tenant = s.tenant AND a.id = s.answer
        LEFT JOIN unsettled u ON u.tenant = j.tenant AND u.system = j.system
        WHERE j.tenant = 'local' AND j.deployment = ? ORDER BY j.system"""
    summaries = [summary_from_json(row["summary"]) for row in database.rows(query, deployment) if row["summary"]]
    return min(summaries, key=lambda summary: list(STATUSES).index(summary.status), default=None)


def has_changed_to(database: Database, system: str, status: str) -> bool:
    """Whether the record of changes shows that a system got a status after its arrival."""
    query = "SELECT 1 FROM changes WHERE tenant = 'local' AND system = ? AND new_status = ? AND old_status != ''"
    return database.row(query, system, status) is not None
