"""Reads `clustat` output from Red Hat's rgmanager: the cluster service, name, quorum and members.

    Cluster Status for web @ Mon Jan  5 10:00:00 2015
    Member Status: Quorate
     Member Name   ID   Status
     n1             1   Online, Local, rgmanager

No sample can be redistributed; the format follows published examples. Members without rgmanager are not shown (Red Hat Cluster Suite
manual, "Member Status for clustat"), so the list is treated as incomplete. A quorum disk is listed among the members but is not a node.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.fact import Observation, Source

# Recognises text with the `Member Status` line of `clustat`.
_TYPICAL_LINE = re.compile(r"(?:^|\n)[ \t]*Member Status: (?:Quorate|Inquorate)\b")
_NAME = re.compile(r"Cluster Status for (\S{1,80}) @ .{1,60}")
_QUORUM = re.compile(r"Member Status: (Quorate|Inquorate)\b.*")
_MEMBER = re.compile(r"(?![0-9]+\s)(\S{1,255})[ \t]+(?:[0-9]{1,5}[ \t]+)?(?:Online|Offline)(?:, (?:Local|rgmanager|Estranged|RG-Master))*")


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the facts from the lines."""
    for number, line in enumerate(lines_of(evidence, "run `clustat` again and save its output"), 1):
        stripped_line = line.strip()
        cluster = _NAME.fullmatch(stripped_line)
        name = short_printable_text(cluster[1]) if cluster else None
        if name is not None:
            yield Observation("cluster.name", name, Source(evidence.name, number, "Cluster Status"))
        elif quorum := _QUORUM.fullmatch(stripped_line):
            yield Observation("cluster.service", "red-hat-cluster-suite", Source(evidence.name, number, "clustat"))
            yield Observation("cluster.have_quorum", quorum[1] == "Quorate", Source(evidence.name, number, "Member Status"))
        elif member := _MEMBER.fullmatch(stripped_line):
            machine = machine_name(member[1])
            if machine:
                yield Observation(field="nodes", value=machine, source=Source(evidence.name, number, "Member Name"), item=machine)


READER = Reader(name="clustat", reads="the output of `clustat`", recognises=head_has(_TYPICAL_LINE), read=read)
