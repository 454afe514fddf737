"""Concludes that no rolling upgrade of a Windows cluster is in progress, which only the evidence of all nodes shows.

During such an upgrade, the nodes differ in their builds, or run a newer Windows than the cluster's functional level. If neither is so,
`cluster.rolling_upgrade` gets the value "none", as a hint: a record that gives way to any other source.
"""

from collections.abc import Sequence

from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import ABSENT, NodeReport, Observation

_LEVEL, _OS_RELEASE, _BUILD = "cluster.functional_level", "nodes.os.release", "nodes.workload_build"


def with_finished_upgrade(records: EvidenceRecords) -> EvidenceRecords:
    """Add the hint if every node has the same build of the application, and the release of the cluster's functional level."""
    levels = records.about(_LEVEL, Observation)
    if not (levels and records.has(NodeReport) and records.member_lists()):
        return records
    nodes = set(map(node_key, records.members()))
    node_records = EvidenceRecords(records.assign_to_nodes(records.of(Observation)))
    has_one_build = _do_all_nodes_agree(node_records.about(_BUILD, Observation), nodes)
    has_release_of_level = _do_all_nodes_agree([*node_records.about(_OS_RELEASE, Observation), *levels], nodes)
    if not (has_one_build and has_release_of_level):
        return records
    source = levels[0].source._replace(place="all nodes have one build, and the release of the functional level")
    return records.plus([ConditionalObservation("cluster.rolling_upgrade", ABSENT, source, rank=INSTALLED)])


def _do_all_nodes_agree(observations: Sequence[Observation], nodes: set[str]) -> bool:
    reporting_nodes = {node_key(entry.item) for entry in observations if entry.item}
    return reporting_nodes >= nodes and len({entry.value for entry in observations}) == 1
