"""Splits the output about a whole Exchange organisation into parts that are checked separately, if nothing tells which part is meant.

If the output shows database availability groups (DAGs), each is a part, named such as `group DAG1`. Otherwise the servers with the same
release and updates are one, such as `servers EX1 and EX2`. A part is a selection of the records: what the readers reported.
"""

from collections.abc import Mapping, Sequence

from supportable.evidence.concluding.exchange_groups import ExchangeGroup, keep_groups, list_groups
from supportable.evidence.concluding.exchange_servers import find_meant_groups, find_meant_servers, list_servers, mark_as_meant
from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.reader import ConditionalObservation
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import Observation, Source
from supportable.facts.field_names import NODE_LEVEL_FIELDS, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.formatting.words import joined, shortened

_NAMES_MAX = 3


def split_organisation(records: EvidenceRecords) -> dict[str, EvidenceRecords]:
    """Return the records for each DAG, or else for the servers of each version, by name; nothing if there is only one part."""
    groups = list_groups(records)
    parts = _split_groups(records, groups) if groups else _split_versions(records)
    return parts if len(parts) > 1 else {}


def _split_groups(records: EvidenceRecords, groups: Sequence[ExchangeGroup]) -> dict[str, EvidenceRecords]:
    """Return for each named DAG the records without those about the members of other DAGs."""
    if find_meant_groups(groups, records) is not None:
        return {}
    servers = list_servers(records).listed
    all_members = {member for group in groups for member in group.members}
    parts = {}
    for group in groups:
        others = all_members - group.members
        group_records = records.without(entry for entry in records if node_key(servers.get(entry.source, "")) in others)
        if group.name:
            parts[f"group {group.name}"] = keep_groups(group_records, [group])
    return parts


def _split_versions(records: EvidenceRecords) -> dict[str, EvidenceRecords]:
    """Return a part for each version. It keeps all servers, and marks its own as meant, so the rules on coexistence see the others."""
    servers = list_servers(records).listed
    if not servers or records.members() or find_meant_servers(records, servers):
        return {}
    parts = {}
    for marks in _group_by_version(records, servers):
        names = joined(shortened([str(hint.value) for hint in marks], _NAMES_MAX))
        parts[f"servers {names}" if len(marks) > 1 else f"server {names}"] = records.plus(marks)
    return parts


def _group_by_version(records: EvidenceRecords, servers: Mapping[Source, str]) -> list[list[ConditionalObservation]]:
    """Return for each version, the oldest first, the hints that mark its servers as meant."""
    # By server and field: its release and the levels of its updates.
    levels: dict[str, dict[str, Observation]] = {}
    for entry in records.of(Observation):
        if entry.field in NODE_LEVEL_FIELDS and entry.source in servers:
            levels.setdefault(servers[entry.source], {})[entry.field] = entry
    by_version: dict[object, list[ConditionalObservation]] = {}
    for name in sorted(levels, key=lambda name: _version_sort_key(levels[name])):
        observations = list(levels[name].values())
        version = frozenset((entry.field, entry.value) for entry in observations)
        by_version.setdefault(version, []).append(mark_as_meant(name, observations[0].source))
    return list(by_version.values())


def _version_sort_key(levels: Mapping[str, Observation]) -> list[int]:
    """Return a server's release and updates as numbers. A release counts by its place in the list of known releases."""
    values = [levels[field].value if field in levels else 0 for field in NODE_LEVEL_FIELDS]
    return [value if isinstance(value, int) else FIELDS[WORKLOAD_RELEASE].values.index(value) for value in values]
