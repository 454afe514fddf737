"""Formats conditions for reports and explanations, one test per line."""

from supportable.facts.conditions import All, Always, Any, Condition, Count, Every, InMatrix, Is, Not, Order, Present, Same, Some
from supportable.facts.fact import spell_value
from supportable.facts.truth import FALSE, TRUE, UNKNOWN

_CONSTANTS = {TRUE: "always", FALSE: "never", UNKNOWN: "undecided, because the document does not say"}
_OPERATORS = {"at_least": "at least", "at_most": "at most", "above": "above", "below": "below"}


def condition_lines(condition: Condition, indent: str = "") -> list[str]:
    """Format a condition, one test per line."""
    match condition:
        case Always(truth):
            return [indent + _CONSTANTS[truth]]
        case Is(field, values):
            words = map(spell_value, values)
            return [f"{indent}{field} is {' or '.join(words)}"]
        case Order() | Count() | Same():
            subject, predicate = comparison_words(condition)
            return [f"{indent}{subject} is {predicate}"]
        case Present(field):
            return [f"{indent}{field} is present"]
        case Not(Present(field)):
            return [f"{indent}{field} is none"]
        case Not(part):
            return [f"{indent}not:", *condition_lines(part, indent + "  ")]
        case All(parts):
            return [line for part in parts for line in condition_lines(part, indent)]
        case Any(parts):
            return [f"{indent}at least one of:", *(line for part in parts for line in _format_alternative(part, indent + "  "))]
        case Every(listing, part, if_empty):
            outcome = "holds" if if_empty is TRUE else "fails"
            empty = f" (an empty list {outcome})" if if_empty.name != "UNKNOWN" else ""
            return [f"{indent}for each of the {listing}{empty}:", *condition_lines(part, indent + "  ")]
        case Some(listing, part):
            return [f"{indent}for at least one of the {listing}:", *condition_lines(part, indent + "  ")]
        case InMatrix(name):
            return [f"{indent}the combination is listed in the table {name}"]


def comparison_words(comparison: Order | Count | Same) -> tuple[str, str]:
    """Return the subject and the predicate of a comparison.

    >>> comparison_words(Count("nodes", "at_most", 16))
    ('the number of nodes', 'at most 16')
    """
    match comparison:
        case Order(field, operator, bound):
            return field, f"{_OPERATORS[operator]} {bound}"
        case Count(listing, operator, bound):
            return f"the number of {listing}", f"{_OPERATORS[operator]} {bound}" if operator in _OPERATORS else operator
        case Same(field):
            return field, "the same everywhere"


def _format_alternative(part: Condition, indent: str) -> list[str]:
    lines = condition_lines(part, indent + "  ")
    return [f"{indent}- {lines[0].strip()}", *lines[1:]]
