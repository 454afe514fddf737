"""Renders a timeline as text: the answers over time and, with `full`, each vendor's spans and the changes between them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from supportable.answer.sentences import day_in_words
from supportable.evidence.names import issuer_name
from supportable.evidence.words import read_in_words
from supportable.facts.fact import Unread
from supportable.pages.words import counted, filled, printable
from supportable.timeline.answers import OverTime
from supportable.timeline.said import FOOTING, asked_for, said_periods
from supportable.timeline.words import days, happenings, heading, last_known, level, now, remark, silent
from supportable.verdict.spans import Course, Timeline, Turn

CLAUSES_SHOWN = 6


def render(found: OverTime, width: int = 80, *, full: bool = False, past: bool = False) -> str:
    """Return the report, from today on unless the `past` is asked for."""
    periods, answer = found.periods if past else found.coming, found.today.answer
    if not periods or answer is None:
        return _strict(found.strict, width)
    lines = filled(f"{printable(found.reading.deployment.name)}, {asked_for(found)}", width, 0, 2)
    lines += filled(printable(answer.headline), width, 0, 2)
    for period in said_periods(periods, found.asked.as_of):
        lines += ["", *filled(f"{period.days}{' (now)' if period.now else ''}: {period.status}", width, 0, 4)]
        lines += [line for text, _ in period.news for line in filled(f"- {text}", width, 2, 4)]
    if full:
        return "\n".join([*lines, "", *filled(FOOTING, width), "", _strict(found.strict, width)])
    past_hint = "`--past` for earlier periods, " * (periods[0].first != found.asked.since)
    more = f"Use {past_hint}`--full` for the rules, or `plan` for what to change."
    return "\n".join([*lines, *_unread(found.reading.unread, width), "", *filled(f"{FOOTING} {more}", width)]) + "\n"


def _unread(files: Sequence[Unread], width: int) -> list[str]:
    lines = [line for file in files for line in filled(f"{printable(file.file)}: {file.reason}", width, 2, 4)]
    return ["", "Not read", *lines] if lines else []


def _strict(found: Timeline, width: int) -> str:
    lines = filled(heading(found), width, 0, 2)
    speaking = [course for course in found.courses if course.speaks]
    lines += [""]
    for course in speaking:
        answer = now(course, found.asked.as_of)
        lines += filled(f"{issuer_name(course.issuer)}: {answer}", width, 0, 2) if answer else []
    lines += filled(silent(found), width, 0, 2)
    for course in speaking:
        lines += ["", f"Timeline for {issuer_name(course.issuer)}", *_course(course, width)]
    lines += [*_unread(found.unread, width), ""]
    for course in speaking:
        lines += filled(judged(course), width, 0, 2)
    lines += filled(f"read: {read_in_words(found.read)}", width, 0, 2)
    return "\n".join(lines) + "\n"


def judged(course: Course) -> str:
    """Summarise the rules behind a vendor's timeline and its number of changes."""
    by = f"based on {counted(course.clauses, 'rule')} in {counted(course.documents, 'document')} from {issuer_name(course.issuer)}"
    changes = f"changes on {counted(len(course.turns), 'date')}" if course.turns else "does not change"
    return f"{by}; the result {changes}"


def _course(course: Course, width: int) -> Iterator[str]:
    for number, span in enumerate(course.spans):
        yield from filled(f"{days(span)}: {level(span.verdict)}", width, 2, 4)
        if number < len(course.turns):
            yield from _turn(course.turns[number], remark(course, number), width)
    yield from filled(last_known(course), width, 2, 4)


def _turn(turn: Turn, remarked: str, width: int) -> Iterator[str]:
    yield f"    on {day_in_words(turn.day)}{': ' + remarked if remarked else ''}"
    for happening in happenings(turn):
        for event in happening.happened:
            yield from filled(event, width, 6, 8)
        if happening.quote:
            yield from filled(f'"{happening.quote}"', width, 8, 9)
        if happening.place:
            yield from filled(happening.place, width, 8, 8)
        for clause in happening.clauses[:CLAUSES_SHOWN]:
            yield from filled(clause, width, 8, 10)
        if len(happening.clauses) > CLAUSES_SHOWN:
            yield f"        and {counted(len(happening.clauses) - CLAUSES_SHOWN, 'more rule')}; other formats list them all"
