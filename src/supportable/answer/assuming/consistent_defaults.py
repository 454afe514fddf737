"""Applies defaults to a deployment as far as they are consistent with all clauses.

A default that would make a clause fail is withdrawn and its fact is asked for, so an assumption never makes an answer worse.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.answer.assuming.defaults import REQUIRED, Defaulted, fill_defaults, find_doubted_defaults, is_assumed, with_values
from supportable.answer.assuming.required_values import WaitingRule, solve_required_values
from supportable.answer.assuming.unreleased import with_updates_of_the_day
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.facts.deployment import Deployment
from supportable.facts.fact import FactUsed, Unknown
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.unclear_inputs import fields_without_default
from supportable.policy.engine.compile import CODE_FALSE, CODE_UNKNOWN
from supportable.policy.tables.products import minor_release_rules

ROUNDS_MAX = 25


class WithDefaults(NamedTuple):
    """A deployment with its defaults, and the outcomes of its clauses."""

    defaulted: Defaulted
    """The deployment with the usual values, and the default behind each."""
    deployment: Deployment
    """The same deployment, with values also for the fields that are assumed to be "as required"."""
    evaluator: Evaluator
    outcomes: tuple[ClauseOutcome, ...]
    unsolved: frozenset[str]
    """The fields that have no acceptable default."""
    would_break: Mapping[str, ClauseOutcome]
    """For each field whose default was withdrawn, the rule that it would fail."""

    def undecided(self) -> Iterator[tuple[ClauseOutcome, tuple[FactUsed, ...]]]:
        """Yield each undecided requirement with its missing facts, which are empty if the document itself is silent."""
        return list_undecided(self.outcomes, self.evaluator)


def list_undecided(outcomes: Iterable[ClauseOutcome], evaluator: Evaluator) -> Iterator[tuple[ClauseOutcome, tuple[FactUsed, ...]]]:
    """Yield each undecided requirement among some outcomes, with its missing facts."""
    for outcome in outcomes:
        if outcome.code == CODE_UNKNOWN and outcome.can_lower_status:
            yield outcome, evaluator.compute_cached(outcome, _list_missing_facts)


def apply_defaults(context: RuleContext, *, fixing: bool = False, strict_outcomes: Sequence[ClauseOutcome] = ()) -> WithDefaults:
    """Apply the defaults that break no clause. `strict_outcomes` are the outcomes by known facts, if they are already computed.

    Plans pass `fixing`. Defaults that only make a clause apply are then kept, because the plan will fix the known facts that break it.
    """
    strict_outcomes = strict_outcomes or context.run(context.known)
    already_failing = {outcome.clause.id for outcome in strict_outcomes if outcome.code == CODE_FALSE}
    unsolved = {*find_doubted_defaults(context.known), *fields_without_default(context.known)}
    would_break: dict[str, ClauseOutcome] = {}
    # Each round withdraws the defaults that break a clause, until a round finds no new one.
    for _ in range(ROUNDS_MAX):
        defaulted = with_updates_of_the_day(fill_defaults(context.known, unsolved), context, strict_outcomes=strict_outcomes)
        evaluator = Evaluator(defaulted.deployment, context.cache)
        outcomes = _run_with_defaults(context, defaulted.deployment, already_failing)
        by_usual_values = _find_breaking_fields(outcomes, already_failing, evaluator, fixing=fixing)
        would_break = by_usual_values | would_break
        breaking_fields = set(by_usual_values)
        if not breaking_fields:
            # The usual values hold. The fields that are only "as required" still need values that fit together.
            values, breaking_fields = solve_required_values(evaluator, list(_list_waiting(outcomes, evaluator)), context)
            if not breaking_fields and values:
                evaluator = Evaluator(with_values(evaluator.deployment, values), context.cache)
                outcomes = _run_with_defaults(context, evaluator.deployment, already_failing)
                breaking_fields = set(_find_breaking_fields(outcomes, already_failing, evaluator, fixing=fixing))
        if not breaking_fields - unsolved:
            break
        unsolved |= breaking_fields
    return WithDefaults(
        defaulted=defaulted,
        deployment=evaluator.deployment,
        evaluator=evaluator,
        outcomes=tuple(outcomes),
        unsolved=frozenset(unsolved),
        would_break=would_break,
    )


def _run_with_defaults(context: RuleContext, deployment: Deployment, already_failing: set[str]) -> list[ClauseOutcome]:
    """Run the rules with defaults. An assumed minor release stands for later ones too, so its own end does not count."""
    ignored_clauses = minor_release_rules() - already_failing
    return [rule for rule in context.run(deployment) if rule.clause.id not in ignored_clauses]


def _find_breaking_fields(
    outcomes: Iterable[ClauseOutcome], already_failing: set[str], evaluator: Evaluator, *, fixing: bool
) -> dict[str, ClauseOutcome]:
    """Return the assumed fields that make an otherwise undecided requirement fail, each with the first such requirement."""
    by_field: dict[str, ClauseOutcome] = {}
    for outcome in outcomes:
        if outcome.code == CODE_FALSE and outcome.can_lower_status and outcome.clause.id not in already_failing:
            applies, requires = evaluator.evaluate_clause(outcome)
            fields = assumed_fields(requires.reads)
            if not fields and not fixing:
                fields = assumed_fields(applies.reads)
            by_field = dict.fromkeys(fields, outcome) | by_field
    return by_field


def _list_waiting(outcomes: Iterable[ClauseOutcome], evaluator: Evaluator) -> Iterator[WaitingRule]:
    """Yield the requirements that depend only on "as required" fields."""
    for outcome in outcomes:
        if outcome.code != CODE_UNKNOWN or not outcome.can_lower_status:
            continue
        missing = evaluator.compute_cached(outcome, _list_missing_facts)
        if missing and all(read.fact is REQUIRED for read in missing):
            yield WaitingRule(outcome, frozenset(read.field for read in missing))


def _list_missing_facts(outcome: ClauseOutcome, evaluator: Evaluator) -> tuple[FactUsed, ...]:
    applies, requires = evaluator.evaluate_clause(outcome)
    return tuple(dict.fromkeys(read for read in (*applies.reads, *requires.reads) if isinstance(read.fact, Unknown)))


def assumed_fields(reads: Iterable[FactUsed]) -> set[str]:
    """Return the assumed fields among these reads."""
    return {read.field for read in reads if is_assumed(read.fact) and (read.field in FIELDS or read.field in LISTINGS)}
