"""Merges what several files say of one system into one normalised row, for `joined.py`.

The facts fill each other's gaps, and the programs and terms add up. If the sheet has RHEL 7 and the scan RHEL 9, there is a *reading* that
trusts each file. Both are marked as a conflict.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from typing import Any, NamedTuple
from urllib.parse import quote

from supportable.evidence.readers.written.deployment_inference import infer_software
from supportable.evidence.waiver import Waiver
from supportable.facts.deployment import Deployment, Item, derive
from supportable.facts.fact import ABSENT, Source
from supportable.facts.field_names import (
    APPLICATION_EXTENDED_SUPPORT,
    CLUSTER_SOFTWARE,
    NODES,
    OS_RELEASE,
    WORKLOAD_PRODUCT,
    WORKLOAD_RELEASE,
)
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.identity import CLUSTER_NAME, DOMAIN, ClusterIdentity
from supportable.facts.item_names import host_key
from supportable.facts.programs import Program
from supportable.facts.restating import list_details
from supportable.facts.terms import Term, TermKind
from supportable.fleet.rows import normal_form
from supportable.fleet.rows.normal_form import CONFLICT, DOUBTS, KEY, LABEL_SUFFIX
from supportable.fleet.rows.programs import is_about_machine
from supportable.fleet.rows.terms import TERMS, read_row_terms, read_row_waivers, write_row_terms
from supportable.fleet.rows.unchecked import UNCHECKED, UncheckedProgram, read_unchecked, write_unchecked
from supportable.names import keys, name_of
from supportable.products.main_application import read_program, without_main

type Cells = dict[str, Any]

_ALL_NODES = ""


class Part(NamedTuple):
    """What one file says of a system: a normalised row without its empty cells. `names` are its key and its hosts, without domains."""

    file: str
    row: Cells
    identity: ClusterIdentity
    names: set[str]
    owner: str
    cluster_signs: set[str]
    """The fields from which its mapping infers the usual cluster software."""


def list_readings(parts: Sequence[Part], earlier: dict[str, list[Cells]]) -> list[Cells]:
    """Return the row of a system, or one for each of its files if they conflict. The first part has the most nodes, and gives the key.

    Most single machines differ only in their names, so `earlier` keeps their readings.
    """
    if len(parts) == 1 or any(len(part.row.get(NODES, ())) != 1 for part in parts):
        return _merge_each_way(parts)
    facts = repr([(part.file, _rename(part.row, key="", node="")) for part in parts])
    if facts not in earlier:
        earlier[facts] = _merge_each_way(parts)
    return [_rename(row, key=parts[0].row[KEY], node=parts[0].row[NODES][0]["name"]) for row in earlier[facts]]


def _rename(machine: Cells, *, key: str, node: str) -> Cells:
    return {**machine, KEY: key, NODES: [{**machine[NODES][0], "name": node}]}


def _merge_each_way(parts: Sequence[Part]) -> list[Cells]:
    first = _merge_parts(parts, parts[0].file) if len(parts) > 1 else parts[0].row
    other_files = sorted({part.file for part in parts} - {parts[0].file}) if normal_form.list_conflicts(first) else []
    return [first, *(_merge_parts(parts, file) for file in other_files)]


def _merge_parts(parts: Sequence[Part], trusted_file: str) -> Cells:
    system = _MergedSystem([node.name for node in normal_form.deployment_of_row(parts[0].row).nodes])
    for part in sorted(parts, key=lambda part: part.file != trusted_file):
        system.add(part)
    system.place_programs()
    # Labels, and lists other than the nodes, are those of the first part that has them.
    row: Cells = {}
    for part in reversed(parts):
        row |= {name: cell for name, cell in part.row.items() if name.endswith(LABEL_SUFFIX) or name.partition("|")[0] in LISTINGS}
    row |= {KEY: parts[0].row[KEY], **system.write_cells()}
    # One file may have the cluster, and another the operating system from which its software follows.
    if CLUSTER_SOFTWARE not in system.facts and any(part.cluster_signs & system.facts.keys() for part in parts):
        software = infer_software(derive(normal_form.deployment_with_doubts(row)))
        if isinstance(software, str):
            row |= {CLUSTER_SOFTWARE: software, DOUBTS: " ".join(sorted({*system.marks, normal_form.INFERRED_MARK}))}
    return row


class _MergedSystem:
    """The sum of some parts. Where they differ in a fact, the one that was added first wins."""

    def __init__(self, node_names: list[str]) -> None:
        self.facts: Cells = {}
        self.marks: set[str] = set()
        self._node_names = node_names
        self._facts_by_node: dict[str, Cells] = {name: {} for name in node_names}
        self._programs: set[Program] = set()
        self._terms: list[Term] = []
        self._waivers: list[Waiver] = []
        self._unchecked: set[UncheckedProgram] = set()

    def add(self, part: Part) -> None:
        doubts, deployment = part.row.get(DOUBTS, ""), _read_facts(part.row)
        terms = list(read_row_terms(part.row.get(TERMS)))
        # Each of the system's nodes that the part is about, with the part's name for it.
        pairs = [(name, node.name) for node in deployment.nodes for name in _find_nodes(node, deployment, self._node_names)]
        is_about_some_nodes = 0 < len(pairs) < len(self._node_names)
        application = deployment.values.get(WORKLOAD_PRODUCT)
        # A row has one main application, and that is on all nodes.
        if is_about_some_nodes or application != self.facts.get(WORKLOAD_PRODUCT, application):
            terms += _list_purchases(deployment, part.file)
            deployment = without_main(deployment)

        self.marks.update(_fill(self.facts, deployment, doubts))
        self.marks.update(mark for mark in doubts.split() if not normal_form.list_programs(mark))
        nodes = {node.name: node for node in deployment.nodes}
        for name, name_in_part in pairs:
            self.marks.update(_fill(self._facts_by_node.setdefault(name, {}), nodes[name_in_part], doubts))

        places = [name for name, _ in pairs] if is_about_some_nodes else [_ALL_NODES]
        for program, place in product((*deployment.programs, *normal_form.list_programs(doubts)), places):
            self._programs.add(program._replace(node=program.node or place, source=normal_form.INVENTORY))
        self._terms += [term._replace(node=term.node or place) for term, place in product(terms, places)]
        if not is_about_some_nodes:  # The waiver of one machine does not cover its cluster.
            self._waivers += read_row_waivers(part.row.get(TERMS))
        self._unchecked.update(read_unchecked(part.row.get(UNCHECKED)))

    def place_programs(self) -> None:
        """Give each program its mark, once all parts are added. A scanner also repeats the main application, often with its build."""
        for program in sorted(self._programs):
            is_everywhere = all(program._replace(node=name) in self._programs for name in self._facts_by_node)
            place = _ALL_NODES if is_everywhere else program.node
            facts = read_program(program)
            if place == _ALL_NODES and self._is_main(facts):
                _take_finer(self.facts, facts)
            else:
                mark = normal_form.program_mark(program.name, program.presence, version=program.version, node=place, column=program.column)
                self.marks.add(mark)

    def _is_main(self, facts: Mapping[str, Any]) -> bool:
        is_same_release = WORKLOAD_RELEASE in self.facts and facts.get(WORKLOAD_RELEASE) == self.facts[WORKLOAD_RELEASE]
        return is_same_release and all(_agree(field, self.facts.get(field, value), value) for field, value in facts.items())

    def write_cells(self) -> Cells:
        return {
            **_write_cells(self.facts),
            NODES: [{"name": name, **_write_cells(facts)} for name, facts in self._facts_by_node.items()] or None,
            DOUBTS: " ".join(sorted(self.marks)) or None,
            TERMS: write_row_terms(self._terms, self._waivers) if self._terms or self._waivers else None,
            UNCHECKED: write_unchecked(self._unchecked) if self._unchecked else None,
        }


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
