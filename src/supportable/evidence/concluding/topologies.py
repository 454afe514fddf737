"""Separates the topologies of a SQL Server that is both a failover cluster instance (`INSTANCE`) and in an availability group (`GROUP`).

A deployment has one topology, so `split_topologies` makes two copies of the findings (the values that readers found), each without the
*signs* of the other topology: the findings that name it. Each copy is then judged as a deployment of its own.
"""

from __future__ import annotations

from collections.abc import Container

from supportable.evidence.findings import Findings
from supportable.evidence.readers.reader import INSTALLED, Hint
from supportable.facts.fact import Observation
from supportable.facts.field_names import NODES, TOPOLOGY

INSTANCE, GROUP = "failover-cluster-instance", "availability-group"
_OF_THE_APPLICATION = ("workload.", "nodes.workload_")


def is_of_application(entry: Observation | Hint) -> bool:
    """Return whether a finding is about the application, and not about the cluster that it runs on."""
    return entry.field.startswith(_OF_THE_APPLICATION)


def has_both_topologies(current: Findings, written: Container[str]) -> bool:
    """Return whether command outputs show both. A topology in one of the `written` deployment files can only contradict them."""
    shown = {entry.value for entry in current.showing(TOPOLOGY) if entry.source.file not in written}
    return shown >= {INSTANCE, GROUP}


def list_setups(found: Findings) -> dict[str, set[str]]:
    """Return the topologies that the registry of each node is set up for, by file."""
    setups: dict[str, set[str]] = {}
    for hint in found.about(TOPOLOGY, Hint):
        if hint.rank == INSTALLED:
            setups.setdefault(hint.source.file, set()).add(str(hint.value))
    return setups


def without_network_names(found: Findings) -> Findings:
    """Drop the nodes that only replicas name, if the nodes are listed. A replica on an instance has that instance's network name."""
    if not found.members():
        return found
    replicas = {sign.source for sign in _list_signs(found, GROUP)}
    return found.without(node for node in found.about(NODES, Observation) if node.source in replicas)


def split_topologies(found: Findings) -> dict[str, Findings]:
    """Return the findings for each topology, by its name."""
    return {"availability group": _keep_group(found), "failover cluster instance": _keep_instance(found)}


def _keep_group(found: Findings) -> Findings:
    signs = _list_signs(found, INSTANCE)
    kept = found.without(signs)
    of_instances = [setup for setup in list_setups(found).values() if INSTANCE in setup]
    if of_instances and not any(GROUP in setup for setup in of_instances):
        # Always On is not enabled in the instance, so it only shares the cluster.
        return kept
    return kept.plus(Observation("uses.replica-on-fci", True, sign.source) for sign in signs)


def _keep_instance(found: Findings) -> Findings:
    return found.without([*_list_signs(found, GROUP), *_find_stand_alone_replicas(found)])


def _find_stand_alone_replicas(found: Findings) -> list[Observation]:
    """Return what the other nodes show of their SQL Server, if a node of the instance has reported."""
    setups = list_setups(found)
    own = {_get_folder(file) for file, setup in setups.items() if INSTANCE in setup}
    if not own:
        return []
    others = set(map(_get_folder, setups)) - own
    of_other_nodes = [entry for entry in found.of(Observation) if _get_folder(entry.source.file) in others]
    return [entry for entry in of_other_nodes if is_of_application(entry)]


def _list_signs(found: Findings, topology: str) -> list[Observation | Hint]:
    return [entry for entry in found.showing(TOPOLOGY) if entry.value == topology]


def _get_folder(file: str) -> str:
    return file.rpartition("/")[0]
