"""Reads `hastatus -sum` from Veritas Cluster Server (InfoScale Availability): the cluster service and all configured systems.

    -- SYSTEM STATE
    -- System   State     Frozen
    A  n1       RUNNING   0
    -- GROUP STATE

No sample was available. The format follows published examples, and the states follow the Cluster Server Administrator's Guide, appendix
"Cluster and system states". Without `-sum`, `hastatus` prints continuously in a format that is not recognised.
"""

import re
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.parsing.completeness import Line, LineChecker, observe_nodes
from supportable.evidence.readers.parsing.texts import find_line, lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.fact import NameList, Observation, Source

# Recognises text with the headers of the states of systems.
_TYPICAL_LINE = re.compile(r"(?:\A|\n)-- ?System[ \t]{1,80}State[ \t]{1,80}Frozen")
_SYSTEM = re.compile(r"A[ \t]{1,20}(\S{1,255})[ \t]{1,80}([A-Z][A-Z_]{2,40})[ \t]{1,80}[0-9]")
_TITLES = re.compile(r"-- ?System[ \t]+State[ \t]+Frozen")
_AGAIN = "run `hastatus -sum` again and save its output"


def read(evidence: Evidence) -> Iterator[Observation | NameList]:
    """Yield the service and the systems; raise `UnreadableEvidence` when it is truncated among them."""
    lines = lines_of(evidence, _AGAIN)
    heading_line = find_line(lines, lambda line: line.replace(" ", "") == "--SYSTEMSTATE" or _TITLES.match(line))
    if heading_line is None:
        raise UnreadableEvidence("it contains no system states", Place(evidence.name, 1), _AGAIN)
    source = Source(evidence.name, heading_line, "SYSTEM STATE")
    yield Observation("cluster.service", "veritas-cluster-server", source)
    names: list[str] = []
    system_lines: list[Line] = []
    for number, line in enumerate(lines[heading_line:], heading_line + 1):
        starts_next_section = line.startswith("--") and "System " not in line
        if starts_next_section and names:
            break
        system_lines.append((number, line))
        match = _SYSTEM.fullmatch(line.strip())
        if match is not None:
            names.append(machine_name(match[1]))
    else:  # No other section follows.
        yield from observe_nodes(names, source, whole=False)
        raise UnreadableEvidence("it ends in the middle of the system states", Place(evidence.name, len(lines)), _AGAIN)
    checker = LineChecker(evidence.name, _AGAIN)
    yield from observe_nodes(names, source, whole=checker.all_match(system_lines, _SYSTEM, _TITLES))
    checker.raise_if_unrecognised()


READER = Reader(
    name="veritas-hastatus", reads="the output of `hastatus -sum` of Veritas Cluster Server", recognises=head_has(_TYPICAL_LINE), read=read
)
