"""Records reminders 180, 90 and 30 days before a system's support ends, as events for notifications.

The table `outbox_reminders` has the last reminder for each system and end date. Only the latest one that is due is recorded, so a system
that arrives 80 days before the date gets the 90-day reminder, and not the 180-day one too. A new owner gets the current reminder again.
"""

from datetime import date

from supportable.answer.endings import name_deadline
from supportable.formatting.words import counted, day_in_words
from supportable.serve import clock
from supportable.serve.storage import events
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import SUPPORT_ENDING, Event
from supportable.serve.storage.summaries import END

REMINDER_DAYS = (180, 90, 30)
_LAST_DATE = "last pass"
_COMING_ENDS = """
    SELECT a.source, s.id, s.name, s.owner, t.day, coalesce(o.deployment, '') AS deployment, t.term, r.days, r.owner AS last_owner
    FROM answers a CROSS JOIN answer_terms t CROSS JOIN systems s
    LEFT JOIN sources o ON o.tenant = a.tenant AND o.id = a.source
    LEFT JOIN outbox_reminders r ON r.tenant = a.tenant AND r.source = a.source AND r.system = s.id AND r.day = t.day
    WHERE a.tenant = 'local' AND t.tenant = a.tenant AND t.answer = a.id AND t.kind = ? AND t.day BETWEEN ? AND ?
    AND s.tenant = a.tenant AND s.answer = a.id
    AND NOT EXISTS (SELECT 1 FROM joined_systems j WHERE j.tenant = s.tenant AND j.system = s.id)"""
"""Each end of support between two dates, with its last reminder. A system that is joined into a deployment gets none of its own."""


def record_reminders(database: Database, today: str, stage: str, source: str = "") -> None:
    """Record the reminders that are due, for one fleet or deployment (`source`) or for all, in the caller's transaction."""
    values = (END, today, clock.add_days(today, max(REMINDER_DAYS)))
    rows = database.rows(f"{_COMING_ENDS} AND a.source = ?", *values, source) if source else database.rows(_COMING_ENDS, *values)
    reminders: dict[tuple[str, str, str], tuple[int, Event]] = {}
    for row in rows:
        day, text = row["day"], row["term"]
        key = (row["source"], row["id"], day)
        days_left = (date.fromisoformat(day) - date.fromisoformat(today)).days
        days = min(limit for limit in REMINDER_DAYS if days_left <= limit)
        had_this_reminder = row["days"] is not None and row["days"] <= days
        if had_this_reminder and row["last_owner"] == row["owner"]:
            continue
        when = f"in {counted(days_left, 'day')}" if days_left else "today"
        lines = [f"{text[:1].upper()}{text[1:]}."]
        if key in reminders:
            # Several ends on one day make one reminder, with a line for each.
            _, earlier_event = reminders[key]
            lines += earlier_event.lines
        event = Event(
            kind=SUPPORT_ENDING,
            name=row["name"],
            owner=row["owner"],
            summary=f"{name_deadline(text)} {when}, on {day_in_words(day)}",
            lines=tuple(sorted(lines)),
            path=events.system_path(row["id"], row["deployment"]),
            details={"date": day, "days_left": days_left, "reminder": days},
            system=row["id"],
            rank=days_left,
            already_notified=row["last_owner"] if had_this_reminder else "",
        )
        reminders[key] = (days, event)
    if reminders:
        database.write_each(
            """INSERT INTO outbox_reminders VALUES ('local', ?, ?, ?, ?, ?)
            ON CONFLICT (tenant, source, system, day) DO UPDATE SET days = excluded.days, owner = excluded.owner""",
            ((*key, days, event.owner) for key, (days, event) in reminders.items()),
        )
        events.record(database, (event for _, event in reminders.values()), stage)


def finish_pass(database: Database, today: str) -> None:
    """Once all answers are current: record the day's reminders, release the events that were held, and commit."""
    if events.load_mark(database, _LAST_DATE) != today or events.oldest(database, events.HELD):
        database.begin()
        record_reminders(database, today, events.READY)
        database.write("DELETE FROM outbox_reminders WHERE tenant = 'local' AND day < ?", clock.add_days(today, -max(REMINDER_DAYS)))
        events.set_mark(database, _LAST_DATE, today)
        events.advance(database, events.HELD, events.READY)
        database.commit()
