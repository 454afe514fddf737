"""How the spans, the turns and the causes of a timeline read in every format.

In: values of `verdict/spans.py` and `verdict/turning_points.py`. Out: sentences and parts of sentences. What one would get wrong: causes
that rest on the same events are told together, because a document that is published brings all its clauses at once.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from supportable.answer.sentences import day_in_words
from supportable.evidence.names import issuer_name
from supportable.facts.dates import day_from
from supportable.pages.words import printable
from supportable.policy.clauses import Citation, Document
from supportable.verdict.judge import Verdict
from supportable.verdict.spans import EACH_DAY, Course, Span, Timeline, Turn
from supportable.verdict.turning_points import Cause, Event
from supportable.verdict.words import CONFIDENCE_WORDS, Cited, answer, answer_for_programs, cited, dated

NOT_SO = "the status may still change"


class HappeningLines(NamedTuple):
    """Something that happened, where it stands (a quotation where literal words are known, and a place), and the clauses that it moved."""

    happened: tuple[str, ...]
    quote: str
    place: str
    clauses: tuple[str, ...]


def heading(found: Timeline) -> str:
    """Return what is told, and by what was known when."""
    name = printable(found.deployment.name)
    if found.asked.known == EACH_DAY:
        return f"{name} over time, using the policy data available on each date"
    return f"{name} over time, policy data as of {day_in_words(found.asked.known)}"


def days(span: Span) -> str:
    """Return the days of a span in words."""
    if span.first is None:
        return "on all dates" if span.last is None else f"before {day_in_words(day_from(span.last, 1))}"
    first = day_in_words(span.first)
    return f"from {first}" if span.last is None else f"from {first} to {day_in_words(span.last)}"


def level(verdict: Verdict) -> str:
    """Return the answer of a span, with the issuer's words for it."""
    if not verdict.applies:
        return "not covered by any document"
    label = f"the vendor's term: {verdict.label}" if verdict.decided else verdict.label
    return f"{answer(verdict)} - {label}"


def state(verdict: Verdict) -> str:
    """Return the state of a span as pictures and programs name it: a level, `undecided` or `silent`."""
    if not verdict.applies:
        return "silent"
    return verdict.level.word if verdict.level is not None else "undecided"


def remark(course: Course, at: int) -> str:
    """Return what is to be said of a turn whose level is the same on both sides; empty for the others."""
    before, after = (course.spans[number].verdict for number in (at, at + 1))
    return "same level, but the vendor's term for it changes" if answer_for_programs(before) == answer_for_programs(after) else ""


def now(course: Course, day: str) -> str:
    """Return what is told of the day that is "now"; empty where it was not asked about."""
    span = course.on(day)
    if span is None:
        return ""
    later = "" if span.last is None or span is course.spans[-1] else f"; it changes on {day_in_words(day_from(span.last, 1))}"
    return f"on {day_in_words(day)}, {level(span.verdict)}{later}"


def silent(found: Timeline) -> str:
    """Return which issuers say nothing on any day; empty where each says something."""
    names = [issuer_name(one.issuer) for one in found.courses if not one.speaks]
    if not names:
        return "" if found.courses else "no policy pack was checked"
    return f"no document from {', '.join(names)} covers this deployment on any date"


def last_known(course: Course) -> str:
    """Return up to which day anything is known of an issuer's documents that may be about the deployment."""
    if course.last is None:
        return f"no relevant rule starts or ends in the requested period; {NOT_SO}"
    return f"no changes are known after {day_in_words(course.last)}; {NOT_SO}"


def happenings(turn: Turn) -> tuple[HappeningLines, ...]:
    """Return what happened on a day, each event or set of events once, with the clauses that it moved."""
    grouped: dict[tuple[Event, ...], list[Cause]] = {}
    for cause in turn.causes:
        grouped.setdefault(cause.events, []).append(cause)
    return tuple(_happening(events, causes, turn.day) for events, causes in grouped.items())


def _happening(events: Sequence[Event], causes: Sequence[Cause], day: str) -> HappeningLines:
    first = causes[0]
    row = next((_cited(one.citation, one.document) for one in events if one.citation is not None and one.document is not None), None)
    where = row or cited(first.clause, first.pack)
    # Where several clauses came with a document, the words of one of them would stand for all; and the event names the document.
    alone = row is not None or len(causes) == 1
    named = {one.name for one in events if one.what == "document"}
    place = f"{first.clause.citation.document}, {first.clause.citation.section}" if named else where.place
    words = tuple(happened(one, day) for one in events)
    return HappeningLines(
        happened=words, quote=where.quote if alone else "", place=place if alone else "", clauses=tuple(moved(one) for one in causes)
    )


def _cited(citation: Citation, document: Document) -> Cited:
    confidence = CONFIDENCE_WORDS[document.confidence]
    place = f"{document.id}, {citation.section} ({dated(document)}{'; ' + confidence if confidence else ''})"
    return Cited("" if citation.words.startswith("[") else citation.words, place)


def happened(event: Event, day: str) -> str:
    """Return an event in words; `day` is the first day on which it shows."""
    since, before = day_in_words(day), day_in_words(day_from(day, -1))
    name = printable(event.name)
    through = f"; {event.through} takes precedence where it applies" if event.through else ""
    if event.what == "document" and event.document is not None:
        known = f"was published on {since}" if event.document.published == day else f"is used from {since} (exact publication date unknown)"
        kind = {"published": known, "begins": f"took effect on {since}", "ends": f"ended on {before}"}[event.kind]
        confidence = CONFIDENCE_WORDS[event.document.confidence]
        date = f"{dated(event.document)}{'; ' + confidence if confidence else ''}"
        return f"document {event.document.id} {kind}: {event.document.title} ({date}){through}"
    kind = {"published": f"was published on {since}", "withdrawn": f"was withdrawn on {since}", "begins": f"took effect on {since}"}.get(
        event.kind, f"ended on {before}"
    )
    if event.what == "row":
        items = f" ({', '.join(map(printable, event.items))})" if event.items else ""
        return f"row {name} of table {event.table} {kind}{items}{through}"
    return f"{'rule' if event.what == 'clause' else event.what} {name} {kind}{through}"


def moved(cause: Cause) -> str:
    """Return what a clause said before and says after."""
    left, leaves = (cause.pack.tier(one).level.word for one in (cause.left, cause.leaves))
    return f"{cause.clause.id}: {_outcome(cause.before, left)} before, {_outcome(cause.after, leaves)} now"


def _outcome(outcome: str, level: str) -> str:
    words = {"true": "met", "false": f"not met ({level})", "unknown": f"not checked (at worst {level})", "not-applicable": "not applicable"}
    return words.get(outcome, "not in effect")
