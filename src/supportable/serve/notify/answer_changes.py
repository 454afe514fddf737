"""Describes a changed answer (whether a system is supported) as events, which become notifications.

A `Transition` holds a system's answer before and after. `change_event` words it as a summary of the form "new status (was: old status)",
with lines for each new problem and its fix, for what the nodes disagree on, and for the cause.
`moved_date_events` tells of each end of support that a policy update has moved.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple

from supportable.answer.endings import name_deadline
from supportable.answer.groups import Group
from supportable.fleet.comparing.answers_compared import ANSWER_CHANGE_KINDS
from supportable.fleet.comparing.known_fields import describe_loss
from supportable.formatting.words import counted, day_in_words
from supportable.serve.notify.causes import ChangeCause
from supportable.serve.notify.disagreements import Disagreement, find_disagreements
from supportable.serve.storage import summaries
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import ANSWER_CHANGED, SUPPORT_MOVED, Event, system_path

WORSE, UNKNOWN, BETTER, NEW = "worse", "open", "better", "new"
DISPUTED, AGREED = "disputed", "agreed"
"""The keys in an event's details for the fields on which sources disagree, and for the outcome."""
_PROBLEMS_SHOWN, _DISAGREEMENTS_SHOWN = 5, 3


class Transition(NamedTuple):
    """A system's answer `before` (`None` if it is new) and `after`, with its owner at both times.

    `causes` has the latest last. `run` is the id, in the record of changes, of the run that changed the answer last.
    """

    system: str
    name: str
    deployment: str
    before: summaries.AnswerSummary | None
    after: summaries.AnswerSummary
    earlier_owner: str
    owner: str
    causes: tuple[ChangeCause, ...]
    run: str
    day: str

    @property
    def change(self) -> tuple[str, str] | None:
        """How the answer changed, which is one of `ANSWER_CHANGE_KINDS`, and why; `None` if nothing that matters changed."""
        return (NEW, "") if self.is_only_handed_over else _find_news(self.before, self.after, self.day)

    @property
    def is_only_handed_over(self) -> bool:
        """Whether it has problems that are news only to its new owner."""
        return self.earlier_owner != self.owner and bool(self.after.problems) and _find_news(self.before, self.after, self.day) is None

    @property
    def is_bad_news(self) -> bool:
        """Whether the answer became worse, or the system arrived with a problem."""
        if self.before is None or self.is_only_handed_over:
            return bool(self.after.problems)
        if self.change is None:
            return False
        kind, _ = self.change
        return kind not in (BETTER, NEW)


# Cached, because many systems of a fleet have the same pair of answers.
@lru_cache(256)
def _find_news(before: summaries.AnswerSummary | None, after: summaries.AnswerSummary, day: str) -> tuple[str, str] | None:
    # An end that is near, or that has moved, is an event of its own.
    has_own_event = after.row_on(day).group is Group.ENDS_SOON or bool(_moved_dates(before, after))
    if has_own_event:
        return summaries.classify_change(before, after, None)
    # With the days, a move to another group of the overview, such as "act now", counts as a change too.
    return summaries.classify_change(before, after, (day, day))


def change_event(database: Database, transition: Transition) -> Event | None:
    """Return the event for a transition, unless nothing changed or a system arrived without a problem.

    If the system had another owner before, the new one sees only the current status.
    """
    before, after, change = transition.before, transition.after, transition.change
    if change is None or (before is None and not after.problems):
        return None
    kind, _ = change
    details: dict[str, str] = {}
    is_same_owner = transition.earlier_owner == transition.owner
    to_name = summaries.list_new_problems(before, after) if before and is_same_owner else after.problems
    disagreements = find_disagreements(database, transition.deployment, [field for problem in to_name for field in problem.fields])
    if before is None or transition.is_only_handed_over:
        summary = f"{after.label} (new {'system' if before is None else 'owner'})"
        lines = [*_problem_lines(after.problems), *_disagreement_lines(disagreements)]
        details |= {"change": NEW}
    elif not is_same_owner:
        summary = after.label
        lines = [*(_problem_lines(after.problems) or [after.headline]), *_disagreement_lines(disagreements)]
    else:
        summary, lines = _describe_change(before, after, change, transition.day, disagreements)
        details |= {"previous_status": before.status, "change": kind}
        if kind == UNKNOWN and (decisive := _list_decisive(before, after, disagreements)):
            details[DISPUTED] = " ".join(dict.fromkeys(disagreement.field for disagreement in decisive))
    return _make_event(transition, summary, lines, details)


def agreement_event(transition: Transition, agreed: Sequence[str], event: Event | None) -> Event:
    """Return the event for the end of a disagreement. `agreed` says what holds now, and `event` is from `change_event`."""
    after = transition.after
    summary = f"The disagreement is over (now: {after.label})"
    if event is None:
        lines = [*agreed, *_problem_lines(after.problems, prefix="As before: ")]
        event = _make_event(transition, summary, lines, {"previous_status": after.status, "change": BETTER})
    else:
        event = event._replace(summary=event.summary if event.is_bad_news else summary, lines=(*agreed, *event.lines))
    return event._replace(details={**event.details, AGREED: " ".join(agreed)})


def is_news_of_problems(event: Event) -> bool:
    """Whether it is bad news that accepted risks can cover. They cover neither a loss of knowledge, nor the outcome of a disagreement."""
    return event.is_bad_news and event.details.get("change") != UNKNOWN and AGREED not in event.details


def _make_event(transition: Transition, summary: str, lines: Sequence[str], details: Mapping[str, str]) -> Event:
    causes = transition.causes if transition.earlier_owner == transition.owner else transition.causes[-1:]
    kind, _ = transition.change or (BETTER, "")
    return Event(
        kind=ANSWER_CHANGED,
        name=transition.name,
        owner=transition.owner,
        summary=summary,
        lines=(*lines, f"Cause: {'; '.join(cause.words for cause in causes)}."),
        path=system_path(transition.system, transition.deployment),
        details={"status": transition.after.status, "cause": causes[-1].kind, "run": transition.run, **details},
        system=transition.system,
        rank=ANSWER_CHANGE_KINDS.index(WORSE if kind == NEW else kind),
        already_notified=transition.earlier_owner if transition.is_only_handed_over else "",
        is_bad_news=transition.is_bad_news,
        problems=transition.after.problems,
    )


def _list_decisive(
    before: summaries.AnswerSummary, after: summaries.AnswerSummary, disagreements: Sequence[Disagreement]
) -> list[Disagreement]:
    # Nodes may also differ in something that no rule reads, or that they never agreed on.
    open_fields = {*summaries.list_lost_fields(before, after), *after.asked_fields}
    return [disagreement for disagreement in disagreements if disagreement.field in open_fields]


def _describe_change(
    before: summaries.AnswerSummary,
    after: summaries.AnswerSummary,
    change: tuple[str, str],
    day: str,
    disagreements: Sequence[Disagreement],
) -> tuple[str, list[str]]:
    """Return the summary and the lines for a system that was known before, and has kept its owner."""
    kind, why = change
    new_problems = summaries.list_new_problems(before, after)
    decisive = _list_decisive(before, after, disagreements)
    disputes = _disagreement_lines([*decisive, *(other for other in disagreements if other not in decisive)])

    # In the first two cases the new status may be better, and must not read as good news.
    if kind == UNKNOWN and decisive:
        sides = "Nodes" if decisive[0].between_nodes else "Sources"
        lines = [*disputes, *_loss_lines(before, after, disagreements), *_new_problem_lines(new_problems)]
        return f"{sides} disagree (was: {before.label})", lines
    if kind == UNKNOWN and summaries.describe_lost_facts(before, after):
        return f"Information went missing (was: {before.label})", [why, *_new_problem_lines(new_problems), *disputes]
    is_only_change_of_group = change != summaries.classify_change(before, after)
    if is_only_change_of_group:
        earlier, later = before.row_on(day), after.row_on(day)
        return f"{later.group.label} (was: {earlier.group.label})", [later.text, *_new_problem_lines(new_problems), *disputes]

    remark = _remark_for_same_status(kind, len(new_problems)) if before.status == after.status else f"was: {before.label}"
    reason = why if before.problems or after.problems else after.headline
    named_problems = [problem for problem in after.problems if why.startswith(problem.text)]
    fixes = [f"Fix: {problem.fix}" for problem in named_problems if problem.fix]
    further = _not_named_in(why, new_problems)
    further_lines = _problem_lines(further, after=len(named_problems)) if named_problems else _new_problem_lines(further)
    return f"{after.label} ({remark})", [reason, *fixes, *further_lines, *disputes]


def _loss_lines(before: summaries.AnswerSummary, after: summaries.AnswerSummary, disagreements: Sequence[Disagreement]) -> list[str]:
    """Return the earlier problems that may only be hidden now, and the facts that went missing beside the disputed ones."""
    lost = summaries.list_lost_fields(before, after)
    hidden = [problem for problem in summaries.list_gone_problems(before, after) if set(problem.fields).intersection(lost)]
    lines = [f"Not known to be fixed: {describe_first_problem(hidden)}"] if hidden else []
    disputed = {disagreement.field for disagreement in disagreements}
    if missing := [field for field in lost if field not in disputed]:
        lines.append(describe_loss(missing, gone={}))
    return lines


def describe_first_problem(problems: Sequence[summaries.StoredProblem]) -> str:
    """Return the first of some problems and the number of the others, in one line."""
    first, *others = problems
    return f"{first.words} And {counted(len(others), 'more problem')}." if others else first.words


def count_further_problems(why: str, before: summaries.AnswerSummary, after: summaries.AnswerSummary) -> str:
    """Return the reason of a change for the record of changes: with the number of new problems that it does not name."""
    new_problems = summaries.list_new_problems(before, after)
    further = _not_named_in(why, new_problems)
    if not further:
        return why
    noun = "new problem" if further == new_problems else "more problem"
    return f"{why.rstrip('.')}. And {counted(len(further), noun)}."


def _not_named_in(why: str, problems: Sequence[summaries.StoredProblem]) -> list[summaries.StoredProblem]:
    return [problem for problem in problems if problem.text not in why]


def _remark_for_same_status(kind: str, new_problems: int) -> str:
    if kind == WORSE:
        return f"{new_problems} new problems" if new_problems > 1 else "a new problem"
    return "a problem was fixed" if kind == BETTER else "changed"


def _new_problem_lines(problems: Sequence[summaries.StoredProblem]) -> list[str]:
    """Return the lines for problems that follow other news, such as a problem that was resolved."""
    return _problem_lines(problems, prefix="New problem: ")


def _problem_lines(problems: Sequence[summaries.StoredProblem], *, prefix: str = "", after: int = 0) -> list[str]:
    """Return the first problems with their fixes, and the number of the others. They come `after` so many that were named already."""
    shown_problems = problems[: max(_PROBLEMS_SHOWN - after, 0)]
    lines = []
    for problem in shown_problems:
        lines.append(f"{prefix}{problem.words}")
        if problem.fix:
            lines.append(f"Fix: {problem.fix}")
    if more := len(problems) - len(shown_problems):
        lines.append(f"And {counted(more, 'more problem')}.")
    return lines


def _disagreement_lines(disagreements: Sequence[Disagreement]) -> list[str]:
    lines = [disagreement.words for disagreement in disagreements[:_DISAGREEMENTS_SHOWN]]
    if more := len(disagreements) - len(lines):
        lines.append(f"And {counted(more, 'more disagreement')}.")
    return lines


def _moved_dates(before: summaries.AnswerSummary | None, after: summaries.AnswerSummary) -> list[tuple[str, str, str]]:
    """Return the text, the previous date and the new date of each end of support that has moved."""
    earlier = {ending.text: ending.day for ending in before.endings} if before else {}
    return [(text, earlier[text], day) for day, text in after.endings if earlier.get(text, day) != day]


def moved_date_change(before: summaries.AnswerSummary, after: summaries.AnswerSummary) -> tuple[str, str] | None:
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
