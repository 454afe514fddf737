"""Finds the requirements that fail for every value of an unstated application, release, topology or operating system.

Several clauses can forbid the same thing for different releases, such as a witness on a DFS share. None certainly applies, yet one must
fail. Only the mildest of their levels is certain, and nothing is reported if each value fails because of a different fact.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from supportable.answer.evaluation.context import Context
from supportable.answer.evaluation.judged import ClauseOutcome
from supportable.answer.evaluation.questions import Identity, known_fields
from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS
from supportable.answer.problems.findings import Failure, Found, describe_failure, failing, failures
from supportable.answer.problems.trying import try_value
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Unknown
from supportable.facts.field_names import MINOR, PRODUCT, SYSTEM
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.policy.engine.clauses import Level
from supportable.policy.tables.products import candidates

ANY_APPLICATION = "other"

_WHICH = "Which application runs on the cluster?"


def application_in_doubt(context: Context, *, is_named: bool) -> list[Identity]:
    """Return the question for the application if sources disagree on it or a failure depends on it.

    With `is_named`, it was stated by a name that no pack knows, so that asking for it again is pointless.
    """
    fact = context.known.fact(PRODUCT)
    if not isinstance(fact, Unknown):
        return []
    if fact.disputed and not is_named:
        return [Identity(PRODUCT, _WHICH)]
    usual = try_value(context.known, PRODUCT, ANY_APPLICATION, context.with_deployment)
    for failure in failures(usual.context.known, failing(usual.strict), usual.strict):
        # No application changes the dates of a minor release.
        if failure.is_certain and not (failure.judged.pack.life_cycle and MINOR in failure.judged.required):
            problem = describe_failure(failure.judged.clause, failure.judged.pack, usual.context.known)
            return [Identity(PRODUCT, f"{_WHICH} Unless it has its own support rules, this is a problem: {problem}")]
    return []


def surely_failing(context: Context, strict: Sequence[ClauseOutcome]) -> list[Failure]:
    """Return the failures by known facts, and those that occur for every unstated value.

    If a known fact ends all support, only the end of the operating system is still looked for, which ended hosts must not hide.
    """
    false_clauses = failing(strict)
    by_known_facts = failures(context.known, false_clauses, strict)
    ends_all = any(failure.is_certain and failure.level is Level.UNSUPPORTED for failure in by_known_facts)
    if ends_all and (PRODUCT in context.known.values or any(map(_is_end_of_system, by_known_facts))):
        return by_known_facts
    for_every_value = _failing_for_all(context, {outcome.clause.id for outcome in false_clauses})
    if ends_all:
        for_every_value = list(filter(_is_end_of_system, for_every_value))
    if not for_every_value:
        return by_known_facts
    fails_in = {failure.judged: failure.fails_in for failure in for_every_value}
    # Levels and offers follow from the known facts and from all failures together, not from the value that was tried.
    together = failures(context.known, [*false_clauses, *fails_in], strict)
    for place, failure in enumerate(together):
        if failure.judged in fails_in:
            together[place] = failure._replace(found=Found.FOR_EVERY_VALUE, fails_in=fails_in[failure.judged])
    return together


def _is_end_of_system(failure: Failure) -> bool:
    return failure.judged.clause.life_cycle and SYSTEM in failure.judged.required


def _failing_for_all(context: Context, reported: set[str]) -> Sequence[Failure]:
    """Return the failures common to all values of an unknown field, except the clauses already `reported`."""
    known = context.known
    if PRODUCT not in known.values:
        return _for_every_application(_try_values(context, PRODUCT, _candidates_for(PRODUCT, known), reported))
    field = _find_unstated_field(known)
    # Where sources name several releases, each server may run its own.
    if field is None or known.is_disputed(field):
        return []
    # A name that was not recognised may be none of the candidates.
    words_for_field = [words for words in known.words if words.field == field]
    if any(not words.fields and not words.text for words in words_for_field):
        return []
    return _for_every_value(known, _try_values(context, field, _candidates_for(field, known)[::-1], reported))


def _find_unstated_field(known: Deployment) -> str | None:
    """Return the first field that is not stated, and for which the packs list values to try."""
    stated = known_fields(known)
    for entry in candidates():
        if entry.field not in stated and fits(entry.when, known.values):
            return entry.field
    return None


def _candidates_for(field: str, known: Deployment) -> list[str]:
    values: list[str] = []
    for entry in candidates():
        if entry.field == field and fits(entry.when, known.values):
            values += entry.values
            for family in entry.families:
                values += FIELDS[field].family(family)
    return values


def _try_values(context: Context, field: str, values: Sequence[str], reported: set[str]) -> Iterator[list[Failure]]:
    """Yield the failures for each value, except the clauses already `reported`."""
    for value in values:
        tried = try_value(context.known, field, value, context.with_deployment)
        new = [failure for failure in surely_failing(tried.context, tried.strict) if failure.judged.clause.id not in reported]
        yield [failure._replace(fails_in=failure.fails_in or tried.context.known) for failure in new]


def _for_every_application(tried: Iterable[list[Failure]]) -> Sequence[Failure]:
    """Return the failures without a special application, provided that no other application does better."""
    per_value = []
    for failed in tried:
        if not failed:
            return []
        per_value.append(failed)
    usual = per_value[0]
    certain = max(map(_worst_level, per_value))  # The level that remains with the application that does best.
    # Report an expired operating system: only specific applications extend its support, and none was named.
    if any(failure.judged.clause.life_cycle and failure.level is _worst_level(usual) for failure in usual):
        return usual
    return [failure for failure in usual if failure.level >= certain]


def _for_every_value(known: Deployment, tried: Iterable[list[Failure]]) -> Sequence[Failure]:
    """Return the failures that the same stated fact causes for every value."""
    stated = known_fields(known).difference(IDENTIFYING_FIELDS)
    blamed = stated  # The stated fields that have caused a failure for every value so far.
    per_value = []
    for failed in tried:
        if any(_rules_out_value(failure, stated) for failure in failed):
            continue
        blamed = blamed & {name for failure in failed for name in failure.judged.required}
        if not blamed:
            return []
        per_value.append(failed)
    by_blamed_fields = []
    for failed in per_value:
        by_blamed_fields.append([failure for failure in failed if not blamed.isdisjoint(failure.judged.required)])
    # Only the mildest outcome is certain.
    return max(by_blamed_fields, key=_worst_level, default=[])


def _rules_out_value(failure: Failure, stated: set[str]) -> bool:
    """Return whether the value that was tried is itself at fault: it is out of support, or fails whatever the `stated` settings are."""
    if not failure.is_certain:
        return False
    return failure.judged.clause.life_cycle or stated.isdisjoint(failure.judged.required)


def _worst_level(failed: Sequence[Failure]) -> Level:
    return min(failure.level for failure in failed)
