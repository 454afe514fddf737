"""Finds the problems of a cluster whose operating system is unknown, by trying each one that could ship its cluster software.

A Pacemaker cluster without fencing has that problem on every system with a rule for fencing, so it is reported before the system is
known. A stated setting stays suspect until an operating system that was tried accepts it.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.answer.evaluation.context import ContextFor
from supportable.answer.evaluation.identity_questions import is_known, known_fields
from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS
from supportable.answer.problems.fails_for_all import find_sure_failures
from supportable.answer.problems.failures import Failure, FailureBasis
from supportable.answer.problems.what_if import try_value
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import CLUSTER_SOFTWARE, OS_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import truth_for
from supportable.facts.short_term import long_term_only
from supportable.facts.single_server import is_machine
from supportable.facts.truth import FALSE
from supportable.facts.updating import DEPENDENT_FIELDS
from supportable.policy.engine.compile import CODE_TRUE
from supportable.policy.tables.products import makers


class _ReleaseResult(NamedTuple):
    """The certain failures on one release of an operating system, and the fields that its passed rules read."""

    failures: Sequence[Failure]
    accepted: set[str]

    @property
    def refused(self) -> set[str]:
        return {field for failure in self.failures for field in failure.outcome.required}


def find_failures_on_every_os(deployment: Deployment, context_for: ContextFor) -> list[Failure]:
    """Return the failures of stated settings that fail on every operating system with a rule for them."""
    # A build or kernel is part of the real system, and means nothing on one that is only tried.
    suspect_fields = known_fields(deployment).difference(IDENTIFYING_FIELDS, DEPENDENT_FIELDS[OS_RELEASE])
    if not suspect_fields:
        return []
    # A question in words tries its own candidates, and a system that was found but is disputed is not replaced.
    if deployment.from_question or any(OS_RELEASE in node.facts for node in deployment.nodes):
        return []
    if is_machine(deployment):
        return []  # Some systems imply a cluster, whose rules would then be held against a single server.
    return find_failures_on_families(deployment, FIELDS[OS_RELEASE].families, suspect_fields, context_for)


def find_failures_on_families(
    deployment: Deployment, families: Sequence[Sequence[str]], settings: set[str], context_for: ContextFor, *, until_allowed: bool = False
) -> list[Failure]:
    """Return the failures of those `settings` that no release in these families of operating systems accepts.

    With `until_allowed`, what a release refuses stays refused on later ones that have no rule. That is enough for a warning only.
    """
    suspect_fields = set(settings)
    by_clause: dict[str, Failure] = {}
    for family in families:
        releases = list(_try_supported_releases(family, deployment, context_for))
        for index, release_result in enumerate(releases):
            others = releases[:index] if until_allowed else releases
            refused_by_some = {field for other in others for field in other.refused}
            # What a vendor refuses on other releases only, it accepts on this one.
            suspect_fields -= (release_result.accepted | refused_by_some) - release_result.refused
        reported_releases = releases if until_allowed else releases[:1]  # The newest comes first.
        for release_result in reported_releases:
            for failure in release_result.failures:
                by_clause.setdefault(failure.outcome.clause.id, failure)
    # A rule that requires something of the operating system may fail only because of the one that was tried.
    os_independent = [failure for failure in by_clause.values() if OS_RELEASE not in failure.outcome.required]
    return [failure for failure in os_independent if not suspect_fields.isdisjoint(failure.outcome.required)]


def _try_supported_releases(family: Sequence[str], deployment: Deployment, context_for: ContextFor) -> Iterator[_ReleaseResult]:
    """Try the releases of a family that could ship the cluster software, from the newest to the first whose support has ended."""
    cluster_software_makers = [maker for maker in makers() if maker.field == CLUSTER_SOFTWARE]
    shipping_conditions = [maker.when for maker in cluster_software_makers if maker.with_system]
    for release in reversed(long_term_only(OS_RELEASE, family)):
        if all(truth_for(when, {**deployment.values, OS_RELEASE: release}) is FALSE for when in shipping_conditions):
            return
        release_result = try_value(deployment, OS_RELEASE, release, context_for)
        if not is_known(CLUSTER_SOFTWARE, release_result.context.known):
            return
        release_failures = find_sure_failures(release_result.context, release_result.strict)
        if any(failure.outcome.clause.life_cycle for failure in release_failures):
            return
        certain = [failure for failure in release_failures if failure.is_certain]
        certain_failures = [failure._replace(basis=FailureBasis.ON_EVERY_SYSTEM, fails_in=release_result.deployment) for failure in certain]
        accepted_fields: set[str] = set()
        for outcome in release_result.strict:
            if outcome.code == CODE_TRUE and outcome.can_lower_status:
                accepted_fields.update(outcome.required)
        yield _ReleaseResult(certain_failures, accepted_fields)
