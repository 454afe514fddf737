"""Reads cman's `/etc/cluster/cluster.conf`: the cluster's name, members, votes and fencing devices.

    <cluster name="web">
      <cman two_node="1" expected_votes="1"/>
      <clusternodes> <clusternode name="n1"/> <clusternode name="n2"/> </clusternodes>
      <fencedevices> <fencedevice agent="fence_pcmk"/> </fencedevices>
    </cluster>

No sample can be redistributed; the format follows published examples. Services under `rm` indicate rgmanager. `fence_pcmk` indicates
Pacemaker, whose fencing devices are in the CIB instead.
"""

import re
from collections.abc import Iterator

from supportable.evidence.fencing.agents import count_real_devices
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.completeness import observe_nodes
from supportable.evidence.readers.parsing.xml import Element, read_partial_xml, root_tag
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import Observation, Source


def recognises(evidence: Evidence) -> bool:
    """Match an XML document `cluster` with the nodes of cman."""
    return root_tag(evidence.head) == "cluster" and "<clusternode" in evidence.head


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the configuration. Lists and counts come only from closed sections without placeholder text."""
    root, unclosed, syntax_error = read_partial_xml(evidence)

    def source(element: Element) -> Source:
        return Source(evidence.name, element.line, element.tag)

    def is_intact(section: Element) -> bool:
        return section not in unclosed and not section.text.strip()

    yield Observation("cluster.stack", "cman", source(root))
    if name := short_printable_text(root.get("name")):
        yield Observation("cluster.name", name, source(root))
    if (cman := root.child("cman")) is not None:
        if cman.get("two_node") in ("0", "1"):
            yield Observation("cluster.two_node", cman.get("two_node") == "1", source(cman))
        votes = cman.get("expected_votes") or ""
        if re.fullmatch("[0-9]{1,9}", votes):
            yield Observation("cluster.expected_votes", int(votes), source(cman))
    if (nodes := root.child("clusternodes")) is not None:
        names = [machine_name(node.get("name")) for node in nodes.all("clusternode")]
        yield from observe_nodes(names, source(nodes), whole=is_intact(nodes))
    devices, rgmanager = root.child("fencedevices"), root.child("rm")
    agents = [] if devices is None else [device.get("agent") for device in devices.all("fencedevice")]
    if devices is not None and "fence_pcmk" in agents:
        yield Observation("cluster.service", "pacemaker", source(devices))
    elif rgmanager is not None and any(entry.tag in ("service", "vm") for entry in rgmanager.children):
        yield Observation("cluster.service", "red-hat-cluster-suite", source(rgmanager))
        if devices is not None and is_intact(devices):
            count, note = count_real_devices(agents)
            yield Observation("cluster.fencing_devices", count, Source(evidence.name, devices.line, f"fencedevices{note}"))
    if syntax_error is not None:
        raise syntax_error


READER = Reader(name="cman-cluster-conf", reads="`cluster.conf` of cman", recognises=recognises, read=read)
