"""Tells whether a rule names a product, and whether passing the rule shows that the product is supported."""

from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.facts.conditions import All, Any, Condition, Every, InMatrix, Is, Matrix, Order, Some, holds
from supportable.facts.deployment import Values
from supportable.facts.truth import TRUE
from supportable.policy.engine.clauses import Clause
from supportable.policy.tables.required_questions import required_questions


def names_product(outcome: ClauseOutcome, values: Values) -> bool:
    """Return whether a rule tests for one of a product's values. "Any product" and "any but this one" name none."""
    if values.keys().isdisjoint(outcome.fields):
        return False
    clause, pack, _ = outcome
    return _tests_for(clause.applies, values, pack.matrices) or _tests_for(clause.requires, values, pack.matrices)


def lists_product(outcome: ClauseOutcome, values: Values) -> bool:
    """Return whether a rule lists a product among those that it accepts, and does not merely apply to it."""
    clause, pack, _ = outcome
    return _tests_for(clause.requires, values, pack.matrices) or (_answers_a_question(clause) and names_product(outcome, values))


def can_affirm(clause: Clause) -> bool:
    """Return whether passing a clause says anything about support. Following a recommendation does not."""
    if clause.kind == "statement":
        return bool(clause.part_of) or clause.stance == "allowed" or _answers_a_question(clause)
    return clause.kind == "requirement"


def _answers_a_question(clause: Clause) -> bool:
    return bool(clause.answers) and any(question.id in clause.answers for question in required_questions())


def _tests_for(condition: Condition | None, values: Values, matrices: tuple[Matrix, ...]) -> bool:
    match condition:
        case Is() | Order():
            return condition.field in values and holds(condition, values[condition.field]) is TRUE
        case All() | Any():
            return any(_tests_for(part, values, matrices) for part in condition.parts)
        case Every() | Some():
            return _tests_for(condition.part, values, matrices)
        case InMatrix():
            matrix = next(matrix for matrix in matrices if matrix.id == condition.matrix)
            columns = [index for index, field in enumerate(matrix.columns) if field in values]
            return any(_tests_for(row.cells[index], values, matrices) for index in columns for row in matrix.rows if row.listed)
        case _:
            return False
