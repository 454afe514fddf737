"""The recommendations that a deployment is known not to follow. They never change the status."""

from __future__ import annotations

from collections.abc import Iterable

from supportable.answer.findings import describe_failure, matrices_of
from supportable.answer.parts import Passage
from supportable.answer.required_questions import Judged
from supportable.evidence.names import issuer_name
from supportable.facts.deployment import Deployment
from supportable.facts.truth import Truth
from supportable.policy.clauses import matrices_read
from supportable.policy.compile import FALSE
from supportable.policy.evaluate import evaluate


def not_followed(judged: Iterable[Judged], known: Deployment) -> list[Judged]:
    """Return the recommendations that known facts violate; assumptions may decide whether they apply.

    Life-cycle phases are excluded, because the answer already gives the end of support.
    """
    failing = (outcome for outcome in judged if outcome.code == FALSE and outcome.clause.kind == "recommendation")
    return [outcome for outcome in failing if not _asks_dates(outcome) and _is_broken(outcome, known)]


def _is_broken(judged: Judged, known: Deployment) -> bool:
    requires = judged.clause.requires
    return requires is not None and evaluate(requires, known, matrices_of(judged)).truth is Truth.FALSE


def _asks_dates(judged: Judged) -> bool:
    matrix_ids = matrices_read(judged.clause)
    return any(matrix.dated for matrix in judged.pack.matrices if matrix.id in matrix_ids)


def advice_of(judged: Iterable[Judged], deployment: Deployment) -> tuple[Passage, ...]:
    """Return a sentence for each recommendation that is not followed."""
    found: dict[str, Passage] = {}
    for clause, pack, _ in not_followed(judged, deployment):
        document = pack.document(clause.citation.document)
        seen = f"{describe_failure(clause, pack, deployment)} " if clause.failed else ""
        text = f"{seen}{issuer_name(pack.issuer)}'s recommendation is not met: {clause.says}"
        found.setdefault(text, Passage(pack.issuer, clause.id, text, document.title, document.address))
    return tuple(found.values())
