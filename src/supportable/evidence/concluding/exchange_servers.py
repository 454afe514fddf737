"""Says which Exchange servers an output shows, and which of them the user means.

Exchange's commands list a whole organisation, with all its servers and database availability groups (DAGs). A server is

- *listed* if an output has it among others, as `Get-ExchangeServer` prints them;
- *asked for* if a command named it alone;
- *meant* if the answer is to be about it.

An observation such as a release does not name its server. The reader adds a *mark* for that: a hint (`ConditionalObservation`) with the
same source, whose value is the server's name.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from supportable.evidence.concluding.exchange_groups import ExchangeGroup, choose_groups, list_nodes
from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.marks import ONLY_SERVER_LABEL, SERVER_LABEL
from supportable.evidence.readers.reader import ConditionalObservation
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import Observation, Source
from supportable.facts.field_names import NODE_WORKLOAD_RELEASE, WORKLOAD_RELEASE

_MEANT = "meant server"
"""The field of the hint with which `separating/organisations.py` says which servers one part of an organisation is about."""


class Servers(NamedTuple):
    """The name of the server that the records with each source are about."""

    listed: dict[Source, str]
    asked_for: dict[Source, str]
    marked_as_meant: dict[Source, str]


def list_servers(records: EvidenceRecords) -> Servers:
    """Return the servers that the hints among the records name."""
    return Servers(*(_read_marks(records, field) for field in (SERVER_LABEL, ONLY_SERVER_LABEL, _MEANT)))


def _read_marks(records: EvidenceRecords, field: str) -> dict[Source, str]:
    names = {hint.source: str(hint.value) for hint in records.about(field, ConditionalObservation)}
    # A name that a table has shortened may be a member's.
    return {source: name for source, name in names.items() if not name.endswith("...")}


def mark_as_meant(server: str, source: Source) -> ConditionalObservation:
    """Return the hint that the answer is to be about this server."""
    return ConditionalObservation(_MEANT, server, source._replace(place=server))


def without_marks(records: EvidenceRecords) -> EvidenceRecords:
    """Drop the hints that only name servers."""
    return records.without(hint for hint in records.of(ConditionalObservation) if hint.field in (SERVER_LABEL, ONLY_SERVER_LABEL, _MEANT))


def find_meant_servers(records: EvidenceRecords, servers: Mapping[Source, str]) -> list[str]:
    """Return the servers that other input names as nodes, or else those with the release that it states."""
    nodes = list_nodes(records)
    named_as_nodes = [name for name in servers.values() if node_key(name) in nodes]
    if named_as_nodes:
        return named_as_nodes
    releases = records.about(WORKLOAD_RELEASE, Observation)
    stated_elsewhere = {entry.value for entry in releases if entry.source not in servers}
    server_releases = [entry for entry in releases if entry.source in servers]
    return [servers[entry.source] for entry in server_releases if entry.value in stated_elsewhere]


def find_meant_groups(groups: Sequence[ExchangeGroup], records: EvidenceRecords) -> list[ExchangeGroup] | None:
    """Return the group whose name is stated, or else that of the server which the evidence is from.

    The list is empty if that server is in no DAG. `None` means that the evidence does not tell which is meant.
    """
    servers = list_servers(records)
    asked_for = set(map(node_key, servers.asked_for.values()))
    chosen = choose_groups(groups, records)
    if not chosen:
        chosen = [group for group in groups if group.members & asked_for]
    if chosen:
        return chosen

    listed_nodes = set(map(node_key, servers.listed.values())) & list_nodes(records)
    is_from_a_server = bool(records.values_of(NODE_WORKLOAD_RELEASE) or asked_for or listed_nodes)
    # PowerShell shortens long lists, so the server may be in a group that does not name it.
    named_groups = [group for group in groups if group.name]
    truncated_groups = [group for group in named_groups if not group.is_listed]
    if is_from_a_server and len(truncated_groups) < 2:
        return truncated_groups
    return None
