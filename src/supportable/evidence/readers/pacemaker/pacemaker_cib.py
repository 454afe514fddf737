"""Reads a CIB, Pacemaker's configuration and status (`cib.xml`, `cibadmin --query`, scheduler inputs): options, fencing, quorum, members.

    <cib have-quorum="1">
      <configuration>
        <crm_config/>
        <nodes> <node id="1" uname="n1"/> </nodes>
        <resources> <primitive id="fence" class="stonith" type="fence_xvm"/> </resources>
      </configuration>
    </cib>

Remote and guest nodes are not members. In a truncated or shortened CIB, lists, counts and absences come only from intact sections.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from supportable.evidence.fencing.records import UNREAD_CONSTRAINT, FencingDetail, Level, LocationScore
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.pacemaker.cib_options import read_options
from supportable.evidence.readers.pacemaker.fencing_levels import cib_levels
from supportable.evidence.readers.pacemaker.location_scores import cib_placements, widen_shared
from supportable.evidence.readers.pacemaker.pacemaker_attributes import Attribute, attribute_facts
from supportable.evidence.readers.pacemaker.pacemaker_constraints import cib_constraints, constraint_facts
from supportable.evidence.readers.pacemaker.pacemaker_fencing import fencing_facts
from supportable.evidence.readers.pacemaker.pacemaker_health import faults_in_cib
from supportable.evidence.readers.pacemaker.pacemaker_resources import (
    Resource,
    is_stopped,
    make_bundle,
    normalise_agent,
    observe_no_resources,
    parse_operation,
    resource_facts,
)
from supportable.evidence.readers.pacemaker.pacemaker_values import parse_boolean
from supportable.evidence.readers.parsing.completeness import Line, LineChecker, observe_nodes
from supportable.evidence.readers.parsing.xml import Element, read_partial_xml, root_tag
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import NameList, Observation, Source

_CONTAINERS = ("docker", "podman", "rkt")
_MEMBERS = ("member", "normal")
_NOT_MEMBERS = ("remote", "ping")
_CLONES = ("clone", "master")
_PARENTS_MAX = 2
"""The deepest nesting is a resource in a group in a clone."""


class _Parent(NamedTuple):
    """A group, clone or bundle around a resource, with its meta attributes."""

    tag: str
    name: str
    meta: dict[str, str]


def recognises(evidence: Evidence) -> bool:
    """Match an XML document whose root is `cib`, or its configuration or options alone (`cibadmin --query --scope`)."""
    tag = root_tag(evidence.head)
    return tag == "cib" or (tag in ("configuration", "crm_config") and "<crm_config" in evidence.head)


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts. Raise `UnreadableEvidence` afterwards if the XML is malformed or has omissions."""
    cib, unclosed, syntax_error = read_partial_xml(evidence)
    if syntax_error is not None and not any(next(cib.all(tag), None) for tag in ("nvpair", "node", "primitive")):
        # The file ends before its first entry, so only the damage is reported.
        raise syntax_error
    file = evidence.name
    checker = LineChecker(file, "run `cibadmin --query` again and save its complete output")

    def is_intact(section: Element) -> bool:
        """Whether the section is closed and has no omission. The checker notes an omission, for the error at the end."""
        return section not in unclosed and checker.all_match(_list_stray_text(section))

    yield Observation("cluster.service", "pacemaker", Source(file, cib.line, "cib"))
    quorum = parse_boolean(cib.get("have-quorum"))
    if quorum is not None:
        yield Observation("cluster.have_quorum", quorum, Source(file, cib.line, "cib have-quorum"))

    # With `--scope`, the root is the configuration itself or its options.
    path = ("configuration",) if cib.tag == "cib" else ()
    configuration = cib.at(*path)
    options = cib if cib.tag == "crm_config" else cib.at(*path, "crm_config")
    if options is not None:
        # The feature set of Pacemaker 1 is 3.0 at most.
        is_pacemaker_1 = (cib.get("crm_feature_set") or "").startswith(("1.", "2.", "3.0."))
        yield from read_options(options, file, is_pacemaker_1=is_pacemaker_1, is_intact=is_intact(options))
    attributes = list(_list_attributes(cib, file))
    yield from attribute_facts(attributes)

    section = cib.at(*path, "resources")
    resources = [] if section is None else list(_list_resources(section, file))
    has_all_resources = section is not None and is_intact(section)
    if section is not None and has_all_resources:
        yield from observe_no_resources(resources, Source(file, section.line))
    yield from resource_facts(resources, whole=has_all_resources)
    if constraints := cib.at(*path, "constraints"):
        yield from constraint_facts(cib_constraints(constraints, file), resources)
    nodes = cib.at(*path, "nodes")
    if nodes is not None:
        yield from _read_members(nodes, file, whole=is_intact(nodes))

    if configuration is not None and section is not None:
        topology = configuration.child("fencing-topology")
        levels: Iterable[Level] = cib_levels(topology) if topology is not None and is_intact(topology) else ()
        node_elements = nodes.children if nodes is not None else []
        members = [machine_name(node.get("uname")) for node in node_elements if node.get("type") not in _NOT_MEMBERS]
        yield from fencing_facts(
            resources,
            Source(file, section.line, "primitives of class stonith"),
            FencingDetail.CONFIGURATION if has_all_resources else FencingDetail.EXCERPT,
            members=members,
            levels=levels,
            placements=_read_location_scores(configuration, whole=is_intact(configuration)),
            attributes=attributes,
        )

    if syntax_error is not None:
        raise syntax_error
    status = cib.child("status")
    if status is not None and not any(words.strip() for _, words in _list_stray_text(status)):
        yield from faults_in_cib(cib, resources, file)
    checker.raise_if_unrecognised()


def _list_stray_text(section: Element) -> Iterator[Line]:
    """Yield the text between a section's elements. A real CIB has none, so it marks an omission (`...`, `(snip)`)."""
    pending = [section]
    while pending:
        element = pending.pop()
        yield element.line, element.text
        pending += element.children


def _read_location_scores(configuration: Element, *, whole: bool) -> Iterator[LocationScore]:
    shared_names = {element.get("id") for tag in ("tag", "template") for element in configuration.all(tag)}
    if not whole:
        yield UNREAD_CONSTRAINT
        return
    for location in configuration.all("rsc_location"):
        yield from widen_shared(cib_placements(location), shared_names)


def _list_resources(section: Element, file: str) -> Iterator[Resource]:
    """Yield the primitives and bundles in the order of the file. A primitive inherits from its template, its group and its clone."""
    templates = {template.get("id"): template for template in section.all("template") if template.get("id")}
    pending: list[tuple[Element, tuple[_Parent, ...]]] = [(child, ()) for child in reversed(section.children)]
    while pending:
        element, parents = pending.pop()
        name, source = element.get("id") or f"line {element.line}", Source(file, element.line)
        meta = _read_pairs(element, "meta_attributes")
        if element.tag == "primitive":
            # Without a template, the primitive's own attributes are read in its place.
            template = templates.get(element.get("template"), element)
            operations = _operations(element)
            if template is not element:
                operations += _operations(template)
            agent = normalise_agent(":".join(template.get(key) or "" for key in ("class", "provider", "type")))
            parameters = _read_pairs(template, "instance_attributes") | _read_pairs(element, "instance_attributes")
            yield Resource(
                name,
                agent,
                source,
                parameters,
                disabled=is_stopped(meta, _read_pairs(template, "meta_attributes"), *(parent.meta for parent in parents)),
                parents=tuple(parent.name for parent in parents),
                cloned=any(parent.tag in _CLONES for parent in parents),
                operations=operations,
            )
            continue
        if element.tag == "bundle":
            technology = next((child.tag for child in element.children if child.tag in _CONTAINERS), None)
            yield make_bundle(name, technology, source)
        parents_of_children = (_Parent(element.tag, name, meta), *parents)[:_PARENTS_MAX]
        pending += [(child, parents_of_children) for child in reversed(element.children)]


def _operations(resource: Element) -> tuple[tuple[str, bool], ...]:
    section = resource.child("operations")
    if section is None:
        return ()
    return tuple(parse_operation(op.get("name") or "", {**_read_pairs(op, "meta_attributes"), **op.attributes}) for op in section.children)


def _list_attributes(cib: Element, file: str) -> Iterator[Attribute]:
    """Yield the properties, and the permanent and transient attributes of the nodes."""
    for tag in ("cluster_property_set", "node", "node_state"):
        for owner in cib.all(tag):
            node = owner.get("uname") or ""
            for pair in owner.all("nvpair"):
                yield Attribute(pair.get("name") or "", pair.get("value") or "", Source(file, pair.line), node)


def _read_pairs(resource: Element, tag: str) -> dict[str, str]:
    """Return the first value of each name in a resource's own sets. A set with a rule may not be in effect, and is left out."""
    pairs: dict[str, str] = {}
    for attributes in resource.children:
        if attributes.tag == tag and attributes.child("rule") is None:
            for pair in attributes.all("nvpair"):
                pairs.setdefault(pair.get("name") or "", pair.get("value") or "")
    return pairs


def _read_members(nodes: Element, file: str, *, whole: bool) -> Iterator[Observation | NameList]:
    """Yield the member list, if it is not empty and every entry has a known type and a name."""
    names: list[str] = []
    for node in nodes.children:
        kind = node.get("type", "member")
        if node.tag != "node" or kind in _NOT_MEMBERS:
            continue
        name = machine_name(node.get("uname"))
        if kind not in _MEMBERS or not name:
            return
        names.append(name)
    yield from observe_nodes(names, Source(file, nodes.line, "configuration/nodes"), whole=whole)


READER = Reader(name="pacemaker-cib", reads="a Pacemaker CIB (`cibadmin --query`, `cib.xml`, `pe-input`)", recognises=recognises, read=read)
