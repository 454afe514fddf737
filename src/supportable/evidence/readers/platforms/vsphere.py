"""Extracts facts about vSphere: its version from PowerCLI's `Get-VMHost`, and from VMware Tools whether it takes a guest's memory.

The hosts are not cluster nodes, and the list does not show where each guest runs, so the facts go to the node that the file is assigned to.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.naming.hypervisors import vsphere_version
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at
from supportable.facts.fact import THIS_MACHINE, Observation


def vsphere_host_facts(hosts: Sequence[PowerShellObject]) -> Iterator[Observation]:
    """Yield the guests' hypervisor, and its version if all hosts have the same one."""
    if not hosts:
        return
    yield observe_at("nodes.hypervisor", "vmware", hosts[0], "Get-VMHost", THIS_MACHINE)
    versions = {host.word("Version") for host in hosts}
    if len(versions) > 1:
        return
    [version] = versions
    if re.fullmatch(r"[0-9]{1,2}(?:\.[0-9]{1,2}){2}", version):
        yield observe_at("nodes.hypervisor_version", vsphere_version(version), hosts[0], "Get-VMHost Version", THIS_MACHINE)


def guest_memory_facts(memory: PowerShellObject) -> Iterator[Observation]:
    """Yield whether vSphere can take memory from a guest: it has, or all of it is reserved. An empty balloon alone shows nothing.

    The collector asks VMware Tools for `stat balloon`, the memory that the host has taken back, and for `stat memres`, the memory that is
    reserved for the guest. Both look like `4096 MB`.
    """
    total = memory.get("TotalPhysicalMemory")
    if _parse_bytes(memory.word("balloon")):
        yield observe_at("nodes.dynamic_memory", True, memory, "VMware Tools, stat balloon", THIS_MACHINE)
    elif total is not None and 0 < (total.number or 0) <= _parse_bytes(memory.word("memres")):
        yield observe_at("nodes.dynamic_memory", False, memory, "VMware Tools, stat memres", THIS_MACHINE)


def _parse_bytes(text: str) -> int:
    size = re.fullmatch(r"([0-9]{1,9}) MB", text.strip())
    return int(size[1]) * 1024**2 if size else 0
