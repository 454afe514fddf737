"""Computes the text edits that insert, remove or replace values in a deployment file, in block and flow style.

Comments inside a removed part are kept, and a comma goes before the comment on its line.
"""

import re
from collections.abc import Mapping

from supportable.facts.fact import Absence, Value
from supportable.plan.rewrite import offsets
from supportable.plan.rewrite.deployment import FieldLocation, ItemList, LocatedFile
from supportable.plan.rewrite.values import Formatted, block_item, format_scalar, in_block, in_flow, key_text

_COLON = re.compile(r"\s*:")
_SEPARATOR = re.compile(r",[ \t]*")
_BETWEEN = re.compile(r"(?:\s|#[^\r\n\x85\u2028\u2029]*)*")


def replace_scalar(located: LocatedFile, old: offsets.Span, value: Value | Absence) -> list[offsets.TextEdit]:
    """Return the edits that put a value in place of a scalar, in its style."""
    text, start, end = located.text, old.start, old.end
    style = old.style if old.style in ("'", '"') else ""
    new_text = format_scalar(value, style, plain=not old.style, json=located.json)
    if old.style in ("|", ">"):
        header = offsets.BLOCK_HEADER.match(text, start)
        assert header is not None, "a block scalar begins with its indicator"
        # A comment may follow the indicator. Blank lines below are kept.
        new_text += text[header.end() : offsets.line_end(text, start)].rstrip()
        end = start + len(text[start:end].rstrip())
    elif start == end and not text[:start].rstrip().endswith(":"):
        return [offsets.TextEdit(start, end, f": {new_text}")]
    return [offsets.TextEdit(start, end, f" {new_text}" if text[start - 1 : start] == ":" else new_text)]


def insert_pair(
    located: LocatedFile, table: offsets.Span, key: str, structure: Formatted, after: tuple[offsets.Span, offsets.Span] | None = None
) -> list[offsets.TextEdit]:
    """Return the edits that insert a key and value into a mapping: after a given pair, or last."""
    text, pairs = located.text, table.pairs
    quote = pairs[-1][0].style == '"' if pairs else located.json
    if table.flow:
        entry = f"{key_text(key, quote)}: {in_flow(structure, quote)}"
        parts = [offsets.Span("", key_span.start, max(key_span.end, value_span.end)) for key_span, value_span in pairs]
        return _into_flow(text, table, parts, entry)
    indentation = offsets.margin(text, table.start)
    lines = in_block(key, structure, quote, _indent_step(located))
    last_key, value_span = after or pairs[-1]
    return [offsets.insert_below(text, max(last_key.end, value_span.end), [indentation + line for line in lines])]


def expand_none_group(located: LocatedFile, location: FieldLocation, fields: Mapping[str, str]) -> list[offsets.TextEdit]:
    """Return the edits that write out the fields of a group that was `none`."""
    nested: dict[str, Formatted] = {}
    for field, value in fields.items():
        *path, last = field.split(".")
        tree = nested
        for part in path:
            tree = tree.setdefault(part, {})  # type: ignore[assignment]
        tree[last] = value
    return _instead_of_none(located, location.key, location.value, location.table, nested)


def append_list_item(located: LocatedFile, item_list: ItemList, item: Mapping[str, Formatted]) -> list[offsets.TextEdit]:
    """Return the edits that append an item to a list, in the style of the last one."""
    text, value, quote = located.text, item_list.value, item_list.key.style == '"'
    if value.kind == "scalar":
        return _instead_of_none(located, item_list.key, value, item_list.table, [item])
    if value.flow:
        return _into_flow(text, value, list(value.children), in_flow(item, quote))
    indentation, last = offsets.margin(text, value.start), value.children[-1]
    before = text[_find_dash(text, value, len(item_list.entries) - 1) : last.start]
    dash = before if re.fullmatch("- +", before) else "- "
    lines = [dash + in_flow(item, quote)] if last.flow else block_item(item, quote, dash, _indent_step(located))
    return [offsets.insert_below(text, last.end, [indentation + line for line in lines])]


def remove_list_item(text: str, key: offsets.Span, value: offsets.Span, number: int) -> list[offsets.TextEdit]:
    """Return the edits that remove an item from the list at a top-level key, keeping its comments."""
    edits = _remove_item(text, value, number)
    if len(value.children) > 1 or value.flow:
        return edits
    # Without brackets, only `none` shows that the list is empty.
    colon = _COLON.match(text, key.end)
    offset = colon.end() if colon else key.end
    return [*edits, offsets.TextEdit(offset, offset, " none")]


def _remove_item(text: str, value: offsets.Span, number: int) -> list[offsets.TextEdit]:
    items, line_break = value.children, offsets.newline(text, value.start)
    if not value.flow:
        start, end = offsets.line_start(text, _find_dash(text, value, number)), items[number].end
        # A block scalar with `|+` ends at the start of a line; everything else ends within one.
        ends_within_line = not offsets.LINE_BREAK.fullmatch(text[end - 1 : end])
        end = offsets.line_end(text, end) if ends_within_line else end
        comment_lines = [offsets.margin(text, value.start) + comment for comment in offsets.find_comments(text, start, end)]
        if not ends_within_line:
            return [offsets.TextEdit(start, end, "".join(line + line_break for line in comment_lines))]
        if end == len(text):
            # If the file has no final line break, remove the preceding one.
            start -= 2 if text[:start].endswith("\r\n") else min(start, 1)
            return [offsets.TextEdit(start, end, "".join(line_break + line for line in comment_lines))]
        return [offsets.TextEdit(start, end + len(offsets.newline(text, end)), "".join(line + line_break for line in comment_lines))]
    indentation = line_break + offsets.margin(text, items[number].start)
    if number + 1 < len(items):
        start, end = items[number].start, items[number + 1].start
        return [offsets.TextEdit(start, end, "".join(comment + indentation for comment in offsets.find_comments(text, start, end)))]
    start, end = items[number - 1].end if number else items[number].start, items[number].end
    comma = _find_comma(text, items[number]) if number == 0 else None
    if comma is not None:
        end = comma + 1
    between = offsets.find_comments(text, start, end)
    return [offsets.TextEdit(start, end, " " + "".join(comment + indentation for comment in between) if between else "")]


def _instead_of_none(
    located: LocatedFile, key: offsets.Span, value: offsets.Span, table: offsets.Span, structure: Formatted
) -> list[offsets.TextEdit]:
    """Return the edits that replace `none`: below its key if possible, otherwise in flow style."""
    text, quote = located.text, key.style == '"'
    colon = _COLON.match(text, key.end)
    if table.flow or colon is None or value.style in ("|", ">") or offsets.line_end(text, key.start) < value.end:
        return [offsets.TextEdit(value.start, value.end, in_flow(structure, quote))]
    indentation = offsets.margin(text, table.start)
    lines = [indentation + line for line in in_block("", structure, quote, _indent_step(located))[1:]]
    return [offsets.TextEdit(colon.end(), value.end, ""), offsets.insert_below(text, value.end, lines)]


def _into_flow(text: str, collection: offsets.Span, parts: list[offsets.Span], entry: str) -> list[offsets.TextEdit]:
    """Return the edits that append an entry inside brackets, on its own line if the last entry has one."""
    if not parts:
        start = collection.start + 1
        return [offsets.TextEdit(start, start, entry + (" " if text[start] == "#" else ""))]
    last = parts[-1]
    comma = _find_comma(text, last)
    if not _opens_its_line(text, last.start) or last.start < collection.start:
        between = text[parts[-2].end : last.start] if len(parts) > 1 else ""
        return [offsets.TextEdit(last.end, last.end, (between if _SEPARATOR.fullmatch(between) else ", ") + entry)]
    indentation = offsets.newline(text, last.start) + offsets.margin(text, last.start)
    end = offsets.line_end(text, last.end if comma is None else comma)
    if collection.end <= end:
        end = last.end if comma is None else comma + 1
    edits = [offsets.TextEdit(end, end, indentation + entry + ("," if comma is not None else ""))]
    return edits if comma is not None else [offsets.TextEdit(last.end, last.end, ","), *edits]


def _find_comma(text: str, part: offsets.Span) -> int | None:
    """Return the offset of the comma after a part, or `None` if the closing bracket follows."""
    gap = _BETWEEN.match(text, part.end)
    offset = gap.end() if gap else part.end
    return offset if text[offset : offset + 1] == "," else None


def _opens_its_line(text: str, offset: int) -> bool:
    return not text[offsets.line_start(text, offset) : offset].strip()


def _find_dash(text: str, items: offsets.Span, number: int) -> int:
    """Return the offset of an item's dash: in the column of the first dash, on the item's line or above."""
    column = items.start - offsets.line_start(text, items.start)
    start = offsets.line_start(text, items.children[number].start)
    while start > items.start and not (_opens_its_line(text, start + column) and text[start + column : start + column + 1] == "-"):
        start = offsets.line_start(text, start - 1)
    return max(start + column, items.start)


def _indent_step(located: LocatedFile) -> str:
    blocks = [value for _, value in located.root.pairs if value.kind == "table" and not value.flow]
    top = len(offsets.margin(located.text, located.root.start))
    steps = (len(offsets.margin(located.text, block.start)) - top for block in blocks)
    return " " * next((step for step in steps if step > 0), 2)
