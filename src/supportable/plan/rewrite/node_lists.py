"""Writes the nodes of a deployment file as a number or a list, where the file has another form that its reader accepts."""

from __future__ import annotations

from collections.abc import Mapping

from supportable.evidence.readers.written.deployment_node_lists import choose_list, split_nodes
from supportable.files.yaml_nodes import Items, Node, Scalar, Table
from supportable.plan.rewrite.deployment import LocatedFile
from supportable.plan.rewrite.offsets import Edit, Span, comments, margin, newline
from supportable.plan.rewrite.values import Made, in_block, in_flow, literal, quoted


def respell_nodes(written: LocatedFile, key: Span, value: Span, nodes: Node) -> list[Edit]:
    """Return the edits for the pair that gives the nodes. What it says of all nodes follows it, and its comments precede it."""
    lists, shared = split_nodes(nodes)
    if not lists or (lists == [nodes] and not shared):
        return []
    pairs = {key.text: _spell_nodes(choose_list(lists, [])[0], json=written.json)}
    pairs |= {name.text: _spell(node, json=written.json) for name, node in shared}
    lines = [*comments(written.text, key.start, value.end), *_list_lines(written, pairs)]
    next_line = newline(written.text, key.start) + margin(written.text, key.start)
    return [Edit(key.start, value.end, next_line.join(lines))]


def _list_lines(written: LocatedFile, pairs: Mapping[str, Made]) -> list[str]:
    if written.root.flow:
        return [in_flow(pairs, written.json)[1:-1]]
    return [line for name, made in pairs.items() for line in in_block(name, made, quote=False)]


def _spell_nodes(nodes: Node, *, json: bool) -> Made:
    """Format a list of mappings with an item for each, and anything else as one value."""
    if isinstance(nodes, Items) and all(isinstance(item, Table) for item in nodes.items):
        return [_spell(item, json=json) for item in nodes.items]
    return _spell(nodes, json=json)


def _spell(node: Node, *, json: bool) -> Made:
    if isinstance(node, Scalar):
        return literal(node.text, plain=not node.quoted, json=json)
    if isinstance(node, Items):
        return in_flow([_spell(item, json=json) for item in node.items], json)
    return {_spell_key(key, json=json): _spell(inner, json=json) for key, inner in node.pairs}


def _spell_key(key: Scalar, *, json: bool) -> str:
    """Format a key, which in notes may be any text. JSON's quotes are added with the value."""
    return quoted(key.text)[1:-1] if json else literal(key.text, plain=True)
