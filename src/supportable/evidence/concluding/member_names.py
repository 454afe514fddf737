"""Joins a member to its host where a cluster calls it by another name, such as the Patroni member `postgresql0` on the host `db1`.

A reader reports such a name as a `Hint` for the field `nodes`. The member is renamed to `db1` in all findings, so that the cluster's list
and the host's own files describe one node and not two.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping

from supportable.evidence.findings import Findings
from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.reader import INSTALLED, Found, Hint
from supportable.facts.fact import THIS_MACHINE, Collected, Listed, Observation
from supportable.facts.field_names import NODES


def with_member_names(found: Findings) -> Findings:
    """Resolve the hints that give a machine's name as a member: the member gets the machine's host name, if that is known."""
    if found.member_lists():
        # Names that are only suggested give way to a complete list.
        found = found.without(hint for hint in found.about(NODES, Hint) if hint.rank == INSTALLED)
    if not found.about(NODES, Hint):
        return found
    hosts = _find_hosts_of_members(found)
    return Findings(_rename(entry, hosts) for entry in found)


def _find_hosts_of_members(found: Findings) -> dict[str, str]:
    """Return the host name of each member that is to be renamed."""
    hosts = {}
    for hint in found.about(NODES, Hint):
        hosts[str(hint.value)] = hint.item or found.machines_by_file.get(hint.source.file, THIS_MACHINE)
    known_machines = {name for name, _ in found.about_named_nodes()} | {report.machine for report in found.of(Collected)}
    listed = set(map(node_key, found.members()))
    # Several members on one machine keep their names.
    member_counts = Counter(filter(None, hosts.values()))
    with_one_member = {host for host, count in member_counts.items() if count == 1}
    unlisted = {host for host in known_machines & with_one_member if node_key(host) not in listed}
    return {member: host for member, host in hosts.items() if host in unlisted}


def _rename(entry: Found, hosts: Mapping[str, str]) -> Found:
    """Return a finding with the hosts' names. A hint at a member's name becomes the observation that there is such a node."""
    match entry:
        case Listed(listing="nodes"):
            return entry._replace(names=tuple(hosts.get(name, name) for name in entry.names))
        case Hint(field="nodes") | Observation(field="nodes"):
            name = hosts.get(str(entry.value), str(entry.value))
            return Observation(NODES, name, entry.source, name)
        case Observation(item=str(member)) if member in hosts:
            return entry._replace(item=hosts[member])
    return entry
