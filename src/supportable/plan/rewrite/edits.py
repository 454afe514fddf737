"""Computes the text edits that insert, remove or replace values in a deployment file, in block and flow style.

Comments inside a removed part are kept, and a comma goes before the comment on its line.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from supportable.facts.fact import Absence, Value
from supportable.plan.rewrite.deployment import FieldLocation, List, LocatedFile
from supportable.plan.rewrite.offsets import BLOCK_HEADER, BREAK, Edit, Span, below, comments, line_end, line_start, margin, newline
from supportable.plan.rewrite.values import Made, block_item, in_block, in_flow, key_text, literal

_COLON = re.compile(r"\s*:")
_SEPARATOR = re.compile(r",[ \t]*")
_BETWEEN = re.compile(r"(?:\s|#[^\r\n\x85\u2028\u2029]*)*")


def replaced(written: LocatedFile, old: Span, value: Value | Absence) -> list[Edit]:
    """Return the edits that put a value in place of a scalar, in its style."""
    text, start, end = written.text, old.start, old.end
    style = old.style if old.style in ("'", '"') else ""
    new_text = literal(value, style, plain=not old.style, json=written.json)
    if old.style in ("|", ">"):
        header = BLOCK_HEADER.match(text, start)
        assert header is not None, "a block scalar begins with its indicator"
        # A comment may follow the indicator. Blank lines below are kept.
        new_text += text[header.end() : line_end(text, start)].rstrip()
        end = start + len(text[start:end].rstrip())
    elif start == end and not text[:start].rstrip().endswith(":"):
        return [Edit(start, end, f": {new_text}")]
    return [Edit(start, end, f" {new_text}" if text[start - 1 : start] == ":" else new_text)]


def put(written: LocatedFile, table: Span, key: str, made: Made, after: tuple[Span, Span] | None = None) -> list[Edit]:
    """Return the edits that insert a key and value into a mapping: after a given pair, or last."""
    text, pairs = written.text, table.pairs
    quote = pairs[-1][0].style == '"' if pairs else written.json
    if table.flow:
        entry = f"{key_text(key, quote)}: {in_flow(made, quote)}"
        return _into_flow(text, table, [Span("", key_spot.start, max(key_spot.end, two.end)) for key_spot, two in pairs], entry)
    lead = margin(text, table.start)
    lines = in_block(key, made, quote, _indent(written))
    last_key, two = after or pairs[-1]
    return [below(text, max(last_key.end, two.end), [lead + line for line in lines])]


def into_group(written: LocatedFile, location: FieldLocation, fields: Mapping[str, str]) -> list[Edit]:
    """Return the edits that write out the fields of a group that was `none`."""
    nested: dict[str, Made] = {}
    for field, value in fields.items():
        *path, last = field.split(".")
        tree = nested
        for part in path:
            tree = tree.setdefault(part, {})  # type: ignore[assignment]
        tree[last] = value
    return _instead_of_none(written, location.key, location.value, location.table, nested)


def into_list(written: LocatedFile, found: List, item: Mapping[str, Made]) -> list[Edit]:
    """Return the edits that append an item to a list, in the style of the last one."""
    text, value, quote = written.text, found.value, found.key.style == '"'
    if value.kind == "scalar":
        return _instead_of_none(written, found.key, value, found.table, [item])
    if value.flow:
        return _into_flow(text, value, list(value.below), in_flow(item, quote))
    lead, last = margin(text, value.start), value.below[-1]
    before = text[_dash(text, value, len(found.entries) - 1) : last.start]
    dash = before if re.fullmatch("- +", before) else "- "
    lines = [dash + in_flow(item, quote)] if last.flow else block_item(item, quote, dash, _indent(written))
    return [below(text, last.end, [lead + line for line in lines])]


def removed(text: str, key: Span, value: Span, number: int) -> list[Edit]:
    """Return the edits that remove an item from the list at a top-level key, keeping its comments."""
    edits = _remove_item(text, value, number)
    if len(value.below) > 1 or value.flow:
        return edits
    # Without brackets, only `none` shows that the list is empty.
    colon = _COLON.match(text, key.end)
    place = colon.end() if colon else key.end
    return [*edits, Edit(place, place, " none")]


def _remove_item(text: str, value: Span, number: int) -> list[Edit]:
    items, turn = value.below, newline(text, value.start)
    if not value.flow:
        start, end = line_start(text, _dash(text, value, number)), items[number].end
        # A block scalar with `|+` ends at the start of a line; everything else ends within one.
        within = not BREAK.fullmatch(text[end - 1 : end])
        end = line_end(text, end) if within else end
        comment_lines = [margin(text, value.start) + comment for comment in comments(text, start, end)]
        if not within:
            return [Edit(start, end, "".join(line + turn for line in comment_lines))]
        if end == len(text):
            # If the file has no final line break, remove the preceding one.
            start -= 2 if text[:start].endswith("\r\n") else min(start, 1)
            return [Edit(start, end, "".join(turn + line for line in comment_lines))]
        return [Edit(start, end + len(newline(text, end)), "".join(line + turn for line in comment_lines))]
    lead = turn + margin(text, items[number].start)
    if number + 1 < len(items):
        start, end = items[number].start, items[number + 1].start
        return [Edit(start, end, "".join(comment + lead for comment in comments(text, start, end)))]
    start, end = items[number - 1].end if number else items[number].start, items[number].end
    comma = _comma(text, items[number]) if number == 0 else None
    if comma is not None:
        end = comma + 1
    between = comments(text, start, end)
    return [Edit(start, end, " " + "".join(comment + lead for comment in between) if between else "")]


def _instead_of_none(written: LocatedFile, key: Span, value: Span, table: Span, made: Made) -> list[Edit]:
    """Return the edits that replace `none`: below its key if possible, otherwise in flow style."""
    text, quote = written.text, key.style == '"'
    colon = _COLON.match(text, key.end)
    if table.flow or colon is None or value.style in ("|", ">") or line_end(text, key.start) < value.end:
        return [Edit(value.start, value.end, in_flow(made, quote))]
    lead = margin(text, table.start)
    return [
        Edit(colon.end(), value.end, ""),
        below(text, value.end, [lead + line for line in in_block("", made, quote, _indent(written))[1:]]),
    ]


def _into_flow(text: str, whole: Span, parts: list[Span], entry: str) -> list[Edit]:
    """Return the edits that append an entry inside brackets, on its own line if the last entry has one."""
    if not parts:
        start = whole.start + 1
        return [Edit(start, start, entry + (" " if text[start] == "#" else ""))]
    last = parts[-1]
    comma = _comma(text, last)
    if not _opens_its_line(text, last.start) or last.start < whole.start:
        between = text[parts[-2].end : last.start] if len(parts) > 1 else ""
        return [Edit(last.end, last.end, (between if _SEPARATOR.fullmatch(between) else ", ") + entry)]
    lead = newline(text, last.start) + margin(text, last.start)
    end = line_end(text, last.end if comma is None else comma)
    if whole.end <= end:
        end = last.end if comma is None else comma + 1
    edits = [Edit(end, end, lead + entry + ("," if comma is not None else ""))]
    return edits if comma is not None else [Edit(last.end, last.end, ","), *edits]


def _comma(text: str, part: Span) -> int | None:
    """Return the offset of the comma after a part, or `None` if the closing bracket follows."""
    passed = _BETWEEN.match(text, part.end)
    place = passed.end() if passed else part.end
    return place if text[place : place + 1] == "," else None


def _opens_its_line(text: str, place: int) -> bool:
    return not text[line_start(text, place) : place].strip()


def _dash(text: str, items: Span, number: int) -> int:
    """Return the offset of an item's dash: in the column of the first dash, on the item's line or above."""
    column = items.start - line_start(text, items.start)
    start = line_start(text, items.below[number].start)
    while start > items.start and not (_opens_its_line(text, start + column) and text[start + column : start + column + 1] == "-"):
        start = line_start(text, start - 1)
    return max(start + column, items.start)


def _indent(written: LocatedFile) -> str:
    """Return the file's indentation step."""
    blocks = [value for _, value in written.root.pairs if value.kind == "table" and not value.flow]
    top = len(margin(written.text, written.root.start))
    steps = (len(margin(written.text, block.start)) - top for block in blocks)
    return " " * next((step for step in steps if step > 0), 2)
