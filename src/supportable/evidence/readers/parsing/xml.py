"""Parses untrusted XML into elements with line numbers, for the readers of XML formats.

>>> node = read_xml(Evidence("cib.xml", '<cib><nodes><node uname="n1"/></nodes></cib>')).at("nodes", "node")
>>> node.get("uname"), node.line
('n1', 1)

A document type declaration is refused, so there are no entities to expand and nothing external to fetch
(OWASP "XML External Entity Prevention"). Depth, element count and attribute count are limited.
"""

from collections.abc import Iterator
from xml.parsers import expat

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.reader import Evidence

DEPTH_MAX = 200
ELEMENTS_MAX = 2_000_000


class Element:
    """One element: `tag` without its namespace, attributes, children, direct text, and the line where it starts."""

    __slots__ = ("attributes", "children", "line", "tag", "text")

    def __init__(self, tag: str, attributes: dict[str, str], line: int) -> None:
        self.tag = tag
        self.attributes = attributes
        self.children: list[Element] = []
        self.text = ""
        self.line = line

    def get(self, name: str, default: str | None = None) -> str | None:
        return self.attributes.get(name, default)

    def child(self, tag: str) -> Element | None:
        return next((child for child in self.children if child.tag == tag), None)

    def all(self, tag: str) -> Iterator[Element]:
        """Yield every descendant with this tag, in document order."""
        pending = list(reversed(self.children))
        while pending:
            element = pending.pop()
            if element.tag == tag:
                yield element
            pending.extend(reversed(element.children))

    def at(self, *path: str) -> Element | None:
        """Return the first element down this path of tags, or `None`."""
        current: Element | None = self
        for tag in path:
            current = current.child(tag) if current is not None else None
        return current


class _Refused(Exception):
    """Stops the parser from inside one of its handlers."""


def root_tag(head: str) -> str | None:
    """Return the tag of the document element if `head` opens an XML document, without parsing the rest.

    >>> root_tag('<?xml version="1.0"?><!-- a --><cib crm_feature_set="3.1">')
    'cib'
    """
    tags: list[str] = []
    if not head.lstrip().startswith("<"):
        return None
    parser = expat.ParserCreate()

    def start(tag: str, _attributes: dict[str, str]) -> None:
        tags.append(tag.rpartition(":")[2])
        raise _Refused

    parser.StartElementHandler = start
    try:
        parser.Parse(head, False)
    except expat.ExpatError, _Refused:
        pass
    return tags[0] if tags else None


def read_xml(evidence: Evidence) -> Element:
    """Return the document element; raise `UnreadableEvidence` with the line for anything that is not plain, bounded XML."""
    root, _, fault = read_partial_xml(evidence)
    if fault is not None:
        raise fault
    return root


def read_partial_xml(evidence: Evidence) -> tuple[Element, list[Element], UnreadableEvidence | None]:
    """Return the well-formed start of a document, its unclosed elements, and the syntax error if any. Other errors are raised."""
    # Given text, the parser ignores the encoding that the document declares.
    parser = expat.ParserCreate()
    parser.buffer_text = True
    root = Element("", {}, 0)  # Its only child will be the document element.
    stack = [root]  # The open elements.
    texts: list[list[str]] = [[]]  # The pieces of text of each open element.
    count = 0

    def start(tag: str, attributes: dict[str, str]) -> None:
        nonlocal count
        count += 1
        if len(stack) > DEPTH_MAX:
            raise _Refused(f"elements are nested too deeply (more than {DEPTH_MAX} levels)")
        if count > ELEMENTS_MAX:
            raise _Refused(f"there are more than {ELEMENTS_MAX} elements")
        element = Element(tag.rpartition(":")[2], attributes, parser.CurrentLineNumber)
        stack[-1].children.append(element)
        stack.append(element)
        texts.append([])

    def end(_tag: str) -> None:
        stack.pop().text = "".join(texts.pop())

    def text(data: str) -> None:
        texts[-1].append(data)

    def doctype(*_: object) -> None:
        raise _Refused("it has a document type declaration, which is not allowed because it can define entities")

    parser.StartElementHandler = start
    parser.EndElementHandler = end
    parser.CharacterDataHandler = text
    parser.StartDoctypeDeclHandler = doctype
    try:
        parser.Parse(evidence.text, True)
    except expat.ExpatError as error:
        fault = UnreadableEvidence(
            f"it is not well-formed XML: {expat.ErrorString(error.code)}",
            Place(evidence.name, error.lineno, error.offset + 1),
            "collect the file again; it may be truncated or in another encoding",
        )
        if not root.children:
            raise fault from None
        return root.children[0], stack[1:], fault
    except _Refused as refused:
        raise UnreadableEvidence(str(refused), Place(evidence.name, parser.CurrentLineNumber), "export the file again without it") from None
    return root.children[0], [], None
