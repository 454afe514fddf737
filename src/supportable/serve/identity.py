"""Identifies clusters: proposes a name for a new deployment, and detects two deployments of the same cluster."""

from __future__ import annotations

from supportable.evidence.names import name_of
from supportable.facts.deployment import Deployment, item_key
from supportable.serve.nodes import UNNAMED, is_placeholder

_NODES_NAMED = 2


def node_names(deployment: Deployment) -> list[str]:
    """Return the host names of the nodes that have one."""
    return sorted(
        item_key("nodes", node.name) for node in deployment.listing("nodes").items if node.name != UNNAMED and not is_placeholder(node)
    )


def cluster_name(deployment: Deployment) -> str:
    """Return the configured name of the cluster, or an empty string."""
    name = deployment.values.get("cluster.name")
    return name if isinstance(name, str) else ""


def name_for(deployment: Deployment) -> str:
    """Return a name for uploaded facts: the cluster's name, or else the product and its nodes."""
    nodes, names = deployment.listing("nodes").items, node_names(deployment)
    values = {**(nodes[0].values if nodes else {}), **deployment.values}
    runs = [name_of(field, values[field]) for field in ("workload.release", "nodes.os.release") if isinstance(values.get(field), str)]
    hosts = ", ".join(names[:_NODES_NAMED]) + (f" and {len(names) - _NODES_NAMED} more" if names[_NODES_NAMED:] else "")
    return cluster_name(deployment) or " on ".join([*runs[:1], hosts] if hosts else runs) or "my cluster"


def duplicate_reason(new: Deployment, old: Deployment) -> str:
    """Return why two deployments are probably the same cluster, or an empty string if they are not."""
    names = {cluster_name(side).casefold() for side in (new, old)}
    if len(names - {""}) > 1:
        return ""
    if shared := sorted(set(node_names(new)) & set(node_names(old))):
        return f"both have {'the node' if len(shared) == 1 else 'the nodes'} {', '.join(shared)}"
    # Many clusters keep the name that their installer proposes, so a complete list of other nodes outweighs it.
    for whole, other in ((new, old), (old, new)):
        if whole.listing("nodes").complete and node_names(whole) and node_names(other):
            return ""
    return "" if "" in names else f"both clusters are called {cluster_name(new)}"
