"""For uncovered points, lists the documents that do not address them and those that could not be found.

A pack records the documents that were looked for in vain (`MissingDocument`). For Pacemaker on RHEL 9 in guests of Proxmox, the answer
names "a Proxmox statement on guest clusters". A missing document is listed only if it is about the uncovered point; being about this
deployment is not enough. A "silent" clause is one that stays undecided whatever becomes known.
"""

from collections.abc import Collection, Sequence

from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.evaluation.required_questions import passage_of
from supportable.answer.parts import Passage
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OS_RELEASE
from supportable.facts.truth import TRUE
from supportable.policy.engine.documents import MissingDocument
from supportable.policy.engine.evaluate import evaluate


def find_missing_documents(
    missing_documents: Sequence[MissingDocument], deployment: Deployment, *, fields: Collection[str], silent: Sequence[ClauseOutcome]
) -> tuple[str, ...]:
    """Return the documents that are missing for open questions about `fields`, or for what the `silent` clauses leave open."""
    clauses = {outcome.clause.id for outcome in silent}
    answering = [document for document in missing_documents if _would_answer(document, fields, clauses=clauses)]
    return tuple(dict.fromkeys(document.text for document in answering if would_cover(document, deployment)))


def cite_silent_documents(silent: Sequence[ClauseOutcome]) -> tuple[Passage, ...]:
    """Return the first of these clauses from each document."""
    by_document = {outcome.clause.citation.document: passage_of(outcome) for outcome in reversed(silent)}
    return tuple(reversed(by_document.values()))


def would_cover(document: MissingDocument, deployment: Deployment, field: str = "") -> bool:
    """Return whether a missing document would be about this deployment or one of its nodes. With `field`, only that field is tested."""
    tests = [test for name, test in document.about if field in ("", name)]
    nodes = deployment.nodes
    if document.differs and not field:
        # The document is about nodes that differ in this field.
        values = {node.values.get(document.differs) for node in nodes}
        if len(values) < 2:
            return False
    if not tests:
        return False
    for node in (None, *nodes):  # `None` tests the deployment as a whole.
        if all(evaluate(test, deployment, {}, node).truth is TRUE for test in tests):
            return True
    return False


def _would_answer(document: MissingDocument, fields: Collection[str], *, clauses: set[str]) -> bool:
    if document.clauses:
        return not clauses.isdisjoint(document.clauses)
    if document.differs:
        return document.differs in fields
    # Most documents are for one operating system, so that field does not indicate their subject.
    subject_fields = {name for name, _ in document.about if name != OS_RELEASE}
    if not subject_fields:
        return OS_RELEASE in fields
    return not subject_fields.isdisjoint(fields)
