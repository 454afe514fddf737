"""Tells an owner that a system with a problem is no longer listed, as when its fleet (an uploaded inventory) is deleted.

The problem may well still exist, so its disappearance must not pass for a fix.
"""

from functools import cache
from urllib.parse import urlencode

from supportable.serve.notify.answer_changes import describe_first_problem
from supportable.serve.storage import events
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import SYSTEM_REMOVED, Event
from supportable.serve.storage.sources import AnswerSource
from supportable.serve.storage.summaries import STATUSES, AnswerSummary, summary_from_json


def removal_event(name: str, owner: str, last: AnswerSummary, cause: str) -> Event:
    """Return the event for a system whose last answer had a problem."""
    problem = describe_first_problem(last.problems)
    return Event(
        kind=SYSTEM_REMOVED,
        name=name,
        owner=owner,
        summary=f"no longer listed (was: {last.label})",
        lines=(f"Not known to be fixed: {problem}", f"Cause: {cause}.", "If the system still runs, add it again."),
        path=f"/systems?{urlencode({'owner': owner})}",
        details={"previous_status": last.status},
        rank=list(STATUSES).index(last.status),
    )


def record_deletion(database: Database, source: AnswerSource, cause: str) -> None:
    """Record the events for the listed systems of a fleet or a deployment that is about to be deleted."""
    query = """
        SELECT s.name, s.owner, a.summary FROM answers a CROSS JOIN systems s
        WHERE a.tenant = 'local' AND a.source = ? AND s.tenant = a.tenant AND s.answer = a.id
        AND NOT EXISTS (SELECT 1 FROM joined_systems j WHERE j.tenant = s.tenant AND j.system = s.id)"""
    parse_summary = cache(summary_from_json)
    systems = database.each(query, source.id)
    removals = [removal_event(name, owner, parse_summary(text), cause) for name, owner, text in systems if parse_summary(text).problems]
    events.record(database, removals)
