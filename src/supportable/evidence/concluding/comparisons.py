"""Finds what only a comparison of servers shows: members with different builds, and an older release outside the cluster.

What follows from either is up to the vendors' rule packs. Their *signs* map something that is seen in evidence to facts, so the result is
handed to them as if it were a setting, such as `builds: different` for `members`.
"""

from collections.abc import Iterable, Iterator, Sequence

from supportable.evidence.node_reports.members import node_key
from supportable.evidence.readers.reader import ReaderOutput
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import Observation, Source
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS

_BUILD, _UPDATE = "nodes.workload_build", "workload.cumulative_update"


def compare_servers(records: EvidenceRecords, outsiders: Sequence[Observation]) -> Iterator[ReaderOutput]:
    """Yield what the signs conclude. `outsiders` are the observations about servers that are no members, with the server as `item`."""
    if build := _find_differing_build(records):
        yield from _apply_signs("members", build.source, builds="different")
    if oldest := _find_oldest_outside(records, outsiders):
        update = _find_lowest_update(oldest, outsiders)
        yield from _apply_signs("older-server", oldest[0].source, release=str(oldest[0].value), update=update)


def _apply_signs(name: str, source: Source, **settings: str) -> Iterable[ReaderOutput]:
    # Imported lazily for fast startup: most evidence has nothing to compare.
    from supportable.evidence.readers.naming.signs import NamedResource, read_signs

    return read_signs("settings", [NamedResource(name, source, settings)])


def _find_differing_build(records: EvidenceRecords) -> Observation | None:
    """Return a node's build that differs from the first node's. A node whose own files disagree is not compared."""
    if len(records.values_of(_BUILD)) < 2:
        return None
    by_node: dict[str, list[Observation]] = {}
    for entry in records.assign_to_nodes(records.of(Observation)):
        if entry.field == _BUILD and entry.item:
            by_node.setdefault(node_key(entry.item), []).append(entry)
    builds = []
    for first, *others in by_node.values():
        if all(other.value == first.value for other in others):
            builds.append(first)
    return next((build for build in builds if build.value != builds[0].value), None)


def _find_oldest_outside(records: EvidenceRecords, outsiders: Sequence[Observation]) -> list[Observation]:
    """Return the release of each server outside the cluster that has the oldest one, if that is older than the members'."""
    if not outsiders:
        return []
    # The field lists older releases first.
    rank = {release: index for index, release in enumerate(FIELDS[WORKLOAD_RELEASE].values)}
    member_ranks = [rank[str(release)] for release in records.values_of(WORKLOAD_RELEASE) if release in rank]
    releases = EvidenceRecords(outsiders).about(WORKLOAD_RELEASE, Observation)
    by_server = {entry.item: entry for entry in releases if entry.value in rank}
    if not by_server or not member_ranks:
        return []
    oldest_rank = min(rank[str(entry.value)] for entry in by_server.values())
    if oldest_rank >= min(member_ranks):
        return []
    return [entry for entry in by_server.values() if rank[str(entry.value)] == oldest_rank]


def _find_lowest_update(servers: Sequence[Observation], outsiders: Sequence[Observation]) -> str:
    """Return the lowest cumulative update of these servers, or nothing unless each shows one."""
    names = {server.item for server in servers}
    update_records = [entry for entry in EvidenceRecords(outsiders).about(_UPDATE, Observation) if entry.item in names]
    updates = [int(entry.value) for entry in update_records if isinstance(entry.value, int)]
    return str(min(updates)) if len(updates) == len(servers) else ""
