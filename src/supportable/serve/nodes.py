"""Which node new evidence is about: one that is known, one that a question only counted, or one that somebody has to name.

No node goes in silence: with it would go whatever was wrong with it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

from supportable.facts.deployment import Deployment, Item, item_key, values_of
from supportable.facts.fact import Fact
from supportable.serve.refusals import Refusal

UNNAMED = "(unnamed machine)"


def node_of(name: str, facts: Mapping[str, Fact]) -> Item:
    """Return a node with these facts."""
    return Item(name, facts, values_of(facts))


def with_nodes(deployment: Deployment, nodes: Iterable[Item]) -> Deployment:
    """Return a deployment with other nodes in its list."""
    return deployment._replace(listings={**deployment.listings, "nodes": deployment.listing("nodes")._replace(items=tuple(nodes))})


def stands_in(node: Item) -> bool:
    """Whether a node was made up for a question that names none."""
    return re.fullmatch(r"node \d+", node.name) is not None


def _key(node: Item) -> str:
    return item_key("nodes", node.name)


def named(new: Deployment, old: Deployment, *, machine: str) -> Deployment:
    """Return new evidence with the name of the machine that it does not name; beside known nodes it needs one."""
    nodes = new.listing("nodes").items
    if not any(node.name == UNNAMED for node in nodes) or not (machine or old.listing("nodes").items):
        return new
    if not machine:
        raise Refusal(422, "this does not say which machine it is of", "give the name of the machine with it (`machine`)")
    return with_nodes(new, (node._replace(name=machine) if node.name == UNNAMED else node for node in nodes))


def matched(old: Deployment, new: Deployment, *, fewer: bool) -> Deployment:
    """Return what was known, with each new node in the place of the made-up one that is most like it."""
    nodes, real = list(old.listing("nodes").items), new.listing("nodes")
    known, seen = set(map(_key, nodes)), set(map(_key, real.items))
    for node in (item for item in real.items if _key(item) not in known):
        # An unnamed machine is one of a complete list; beside a single new node it may be another.
        free = [node for node in nodes if _key(node) not in seen and (stands_in(node) or (node.name == UNNAMED and real.complete))]
        if free:
            best = min(free, key=lambda candidate: sum(node.values.get(name, value) != value for name, value in candidate.values.items()))
            nodes[nodes.index(best)] = best._replace(name=node.name)
    gone = [node.name for node in nodes if _key(node) not in seen]
    if real.complete and gone and not fewer:
        hint = "confirm that they have left (`fewer_nodes`); to tell of some nodes only, write `nodes: {partial: true, items: [...]}`"
        raise Refusal(409, f"this lists all nodes, and these are not among them: {', '.join(gone)}", hint)
    return with_nodes(old, nodes) if nodes else old
