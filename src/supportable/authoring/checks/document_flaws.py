"""Runs a pack's cases: deployments with the status that the vendor's document gives them, written down without looking at the rules.

A case is a flaw if `check` answers otherwise: "`CONTOSO1`, 1, gives limited or not-supported, but the answer is supported: ...".

A rule counts as tested once a case from its own document makes it fail. The list `tested` in `upkeep.yaml` must name just these rules.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.problem import Problem
from supportable.answer.status import LIMITED, NOT_COVERED, NOT_SUPPORTED, OPEN
from supportable.authoring.checks.flaws import ERROR, NOTE, Flaw
from supportable.authoring.testing.document_cases import DocumentCase
from supportable.errors import Place
from supportable.facts.deployment import Deployment
from supportable.policy.engine.clauses import Pack, matrices_read

DeploymentChecker = Callable[[Deployment, str], Answer]
"""Gives the answer of `check` for a deployment on a date."""

_REFUSALS = (LIMITED, NOT_SUPPORTED)
_NO_VERDICT = (NOT_COVERED, OPEN)


class CaseRun(NamedTuple):
    """The cases that disagree with their answers, and the rules that a case of their own document makes fail."""

    flaws: tuple[Flaw, ...]
    tested: frozenset[str]


def run_cases(cases: Sequence[DocumentCase], pack: Pack, check_deployment: DeploymentChecker) -> CaseRun:
    """Compare each case with the answer that a user would get."""
    flaws: list[Flaw] = []
    tested_ids: set[str] = set()
    for case in cases:
        answer = check_deployment(case.deployment, case.day)
        if flaw := _find_disagreement(case, answer, pack):
            flaws.append(flaw)
        elif answer.status in _REFUSALS:
            tested_ids.update(problem.clause for problem in answer.findings if case.document in _documents_of(problem, pack))
    return CaseRun(tuple(flaws), frozenset(tested_ids))


def _find_disagreement(case: DocumentCase, answer: Answer, pack: Pack) -> Flaw | None:
    expected = f"`{case.document}`, {case.section}, gives {' or '.join(case.statuses)}"
    hint = "read the section again, and correct the rule or the case"
    if answer.status not in case.statuses:
        # `missed` marks a case on which the pack is known to give no verdict yet.
        if case.missed and answer.status in _NO_VERDICT:
            return None
        message = f"{expected}, but the answer is {answer.status}: {answer.headline}"
    elif answer.status in _REFUSALS and all(problem.issuer != pack.issuer for problem in answer.findings):
        message = f"{expected}, but only another vendor objects: {answer.headline}"
        hint = "choose facts and a `day` with which nothing else is wrong"
    elif case.missed:
        message = f"{expected}, and the answer now agrees"
        hint = "remove `missed`"
    else:
        return None
    return Flaw(severity=ERROR, kind="case disagrees", message=message, hint=hint, place=case.place)


def _documents_of(problem: Problem, pack: Pack) -> set[str]:
    """Return the documents that a failed rule and its tables cite; none if the rule is in another pack."""
    clause = next((clause for clause in pack.clauses if clause.id == problem.rule), None)
    if clause is None or problem.issuer != pack.issuer:
        return set()
    tables = matrices_read(clause)
    citations = [clause.citation, *(citation for table, citation in pack.matrix_citations if table in tables)]
    if clause.cannot_work is not None:
        citations.append(clause.cannot_work)
    return {citation.document for citation in citations}


def tested_flaws(listed_ids: frozenset[str], tested_ids: frozenset[str], upkeep_place: Place) -> Iterator[Flaw]:
    """Compare the rules that `upkeep.yaml` lists as tested with those that the cases test."""
    if untested := sorted(listed_ids - tested_ids):
        message = f"listed as tested, but no case of its document makes it fail: {', '.join(untested)}"
        hint = "add a case from the document, or remove the rule from `tested`"
        yield Flaw(severity=ERROR, kind="rule not tested", message=message, hint=hint, place=upkeep_place, clauses=tuple(untested))
    if unlisted := sorted(tested_ids - listed_ids):
        message = f"tested by a case, but not listed: {', '.join(unlisted)}"
        hint = "add the rule to `tested`, so that answers say so"
        yield Flaw(severity=NOTE, kind="tested rule not listed", message=message, hint=hint, place=upkeep_place, clauses=tuple(unlisted))
