"""Words the failures that extended support or a waiver lifts."""

from collections.abc import Iterable, Iterator

from supportable.answer.caveats import End
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.parts import PassedCheck
from supportable.answer.problems.failures import Failure, describe_failure
from supportable.evidence.waiver import Waiver
from supportable.formatting.words import day_in_words
from supportable.names import issuer_name
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE


def bought_checks(failed: Iterable[Failure]) -> Iterator[PassedCheck]:
    """Yield a passed check for each failure that an offer lifts."""
    for failure in failed:
        if failure.bought:
            text = f"Still covered by {failure.offer_name}." if failure.included else f"{failure.offer_name}: purchased and still active."
            yield PassedCheck(failure.outcome.pack.issuer, failure.outcome.clause.id, text)


def offer_scope(strict_outcomes: Iterable[ClauseOutcome]) -> str:
    """Return what a bought offer provides; empty if no document describes it."""
    for outcome in strict_outcomes:
        if outcome.code == CODE_TRUE and "what-was-bought" in outcome.clause.answers:
            return outcome.clause.says
    return ""


def waived_checks(context: RuleContext, strict_outcomes: Iterable[ClauseOutcome]) -> Iterator[PassedCheck]:
    """Yield each waived failure with its vendor and expiry, and the remaining level if that is less than full support."""
    if not context.waived:
        return
    for outcome in strict_outcomes:
        waiver = context.waived.get(outcome.clause.id)
        if waiver is not None and outcome.code == CODE_FALSE:
            # Imported here because few answers have a waiver, and the command must start fast.
            from supportable.verdict.words import tier_in_words

            problem = describe_failure(outcome.clause, outcome.pack, context.known)
            remaining_level = f", with {tier_in_words(outcome.pack.tier(outcome.clause.caps or ''))}" if outcome.can_lower_status else ""
            text = f"{_describe_waiver(waiver)}{remaining_level}: {problem}"
            yield PassedCheck(issuer=outcome.pack.issuer, clause=outcome.clause.id, text=text, by_waiver=True)


def postponed_checks(context: RuleContext, postponed: Iterable[End]) -> Iterator[PassedCheck]:
    """Yield a check for each end that lies ahead, and that a waiver postpones."""
    for end in postponed:
        waiver = context.waived[end.clause]
        text = f"{_describe_waiver(waiver)}: On {day_in_words(end.day)}, {end.text}."
        yield PassedCheck(issuer=waiver.issuer, clause=end.clause, text=text, by_waiver=True)


def _describe_waiver(waiver: Waiver) -> str:
    return f"Waived by {issuer_name(waiver.issuer)} until {day_in_words(waiver.ending.last_day)} ({waiver.reference})"
