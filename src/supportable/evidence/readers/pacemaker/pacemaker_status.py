"""Parses `crm_mon -1` text, which also appears in `pcs status` and `crm report`: stack, version, name, quorum and members.

    Stack: corosync
    Current DC: n1 (version 2.1.2-ada5c3b36e2) - partition with quorum
    2 nodes configured
    Online: [ n1 n2 ]

The member list is complete only if its length matches the node count, which includes remote nodes that are listed elsewhere.
"""

import re
from collections.abc import Iterator
from itertools import accumulate
from typing import NamedTuple

from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.naming.signs import NamedResource, read_signs
from supportable.evidence.readers.pacemaker.pacemaker_attributes import Attribute, attribute_facts
from supportable.evidence.readers.pacemaker.pacemaker_health import faults_in_text
from supportable.evidence.readers.pacemaker.pacemaker_resources import Resource, parse_status_resource, resource_facts
from supportable.evidence.readers.pacemaker.pacemaker_values import observe_value
from supportable.evidence.readers.parsing.completeness import Line, observe_nodes
from supportable.evidence.readers.reader import ReaderOutput
from supportable.facts.fact import NameList, Observation, Source, SourceKind

_CONTROLLER = re.compile(
    r"Current DC: (?P<node>\S{1,255})(?: \([0-9]{1,12}\))?(?: \(version (?P<version>[^()]{1,200})\))?"
    r" [-\u2013] (?:MIXED-VERSION )?partition (?P<quorum>with|WITHOUT) quorum"
)
_NODE_COUNT = re.compile(r"([0-9]{1,5}) [Nn]odes? (?:and [0-9]{1,6} resources? )?configured\b.*")
_MEMBERS = re.compile(r"(?:Online|OFFLINE): \[ (.*) \]")
_WHOLE_MEMBER_LIST = re.compile(r"(?:Online|OFFLINE): \[(?: \w[\w.-]{0,255}| \([0-9]{1,12}\))+ \]")
# Where a lost line break joins two lines, as in `2 nodes configuredOnline: [ n1 n2 ]`.
_LOST_LINE_BREAK = re.compile(r"(?:(?<=configured)|(?<= \]))(?=Online: |OFFLINE: |Full list )")
# `Node n2: standby`
_ONE_MEMBER = re.compile(r"Node (\S{1,255})(?: \([0-9]{1,12}\))?: .*")
# `Clone Set: db-clone [db]`
_CLONE = re.compile(r"(?:Clone|Master/Slave) Set: \S{1,200} \[(\S{1,200})\].*")
_NODE_TITLE = re.compile(r"Node:? ([\w.-]{1,255})(?: \([0-9]{1,12}\))?:")
_ATTRIBUTE = re.compile(r"(?:\+ )?([\w.#-]{1,200}) ?: (\S{1,200}).*")
_TITLES = {"Version": "cluster.version", "Cluster name": "cluster.name"}
# A node's id, which may follow its name: `n1 (1)`.
_NODE_ID = re.compile(r"\([0-9]{1,12}\)")


class _NodeCount(NamedTuple):
    total: int
    source: Source


class _Controller(NamedTuple):
    name: str
    source: Source


def cluster_status_facts(lines: list[str], file: str) -> Iterator[ReaderOutput]:
    """Yield the facts from the lines."""
    node_count: _NodeCount | None = None
    controller: _Controller | None = None
    names: list[str] = []
    first_name_line = 0
    resources: list[Resource] = []
    clones: list[NamedResource] = []
    has_stack_line = False
    for number, logical_line in _logical_lines(lines):
        title, _, text = logical_line.partition(": ")
        is_in_summary = node_count is None
        if title == "Stack" and is_in_summary:
            has_stack_line = True
            yield Observation("cluster.service", "pacemaker", Source(file, number, title))
            yield from observe_value("cluster.stack", text.removesuffix(" (Pacemaker is running)"), Source(file, number, title))
        elif title in _TITLES and is_in_summary:
            yield from observe_value(_TITLES[title], text, Source(file, number, title))
        elif match := _CONTROLLER.fullmatch(logical_line):
            source = Source(file, number, "Current DC")
            if not has_stack_line and match["version"]:
                yield Observation("cluster.service", "pacemaker", source)
            yield Observation("cluster.have_quorum", match["quorum"] == "with", source)
            yield from observe_value("cluster.version", match["version"], source)
            controller = _Controller(machine_name(match["node"]), source)
        elif match := _NODE_COUNT.fullmatch(logical_line):
            node_count = _NodeCount(int(match[1]), Source(file, number, "nodes configured"))
        elif match := _MEMBERS.fullmatch(logical_line):
            names += [name for name in match[1].split() if not _NODE_ID.fullmatch(name)]
        elif match := _ONE_MEMBER.fullmatch(logical_line):
            names.append(match[1])
        elif resource := parse_status_resource(logical_line, Source(file, number)):
            resources.append(resource)
        elif match := _CLONE.fullmatch(logical_line):
            clones.append(NamedResource("clone", Source(file, number, "name of a clone"), {"resource": match[1]}))
        elif logical_line == "Resource management is DISABLED ***":
            yield Observation("cluster.maintenance_mode", True, Source(file, number, "Resource management is DISABLED"))
        if names and not first_name_line:
            first_name_line = number

    yield from resource_facts(resources)
    yield from read_signs("settings", clones)
    yield from faults_in_text(_logical_lines(lines), file)
    yield from attribute_facts(list(_node_attributes(lines, file)))
    if not names and controller and controller.name:
        # The designated controller is always a member.
        yield from _list_members([controller.name], controller.source, node_count)
    else:
        yield from _list_members(names, Source(file, first_name_line, SourceKind.NODE_LIST.value), node_count)


def _list_members(names: list[str], source: Source, node_count: _NodeCount | None) -> Iterator[ReaderOutput]:
    """Yield a complete list if the names add up to the count, single members if they are fewer, and nothing if they are more."""
    members = tuple(dict.fromkeys(machine_name(name) for name in names))
    if node_count is None or len(members) < node_count.total:
        yield from observe_nodes(members, source, whole=False)
    elif len(members) == node_count.total and members and all(members):
        yield NameList("nodes", members, node_count.source)


def _node_attributes(lines: list[str], file: str) -> Iterator[Attribute]:
    """Yield the `NAME : VALUE` lines below each node's title, as `crm_mon -A` prints them."""
    node = ""
    for number, logical_line in _logical_lines(lines):
        if title := _NODE_TITLE.fullmatch(logical_line):
            node = title[1]
        elif node and (pair := _ATTRIBUTE.fullmatch(logical_line)):
            yield Attribute(pair[1], pair[2], Source(file, number), node)


def _logical_lines(lines: list[str]) -> Iterator[Line]:
    """Yield the logical lines, rejoining those wrapped by email and splitting those joined by a ticket system."""
    for number, line in enumerate(lines, 1):
        logical_line = " ".join(line.split()).lstrip("*\u2022 ")
        if logical_line.startswith(("Current DC:", "Online: [", "OFFLINE: [")):
            logical_line = _complete_line(logical_line, following=lines[number : number + 3])
        yield from ((number, part) for part in _LOST_LINE_BREAK.split(logical_line))


def _complete_line(start: str, following: list[str]) -> str:
    """Append as many of the following lines as make a whole `Current DC` line or list of nodes. If none do, return `start`."""
    for candidate in accumulate((line.strip() for line in following), "{} {}".format, initial=start):
        if _CONTROLLER.fullmatch(candidate) or _WHOLE_MEMBER_LIST.fullmatch(candidate):
            return candidate
    return start
