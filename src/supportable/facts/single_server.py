"""Decides whether a system is one server.

A *single server* is stated to have no cluster software. A *machine* is one for which the input only shows no sign of a cluster.
"""

from collections.abc import Mapping

from supportable.facts.deployment import Deployment, Listing, derive, item_of
from supportable.facts.derived import derivation_rules
from supportable.facts.fact import ABSENT, USER_INPUT, Absent, Unknown
from supportable.facts.field_names import CLUSTER_SOFTWARE, NODES
from supportable.facts.fields import TOPIC_LIST, UNKNOWN_KEY
from supportable.facts.item_names import UNNAMED_MACHINE

UNNAMED_NODES = ("node 1", "node 2")
"""The nodes of a cluster that lists none."""


def says_no_cluster(values: Mapping[str, object]) -> bool:
    """Return whether the values say that there is no cluster software."""
    return values.get(CLUSTER_SOFTWARE) is ABSENT


def is_single_server(deployment: Deployment) -> bool:
    """Return whether it is one node without cluster software."""
    return len(deployment.nodes) < 2 and says_no_cluster(deployment.values)


def has_uncounted_nodes(deployment: Deployment) -> bool:
    """Return whether it has only the two equal placeholder nodes of a cluster whose nodes nobody named or counted."""
    nodes = deployment.nodes
    are_unnamed = tuple(node.name for node in nodes) == UNNAMED_NODES
    return are_unnamed and not deployment.node_list.complete and nodes[0].values == nodes[1].values


def drop_second_node(deployment: Deployment) -> Deployment:
    """Return a system with one node if it turned out to be no cluster, and its nodes were never counted."""
    if not (says_no_cluster(deployment.values) and has_uncounted_nodes(deployment)):
        return deployment
    single_node = Listing(deployment.nodes[:1], complete=True, reason="", sources=deployment.fact(CLUSTER_SOFTWARE).sources)
    return deployment.with_listing(NODES, single_node)


def implies_cluster(field: str) -> bool:
    """Return whether only a cluster has a value in this field."""
    return field.startswith("cluster.") or field == "workload.topology"


def is_machine(deployment: Deployment) -> bool:
    """Return whether nothing indicates a cluster. A typed question never counts, because it may mean a cluster without saying so."""
    service = deployment.fact(CLUSTER_SOFTWARE)
    return may_be_a_machine(deployment) and not (isinstance(service, Unknown) and service.disputed)


def may_be_a_machine(deployment: Deployment) -> bool:
    """Return whether it has at most one node, and no value that only a cluster has."""
    if len(deployment.nodes) >= 2:
        return False
    for field, value in deployment.values.items():
        if not implies_cluster(field) or value is ABSENT:
            continue
        # That an old release lacks a cluster feature is derived from the release alone, and shows no cluster.
        may_be_derived = value is False and any(rule.field == field for rule in derivation_rules())
        if not may_be_derived:
            return False
    typed = (phrase for phrase in deployment.parsed_phrases if phrase.source.file == USER_INPUT)
    return all(phrase.field in (TOPIC_LIST, UNKNOWN_KEY) for phrase in typed)


def assume_single_server(deployment: Deployment) -> Deployment:
    """Return a machine of which no cluster is known as a single server, and any other system unchanged."""
    if CLUSTER_SOFTWARE in deployment.facts or not is_machine(deployment):
        return deployment
    return derive(deployment.with_facts({CLUSTER_SOFTWARE: Absent()}).with_all_nodes(deployment.nodes or [item_of(UNNAMED_MACHINE, {})]))
