"""Finds the requirements that fail for every value of an unstated application, release, topology or operating system.

Several clauses can forbid the same thing for different releases, such as a witness on a DFS share. None certainly applies, yet one must
fail. Only the mildest of their levels is certain, and nothing is reported if each value fails because of a different fact.
"""

from collections.abc import Iterable, Iterator, Sequence

from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.identity_questions import IdentityQuestion, known_fields
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS
from supportable.answer.problems.failures import Failure, FailureBasis, describe_failure, list_failed_rules, make_failures
from supportable.answer.problems.what_if import try_value
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Unknown
from supportable.facts.field_names import OS_MINOR_RELEASE, OS_RELEASE, WORKLOAD_PRODUCT
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.policy.engine.clauses import Level
from supportable.policy.tables.products import candidates

ANY_APPLICATION = "other"

_WHICH_APPLICATION = "Which application runs on the cluster?"


def ask_for_application(context: RuleContext, *, is_named: bool) -> list[IdentityQuestion]:
    """Return the question for the application if sources disagree on it or a failure depends on it.

    With `is_named`, it was stated by a name that no pack knows, so that asking for it again is pointless.
    """
    fact = context.known.fact(WORKLOAD_PRODUCT)
    if not isinstance(fact, Unknown):
        return []
    if fact.disputed and not is_named:
        return [IdentityQuestion(WORKLOAD_PRODUCT, _WHICH_APPLICATION)]
    ordinary = try_value(context.known, WORKLOAD_PRODUCT, ANY_APPLICATION, context.with_deployment)
    for failure in make_failures(ordinary.context.known, list_failed_rules(ordinary.strict), ordinary.strict):
        # No application changes the dates of a minor release.
        if failure.is_certain and not (failure.outcome.pack.life_cycle and OS_MINOR_RELEASE in failure.outcome.required):
            problem = describe_failure(failure.outcome.clause, failure.outcome.pack, ordinary.context.known)
            question = f"{_WHICH_APPLICATION} Unless it has its own support rules, this is a problem: {problem}"
            return [IdentityQuestion(WORKLOAD_PRODUCT, question)]
    return []


def find_sure_failures(context: RuleContext, strict_outcomes: Sequence[ClauseOutcome]) -> list[Failure]:
    """Return the failures that the known facts show, and those that occur whatever an unstated field is.

    If a known fact ends all support, the search goes on only for the end of the operating system, so that hosts whose support has ended do
    not hide it.
    """
    false_clauses = list_failed_rules(strict_outcomes)
    by_known_facts = make_failures(context.known, false_clauses, strict_outcomes)
    ends_all_support = any(failure.is_certain and failure.level is Level.UNSUPPORTED for failure in by_known_facts)
    if ends_all_support and (WORKLOAD_PRODUCT in context.known.values or any(map(_is_end_of_os, by_known_facts))):
        return by_known_facts
    for_every_value = _failing_for_all(context, {outcome.clause.id for outcome in false_clauses})
    if ends_all_support:
        for_every_value = list(filter(_is_end_of_os, for_every_value))
    if not for_every_value:
        return by_known_facts
    fails_in = {failure.outcome: failure.fails_in for failure in for_every_value}
    # Levels and offers follow from the known facts and from all failures together, not from the value that was tried.
    all_failures = make_failures(context.known, [*false_clauses, *fails_in], strict_outcomes)
    for index, failure in enumerate(all_failures):
        if failure.outcome in fails_in:
            all_failures[index] = failure._replace(basis=FailureBasis.FOR_EVERY_VALUE, fails_in=fails_in[failure.outcome])
    return all_failures


def _is_end_of_os(failure: Failure) -> bool:
    return failure.outcome.clause.life_cycle and OS_RELEASE in failure.outcome.required


def _failing_for_all(context: RuleContext, reported_clauses: set[str]) -> Sequence[Failure]:
    """Return the failures common to all values of an unknown field, except the clauses that are reported already."""
    known = context.known
    if WORKLOAD_PRODUCT not in known.values:
        return _common_to_applications(_try_values(context, WORKLOAD_PRODUCT, _candidates_for(WORKLOAD_PRODUCT, known), reported_clauses))
    field = _find_unstated_field(known)
    # Where sources name several releases, each server may run its own.
    if field is None or known.is_disputed(field):
        return []
    # A name that was not recognised may be none of the candidates.
    phrases = [phrase for phrase in known.parsed_phrases if phrase.field == field]
    if any(not phrase.values and not phrase.meaning for phrase in phrases):
        return []
    return _common_to_values(known, _try_values(context, field, _candidates_for(field, known)[::-1], reported_clauses))


def _find_unstated_field(known: Deployment) -> str | None:
    """Return the first field that is not stated, and for which the packs list values to try."""
    stated_fields = known_fields(known)
    for candidate in candidates():
        if candidate.field not in stated_fields and fits(candidate.when, known.values):
            return candidate.field
    return None


def _candidates_for(field: str, known: Deployment) -> list[str]:
    values: list[str] = []
    for candidate in candidates():
        if candidate.field == field and fits(candidate.when, known.values):
            values += candidate.values
            for family in candidate.families:
                values += FIELDS[field].family(family)
    return values


def _try_values(context: RuleContext, field: str, values: Sequence[str], reported_clauses: set[str]) -> Iterator[list[Failure]]:
    """Yield the failures for each value, except the clauses that are reported already."""
    for value in values:
        tried = try_value(context.known, field, value, context.with_deployment)
        failures = find_sure_failures(tried.context, tried.strict)
        new_failures = [failure for failure in failures if failure.outcome.clause.id not in reported_clauses]
        yield [failure._replace(fails_in=failure.fails_in or tried.context.known) for failure in new_failures]


def _common_to_applications(failures_by_value: Iterable[list[Failure]]) -> Sequence[Failure]:
    """Return the failures with an ordinary application, which is tried first, provided that no other application does better."""
    per_value = []
    for value_failures in failures_by_value:
        if not value_failures:
            return []
        per_value.append(value_failures)
    ordinary_failures = per_value[0]
    best_level = max(map(_worst_level, per_value))  # The level that remains with the application that does best.
    # Report an expired operating system: only specific applications extend its support, and none was named.
    if any(failure.outcome.clause.life_cycle and failure.level is _worst_level(ordinary_failures) for failure in ordinary_failures):
        return ordinary_failures
    return [failure for failure in ordinary_failures if failure.level >= best_level]


def _common_to_values(known: Deployment, failures_by_value: Iterable[list[Failure]]) -> Sequence[Failure]:
    """Return the failures that the same stated fact causes for every value."""
    stated_fields = known_fields(known).difference(IDENTIFYING_FIELDS)
    suspect_fields = stated_fields  # The stated fields that have caused a failure for every value so far.
    per_value = []
    for value_failures in failures_by_value:
        if any(_rules_out_value(failure, stated_fields) for failure in value_failures):
            continue
        suspect_fields = suspect_fields & {name for failure in value_failures for name in failure.outcome.required}
        if not suspect_fields:
            return []
        per_value.append(value_failures)
    suspect_failures = []
    for value_failures in per_value:
        suspect_failures.append([failure for failure in value_failures if not suspect_fields.isdisjoint(failure.outcome.required)])
    # Only the mildest outcome is certain.
    return max(suspect_failures, key=_worst_level, default=[])


def _rules_out_value(failure: Failure, stated_fields: set[str]) -> bool:
    """Return whether the tried value is itself at fault: it is out of support, or fails whatever the `stated_fields` settings are."""
    if not failure.is_certain:
        return False
    return failure.outcome.clause.life_cycle or stated_fields.isdisjoint(failure.outcome.required)


def _worst_level(value_failures: Sequence[Failure]) -> Level:
    return min(failure.level for failure in value_failures)
