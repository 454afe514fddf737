"""A strict timeline and its packs -> the answer of `check` over time.

In: a `Timeline`, and packs with all their dates. Out: `Period`, in the order of their days. What one would get wrong: the answer changes
on days on which no strict level does, as when extended updates are no longer sold.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.answer.make import answer_of
from supportable.answer.parts import Answer
from supportable.facts.contracts import with_lasting_contracts
from supportable.facts.dates import NO_DAY, day_after, day_from
from supportable.facts.deployment import Deployment
from supportable.policy.clauses import Calendar, Pack, Selecting, calendar_of
from supportable.policy.compile import Compiled, compile_pack
from supportable.policy.question import Question
from supportable.verdict.judge import Judgement, judge
from supportable.verdict.spans import EACH_DAY, Timeline
from supportable.verdict.turning_points import rows_asked
from supportable.verdict.waivers import status_of


class Period(NamedTuple):
    """Days with one status and the same matters; `None` where nobody asked for a first day, or for a last one."""

    first: str | None
    last: str | None
    answer: Answer

    def has(self, day: str) -> bool:
        """Whether a day is one of these."""
        return (self.first or day) <= day <= (self.last or day)


class OverTime(NamedTuple):
    """What a report is made of: the strict levels by issuer, and the answers; none where only some documents were asked."""

    strict: Timeline
    periods: tuple[Period, ...] = ()

    @property
    def now(self) -> Period | None:
        """The period of the day that is "now", where that was asked about."""
        return next((one for one in self.periods if one.has(self.strict.asked.as_of)), None)


def periods_of(found: Timeline, whole: Sequence[Pack]) -> tuple[Period, ...]:
    """Return the answers from the first day that is asked about to the last; none where no document ever speaks."""
    asked, speaking = found.asked, {one.issuer for one in found.courses if one.speaks}
    # An issuer that only allows a topic gives no level, but its word counts in the answer.
    speaking |= {pack.issuer for pack in whole if any(clause.part_of for clause in pack.clauses)}
    packs = [one for one in whole if one.issuer in speaking]
    calendars = [calendar_of(_with_rows_about(one, found.deployment)) for one in packs]
    days = {asked.as_of, *_days(found, calendars)} - {NO_DAY}
    start = asked.since or day_from(min(days | {asked.until or NO_DAY}), -1)
    periods: list[Period] = []
    later = sorted(one for one in days if start < one <= (asked.until or NO_DAY))
    for day, answer in _answers(found, [start, *later], packs=packs, calendars=calendars):
        if not periods:
            periods.append(Period(asked.since, asked.until, answer))
        elif gist(periods[-1].answer) != gist(answer):
            periods[-1:] = [periods[-1]._replace(last=day_from(day, -1)), Period(day, asked.until, answer)]
        elif day == asked.as_of:
            periods[-1] = periods[-1]._replace(answer=answer)
    return tuple(periods)


def gist(answer: Answer) -> object:
    """Return what two days must have in common to be one period."""
    return answer.status, {(one.text, one.unless) for one in answer.findings}, {one.clause for one in answer.fine if one.by_waiver}


def _answers(found: Timeline, days: Sequence[str], *, packs: Sequence[Pack], calendars: Sequence[Calendar]) -> Iterator[tuple[str, Answer]]:
    """Yield the answer of each day; a pack is compiled once for each period in which it says the same of the deployment."""
    selecting, made = [Selecting(one) for one in packs], dict[object, Compiled]()
    for day in days if packs else ():
        known = day if found.asked.known == EACH_DAY else found.asked.known
        compiled = []
        for each, calendar in zip(selecting, calendars, strict=True):
            key = each.pack.id, calendar.period(day, known)
            if key not in made:
                made[key] = compile_pack(each.on(as_of=day, known=known))
            compiled.append(made[key])
        waivers = status_of(found.waivers, [one.pack for one in compiled], found.deployment.name, Question(as_of=day, known=known))
        verdicts = judge(with_lasting_contracts(found.deployment, day), compiled, waivers)
        yield day, answer_of(Judgement(found.deployment, verdicts, day, known, waivers=waivers))


def _days(found: Timeline, calendars: Sequence[Calendar]) -> Iterator[str]:
    """Yield the days on which something begins, or is over, that may be about the deployment."""
    for calendar in calendars:
        yield from calendar.as_of
        yield from calendar.known if found.asked.known == EACH_DAY else ()
    for waiver in found.waivers:
        yield from (waiver.granted, day_after(waiver.ending.last_day))
    ends = (one.values.get("contracts.until") for one in found.deployment.listing("contracts").items)
    yield from (day_after(one) for one in ends if isinstance(one, str))


def _with_rows_about(pack: Pack, deployment: Deployment) -> Pack:
    tables = {one.id: one for one in pack.matrices if one.dated}
    conditions = (one for clause in pack.clauses for one in (clause.applies, clause.requires) if one is not None)
    asked = {(name, row.id) for one in conditions for name, row, _ in rows_asked(one, tables, deployment)}
    kept = (one._replace(rows=tuple(row for row in one.rows if (one.id, row.id) in asked)) for one in pack.matrices)
    return pack._replace(matrices=tuple(kept))
