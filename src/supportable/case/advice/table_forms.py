"""Shows the table of what a vendor's support may demand as text and as JSON values.

In the text, a row is the word for a kind of demand, and whether support may make it:

    remove-before-help  No: it says that removal is not a precondition for support.

Demands on which no rule is known get no row, and are listed in one sentence below the table.
"""

from collections.abc import Iterator
from typing import Any

from supportable.answer.age import age_warnings
from supportable.case.advice.advice_forms import choice_lines, rule_lines
from supportable.case.advice.table import DemandTable
from supportable.case.duties.actions import REFUSE_TO_ASSIST
from supportable.formatting.words import printable, wrap_lines


def table_to_json(table: DemandTable) -> dict[str, Any]:
    """Return the rows, and the choices that they wait for, as JSON values."""
    rows = []
    for row in table.rulings:
        rows.append({**row._asdict(), "allowed": str(row.allowed), "rules": [rule._asdict() for rule in row.rules]})
    return {"rulings": rows, "choices": [choice._asdict() for choice in table.choices]}


def table_lines(table: DemandTable, width: int, *, full: bool = False) -> list[str]:
    """Return the table for a terminal. With `full`, each row has its rules."""
    lines = wrap_lines(printable(table.headline), width, 0, 2)
    if table.choices:
        return [*lines, *choice_lines(table.choices)]
    # The long `refuse-to-assist-with-vendor` does not widen the other rows.
    indent = max((len(row.demand) + 2 for row in table.known if row.act != REFUSE_TO_ASSIST), default=2)
    for row in table.known:
        word = f"{row.demand}  ".ljust(indent)
        first, *rest = wrap_lines(printable(row.text), width, len(word), indent)
        lines += [word + first.lstrip(), *rest]
        if full:
            lines += [line for rule in row.rules for line in rule_lines(rule, width, full=True)]
    unknown = [row.demand for row in table.rulings if row not in table.known]
    no_rule_note = f"No rule is known for: {', '.join(unknown)}." if unknown and table.known else ""
    for paragraph in (" ".join((*table.notes, no_rule_note)).strip(), *remarks(table)):
        lines += wrap_lines(printable(paragraph), width)
    return [*lines, *(printable(f"Source: {address}") for address in table.sources)]


def remarks(table: DemandTable) -> Iterator[str]:
    """Yield what limits the table, and what it leaves out."""
    yield from age_warnings(table.as_of)
    if table.not_understood:
        yield f"Unchecked: {', '.join(table.not_understood)}."
