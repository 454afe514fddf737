"""Sets aside the loose files of a machine that is no member. `node_reports/non_members.py` does so for whole reports.

For example, the cluster lists db1 and db2, and a terminal also shows the operating system of the witness w1. Once db1 and db2 have
shown theirs, w1 is certainly another machine. Until then it may be one of them under another name.

Machines are compared by *key*: the name in lower case, without its domain.
"""

from collections.abc import Collection

from supportable.evidence.concluding.machines import MachineLookup
from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.evidence.records import EvidenceRecords
from supportable.facts.extras import NO_MEMBER
from supportable.facts.fact import NodeReport, Observation, UnclearInput
from supportable.facts.field_names import NODES, OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.instances import OWN_FIELDS
from supportable.facts.item_names import is_placeholder_name

_Record = Observation | ConditionalObservation


def without_unlisted_machines(records: EvidenceRecords, written_files: Collection[str]) -> tuple[EvidenceRecords, list[Observation]]:
    """Return the records about the cluster, and those about other machines. `written_files` are the deployment files."""
    distinct_lists = {frozenset(map(node_key, listed.names)) for listed in records.member_lists()}
    if len(distinct_lists) != 1:
        return records, []
    (members,) = distinct_lists
    # Most evidence is spared the work: with no more records than members, no further machine can have reported beside all of them.
    if len(records.showing(OS_RELEASE, WORKLOAD_RELEASE)) <= len(members):
        return records, []
    machines = MachineLookup(records, written_files)
    reporting = _list_reporting(records, machines)
    if not members <= reporting.keys():
        return records, []

    possible_members = members | _list_claimed(records, written_files) | _list_possible_servers(records, machines, members)
    unlisted = {key: reporting[key] for key in sorted(reporting.keys() - possible_members)}
    return _set_aside(unlisted, records, machines)


def _list_reporting(records: EvidenceRecords, machines: MachineLookup) -> dict[str, _Record]:
    """Return the named machines that showed their operating system or the application's release, each with such a record."""
    reporting = {}
    for entry in records.showing(OS_RELEASE, WORKLOAD_RELEASE):
        name = machines.name(entry)
        if name and not is_placeholder_name(name):
            reporting[node_key(name)] = entry
    return reporting


def _list_claimed(records: EvidenceRecords, written_files: Collection[str]) -> set[str]:
    """Return the machines that may belong although no list has them: a deployment file's nodes, and those of the remaining reports."""
    in_written_files = [entry for entry in records.of(Observation) if entry.source.file in written_files]
    described = [entry.item or "" for entry in in_written_files]
    collected = [report.machine for report in records.of(NodeReport)]
    return set(map(node_key, [*described, *collected]))


def _list_possible_servers(records: EvidenceRecords, machines: MachineLookup, members: frozenset[str]) -> set[str]:
    """Return the machines that showed the application's release, while a member has not.

    Such a server may be that member, under a virtual name or queried from elsewhere.
    """
    servers = {machines.key_of(entry) for entry in records.showing(WORKLOAD_RELEASE)}
    return set() if members <= servers else servers


def _set_aside(
    unlisted: dict[str, _Record], records: EvidenceRecords, machines: MachineLookup
) -> tuple[EvidenceRecords, list[Observation]]:
    """Return the records without those about the unlisted machines, and these by the machine's name."""
    machine_records = filter(_is_of_a_machine, records.of(Observation, ConditionalObservation))
    unlisted_records = [entry for entry in machine_records if machines.key_of(entry) in unlisted]
    doubts = [doubt for doubt in records.of(UnclearInput) if node_key(doubt.item or "") in unlisted]
    outside = [Observation(NO_MEMBER, True, entry.source, machines.name(entry)) for entry in unlisted.values()]
    outside += [Observation(entry.field, entry.value, entry.source, machines.name(entry)) for entry in unlisted_records]
    return records.without([*unlisted_records, *doubts]), outside


def _is_of_a_machine(entry: _Record) -> bool:
    """Return whether a record describes the machine that showed it. The cluster's settings can be queried from anywhere."""
    is_installed = isinstance(entry, ConditionalObservation) and entry.rank == INSTALLED
    return is_installed or entry.field.startswith(NODES) or entry.field in (WORKLOAD_PRODUCT, *OWN_FIELDS)
