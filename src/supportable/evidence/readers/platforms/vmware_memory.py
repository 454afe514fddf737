"""Extracts whether vSphere can take memory from a guest, from the collector's `stat balloon` and `stat memres` of VMware Tools.

`balloon` is the memory that the host has taken back, and `memres` the memory that is reserved for the guest. Both look like `4096 MB`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observed
from supportable.facts.fact import THIS_MACHINE, Observation

_FIELD = "nodes.dynamic_memory"
_MEGABYTE = 1024**2


def guest_memory(memory: PowerShellObject) -> Iterator[Observation]:
    """Yield the fact if memory was taken, or if all of it is reserved. An empty balloon alone shows nothing."""
    total = memory.get("TotalPhysicalMemory")
    if _parse_bytes(memory.word("balloon")):
        yield observed(_FIELD, True, memory, "VMware Tools, stat balloon", THIS_MACHINE)
    elif total is not None and 0 < (total.number or 0) <= _parse_bytes(memory.word("memres")):
        yield observed(_FIELD, False, memory, "VMware Tools, stat memres", THIS_MACHINE)


def _parse_bytes(text: str) -> int:
    size = re.fullmatch(r"([0-9]{1,9}) MB", text.strip())
    return int(size[1]) * _MEGABYTE if size else 0
