"""Reads SIOS LifeKeeper's `lcdstatus` (detailed, `-q` or `-e`): the cluster service and its machines.

The short formats show only machines with resources or communication paths, so only the detailed one gives a complete list:

    The following LifeKeeper machines are known:
      machine=n1 state=ALIVE
      machine=n2 state=DEAD
    The following LifeKeeper network connections exist:

No sample was available; the format follows "Detailed Status Display" and "Short Status Display" (docs.us.sios.com).
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.parsing.completeness import LineChecker, observe_nodes
from supportable.evidence.readers.parsing.texts import find_line, lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.fact import NameList, Observation, Source

# With `_DETAILED`, recognises text with the headers of the columns, or with a sentence of the detailed form.
_SHORT = re.compile(r"(?:\A|\n)(?:LOCAL|BACKUP)[ \t]{1,80}TAG[ \t]{1,80}ID[ \t]{1,80}STATE[ \t]{1,80}PRIO[ \t]{1,80}PRIMARY")
_DETAILED = re.compile(r"(?:\A|\n)(?:The following LifeKeeper machines are known:|ROOT OF RESOURCE HIERARCHY)")
_MACHINES_HEADING = "The following LifeKeeper machines are known:"
_NEXT_HEADING = re.compile(r"The following LifeKeeper .{1,80}|[A-Z][A-Za-z ]{3,60}")
_AGAIN = "run `lcdstatus` again and save its output"
# A communication path of the short forms: the machine at its other end, its kind, addresses or device, state and priority.
_PATH = re.compile(r"([\w.-]{1,255})\s{1,80}(?:TCP|TTY|DISK)\s{1,80}\S{1,200}\s{1,80}(?:ALIVE|DEAD)(?:\s{1,80}\S{1,4})?")
_MACHINE = re.compile(r'machine=(\S{1,255}) state="?([A-Z]{2,20})"?')


def read(evidence: Evidence) -> Iterator[Observation | NameList]:
    """Yield the facts from the output; raise `UnreadableEvidence` for binary data."""
    lines = lines_of(evidence, _AGAIN)
    heading_line = find_line(lines, lambda line: _SHORT.match(line) or _DETAILED.match(line))
    yield Observation("cluster.service", "lifekeeper", Source(evidence.name, heading_line or 1, "lcdstatus"))
    if heading_line is not None and lines[heading_line - 1].startswith("LOCAL"):
        # The first column of the row below `LOCAL TAG ID ...` is the machine that printed it.
        first_row = lines[heading_line].split() if heading_line < len(lines) else []
        if first_row:
            yield from observe_nodes([machine_name(first_row[0])], Source(evidence.name, heading_line + 1, "LOCAL"), whole=False)
    for number, line in enumerate(lines, 1):
        if path := _PATH.fullmatch(line.strip()):
            yield from observe_nodes([machine_name(path[1])], Source(evidence.name, number, "MACHINE"), whole=False)
    if _MACHINES_HEADING in lines:
        yield from _read_known_machines(lines, evidence.name)


def _read_known_machines(lines: list[str], file: str) -> Iterator[Observation | NameList]:
    """Yield the list of the detailed format. Raise `UnreadableEvidence` if a line that is no heading ends it."""
    heading_line = lines.index(_MACHINES_HEADING) + 1
    checker = LineChecker(file, _AGAIN)
    names: list[str] = []
    is_complete = False
    for number, line in enumerate(lines[heading_line:], heading_line + 1):
        if machine := _MACHINE.fullmatch(line.strip()):
            names.append(machine_name(machine[1]))
        elif line.strip():
            # A heading after the machines shows that the list is not truncated.
            is_complete = checker.all_match([(number, line)], _NEXT_HEADING)
            break
    yield from observe_nodes(names, Source(file, heading_line, "known machines"), whole=is_complete)
    checker.raise_if_unrecognised()


READER = Reader(
    name="lifekeeper-lcdstatus",
    reads="the output of `lcdstatus` of LifeKeeper, detailed, `-q` or `-e`",
    recognises=head_has(_SHORT, _DETAILED),
    read=read,
)
