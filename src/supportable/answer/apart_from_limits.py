"""Decides a system with limited support again, as if the rules that limit it had passed.

The status `limited` outranks all that is undecided. SQL Server 2016 is "open", because an extension is on sale, and on vSphere 7 it
is "limited". `--require limited` reads this second decision, so that the hypervisor cannot hide the ended release.
"""

from __future__ import annotations

from supportable.answer.assessment import Assessment, assess
from supportable.answer.evaluation.context import Context
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.evaluation.judged import ClauseOutcome
from supportable.facts.deployment import Deployment
from supportable.policy.engine.clauses import Level


def assess_apart_from_limits(assessment: Assessment, deployment: Deployment) -> Assessment:
    """Return the assessment of a deployment with the rules that limit its support counted as passed, unless a purchase may lift them."""
    ignored: dict[str, ClauseOutcome] = {}
    apart = assessment
    # A failure that repeats another is listed only once that one has passed, so this can take several rounds.
    while True:
        certain = apart.evaluated_with_programs.certain
        limiting = {failure.judged.clause.id: failure.judged for failure in certain if failure.level is Level.LIMITED}
        if limiting.keys() <= ignored.keys():
            return apart
        ignored |= limiting
        apart = _assess_ignoring(tuple(ignored.values()), assessment, deployment)


def _assess_ignoring(rules: tuple[ClauseOutcome, ...], assessment: Assessment, deployment: Deployment) -> Assessment:
    # What the first assessment has cached rests on the real outcomes.
    memory = SharedCache()

    def context_for(tried: Deployment) -> Context:
        return assessment.normalised.context_for(tried)._replace(ignored=rules, memory=memory)

    return assess(deployment, context_for)
