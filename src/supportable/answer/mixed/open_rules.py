"""Decides, by each kind of node, the rules that stay undecided for a cluster whose nodes differ, and adds what each kind leaves open."""

from collections.abc import Sequence

from supportable.answer.assuming.consistent_defaults import WithDefaults
from supportable.answer.coverage.completeness import Completeness
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.policy.engine.compile import CODE_TRUE


def settle_by_kinds(whole: WithDefaults, kinds: Sequence[WithDefaults]) -> WithDefaults:
    """Return the outcomes of the whole cluster, in which an undecided rule passes if it does so for each kind that it applies to.

    Such a rule was held against a node that it is not about: another vendor's system, or a physical machine beside a virtual one.
    """
    outcomes_by_clause: dict[str, list[ClauseOutcome]] = {}
    for kind in kinds:
        for outcome in kind.outcomes:
            outcomes_by_clause.setdefault(outcome.clause.id, []).append(outcome)

    defaults_by_field = {field: default for part in (*kinds, whole) for field, default in part.defaulted.defaults_by_field.items()}
    settled = {outcome: outcome for outcome in whole.outcomes}
    for outcome, missing in whole.undecided():
        kind_outcomes = outcomes_by_clause.get(outcome.clause.id, [])
        # A default that only the mix would break is a question about the mix.
        is_about_the_mix = outcome.compares_nodes or any(read.field in whole.unsolved for read in missing)
        if is_about_the_mix or any(other.code != CODE_TRUE for other in kind_outcomes):
            continue
        if kind_outcomes:
            settled[outcome] = kind_outcomes[0]
        elif missing and all(read.field in defaults_by_field for read in missing):
            del settled[outcome]  # With its usual values, it applies to no kind.
    return whole._replace(outcomes=tuple(settled.values()), defaulted=whole.defaulted._replace(defaults_by_field=defaults_by_field))


def add_open_points(whole: Completeness, kinds: Sequence[Completeness]) -> Completeness:
    """Return the result for the whole cluster with the gaps and missing facts of each kind, so that no node answers for another."""
    kind_gaps = {gap.text: gap for kind in kinds for gap in kind.gaps if not gap.compares_nodes}
    # A kind asks the same question about fewer products.
    gap_fields = {gap.fields for gap in kind_gaps.values() if gap.fields}
    gaps = kind_gaps | {gap.text: gap for gap in whole.gaps if gap.fields not in gap_fields}
    parts = (whole, *kinds)
    return whole._replace(
        gaps=tuple(gaps.values()),
        missing_fields=tuple(dict.fromkeys(field for part in parts for field in part.missing_fields)),
        inconclusive_clauses=tuple(dict.fromkeys(rule for part in parts for rule in part.inconclusive_clauses)),
    )
