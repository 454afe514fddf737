"""Reads "two replicas and a configuration-only replica" as three replicas, as a question does."""

from __future__ import annotations

from collections.abc import Sequence

from supportable.evidence.readers.written.deployment_facts import Entry
from supportable.facts.fact import Listed, Observation
from supportable.facts.field_names import NODES

_REPLICAS = "workload.replicas"
_CONFIGURATION_ONLY = "workload.configuration_only_replica"


def count_third_replica(found: Sequence[Entry]) -> Sequence[Entry]:
    """Add the configuration-only replica to a count of two, if there is a node for it. The rules count it as a replica."""
    stated = {entry.field: entry for entry in found if isinstance(entry, Observation)}
    replicas, third = stated.get(_REPLICAS), stated.get(_CONFIGURATION_ONLY)
    if replicas is None or third is None:
        return found
    if replicas.value != 2 or third.value is not True:
        return found
    node_lists = (entry for entry in found if isinstance(entry, Listed) and entry.listing == NODES)
    if not any(len(nodes.names) > 2 for nodes in node_lists):
        return found
    counted = replicas._replace(value=3, written="2 and a configuration-only replica")
    return [counted if entry is replicas else entry for entry in found]
