"""Helpers for parsing the entries of vocabulary tables: keys, ranks, fields and values."""

from collections.abc import Iterator

from supportable.errors import Place
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.fields import FIELDS
from supportable.files.yaml_checks import Problems, check_keys, one_of, place_of, typo_hint
from supportable.files.yaml_nodes import YamlMapping, YamlNode, YamlScalar, as_list
from supportable.policy.parsing.parse_values import tables_of, text_of, texts_of
from supportable.policy.parsing.shapes import Keys


def table_entries(file: YamlMapping, key: str, keys: Keys, problems: Problems) -> Iterator[YamlMapping]:
    """Yield the entries of a table, which may have these keys."""
    for entry in tables_of(file, key, problems, optional=True):
        check_keys(entry, keys, problems)
        yield entry


def number_of(entry: YamlMapping, key: str, problems: Problems, default: int = 0) -> int:
    """Return the whole number under a key."""
    node = entry.get(key)
    if isinstance(node, YamlScalar) and node.text.isascii() and node.text.isdecimal() and len(node.text) < 10:
        return int(node.text)
    if node is not None:
        problems.add(f"`{key}` must be a whole number", node.place)
    return default


def is_field(name: str, place: Place, problems: Problems) -> bool:
    """Return whether a field exists, reporting an unknown non-empty name."""
    if name and name not in FIELDS:
        problems.add(f"unknown field `{name}`", place, typo_hint(name, FIELDS, "All fields: `supportable facts --fields`"))
    return name in FIELDS


def field_of(entry: YamlMapping, problems: Problems, key: str = "field") -> str:
    """Return the field under a required key, or an empty string if it is invalid."""
    name = text_of(entry, key, problems)
    return name if is_field(name, place_of(entry, key), problems) else ""


def fields_of(entry: YamlMapping, key: str, problems: Problems) -> tuple[str, ...]:
    """Return the fields that a key lists."""
    return tuple(name for name in texts_of(entry, key, problems) if is_field(name, place_of(entry, key), problems))


def value_of(field: str, node: YamlNode, problems: Problems) -> Value | Absence:
    """Return one value of a field."""
    if not isinstance(node, YamlScalar):
        problems.add(f"`{field}` takes one plain value here", node.place)
        return ABSENT
    try:
        return FIELDS[field].parse(node.text)
    except ValueError as error:
        values = FIELDS[field].values
        hint = typo_hint(node.text, values, f"values of `{field}`: {', '.join(values) or FIELDS[field].kind}")
        problems.add(str(error), node.place, hint)
        return ABSENT


def names_of(entry: YamlMapping, key: str, field: str, problems: Problems) -> tuple[str, ...]:
    """Return the values of a field that a key lists, as they are written."""
    node = entry.get(key)
    if field:
        for item in as_list(node):
            value_of(field, item, problems)
    return tuple(texts_of(entry, key, problems))


def families_of(entry: YamlMapping, field: str, problems: Problems) -> tuple[str, ...]:
    """Return the families of a field that the key `families` lists."""
    names = texts_of(entry, "families", problems) if field else []
    return tuple(one_of(FIELDS[field].family_called(name), FIELDS[field].family_names, entry, "families", problems) for name in names)


def pairs_of(entry: YamlMapping, key: str, problems: Problems) -> list[tuple[YamlScalar, YamlNode]]:
    """Return the pairs of a required mapping from fields to values."""
    node = entry.get(key)
    if not isinstance(node, YamlMapping) or not node.pairs:
        problems.add(f"`{key}` must be a mapping of fields to values", place_of(entry, key), f"write `{key}: {{nodes.virtual: false}}`")
        return []
    return node.pairs


def facts_of(entry: YamlMapping, key: str, problems: Problems) -> dict[str, Value | Absence]:
    """Return a mapping of fields to one value each."""
    pairs = pairs_of(entry, key, problems)
    return {name.text: value_of(name.text, node, problems) for name, node in pairs if is_field(name.text, name.place, problems)}


def check_placeholders(entry: YamlMapping, key: str, allowed: tuple[str, ...], problems: Problems) -> None:
    """Report a text that has other placeholders than these, or a stray brace."""
    node = entry.get(key)
    rest = node.text if isinstance(node, YamlScalar) else ""
    for name in allowed:
        rest = rest.replace(f"{{{name}}}", "")
    if "{" in rest or "}" in rest:
        problems.add(f"`{key}` has an unknown placeholder", place_of(entry, key), f"use {', '.join(f'{{{name}}}' for name in allowed)}")
