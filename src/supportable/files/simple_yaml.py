"""A fast parser for the simple YAML that most deployment files use, which avoids importing PyYAML.

It accepts short block mappings and lists whose scalars and brackets end on the same line. For anything else, including all errors, it
returns `None` and `yaml_events` takes over. A test checks that both parsers give the same results.
"""

from __future__ import annotations

import re

from supportable.errors import Place
from supportable.files.yaml_nodes import DEPTH_MAX, Items, Node, Scalar, Table

SIZE_MAX, LINE_MAX = 8192, 250
"""Limits in bytes and characters, respectively. libyaml rejects keys longer than 1,024 characters."""

_QUOTED = re.compile(r""""[^"\\]*"|'[^']*'""")
_IN_BLOCK = re.compile(r"\w[^:#]*")
_IN_BRACKETS = re.compile(r"\w[^:#?,\[\]{}]*")


class _NotSimpleError(Exception):
    """The text needs the full parser."""


def read_simple(data: bytes, file: str) -> Table | None:
    """Return the node tree of simple YAML, or `None` for any other text.

    >>> read_simple(b"os: {name: RHEL 9}  # or 8", "f").get("os").get("name").text, read_simple(b"os: *alias", "f")
    ('RHEL 9', None)
    """
    if len(data) > SIZE_MAX:
        return None
    try:
        lines = data.decode().replace("\r\n", "\n").split("\n")
        if not all(line.isprintable() and len(line) <= LINE_MAX for line in lines):
            return None
        reader = _Reader(lines, file)
        table = reader.table(1)
    except (UnicodeError, _NotSimpleError):
        return None
    return table if reader.indent < 0 else None


class _Reader:
    """A cursor at `column` of `line`, whose text starts at `indent` (-1 after the last line)."""

    def __init__(self, lines: list[str], file: str) -> None:
        self.file = file
        self.lines = ((number, line) for number, line in enumerate(lines, 1) if line.lstrip()[:1] not in ("", "#"))
        self.next_line()

    def next_line(self) -> None:
        self.number, self.line = next(self.lines, (0, ""))
        self.column = len(self.line) - len(self.line.lstrip())
        self.indent = self.column if self.number else -1

    def place(self) -> Place:
        return Place(self.file, self.number, self.column + 1)

    def take(self, text: str) -> bool:
        """Consume the text and any following spaces, if it is at the cursor."""
        if not self.line.startswith(text, self.column):
            return False
        self.column = len(self.line) - len(self.line[self.column + len(text) :].lstrip())
        return True

    def at_end(self) -> bool:
        return self.column == len(self.line) or self.line[self.column - 1 : self.column + 1] == " #"

    def table(self, depth: int) -> Table:
        table, indent = Table([], self.place()), self.column
        while True:
            key = self.key(table, _IN_BLOCK, depth)
            if self.at_end():
                self.next_line()
                is_list = self.line.startswith("- ", self.column)
                # A list may have the same indentation as its key.
                if self.indent < indent + (not is_list):
                    raise _NotSimpleError
                table.pairs.append((key, self.items(depth + 1) if is_list else self.table(depth + 1)))
            else:
                table.pairs.append((key, self.rest_of_line(depth)))
            if self.indent != indent:
                return table

    def items(self, depth: int) -> Items:
        items, indent = Items([], self.place()), self.column
        while self.indent == indent and self.take("- "):
            key = _QUOTED.match(self.line, self.column) or _IN_BLOCK.match(self.line, self.column)
            is_table = key is not None and self.line.startswith(":", key.end())
            items.items.append(self.table(depth + 1) if is_table else self.rest_of_line(depth))
        return items

    def rest_of_line(self, depth: int) -> Node:
        node = self.value(_IN_BLOCK, depth)
        if not self.at_end():
            raise _NotSimpleError
        self.next_line()
        return node

    def key(self, table: Table, plain: re.Pattern[str], depth: int) -> Scalar:
        key = self.scalar(plain)
        is_followed = self.take(": ") or (self.column == len(self.line) - 1 and self.take(":"))
        if not is_followed or table.get(key.text) is not None or depth >= DEPTH_MAX - 1:
            raise _NotSimpleError
        return key

    def value(self, plain: re.Pattern[str], depth: int) -> Node:
        place = self.place()
        node = Table([], place) if self.take("{") else Items([], place) if self.take("[") else None
        if node is None:
            return self.scalar(plain)
        if depth >= DEPTH_MAX - 1:
            raise _NotSimpleError
        while not self.take("}" if isinstance(node, Table) else "]"):
            if node[0] and not self.take(","):
                raise _NotSimpleError
            if isinstance(node, Table):
                node.pairs.append((self.key(node, _IN_BRACKETS, depth), self.value(_IN_BRACKETS, depth + 1)))
            else:
                node.items.append(self.value(_IN_BRACKETS, depth + 1))
        return node

    def scalar(self, plain: re.Pattern[str]) -> Scalar:
        place, quoted = self.place(), _QUOTED.match(self.line, self.column)
        found = quoted or plain.match(self.line, self.column)
        if found is None:
            raise _NotSimpleError
        self.take(found[0])
        return Scalar(found[0][1:-1] if quoted else found[0].rstrip(), place, quoted is not None)
