"""Describes a changed answer (whether a system is supported) as events, which become notifications.

A `Transition` holds a system's answer before and after. `change_event` words it as a summary of the form "new status (was: old status)",
with lines for the reason, the fix and the cause. `moved_date_events` tells of each end of support that a policy update has moved.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple

from supportable.answer.endings import name_deadline
from supportable.answer.groups import Group
from supportable.fleet.answers_compared import KINDS
from supportable.pages.words import day_in_words
from supportable.serve.notify.causes import Cause
from supportable.serve.notify.events import ANSWER_CHANGED, SUPPORT_MOVED, Event, system_path
from supportable.serve.storage.summaries import Summary, change_of, lost_information

WORSE, UNKNOWN, BETTER, NEW = "worse", "open", "better", "new"
_REMARKS_FOR_SAME_STATUS = {WORSE: "a new problem", BETTER: "a problem was fixed"}
_PROBLEMS_SHOWN = 3


class Transition(NamedTuple):
    """A system's answer `before` (`None` if it is new) and `after`, with its owner at both times.

    `causes` has the latest last. `run` is the id, in the record of changes, of the run that changed the answer last.
    """

    system: str
    name: str
    deployment: str
    before: Summary | None
    after: Summary
    earlier_owner: str
    owner: str
    causes: tuple[Cause, ...]
    run: str
    day: str

    @property
    def change(self) -> tuple[str, str] | None:
        """How the answer changed, which is one of `KINDS`, and why; `None` if nothing that matters changed."""
        return _find_news(self.before, self.after, self.day)

    @property
    def is_bad_news(self) -> bool:
        """Whether the answer became worse, or the system arrived with a problem."""
        if self.before is None:
            return bool(self.after.problems)
        if self.change is None:
            return False
        kind, _ = self.change
        return kind not in (BETTER, NEW)


# Cached, because many systems of a fleet have the same pair of answers.
@lru_cache(256)
def _find_news(before: Summary | None, after: Summary, day: str) -> tuple[str, str] | None:
    # An end that is near, or that has moved, is an event of its own.
    has_own_event = after.row_on(day).group is Group.ENDS_SOON or bool(_moved_dates(before, after))
    if has_own_event:
        return change_of(before, after, None)
    # With the days, a move to another group of the overview, such as "act now", counts as a change too.
    return change_of(before, after, (day, day))


def change_event(transition: Transition) -> Event | None:
    """Return the event for a transition, unless nothing changed or a system arrived without a problem.

    If the system had another owner before, the new one sees only the current status.
    """
    before, after, change = transition.before, transition.after, transition.change
    if change is None or (before is None and not after.problems):
        return None
    kind, _ = change
    details = {"status": after.status, "cause": transition.causes[-1].kind, "run": transition.run}
    is_same_owner = transition.earlier_owner == transition.owner
    if before is None:
        summary, lines = f"{after.label} (new system)", list(_problem_lines(after))
        details |= {"change": NEW}
    elif not is_same_owner:
        summary, lines = after.label, [after.headline]
    else:
        summary, lines = _describe_change(before, after, change, transition.day)
        details |= {"previous_status": before.status, "change": kind}
    causes = transition.causes if is_same_owner else transition.causes[-1:]
    return Event(
        kind=ANSWER_CHANGED,
        name=transition.name,
        owner=transition.owner,
        summary=summary,
        lines=(*lines, f"Cause: {'; '.join(cause.words for cause in causes)}."),
        path=system_path(transition.system, transition.deployment),
        details=details,
        system=transition.system,
        rank=KINDS.index(WORSE if before is None else kind),
        is_bad_news=transition.is_bad_news,
    )


def _describe_change(before: Summary, after: Summary, change: tuple[str, str], day: str) -> tuple[str, list[str]]:
    """Return the summary and the lines for a system that was known before, and has kept its owner."""
    kind, why = change
    if kind == UNKNOWN and lost_information(before, after):
        # The new status may be better, and must not read as good news.
        return f"Information went missing (was: {before.label})", [why]
    is_only_change_of_group = change != change_of(before, after)
    if is_only_change_of_group:
        earlier, later = before.row_on(day), after.row_on(day)
        return f"{later.group.label} (was: {earlier.group.label})", [later.text]
    remark = _REMARKS_FOR_SAME_STATUS.get(kind, "changed") if before.status == after.status else f"was: {before.label}"
    reason = why if before.problems or after.problems else after.headline
    named_problems = [problem for problem in after.problems if why.startswith(problem.text)]
    fixes = [f"Fix: {problem.fix}" for problem in named_problems if problem.fix]
    return f"{after.label} ({remark})", [reason, *fixes]


def _problem_lines(summary: Summary) -> Iterator[str]:
    for problem in summary.problems[:_PROBLEMS_SHOWN]:
        yield problem.words
        if problem.fix:
            yield f"Fix: {problem.fix}"
    if more := len(summary.problems[_PROBLEMS_SHOWN:]):
        yield f"And {more} more."


def _moved_dates(before: Summary | None, after: Summary) -> list[tuple[str, str, str]]:
    """Return the text, the previous date and the new date of each end of support that has moved."""
    earlier = {ending.text: ending.day for ending in before.endings} if before else {}
    return [(text, earlier[text], day) for day, text in after.endings if earlier.get(text, day) != day]


def moved_date_change(before: Summary, after: Summary) -> tuple[str, str] | None:
    """Return the first moved end of support as an entry for the record of changes."""
    for text, previous, day in _moved_dates(before, after):
        why = f"{text[:1].upper()}{text[1:]} on {day_in_words(day)} (was: {day_in_words(previous)})."
        return (WORSE if day < previous else BETTER), why
    return None


def moved_date_events(transition: Transition) -> Iterator[Event]:
    """Yield an event for each end of support that has another date than before. The caller knows that only policies changed."""
    for text, previous, day in _moved_dates(transition.before, transition.after):
        direction = "earlier" if day < previous else "later"
        yield Event(
            kind=SUPPORT_MOVED,
            name=transition.name,
            owner=transition.owner,
            summary=f"{name_deadline(text)} {direction}, on {day_in_words(day)} (was: {day_in_words(previous)})",
            lines=(f"{text[:1].upper()}{text[1:]}.", f"Cause: {transition.causes[-1].words}."),
            path=system_path(transition.system, transition.deployment),
            details={"date": day, "previous_date": previous},
            system=transition.system,
            rank=int(day > previous),
        )
