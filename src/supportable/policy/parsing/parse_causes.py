"""Parses the vocabulary key `causes`: the reasons why a field may have the wrong value, each with its own message and fix."""

from __future__ import annotations

from supportable.files.yaml_checks import Problems
from supportable.files.yaml_nodes import Table
from supportable.policy.engine.templates import placeholders_of
from supportable.policy.parsing.parse_conditions import parse_scope
from supportable.policy.parsing.parse_entries import field_of, table_entries
from supportable.policy.parsing.parse_fixes import BESIDE_FIX, FIX, parse_fix, parse_fixes_for
from supportable.policy.parsing.parse_values import text_of
from supportable.policy.parsing.shapes import CONDITION, TEXT, Keys, required
from supportable.policy.tables.causes import Cause

CAUSE: Keys = {"field": required(TEXT), "when": required(CONDITION), "failed": required(TEXT), **FIX, **BESIDE_FIX}


def parse_causes(file: Table, problems: Problems) -> list[Cause]:
    """Return the entries of `causes`."""
    causes = []
    for entry in table_entries(file, "causes", CAUSE, problems):
        if entry.get("when") is None:
            problems.add("`when` is missing", entry.place, "write the condition that shows this cause")
        failed, fix = text_of(entry, "failed", problems), parse_fix(entry, problems)
        if set(placeholders_of(failed + fix.text)) - {"nodes"}:
            problems.add("a cause takes no placeholder but `{nodes}`", entry.place, "write one cause for each value")
        when = parse_scope(entry, "when", problems)
        causes.append(Cause(field_of(entry, problems), when, failed, fix, parse_fixes_for(entry, fix.effects, problems)))
    return causes
