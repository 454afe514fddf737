r"""Splits the output of `crm configure show` into definitions: its statements, such as a `node` or a `primitive`, each as one line.

>>> [definition.text for definition in read_definitions(["node 1: n1", "primitive ip IPaddr2 \\", "  params ip=10.0.0.9"])]
['node 1: n1', 'primitive ip IPaddr2 params ip=10.0.0.9']

`crm` prints a definition as `xml <...>` if its own syntax would lose some detail. Most of those are rewritten in that syntax here.
"""

from collections.abc import Iterator
from typing import NamedTuple

from supportable.errors import UnreadableEvidence
from supportable.evidence.readers.parsing.xml import Element, read_xml
from supportable.evidence.readers.reader import Evidence

# An `ERROR:` is not among them: it may stand for a definition that was left out.
_IGNORED = ("#", "WARNING: ", "INFO: ")
_RESOURCES = {"primitive": "primitive", "template": "rsc_template"}
_PARENTS = {"group": "group", "clone": "clone", "master": "ms"}


class Definition(NamedTuple):
    """A definition joined into one `text`, with the number of its first line and its original lines."""

    text: str
    line: int
    lines: tuple[str, ...]
    is_cut_off: bool = False
    element: Element | None = None
    """What an `xml <...>` definition holds, if it could not be rewritten in the ordinary syntax."""


def read_definitions(lines: list[str]) -> list[Definition]:
    """Return the definitions, without comments and the messages of `crm`."""
    return [_read_xml(definition) for definition in _join_lines(lines)]


def _join_lines(lines: list[str]) -> Iterator[Definition]:
    """A line that ends in a backslash continues on the next non-empty line."""
    parts: list[str] = []
    first_line = 1
    for number, line in enumerate(lines, 1):
        if not parts:
            first_line = number
        elif not line.strip():
            continue
        parts.append(line.rstrip().removesuffix("\\"))
        if line.rstrip().endswith("\\"):
            continue
        text = " ".join(part.strip() for part in parts).strip()
        if text and not text.startswith(_IGNORED):
            yield Definition(text, first_line, tuple(parts))
        parts = []
    if parts:
        text = " ".join(part.strip() for part in parts).strip()
        yield Definition(text, first_line, tuple(parts), is_cut_off=True)


def _read_xml(definition: Definition) -> Definition:
    """Return an `xml` definition in the ordinary syntax, or else with its element. Any other stays as it is."""
    if not definition.text.startswith("xml "):
        return definition
    try:
        element = read_xml(Evidence("", definition.text.removeprefix("xml").strip()))
    except UnreadableEvidence:
        return definition
    if text := _write_as_crm(element):
        return definition._replace(text=text, lines=(text,))
    return definition._replace(element=element)


def _write_as_crm(element: Element) -> str | None:
    """Return a node, a resource or a set of properties in the syntax of `crm`, with as much as is read of it.

    >>> _write_as_crm(read_xml(Evidence("", '<primitive id="f" class="stonith" type="fence_xvm"><operations/></primitive>')))
    'primitive f stonith:fence_xvm'
    """
    name = element.get("id")
    if element.tag in _RESOURCES:
        agent = ":".join(filter(None, map(element.get, ("class", "provider", "type")))) or f"@{element.get('template')}"
        words = [f"{_RESOURCES[element.tag]} {name} {agent}", *_write_sets(element)]
        words += [f"op {operation.get('name')} enabled={operation.get('enabled', 'true')}" for operation in element.all("op")]
    elif element.tag in _PARENTS:
        children = [child.get("id") or "" for child in element.children if child.tag in ("primitive", "group", "crmsh-ref")]
        words = [f"{_PARENTS[element.tag]} {name}", *children, "meta", *_write_sets(element)]
    elif element.tag == "bundle":
        words = [f"bundle {name} meta"]
    elif element.tag == "node":
        words = [f"node {name}: {element.get('uname')}:{element.get('type', 'member')} attributes", *_write_sets(element)]
    elif element.tag == "cluster_property_set":
        words = [f"property {name}:", *(["rule"] if element.child("rule") else _write_pairs(element))]
    else:
        return None
    return " ".join(words)


def _write_sets(element: Element) -> list[str]:
    """Return the `name="value"` pairs of an element's attribute sets. A set with a rule may not be in effect, and is left out."""
    pairs = []
    for child in element.children:
        if child.tag in ("instance_attributes", "meta_attributes") and child.child("rule") is None:
            pairs += _write_pairs(child)
    return pairs


def _write_pairs(attributes: Element) -> list[str]:
    pairs = []
    for pair in attributes.all("nvpair"):
        text = " ".join((pair.get("value") or "").replace('"', "'").split())
        pairs.append(f'{pair.get("name")}="{text}"')
    return pairs
