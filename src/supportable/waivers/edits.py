"""The records of an edit to a rule, such as allowing one more value, and what edits cost.

Fewer edits are cheaper; then milder ones (the order of `EDIT_KINDS`); then those that move a value or bound less far.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.facts.conditions import All, Any, Condition, Is, Matrix, Not
from supportable.facts.fact import Absence, Value

EDIT_KINDS = ("value", "bound", "cell", "ending", "exception", "test", "row", "cap", "waived")
"""The kinds of edit, mildest first.

They change a value of a test, a bound, a table cell, or a row's end date; exclude one value from a test that accepts any; remove a test;
add or remove a row; change the cap; or waive the whole clause.
"""


class RuleEdit(NamedTuple):
    """One edit: its kind, its distance (`steps`), and the test before and after (`None` if absent).

    For a table, `table` and `row` locate it. An added row has its cells in `after`, and the closest existing row, if any, in `row`.
    """

    kind: str
    steps: int
    before: Condition | None = None
    after: Condition | None = None
    table: str = ""
    row: str = ""


class RewordingStep(NamedTuple):
    """One move of the search in `rewording.py`: the condition after some edits, and the edited table if they are to one."""

    condition: Condition
    edits: tuple[RuleEdit, ...]
    table: Matrix | None = None


class EditCost(NamedTuple):
    """The cost of edits: their number, total severity and total distance."""

    edits: int = 0
    kinds: int = 0
    steps: int = 0


def cost_of(edits: Sequence[RuleEdit]) -> EditCost:
    """Return the total cost of edits."""
    return EditCost(len(edits), sum(EDIT_KINDS.index(edit.kind) for edit in edits), sum(edit.steps for edit in edits))


def changed_value(edit: RuleEdit) -> tuple[str, Value | Absence] | None:
    """Return the field and value whose result an edit changes, if it is a single value."""
    before, after = edit.before, edit.after
    if isinstance(before, Not) and isinstance(after, Not):
        before, after = before.part, after.part
    match before, after:
        case Is(field, old), Is(_, new) if len(set(old) ^ set(new)) == 1:
            # One value was added to a list, or removed from it.
            (value,) = set(old) ^ set(new)
            return field, value
        case _, Any((_, Is(field, (value,)))) | All((_, Not(Is(field, (value,))))) if edit.kind in ("value", "exception"):
            # The old test was kept, with "or this value" or "and not this value" after it.
            return field, value
    return None
