"""Reads the `# Virtualization` section of a supportconfig's `basic-environment.txt`.

A supportconfig is SUSE's support archive. The section looks like this:

    Manufacturer:  VMware, Inc.
    Hardware:      VMware Virtual Platform
    Hypervisor:    VMware (hardware platform)
    Identity:      Virtual Machine (hardware platform)

No sample can be redistributed; the format follows SUSE's analysis patterns. `Hypervisor: None` means only that the script detected none, so
the manufacturer and model are checked as well. A Xen or KVM host also reports a hypervisor, and is a "Virtual Machine
Server" (`detectVirtualization` in openSUSE/supportutils).
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.hypervisors import observe_platform
from supportable.evidence.readers.naming.names import observe_by_name
from supportable.evidence.readers.parsing.completeness import unwrapped_lines
from supportable.evidence.readers.parsing.texts import SourcedText, lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.fact import THIS_MACHINE, Observation, Source

# Recognises text with the lines on hypervisor and identity.
_TYPICAL_LINES = re.compile(r"(?m)^Hypervisor: {1,20}\S[^\n]{0,200}\nIdentity: ")
_PAIR = re.compile(r"(Manufacturer|Hardware|Hypervisor|Identity|Type): {1,20}(\S.{0,200})")
_HOST = "Virtual Machine Server"


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the facts from the section."""
    lines = unwrapped_lines(lines_of(evidence, "run supportconfig again"), _PAIR)
    values: dict[str, SourcedText] = {}
    for number, line in lines:
        if pair := _PAIR.fullmatch(line):
            values[pair[1]] = SourcedText(pair[2], Source(evidence.name, number, pair[1]))
    facts = list(observe_platform(values["Manufacturer"], values.get("Hardware"), THIS_MACHINE)) if "Manufacturer" in values else []
    identity, hypervisor = values.get("Identity"), values.get("Hypervisor")
    if identity is not None and identity.text.startswith("Virtual Machine") and not identity.text.startswith(_HOST):
        # A guest has no hardware of its own. The hardware's vendor and model are the facts without an item.
        facts = [observation for observation in facts if observation.item is not None]
        if hypervisor is not None and all(observation.field != "nodes.hypervisor" for observation in facts):
            facts += observe_by_name("evidence/virtualisation", hypervisor.text.split()[0], hypervisor.source, THIS_MACHINE)
        facts.append(Observation("nodes.virtual", True, identity.source, THIS_MACHINE))
    yield from facts


READER = Reader(
    name="supportconfig-virtualization",
    reads="the section `# Virtualization` of a supportconfig",
    recognises=head_has(_TYPICAL_LINES),
    read=read,
)
