"""Remembers the disagreements that were announced, so that whoever read "Nodes disagree" also hears how it ended.

The end need not change the answer: a cluster on RHEL 7 is not supported, whether its nodes disagree on fencing or agree that it is enabled.
A mark for each such system has its owner and the disputed fields.
"""

import json

from supportable.serve.notify.answer_changes import DISPUTED, Transition, agreement_event, change_event
from supportable.serve.notify.disagreements import describe_agreement, find_disagreements
from supportable.serve.storage import events
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import Event

_ANNOUNCED = "announced disagreement"


def awaits_outcome(database: Database, transition: Transition) -> bool:
    """Whether a disagreement about this system was announced, and its end was not. A row of a fleet has only one source."""
    return bool(transition.deployment) and transition.system in events.load_marks(database, _ANNOUNCED)


def take_news(database: Database, transition: Transition) -> Event | None:
    """Return the event for a transition, with the outcome of disagreements that have ended, and note those that go on."""
    event = change_event(database, transition)
    if not transition.deployment:
        return event
    marks = events.load_marks(database, _ANNOUNCED)
    mark = json.loads(marks.pop(transition.system, "{}"))
    announced: list[str] = []
    # A new owner has not heard of it, and a new system may have the id of a deleted one.
    if mark.get("owner") == transition.owner and transition.before is not None:
        announced = mark["fields"]
    if event and DISPUTED in event.details:
        announced = sorted({*announced, *str(event.details[DISPUTED]).split()})
    if announced:
        disputed = {found.field for found in find_disagreements(database, transition.deployment, announced)}
        agreed = describe_agreement(database, transition.deployment, announced) if disputed.isdisjoint(announced) else []
        if agreed:
            event = agreement_event(transition, agreed, event)
        else:
            marks[transition.system] = json.dumps({"owner": transition.owner, "fields": announced})
    events.set_marks(database, _ANNOUNCED, marks)
    return event
