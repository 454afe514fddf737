"""Parses YAML or JSON into nodes with line and column numbers, rejecting ambiguous constructs.

Scalars stay strings: the field, not YAML 1.1, decides what `2003`, `no` and `5.50` mean. Anchors, aliases, tags, merge keys, duplicate keys
and multiple documents are reported as problems.
"""

from __future__ import annotations

from supportable.errors import Problem
from supportable.files.simple_yaml import read_simple
from supportable.files.yaml_nodes import DEPTH_MAX as DEPTH_MAX
from supportable.files.yaml_nodes import Node


def read_marked(text: str | bytes, file: str) -> tuple[Node | None, list[Problem]]:
    """Return the node tree of one document and every problem; the tree is `None` when the text cannot be parsed at all."""
    data = text.encode() if isinstance(text, str) else text
    if (simple := read_simple(data, file)) is not None:
        return simple, []
    # Imported lazily: PyYAML takes a seventh of a check to import.
    from supportable.files.yaml_events import read_events

    return read_events(data, file)
