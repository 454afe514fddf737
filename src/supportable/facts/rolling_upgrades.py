"""Gives `cluster.rolling_upgrade: true` its meaning: an upgrade of whatever differs between the nodes.

A layer is the operating system or the application. The fact gets the value for the layers that differ, so conditions and engines need
to know nothing about nodes. Its sources record that, and it is renewed whenever facts are derived.
Where the nodes are not known to differ, it stays `in-progress`, which names no layer.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence

from supportable.facts import field_names
from supportable.facts.builds import NODE_BUILD
from supportable.facts.fact import ABSENT, USER_INPUT, Absence, Fact, Known, Source, Value
from supportable.facts.topic_fields import with_reason

FIELDS_OF_LAYER = {
    field_names.OS_LAYER: (field_names.OS_RELEASE, field_names.OS_SERVICE_PACK, field_names.OS_MINOR_RELEASE),
    field_names.WORKLOAD_LAYER: (*field_names.NODE_LEVEL_FIELDS.values(), NODE_BUILD),
}
"""The fields of a node that an upgrade of each layer changes, the coarsest first."""
_UNSPECIFIC_UPGRADES = (field_names.IN_PROGRESS, field_names.BOTH_LAYERS)
"""The values that do not single out a layer."""
_BY_THE_NODES = "`true` stands for what differs between the nodes"
"""The reason recorded with the value. Stored deployments are matched against it, so it must not change."""

_Values = Mapping[str, Value | Absence | None]


def list_stated_layers(value: Value | Absence | None) -> list[str]:
    """Return the layers that a value of the field counts as.

    >>> list_stated_layers(field_names.BOTH_LAYERS), list_stated_layers("workload"), list_stated_layers(field_names.IN_PROGRESS)
    (['operating-system', 'workload'], ['workload'], [])
    """
    return [layer for layer in FIELDS_OF_LAYER if value in (layer, field_names.BOTH_LAYERS)]


def list_differing_layers(whole: _Values, nodes: Sequence[_Values]) -> list[str]:
    """Return the layers in which the nodes are known to differ."""
    return [layer for layer, fields in FIELDS_OF_LAYER.items() if any(_differ(field, whole, nodes) for field in fields)]


def _differ(field: str, whole: _Values, nodes: Sequence[_Values]) -> bool:
    # A node without a release or update has the cluster's. The cluster's version may be shorter than a build, and is not compared.
    inherited = whole.get(field_names.CLUSTER_FIELD_OF[field]) if field in field_names.NODE_LEVEL_FIELDS.values() else None
    values = {inherited if node.get(field) is None else node[field] for node in nodes}
    return len(values - {None, ABSENT}) > 1


def value_for_layers(layers: Iterable[object]) -> str:
    """Return the value for an upgrade of these layers."""
    upgraded: Collection[str] = FIELDS_OF_LAYER.keys() & set(layers)
    if len(upgraded) > 1:
        return field_names.BOTH_LAYERS
    return next(iter(upgraded), field_names.IN_PROGRESS)


def follows_nodes(fact: Fact | None) -> bool:
    """Return whether an upgrade was stated without its layer."""
    return isinstance(fact, Known) and (fact.value in _UNSPECIFIC_UPGRADES or _has_reason(fact))


def _has_reason(fact: Known) -> bool:
    return any((source.place or "").endswith(_BY_THE_NODES) for source in fact.sources)


def name_layers(whole: dict[str, Fact], layers: Iterable[object]) -> bool:
    """Give the stated upgrade the value for these layers, in place. Return whether that changed it."""
    fact, value = whole[field_names.ROLLING_UPGRADE], value_for_layers(layers)
    if not isinstance(fact, Known) or fact.value == value:
        return False
    sources = fact.sources if _has_reason(fact) else with_reason(fact.sources or (Source(USER_INPUT),), _BY_THE_NODES)
    whole[field_names.ROLLING_UPGRADE] = Known(value, sources)
    return True
