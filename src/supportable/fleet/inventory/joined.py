"""Joins several inventories by host name, such as a sheet with the owners, a scan with the programs, and a list of contracts.

`JUMP1` and `jump1.corp.example` are one system: their facts fill each other's gaps, and their programs and terms add up. Where two files
state a fact differently, there is a *reading* that trusts each, and the most urgent one is kept. All rows are held in memory.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import batched, chain, product
from typing import Any, NamedTuple
from urllib.parse import quote

from supportable.evidence.readers.written.deployment_inference import infer_software
from supportable.evidence.waiver import Waiver
from supportable.facts.deployment import Deployment, Item, derive
from supportable.facts.fact import ABSENT, Source
from supportable.facts.field_names import (
    APPLICATION_EXTENDED_SUPPORT,
    CLUSTER_SOFTWARE,
    EXTENDED_RELEASES,
    NODES,
    OS_RELEASE,
    WORKLOAD_PRODUCT,
    WORKLOAD_RELEASE,
)
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.identity import CLUSTER_NAME, DOMAIN, ClusterIdentity, compare_identities
from supportable.facts.item_names import host_key
from supportable.facts.programs import Program
from supportable.facts.restating import list_details
from supportable.facts.terms import Term, TermKind
from supportable.fleet.answered import StatedTerm
from supportable.fleet.inventory.doubts import schema_with_doubts, with_doubts
from supportable.fleet.inventory.formats.workspace import BATCH_ROWS
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.mapping.model import NODE_NAME, InventoryMapping, TermColumn, TermPart
from supportable.fleet.inventory.normalise import MappedFleet, count_without_release
from supportable.fleet.inventory.report import InventoryReport, InventoryTally, Joining, add_reports
from supportable.fleet.inventory.rows.normal_form import NormalFleet
from supportable.fleet.rows import normal_form
from supportable.fleet.rows.normal_form import CONFLICT, DOUBTS, KEY, LABEL_SUFFIX
from supportable.fleet.rows.programs import is_about_machine
from supportable.fleet.rows.terms import TERMS, read_row_terms, read_row_waivers, write_row_terms
from supportable.fleet.rows.unchecked import UNCHECKED, UncheckedProgram, read_unchecked, write_unchecked
from supportable.names import keys, name_of
from supportable.products.main_application import read_program, without_main

type Cells = dict[str, Any]


class _Part(NamedTuple):
    """What one file says of a system: a normalised row without its empty cells. `names` are its key and its hosts, without domains."""

    file: str
    row: Cells
    identity: ClusterIdentity
    names: set[str]
    owner: str
    cluster_signs: set[str]
    """The fields from which its mapping infers the usual cluster software."""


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
        readings = [_list_readings(system) for system in systems]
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


def _read_parts(fleets: Mapping[str, MappedFleet | NormalFleet]) -> tuple[Any, list[_Part]]:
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
            parts.append(_Part(file, row, identity, {host_key(row[KEY]), *identity.nodes}, owner, signs))
    schemas.append(pyarrow.schema(dict.fromkeys((TERMS, UNCHECKED, DOUBTS), pyarrow.string())))
    return pyarrow.unify_schemas(schemas, promote_options="permissive"), parts


def _find_systems(parts: Sequence[_Part], of_terms: set[str]) -> tuple[list[list[_Part]], list[str], list[StatedTerm]]:
    """Return the parts of each system, the rows that are ambiguous, and the terms without a system. Files `of_terms` add no system."""
    systems: list[list[_Part]] = []
    ambiguous, unapplied = [], []
    numbers_by_name, namesakes = defaultdict[str, set[int]](set), defaultdict[tuple[str, str], list[_Part]](list)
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


def _fits(part: _Part, system: Sequence[_Part]) -> bool:
    if len({other.owner for other in (part, *system)} - {""}) > 1:
        return False
    with_same_host = [other for other in system if other.identity.nodes.keys() & part.identity.nodes.keys()]
    if with_same_host:
        likenesses = [compare_identities(part.identity, other.identity) for other in with_same_host]
        return all(likeness and likeness.certain for likeness in likenesses)
    # A list of contracts or owners may name a cluster, and none of its machines.
    return part.row[KEY].casefold() == system[0].row[KEY].casefold() and part.names == {host_key(part.row[KEY])}


def _find_gaps(systems: Sequence[Sequence[_Part]], of_terms: set[str]) -> dict[str, list[str]]:
    """Return, for each file, the hosts that no other has."""
    only_in = defaultdict(list)
    for system in systems:
        hosts = [(part.file, host) for part in system if part.file not in of_terms for host in part.identity.nodes or part.names]
        counts = Counter(host for _, host in hosts)
        for file, host in hosts:
            if counts[host] == 1:
                only_in[file].append(host)
    return {file: sorted(hosts) for file, hosts in sorted(only_in.items())}


def _list_readings(parts: Sequence[_Part]) -> list[Cells]:
    """Return the row of a system, or one for each of its files if they conflict."""
    first = _merge_parts(parts, parts[0].file) if len(parts) > 1 else parts[0].row
    other_files = sorted({part.file for part in parts} - {parts[0].file}) if normal_form.list_conflicts(first) else []
    return [first, *(_merge_parts(parts, file) for file in other_files)]


def _merge_parts(parts: Sequence[_Part], trusted_file: str) -> Cells:
    """Return one row for the parts of a system, of which the first has the most nodes and gives the key."""
    names = [node.name for node in normal_form.deployment_of_row(parts[0].row).nodes]
    nodes: dict[str, Cells] = {name: {} for name in names}
    own: Cells = {}
    marks, programs, terms, unchecked = set[str](), set[Program](), [], set[UncheckedProgram]()
    waivers: list[Waiver] = []
    for part in sorted(parts, key=lambda part: part.file != trusted_file):
        doubts = part.row.get(DOUBTS, "")
        deployment = _read_facts(part.row)
        pairs = [(name, node) for node in deployment.nodes for name in _find_nodes(node, deployment, names)]
        # An empty name stands for all nodes.
        scope = [name for name, _ in pairs] if 0 < len(pairs) < len(names) else [""]
        application = deployment.values.get(WORKLOAD_PRODUCT)
        own_terms = list(read_row_terms(part.row.get(TERMS)))
        if any(scope) or application != own.get(WORKLOAD_PRODUCT, application):
            own_terms += _list_purchases(deployment, part.file)
            deployment = without_main(deployment)  # A row has one main application, and that is on all nodes.
        marks.update(_fill(own, deployment, doubts), (mark for mark in doubts.split() if not normal_form.list_programs(mark)))
        for name, node in pairs:
            marks.update(_fill(nodes.setdefault(name, {}), next(new for new in deployment.nodes if new.name == node.name), doubts))
        for program, name in product((*deployment.programs, *normal_form.list_programs(doubts)), scope):
            programs.add(program._replace(node=program.node or name, source=normal_form.INVENTORY))
        terms += [term._replace(node=term.node or name) for term, name in product(own_terms, scope)]
        if not any(scope):  # The waiver of one machine does not cover its cluster.
            waivers += read_row_waivers(part.row.get(TERMS))
        unchecked.update(read_unchecked(part.row.get(UNCHECKED)))
    for program in sorted(programs):
        place = "" if all(program._replace(node=name) in programs for name in nodes) else program.node
        facts = read_program(program)
        is_main_release = WORKLOAD_RELEASE in own and facts.get(WORKLOAD_RELEASE) == own[WORKLOAD_RELEASE]
        if is_main_release and not place and all(_agree(field, own.get(field, value), value) for field, value in facts.items()):
            _take_finer(own, facts)  # A scanner repeats the main application, often with its build.
        else:
            marks.add(normal_form.program_mark(program.name, program.presence, version=program.version, node=place, column=program.column))
    row = {name: cell for part in reversed(parts) for name, cell in part.row.items() if name.endswith(LABEL_SUFFIX)}
    row |= {name: cell for part in reversed(parts) for name, cell in part.row.items() if name.partition("|")[0] in LISTINGS}
    row |= {KEY: parts[0].row[KEY], NODES: [{"name": name, **_write_cells(values)} for name, values in nodes.items()] or None}
    row |= {DOUBTS: " ".join(sorted(marks)) or None, TERMS: write_row_terms(terms, waivers) if terms or waivers else None}
    row |= _write_cells(own) | {UNCHECKED: write_unchecked(unchecked) if unchecked else None}
    # One file may have the cluster, and another the operating system from which its software follows.
    if CLUSTER_SOFTWARE not in own and any(part.cluster_signs & own.keys() for part in parts):
        software = infer_software(derive(normal_form.deployment_with_doubts(row)))
        if isinstance(software, str):
            row |= {CLUSTER_SOFTWARE: software, DOUBTS: " ".join(sorted({*marks, normal_form.INFERRED_MARK}))}
    return row


def _list_purchases(deployment: Deployment, file: str) -> Iterator[Term]:
    """Yield the extended support of the main application as terms, which still count once it is a program."""
    for node, facts in zip(deployment.nodes, deployment.member_views(), strict=True):
        offer = facts.get(APPLICATION_EXTENDED_SUPPORT)
        if isinstance(offer, str) and WORKLOAD_RELEASE in facts:
            words, release = name_of(APPLICATION_EXTENDED_SUPPORT, offer), name_of(WORKLOAD_RELEASE, facts[WORKLOAD_RELEASE])
            yield Term(TermKind.PAID, words, Source(file), subject=release, node=node.name if len(deployment.nodes) > 1 else "")


def _read_facts(row: Cells) -> Deployment:
    """Return a row's deployment without its programs, but for an operating system among them: `CentOS 7` under `Role`."""
    marks = [mark for mark in row.get(DOUBTS, "").split() if all(map(is_about_machine, normal_form.list_programs(mark)))]
    marks += [OS_RELEASE] if normal_form.list_unread_systems(row.get(DOUBTS, "")) else []
    return normal_form.deployment_with_doubts({**row, DOUBTS: " ".join(mark for mark in marks if mark != WORKLOAD_PRODUCT)})


def _find_nodes(node: Item, part: Deployment, names: list[str]) -> list[str]:
    """Return the names of a system's nodes that a node of one part stands for. A part that was joined by its key is about them all."""
    namesakes = [node.name] if node.name in names else [name for name in names if host_key(name) == host_key(node.name)]
    return namesakes or (names if names and len(part.nodes) == 1 else [node.name])


def _fill(own: Cells, other: Deployment | Item, doubts: str) -> list[str]:
    """Add the facts that are missing, and return a mark for each that conflicts."""
    # What was not recognised may be the worse, so it counts as a value: the tuple of such texts.
    values: Cells = {field: other.values.get(field, tuple(normal_form.list_unread_systems(doubts))) for field in other.facts}
    # Names have been compared already, and may be written in several ways.
    differing = {field for field in (own.keys() & values.keys()) - {CLUSTER_NAME, DOMAIN} if not _agree(field, own[field], values[field])}
    # The service pack of one release says nothing about another.
    details = {detail for field in differing for detail in list_details(field)}
    marks = []
    for field in differing - details:
        both = (own[field], values[field])
        is_named = FIELDS[field].kind not in ("text", "boolean") and all(isinstance(value, str | int) for value in both)
        choices = f": {' or '.join(sorted(name_of(field, value) for value in both))}" if is_named else ""
        marks.append(CONFLICT + quote(keys.label(field) + choices, safe=""))
    _take_finer(own, {field: values[field] for field in values.keys() - details - differing})
    return marks


def _take_finer(own: Cells, values: Mapping[str, Any]) -> None:
    own |= {field: value for field, value in values.items() if field not in own or len(str(value)) > len(str(own[field]))}


def _agree(field: str, *values: Any) -> bool:
    """Whether two values are the same, or one version only adds digits to the other, as `15.4` does to `15`."""
    short, long = sorted(map(str, values), key=len)
    return len(set(map(FIELDS[field].comparison_key, values))) == 1 or (FIELDS[field].kind == "version" and long.startswith(f"{short}."))


def _write_cells(values: Cells) -> Cells:
    absent = {normal_form.absent_column(field): True for field, value in values.items() if value is ABSENT}
    return absent | {field: value for field, value in values.items() if isinstance(value, str | int)}
