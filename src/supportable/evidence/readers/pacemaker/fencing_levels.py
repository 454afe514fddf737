"""Parses the fencing levels of a CIB (Pacemaker's XML configuration), of `crm configure show`, and of `pcs` from 0.9 to 0.12.

A level is a list of devices that together fence a target: a node, or the nodes that a pattern or an attribute selects.

>>> [(level.target, level.devices) for level in pcs_levels([(1, "Target: n1"), (2, "Level 1 - apc1,apc2")])]
[('n1', ('apc1', 'apc2'))]
"""

import re
from collections.abc import Iterable, Iterator

from supportable.evidence.fencing.records import Level, TargetKind
from supportable.evidence.readers.parsing.completeness import Line
from supportable.evidence.readers.parsing.xml import Element

# `Target: n1`, `Target (regexp): n.*`
PCS_TARGET = re.compile(r"(?:Target|Node)(?: \((\w{1,20})\))?: (.{1,300})")
PCS_LEVEL = re.compile(r"Level [0-9]{1,2}(?: -|:) ([^()]{1,2000})(?:\(id: ?\S{1,300}\))?")
_NAME = re.compile(r"[\w.-]+")


def cib_levels(topology: Element) -> Iterator[Level]:
    """Yield the levels in a `fencing-topology`."""
    for level in topology.children:
        devices = _split_devices(level.get("devices") or "")
        if pattern := level.get("target-pattern"):
            yield Level(pattern, devices, TargetKind.PATTERN)
        elif attribute := level.get("target-attribute"):
            yield Level(f"{attribute}={level.get('target-value')}", devices, TargetKind.ATTRIBUTE)
        else:
            yield Level(level.get("target") or "", devices)


def crm_levels(definition: str) -> Iterator[Level]:
    """Yield the levels of a `fencing_topology`. Those without a target are for every node.

    >>> [level[:2] for level in crm_levels("fencing_topology n1: a,b c pattern:n.* d")]
    [('n1', ('a', 'b')), ('n1', ('c',)), ('n.*', ('d',))]
    """
    target, kind = "", TargetKind.PATTERN
    for word in definition.replace('"', "").split()[1:]:
        if word.endswith(":"):
            target, kind = word.removesuffix(":"), TargetKind.NAME
        elif word.startswith("pattern:"):
            target, kind = word.removeprefix("pattern:"), TargetKind.PATTERN
        elif word.startswith("attr:"):
            target, kind = word.removeprefix("attr:"), TargetKind.ATTRIBUTE
        else:
            yield Level(target, _split_devices(word), kind)


def pcs_levels(lines: Iterable[Line]) -> Iterator[Level]:
    """Yield the levels among these stripped lines."""
    target, kind = "", TargetKind.NAME
    for _, text in lines:
        if heading := PCS_TARGET.fullmatch(text):
            target, kind = heading[2], _classify_target(heading[1], heading[2])
        elif level := PCS_LEVEL.fullmatch(text):
            yield Level(target, _split_devices(level[1]), kind)


def _classify_target(label: str | None, target: str) -> TargetKind:
    """Return how a target selects its nodes. Older versions of `pcs` print no label such as `(regexp)`, so the target's form counts too."""
    if "=" in target:
        return TargetKind.ATTRIBUTE
    return TargetKind.NAME if label != "regexp" and _NAME.fullmatch(target) else TargetKind.PATTERN


def _split_devices(text: str) -> tuple[str, ...]:
    return tuple(text.replace(",", " ").split())
