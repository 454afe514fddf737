"""Decides a system with limited support again, as if the rules that limit it had passed.

The status `limited` outranks all that is undecided. SQL Server 2016 is "open", because an extension is on sale, and on vSphere 7 it
is "limited". `--require limited` reads this second decision, so that the hypervisor cannot hide the ended release.
"""

from supportable.answer.assessment import RuleEvaluation, assess
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.facts.deployment import Deployment
from supportable.policy.engine.clauses import Level


def assess_apart_from_limits(assessment: RuleEvaluation, deployment: Deployment) -> RuleEvaluation:
    """Return the assessment of a deployment with the rules that limit its support counted as passed, unless a purchase may lift them."""
    ignored: dict[str, ClauseOutcome] = {}
    ignoring_limits = assessment
    # A failure that repeats another is listed only once that one has passed, so this can take several rounds.
    while True:
        certain_failures = ignoring_limits.evaluated_with_programs.certain
        limiting_rules = {failure.outcome.clause.id: failure.outcome for failure in certain_failures if failure.level is Level.LIMITED}
        if limiting_rules.keys() <= ignored.keys():
            return ignoring_limits
        ignored |= limiting_rules
        ignoring_limits = _assess_ignoring(tuple(ignored.values()), assessment, deployment)


def _assess_ignoring(rules: tuple[ClauseOutcome, ...], assessment: RuleEvaluation, deployment: Deployment) -> RuleEvaluation:
    # What the first assessment has cached rests on the real outcomes.
    cache = SharedCache()

    def context_for(deployment_to_try: Deployment) -> RuleContext:
        return assessment.normalised.context_for(deployment_to_try)._replace(ignored=rules, cache=cache)

    return assess(deployment, context_for)
