"""Concludes that no rolling upgrade of a Windows cluster is in progress, which only the evidence of all nodes shows.

During such an upgrade, the nodes differ in their builds, or run a newer Windows than the cluster's functional level. If neither is so,
`cluster.rolling_upgrade` gets the value "none", as a hint: a finding that gives way to any other source.
"""

from __future__ import annotations

from collections.abc import Sequence

from supportable.evidence.findings import Findings
from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.reader import INSTALLED, Hint
from supportable.facts.fact import ABSENT, Collected, Observation

_LEVEL, _SYSTEM, _BUILD = "cluster.functional_level", "nodes.os.release", "nodes.workload_build"


def with_finished_upgrade(found: Findings) -> Findings:
    """Add the hint if every node has the same build of the application, and the release of the cluster's functional level."""
    levels = found.about(_LEVEL, Observation)
    if not (levels and found.has(Collected) and found.member_lists()):
        return found
    nodes = set(map(node_key, found.members()))
    of_nodes = Findings(found.assign_to_nodes(found.of(Observation)))
    has_one_build = _do_all_nodes_agree(of_nodes.about(_BUILD, Observation), nodes)
    has_release_of_level = _do_all_nodes_agree([*of_nodes.about(_SYSTEM, Observation), *levels], nodes)
    if not (has_one_build and has_release_of_level):
        return found
    source = levels[0].source._replace(place="all nodes have one build, and the release of the functional level")
    return found.plus([Hint("cluster.rolling_upgrade", ABSENT, source, rank=INSTALLED)])


def _do_all_nodes_agree(observations: Sequence[Observation], nodes: set[str]) -> bool:
    shown = {node_key(entry.item) for entry in observations if entry.item}
    return shown >= nodes and len({entry.value for entry in observations}) == 1
