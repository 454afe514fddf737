"""Reads `pcs config`: cluster options, resources, fencing devices and members.

    Cluster Name: web
    Corosync Nodes:
     n1 n2
    Stonith Devices:
     Resource: fence (class=stonith type=fence_xvm)
    Cluster Properties:
     stonith-enabled: true

Pasted text may be truncated, so a section generally counts as complete only if another follows it and all its lines are recognised.

The real sample is from Red Hat Insights and was taken on a remote node, where `pcs` leaves the member list empty. An unset option is
`ABSENT` only if the properties are known to be complete. Since 0.11.6, `pcs` omits empty sections (CHANGELOG.md of ClusterLabs/pcs), so a
missing `Stonith Devices` section between the resources and the next section means that there are none.
"""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from supportable.evidence.fencing.records import UNREAD_CONSTRAINT, FencingDetail, Level, LocationScore
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.pacemaker.fencing_levels import PCS_LEVEL, PCS_TARGET, pcs_levels
from supportable.evidence.readers.pacemaker.location_scores import pcs_placements, widen_shared
from supportable.evidence.readers.pacemaker.pacemaker_attributes import Attribute, attribute_facts
from supportable.evidence.readers.pacemaker.pacemaker_constraints import Constraint, constraint_facts, pcs_colocations, pcs_locations
from supportable.evidence.readers.pacemaker.pacemaker_fencing import fencing_facts
from supportable.evidence.readers.pacemaker.pacemaker_options import PRINTED_DEFAULT, list_idle_defaults, option_facts
from supportable.evidence.readers.pacemaker.pacemaker_resources import Resource, observe_no_resources, pairs_in, resource_facts
from supportable.evidence.readers.pacemaker.pacemaker_values import observe_value
from supportable.evidence.readers.pacemaker.pcs_quorum_config import quorum_device_facts
from supportable.evidence.readers.pacemaker.pcs_resources import FENCING_DEVICE, RESOURCE_LINE, SETTING_LINE, pcs_resources
from supportable.evidence.readers.parsing.completeness import Line, LineChecker, observe_nodes
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput, head_has
from supportable.facts.fact import Observation, Source

_AGAIN = "run `pcs config` again and save its output"
# Recognises text with one of the headings that only `pcs config` prints.
_TYPICAL_LINE = re.compile(r"(?:^|\n)(?:Corosync Nodes|Pacemaker Nodes|Cluster Properties): ?[\w-]{0,100}\r?\n")
# All section headings from pcs 0.9 to 0.12. They are listed because other lines (`Attributes:`) look the same without indentation.
_HEADING = re.compile(
    r"(Cluster Name|Corosync Nodes|Pacemaker Nodes|Resources|Stonith Devices|Fencing Levels|Ordering Constraints"
    r"|(?:Location|Order|Colocation|Ticket) (?:Set )?Constraints|Alerts|Resources Defaults|Operations Defaults|Cluster Properties|Tags"
    r"|Node Attributes|UID/GID|Quorum):(?: (.*))?"
)
_NAMES = re.compile(r"[\w.-]{1,255}(?: [\w.-]{1,255})*")
# `stonith-enabled: true`, `stonith-enabled=true (default)`
_PROPERTY = re.compile(r"([a-z][\w-]{1,80})(?:: ?|=)(.{0,400}?)(?: \(default\))?")
_NON_FENCING_RESOURCE = re.compile(r"Resource: \S{1,200} \(class=(?!stonith)\w{1,20}(?: provider=[\w.-]{1,80})? type=[\w.@:/\\-]{1,120}\)")


class _Section(NamedTuple):
    title: str
    inline_text: str
    line: int
    lines: list[Line]


class _ParsedConfig:
    """The sections of one output, in their order and by title."""

    def __init__(self, file: str, lines: list[str]) -> None:
        self.file = file
        self._lines = lines
        self.sections = _split_sections(lines)
        self.by_title = {section.title: section for section in reversed(self.sections)}  # Of two with one title, the first.
        self.first_line = self.sections[0].line if self.sections else 1
        self.last_title = self.sections[-1].title if self.sections else ""

    def indented_lines(self, title: str) -> list[Line]:
        """Return the lines of a section with their indentation, or none if it is missing."""
        if title not in self.by_title:
            return []
        return [(number, self._lines[number - 1]) for number, _ in self.by_title[title].lines]


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the configuration. Raise `UnreadableEvidence` for binary data, or if an unrecognised line prevented a conclusion."""
    file = evidence.name
    output = _ParsedConfig(file, lines_of(evidence, _AGAIN))
    checker = LineChecker(file, _AGAIN)
    yield Observation("cluster.service", "pacemaker", Source(file, output.first_line, "pcs config"))
    if heading := output.by_title.get("Cluster Name"):
        yield from observe_value("cluster.name", heading.inline_text, Source(file, heading.line, "Cluster Name"))

    members: list[str] = []
    if nodes := output.by_title.get("Corosync Nodes"):
        members = _member_names(nodes, checker)
        yield from observe_nodes(members, Source(file, nodes.line, nodes.title), whole=output.last_title != nodes.title)
    attributes = list(_list_attributes(output.sections, file))
    yield from _read_resources_and_fencing(output, members, attributes, checker)

    if properties := output.by_title.get("Cluster Properties"):
        has_end = output.last_title != properties.title or _may_end_with(properties, output.sections)
        yield from _read_properties(properties, file, whole=has_end and checker.all_match(properties.lines, _PROPERTY))
    yield from attribute_facts(attributes)
    if quorum := output.by_title.get("Quorum"):
        yield from quorum_device_facts(quorum.lines, file)
    checker.raise_if_unrecognised()


def _member_names(nodes: _Section, checker: LineChecker) -> list[str]:
    """Return the names, which are all on one line. A second line is either wrapped or unrelated, and then none are returned."""
    first, others = nodes.lines[:1], nodes.lines[1:]
    if first and checker.all_match(first, _NAMES) and checker.all_match(others):
        _, text = first[0]
        return [machine_name(word) for word in text.split()]
    return []


def _read_resources_and_fencing(
    output: _ParsedConfig, members: list[str], attributes: list[Attribute], checker: LineChecker
) -> Iterator[ReaderOutput]:
    resource_lines = output.indented_lines("Resources")
    resources = pcs_resources(resource_lines, output.file)
    devices = pcs_resources(output.indented_lines("Stonith Devices"), output.file)
    complete_device_list = _find_all_devices(output.sections, output.file, checker)
    levels = _read_levels(output)
    placements: Iterable[LocationScore] = (
        [UNREAD_CONSTRAINT] if levels is None else _read_location_scores(output.by_title, resources + devices)
    )
    yield from fencing_facts(
        # A device in a group or clone is in both sections. The later entry wins, and only `Resources` shows the group or clone.
        devices + resources,
        complete_device_list or Source(output.file, output.first_line),
        FencingDetail.CONFIGURATION if complete_device_list else FencingDetail.EXCERPT,
        members=members,
        levels=levels or (),
        placements=placements,
        attributes=attributes,
    )

    texts = (line.strip() for _, line in resource_lines)
    is_understood = all(RESOURCE_LINE.fullmatch(text) or SETTING_LINE.fullmatch(text) for text in texts)
    yield from resource_facts(resources + devices, whole=bool(resources) and is_understood and output.last_title != "Resources")
    # `pcs` prints the resources between the nodes and the fencing devices, so with both of those, no resource is cut off.
    if complete_device_list and not resource_lines and "Pacemaker Nodes" in output.by_title:
        yield from observe_no_resources(resources, complete_device_list)
    yield from constraint_facts(_constraints(output), resources)


def _constraints(output: _ParsedConfig) -> Iterator[Constraint]:
    yield from pcs_locations(output.indented_lines("Location Constraints"), output.file)
    if section := output.by_title.get("Colocation Constraints"):
        yield from pcs_colocations(section.lines, output.file)


def _may_end_with(properties: _Section, sections: list[_Section]) -> bool:
    """Whether this is an output of 0.11.6 or later from its first line up to the last property that every cluster has.

    Such an output ends with the properties unless there are tags or options of quorum (pcs/config.py, config_show()).
    """
    has_start = sections[0].title == "Cluster Name"
    is_new_format = bool(properties.inline_text)  # `Cluster Properties: cib-bootstrap-options`
    has_last_property = any(text.startswith("have-watchdog=") for _, text in properties.lines)
    return has_start and is_new_format and has_last_property


def _read_levels(output: _ParsedConfig) -> list[Level] | None:
    """Return the fencing levels, or `None` if some may be lost."""
    section = output.by_title.get("Fencing Levels")
    if section is None:
        return []
    is_understood = all(PCS_TARGET.fullmatch(text) or PCS_LEVEL.fullmatch(text) for _, text in section.lines)
    if not is_understood or section.title == output.last_title:
        return None
    return list(pcs_levels(section.lines))


def _read_location_scores(sections: dict[str, _Section], resources: list[Resource]) -> Iterator[LocationScore]:
    if section := sections.get("Location Constraints"):
        placements = list(pcs_placements(section.lines))
        names = {name for resource in resources for name in (resource.name, *resource.parents)}
        # A name that is no resource's is that of a tag or a template.
        yield from widen_shared(placements, {placement.resource for placement in placements if not placement.is_pattern} - names)
    # The properties follow the constraints, so without them some may be lost.
    if "Cluster Properties" not in sections or "Location Set Constraints" in sections:
        yield UNREAD_CONSTRAINT


def _find_all_devices(sections: list[_Section], file: str, checker: LineChecker) -> Source | None:
    """Return the source for the complete list of fencing devices, or `None` if some may be lost."""
    titles = [section.title for section in sections]
    if "Stonith Devices" in titles:
        fencing = sections[titles.index("Stonith Devices")]
        if fencing is not sections[-1] and checker.all_match(fencing.lines, FENCING_DEVICE, SETTING_LINE):
            return Source(file, fencing.line, "Stonith Devices")
        return None

    # Without their section there are no devices, provided that the text is intact around the place where it would be.
    if titles[:3] != ["Cluster Name", "Corosync Nodes", "Pacemaker Nodes"]:
        return None
    preceding = [section for section in sections if section.title in ("Pacemaker Nodes", "Resources")]
    if preceding[-1] is sections[-1]:
        return None
    lines = [line for section in preceding for line in section.lines]
    name_lines = preceding[0].lines[:1]
    resource_lines = lines[len(name_lines) :]
    if checker.all_match(name_lines, _NAMES) and checker.all_match(resource_lines, _NON_FENCING_RESOURCE, SETTING_LINE):
        return Source(file, preceding[-1].line, "no Stonith Devices")
    return None


def _read_properties(section: _Section, file: str, *, whole: bool) -> Iterator[ReaderOutput]:
    settings: dict[str, tuple[str, Source]] = {}
    defaults = set()
    for number, text in section.lines:
        match = _PROPERTY.fullmatch(text)
        if match is not None:
            settings.setdefault(match[1], (match[2].strip(), Source(file, number, f"property {match[1]}")))
            if text.endswith(PRINTED_DEFAULT):
                defaults.add(match[1])
    for option in list_idle_defaults(settings, defaults):
        del settings[option]
    yield from option_facts(settings, Source(file, section.line, "Cluster Properties"), whole=whole)


def _list_attributes(sections: list[_Section], file: str) -> Iterator[Attribute]:
    """Yield the properties of every set, and the attributes of the nodes, which `pcs` prints as `NODE: NAME=VALUE ...`."""
    for section in sections:
        for number, text in section.lines:
            if section.title == "Cluster Properties" and (match := _PROPERTY.fullmatch(text)):
                yield Attribute(match[1], match[2].strip(), Source(file, number, f"property {match[1]}"))
            elif section.title == "Node Attributes":
                node, _, pairs = text.partition(": ")
                yield from (Attribute(name, setting, Source(file, number), node) for name, setting in pairs_in(pairs).items())


def _split_sections(lines: list[str]) -> list[_Section]:
    """Return the sections in their order, each with its lines that are not empty."""
    sections: list[_Section] = []
    for number, line in enumerate(lines, 1):
        heading = _HEADING.fullmatch(line.rstrip())
        if heading is not None:
            sections.append(_Section(title=heading[1], inline_text=heading[2] or "", line=number, lines=[]))
        elif sections and line.strip():
            sections[-1].lines.append((number, line.strip()))
    return sections


READER = Reader(name="pcs-config", reads="the output of `pcs config`", recognises=head_has(_TYPICAL_LINE), read=read)
