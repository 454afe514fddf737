"""Finds the clauses that disagree about a deployment, of which one yields to the other."""

from collections.abc import Mapping
from typing import NamedTuple

from supportable.facts.conditions import Matrix
from supportable.facts.deployment import Deployment
from supportable.facts.truth import Truth
from supportable.policy.engine.clauses import Clause, Pack
from supportable.policy.engine.evaluate import evaluate


class Contradiction(NamedTuple):
    """Two clauses that both apply to this deployment and disagree, and the rule that chose between them."""

    prevailing: Clause
    yielding: Clause
    rule: str
    why: str


def list_contradictions(pack: Pack, deployment: Deployment) -> list[Contradiction]:
    """Return the pairs of clauses that both apply as written, and differ."""
    pairs = []
    matrices = {matrix.id: matrix for matrix in pack.matrices}
    by_id = {clause.id: clause for clause in pack.clauses}
    for clause in pack.clauses:
        for other in clause.yields_to:
            prevailing = by_id.get(other.clause)
            if prevailing is None:
                continue
            # `select` put the clause's own condition first and "the other does not apply" behind it.
            as_written = clause.applies.parts[0]  # type: ignore[union-attr]
            truths = [evaluate(condition, deployment, matrices).truth for condition in (as_written, prevailing.applies)]
            if all(truth is Truth.TRUE for truth in truths) and not _do_agree(clause, prevailing, deployment, matrices):
                pairs.append(Contradiction(prevailing=prevailing, yielding=clause, rule=other.rule, why=other.why))
    return pairs


def _do_agree(clause: Clause, other: Clause, deployment: Deployment, matrices: Mapping[str, Matrix]) -> bool:
    """Return whether two requirements agree: both pass, or both fail with the same tier. Newer revisions often repeat older ones."""
    if clause.requires is None or other.requires is None:
        return False
    truths = [evaluate(clause.requires, deployment, matrices).truth for clause in (clause, other) if clause.requires is not None]
    return truths[0] is truths[1] and (truths[0] is Truth.TRUE or (truths[0] is Truth.FALSE and clause.caps == other.caps))
