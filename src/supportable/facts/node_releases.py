"""Relates the application's version on each node to that of the cluster.

Nodes have fields of their own for it, because they differ during an upgrade. A node without a value has the cluster's, and the
cluster has the value on which all nodes agree. `Deployment.with_facts` keeps the other direction: setting the cluster's sets the nodes'.
"""

from collections.abc import Iterable, Mapping, Sequence

from supportable.facts.builds import DIRECTORY_BUILD, ROLLUP
from supportable.facts.fact import Absence, Fact, Known, Source, Value
from supportable.facts.field_names import NODE_LEVEL_FIELDS, NODE_VERSION_FIELDS, NODE_WORKLOAD_RELEASE
from supportable.facts.topic_fields import Facts, may_be_derived, with_reason

NODES_AGREE = "every node runs this release"
"""The reason recorded with the derived release. Stored deployments are matched against it, so it must not change."""
_COARSEST_FIRST = (*NODE_VERSION_FIELDS, ROLLUP, DIRECTORY_BUILD)


def list_finer_fields(field: str) -> tuple[str, ...]:
    """Return the cluster's fields that say nothing about a node with another value of this one."""
    return _COARSEST_FIRST[_COARSEST_FIRST.index(field) + 1 :] if field in NODE_LEVEL_FIELDS else ()


def with_own_version(view: Mapping[str, Value | Absence]) -> dict[str, Value | Absence]:
    """Return the view of a node in which the cluster's fields have the node's own release and updates.

    >>> with_own_version({"workload.release": "2013", "workload.service_pack": 1, "nodes.workload_release": "2016"})
    {'workload.release': '2016', 'nodes.workload_release': '2016'}
    """
    own_view = dict(view)
    for field, node_field in NODE_LEVEL_FIELDS.items():
        value = view.get(node_field)
        if value is None or isinstance(value, Absence):
            continue
        if view.get(field, value) != value:
            for finer in list_finer_fields(field):
                own_view.pop(finer, None)
        own_view[field] = value
    return own_view


def agreed_release(nodes: Iterable[Mapping[str, Fact]], field: str = NODE_WORKLOAD_RELEASE) -> Known | None:
    """Return the release or update that each of these nodes names; `None` if they differ, or if one names none."""
    releases: set[Value] = set()
    sources: dict[Source, None] = {}
    for facts in nodes:
        release = facts.get(field)
        if not isinstance(release, Known):
            return None
        releases.add(release.value)
        sources |= dict.fromkeys(with_reason(release.sources, NODES_AGREE))
    return Known(releases.pop(), tuple(sources)) if len(releases) == 1 else None


def add_agreed_levels(whole: Facts, nodes: Sequence[Mapping[str, Fact]]) -> bool:
    """Give a deployment the release and updates on which its nodes agree, in place. Return whether it got any."""
    is_added = False
    for field, node_field in NODE_LEVEL_FIELDS.items():
        if not any(isinstance(facts.get(node_field), Known) for facts in nodes):
            continue
        agreed = agreed_release(nodes, node_field)
        if agreed is None:
            break
        if may_be_derived(whole.get(field)):
            whole[field], is_added = agreed, True
    return is_added
