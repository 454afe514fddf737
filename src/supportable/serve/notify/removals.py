"""Tells an owner that a system with a problem is no longer listed, as when its fleet (an uploaded inventory) is deleted.

The problem may well still exist, so its disappearance must not pass for a fix.
"""

from urllib.parse import urlencode

from supportable.serve.notify.answer_changes import describe_first_problem
from supportable.serve.storage import events
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import SYSTEM_REMOVED, Event
from supportable.serve.storage.selection import Selection, list_systems
from supportable.serve.storage.sources import AnswerSource
from supportable.serve.storage.summaries import STATUSES, AnswerSummary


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
    with_problems = (system for system in list_systems(database, Selection(source=source.id)) if system.summary.problems)
    events.record(database, [removal_event(system.name, system.owner, system.summary, cause) for system in with_problems])
