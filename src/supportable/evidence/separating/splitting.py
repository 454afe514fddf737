"""Splits evidence that is too varied to be checked as one system, and combines the facts of each part anew.

That is the case for several of Exchange's database availability groups (DAGs), for instances of an application that differ, and for
two topologies: a SQL Server with both a failover cluster instance and an availability group.
"""

from collections.abc import Iterable
from copy import copy

from supportable.evidence.concluding.combining import CombinedEvidence, combine_findings, list_written
from supportable.evidence.concluding.instances import split_instances
from supportable.evidence.concluding.topologies import has_both_topologies, split_topologies, without_network_names
from supportable.evidence.opening.file_records import FileRecords
from supportable.evidence.records import EvidenceRecords
from supportable.evidence.separating.organisations import split_organisation
from supportable.facts.fact import Observation, Source


def split_system(files: FileRecords, whole: CombinedEvidence) -> dict[str, CombinedEvidence]:
    """Return each part by its name, or nothing if the evidence needs no splitting. `whole` is all of `files`, combined.

    It is split by DAG or else by instance, and a part that has two topologies is split again.
    """
    written_files = list_written(whole.read)
    records, current = files.findings, EvidenceRecords(whole.observations)

    def combine(part_records: EvidenceRecords) -> CombinedEvidence:
        part = copy(files)
        part.found = list(part_records)
        return combine_findings(part, whole.name)

    has_two_topologies = has_both_topologies(current, written_files)
    if has_two_topologies:
        # A replica on a failover cluster instance has that instance's network name, which is no node.
        records = without_network_names(records)
    by_name = split_organisation(records) or split_instances(records, current)
    if has_two_topologies and not by_name:
        by_name = split_topologies(records)
    parts = {}
    for name, part_records in by_name.items():
        combined = combine(part_records)
        if has_both_topologies(EvidenceRecords(combined.observations), written_files):
            for topology, topology_records in split_topologies(part_records).items():
                parts[f"{name} ({topology})"] = combine(topology_records)
        else:
            parts[name] = combined
    return parts


def list_outsiders(whole: CombinedEvidence, parts: Iterable[CombinedEvidence]) -> tuple[Observation, ...]:
    """Return the records about servers that are in no part."""
    outside = list(whole.asides.non_member_servers)
    used_sources: set[Source] = set()
    for part in parts:
        outside += part.asides.non_member_servers
        used_sources.update(entry.source for entry in part.observations)
    return tuple(dict.fromkeys(entry for entry in outside if entry.source not in used_sources))
