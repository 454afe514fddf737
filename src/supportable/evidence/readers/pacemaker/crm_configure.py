r"""Reads `crm configure show`: cluster options, resources, fencing devices and members.

    node 1: n1
    primitive fence stonith:fence_xvm \
        params pcmk_host_list=n1
    property cib-bootstrap-options: \
        stonith-enabled=true

It also appears as `cib.txt` in a `crm report` and in `ha.txt` of a supportconfig. The real sample is from SLES 15 SP1.

`crm` prints nodes, resources, properties and defaults in this order. So a list in a pasted text is judged by what stands around it: the
resources count as complete only between a node and the properties. Options that depend on a rule are not reported, because rules can
depend on the time.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.fencing.records import FencingDetail, Level, LocationScore
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.pacemaker import pacemaker_resources
from supportable.evidence.readers.pacemaker.crm_definitions import Definition, read_definitions
from supportable.evidence.readers.pacemaker.fencing_levels import cib_levels, crm_levels
from supportable.evidence.readers.pacemaker.location_scores import cib_placements, crm_placements, widen_shared
from supportable.evidence.readers.pacemaker.pacemaker_attributes import Attribute, attribute_facts
from supportable.evidence.readers.pacemaker.pacemaker_constraints import constraint_facts, crm_constraint
from supportable.evidence.readers.pacemaker.pacemaker_fencing import fencing_facts
from supportable.evidence.readers.pacemaker.pacemaker_options import option_facts
from supportable.evidence.readers.pacemaker.pacemaker_resources import Resource, pairs_in, parse_operation
from supportable.evidence.readers.parsing.completeness import LineChecker, observe_nodes
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import Observation, Source

_PROPERTY = re.compile(r"(?:\A|\n)property (?:\$id=\"?)?[\w.-]{1,120}\"?:? ?\\?\r?\n")
_OTHER_KEYWORD = re.compile(r"(?:\A|\n)(?:node|primitive|rsc_defaults|op_defaults) ")
_NODE_THEN_RESOURCE = re.compile(r"(?:\A|\n)node [^\n]{1,300}\n(?:[ \t][^\n]{1,400}\n){0,8}(?:xml <)?primitive \S{1,200} \S")
# `node 1: n1 attributes site=a`, `node guest1:remote`
_NODE = re.compile(
    r"node (?:\$id=\"?[\w.-]{1,100}\"? )?(?:[\w.-]{1,255}: )?(?P<name>[\w.-]{1,255})(?P<type>:\w{1,20})?"
    r"(?: +(?:attributes|utilization|description)\b.*)?"
)
# `primitive ip IPaddr2 params ip=10.0.0.9`. In place of an agent, `@NAME` refers to a template.
_RESOURCE = re.compile(r"(?P<kind>primitive|rsc_template) (?P<name>\S{1,200}) (?P<agent>\S{1,200})(?P<settings>.*)")
# `group web ip apache meta target-role=Stopped`
_PARENT = re.compile(r"(group|clone|ms) (\S{1,200}) (.*)")
_OPERATION = re.compile(r"(?<!\S)op ([\w-]{1,40})")
_AFTER_CHILDREN = re.compile(r"(?:^| )(?:meta|params|description=)(?: |\")")
# The definitions of `crm`, with enough of their syntax to distinguish a complete line from a wrapped one (crm(8), "configure").
_ANY_DEFINITION = re.compile(
    _NODE.pattern + r"|(?:primitive|rsc_template) \S{1,200} [@/\w]\S{1,200}(?: .*)?"
    r"|(?:property|rsc_defaults|op_defaults) (?:\$id=)?[\"\w.-]{1,120}:?(?: .*)?|(?:group|clone|ms|bundle|tag|alert) \S{1,200} .+"
    r"|(?:location|colocation|order|rsc_ticket|fencing_topology|acl_target|role|user|monitor)\b.*"
)
# After the keyword and id come either pairs only, or a rule with its pairs.
_INTACT_PROPERTY_SET = re.compile(
    r'property (?:\$id=)?"?[\w.-]{1,120}"?:?(?: +[\w-]{1,80}=(?:"[^"]{0,300}"|[^\s"]{0,300}))*|property .*\brule\b.*'
)
_OPTION = re.compile(r'([a-z][\w-]{1,80})=(?:"([^"]{0,300})"|(\S{0,300}))')
# Node ids above this are derived from IP addresses and are not sequential.
_SEQUENTIAL_ID_MAX = 1000
_AGAIN = "run `crm configure show` again and save its output"


class _Parent(NamedTuple):
    """A `group`, `clone` or `ms`."""

    kind: str
    name: str
    settings: dict[str, str]


def recognises(evidence: Evidence) -> bool:
    """Match text with a set of properties and another definition of `crm`, or with nodes and then a resource."""
    head = evidence.head
    if _PROPERTY.search(head) and _OTHER_KEYWORD.search(head):
        return True
    return _NODE_THEN_RESOURCE.search(head) is not None


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the configuration. Then raise `UnreadableEvidence` if the last definition is cut off, or any is not recognised."""
    file = evidence.name
    lines = lines_of(evidence, _AGAIN)
    definitions = read_definitions(lines)
    checker = LineChecker(file, _AGAIN)

    stray_count = _count_strays_above_nodes(definitions)
    may_lack_first_node = stray_count > 0 and not definitions[stray_count].text.startswith("node 1: ")
    if may_lack_first_node:
        checker.mark_unrecognised(definitions[0].line)
    definitions = definitions[stray_count:]
    is_intact = _is_intact(definitions, checker)

    yield Observation("cluster.service", "pacemaker", Source(file, definitions[0].line if definitions else 1, "crm configure show"))
    attributes = list(_node_attributes(definitions, file))
    property_sets = [definition for definition in definitions if definition.text.startswith("property ")]
    for property_set in property_sets:
        if re.search(r"\brule\b", property_set.text):
            continue
        options = _read_options(property_set, file)
        attributes += [Attribute(name, text, source) for name, (text, source) in options.items()]
        is_main_set = "cib-bootstrap-options" in property_set.text
        has_all_options = is_intact and is_main_set and checker.all_match([(property_set.line, property_set.text)], _INTACT_PROPERTY_SET)
        yield from option_facts(options, Source(file, property_set.line, "property"), whole=has_all_options)
    yield from attribute_facts(attributes)

    # Nodes come first and properties after all resources: without them, either end may be lost.
    has_all_resources = is_intact and bool(property_sets) and definitions[0].text.startswith("node ")
    yield from _read_resources_and_fencing(definitions, attributes, file, has_all_resources=has_all_resources)
    yield from _read_members(definitions, file, is_intact=is_intact and not may_lack_first_node)
    if definitions and definitions[-1].is_cut_off:
        raise UnreadableEvidence("it ends in the middle of a definition", Place(file, len(lines)), _AGAIN)
    checker.raise_if_unrecognised()


def _is_intact(definitions: list[Definition], checker: LineChecker) -> bool:
    """Whether every definition is recognised, and none that matters is cut off. The checker notes the first that is not recognised."""
    ordinary_lines = [(definition.line, definition.text) for definition in definitions if definition.element is None]
    if not checker.all_match(ordinary_lines, _ANY_DEFINITION):
        return False
    if definitions and definitions[-1].is_cut_off:
        # Defaults come after everything that is read here.
        return definitions[-1].text.startswith(("rsc_defaults ", "op_defaults "))
    return True


def _read_options(property_set: Definition, file: str) -> dict[str, tuple[str, Source]]:
    """Return the first value of each option, with the line on which it stands."""
    options: dict[str, tuple[str, Source]] = {}
    for number, line in enumerate(property_set.lines, property_set.line):
        for pair in _OPTION.finditer(line):
            name, quoted, unquoted = pair.groups()
            text = unquoted if quoted is None else quoted
            options.setdefault(name, (text, Source(file, number, f"property {name}")))
    return options


def _read_resources_and_fencing(
    definitions: list[Definition], attributes: list[Attribute], file: str, *, has_all_resources: bool
) -> Iterator[ReaderOutput]:
    resources = list(_list_resources(definitions, file))
    yield from pacemaker_resources.resource_facts(resources, whole=has_all_resources)
    if has_all_resources:
        yield from pacemaker_resources.observe_no_resources(resources, Source(file, definitions[0].line))
    constraints = (crm_constraint(definition.text, Source(file, definition.line)) for definition in definitions)
    yield from constraint_facts(filter(None, constraints), resources)
    first_line = resources[0].source.line if resources else 1
    yield from fencing_facts(
        resources,
        Source(file, first_line, "primitives of class stonith"),
        FencingDetail.CONFIGURATION if has_all_resources else FencingDetail.EXCERPT,
        members=_member_names(_match_nodes(definitions)),
        levels=_read_levels(definitions),
        placements=_read_location_scores(definitions),
        attributes=attributes,
    )


def _read_members(definitions: list[Definition], file: str, *, is_intact: bool) -> Iterator[ReaderOutput]:
    nodes = _match_nodes(definitions)
    names = _member_names(nodes)
    if not names:
        return
    first_line = next(definition.line for definition in definitions if definition.text.startswith("node "))
    has_last_node = not definitions[-1].text.startswith("node ")
    yield from observe_nodes(names, Source(file, first_line, "node"), whole=is_intact and has_last_node and _has_first_node(nodes))


def _match_nodes(definitions: list[Definition]) -> list[re.Match[str]]:
    matches = (_NODE.fullmatch(definition.text) for definition in definitions)
    return [match for match in matches if match]


def _member_names(nodes: list[re.Match[str]]) -> tuple[str, ...]:
    """Return the names of the nodes that are members. A remote node (`guest1:remote`) is none."""
    return tuple(dict.fromkeys(machine_name(node["name"]) for node in nodes if node["type"] in (None, ":member", ":normal")))


def _read_levels(definitions: list[Definition]) -> Iterator[Level]:
    for definition in definitions:
        if definition.text.startswith("fencing_topology "):
            yield from crm_levels(definition.text)
        elif definition.element is not None and definition.element.tag == "fencing-topology":
            yield from cib_levels(definition.element)


def _read_location_scores(definitions: list[Definition]) -> Iterator[LocationScore]:
    placements: list[LocationScore] = []
    shared_names = set()
    for definition in definitions:
        if definition.text.startswith("location "):
            placements += crm_placements(definition.text)
        elif definition.element is not None and definition.element.tag == "rsc_location":
            placements += cib_placements(definition.element)
        elif definition.text.startswith(("tag ", "rsc_template ")):
            shared_names.add(definition.text.split()[1].removesuffix(":"))
    return widen_shared(placements, shared_names)


def _count_strays_above_nodes(definitions: list[Definition]) -> int:
    """Return the number of entries before the first node. They are prose or the rest of a node, because nodes are printed first."""
    for index, definition in enumerate(definitions):
        if _ANY_DEFINITION.fullmatch(definition.text) or re.search(r"stonith[:-]|^property\b", definition.text):
            return index if definition.text.startswith("node ") else 0
    return 0


def _list_resources(definitions: list[Definition], file: str) -> Iterator[Resource]:
    """Yield the primitives and bundles. A primitive inherits from its template, its group and its clone."""
    primitives: list[tuple[re.Match[str], int]] = []
    templates: dict[str, re.Match[str]] = {}
    for definition in definitions:
        match = _RESOURCE.fullmatch(definition.text)
        if match and match["kind"] == "primitive":
            primitives.append((match, definition.line))
        elif match:
            templates[f"@{match['name']}"] = match

    parent_of = _map_parents(definitions)
    for primitive, line in primitives:
        name = primitive["name"]
        # Without a template, the primitive's own definition is read in its place.
        template = templates.get(primitive["agent"], primitive)
        is_template_missing = template["agent"].startswith("@")
        pairs = pairs_in(template["settings"]) | pairs_in(primitive["settings"])
        operations = _operations(primitive["settings"])
        if template is not primitive:
            operations += _operations(template["settings"])
        parents = [parent_of[name]] if name in parent_of else []
        if parents and parents[0].name in parent_of:  # A group in a clone.
            parents.append(parent_of[parents[0].name])
        yield Resource(
            name,
            agent="" if is_template_missing else pacemaker_resources.normalise_agent(template["agent"]),
            source=Source(file, line),
            parameters=pairs,
            disabled=pacemaker_resources.is_stopped(pairs, *(parent.settings for parent in parents)),
            parents=tuple(parent.name for parent in parents),
            cloned=any(parent.kind != "group" for parent in parents),
            operations=operations,
        )
    for definition in definitions:
        if definition.text.startswith("bundle "):
            yield pacemaker_resources.make_bundle(definition.text.split()[1], technology=None, source=Source(file, definition.line))


def _operations(text: str) -> tuple[tuple[str, bool], ...]:
    """Return the name of each `op NAME SETTINGS` in a definition, and whether it is enabled."""
    _, *parts = _OPERATION.split(text)
    return tuple(parse_operation(name, pairs_in(settings)) for name, settings in zip(parts[::2], parts[1::2], strict=True))


def _node_attributes(definitions: list[Definition], file: str) -> Iterator[Attribute]:
    for definition in definitions:
        if node := _NODE.fullmatch(definition.text):
            for name, text in pairs_in(definition.text).items():
                yield Attribute(name, text, Source(file, definition.line), node["name"])


def _map_parents(definitions: list[Definition]) -> dict[str, _Parent]:
    """Return the group or clone that each resource is in."""
    parents: dict[str, _Parent] = {}
    for definition in definitions:
        if match := _PARENT.fullmatch(definition.text):
            kind, name, rest = match.groups()
            children = _AFTER_CHILDREN.split(rest, maxsplit=1)[0].split()
            parents.update(dict.fromkeys(children, _Parent(kind, name, pairs_in(rest))))
    return parents


def _has_first_node(nodes: list[re.Match[str]]) -> bool:
    """Whether node 1 is present. That is assumed if the nodes have no numbers, or numbers that are derived from IP addresses."""
    matches = (re.match(r"node ([0-9]{1,12}): ", node[0]) for node in nodes)
    ids = [int(match[1]) for match in matches if match]
    return not ids or min(ids) == 1 or min(ids) > _SEQUENTIAL_ID_MAX


READER = Reader(name="crm-configure", reads="the output of `crm configure show`", recognises=recognises, read=read)
