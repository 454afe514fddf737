"""Collapses identical nodes, so that an answer for a thousand nodes costs as much as one for a few.

Iterating over the collapsed listing yields one node of each kind, but its length stays the full count, so node limits still work.
"""

from supportable.facts.collapsed_nodes import CollapsedNodes
from supportable.facts.deployment import Deployment, Item, derive
from supportable.policy.engine.compile import Listings, listings_of


def collapse_nodes(deployment: Deployment) -> Deployment:
    """Return the deployment with identical nodes collapsed."""
    nodes = deployment.node_list
    first_by_facts: dict[object, Item] = {}
    for node in nodes.items:
        key = (frozenset(node.values.items()), frozenset(name for name in node.facts if name not in node.values))
        first_by_facts.setdefault(key, node)
    distinct_nodes = list(first_by_facts.values())
    if len(distinct_nodes) == len(nodes.items):
        return deployment
    return deployment.with_nodes(CollapsedNodes(distinct_nodes, len(nodes.items)))


def with_derived(deployment: Deployment) -> Deployment:
    """Return the deployment with all derived facts, including the usual ones; the node count is preserved."""
    return derive(deployment, for_answer=True)


def collapsed_listings(deployment: Deployment) -> Listings:
    """Return the listings in the form that compiled packs read, preserving the count of collapsed nodes."""
    listings = dict(listings_of(deployment))
    items = deployment.nodes
    if isinstance(items, CollapsedNodes):
        values, complete = listings["nodes"]
        listings["nodes"] = (CollapsedNodes(values, items.size), complete)
    return listings
