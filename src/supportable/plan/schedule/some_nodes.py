"""Makes the state in which a change has reached only some nodes."""

from collections.abc import Collection

from supportable.facts.deployment import Deployment
from supportable.facts.fact import fact_for
from supportable.facts.field_names import NODE_LEVEL_FIELDS, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.node_releases import list_finer_fields
from supportable.facts.updating import derive_again


def on_some_nodes(before: Deployment, after: Deployment, names: Collection[str]) -> Deployment:
    """Return the deployment `after` a change, in which all but these nodes are as `before`."""
    if all(node.name in names for node in before.nodes):
        return after
    if _list_versions(before) != _list_versions(after):
        before, after = _with_versions_on_nodes(before), _with_versions_on_nodes(after)
    unchanged = {node.name: node for node in before.nodes if node.name not in names}
    mixed = after.map_nodes(lambda node: unchanged.get(node.name, node))
    return derive_again(mixed, newer=(), before=mixed)


def _list_versions(deployment: Deployment) -> list[object]:
    return [view.get(field) for view in deployment.member_views() for field in NODE_LEVEL_FIELDS]


def _with_versions_on_nodes(deployment: Deployment) -> Deployment:
    """State the application's release and updates for each node, and not for the cluster."""
    facts_by_node = []
    for node, view in zip(deployment.nodes, deployment.member_views(), strict=True):
        version = {node_field: fact_for(view[field]) for field, node_field in NODE_LEVEL_FIELDS.items() if field in view}
        facts_by_node.append({**node.facts, **version})
    version_fields = (WORKLOAD_RELEASE, *list_finer_fields(WORKLOAD_RELEASE))
    cluster_facts = {field: fact for field, fact in deployment.facts.items() if field not in version_fields}
    if WORKLOAD_PRODUCT in deployment.values:
        # It may have been derived from the release.
        cluster_facts[WORKLOAD_PRODUCT] = fact_for(deployment.values[WORKLOAD_PRODUCT])
    return deployment.with_own_facts(cluster_facts).with_node_facts(facts_by_node)
