"""Joins several inventories by host name, such as a sheet with the owners, a scan with the programs, and a list of contracts.

`JUMP1` and `jump1.corp.example` are one system, whose rows `joined_rows.py` merges. If the files conflict, the most urgent reading is
kept. All rows are held in memory.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from itertools import batched, chain
from typing import Any

from supportable.facts.field_names import (
    EXTENDED_RELEASES,
)
from supportable.facts.identity import compare_identities
from supportable.facts.item_names import host_key
from supportable.fleet.answered import StatedTerm
from supportable.fleet.inventory.doubts import schema_with_doubts, with_doubts
from supportable.fleet.inventory.formats.workspace import BATCH_ROWS
from supportable.fleet.inventory.joined_rows import Part, list_readings
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.mapping.model import NODE_NAME, InventoryMapping, TermColumn, TermPart
from supportable.fleet.inventory.normalise import MappedFleet, count_without_release
from supportable.fleet.inventory.report import InventoryReport, InventoryTally, Joining, add_reports
from supportable.fleet.inventory.rows.normal_form import NormalFleet
from supportable.fleet.rows import normal_form
from supportable.fleet.rows.normal_form import DOUBTS, KEY, LABEL_SUFFIX
from supportable.fleet.rows.terms import TERMS, read_row_terms
from supportable.fleet.rows.unchecked import UNCHECKED


def adapt_to_joining(mapping: InventoryMapping) -> InventoryMapping:
    """Return the mapping for one of several files. In a file with only names and terms, `Product` is what a line's terms are for."""
    products = [column for column in mapping.columns if column.name.casefold() == "product"]
    others = [column for column in mapping.all_columns if column not in products]
    if not mapping.term_names or any(column.main_field not in (NODE_NAME, *EXTENDED_RELEASES) for column in others):
        return mapping
    columns = tuple(column._replace(holds_terms=column.main_field != NODE_NAME) for column in others)
    subjects = [TermColumn(column.name, TermPart.PRODUCT, None, column.place) for column in products]
    return mapping._replace(columns=columns, terms=(*mapping.terms, *subjects), has_only_terms=True)


class JoinedFleet(NormalFleet):
    """Open inventories, by name, as one fleet. `rate_rows` gives the urgency of each row of a batch, the lowest for the most urgent."""

    def __init__(self, fleets: Mapping[str, MappedFleet | NormalFleet], rate_rows: Callable[[Any], Sequence[Any]]) -> None:
        of_terms = {file for file, fleet in fleets.items() if isinstance(fleet, MappedFleet) and fleet.mapping.has_only_terms}
        self.schema, parts = _read_parts({file: fleets[file] for file in sorted(fleets, key=of_terms.__contains__)})
        systems, ambiguous, unapplied = _find_systems(parts, of_terms)
        readings = list(map(partial(list_readings, earlier={}), systems))
        rivals = [row for rows in readings if len(rows) > 1 for row in rows]
        ratings = iter(rate_rows(pyarrow.RecordBatch.from_pylist(rivals, self.schema)) if rivals else ())
        rows = [min(rows, key=lambda _: next(ratings)) if len(rows) > 1 else rows[0] for rows in readings]
        self._batches = [pyarrow.RecordBatch.from_pylist(list(some), self.schema) for some in batched(rows, BATCH_ROWS, strict=False)]
        self.files = [file for fleet in fleets.values() for file in fleet.files]
        self.retired_keys = {key for fleet in fleets.values() for key in fleet.retired_keys}
        self.tally = InventoryTally()
        self.tally.marks_by_key = {row[KEY]: frozenset(row[DOUBTS].split()) for row in rows if row.get(DOUBTS)}
        conflicts = {row[KEY]: texts for row in rows if (texts := normal_form.list_conflicts(row))}
        only_in = _find_gaps(systems, of_terms) if len(fleets) - len(of_terms) > 1 else {}
        joining = Joining(sum(len(system) > 1 for system in systems), only_in, ambiguous, conflicts)
        report = add_reports({file: fleet.report() for file, fleet in fleets.items()}, joining)
        without_release = sum(count_without_release(batch, self.tally) for batch in self._batches)
        self._report = report._replace(deployments=len(rows), without_release=without_release, unapplied_terms=tuple(unapplied))
        self.tally.left_out = list(report.left_out)

    def __iter__(self) -> Iterator[Any]:
        return iter(self._batches)

    def report(self) -> InventoryReport:
        unmatched = tuple(self.tally.waivers.list_unmatched()) if self.tally.waivers else ()
        return self._report._replace(unapplied_terms=(*self._report.unapplied_terms, *unmatched))


def _read_parts(fleets: Mapping[str, MappedFleet | NormalFleet]) -> tuple[Any, list[Part]]:
    """Return the columns of all files, and their rows. The first label of each file is its owner, whatever its header."""
    schemas, parts, owner_column = [], [], ""
    for file, fleet in fleets.items():
        schema = schema_with_doubts(fleet)
        own_column = next((name for name in schema.names if name.endswith(LABEL_SUFFIX)), "")
        owner_column = owner_column or own_column
        schemas.append(pyarrow.schema({owner_column if field.name == own_column else field.name: field.type for field in schema}))
        signs = set(fleet.mapping.infer_cluster_software if isinstance(fleet, MappedFleet) else ())
        for cells in chain.from_iterable(batch.to_pylist() for batch in with_doubts(fleet)):
            row = {owner_column if name == own_column else name: cell for name, cell in cells.items() if cell is not None}
            identity = normal_form.identity_of_row(row)
            owner = str(row.get(owner_column, "")).casefold()
            parts.append(Part(file, row, identity, {host_key(row[KEY]), *identity.nodes}, owner, signs))
    schemas.append(pyarrow.schema(dict.fromkeys((TERMS, UNCHECKED, DOUBTS), pyarrow.string())))
    return pyarrow.unify_schemas(schemas, promote_options="permissive"), parts


def _find_systems(parts: Sequence[Part], of_terms: set[str]) -> tuple[list[list[Part]], list[str], list[StatedTerm]]:
    """Return the parts of each system, the rows that are ambiguous, and the terms without a system. Files `of_terms` add no system."""
    systems: list[list[Part]] = []
    ambiguous, unapplied = [], []
    numbers_by_name, namesakes = defaultdict[str, set[int]](set), defaultdict[tuple[str, str], list[Part]](list)
    for part in parts:
        for name in part.identity.nodes:
            namesakes[part.file, name].append(part)
    # A cluster comes before the single machines that other files may list for it.
    for part in sorted(parts, key=lambda part: (part.file in of_terms, -len(part.identity.nodes))):
        numbers = {number for name in part.names for number in numbers_by_name[name]}
        near = [number for number in numbers if any(other.file != part.file for other in systems[number])]
        fitting = [number for number in near if _fits(part, systems[number])]
        twins = [other for name in part.identity.nodes for other in namesakes[part.file, name] if other is not part]
        if len(fitting) != 1 or any(_fits(twin, systems[fitting[0]]) for twin in twins):
            key = part.row[KEY]
            reason = "several systems have that name" if fitting else "its domain, cluster or owner differs"
            if part.file in of_terms:
                reason = reason if near else f"no system is called `{key}`"
                unapplied += [StatedTerm(key, term, reason) for term in read_row_terms(part.row.get(TERMS))]
                continue
            if near:
                part.row[KEY] = f"{key} ({part.file})"  # Keys must differ.
                ambiguous.append(f"{part.row[KEY]}: {reason}")
            fitting = [len(systems)]
            systems.append([])
        systems[fitting[0]].append(part)
        for name in part.names:
            numbers_by_name[name].add(fitting[0])
    return systems, ambiguous, unapplied


def _fits(part: Part, system: Sequence[Part]) -> bool:
    if len({other.owner for other in (part, *system)} - {""}) > 1:
        return False
    with_same_host = [other for other in system if other.identity.nodes.keys() & part.identity.nodes.keys()]
    if with_same_host:
        likenesses = [compare_identities(part.identity, other.identity) for other in with_same_host]
        return all(likeness and likeness.certain for likeness in likenesses)
    # A list of contracts or owners may name a cluster, and none of its machines.
    return part.row[KEY].casefold() == system[0].row[KEY].casefold() and part.names == {host_key(part.row[KEY])}


def _find_gaps(systems: Sequence[Sequence[Part]], of_terms: set[str]) -> dict[str, list[str]]:
    """Return, for each file, the hosts that no other has."""
    only_in = defaultdict(list)
    for system in systems:
        hosts = [(part.file, host) for part in system if part.file not in of_terms for host in part.identity.nodes or part.names]
        counts = Counter(host for _, host in hosts)
        for file, host in hosts:
            if counts[host] == 1:
                only_in[file].append(host)
    return {file: sorted(hosts) for file, hosts in sorted(only_in.items())}
