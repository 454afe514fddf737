"""Chooses among Exchange's database availability groups (DAGs), which its commands list for a whole organisation.

A reader cannot know which group the user asks about, so it wraps each record in an `ExchangeGroupRecord` with its group and members.
If DAG1 has EX01 and EX02, and other evidence is from EX01, then DAG1's records are unwrapped and those of other groups are dropped.
Servers are compared by *key*: the name in lower case, without its domain.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.reader import ExchangeGroupRecord
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import NameList, Observation

_NAME = "cluster.name"
_EXTREMES = {"workload.database_copies": max, "workload.fewest_database_copies": min}


class ExchangeGroup(NamedTuple):
    """What all outputs show of one group. `members` are the keys of those that are known."""

    name: str
    members: frozenset[str]
    findings: tuple[ExchangeGroupRecord, ...]

    def unwrap(self) -> EvidenceRecords:
        """Return its records as plain ones."""
        return EvidenceRecords(wrapped.entry._replace(source=wrapped.source) for wrapped in self.findings)

    @property
    def is_listed(self) -> bool:
        """Whether all its members are known."""
        return self.unwrap().has(NameList)


def list_nodes(records: EvidenceRecords) -> set[str]:
    """Return the keys of the machines that the evidence is from, or that it names as nodes."""
    described_nodes = [name for name, _ in records.about_named_nodes()]
    return set(map(node_key, [*records.members(), *described_nodes]))


def list_groups(records: EvidenceRecords) -> list[ExchangeGroup]:
    """Return the groups by name. A server is in one group at most, so outputs that share a member show the same one."""
    by_output: dict[tuple[str, tuple[str, ...]], list[ExchangeGroupRecord]] = {}
    for entry in records.of(ExchangeGroupRecord):
        by_output.setdefault((entry.name, entry.members), []).append(entry)
    groups: list[ExchangeGroup] = []
    for (name, members), wrapped_records in by_output.items():
        joined = ExchangeGroup(name, frozenset(map(node_key, members)), tuple(wrapped_records))
        for other in list(groups):
            if (name and name == other.name) or joined.members & other.members:
                groups.remove(other)
                joined = ExchangeGroup(other.name or joined.name, other.members | joined.members, other.findings + joined.findings)
        groups.append(joined)
    return sorted(groups, key=lambda group: group.name)


def choose_groups(groups: Sequence[ExchangeGroup], records: EvidenceRecords) -> list[ExchangeGroup]:
    """Return the group whose name is stated, or else those of the machines that the evidence is from."""
    names = {str(name).casefold() for name in records.values_of(_NAME)}
    nodes = list_nodes(records)
    named_groups = [group for group in groups if group.name.casefold() in names]
    if named_groups:
        return named_groups
    return [group for group in groups if group.members & nodes]


def keep_groups(records: EvidenceRecords, chosen: Iterable[ExchangeGroup]) -> EvidenceRecords:
    """Return the records with those of the chosen groups as plain ones, and without those of any other."""
    kept = records.without(records.of(ExchangeGroupRecord))
    for group in chosen:
        kept = kept.plus(_join_counts(group.unwrap()))
    return kept


def _join_counts(records: EvidenceRecords) -> EvidenceRecords:
    """Keep one count of database copies for the whole group. Members that share no database were counted separately."""
    counts = [entry for entry in records.of(Observation) if entry.field in _EXTREMES]
    extremes = []
    for field in dict.fromkeys(count.field for count in counts):
        choose = _EXTREMES[field]
        extremes.append(choose(records.about(field, Observation), key=lambda count: int(str(count.value))))
    return records.without(counts).plus(extremes)
