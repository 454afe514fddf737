"""The section `# Virtualization` of a supportconfig's `basic-environment.txt` -> whether the machine is virtual, and under what.

No sample may be kept here; the form is that which SUSE's own analysis patterns quote. `Hypervisor: None` says only that the script found
none, so manufacturer and model are read as from any firmware. A host of Xen names its hypervisor too, and is no virtual machine.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from supportable.evidence.readers.hypervisors import Told, machine_kind
from supportable.evidence.readers.names import observed_by_name
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.evidence.readers.texts import lines_of, plain
from supportable.evidence.readers.understood import unbroken
from supportable.facts.fact import THIS_MACHINE, Observation, Source

_OPENS = re.compile(rb"(?m)^Hypervisor: {1,20}\S[^\n]{0,200}\nIdentity: ")
_PAIR = re.compile(r"(Manufacturer|Hardware|Hypervisor|Identity|Type): {1,20}(\S.{0,200})")


def recognises(evidence: Evidence) -> bool:
    """Text with the lines on hypervisor and identity."""
    return _OPENS.search(plain(evidence.head)) is not None


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield what the section says."""
    lines = unbroken(lines_of(evidence, "run supportconfig again"), _PAIR)
    values = {pair[1]: Told(pair[2], Source(evidence.name, number, pair[1])) for number, line in lines if (pair := _PAIR.fullmatch(line))}
    found = list(machine_kind(values["Manufacturer"], values.get("Hardware"), THIS_MACHINE)) if "Manufacturer" in values else []
    identity, hypervisor = values.get("Identity"), values.get("Hypervisor")
    if identity is not None and identity.text.startswith("Virtual Machine"):
        found = [observation for observation in found if observation.item is not None]
        if hypervisor is not None and all(observation.field != "nodes.hypervisor" for observation in found):
            found += observed_by_name("evidence/virtualisation", hypervisor.text.split()[0], hypervisor.source, THIS_MACHINE)
        found.append(Observation("nodes.virtual", True, identity.source, THIS_MACHINE))
    yield from found


READER = Reader(
    name="supportconfig-virtualization", reads="the section `# Virtualization` of a supportconfig", recognises=recognises, read=read
)
