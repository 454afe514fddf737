"""Describes a proposed rule change in words, for reports and letters."""

from collections.abc import Iterable

from supportable.facts.conditions import All, Always, Any, Condition, Count, Is, Not, Order, Present, Same
from supportable.facts.fact import ABSENT, Absence, Value, spell_value
from supportable.formatting.words import joined, printable
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.condition_words import comparison_words, condition_lines
from supportable.waivers.edits import RuleEdit, changed_value
from supportable.waivers.rule_changes import RuleChange

_VALUES_MAX = 6


def describe_rule_change(change: RuleChange, pack: Pack) -> str:
    """Describe a rule change as an "if" phrase. `pack` is the pack of its clause."""
    if change.waives:
        return "if the whole rule were waived for this deployment"
    if change.part == "caps":
        current_clause = next(clause for clause in pack.clauses if clause.id == change.clause.id)
        tiers = [pack.tier(tier_id or "") for tier_id in (change.clause.caps, current_clause.caps)]
        after, before = (f"`{tier.label}` ({tier.level.word})" for tier in tiers)
        return f"if not meeting it resulted in {after} instead of {before}"
    edits = [describe_edit(edit, change.part, pack) for edit in change.edits]
    return "if " + ", and ".join(edits)


def describe_edit(edit: RuleEdit, part: str, pack: Pack) -> str:
    """Describe one edit to a clause's requirement or scope."""
    if edit.table:
        return _describe_table_edit(edit, pack)
    before, after = edit.before, edit.after
    assert before is not None and after is not None
    if edit.kind in ("value", "exception"):
        field, value = changed_value(edit) or ("", ABSENT)
        if part == "requires":
            return f"it also allowed {field} to be {_describe_value(value)} (it requires that {in_words(before)})"
        return f"it did not apply where {field} is {_describe_value(value)} (it applies where {in_words(before)})"
    if edit.kind == "test":
        return f"it did not require that {in_words(before)}" if part == "requires" else f"it did not apply where {in_words(before)}"
    lead_in = "it required that" if part == "requires" else "it applied only where"
    return f"{lead_in} {in_words(after)} (instead of {_describe_bound(before)})"


def _describe_table_edit(edit: RuleEdit, pack: Pack) -> str:
    row = f"row {edit.row} of table {edit.table}"
    if edit.kind == "ending":
        matrix = next(matrix for matrix in pack.matrices if matrix.id == edit.table)
        until = next((row.dates.until for row in (*matrix.rows, *matrix.ended) if row.id == edit.row), None)
        return f"{row} were still in effect{f' (it ended on {until})' if until else ''}"
    if edit.kind == "row" and edit.after is not None:
        near = f"; the closest row is {edit.row}" if edit.row else ""
        return f"table {edit.table} also listed this: {in_words(edit.after)}{near}"
    if edit.kind == "row":
        assert edit.before is not None
        return f"{row} were removed ({in_words(edit.before)})"
    assert edit.before is not None and edit.after is not None
    if isinstance(edit.after, Is) and isinstance(edit.before, Is):
        field, value = changed_value(edit) or ("", ABSENT)
        verb = "also accepted" if len(edit.after.values) > len(edit.before.values) else "did not accept"
        return f"{row} {verb} {field} {_describe_value(value)} (it accepts {_describe_values(edit.before.values)})"
    return f"{row} accepted {in_words(edit.after)} (instead of {_describe_bound(edit.before)})"


def in_words(condition: Condition) -> str:
    """Return a test, or a few, in one line.

    >>> in_words(Not(Is("cluster.service", ("mscs", "other"))))
    'cluster.service is neither mscs nor other'
    """
    match condition:
        case Is(field, values):
            return f"{field} is {_describe_values(values)}"
        case Not(Is(field, (value,))):
            return f"{field} is not {_describe_value(value)}"
        case Not(Is(field, values)):
            return f"{field} is neither {_describe_values(values, 'nor')}"
        case Not(Present(field)):
            return f"{field} is none"
        case Not(Order() | Count() | Same() as part):
            return "{} is not {}".format(*comparison_words(part))
        case All(parts):
            return ", ".join(map(in_words, parts))
        case Any(parts):
            return " or ".join(map(in_words, parts))
        case Not(part):
            return f"not: {in_words(part)}"
        case Always():
            return "anything"
    return " ".join(line.strip() for line in condition_lines(condition))


def _describe_bound(condition: Condition) -> str:
    """Return what follows "instead of" for a bound: without the name of the field."""
    match condition:
        case Order() | Count() | Same():
            return comparison_words(condition)[1]
        case Not(Order() | Count() | Same() as part):
            return f"not {comparison_words(part)[1]}"
        case Is(_, values):
            return _describe_values(values)
    return in_words(condition)


def _describe_values(values: Iterable[Value | Absence], conjunction: str = "or") -> str:
    words = [_describe_value(value) for value in values]
    if len(words) > _VALUES_MAX:
        words = [*words[: _VALUES_MAX - 1], f"{len(words) - _VALUES_MAX + 1} others"]
    return joined(words, conjunction)


def _describe_value(value: Value | Absence) -> str:
    return printable(spell_value(value))
