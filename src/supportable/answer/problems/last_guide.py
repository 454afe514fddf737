"""Checks a cluster against the vendor's last known guide, for the releases of a hypervisor whose own guide was not found.

What that guide forbids is a warning on a later release, and a plan does not count the upgrade as its fix. What it allows proves nothing.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure, list_failed_rules, make_failures, problem_of
from supportable.answer.problems.what_if import suppose_values
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import HYPERVISOR_VERSION
from supportable.facts.scopes import fits
from supportable.upgrades.releases import release_name


class LastGuide(NamedTuple):
    """The last version of a system's hypervisor that has a guide, and whether the hosts are already past it."""

    version: str
    is_outgrown: bool

    def suppose(self, deployment: Deployment) -> Deployment:
        """Return a deployment as it would be on that version."""
        return suppose_values(deployment, {HYPERVISOR_VERSION: self.version})

    def list_failures(self, context: RuleContext) -> list[Failure]:
        """Return what would fail on that version, apart from life cycles."""
        supposed = self.suppose(context.known)
        all_failed = list_failed_rules(context.run(supposed))
        failed = [rule for rule in all_failed if HYPERVISOR_VERSION in rule.fields and not rule.clause.life_cycle]
        return make_failures(supposed, failed, outcomes=())


def find_last_guide(context: RuleContext) -> LastGuide | None:
    """Return the last guide for this kind of cluster, if a pack records that the next one is missing."""
    for missing_guide in context.looked_for:
        if not missing_guide.last_covered:
            continue
        cluster_tests = dict(missing_guide.about)
        later_releases = cluster_tests.pop(HYPERVISOR_VERSION)
        nodes = [node for node in context.known.node_views() if all(fits(test, node) for test in cluster_tests.values())]
        if nodes:
            return LastGuide(missing_guide.last_covered, is_outgrown=all(fits(later_releases, node) for node in nodes))
    return None


def warn_by_last_guide(stated: Deployment, context: RuleContext, strict_outcomes: Sequence[ClauseOutcome]) -> Iterator[Problem]:
    """Yield the problems that hosts without a guide would have by the last one, each once."""
    guide = find_last_guide(context)
    if guide is None or not guide.is_outgrown:
        return
    release = release_name(HYPERVISOR_VERSION, guide.suppose(context.known).node_views()[0])
    evaluator = Evaluator(guide.suppose(stated))
    reported_fields = {rule.required for rule in list_failed_rules(strict_outcomes)}
    for failure in guide.list_failures(context):
        if failure.outcome.required not in reported_fields:
            reported_fields.add(failure.outcome.required)
            yield problem_of(failure, evaluator)._replace(guide_for=release)
