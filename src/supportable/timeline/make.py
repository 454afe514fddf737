"""The use case of a timeline: evidence and packs with all their dates -> what is told of one deployment over time, in a format.

In: paths, and the days that are asked about. Out: `OverTime`, and texts. Waivers among the evidence count on the days they cover.
"""

from __future__ import annotations

from collections.abc import Sequence
from importlib import import_module
from pathlib import Path

from supportable.evidence.read import Reading, read_evidence
from supportable.policy.load import whole_packs
from supportable.policy.question import Question
from supportable.policy.topics import topics_of, with_topics
from supportable.timeline.answers import OverTime, periods_of
from supportable.verdict.spans import DaysAsked, timeline

FORMATS = ("text", "json", "html", "ics")


def timeline_of(
    paths: Sequence[Path | str] | Reading, question: Question, *, since: str | None = None, until: str | None = None
) -> OverTime:
    """Judge evidence, which is read unless it was, on every day on which anything may change, from the first day asked for to the last."""
    whole = whole_packs(question.packs, question.documents, question.cache)
    asked = DaysAsked(as_of=question.as_of, known=question.known, since=since, until=until)
    reading = paths if isinstance(paths, Reading) else read_evidence(paths)
    stated = topics_of(reading.deployment)
    whole = tuple(with_topics(pack, stated) for pack in whole)
    strict = timeline(reading.deployment, whole, asked, reading.waivers)._replace(read=reading.read, unread=reading.unread)
    return OverTime(strict, () if question.documents else periods_of(strict, whole))


def render(found: OverTime, form: str, width: int = 80, *, full: bool = False) -> str:
    """Return a timeline in one of `FORMATS`; text and the calendar have the strict levels only where `full`, or without answers."""
    module = import_module(f"supportable.timeline.{form}")
    if form == "text":
        return str(module.render(found, width, full=full))
    return str(module.render(found, full=full) if form in ("html", "ics") else module.render(found))
