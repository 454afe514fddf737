"""Finds a rolling upgrade that has reached only some nodes. Vendors allow that state only while the upgrade lasts."""

from typing import NamedTuple

from supportable.facts.builds import NODE_BUILD
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import CLUSTER_FIELD_OF, ROLLING_UPGRADE
from supportable.facts.rolling_upgrades import FIELDS_OF_LAYER, list_differing_layers, list_stated_layers
from supportable.upgrades.parts import Method
from supportable.upgrades.releases import is_later


class UnfinishedUpgrade(NamedTuple):
    """A rolling upgrade in progress. `how` is the vendor's procedure for the remaining nodes; empty if none is known."""

    how: str


def nodes_differ_in(deployment: Deployment, field: str) -> bool:
    """Return whether the nodes are known to have different values of a field."""
    return len({node.values[field] for node in deployment.nodes if field in node.values}) > 1


def is_upgrade_shown(deployment: Deployment) -> bool:
    """Return whether the nodes differ in every layer that a stated rolling upgrade is about.

    The statement then needs no rule of its own, because the differences between the nodes are checked anyway.
    """
    upgrade = deployment.values.get(ROLLING_UPGRADE, ABSENT)
    if upgrade is ABSENT:
        return False
    differing = list_differing_layers(deployment.values, [node.values for node in deployment.nodes])
    return all(layer in differing for layer in list_stated_layers(upgrade))


def find_unfinished_upgrade(deployment: Deployment) -> UnfinishedUpgrade | None:
    """Return the rolling upgrade that is stated, if the nodes still differ in what it changes."""
    layers = list_stated_layers(deployment.values.get(ROLLING_UPGRADE))
    # Vendors only advise against different builds of one release.
    fields = [field for layer in layers for field in FIELDS_OF_LAYER[layer] if field != NODE_BUILD]
    field = next((field for field in fields if nodes_differ_in(deployment, field)), None)
    if field is None:
        return None
    # Imported lazily for fast startup: few clusters are being upgraded.
    from supportable.upgrades.upgrade_paths import find_upgrade_path

    nodes = [node for node in deployment.node_views() if field in node]
    newest = next(node[field] for node in nodes if not any(is_later(field, node[field], other[field]) for other in nodes))
    upgraded = CLUSTER_FIELD_OF.get(field, field)
    behind = [{**node, upgraded: node[field]} for node in nodes if node[field] != newest]
    upgrade_path = find_upgrade_path(behind, {upgraded: newest})
    if upgrade_path.procedure is None or upgrade_path.method is not Method.ROLLING:
        return UnfinishedUpgrade(how="")
    return UnfinishedUpgrade(upgrade_path.procedure.how)
