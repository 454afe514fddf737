"""Finds the documents behind a partial result: that of the worst problem, and that with the table of releases."""

from collections.abc import Sequence

from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.evaluation.required_questions import product_on_system, would_answer
from supportable.answer.partial_result import CitedDocument, Objection, TableResult
from supportable.answer.parts import Assumption
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure
from supportable.answer.problems.listed_pairs import ListedPair, describe_nearest, describe_unstated, pairs_of
from supportable.answer.status import LIMITED
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import CLUSTER_SOFTWARE, NODE_WORKLOAD_RELEASE, OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.truth import FALSE, TRUE, UNKNOWN
from supportable.policy.engine.clauses import Basis, matrices_read
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE


def cite(rule: ClauseOutcome) -> CitedDocument:
    """Return the document of a rule."""
    return CitedDocument(rule.pack.issuer, rule.document.id, rule.document.title)


def find_objection(problems: Sequence[Problem], failures: Sequence[Failure]) -> Objection | None:
    """Return the first problem with its document."""
    if not problems:
        return None
    worst = problems[0]
    rule = next(failure.outcome for failure in failures if failure.outcome.clause.id == worst.clause)
    has_grade = worst.status == LIMITED and worst.basis is Basis.GRADE
    grade = rule.pack.tier(rule.clause.caps or "").label if has_grade else ""
    return Objection(cite(rule), worst, grade)


def find_table(rules: Sequence[ClauseOutcome], assumed: Sequence[Assumption], known: Deployment) -> TableResult | None:
    """Return the result of the most specific table of releases: one for clusters, then one with more columns."""
    tables = [rule for rule in rules if _pairs_releases(rule) and not _may_be_for_other_releases(rule, known)]
    if not tables:
        return None
    table = max(tables, key=lambda rule: (CLUSTER_SOFTWARE in rule.fields, len(rule.required), -rule.code))

    document_fields: set[str] = set()
    for rule in rules:
        if rule.can_lower_status and rule.clause.citation.document == table.clause.citation.document:
            document_fields |= rule.required
    table_assumptions = [assumption for assumption in assumed if table.required.intersection(assumption.fields)]
    with_condition = [assumption for assumption in assumed if assumption.condition]
    document_assumptions = [assumption for assumption in with_condition if document_fields.intersection(assumption.fields)]
    conditions = list(dict.fromkeys((*table_assumptions, *document_assumptions)))
    # A table for one cluster service says nothing while the cluster's is unknown.
    pairs = pairs_of(table.clause, table.pack) if CLUSTER_SOFTWARE in known.values else []
    if pairs:
        # The rows say more exactly what was assumed for the table.
        conditions = [assumption for assumption in document_assumptions if assumption not in table_assumptions]
    nearest = _find_nearest(pairs, known)
    # If no row can fit, that is so even while it is open whether a later document applies.
    is_listed = FALSE if nearest else {CODE_TRUE: TRUE, CODE_FALSE: FALSE}.get(table.code, UNKNOWN)
    return TableResult(
        document=cite(table),
        clause=table.clause.id,
        is_listed=is_listed,
        is_for_clusters=CLUSTER_SOFTWARE in table.fields,
        assumed=tuple(conditions),
        needs=nearest or _find_unstated(pairs, known),
        has_editions=bool(pairs),
    )


def _may_be_for_other_releases(table: ClauseOutcome, known: Deployment) -> bool:
    """Whether a table is undecided for lack of one release, and nothing suggests that it is about this system."""
    if WORKLOAD_RELEASE in known.values or table.code in (CODE_TRUE, CODE_FALSE):
        return False
    has_several = any(NODE_WORKLOAD_RELEASE in node.values for node in known.nodes)
    return has_several or bool(_find_nearest(pairs_of(table.clause, table.pack), known))


def _find_nearest(pairs: Sequence[ListedPair], known: Deployment) -> str:
    for node in known.node_views():
        if all(pair.differences(node) for pair in pairs):
            return describe_nearest(pairs, node) or ""
    return ""


def _find_unstated(pairs: Sequence[ListedPair], known: Deployment) -> str:
    if WORKLOAD_RELEASE not in known.values:
        return ""
    return max((describe_unstated(pairs, node) for node in known.node_views()), key=len)


def _pairs_releases(rule: ClauseOutcome) -> bool:
    if not rule.can_lower_status or not rule.required.issuperset((WORKLOAD_RELEASE, OS_RELEASE)):
        return False
    return bool(matrices_read(rule.clause)) and would_answer(product_on_system(), rule)
