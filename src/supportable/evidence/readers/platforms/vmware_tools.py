"""Reads the host's vSphere version from `vmware-toolbox-cmd stat raw text session` (`VMwareToolboxCmd.exe` on Windows).

The line `version = VMware ESX 8.0.2 build-22380479` gives the hypervisor `vmware` and its version 8.0.2.

No sample was available; the format follows the tests of RedHatInsights/insights-core (`open_vm_tools`), and NetXMS parses it the same way.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.naming.hypervisors import vsphere_version
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, head_has
from supportable.facts.fact import THIS_MACHINE, Observation, Source

# Recognises text with the line that names the host's version.
_VERSION = re.compile(r"^[ \t]{0,12}version = VMware ESXi? ([0-9]{1,2}(?:\.[0-9]{1,2}){2})(?:\.[0-9]{1,5})? build-", re.MULTILINE)


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the hypervisor and its version."""
    for number, line in enumerate(lines_of(evidence, "run `vmware-toolbox-cmd stat raw text session` again"), 1):
        if (match := _VERSION.match(line)) is not None:
            source = Source(evidence.name, number, "VMware Tools, version")
            yield Observation("nodes.hypervisor", "vmware", source, THIS_MACHINE)
            yield Observation("nodes.hypervisor_version", vsphere_version(match[1]), source, THIS_MACHINE, written=match[1])


READER = Reader(
    name="vmware-tools", reads="`vmware-toolbox-cmd stat raw text session` in a guest", recognises=head_has(_VERSION), read=read
)
