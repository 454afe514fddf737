"""Gives a machine one name where the evidence has two for it, so that it does not count as two nodes.

A *host* is a machine as the prompt of a pasted terminal names it, and a *member* is a node as the cluster lists it. There are three cases:

- `match_by_suffix`: the host `web1` is the member `web1-hb`, if the same file shows the host and lists the members.
- `match_by_count`: two hosts each list the same two members by other names, and it does not matter which is which.
- `name_counted_nodes`: a deployment file only says `nodes: 2`, and other files have the names.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from supportable.evidence.node_reports.members import find_by_suffix, node_key, rename_nodes
from supportable.evidence.readers.reader import UsableFenceDevices
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import Observation
from supportable.facts.field_names import NODES, WORKLOAD_RELEASE
from supportable.facts.item_names import is_only_counted


def match_by_suffix(records: EvidenceRecords) -> EvidenceRecords:
    """Give the host `web1` the name of its member `web1-hb`."""
    members = records.members()
    names = {}
    for host in _find_unlisted_hosts(records, members):
        if member := find_by_suffix(host, members):
            names[node_key(host)] = member
    return _rename(records, names)


def match_by_count(records: EvidenceRecords) -> EvidenceRecords:
    """Give the members the names of the hosts, if there are as many of each. A single host may be a workstation."""
    members = records.members()
    hosts = _find_unlisted_hosts(records, members)
    if len(hosts) < 2 or len(hosts) != len(members) or not _can_pair(members, hosts, records):
        return records
    return _rename(records, dict(zip(map(node_key, members), hosts, strict=True)))


def name_counted_nodes(records: EvidenceRecords) -> EvidenceRecords:
    """Give the nodes of `nodes: 2` in a deployment file the names that other files show, unless these contradict the count."""
    lists = [listed.names for listed in records.member_lists()]
    placeholders = next(filter(is_only_counted, lists), ())
    if not placeholders or not _can_pair(placeholders, (), records):
        return records
    members = next((names for names in lists if names != placeholders), ())
    names: Sequence[str]
    if members:
        names = members
        fits = len(names) == len(placeholders)
    else:
        machines = [name for name in _list_named_machines(records) if name not in placeholders]
        names = machines or _list_differing_servers(records)
        fits = len(names) <= len(placeholders)
    return _rename(records, dict(zip(map(node_key, placeholders), names, strict=False))) if fits else records


def _list_named_machines(records: EvidenceRecords) -> list[str]:
    names = [name for name, _ in records.about_named_nodes()]
    names += [reply.target for reply in records.of(UsableFenceDevices)]
    return list({node_key(name): name for name in names if name}.values())


def _list_differing_servers(records: EvidenceRecords) -> list[str]:
    """Return the machines that only their prompts name, if they show different releases of the application."""
    releases = [entry for entry in records.about(WORKLOAD_RELEASE, Observation) if entry.seen_on]
    if len({entry.value for entry in releases}) < 2:
        return []
    return list({node_key(entry.seen_on): entry.seen_on for entry in releases}.values())


def _find_unlisted_hosts(records: EvidenceRecords, members: Sequence[str]) -> list[str]:
    """Return the machines that are no members by name, although their own files list the members."""
    files = {listed.source.file for listed in records.member_lists()}
    hosts = {node_key(node): node for node, fact in _list_node_facts(records) if fact.source.file in files}
    unlisted = hosts.keys() - map(node_key, members)
    return sorted(hosts[key] for key in unlisted)


def _can_pair(members: Sequence[str], hosts: Sequence[str], records: EvidenceRecords) -> bool:
    """Whether it does not matter which member is which host: all members have the same facts, and no host has one of those fields.

    Members that report the same fields as the hosts are other machines. Without `hosts`, this only asks whether the members are alike.
    """
    facts: dict[str, dict[str, object]] = defaultdict(dict)
    for node, fact in _list_node_facts(records):
        facts[node_key(node)][fact.field] = fact.value
    first = facts[node_key(members[0])]
    are_alike = all(facts[node_key(member)] == first for member in members)
    return are_alike and all(first.keys().isdisjoint(facts[node_key(host)]) for host in hosts)


def _list_node_facts(records: EvidenceRecords) -> list[tuple[str, Observation]]:
    """Return what is observed of named nodes, apart from their names."""
    return [(name, entry) for name, entry in records.about_named_nodes() if entry.field != NODES]


def _rename(records: EvidenceRecords, names: Mapping[str, str]) -> EvidenceRecords:
    return EvidenceRecords(rename_nodes(entry, names) for entry in records) if names else records
