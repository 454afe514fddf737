"""Joins what each node sees of a whole: the disks that it owns, its copies of databases, its distance to the other nodes.

A reader yields a `FieldPart` for each disk, say, with the value `None` if its node does not see that disk. One bad part may decide the
field: a single mounted volume makes `cluster.mounted_volumes` true. A good value follows only if each part was seen by some node.

Most good values are a `ConditionalObservation` of the rank `INSTALLED`, which gives way to any other source. `_JOINS` at the end has the
function for each field. It gets all `parts`, and those that were `seen`.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence

from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation, FieldPart, ReaderOutput
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import THIS_MACHINE, Observation

_SQL_SERVER = ("sql-server",)


def join_node_views(records: EvidenceRecords) -> EvidenceRecords:
    """Replace the parts among the records with the facts that they show together."""
    by_field: defaultdict[str, list[FieldPart]] = defaultdict(list)
    for part in records.of(FieldPart):
        by_field[part.field].append(part)
    conclusions: list[ReaderOutput] = []
    for field, parts in by_field.items():
        seen = [part for part in parts if part.value is not None]
        conclusions += _JOINS[field](parts, seen)
    return records.without(records.of(FieldPart)).plus(conclusions)


def _are_all_seen(parts: Sequence[FieldPart], seen: Sequence[FieldPart]) -> bool:
    return {(part.group, part.name) for part in parts} <= {(part.group, part.name) for part in seen}


def _join_round_trips(parts: Sequence[FieldPart], seen: Sequence[FieldPart]) -> Iterator[ReaderOutput]:
    """Yield the longest round trip. It was measured at one moment, so it gives way to what the user states."""
    if _are_all_seen(parts, seen):
        longest = max(seen, key=lambda part: int(part.value or 0))
        yield ConditionalObservation(longest.field, longest.value or 0, longest.source, rank=INSTALLED)


def _join_mounted_volumes(parts: Sequence[FieldPart], seen: Sequence[FieldPart]) -> Iterator[ReaderOutput]:
    mounted = next((part for part in seen if part.value), None)
    if mounted:
        yield ConditionalObservation(mounted.field, True, mounted.source, applications=_SQL_SERVER)
    elif _are_all_seen(parts, seen):
        yield ConditionalObservation(seen[0].field, False, seen[0].source, rank=INSTALLED, applications=_SQL_SERVER)


def _join_disk_types(parts: Sequence[FieldPart], seen: Sequence[FieldPart]) -> Iterator[ReaderOutput]:
    """Yield whether the parts of each `group` have one type of disk."""
    last_values = {part.group: part.value for part in seen}
    differing = next((part for part in seen if part.value != last_values[part.group]), None)
    if differing:
        yield Observation(differing.field, False, differing.source)
    elif _are_all_seen(parts, seen):
        yield ConditionalObservation(seen[0].field, True, seen[0].source, rank=INSTALLED)


def _join_for_passive_nodes(parts: Sequence[FieldPart], seen: Sequence[FieldPart]) -> Iterator[ReaderOutput]:
    """Yield that a node's database files are not compressed or encrypted, if other nodes have seen all those that it cannot see."""
    unseen: defaultdict[str, list[FieldPart]] = defaultdict(list)
    for part in parts:
        if part.value is None:
            unseen[part.source.file].append(part)
    for node_parts in unseen.values():
        if _are_all_seen(node_parts, seen):
            yield Observation(node_parts[0].field, False, node_parts[0].source, THIS_MACHINE)


_JOINS: dict[str, Callable[[Sequence[FieldPart], Sequence[FieldPart]], Iterator[ReaderOutput]]] = {
    "cluster.mounted_volumes": _join_mounted_volumes,
    "cluster.round_trip_ms": _join_round_trips,
    "nodes.data_compressed": _join_for_passive_nodes,
    "nodes.data_encrypted_by_efs": _join_for_passive_nodes,
    "workload.copies_on_one_disk_type": _join_disk_types,
}
