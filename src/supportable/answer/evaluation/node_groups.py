"""Splits the nodes into groups that can share a sentence, so that no sentence mixes the facts of different nodes."""

from __future__ import annotations

from collections.abc import Callable, Hashable

from supportable.facts.deployment import Deployment, Item
from supportable.policy.engine.templates import placeholders_of


def node_groups(deployment: Deployment, template: str, end_of: Callable[[Deployment], str | None] | None = None) -> list[Deployment]:
    """Return the deployment once for each group of nodes that agree in the values that a template names, and in `end_of`."""
    nodes_by_values: dict[Hashable, list[Item]] = {}
    for node in deployment.nodes:
        nodes_by_values.setdefault(frozenset(node.values.items()), []).append(node)
    if len(nodes_by_values) < 2:
        return [deployment]
    placeholders = placeholders_of(template)
    fields = [placeholder for placeholder in placeholders if placeholder.startswith("nodes.")]
    groups: dict[Hashable, set[str]] = {}
    for identical_nodes in nodes_by_values.values():
        values = tuple(identical_nodes[0].values.get(field) for field in fields)
        end = end_of(deployment.with_nodes(identical_nodes)) if end_of is not None and "end" in placeholders else None
        groups.setdefault((values, end), set()).update(node.name for node in identical_nodes)
    nodes = deployment.nodes
    return [deployment.with_nodes(node for node in nodes if node.name in names) for names in groups.values()]
