"""Checks a cluster with several instances, such as two releases of one database. Each is decided alone, and the worst leads."""

from collections.abc import Sequence

from supportable.answer.assessment import assessment_of
from supportable.answer.decision import Decision
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.instances import combine_instances, find_foreign_features, order_instances
from supportable.answer.judgement import Judgement
from supportable.answer.make import complete_decision, judge_strictly
from supportable.answer.steps.decide import decide
from supportable.answer.steps.put_into_words import put_into_words
from supportable.evidence.read import Reading, each_instance
from supportable.facts.fact import UnreadFile
from supportable.policy.engine.clauses import Level
from supportable.policy.engine.compile import Compiled
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery


def check_instances(reading: Reading, packs: Sequence[Compiled], query: PolicyQuery, issuers: Sequence[str]) -> Judgement:
    """Return the facts and verdicts of the worst instance, with one answer for all."""
    judgements, decisions = _decide_each(reading, packs, query, issuers)
    worst = next(iter(judgements.values()))
    if not decisions:
        return worst
    return worst._replace(answer=put_into_words(combine_instances(decisions)))


def rank_instances(reading: Reading, query: PolicyQuery) -> dict[str, Reading]:
    """Return the reading of each instance by its name, the worst first."""
    judgements, _ = _decide_each(reading, compiled_packs(query), query, issuers=())
    readings = each_instance(reading)
    return {name: readings[name] for name in judgements}


def keep_worst_instance(reading: Reading, query: PolicyQuery) -> Reading:
    """Return only the worst instance, for callers that take one deployment. The others are listed with the unread files."""
    if not reading.instances:
        return reading
    ranked = rank_instances(reading, query)
    worst, *others = ranked
    left_out = (UnreadFile(name, f"only the most urgent is used here: {worst}") for name in others)
    return ranked[worst]._replace(unread=(*left_out, *reading.unread))


def _decide_each(
    reading: Reading, packs: Sequence[Compiled], query: PolicyQuery, issuers: Sequence[str]
) -> tuple[dict[str, Judgement], dict[str, Decision]]:
    """Return the judgements, the worst first, and the decisions. Selected documents give no decisions."""
    readings = each_instance(reading)
    judgements = {name: judge_strictly(instance, packs, query, issuers) for name, instance in readings.items()}
    decisions = {}
    for name, instance in readings.items():
        judgement = judgements[name]
        if query.documents or judgement.empty:
            continue
        assessment = assessment_of(judgement, SharedCache())
        decision = decide(assessment, as_of=query.as_of)
        if decision.gaps and (foreign := find_foreign_features(judgement, judgements.values())):
            # A feature that was stated about another instance is no gap of this one.
            without_foreign = instance._replace(deployment=judgement.deployment.without(foreign))
            judgement = judge_strictly(without_foreign, packs, query, issuers)
            assessment = assessment_of(judgement, SharedCache())
            decision = decide(assessment, as_of=query.as_of)
        decisions[name] = complete_decision(decision, assessment, judgement, reading.asides)
    names = order_instances(decisions) or sorted(judgements, key=lambda name: _rank_verdicts(judgements[name]))
    return {name: judgements[name] for name in names}, decisions


def _rank_verdicts(judgement: Judgement) -> tuple[Level, Level]:
    applying = [verdict for verdict in judgement.verdicts if verdict.applies]
    best = min((verdict.best for verdict in applying if verdict.best is not None), default=Level.FULL)
    return best, min((verdict.worst for verdict in applying if verdict.worst is not None), default=Level.FULL)
