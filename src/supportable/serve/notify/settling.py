"""Announces changed answers (whether a system is supported) as events: at once, or when they have settled.

The nodes of a cluster report one after the other, and people add evidence step by step, so the answers in between are no news. After such
a step, the table `unsettled` keeps the answer that was last announced. When the settling time has passed, that is compared with the
current answer. Each further step starts the time again, unless the news was bad before it and still is: nothing can delay bad news.

A row of a fleet (an uploaded inventory) can be *joined* into a deployment that describes the same cluster. It is then never announced
itself. It waits in the same table, so that a new deployment can be compared with what was last announced about its parts.
"""

import json
from collections.abc import Sequence
from datetime import timedelta
from typing import Literal, NamedTuple

from supportable.answer.status import OPEN
from supportable.serve import clock
from supportable.serve.notify.agreements import awaits_outcome, take_news
from supportable.serve.notify.answer_changes import BETTER, Transition, moved_date_events
from supportable.serve.notify.causes import POLICY, ChangeCause
from supportable.serve.storage import events
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import Event
from supportable.serve.storage.sources import AnswerSource
from supportable.serve.storage.summaries import (
    STATUSES,
    AnswerSummary,
    summary_from_json,
    summary_to_json,
    under_later_policy,
    with_node_names,
)

_CAUSES_KEPT = 4
_SETTLED = """
    SELECT u.system, s.name, coalesce(o.deployment, ''), a.summary, s.owner, u.run, j.deployment FROM unsettled u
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


class _WaitingNews(NamedTuple):
    """A row of `unsettled`: the last announced answer (`None` for a new system), the owner then, and the causes of the steps since."""

    since: str
    announced: AnswerSummary | None
    owner: str
    causes: tuple[ChangeCause, ...]


def announce(database: Database, source: AnswerSource, transitions: Sequence[Transition], stage: str) -> None:
    """Record the events for the transitions of a source at a stage, or leave them to settle; in the caller's transaction."""
    if not transitions:
        return
    # A deployment is a single system, so only its own rows are read.
    only = "" if source.fleet else transitions[0].system
    joined = _systems_in(database, "joined_systems", only) | _systems_in(database, "waiting_joins", only)
    unsettled = _systems_in(database, "unsettled", only)
    new_events: list[Event | None] = []
    for transition in transitions:
        system, cause = transition.system, transition.causes[-1]
        if cause.kind == POLICY and system not in joined:
            new_events += moved_date_events(transition)
        is_new_deployment = bool(source.deployment) and transition.before is None
        more_steps_may_follow = cause.more_may_follow or is_new_deployment
        must_wait = more_steps_may_follow or system in joined or system in unsettled
        if not must_wait:
            new_events.append(take_news(database, transition))
        elif transition.change is not None or cause.kind == POLICY or awaits_outcome(database, transition):
            _let_settle(database, transition, _load_unsettled(database, system))
    events.record(database, filter(None, new_events), stage)


def _systems_in(database: Database, table: Literal["joined_systems", "waiting_joins", "unsettled"], only: str) -> set[str]:
    """Return the ids of the systems in a table; with `only`, at most that one."""
    query = f"SELECT system FROM {table} WHERE tenant = 'local'"  # noqa: S608 - one of three names
    rows = database.rows(f"{query} AND system = ?", only) if only else database.rows(query)
    return {system for (system,) in rows}


def _load_unsettled(database: Database, system: str) -> _WaitingNews | None:
    row = database.row("SELECT since, summary, owner, causes FROM unsettled WHERE tenant = 'local' AND system = ?", system)
    if row is None:
        return None
    since, summary, owner, causes = row
    announced = summary_from_json(summary) if summary else None
    return _WaitingNews(since, announced, owner, tuple(ChangeCause(*cause) for cause in json.loads(causes)))


def _let_settle(database: Database, step: Transition, waiting: _WaitingNews | None) -> None:
    """Add a step to what a system has gone through since its last announced answer."""
    overall = step  # From the last announced answer to the present one.
    since = clock.now()
    if waiting is not None:
        cause, announced = step.causes[-1], waiting.announced
        if announced and cause.kind == POLICY:
            announced = under_later_policy(announced, step.after)
        causes = (*(earlier for earlier in waiting.causes if earlier != cause), cause)
        overall = step._replace(before=announced, earlier_owner=waiting.owner, causes=causes[-_CAUSES_KEPT:])
        was_bad = step.before is not None and overall._replace(after=step.before).is_bad_news
        keeps_its_time = not cause.more_may_follow or (was_bad and overall.is_bad_news)
        if keeps_its_time:
            since = waiting.since
    database.write("DELETE FROM unsettled WHERE tenant = 'local' AND system = ?", step.system)
    if overall.change is not None or awaits_outcome(database, step):
        summary = summary_to_json(overall.before) if overall.before else ""
        row = (step.system, since, summary, overall.earlier_owner, json.dumps(overall.causes), step.run)
        database.write("INSERT INTO unsettled VALUES ('local', ?, ?, ?, ?, ?, ?)", *row)


def any_settled(database: Database, settling_time: timedelta) -> bool:
    """Whether `release` has anything to do."""
    return database.row(f"{_SETTLED} LIMIT 1", clock.now(-settling_time)) is not None


def release(database: Database, settling_time: timedelta) -> None:
    """Record the events for the answers that have settled, in the caller's transaction."""
    settled = database.rows(f"{_SETTLED} ORDER BY u.since, u.system", clock.now(-settling_time))
    new_events = []
    for system, name, deployment, summary, owner, run, joined_into in settled:
        waiting = _load_unsettled(database, system)
        assert waiting is not None
        before, current = waiting.announced, summary_from_json(summary)
        if before is None and (of_part := _worst_announced_of_parts(database, deployment)):
            before = with_node_names(of_part, current)
        transition = Transition(system, name, deployment, before, current, waiting.owner, owner, waiting.causes, run, clock.today())
        if joined_into is None and not _completes_arrival(database, transition):
            new_events.append(take_news(database, transition))
    database.write_each("DELETE FROM unsettled WHERE tenant = 'local' AND system = ?", ((row[0],) for row in settled))
    events.record(database, filter(None, new_events))


def _worst_announced_of_parts(database: Database, deployment: str) -> AnswerSummary | None:
    """Return the worst answer that was announced for any system which is now joined into a deployment."""
    query = """
        SELECT coalesce(u.summary, a.summary) FROM joined_systems j
        JOIN systems s ON s.tenant = j.tenant AND s.id = j.system
        JOIN answers a ON a.tenant = s.tenant AND a.id = s.answer
        LEFT JOIN unsettled u ON u.tenant = j.tenant AND u.system = j.system
        WHERE j.tenant = 'local' AND j.deployment = ? ORDER BY j.system"""
    summaries = [summary_from_json(text) for (text,) in database.rows(query, deployment) if text]
    return min(summaries, key=lambda summary: list(STATUSES).index(summary.status), default=None)


def _completes_arrival(database: Database, transition: Transition) -> bool:
    """Whether a system that has lacked information (status `OPEN`) ever since it arrived now has enough, and no problem.

    Its arrival was not announced, so this is not either.
    """
    before, change = transition.before, transition.change
    if before is None or change is None:
        return False
    kind, _ = change
    has_problems = before.problems or transition.after.problems
    if before.status != OPEN or has_problems or kind != BETTER:
        return False
    became_open = "SELECT 1 FROM changes WHERE tenant = 'local' AND system = ? AND new_status = ? AND old_status != ''"
    return database.row(became_open, transition.system, OPEN) is None
