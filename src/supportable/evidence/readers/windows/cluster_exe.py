"""Reads `cluster node` and `cluster resource` output from the legacy Windows `cluster.exe`: the cluster service and its nodes.

    Listing status for all available nodes:

    Node           Node ID Status
    -------------- ------- ---------------------
    N1                   1 Up

No sample can be redistributed; the format follows published examples. The table has no end marker, so the node list is treated as
incomplete.
"""

import re
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.parsing.texts import find_line, lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.fact import Observation, Source

# With `_TITLES`, recognises text with the line that `cluster.exe` writes above its tables, or with the headers of its nodes.
_TYPICAL_LINE = re.compile(r"(?:^|\n)Listing status (?:for all available (?:nodes|resources|resource groups):|for node ')")
_TITLES = re.compile(r"^Node +Node ID +Status\r?$", re.MULTILINE)
_NODE = re.compile(r"(\S{1,255})[ \t]+[0-9]{1,5}[ \t]+(?:Up|Down|Paused|Joining|Unavailable)")
_AGAIN = "run `cluster node` again and save its output"


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the service and the nodes."""
    lines = lines_of(evidence, _AGAIN)
    heading_number = find_line(lines, lambda line: line.startswith("Listing status ") or _TITLES.match(line))
    if heading_number is None:
        raise UnreadableEvidence("it contains no list", Place(evidence.name, 1), _AGAIN)
    yield Observation("cluster.service", "mscs", Source(evidence.name, heading_number, "cluster.exe"))
    if "resource" in lines[heading_number - 1]:
        return
    for number, line in enumerate(lines[heading_number:], heading_number + 1):
        match = _NODE.fullmatch(line.strip())
        if match is not None and (name := machine_name(match[1])):
            yield Observation(field="nodes", value=name, source=Source(evidence.name, number, "cluster node"), item=name)


READER = Reader(
    name="cluster-exe", reads="the outputs of `cluster node` and `cluster resource`", recognises=head_has(_TYPICAL_LINE, _TITLES), read=read
)
