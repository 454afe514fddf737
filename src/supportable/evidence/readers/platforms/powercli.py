"""Extracts the hypervisor from PowerCLI's `Get-VMHost`, and its version if all hosts have the same one.

The hosts are not cluster nodes, and the list does not show where each guest runs, so the facts go to the node that the file is assigned to.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.naming.hypervisors import vsphere_version
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observed
from supportable.facts.fact import THIS_MACHINE, Observation


def vsphere_hosts(hosts: Sequence[PowerShellObject]) -> Iterator[Observation]:
    """Yield the guests' hypervisor facts from a list of hosts."""
    if not hosts:
        return
    yield observed("nodes.hypervisor", "vmware", hosts[0], "Get-VMHost", THIS_MACHINE)
    versions = {host.word("Version") for host in hosts}
    if len(versions) > 1:
        return
    [version] = versions
    if re.fullmatch(r"[0-9]{1,2}(?:\.[0-9]{1,2}){2}", version):
        yield observed("nodes.hypervisor_version", vsphere_version(version), hosts[0], "Get-VMHost Version", THIS_MACHINE)
