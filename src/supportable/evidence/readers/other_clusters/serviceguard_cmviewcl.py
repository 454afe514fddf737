"""Reads HP Serviceguard's `cmviewcl`: the cluster service, its name and its nodes.

With `-f line` it prints lines such as `name=web` and `node:n1|status=up`, and otherwise tables:

    CLUSTER   STATUS
    web       up
      NODE    STATUS   STATE
      n1      up       running

No sample was available; the format follows "Managing Serviceguard", chapter 7, and public scripts. The command shows all nodes, whether up
or down. Nodes listed under packages are not counted.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.completeness import LineChecker, numbered, observe_nodes
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import NameList, Observation, Source

_LINE_FORMAT = re.compile(r"(?:\A|\n)node:[\w.-]{1,255}\|(?:name|status|state|id)=")
_OTHER_TITLES = re.compile(r"(?:\A|\n)[ \t]*CLUSTER[ \t]{1,80}STATUS[ \t]*\r?\n|\n[ \t]*PACKAGE +STATUS +STATE +AUTO_RUN")
_NODE_TITLES = re.compile(r"\n[ \t]*NODE[ \t]{1,80}STATUS[ \t]{1,80}STATE")
_NODE = re.compile(r"node:([\w.-]{1,255})\|\w{1,60}=.{0,300}")
_NAME = re.compile(r"name=(.{1,120})")
_ROW = re.compile(r"(?P<name>\S{1,255})[ \t]+(?:up|down|starting|unknown)(?:[ \t]+(?P<state>\w{1,40}))?")
# Every line of `-f line`; every line of the tables is a row, titles, or `Quorum_Server_Status:` and the like above a table of its own.
_PAIR = re.compile(r"(?:[\w.-]{1,60}:[^|=]{1,255}\|)*[\w.-]{1,60}=.{0,300}")
_TABLE_LINE = re.compile(r"UNOWNED_PACKAGES|[\w/]\S*(?:[ \t]+\S+){1,7}|[A-Z][\w ]{2,60}:")
_MAY_RUN_ON = re.compile(r"(?:Primary|Alternate)\s+\w+\s+(?:en|dis)abled\s+([\w.-]{1,255})|package:[^|]{1,255}\|node:([\w.-]{1,255})\|")
_AGAIN = "run `cmviewcl -v -f line` again and save its output"


class _Status(NamedTuple):
    """What either format shows. An empty name among the `nodes` stands for one that was lost or cannot be read."""

    cluster_name: str
    cluster_name_line: int | None
    first_line: int
    nodes: list[str]


def recognises(evidence: Evidence) -> bool:
    """Match text with a line of a node, or with the headers of the nodes and of another table."""
    head = evidence.head
    if _LINE_FORMAT.search(head):
        return True
    return _NODE_TITLES.search(head) is not None and _OTHER_TITLES.search(head) is not None


def read(evidence: Evidence) -> Iterator[Observation | NameList]:
    """Yield the facts. Raise `UnreadableEvidence` for binary data, or if an unrecognised line makes the list of nodes doubtful."""
    lines = lines_of(evidence, _AGAIN)
    is_line_format = _LINE_FORMAT.search(evidence.head) is not None
    status = _parse_lines(lines) if is_line_format else _parse_table(lines)
    yield Observation("cluster.service", "serviceguard", Source(evidence.name, status.first_line, "cmviewcl"))
    name = short_printable_text(status.cluster_name)
    if name is not None:
        yield Observation("cluster.name", name, Source(evidence.name, status.cluster_name_line, "cluster"))

    # Cluster attributes precede the nodes, so without them the start is missing.
    has_start = status.cluster_name_line is not None
    if is_line_format and not has_start:
        has_start = any(line.startswith(("id=", "status=", "state=")) for line in lines[: status.first_line - 1])
    # If a package can run on an unlisted node, the end is missing.
    has_end = _find_nodes_of_packages(lines).issubset(status.nodes)
    checker = LineChecker(evidence.name, _AGAIN)
    known_line = _PAIR if is_line_format else _TABLE_LINE
    is_complete = has_start and has_end and checker.all_match(numbered(lines), known_line)
    yield from observe_nodes(status.nodes, Source(evidence.name, status.first_line, "nodes"), whole=is_complete)
    checker.raise_if_unrecognised()


def _find_nodes_of_packages(lines: list[str]) -> set[str]:
    """Return the nodes on which packages may run, from lines such as `Alternate up enabled n2` and `package:db|node:n2|...`."""
    names: set[str] = set()
    for line in lines:
        if match := _MAY_RUN_ON.match(line.strip()):
            names.add(match[1] or match[2])
    return names


def _parse_lines(lines: list[str]) -> _Status:
    name = ""
    name_line: int | None = None
    first_line: int | None = None
    nodes: list[str] = []
    for number, line in enumerate(lines, 1):
        cluster = _NAME.fullmatch(line.strip())
        if cluster and name_line is None:
            name, name_line = cluster[1], number
        if node := _NODE.fullmatch(line.strip()):
            first_line = first_line or number
            nodes.append(machine_name(node[1]))
    return _Status(name, name_line, first_line or 1, nodes)


def _parse_table(lines: list[str]) -> _Status:
    name = ""
    name_line: int | None = None
    first_line: int | None = None
    nodes: list[str] = []
    table = "cluster" if _starts_with_cluster_row(lines) else "other"
    awaits_node = False
    for number, line in enumerate(lines, 1):
        words = line.split()
        if words[:2] == ["CLUSTER", "STATUS"] and name_line is None:
            table = "cluster"
            first_line = first_line or number
        elif words[:3] == ["NODE", "STATUS", "STATE"]:
            table, awaits_node = "node", True
        elif len(words) > 1 and words[0].isupper() and words[1].isupper():
            table = "other"

        row = _ROW.fullmatch(line.strip())
        if row is None:
            continue
        if table == "cluster":
            name, name_line = row["name"], number
            table = "other"  # There is only one cluster.
        elif table == "node" and row["state"] is not None:
            nodes.append(machine_name(row["name"]))
            awaits_node = False
    if awaits_node:
        # A header without a row means that the text is truncated and a node is missing.
        nodes.append("")
    return _Status(name, name_line, first_line or 1, nodes)


def _starts_with_cluster_row(lines: list[str]) -> bool:
    """Whether only the first titles were lost. Only the cluster has a row of two columns right above the titles of a node."""
    top = [line.split() for line in lines if line.strip()][:2]
    return top[1:] == [["NODE", "STATUS", "STATE"]] and len(top[0]) == 2


READER = Reader(
    name="serviceguard-cmviewcl",
    reads="the output of `cmviewcl` of Serviceguard, as a table or `-f line`",
    recognises=recognises,
    read=read,
)
