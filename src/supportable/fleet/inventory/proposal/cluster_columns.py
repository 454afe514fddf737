"""Find the columns of an inventory that have a header like `Cluster`, but do not name failover clusters.

In a list of virtual machines (*guests*), `Cluster` is usually the cluster of hypervisor hosts. The guests in it are unrelated, and must
not be checked as the nodes of one cluster. Such a column shows by its groups: they are large, or mix operating systems. A column that
forms the same groups, such as that cluster's id, is rejected with it.

`roles` lists the columns by what they seem to hold, such as `{"machine": ["Host"], "cluster": ["Cluster"]}`.
"""

import re
from collections.abc import Sequence

from supportable.facts.fields import family_of
from supportable.fleet.inventory.columns.header_roles import ColumnsByRole, header_spellings, is_known_header, lists_guests
from supportable.fleet.inventory.columns.key_columns import SampleRow, names_cluster
from supportable.fleet.inventory.mapping.known_exports import export_pattern

USUAL_NODES, MOST_NODES = 16, 64

ReleaseByMachine = dict[str | None, object]
"""The machines that share a value, each with its release."""


def rejected_cluster_columns(
    roles: ColumnsByRole, rows: Sequence[SampleRow], os_releases: Sequence[object], headers: Sequence[str]
) -> dict[str, str]:
    """Return the columns that do not identify failover clusters, with reasons. `os_releases` holds each row's release or `None`."""
    machines = [name for name in roles.get("machine", ()) if name not in roles.get("cluster", ())]
    if not machines or not roles.get("cluster"):
        return {}
    owners = () if _has_guest_columns(headers) else roles.get("customer", ())[:1]
    # The hosts' cluster in a hypervisor's export has no role, but another column may repeat it.
    sampled_columns = rows[0] if rows else {}
    host_clusters = [name for name in possible_host_clusters(headers) if name in sampled_columns]
    candidates = roles["cluster"]
    groups_by_column = {column: _group_machines(column, machines[0], owners, rows, os_releases) for column in (*candidates, *host_clusters)}
    unrelated_groupings = [
        _list_members(groups)
        for column, groups in groups_by_column.items()
        if _are_mostly_unrelated(groups, of_guests=column in host_clusters)
    ]
    reasons = {}
    for column in candidates:
        sizes = [len(group) for group in groups_by_column[column]]
        are_mostly_small = 2 * sum(size <= USUAL_NODES for size in sizes) > len(sizes)
        has_usual_sizes = are_mostly_small and max(sizes) >= 2
        if _list_members(groups_by_column[column]) in unrelated_groupings:
            reasons[column] = "it groups unrelated machines, like a cluster of hypervisor hosts"
        elif not is_known_header(column, "cluster") and not has_usual_sizes:
            # The header is not a known one for clusters, so the groups have to show it.
            reasons[column] = f"it does not form groups of 2 to {USUAL_NODES} machines"
        elif max(sizes, default=0) == 1 and re.fullmatch(export_pattern("parts", "machine or cluster"), header_spellings(column)[-1]):
            reasons[column] = "each value belongs to one machine"
    return reasons


def possible_host_clusters(headers: Sequence[str]) -> list[str]:
    """Return the columns that may name the cluster of hosts, if the rows are virtual machines."""
    return list(filter(_says_only_cluster, headers)) if _has_guest_columns(headers) or lists_guests(headers) else []


def may_name_host_clusters(column: str, machine: str | None, headers: Sequence[str], rows: Sequence[SampleRow]) -> bool:
    """Whether anything suggests that a column names clusters of hypervisor hosts, however alike the machines in them are."""
    if not _says_only_cluster(column):
        return False
    other_headers = [name for name in headers if name != machine]
    has_hosts = machine is not None and any(header_spellings(name)[0] == "host" for name in other_headers)
    has_guests = header_spellings(machine or "")[-1] in ("vm", "vmname", "virtualmachine", "guest")
    names = {row.get(column) or "" for row in rows}
    is_named_after_hosts = re.search(export_pattern("parts", "cluster of hosts"), " ".join(names).lower()) is not None
    if has_hosts or has_guests or is_named_after_hosts:
        return True
    return column in possible_host_clusters(headers)


def _has_guest_columns(headers: Sequence[str]) -> bool:
    return any(re.fullmatch(export_pattern("parts", "guests"), header_spellings(name)[0]) for name in headers)


def _says_only_cluster(header: str) -> bool:
    """Whether a header says "cluster" without saying of what."""
    forms = header_spellings(header)
    return forms[-1] in ("cluster", "clusters") or forms[0] == "clusterid"


def _group_machines(
    column: str, machine: str, owners: Sequence[str], rows: Sequence[SampleRow], os_releases: Sequence[object]
) -> list[ReleaseByMachine]:
    """Group the machines by their cell in `column`. Equal cells of different owners form different groups."""
    groups: dict[tuple[str | None, ...], ReleaseByMachine] = {}
    for row, system in zip(rows, os_releases, strict=True):
        if names_cluster(row[column]):
            groups.setdefault((row[column], *(row[name] for name in owners)), {})[row[machine]] = system
    return list(groups.values())


def _list_members(groups: Sequence[ReleaseByMachine]) -> set[frozenset[str | None]]:
    return {frozenset(group) for group in groups}


def _are_mostly_unrelated(groups: Sequence[ReleaseByMachine], *, of_guests: bool) -> bool:
    """Whether at least half of the machines are in groups that cannot be failover clusters."""
    unrelated = sum(len(group) for group in groups if _is_unrelated(group, of_guests=of_guests))
    return 2 * unrelated >= sum(map(len, groups)) > 0


def _is_unrelated(group: ReleaseByMachine, *, of_guests: bool) -> bool:
    """Whether machines are too many or too different for a failover cluster. In a list of guests, any difference is enough."""
    releases = set(group.values()) - {None}
    if len(group) > MOST_NODES:
        return True
    if len(releases) > 1 and (of_guests or len(group) > USUAL_NODES):
        return True
    return len(group) > 2 and (len(releases) > 2 or len(set(map(family_of, releases))) > 1)
