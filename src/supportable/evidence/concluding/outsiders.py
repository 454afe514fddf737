"""Sets aside the Exchange servers and database availability groups (DAGs) that an output lists beside those which the user means.

`Get-ExchangeServer` lists a whole organisation. If the DAG has EX01 and EX02, the older release of EX09 must not contradict theirs. So
EX09 becomes an *outsider*: its observations leave the cluster's findings, and are returned apart, with the server's name as `item`.
`exchange_servers.py` decides which servers and groups are meant.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from supportable.evidence.concluding.exchange_groups import keep_groups, list_groups
from supportable.evidence.concluding.exchange_servers import find_meant_groups, find_meant_servers, list_servers, without_marks
from supportable.evidence.findings import Findings
from supportable.evidence.node_reports.members import find_member, find_unlisted
from supportable.facts.asides import OTHER_GROUP
from supportable.facts.fact import Observation, Source, SourceKind
from supportable.facts.field_names import NODE_RELEASE, RELEASE, TOPOLOGY


def without_outsiders(found: Findings) -> tuple[Findings, list[Observation]]:
    """Return the findings about the cluster, and those about the other servers and groups."""
    found, other_groups = _keep_meant_groups(found)
    found, other_servers = _keep_meant_servers(found)
    return found, other_servers + other_groups


def _keep_meant_groups(found: Findings) -> tuple[Findings, list[Observation]]:
    """Return the findings with those of the group that is meant, and the names of the other groups."""
    groups = list_groups(found)
    if not groups:
        return found, []
    meant = find_meant_groups(groups, found)
    if not meant.is_known:
        # Whichever is meant, it is a DAG.
        topology = Observation(TOPOLOGY, "database-availability-group", groups[0].findings[0].source)
        return keep_groups(found, []).plus([topology]), []
    others = [group for group in groups if group not in meant.groups]
    names = [Observation(OTHER_GROUP, group.name, group.findings[0].source) for group in others if group.name]
    return keep_groups(found, meant.groups), names


def _keep_meant_servers(found: Findings) -> tuple[Findings, list[Observation]]:
    """Return the findings with those of the servers that are meant, and those of the other servers by their names."""
    marked = list_servers(found)
    found = without_marks(found)
    outside_dag = _find_outside_dag(marked.asked_for, found)
    servers = marked.listed | outside_dag
    shown = [entry for entry in found.of(Observation) if entry.source in servers]
    members = found.members()
    if not shown or (not members and _are_alike(shown)):
        return found, []

    named = [(servers[entry.source], entry) for entry in shown if servers[entry.source]]
    meant = members or list(marked.marked_as_meant.values()) or find_meant_servers(found, servers)
    if not meant:
        # All servers stay, so the release is disputed. They are outsiders too, so that the answer can name one whose support has ended.
        return found, [entry._replace(item=server) for server, entry in named]

    others = find_unlisted(set(servers.values()), meant) | set(outside_dag.values())
    outside = [entry._replace(item=server) for server, entry in named if server in others]
    return found.replace((entry, _assign(entry, server, others, members)) for server, entry in named), outside


def _assign(entry: Observation, server: str, others: set[str], members: Sequence[str]) -> list[Observation]:
    """Return what stays of a finding about a server: nothing for one of the `others`, and a member's release also as its node's."""
    kept = [] if server in others else [entry._replace(seen_on=server)]
    if entry.field == RELEASE and find_member([server], members):
        kept.append(entry._replace(field=NODE_RELEASE, item=server))
    return kept


def _find_outside_dag(asked_for: Mapping[Source, str], found: Findings) -> dict[Source, str]:
    """Return the servers that Exchange's own list of members lacks. That list uses the same names, so they are certainly no members."""
    dag_lists = [listed for listed in found.member_lists() if listed.source.kind is SourceKind.DAG_MEMBERS]
    members = [name for listed in dag_lists for name in listed.names]
    if not members:
        return {}
    return {source: name for source, name in asked_for.items() if not find_member([name], members)}


def _are_alike(shown: Sequence[Observation]) -> bool:
    """Return whether each field has only one value, so that it does not matter which server is meant."""
    return len({(entry.field, entry.value) for entry in shown}) == len({entry.field for entry in shown})
