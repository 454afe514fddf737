"""Gives each member of a cluster the version of the application that it showed, where the members differ.

Readers report a version as the whole cluster's (`workload.release`), and so it stays while all agree. If db1 shows PostgreSQL 15 and db2
shows 16, `move_versions_to_nodes` replaces both with `nodes.workload_release` on each node. A field is instead *disputed*, stays with the
cluster and becomes unknown, if:

- one machine has two values;
- a value is from a machine that is no member, and that `unlisted_machines.py` has not set aside;
- all members have reported, and none has the value that is stated for the cluster.

`choose_server_versions` runs earlier, and decides which of the client programs, servers and installed packages count at all.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence, Set
from typing import NamedTuple

from supportable.evidence.concluding.machines import MachineLookup
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.evidence.records import EvidenceRecords
from supportable.facts.assembly import merge_observations
from supportable.facts.build_levels import list_contradicting_packs
from supportable.facts.builds import DIRECTORY_BUILD
from supportable.facts.conditions import Order, holds
from supportable.facts.fact import Observation, Source, SourceKind, Unknown
from supportable.facts.field_names import CLUSTER_FIELD_OF, EDITION, NODE_VERSION_FIELDS, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.instances import EXPRESS
from supportable.facts.node_releases import list_finer_fields
from supportable.facts.truth import TRUE

_Release = Observation | ConditionalObservation


def choose_server_versions(records: EvidenceRecords, written_files: Collection[str]) -> EvidenceRecords:
    """Let a client program give way to a server, and let a node's packages count where they differ from what the others run.

    Otherwise a package gives way to a release from any source (`fitting_hints.py`), because old ones are often left behind.
    """
    releases = records.showing(WORKLOAD_RELEASE)
    server_releases = [entry for entry in releases if entry.source.kind is not SourceKind.CLIENT_PROGRAM]
    if len({entry.value for entry in releases}) < 2 or not server_releases:
        return records
    by_machine = _group_by_machine(server_releases, MachineLookup(records, written_files))
    package_sources = {package.source for package in _list_packages_that_count(by_machine)}

    version_hints = [hint for hint in records.of(ConditionalObservation) if hint.field in NODE_VERSION_FIELDS]
    packages = [hint for hint in version_hints if hint.source in package_sources]
    clients = [entry for entry in records.about(WORKLOAD_RELEASE, Observation) if entry.source.kind is SourceKind.CLIENT_PROGRAM]
    return records.without(clients).replace((hint, [hint._replace(overrules=True)]) for hint in packages)


class _MachineReleases(NamedTuple):
    programs: list[_Release]
    packages: list[_Release]

    @property
    def releases(self) -> set[object]:
        """What it runs, as far as that is known."""
        return {entry.value for entry in self.programs or self.packages}


def _group_by_machine(releases: Sequence[_Release], machines: MachineLookup) -> list[_MachineReleases]:
    by_machine: dict[str, _MachineReleases] = {}
    for release in releases:
        if machine := machines.key_of(release):
            machine_releases = by_machine.setdefault(machine, _MachineReleases([], []))
            is_package = isinstance(release, ConditionalObservation) and release.rank == INSTALLED
            if is_package:
                machine_releases.packages.append(release)
            else:
                machine_releases.programs.append(release)
    return list(by_machine.values())


def _list_packages_that_count(machines: Sequence[_MachineReleases]) -> Iterator[_Release]:
    """If the machines share no release, yield the packages of those that show no program, and some that are newer than the program."""
    if not machines or set.intersection(*(machine.releases for machine in machines)):
        return
    for machine in machines:
        newer = [package for package in machine.packages if _is_newer_than_all(package, machine.programs)]
        # Where two releases are installed, the program on the path need not be the one that runs.
        may_run_another = all(program.source.kind is SourceKind.PROGRAM_ON_PATH for program in machine.programs)
        if may_run_another or newer == machine.packages:
            yield from newer


def _is_newer_than_all(release: _Release, others: Sequence[_Release]) -> bool:
    return all(holds(Order(WORKLOAD_RELEASE, "above", str(other.value)), release.value) is TRUE for other in others)


def move_versions_to_nodes(records: EvidenceRecords, written_files: Collection[str]) -> EvidenceRecords:
    """Return the records with each differing version on its node. `written_files` are the deployment files, which are of no machine."""
    records = records.plus(list_contradicting_packs(records.of(Observation)))
    reported = [entry for entry in records.of(Observation) if entry.field in NODE_VERSION_FIELDS]
    differing = next((field for field in NODE_VERSION_FIELDS if _differ(reported, field)), None)
    if differing is None or _differ(records.of(Observation), WORKLOAD_PRODUCT):
        return records

    # Whose version each one is.
    machines = MachineLookup(records, written_files)
    members = machines.list_members(reported)
    doubtful_sources = _find_unsure(records, reported, machines)
    by_member, of_cluster, of_nobody = _sort_versions(reported, machines, members.keys(), doubtful_sources)
    if not by_member:
        return records

    # A value for the whole cluster stands for the members that have not reported. Once all have, one of them must have it.
    disputed = {entry.field for entry in of_nobody} | _find_conflicts(of_cluster)
    unreported = [member for member in members if member not in by_member]
    if not unreported:
        for entry in of_cluster:
            if all(_differ([entry, *member_versions], entry.field) for member_versions in by_member.values()):
                disputed.add(entry.field)
    elif not disputed:
        by_member |= dict.fromkeys(unreported, of_cluster)
    disputed = disputed.union(*map(_find_conflicts, by_member.values()))

    # A disputed field stays with the cluster, where it becomes unknown.
    moved = _choose_moved_fields(differing, disputed)
    dropped = [entry for entry in records.of(Observation) if entry.field in moved]
    already_on_nodes = [entry for entry in records.of(Observation) if entry.field in CLUSTER_FIELD_OF]
    dropped += [entry for entry in already_on_nodes if entry.source in doubtful_sources]
    return records.without(dropped).plus(_list_node_versions(by_member, members))


class _SortedVersions(NamedTuple):
    by_member: dict[str, list[Observation]]
    of_cluster: list[Observation]
    of_nobody: list[Observation]
    """Those from a machine that is no member, from a client program, or from SQL Server Express beside a full edition."""


def _sort_versions(
    reported: Sequence[Observation], machines: MachineLookup, members: Set[str], doubtful_sources: Set[Source]
) -> _SortedVersions:
    versions = _SortedVersions({}, [], [])
    for entry in reported:
        machine = machines.key_of(entry)
        described = machines.list_described(entry.source.file)
        if entry.source in doubtful_sources or (machine and machine not in members):
            versions.of_nobody.append(entry)
        elif machine:
            versions.by_member.setdefault(machine, []).append(entry)
        elif described and described < members:
            # A deployment file with only some of the nodes speaks for those.
            for node in sorted(described):
                versions.by_member.setdefault(node, []).append(entry)
        else:
            versions.of_cluster.append(entry)
    return versions


def _choose_moved_fields(differing: str, disputed: set[str]) -> set[str]:
    """Return the field in which the members differ, and the finer ones, which mean nothing without it."""
    fields = {differing, *list_finer_fields(differing)}
    moved = (fields & NODE_VERSION_FIELDS.keys()) - disputed
    if differing in moved:
        moved |= fields & {DIRECTORY_BUILD}
    return moved


def _list_node_versions(by_member: Mapping[str, Sequence[Observation]], names: Mapping[str, str]) -> Iterator[Observation]:
    for member, member_versions in by_member.items():
        conflicts = _find_conflicts(member_versions)
        for entry in member_versions:
            if entry.field not in conflicts:
                yield entry._replace(field=NODE_VERSION_FIELDS[entry.field], item=names[member])


def _differ(observations: Sequence[Observation], field: str) -> bool:
    field_observations = [entry for entry in observations if entry.field == field]
    return len(field_observations) > 1 and isinstance(merge_observations(field_observations), Unknown)


def _find_conflicts(observations: Sequence[Observation]) -> set[str]:
    """Return the fields that have two values, and their finer fields: with two releases, an update may belong to either."""
    conflicts: set[str] = set()
    for field in NODE_VERSION_FIELDS:
        if _differ(observations, field):
            conflicts.update((field, *list_finer_fields(field)))
    return conflicts


def _find_unsure(records: EvidenceRecords, reported: Sequence[Observation], machines: MachineLookup) -> set[Source]:
    """Return the sources of versions that may not be the server's: a client's, and those of Express beside a full edition."""
    editions = records.about(EDITION, Observation)
    with_express = set()
    if _differ(editions, EDITION):
        with_express = {machines.key_of(entry) for entry in editions if entry.value == EXPRESS} - {""}
    doubtful_sources = set()
    for entry in reported:
        if entry.source.kind is SourceKind.CLIENT_PROGRAM or machines.key_of(entry) in with_express:
            doubtful_sources.add(entry.source)
    return doubtful_sources
