"""Reads `dlm_tool ls`, which shows that DLM is in use even if the cluster did not start it.

No sample can be redistributed; the format follows `do_list` in dlm_tool's source, which prints the heading only if there is a lockspace.
A node has none while it is stopped or in standby, so nothing follows from an empty output.
"""

from collections.abc import Iterator

from supportable.evidence.readers.parsing.texts import find_line, lines_of
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import Observation, Source

_HEADING = "dlm lockspaces"


def recognises(evidence: Evidence) -> bool:
    """Match text with the heading on a line of its own."""
    return any(line.strip() == _HEADING for line in evidence.head.split("\n"))


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield that the cluster uses DLM."""
    lines = lines_of(evidence, "run `dlm_tool ls` again and save its output")
    if number := find_line(lines, lambda line: line.strip() == _HEADING):
        yield Observation("cluster.resilient_storage", True, Source(evidence.name, number, _HEADING))


READER = Reader(name="dlm-lockspaces", reads="the output of `dlm_tool ls`", recognises=recognises, read=read)
