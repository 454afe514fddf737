"""Finds the vendor's page with the dates of one release."""

from collections.abc import Collection

from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE


def find_release_page(rule: ClauseOutcome, deployment: Deployment, nodes: Collection[str | None]) -> str:
    """Return the address for the release that a rule dates; empty if its pack has none.

    The operating system is that of the first of `nodes`, or else of the deployment's first node.
    """
    if not rule.pack.release_pages or not rule.clause.life_cycle or not rule.required:
        return ""
    release = deployment.values.get(WORKLOAD_RELEASE)
    if OS_RELEASE in rule.fields and deployment.nodes:
        matching_nodes = [node for node in deployment.nodes if node.name in nodes]
        release = (matching_nodes or deployment.nodes)[0].values.get(OS_RELEASE)
    return dict(rule.pack.release_pages).get(str(release), "")
