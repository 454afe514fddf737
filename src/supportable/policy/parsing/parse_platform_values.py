"""Parses the vocabulary key `platform_values`: values of a field that work only on some platforms."""

from __future__ import annotations

from supportable.files.yaml_checks import Problems
from supportable.files.yaml_nodes import Table
from supportable.policy.parsing.parse_conditions import parse_scope
from supportable.policy.parsing.parse_entries import field_of, names_of, table_entries
from supportable.policy.parsing.parse_values import text_or_empty
from supportable.policy.parsing.shapes import CONDITION, TEXT, TEXTS, Keys, required
from supportable.policy.tables.platform_values import PlatformValue

PLATFORM_VALUE: Keys = {"field": required(TEXT), "values": required(TEXTS), "when": CONDITION, "name": TEXT, "replaced_by": TEXT}


def parse_platform_values(file: Table, problems: Problems) -> list[PlatformValue]:
    """Return one record for each value that an entry of `platform_values` lists."""
    records = []
    for entry in table_entries(file, "platform_values", PLATFORM_VALUE, problems):
        if entry.get("values") is None:
            problems.add("`values` is missing", entry.place, "write `values: [VALUE, VALUE]`")
        field = field_of(entry, problems)
        when, name = parse_scope(entry, "when", problems), text_or_empty(entry, "name")
        replaced_by = field if entry.get("replaced_by") is None else field_of(entry, problems, "replaced_by")
        records += [PlatformValue(field, value, when, name, replaced_by) for value in names_of(entry, "values", field, problems)]
    return records
