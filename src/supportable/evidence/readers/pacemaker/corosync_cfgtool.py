"""Reads `corosync-cfgtool -s`: the transport, and the number and addresses of the links, regardless of their state.

    Local node ID 1, transport knet
    LINK ID 0 udp
        addr = 10.0.0.1
        status:
            nodeid: 1: localhost

The real sample is from corosync 3.1 on a lab cluster; the corosync 2 format (`RING ID`) follows its manual page. The protocol shown for a
link is the one in use, not the configured one, and is ignored.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.parsing.completeness import LineChecker, numbered
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, LinkAddresses, NodeIdentity, Reader, ReaderOutput, head_has
from supportable.facts.fact import Observation, Source
from supportable.facts.fields import FIELDS

# Recognises text with the line that names the local node, or with the first link.
_TYPICAL_LINE = re.compile(
    r"(?:\A|\n)Local node ID [0-9]{1,12}(?:, transport [a-z]{2,10})?\r?\n|(?:\A|\n)(?:LINK|RING) ID 0\b.{0,40}\n\s{0,16}(?:addr|id)\s+="
)
_TRANSPORT = re.compile(r"Local node ID [0-9]{1,12}, transport ([a-z]{2,10})")
_LOCAL_ID = re.compile(r"Local node ID ([0-9]{1,12})\b")
_AGAIN = "run `corosync-cfgtool -s` again and save its output"
# The heading, and the lines under a link: `addr = 10.0.0.1`, `status:`, `nodeid: 1: connected`, `id = 10.0.0.1`.
_OTHER_LINE = re.compile(r"Printing (?:ring|link) status\.|Local node ID .*|(?:addr|id|status)\s*(?:=|:).*|node(?:id)?\s*[0-9]{0,12}\s*:.*")
_ADDRESS = re.compile(r"(?:addr|id)\s*= ([0-9a-f.:]{3,45})")
_LINK = re.compile(r"(?:LINK|RING) ID ([0-9]{1,2})(?:[ \t].{0,40})?")


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts. Raise `UnreadableEvidence` for binary data, or if an unknown line kept the links from being counted."""
    line_of_link: dict[str, int] = {}
    link_sizes: list[int] = []  # How many lines each link has below its heading.
    lines = numbered(lines_of(evidence, _AGAIN))
    for number, line in lines:
        text = line.strip()
        transport = _TRANSPORT.fullmatch(text)
        if transport is not None and transport[1] in FIELDS["cluster.transport"].values:
            yield Observation("cluster.transport", transport[1], Source(evidence.name, number, "transport"))
        if local_id := _LOCAL_ID.match(text):
            yield NodeIdentity(name="", node_id=int(local_id[1]), addresses=(), source=Source(evidence.name, number), is_local=True)
        if link := _LINK.fullmatch(text):
            line_of_link.setdefault(link[1], number)
            link_sizes.append(0)
        elif link_sizes and text:
            link_sizes[-1] += 1

    checker = LineChecker(evidence.name, _AGAIN)
    # All links have the same number of lines. If the last has fewer, the text is truncated and links may be missing.
    if len(set(link_sizes)) == 1 and checker.all_match(lines, _LINK, _OTHER_LINE):
        source = Source(evidence.name, min(line_of_link.values()), "links")
        yield Observation("cluster.links", len(line_of_link), source)
        matches = (_ADDRESS.fullmatch(line.strip()) for _, line in lines)
        addresses = tuple(match[1] for match in matches if match)
        if len(addresses) == len(line_of_link):
            yield LinkAddresses(addresses, source)
    checker.raise_if_unrecognised()


READER = Reader(name="corosync-cfgtool", reads="the output of `corosync-cfgtool -s`", recognises=head_has(_TYPICAL_LINE), read=read)
