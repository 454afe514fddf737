"""Writes the end-of-support dates of a selection of systems as an iCalendar file (RFC 5545).

Each date on which the support of a product ends is one event. It names the first systems that are affected, and links to all of them.
"""

from supportable.formatting.calendar import Calendar, CalendarEntry, Reminder, write_calendar
from supportable.formatting.numbers import many, number
from supportable.formatting.words import printable
from supportable.serve import clock
from supportable.serve.storage import selection
from supportable.serve.storage.reminders import REMINDER_DAYS
from supportable.serve.storage.schema import TENANT
from supportable.serve.storage.selection import Selection, Tally
from supportable.serve.storage.summaries import END
from supportable.serve.use_cases import systems
from supportable.serve.web.calls import Call, address
from supportable.serve.web.origins import own_origin

SYSTEMS_NAMED = 20


def affected_by(chosen: Selection, end: Tally) -> Selection:
    """Narrow a selection to the systems that one end-of-support date affects."""
    return chosen._replace(days=(end.day, end.day), ending=end.text)


def calendar(call: Call) -> bytes:
    """Return one all-day event per end of support, for the request's filter. UIDs stay stable when systems are added or removed."""
    systems.list_pending(call)  # This waits briefly for checks that have just started.
    chosen, today = systems.make_selection(call), clock.today()
    events = [_make_event(call, end, chosen) for end in selection.by_term(call.database, chosen, END)]
    nothing = "No end of support is known"
    note = CalendarEntry(_event_id(today, nothing), today, nothing)
    header = Calendar(name="Support deadlines", product="console", domain="console.supportable", stamp=today)
    return write_calendar(header, events, if_empty=note).encode()


def _event_id(day: str, text: str) -> str:
    return ascii((TENANT, day, text))


def _make_event(call: Call, end: Tally, chosen: Selection) -> CalendarEntry:
    query = {**systems.filter_of(call), "ends": end.day, "ending": end.text}
    link = own_origin(call.request, call.console.settings) + address("systems", **query)
    named_systems = selection.list_systems(call.database, affected_by(chosen, end), limit=SYSTEMS_NAMED)
    lines = [printable(f"{system.name}: {system.summary.label}") for system in named_systems]
    if end.total > SYSTEMS_NAMED:
        lines.append(f"and {number(end.total - SYSTEMS_NAMED)} more")
    return CalendarEntry(
        identity=_event_id(end.day, end.text),
        day=end.day,
        summary=f"{printable(end.text)}: {many(end.total, 'system')}",
        description="\n".join([*lines, link]),
        url=link,
        reminders=tuple(Reminder(days, f"In {days} days: {printable(end.text)}") for days in REMINDER_DAYS),
    )
