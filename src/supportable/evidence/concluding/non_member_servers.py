"""Sets aside the Exchange servers and database availability groups (DAGs) that an output lists beside those which the user means.

`Get-ExchangeServer` lists a whole organisation. If the DAG has EX01 and EX02, the older release of EX09 must not contradict theirs. So
EX09 becomes an *outsider*: its observations leave the cluster's records, and are returned apart, with the server's name as `item`.
`exchange_servers.py` decides which servers and groups are meant.
"""

from collections.abc import Mapping, Sequence

from supportable.evidence.concluding.exchange_groups import keep_groups, list_groups
from supportable.evidence.concluding.exchange_servers import find_meant_groups, find_meant_servers, list_servers, without_marks
from supportable.evidence.node_reports.members import find_member, find_unlisted
from supportable.evidence.records import EvidenceRecords
from supportable.facts.extras import OTHER_GROUP
from supportable.facts.fact import Observation, Source, SourceKind
from supportable.facts.field_names import NODE_WORKLOAD_RELEASE, TOPOLOGY, WORKLOAD_RELEASE


def without_outsiders(records: EvidenceRecords) -> tuple[EvidenceRecords, list[Observation]]:
    """Return the records about the cluster, and those about the other servers and groups."""
    records, other_groups = _keep_meant_groups(records)
    records, other_servers = _keep_meant_servers(records)
    return records, other_servers + other_groups


def _keep_meant_groups(records: EvidenceRecords) -> tuple[EvidenceRecords, list[Observation]]:
    """Return the records with those of the group that is meant, and the names of the other groups."""
    groups = list_groups(records)
    if not groups:
        return records, []
    meant = find_meant_groups(groups, records)
    if meant is None:
        # Whichever is meant, it is a DAG.
        topology = Observation(TOPOLOGY, "database-availability-group", groups[0].findings[0].source)
        return keep_groups(records, []).plus([topology]), []
    other_groups = [group for group in groups if group not in meant]
    names = [Observation(OTHER_GROUP, group.name, group.findings[0].source) for group in other_groups if group.name]
    return keep_groups(records, meant), names


def _keep_meant_servers(records: EvidenceRecords) -> tuple[EvidenceRecords, list[Observation]]:
    """Return the records with those of the servers that are meant, and those of the other servers by their names."""
    server_marks = list_servers(records)
    records = without_marks(records)
    outside_dag = _find_outside_dag(server_marks.asked_for, records)
    servers = server_marks.listed | outside_dag
    observations = [entry for entry in records.of(Observation) if entry.source in servers]
    members = records.members()
    # If each field has only one value, it does not matter which server is meant.
    are_alike = len({(entry.field, entry.value) for entry in observations}) == len({entry.field for entry in observations})
    if not observations or (not members and are_alike):
        return records, []

    server_observations = [(servers[entry.source], entry) for entry in observations if servers[entry.source]]
    meant = members or list(server_marks.marked_as_meant.values()) or find_meant_servers(records, servers)
    if not meant:
        # All servers stay, so the release is disputed. They are outsiders too, so that the answer can name one whose support has ended.
        return records, [entry._replace(item=server) for server, entry in server_observations]

    other_servers = find_unlisted(set(servers.values()), meant) | set(outside_dag.values())
    outside = [entry._replace(item=server) for server, entry in server_observations if server in other_servers]
    return records.replace((entry, _assign(entry, server, other_servers, members)) for server, entry in server_observations), outside


def _assign(entry: Observation, server: str, other_servers: set[str], members: Sequence[str]) -> list[Observation]:
    """Return what stays of a record about a server: nothing for one of the `other_servers`, and a member's release also as its node's."""
    kept = [] if server in other_servers else [entry._replace(seen_on=server)]
    if entry.field == WORKLOAD_RELEASE and find_member([server], members):
        kept.append(entry._replace(field=NODE_WORKLOAD_RELEASE, item=server))
    return kept


def _find_outside_dag(asked_for: Mapping[Source, str], records: EvidenceRecords) -> dict[Source, str]:
    """Return the servers that Exchange's own list of members lacks. That list uses the same names, so they are certainly no members."""
    dag_lists = [listed for listed in records.member_lists() if listed.source.kind is SourceKind.DAG_MEMBERS]
    members = [name for listed in dag_lists for name in listed.names]
    if not members:
        return {}
    return {source: name for source, name in asked_for.items() if not find_member([name], members)}
