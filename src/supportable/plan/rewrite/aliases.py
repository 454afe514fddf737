"""Spells a deployment file as its reader understood it, because the other modules find a value only by its usual key.

An alias gets the usual key. Lines that the reader joined, such as a product and its version, become one.
Nodes in another form that the reader accepts become a number or a list.
"""

from collections.abc import Iterator

from supportable.errors import DeploymentFileError, Place
from supportable.evidence.readers.written.deployment_file import with_usual_keys
from supportable.evidence.readers.written.deployment_node_lists import choose_node_list, split_nodes
from supportable.facts.field_names import NODES
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlNode, YamlScalar
from supportable.plan.rewrite.deployment import LocatedFile, full_name, locate, parse_located
from supportable.plan.rewrite.edits import replace_scalar
from supportable.plan.rewrite.offsets import LINE_BREAK, Span, TextEdit, apply_text_edits, find_comments, line_start, margin, newline
from supportable.plan.rewrite.statements import contents_of
from supportable.plan.rewrite.values import Formatted, format_scalar, in_block, in_flow, quoted


def replace_aliases(text: str, file: str) -> str | None:
    """Return a deployment file with the usual keys and the usual form of its nodes; `None` if it would then state other facts."""
    try:
        respelled = parse_located(_respell_keys(_respell_nodes(text, file), file), file)
        before, after = contents_of(locate(text, file)), contents_of(respelled)
    except DeploymentFileError:
        return None
    return respelled.text if (before.values, before.nodes) == (after.values, after.nodes) else None


def _respell_nodes(text: str, file: str) -> str:
    tree = _read_tree(text, file)
    located, aliases = locate(text, file), dict(with_usual_keys(tree).aliases)
    edits: list[TextEdit] = []
    for (key, value), (_, node) in zip(located.root.pairs, tree.pairs, strict=True):
        if aliases.get(key.text, key.text) == NODES:
            edits += _respell_node_pair(located, key, value, node)
    return apply_text_edits(text, edits)


def _respell_keys(text: str, file: str) -> str:
    with_usual = with_usual_keys(_read_tree(text, file))
    located = locate(text, file)
    rewriter = _KeyRewriter(located, dict(with_usual.aliases), {value.place: value.text for value in _list_values(with_usual.tree)})
    return apply_text_edits(text, list(rewriter.respell(located.root, "")))


def _read_tree(text: str, file: str) -> YamlMapping:
    tree, problems = parse_yaml_tree(text, file)
    if problems:
        raise DeploymentFileError(problems)
    assert isinstance(tree, YamlMapping), "a deployment file is a mapping, and stays one"
    return tree


def _list_values(node: YamlNode) -> Iterator[YamlScalar]:
    if isinstance(node, YamlScalar):
        yield node
        return
    for inner in node.items if isinstance(node, YamlList) else [value for _, value in node.pairs]:
        yield from _list_values(inner)


class _KeyRewriter:
    """Makes the edits for one file. `read_texts` has the text that the reader took each value for, by its place."""

    def __init__(self, located: LocatedFile, aliases: dict[str, str], read_texts: dict[Place, str]) -> None:
        self._located, self._aliases, self._read_texts = located, aliases, read_texts

    def respell(self, table: Span, prefix: str) -> Iterator[TextEdit]:
        """Yield the edits for a mapping and those within it."""
        joined = {value: text for _, value in table.pairs if (text := self._find_joined(value))}
        previous = None
        for key, value in table.pairs:
            is_gone = value.kind == "scalar" and self._located.place(value) not in self._read_texts
            if is_gone and value.text and any(value.text in text for text in joined.values()):
                yield from self._remove(key, value, previous if table.flow else None)
            else:
                yield from self._respell_pair(key, value, prefix)
            if value in joined:
                yield from replace_scalar(self._located, value, joined[value])
            previous = value

    def _find_joined(self, value: Span) -> str:
        """Return the text of a value together with the lines that were joined to it; empty if none were."""
        text = self._read_texts.get(self._located.place(value), "") if value.kind == "scalar" else ""
        return text if text != value.text and value.text in text else ""

    def _respell_pair(self, key: Span, value: Span, prefix: str) -> Iterator[TextEdit]:
        usual_key = self._aliases.get(key.text, "")
        is_node_name = usual_key == "name" and prefix == f"{NODES}."
        # An alias holds only in its own group: `name` stands for `deployment` at the top, and not in a node.
        if usual_key and (usual_key.startswith(prefix) or is_node_name):
            yield TextEdit(key.start, key.end, f"{key.style}{usual_key.removeprefix(prefix)}{key.style}")
        name = usual_key or full_name(prefix, key.text)
        for inner in value.children if value.kind == "items" else [value]:
            if inner.kind == "table":
                yield from self.respell(inner, f"{name}.")

    def _remove(self, key: Span, value: Span, previous_in_flow: Span | None) -> Iterator[TextEdit]:
        """Yield the edit that removes a pair and keeps its comment; none if the pair opens a list item or brackets."""
        text = self._located.text
        start = line_start(text, key.start)
        if previous_in_flow is not None:
            yield TextEdit(previous_in_flow.end, value.end, "")
        elif not text[start : key.start].strip():
            line_end = LINE_BREAK.match(text, value.end)
            yield TextEdit(start, line_end.end(), "") if line_end else TextEdit(key.start, value.end, "")


def _respell_node_pair(located: LocatedFile, key: Span, value: Span, nodes: YamlNode) -> list[TextEdit]:
    """Return the edits for the pair that gives the nodes. What it says of all nodes follows it, and its comments precede it."""
    lists, shared = split_nodes(nodes)
    if not lists or (lists == [nodes] and not shared):
        return []
    pairs = {key.text: _spell_nodes(choose_node_list(lists, [])[0], json=located.json)}
    pairs |= {name.text: _spell(node, json=located.json) for name, node in shared}
    lines = find_comments(located.text, key.start, value.end)
    if located.root.flow:
        lines.append(in_flow(pairs, located.json)[1:-1])
    else:
        lines += [line for name, structure in pairs.items() for line in in_block(name, structure, quote=False)]
    next_line = newline(located.text, key.start) + margin(located.text, key.start)
    return [TextEdit(key.start, value.end, next_line.join(lines))]


def _spell_nodes(nodes: YamlNode, *, json: bool) -> Formatted:
    """Format a list of mappings with an item for each, and anything else as one value."""
    if isinstance(nodes, YamlList) and all(isinstance(item, YamlMapping) for item in nodes.items):
        return [_spell(item, json=json) for item in nodes.items]
    return _spell(nodes, json=json)


def _spell(node: YamlNode, *, json: bool) -> Formatted:
    if isinstance(node, YamlScalar):
        return format_scalar(node.text, plain=not node.quoted, json=json)
    if isinstance(node, YamlList):
        return in_flow([_spell(item, json=json) for item in node.items], json)
    return {_spell_key(key, json=json): _spell(inner, json=json) for key, inner in node.pairs}


def _spell_key(key: YamlScalar, *, json: bool) -> str:
    """Format a key, which in notes may be any text. JSON's quotes are added with the value."""
    return quoted(key.text)[1:-1] if json else format_scalar(key.text, plain=True)
