"""Parses JSON into nodes with line numbers, for the readers of JSON formats.

>>> tree = read_json(Evidence("facts.json", '{"os": {"name": "SLES"}}'), again="export it again")
>>> text_at(tree, "os", "name"), line_of(tree)
('SLES', 1)

The YAML parser does the work, because it keeps line numbers.
"""

import re
from collections.abc import Callable, Iterable, Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.parsing.completeness import valid_for_partial_text
from supportable.evidence.readers.parsing.texts import SourcedText
from supportable.evidence.readers.reader import Evidence, ReaderOutput
from supportable.facts.fact import Source
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_nodes import DEPTH_MAX, YamlList, YamlMapping, YamlNode, YamlScalar

# Characters that are line breaks in YAML but not in JSON. They are replaced to keep line numbers correct.
_BREAKS = re.compile(r"[\r\x85\u2028\u2029]")


def opens_object(head: str) -> bool:
    """Whether a text starts like a JSON object or array."""
    return head.lstrip()[:1] in ("{", "[")


def read_json(evidence: Evidence, again: str) -> YamlNode:
    """Return the tree of one document; raise `UnreadableEvidence`, with `again` as its hint."""
    text = _BREAKS.sub(" ", evidence.text)
    tree, problems = parse_yaml_tree(text, evidence.name)
    if tree is None or problems:
        if not problems:
            raise UnreadableEvidence("it is empty", Place(evidence.name, 1), again)
        first = problems[0]
        reported_line = None if first.place is None else first.place.line
        # The parser reports truncation on the line after the last one.
        last_line = text.removesuffix("\n").count("\n") + 1
        raise UnreadableEvidence(first.message, Place(evidence.name, min(reported_line or 1, last_line)), again)
    return tree


def read_document(
    evidence: Evidence, read_facts: Callable[[YamlNode, str], Iterable[ReaderOutput]], *, again: str
) -> Iterator[ReaderOutput]:
    """Yield the facts that the function `read_facts` finds, given the document's tree and the file's name.

    If the document is truncated, yield what its start proves, and then raise like `read_json`.
    """
    try:
        tree = read_json(evidence, again)
    except UnreadableEvidence:
        beginning, problems = parse_yaml_tree(_close_brackets(_BREAKS.sub(" ", evidence.text)), evidence.name)
        if beginning is not None and not problems:
            yield from valid_for_partial_text(read_facts(beginning, evidence.name))
        raise
    yield from read_facts(tree, evidence.name)


def _close_brackets(text: str) -> str:
    """Cut JSON after the last complete value and close the open brackets.

    >>> _close_brackets('[{"a": "x,]", "b": 12')
    '[{"a": "x,]"}]'
    """
    closing = ""  # The brackets that would close the text read so far.
    end, closing_at_end = 0, ""  # The last place to cut, and the brackets to add there.
    # A token is a bracket, a comma or a string, which may be unclosed.
    for token in re.finditer(r'"(?:[^"\\]|\\.)*+"?|[][{},]', text):
        if token[0] in ("[", "{"):
            closing = ("]" if token[0] == "[" else "}") + closing
        elif token[0] in ("]", "}"):
            closing = closing[1:]
            end, closing_at_end = token.end(), closing
        elif token[0] == ",":
            end, closing_at_end = token.start(), closing
        if not 0 < len(closing) <= DEPTH_MAX:
            break
    return text[:end] + closing_at_end


def node_at(node: YamlNode | None, *path: str) -> YamlNode | None:
    """Return the node at this key path, or `None` if a key is missing."""
    for key in path:
        node = node.get(key) if isinstance(node, YamlMapping) else None
    return node


def scalar_at(node: YamlNode | None, *path: str) -> YamlScalar | None:
    """Return the scalar at this key path, or `None` for a mapping, a list, `null` or a missing key."""
    value = node_at(node, *path)
    if isinstance(value, YamlScalar) and (value.quoted or value.text != "null"):
        return value
    return None


def text_at(node: YamlNode | None, *path: str) -> str:
    """Return the text of the scalar at this key path, which is empty if there is none."""
    value = scalar_at(node, *path)
    return "" if value is None else value.text


def with_source(value: YamlScalar | None, place: str) -> SourcedText | None:
    """Return the text of a scalar with its file and line, cited as `place`."""
    return None if value is None else SourcedText(value.text, Source(value.place.file, line_of(value), place))


def objects_in(node: YamlNode | None) -> list[YamlMapping]:
    """Return the objects of a list, or the one object."""
    if isinstance(node, YamlList):
        return [item for item in node.items if isinstance(item, YamlMapping)]
    return [node] if isinstance(node, YamlMapping) else []


def line_of(node: YamlNode) -> int:
    """Return the line of a node."""
    return node.place.line or 1
