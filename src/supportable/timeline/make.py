"""Builds the timeline of one deployment and renders it. Waivers in the evidence apply on the dates that they cover."""

from collections.abc import Sequence
from pathlib import Path

from supportable.answer.make import answer_of
from supportable.checking.check import check_reading
from supportable.checking.instances import keep_worst_instance
from supportable.errors import unknown_word
from supportable.evidence.read import Reading, read_evidence
from supportable.facts.instances import leave_application_open
from supportable.policy.engine.topics import topics_of, with_topics
from supportable.policy.load import compiled_packs, load_all_packs
from supportable.policy.question import PolicyQuery
from supportable.timeline.answers import AnswerTimeline
from supportable.verdict.pack_history import EACH_DAY, PackHistory
from supportable.verdict.spans import DateScope

FORMATS = ("text", "json", "html", "ics")


def timeline_of(
    paths: Sequence[Path | str] | Reading, question: PolicyQuery, *, since: str | None = None, until: str | None = None
) -> AnswerTimeline:
    """Return the timeline for paths or for evidence that is already read, optionally limited to a date range."""
    all_packs = load_all_packs(question.packs, question.documents, question.cache)
    scope = DateScope(as_of=question.as_of, known=question.known, since=since, until=until)
    reading = paths if isinstance(paths, Reading) else read_evidence(paths)
    reading = keep_worst_instance(reading, question._replace(known=scope.known_on(scope.as_of)))
    deployment, today = reading.deployment, question._replace(known=scope.known_on(scope.as_of))
    # A waiver may refer to any clause, so all packs must be loaded if there is one.
    compiled = compiled_packs(today, None if reading.waivers else deployment)
    judgement = check_reading(reading, today, packs=compiled, suggest_rule=False)
    if judgement.answer is None and not question.documents:
        judgement = judgement._replace(answer=answer_of(judgement))
    topics, open_deployment = topics_of(deployment), leave_application_open(deployment)
    # If the operating system is left open too, there are no nodes by which to find dates in the packs' tables. All dates count then.
    about = open_deployment if open_deployment.nodes or not deployment.nodes else None
    packs = [PackHistory(with_topics(pack, topics), base, about, scope.known) for pack, base in zip(all_packs, compiled, strict=True)]
    return AnswerTimeline(reading, packs, scope, judgement)


def render(over_time: AnswerTimeline, form: str, width: int = 80, *, full: bool = False, past: bool = False) -> str:
    """Render a timeline in one of `FORMATS`. Text and calendar show vendors' levels only with `full`, or if there are no answers.

    Text and HTML start today, unless `past` or `full` is set or the policy data is `each-day`.
    """
    past = past or full or over_time.scope.known == EACH_DAY
    if form == "text":
        from supportable.timeline import text

        return text.render(over_time, width, full=full, past=past)
    if form == "json":
        from supportable.timeline import json

        return json.render(over_time)
    if form == "html":
        from supportable.timeline import html

        return html.render(over_time, full=full, past=past)
    if form == "ics":
        from supportable.timeline import ics

        return ics.render(over_time, full=full)
    raise unknown_word(form, FORMATS, "format")
