"""Evaluates the topics that a deployment uses. A stated topic that no clause allows or forbids is not covered."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from supportable.answer.consistent_defaults import WithDefaults
from supportable.answer.parts import Assumption, PassedCheck
from supportable.answer.required_questions import Judged
from supportable.answer.sentences import Placeholders
from supportable.evidence.names import name_of
from supportable.facts.fields import FIELDS, topics_in
from supportable.policy.clauses import fields_read
from supportable.policy.compile import FALSE, TRUE
from supportable.policy.templates import placeholders_of
from supportable.policy.topics import topics_of


class TopicResults(NamedTuple):
    """The allowed topics, their conditions, the facts still needed, and the question for each uncovered topic."""

    fine: tuple[PassedCheck, ...] = ()
    conditions: tuple[Assumption, ...] = ()
    lacking: tuple[str, ...] = ()
    not_covered: tuple[tuple[str, tuple[str, ...]], ...] = ()


def topic_results(settled: WithDefaults) -> TopicResults:
    """Return what the clauses say about the topics of a deployment."""
    stated = topics_of(settled.deployment)
    if not stated:
        return TopicResults()
    about = [(judged, topics_read(judged)) for judged in settled.judged if judged.clause.part_of]
    decided = {topic for judged, topics in about if judged.code in (TRUE, FALSE) for topic in topics}
    waiting = {topic: missing for judged, topics in about if (missing := _missing(judged, settled)) for topic in set(topics) - decided}
    allowed = [judged for judged, _ in about if judged.code == TRUE]
    return TopicResults(
        fine=tuple(map(passed_check_of, allowed)),
        conditions=conditions_of(allowed),
        lacking=tuple(field for topic in sorted(waiting) for field in waiting[topic]),
        not_covered=tuple(_question(topic, settled) for topic in sorted(stated - decided - waiting.keys())),
    )


def topics_read(judged: Judged) -> list[str]:
    """Return the topics that a clause is about."""
    return topics_in(fields_read(judged.clause, judged.pack.matrices))


def passed_check_of(judged: Judged) -> PassedCheck:
    """Return a passing clause as a passed check, with the title of its document."""
    clause, pack, _ = judged
    return PassedCheck(pack.issuer, clause.id, f"{clause.says} ({pack.document(clause.citation.document).title})")


def conditions_of(allowed: Iterable[Judged]) -> tuple[Assumption, ...]:
    """Return the conditions on which clauses allow something, each once."""
    reasons = {judged.clause.provided: judged.clause.says for judged in allowed if judged.clause.provided}
    return tuple(condition(text, why=why) for text, why in reasons.items())


def condition(text: str, *, why: str, fields: tuple[str, ...] = ()) -> Assumption:
    """Return an assumption that is shown as a condition: "Supported, if ..."."""
    return Assumption(text=text, fields=fields, value=None, ask=True, why=why, if_so=text)


def _missing(judged: Judged, settled: WithDefaults) -> list[str]:
    applies, requires = settled.evaluator.at(judged)
    return [] if judged.code in (TRUE, FALSE) else [read.field for read in (*applies.missing, *requires.missing)]


def _question(topic: str, settled: WithDefaults) -> tuple[str, tuple[str, ...]]:
    """Return the question about a topic that no clause answers, and the fields that it is about."""
    field, value = FIELDS[topic], settled.deployment.values.get(topic, True)
    if own := Placeholders("", settled.deployment).fill(field.question):
        return own, (topic, *placeholders_of(field.question))
    return f"Does support cover {field.meaning}{'' if value is True else f' ({name_of(topic, value)})'} here?", (topic,)
