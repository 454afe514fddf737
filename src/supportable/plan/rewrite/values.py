"""Formats field values for a deployment file, matching the surrounding style.

JSON needs quotes around strings. Control characters and line breaks need escapes in every style.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Union

from supportable.facts.fact import ABSENT, Absence, Value, spell_value
from supportable.facts.fields import FIELDS
from supportable.files.yaml_text import YAML_WORDS

Formatted = Union[str, "Mapping[str, Formatted]", "Sequence[Formatted]"]
"""A structure to insert into a file. Its scalars are already formatted."""

_WORD = re.compile(r"[a-z][a-z0-9-]*")
_PLAIN = re.compile(r"[A-Za-z0-9](?:[A-Za-z0-9._/()+-]|[ ](?=[A-Za-z0-9(]))*")
"""Strings that need no quotes in any style. Anything else is quoted, which is always safe."""
_NUMBER = re.compile(r"-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?|true|false")
_NEEDS_DOUBLE_QUOTES = "[\x00-\x1f\x7f-\xa0\u2028\u2029\ufeff\ufffe\uffff]"
"""Characters that need an escape, which single quotes do not have."""
_ESCAPED = re.compile('[\x00-\x1f"\\\\\x7f-\xa0\u2028\u2029\ud800-\udfff\ufeff\ufffe\uffff]')


def format_scalar(value: Value | Absence, style: str = "", plain: bool = False, json: bool = False) -> str:
    """Format a value. `style` is the quotation mark of the value that it replaces; `plain` says that it had none.

    >>> [format_scalar("2007"), format_scalar("2007", plain=True), format_scalar("it's", "'")]
    ['"2007"', '2007', "'it''s'"]
    >>> [format_scalar(True, json=True), format_scalar(ABSENT, json=True)]
    ['true', '"none"']
    """
    if value is ABSENT:
        return '"none"' if json else "none"
    text = spell_value(value)
    if style == '"':
        return quoted(text)
    if json and isinstance(value, str):
        stays_a_number = plain and _NUMBER.fullmatch(text)
        if not stays_a_number:
            return quoted(text)
    if style == "'" and not re.search(_NEEDS_DOUBLE_QUOTES, text):
        return "'" + text.replace("'", "''") + "'"
    if not isinstance(value, str):
        return text
    is_ordinary_word = _WORD.fullmatch(text) and text not in YAML_WORDS
    if is_ordinary_word or (plain and _PLAIN.fullmatch(text)):
        return text
    return quoted(text)


def quoted(text: str) -> str:
    """Return a text in double quotes, as both JSON and YAML read it."""
    short = {'"': '\\"', "\\": "\\\\", "\n": "\\n", "\t": "\\t", "\r": "\\r"}
    return '"' + _ESCAPED.sub(lambda match: short.get(match.group()) or f"\\u{ord(match.group()):04x}", text) + '"'


def is_writable(field: str, value: Value | Absence) -> bool:
    """Return whether a deployment file can express this value for a field.

    >>> [is_writable("workload.service_pack", 2), is_writable("workload.service_pack", ABSENT), is_writable("cluster.service", "none")]
    [True, False, False]
    """
    definition = FIELDS[field]
    if value is ABSENT:
        return definition.none_is is None and definition.kind != "boolean"
    try:
        text = spell_value(value)
        # A lone surrogate cannot be written to a file.
        text.encode()
        parsed = definition.parse(text)
    except ValueError:
        return False
    return type(parsed) is type(value) and parsed == value


def in_flow(structure: Formatted, quote: bool) -> str:
    """Format a structure in flow style.

    >>> in_flow({"partial": "true", "items": [{"name": "a"}]}, False)
    '{partial: true, items: [{name: a}]}'
    """
    if isinstance(structure, str):
        return structure
    if isinstance(structure, Mapping):
        return "{" + ", ".join(f"{key_text(key, quote)}: {in_flow(part, quote)}" for key, part in structure.items()) + "}"
    return "[" + ", ".join(in_flow(part, quote) for part in structure) + "]"


def in_block(key: str, structure: Formatted, quote: bool, indent: str = "  ") -> list[str]:
    """Format a key and its value as lines in block style.

    >>> in_block("nodes", [{"name": "a", "os": {"release": "rhel-9"}}], False)
    ['nodes:', '  - name: a', '    os:', '      release: rhel-9']
    """
    head = f"{key_text(key, quote)}:"
    if isinstance(structure, str):
        return [f"{head} {structure}"]
    if isinstance(structure, Mapping):
        body = [line for name, part in structure.items() for line in in_block(name, part, quote, indent)]
    else:
        items = [part for part in structure if isinstance(part, Mapping)]
        body = [line for item in items for line in block_item(item, quote, "- ", indent)]
    return [head, *(indent + line for line in body)]


def block_item(item: Mapping[str, Formatted], quote: bool, dash: str, indent: str) -> list[str]:
    """Format one list item in block style. `dash` includes the spaces after it."""
    lines = [line for name, part in item.items() for line in in_block(name, part, quote, indent)]
    return [(" " * len(dash) if number else dash) + line for number, line in enumerate(lines)]


def key_text(key: str, quote: bool) -> str:
    """Format a key. Field names need quotes only in JSON."""
    return f'"{key}"' if quote else key
