"""Sorts the nodes of a cluster into kinds, by their application, operating system, platform and purchases."""

from collections.abc import Hashable
from typing import NamedTuple

from supportable.answer.assuming.oldest_node import has_own_version, only_nodes
from supportable.answer.evaluation.context import ContextFor, RuleContext
from supportable.answer.evaluation.identical_nodes import with_derived
from supportable.facts import field_names
from supportable.facts.builds import NODE_BUILD
from supportable.facts.collapsed_nodes import CollapsedNodes
from supportable.facts.deployment import Deployment, derive
from supportable.facts.field_names import NODE_FIELD_OF, ROLLING_UPGRADE
from supportable.upgrades.unfinished import nodes_differ_in

_DISTINGUISHING_FIELDS = (
    NODE_BUILD,
    field_names.OS_RELEASE,
    field_names.OS_MINOR_RELEASE,
    field_names.OS_SERVICE_PACK,
    field_names.OS_EXTENDED_SUPPORT,
    field_names.VIRTUAL,
    field_names.HYPERVISOR,
    field_names.HYPERVISOR_VERSION,
    field_names.CLOUD,
)


class NodeKind(NamedTuple):
    """Nodes that are alike. `stated` is the cluster as if all its nodes were like these, so that rules on their number still work."""

    names: tuple[str, ...]
    stated: Deployment
    context: RuleContext


def list_node_kinds(stated: Deployment, known: Deployment, context_for: ContextFor) -> tuple[NodeKind, ...]:
    """Return the kinds of node; none if nothing tells the nodes apart. `known` is the deployment with its derived facts."""
    fields = [field for field in _DISTINGUISHING_FIELDS if nodes_differ_in(known, field)]
    if any(has_own_version(node, known) for node in known.nodes):
        fields += NODE_FIELD_OF.values()
    if not fields:
        return ()
    groups: dict[Hashable, list[str]] = {}
    for node in with_derived(stated).nodes:
        # A node with a dispute is not like one that says nothing.
        stated_values = tuple((field, node.values.get(field)) for field in fields if field in node.facts)
        groups.setdefault(stated_values, []).append(node.name)

    kinds = []
    for names in groups.values():
        # The rules on an upgrade in progress are about the mix.
        subset = only_nodes(stated, set(names)).without([ROLLING_UPGRADE])
        uniform_cluster = derive(subset.with_nodes(CollapsedNodes(subset.nodes, len(stated.nodes))))
        kinds.append(NodeKind(tuple(names), uniform_cluster, context_for(uniform_cluster)))
    return tuple(kinds)
