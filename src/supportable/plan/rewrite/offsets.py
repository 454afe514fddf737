"""Parses YAML or JSON into values with their text offsets, so that the text can be edited in place.

The text must be valid for `parse_yaml_tree`. A block collection ends with its last value here, whereas the parser's end
mark is past the following comments and blank lines.

A round trip through ruamel.yaml 0.19 would change line endings, indentation and spaces in flow style, and drop a byte order mark and `---`.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

import yaml

LINE_BREAK = re.compile("\r\n|[\n\r\x85\u2028\u2029]")
"""The line breaks of YAML 1.1."""
_SURROGATE_ESCAPES = re.compile(r"\\u[dD][89a-fA-F][0-9a-fA-F]{2}")
"""Surrogate escapes in JSON. `files/strict_yaml` joins them; here they only need to keep their length."""
BLOCK_HEADER = re.compile(r"[|>][0-9+-]*")


class Span(NamedTuple):
    """A value and its offsets. A scalar has `text` and `style` (a quotation mark, `|`, `>` or empty), a collection `children`."""

    kind: str
    start: int
    end: int
    text: str = ""
    style: str = ""
    flow: bool = False
    children: tuple[Span, ...] = ()

    @property
    def pairs(self) -> list[tuple[Span, Span]]:
        """The keys and values of a mapping, in the order written."""
        return list(zip(self.children[::2], self.children[1::2], strict=True))

    @property
    def is_none(self) -> bool:
        """Whether it is `none`, quoted or not."""
        return self.kind == "scalar" and self.text == "none"


class TextEdit(NamedTuple):
    """A replacement of the text between two offsets."""

    start: int
    end: int
    text: str


def parse_spans(text: str) -> Span:
    """Return the root value of a text, or an empty scalar for an empty text.

    >>> [(key.text, value.start, value.end) for key, value in parse_spans("a: b # c\\nd: {e: f}").pairs]
    [('a', 3, 4), ('d', 12, 18)]
    """
    # Tabs are replaced one for one, as in `files/strict_yaml`.
    looks_like_json = text.lstrip()[:1] in ("{", "[")
    data = _SURROGATE_ESCAPES.sub(r"\\u003f", text.replace("\t", " ")) if looks_like_json else text
    parser = getattr(yaml, "CLoader", yaml.Loader)(data)
    open_collections: list[tuple[yaml.SequenceStartEvent | yaml.MappingStartEvent, list[Span]]] = []
    roots: list[Span] = []
    while parser.check_event():
        event = parser.get_event()
        if isinstance(event, yaml.SequenceStartEvent | yaml.MappingStartEvent):
            open_collections.append((event, []))
            continue
        if isinstance(event, yaml.ScalarEvent):
            span = _scalar(text, event)
        elif isinstance(event, yaml.SequenceEndEvent | yaml.MappingEndEvent):
            start_event, children = open_collections.pop()
            start, end = _offsets_of(start_event, event)
            kind = "items" if isinstance(event, yaml.SequenceEndEvent) else "table"
            flow = bool(getattr(start_event, "flow_style", False))
            span = Span(kind, start, end if flow else children[-1].end, flow=flow, children=tuple(children))
        else:
            continue
        (open_collections[-1][1] if open_collections else roots).append(span)
    return roots[0] if roots else Span("scalar", 0, 0)


def _offsets_of(first: yaml.Event, last: yaml.Event) -> tuple[int, int]:
    assert first.start_mark is not None and last.end_mark is not None, "events parsed from text always have positions"
    return first.start_mark.index, last.end_mark.index


def _scalar(text: str, event: yaml.ScalarEvent) -> Span:
    start, end = _offsets_of(event, event)
    style = event.style or ""
    if style in ("|", ">"):
        header = BLOCK_HEADER.match(text, start)
        # Without `+`, trailing blank lines are not part of the block.
        if header is None or "+" not in header.group():
            end = start + len(text[start:end].rstrip())
    return Span(kind="scalar", start=start, end=end, text=event.value, style=style)


def find_comments(text: str, start: int = 0, end: int | None = None) -> list[str]:
    """Return the comments between two offsets, in order and stripped.

    >>> find_comments("# a\\nb: 'c # d' # e\\nf: |  # g\\n  # h\\n")
    ['# a', '# e', '# g']
    """
    end = len(text) if end is None else end
    covered = [scalar for scalar in _scalars(parse_spans(text)) if scalar.end > start and scalar.start < end]
    comments: list[str] = []
    offset = start
    for scalar in covered:
        comments += _comments_between(text, offset, min(scalar.start, end))
        offset = scalar.end
        if scalar.style in ("|", ">"):
            comments += _comments_between(text, scalar.start, line_end(text, scalar.start))
    return comments + _comments_between(text, offset, end)


def _scalars(span: Span) -> Iterator[Span]:
    if span.kind == "scalar":
        yield span
    for child in span.children:
        yield from _scalars(child)


def _comments_between(text: str, start: int, end: int) -> list[str]:
    comments = []
    while (mark := text.find("#", start, end)) >= 0:
        start = line_end(text, mark)
        comments.append(text[mark:start].rstrip())
    return comments


def line_start(text: str, offset: int) -> int:
    """Return the start of the line that contains an offset."""
    return max((match.end() for match in LINE_BREAK.finditer(text, 0, offset)), default=0)


def line_end(text: str, offset: int) -> int:
    """Return the offset at which a line ends, before its line break."""
    line_break = LINE_BREAK.search(text, offset)
    return line_break.start() if line_break else len(text)


def margin(text: str, offset: int) -> str:
    """Return the white space that aligns text with an offset. Tabs stay tabs.

    >>> margin("  - a: b", 4)
    '    '
    """
    return re.sub(r"\S", " ", text[line_start(text, offset) : offset])


def newline(text: str, offset: int) -> str:
    """Return the line break of an offset's line, else that of the line above, else a line feed."""
    if line_break := LINE_BREAK.search(text, offset):
        return line_break.group()
    above = list(LINE_BREAK.finditer(text, 0, offset))
    return above[-1].group() if above else "\n"


def insert_below(text: str, offset: int, lines: list[str]) -> TextEdit:
    """Return the edit that inserts lines below an offset's line, without adding a missing final line break."""
    end, line_break = line_end(text, offset), newline(text, offset)
    if offset and LINE_BREAK.fullmatch(text[offset - 1]):
        return TextEdit(offset, offset, "".join(line + line_break for line in lines))
    if end == len(text):
        return TextEdit(end, end, "".join(line_break + line for line in lines))
    after = end + len(line_break)
    return TextEdit(after, after, "".join(line + line_break for line in lines))


def apply_text_edits(text: str, edits: list[TextEdit]) -> str:
    """Apply edits that do not overlap. Edits at the same offset keep their order."""
    parts, offset = [], 0
    for edit in sorted(edits, key=lambda edit: (edit.start, edit.end)):
        parts += [text[offset : edit.start], edit.text]
        offset = edit.end
    return "".join([*parts, text[offset:]])
