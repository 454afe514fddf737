"""Reads `crsctl query crs activeversion` and `olsnodes` from Oracle Clusterware.

    Oracle Clusterware active version on the cluster is [19.0.0.0.0]
    rac1    Active  Unpinned
    rac2    Active  Unpinned

This gives Clusterware, its version and the complete list of two nodes.

No sample can be redistributed; the formats follow published examples. Clusterware also runs without RAC, so no topology is inferred.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.databases.database_servers import server_facts
from supportable.evidence.readers.databases.database_versions import servers_in
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.completeness import LineChecker, numbered, observe_nodes
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import NameList, Observation, Source

_VERSION = re.compile(
    r"Oracle Clusterware (active version on the cluster|version on node \[\S{1,255}\]) is \[([0-9]{1,2}(?:\.[0-9]{1,6}){4})\]"
)
# The node's name, then the columns that options add: its number, up to two addresses, its status and its role.
_NODE = (
    r"(?!(?:Active|Inactive|Hub|Leaf|Unpinned|Pinned)\b)([A-Za-z][\w.-]{0,254})(?: [0-9]{1,3})?"
    r"(?: (?:<none>|(?=\S{0,254}[.-])[\w.,-]{1,255})){0,2}(?: Active| Inactive)?(?: Hub| Leaf)?"
)
_PINNED_NODE = re.compile(rf"{_NODE} (?:Unpinned|Pinned)")
_ANY_NODE = re.compile(rf"{_NODE}(?: Unpinned| Pinned)?")
_COMMAND = re.compile(r"olsnodes((?:[_ -]{1,2}[a-z])*)(?:\.txt|\.out)?")
_AGAIN = "run `olsnodes -s -t` again and save its output"


def _olsnodes_options(evidence: Evidence) -> str | None:
    """Return the options in a name such as `olsnodes_-s_-t`, or `None` if the file or the prompt is not named after `olsnodes`."""
    command = _COMMAND.fullmatch(evidence.name.rpartition("/")[2])
    return command[1] if command else None


def _single_spaced(line: str) -> str:
    return " ".join(line[:1000].split())


def recognises(evidence: Evidence) -> bool:
    """Match a Clusterware version, or a node marked Pinned or Unpinned. Other node lists need the name `olsnodes`."""
    lines = [_single_spaced(line) for line in evidence.head.split("\n")]
    node = _PINNED_NODE if _olsnodes_options(evidence) is None else _ANY_NODE
    return any(_VERSION.match(line) or node.fullmatch(line) for line in lines)


def read(evidence: Evidence) -> Iterator[Observation | NameList]:
    """Yield the version and the nodes; `olsnodes -l` shows only its own node, and `-c` the cluster's name."""
    lines, options = lines_of(evidence, _AGAIN), _olsnodes_options(evidence)
    node_pattern = _PINNED_NODE if options is None else _ANY_NODE
    nodes = []
    for number, line in numbered(map(_single_spaced, lines)):
        if version := _VERSION.match(line):
            source = Source(evidence.name, number, "crsctl query crs")
            yield Observation("cluster.service", "oracle-clusterware", source)
            if version[1].startswith("active"):
                yield Observation("cluster.version", version[2], source)
        elif node := node_pattern.fullmatch(line):
            nodes.append((number, node[1]))
    yield from server_facts(servers_in(lines, evidence.name), nodes_listed=bool(nodes))
    if not nodes:
        return
    source = Source(evidence.name, nodes[0][0], "olsnodes")
    yield Observation("cluster.service", "oracle-clusterware", source)
    option_letters = options or ""
    if "c" in option_letters:
        yield Observation("cluster.name", short_printable_text(nodes[0][1]) or "", source)
        return
    checker = LineChecker(evidence.name, _AGAIN)
    whole = checker.all_match(numbered(map(_single_spaced, lines)), node_pattern, _VERSION.match) and "l" not in option_letters
    yield from observe_nodes([machine_name(name) for _, name in nodes], source, whole=whole and len(nodes) > 1)
    checker.raise_if_unrecognised()


READER = Reader(name="oracle-clusterware", reads="`crsctl query crs activeversion`, `olsnodes`", recognises=recognises, read=read)
