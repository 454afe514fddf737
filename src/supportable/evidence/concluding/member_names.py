"""Joins a member to its host where a cluster calls it by another name, such as the Patroni member `postgresql0` on the host `db1`.

The member is renamed to `db1` in all records, so that the cluster's list and the host's own files describe one node and not two.

A reader reports a member's name as the `value` of a hint (`ConditionalObservation`) for the field `nodes`. Its `item` is the host, or
`THIS_MACHINE` for the machine that the file is from. `patroni.yml` gives one such hint, and `corosync-quorumtool` one for each member.
"""

from collections import Counter
from collections.abc import Mapping

from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation, ReaderOutput
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import THIS_MACHINE, NameList, NodeReport, Observation
from supportable.facts.field_names import NODES


def with_member_names(records: EvidenceRecords) -> EvidenceRecords:
    """Resolve the hints that give a machine's name as a member: the member gets the machine's host name, if that is known."""
    if records.member_lists():
        # The hints of `corosync-quorumtool` have the weakest rank, `INSTALLED`, and give way to a complete list.
        records = records.without(hint for hint in records.about(NODES, ConditionalObservation) if hint.rank == INSTALLED)
    if not records.about(NODES, ConditionalObservation):
        return records
    host_by_member = _find_hosts_of_members(records)
    return EvidenceRecords(_rename(entry, host_by_member) for entry in records)


def _find_hosts_of_members(records: EvidenceRecords) -> dict[str, str]:
    """Return the host name of each member that is to be renamed."""
    host_by_member = {}
    for hint in records.about(NODES, ConditionalObservation):
        host_by_member[str(hint.value)] = hint.item or records.machines_by_file.get(hint.source.file, THIS_MACHINE)
    member_counts = Counter(host_by_member.values())
    hosts_with_evidence = {name for name, _ in records.about_named_nodes()} | {report.machine for report in records.of(NodeReport)}
    listed_keys = set(map(node_key, records.members()))

    renamed = {}
    for member, host in host_by_member.items():
        if host == THIS_MACHINE or host not in hosts_with_evidence:
            continue  # There is no second node with which to join the member.
        if member_counts[host] > 1:
            continue  # `postgresql0` and `postgresql1` are both on db1, and would become one.
        if node_key(host) in listed_keys:
            continue  # The cluster already has a member called db1.
        renamed[member] = host
    return renamed


def _rename(entry: ReaderOutput, host_by_member: Mapping[str, str]) -> ReaderOutput:
    """Return a record with the hosts' names. A hint at a member's name becomes the observation that there is such a node."""
    match entry:
        case NameList(listing="nodes"):
            return entry._replace(names=tuple(host_by_member.get(name, name) for name in entry.names))
        case ConditionalObservation(field="nodes") | Observation(field="nodes"):
            name = host_by_member.get(str(entry.value), str(entry.value))
            return Observation(NODES, name, entry.source, name)
        case Observation(item=str(member)) if member in host_by_member:
            return entry._replace(item=host_by_member[member])
    return entry
