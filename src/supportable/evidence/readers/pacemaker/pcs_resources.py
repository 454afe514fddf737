"""Parses the resources that `pcs config` and `pcs stonith config` print. Here, `ip` has the parent `web`, and one operation:

Group: web
 Resource: ip (class=ocf provider=heartbeat type=IPaddr2)
  Attributes: ip=10.0.0.9
  Operations: monitor interval=10s
"""

import re
from collections.abc import Iterable
from typing import NamedTuple

from supportable.evidence.readers.pacemaker import pacemaker_resources
from supportable.evidence.readers.pacemaker.pacemaker_resources import Resource
from supportable.evidence.readers.parsing.completeness import Line
from supportable.facts.fact import Source

RESOURCE_LINE = re.compile(r"Resource: (\S{1,200}) \(class=(\w{1,20})(?: provider=([\w.-]{1,80}))? type=([\w.@:/\\-]{1,120})\)")
FENCING_DEVICE = re.compile(r"Resource: \S{1,200} \(class=stonith type=[\w/-]{1,80}\)")
# The lines under a resource: attribute groups, values and operations.
SETTING_LINE = re.compile(
    r"(?!Resource\b)(?:[A-Z][A-Za-z ]{2,40}|[a-z][a-z_-]{1,40}):(?: .{0,400})?|(?:[a-z_-]{1,40} |\")?[\w.-]{1,80}=.{0,400}"
)
_PARENT = re.compile(r"(Group|Clone|Master|Bundle): (\S{1,200})")
_OPERATION = re.compile(r"(?:Operations: )?([a-z][a-z_-]{1,40})(?:: \S| [\w-]{1,80}=)")
_DEPTH = 3
"""The deepest nesting is a resource in a group in a clone."""


class _Block(NamedTuple):
    """A resource, group, clone or bundle: its indentation, and the pairs and operations in its own lines."""

    kind: str
    name: str
    indent: int
    pairs: dict[str, str]
    operations: list[tuple[str, dict[str, str]]]

    def add(self, text: str) -> None:
        """Add a line below the block's heading. Older versions print an operation on one line, newer ones its settings on the next."""
        pairs = pacemaker_resources.pairs_in(text)
        self.pairs.update(pairs)
        if operation_start := _OPERATION.match(text):
            self.operations.append((operation_start[1], pairs))
        elif self.operations:
            self.operations[-1][1].update(pairs)


def pcs_resources(lines: Iterable[Line], file: str) -> list[Resource]:
    """Return the resources in these lines, whose indentation shows the group or clone that each belongs to."""
    resources: list[tuple[Resource, list[_Block]]] = []
    open_blocks: list[_Block] = []  # The current block, and then those around it.
    for number, line in lines:
        text = line.strip()
        resource, parent = RESOURCE_LINE.fullmatch(text), _PARENT.fullmatch(text)
        if resource is None and parent is None:
            if open_blocks and not text.startswith("Description:"):
                open_blocks[0].add(text)
            continue
        kind, _, after_kind = text.partition(": ")
        block = _Block(kind, after_kind.partition(" ")[0], indent=len(line) - len(line.lstrip()), pairs={}, operations=[])
        open_blocks = [block, *(outer for outer in open_blocks if outer.indent < block.indent)][:_DEPTH]
        if resource is not None:
            agent = pacemaker_resources.normalise_agent(":".join(resource.groups("")[1:]))
            resources.append((Resource(resource[1], agent, Source(file, number), block.pairs), open_blocks))
        elif parent is not None and parent[1] == "Bundle":
            resources.append((pacemaker_resources.make_bundle(parent[2], None, Source(file, number)), open_blocks))
    return [_complete_resource(resource, *blocks) for resource, blocks in resources]


def _complete_resource(resource: Resource, block: _Block, *parents: _Block) -> Resource:
    """Add what is known only once all lines of the resource and of its parents have been read."""
    return resource._replace(
        disabled=pacemaker_resources.is_stopped(block.pairs, *(parent.pairs for parent in parents)),
        parents=tuple(parent.name for parent in parents),
        cloned=any(parent.kind in ("Clone", "Master") for parent in parents),
        operations=tuple(pacemaker_resources.parse_operation(name, settings) for name, settings in block.operations),
    )
