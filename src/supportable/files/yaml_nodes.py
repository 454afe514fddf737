"""The nodes of a parsed YAML or JSON document: scalars, sequences and mappings, each with its location."""

from typing import NamedTuple, Union

from supportable.errors import Place

DEPTH_MAX = 40
TOO_MANY_LEVELS = f"nested too deeply (more than {DEPTH_MAX} levels)"


class YamlScalar(NamedTuple):
    """An uninterpreted scalar. `quoted` distinguishes `"none"` from `none`."""

    text: str
    place: Place
    quoted: bool = False


class YamlList(NamedTuple):
    """A sequence."""

    items: list[YamlNode]
    place: Place


class YamlMapping(NamedTuple):
    """A mapping in the order written."""

    pairs: list[tuple[YamlScalar, YamlNode]]
    place: Place

    def get(self, key: str) -> YamlNode | None:
        return next((value for name, value in self.pairs if name.text == key), None)


YamlNode = Union[YamlScalar, YamlList, YamlMapping]  # noqa: UP007 - a forward reference cannot be joined with `|` at run time


def as_list(node: YamlNode | None) -> list[YamlNode]:
    """Return the items of a sequence. Any other node counts as a list of one, and a missing one as an empty list."""
    if node is None:
        return []
    return node.items if isinstance(node, YamlList) else [node]
