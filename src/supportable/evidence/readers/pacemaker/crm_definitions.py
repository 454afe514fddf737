r"""Splits the output of `crm configure show` into definitions: its statements, such as a `node` or a `primitive`, each as one line.

>>> [definition.text for definition in read_definitions(["node 1: n1", "primitive ip IPaddr2 \\", "  params ip=10.0.0.9"])]
['node 1: n1', 'primitive ip IPaddr2 params ip=10.0.0.9']
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from supportable.evidence.readers.pacemaker.crm_xml import parse_xml_definition, write_as_crm
from supportable.evidence.readers.parsing.xml import Element

# An `ERROR:` is not among them: it may stand for a definition that was left out.
_IGNORED = ("#", "WARNING: ", "INFO: ")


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
    element = parse_xml_definition(definition.text) if definition.text.startswith("xml ") else None
    if element is None:
        return definition
    if text := write_as_crm(element):
        return definition._replace(text=text, lines=(text,))
    return definition._replace(element=element)
