"""A list of nodes that holds one node of each kind, but keeps the full count, so that limits on the number of nodes still work."""

from collections.abc import Iterable


class CollapsedNodes[Node](tuple[Node, ...]):
    """A tuple of representative nodes whose `len` is the number of nodes they represent."""

    size: int

    def __new__(cls, items: Iterable[Node], size: int) -> CollapsedNodes[Node]:
        nodes = super().__new__(cls, items)
        nodes.size = size
        return nodes

    def __len__(self) -> int:
        return self.size

    def __bool__(self) -> bool:
        return self.size > 0


def keeping_count[Node](items: tuple[Node, ...], changed: Iterable[Node]) -> tuple[Node, ...]:
    """Return the changed nodes with the same node count as the given ones."""
    return CollapsedNodes(changed, items.size) if isinstance(items, CollapsedNodes) else tuple(changed)
