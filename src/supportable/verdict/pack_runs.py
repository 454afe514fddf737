"""Runs one pack on a deployment: by its compiled function, or clause by clause with the reference evaluator."""

from collections.abc import Mapping
from typing import NamedTuple

from supportable.facts.conditions import Always, Matrix
from supportable.facts.deployment import Deployment
from supportable.facts.truth import Truth
from supportable.policy.engine.clauses import Clause, Pack
from supportable.policy.engine.compile import (
    CODE_UNKNOWN,
    NOT_APPLICABLE,
    UNKNOWN_BUT_HARMLESS,
    Compiled,
    Listings,
    Outcomes,
    rank_outcomes,
)
from supportable.policy.engine.evaluate import Evaluation, evaluate


class PackRun(NamedTuple):
    """A pack with its outcomes for one deployment."""

    compiled: Compiled
    outcomes: Outcomes
    errors: Mapping[int, str]
    """The error of each clause that raised, by its index in the pack."""


def run_pack(compiled: Compiled, deployment: Deployment, listings: Listings) -> tuple[Outcomes, Mapping[int, str]]:
    """Return the outcomes of a pack, and the errors of clauses that raised. Only those clauses become unknown."""
    try:
        return compiled.run(deployment.values, listings), {}
    except Exception:
        # The compiled function runs all clauses at once, so it cannot say which one raised.
        return judge_by_reference(compiled.pack, deployment)


def evaluate_clause(clause: Clause, deployment: Deployment, matrices: Mapping[str, Matrix]) -> tuple[Evaluation, Evaluation]:
    """Return the reference evaluations of `applies` and `requires` (TRUE where a clause requires nothing)."""
    applies = evaluate(clause.applies, deployment, matrices)
    return applies, evaluate(clause.requires if clause.requires is not None else Always(Truth.TRUE), deployment, matrices)


def judge_by_reference(pack: Pack, deployment: Deployment) -> tuple[Outcomes, Mapping[int, str]]:
    """Return what the compiled function must return, by the reference evaluator, and the errors of clauses that raised."""
    matrices = {matrix.id: matrix for matrix in pack.matrices}
    outcomes, errors = [], {}
    applied = False
    for number, clause in enumerate(pack.clauses):
        try:
            applies, requires = (evaluation.truth for evaluation in evaluate_clause(clause, deployment, matrices))
        except Exception as error:
            errors[number] = f"{type(error).__name__}: {error}"
            applies = requires = Truth.UNKNOWN
        outcomes.append(_outcome(applies, requires, clause.judged))
        applied = applied or (clause.kind == "requirement" and applies is Truth.TRUE)
    return rank_outcomes(pack, outcomes, applied), errors


def outcome_of(clause: Clause, deployment: Deployment, matrices: tuple[Matrix, ...]) -> int:
    """Return the outcome of one clause by the reference evaluator."""
    applies, requires = evaluate_clause(clause, deployment, {matrix.id: matrix for matrix in matrices})
    return _outcome(applies.truth, requires.truth, clause.judged)


def _outcome(applies: Truth, requires: Truth, judged: bool) -> int:
    if applies is Truth.FALSE:
        return NOT_APPLICABLE
    if applies is Truth.TRUE:
        return int(requires)
    return UNKNOWN_BUT_HARMLESS if judged and requires is Truth.TRUE else CODE_UNKNOWN
