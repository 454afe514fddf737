"""Reads `dmidecode`: whether a machine is virtual, and its hypervisor, cloud or hardware.

    Handle 0x0001, DMI type 1, 27 bytes
    System Information
        Manufacturer: VMware, Inc.
        Product Name: VMware7,1

The real samples are from Red Hat Insights. It uses the first System Information structure and the markers of Azure and AWS. Output without
System Information (`dmidecode -t 9`) is reported as not read.
"""

import re
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.hypervisors import cloud_of_chassis, observe_platform
from supportable.evidence.readers.parsing.completeness import unwrapped_lines
from supportable.evidence.readers.parsing.texts import SourcedText, lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.fact import THIS_MACHINE, Observation, Source

# Recognises text with a handle of the DMI table, or its System Information.
_TYPICAL_LINE = re.compile(
    r"(?:\A|\n)Handle 0x[0-9A-Fa-f]{4,8}, DMI type [0-9]{1,3}, |(?:\A|\n)System Information\r?\n[ \t]{0,8}Manufacturer: "
)
_PAIR = re.compile(r"[ \t]{0,8}(Manufacturer|Product Name|Version|Asset Tag): (.{1,200})")
# How the command's lines begin. If a line is followed by text that begins otherwise, it may have been wrapped, and is not used.
_LINE_START = re.compile(r"[ \t]+\S|Handle 0x|[A-Z][A-Za-z -]{2,40}:")
_AGAIN = "run `dmidecode` as root, whole or with `-t system`"
_AWS_CITATION = "foreman_rh_cloud, cloud of a host by its BIOS version"


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the facts from the structures; raise `UnreadableEvidence` when there is no System Information."""
    section = ""
    values: dict[tuple[str, str], SourcedText] = {}
    lines = lines_of(evidence, _AGAIN)
    for number, line in unwrapped_lines(lines, _LINE_START):
        if line and not line[0].isspace() and ":" not in line:
            section = line.strip()
        pair = _PAIR.fullmatch(line)
        if pair is not None:
            values.setdefault((section, pair[1]), SourcedText(pair[2].strip(), Source(evidence.name, number, f"{section}, {pair[1]}")))
    vendor, model, version = (values.get(("System Information", title)) for title in ("Manufacturer", "Product Name", "Version"))
    if vendor is None and model is None:
        raise UnreadableEvidence("it has no System Information", Place(evidence.name, len(lines)), _AGAIN)
    yield from cloud_of_chassis(values.get(("Chassis Information", "Asset Tag")), THIS_MACHINE)
    is_xen = vendor is not None and vendor.text == "Xen"
    if is_xen and version is not None and version.text.endswith(".amazon"):
        yield version.observe("nodes.cloud", "aws", THIS_MACHINE)._replace(named_by=_AWS_CITATION)
    yield from observe_platform(vendor, model, THIS_MACHINE)


READER = Reader(name="dmidecode", reads="the output of `dmidecode`", recognises=head_has(_TYPICAL_LINE), read=read)
