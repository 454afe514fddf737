"""Reads EXPRESSCLUSTER's `clpstat` output, with or without `--long`: the cluster service, its name and its servers.

    Cluster : web
    <server>
     *server1 .........: Online
        lankhb1        : Normal  Kernel Mode LAN Heartbeat
    <group>

No sample can be redistributed; the format follows output in NEC's public repositories. Server names are padded with dots, unlike the
heartbeats under them. A name without dots may be truncated, so the list is then treated as incomplete.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.completeness import Line, LineChecker, observe_nodes
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput, head_has
from supportable.facts.fact import Observation, Source

_AGAIN = "run `clpstat --long` again and save its output"
# Recognises text with the cluster's name above its servers.
_TYPICAL_LINES = re.compile(r"(?m)^[ \t]{0,12}Cluster : \S{1,80}\s{1,40}<server>")
_NAME = re.compile(r"Cluster : (\S{1,80})")
_SERVER = re.compile(r"\*?([\w.-]{1,255}) \.{1,255}: [A-Z].{0,200}")
_HEARTBEAT = re.compile(r"[a-z]{1,12}(?:hb|np)[0-9]{1,3} {1,255}: [A-Z].{0,200}")


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts from the first status in the text. The list of servers is complete only if another section follows it."""
    server_lines: list[Line] = []
    heading_line = 0  # Of `<server>`, once it is found.
    has_end = False
    for number, line in enumerate(map(str.strip, lines_of(evidence, _AGAIN)), 1):
        if heading_line:
            if line in ("<group>", "<monitor>") or line.startswith("====="):
                has_end = True
                break
            server_lines.append((number, line))
        elif line == "<server>":
            heading_line = number
        elif cluster := _NAME.fullmatch(line):
            name = short_printable_text(cluster[1])
            if name:
                yield Observation("cluster.service", "expresscluster", Source(evidence.name, number, "clpstat"))
                yield Observation("cluster.name", name, Source(evidence.name, number, "Cluster"))

    servers = (_SERVER.fullmatch(line) for _, line in server_lines)
    names = [machine_name(server[1]) for server in servers if server]
    checker = LineChecker(evidence.name, _AGAIN)
    is_complete = has_end and checker.all_match(server_lines, _SERVER, _HEARTBEAT)
    yield from observe_nodes(names, Source(evidence.name, heading_line, "server"), whole=is_complete)
    checker.raise_if_unrecognised()


READER = Reader(
    name="expresscluster-clpstat", reads="the output of `clpstat` of EXPRESSCLUSTER", recognises=head_has(_TYPICAL_LINES), read=read
)
