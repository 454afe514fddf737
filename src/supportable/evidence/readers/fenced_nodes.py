"""Finds the members that a CIB's fencing devices cover in `pcmk_host_list` or `pcmk_host_map`.

Nothing is inferred for other nodes, because Pacemaker queries a device without a list for the machines it can fence.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from supportable.evidence.readers.fencing_agents import counted
from supportable.evidence.readers.xml import Element
from supportable.facts.fact import Observation, Source

# This agent only waits for a crash dump and does not power anything off.
_ONLY_WAITS = "fence_kdump"


def nodes_fenced(resources: Element, members: Iterable[str], file: str) -> Iterator[Observation]:
    """Yield `nodes.fencing_device` for each member that a device names, unless the device or anything in its group is disabled."""
    named: dict[str, Source] = {}
    for resource in resources.children:
        if any(pair.get("name") == "target-role" and (pair.get("value") or "").lower() == "stopped" for pair in resource.all("nvpair")):
            continue
        for device in (resource,) if resource.tag == "primitive" else resource.all("primitive"):
            agent = device.get("type")
            if device.get("class") != "stonith" or agent == _ONLY_WAITS or not counted([agent])[0]:
                continue
            pairs = {pair.get("name"): pair.get("value") or "" for pair in device.all("nvpair")}
            if pairs.get("pcmk_host_check", "static-list") != "static-list":
                continue
            listed = re.split(r"[\s,;]+", pairs.get("pcmk_host_list", ""))
            mapped = re.findall(r"(?:^|[\s;])([\w.-]{1,255})[:=]", pairs.get("pcmk_host_map", ""))
            for name in listed + mapped:
                named.setdefault(name, Source(file, device.line, "the hosts of a fencing device"))
    yield from (Observation("nodes.fencing_device", True, named[name], name) for name in members if name and name in named)
