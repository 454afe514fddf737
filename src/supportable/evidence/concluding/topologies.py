"""Separates the topologies of a SQL Server that is both a failover cluster instance (`INSTANCE`) and in an availability group (`GROUP`).

A deployment has one topology, so `split_topologies` makes two copies of the records (the values that readers found), each without the
*signs* of the other topology: the records that name it. Each copy is then judged as a deployment of its own.
"""

from collections.abc import Container

from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import Observation
from supportable.facts.field_names import NODES, TOPOLOGY

INSTANCE, GROUP = "failover-cluster-instance", "availability-group"
_APPLICATION_PREFIXES = ("workload.", "nodes.workload_")


def is_of_application(entry: Observation | ConditionalObservation) -> bool:
    """Return whether a record is about the application, and not about the cluster that it runs on."""
    return entry.field.startswith(_APPLICATION_PREFIXES)


def has_both_topologies(current: EvidenceRecords, written_files: Container[str]) -> bool:
    """Return whether command outputs show both. A topology in one of the deployment files (`written_files`) can only contradict them."""
    topologies = {entry.value for entry in current.showing(TOPOLOGY) if entry.source.file not in written_files}
    return topologies >= {INSTANCE, GROUP}


def list_setups(records: EvidenceRecords) -> dict[str, set[str]]:
    """Return the topologies that the registry of each node is set up for, by file."""
    setups: dict[str, set[str]] = {}
    for hint in records.about(TOPOLOGY, ConditionalObservation):
        if hint.rank == INSTALLED:
            setups.setdefault(hint.source.file, set()).add(str(hint.value))
    return setups


def without_network_names(records: EvidenceRecords) -> EvidenceRecords:
    """Drop the nodes that only replicas name, if the nodes are listed. A replica on an instance has that instance's network name."""
    if not records.members():
        return records
    replicas = {sign.source for sign in _list_signs(records, GROUP)}
    return records.without(node for node in records.about(NODES, Observation) if node.source in replicas)


def split_topologies(records: EvidenceRecords) -> dict[str, EvidenceRecords]:
    """Return the records for each topology, by its name."""
    of_instance = records.without([*_list_signs(records, GROUP), *_find_stand_alone_replicas(records)])
    return {"availability group": _keep_group(records), "failover cluster instance": of_instance}


def _keep_group(records: EvidenceRecords) -> EvidenceRecords:
    signs = _list_signs(records, INSTANCE)
    kept = records.without(signs)
    instance_setups = [setup for setup in list_setups(records).values() if INSTANCE in setup]
    if instance_setups and not any(GROUP in setup for setup in instance_setups):
        # Always On is not enabled in the instance, so it only shares the cluster.
        return kept
    return kept.plus(Observation("uses.replica-on-fci", True, sign.source) for sign in signs)


def _find_stand_alone_replicas(records: EvidenceRecords) -> list[Observation]:
    """Return what the other nodes show of their SQL Server, if a node of the instance has reported."""
    setups = list_setups(records)
    instance_folders = {_get_folder(file) for file, setup in setups.items() if INSTANCE in setup}
    if not instance_folders:
        return []
    other_folders = set(map(_get_folder, setups)) - instance_folders
    other_node_records = [entry for entry in records.of(Observation) if _get_folder(entry.source.file) in other_folders]
    return [entry for entry in other_node_records if is_of_application(entry)]


def _list_signs(records: EvidenceRecords, topology: str) -> list[Observation | ConditionalObservation]:
    return [entry for entry in records.showing(TOPOLOGY) if entry.value == topology]


def _get_folder(file: str) -> str:
    return file.rpartition("/")[0]
