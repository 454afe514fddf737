"""Step 3: lets defaults stand in for missing facts, and makes the lists of assumptions and end dates.

The defaults are the packs' (`vocabulary/defaults.yaml`). One that would break a rule is withdrawn, so this step adds no failure.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.answer.assuming.assumptions import explain_defaults
from supportable.answer.assuming.consistent_defaults import WithDefaults, apply_defaults
from supportable.answer.coverage.completeness import Completeness, check_completeness
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.evaluator import EvaluatedRules
from supportable.answer.evaluation.identity_questions import list_missing_identity
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.life_cycle.end_dates import EndDate, add_ends_of_kinds, end_dates_of
from supportable.answer.life_cycle.minor_fixes import assume_updated
from supportable.answer.life_cycle.rules_alone import evaluate_life_cycles
from supportable.answer.mixed.open_rules import add_open_points, settle_by_kinds
from supportable.answer.parts import Assumption
from supportable.answer.steps.evaluate import Evaluated
from supportable.answer.steps.normalise import Normalised
from supportable.facts.fact import FactUsed
from supportable.facts.field_names import OS_MINOR_RELEASE, WORKLOAD_PRODUCT


class OutcomeWithDefaults(NamedTuple):
    """What all the rules say once defaults stand in for missing facts."""

    with_defaults: WithDefaults
    """The deployment with its defaults, and the outcome of each rule for it."""
    completeness: Completeness
    """Which of the required questions a rule answers."""
    waiting: Sequence[tuple[ClauseOutcome, tuple[FactUsed, ...]]]
    """The requirements that still need facts, each with those facts."""

    @property
    def needs_facts(self) -> bool:
        """Whether a rule or a required question waits for a fact that has no default."""
        return bool(self.waiting or self.completeness.missing_fields)


class Assumed(NamedTuple):
    """The outcomes and end dates of a system once defaults stand in for its missing facts."""

    outcome_with_defaults: OutcomeWithDefaults | None
    """`None` while the system is not identified; only life cycles are then evaluated."""
    rules: EvaluatedRules
    """The outcomes on which the end dates and the status of each product are based."""
    end_dates: tuple[EndDate, ...]
    """Every end that lies ahead, the earliest first. An end that has passed is a failure."""
    of_kinds: Sequence[Assumed] = ()
    """If the nodes differ: the same for each kind of node, as if all nodes were of that kind."""


def assume(normalised: Normalised, evaluated: Evaluated) -> Assumed:
    """Return what the rules say if every missing fact has its usual value."""
    context = normalised.context
    kinds = zip(normalised.kinds, evaluated.of_kinds, strict=True)
    assumed_by_kind = [assume(normalised.as_if_all(kind), of_kind) for kind, of_kind in kinds]
    if takes_defaults(normalised, evaluated):
        kind_reviews = [of_kind.outcome_with_defaults for of_kind in assumed_by_kind if of_kind.outcome_with_defaults]
        review = _evaluate_with_defaults(context, evaluated, kind_reviews)
        rules = _collect_outcomes(context, review.with_defaults)
    else:
        # What is usual depends on the products. Until they are named, only the known releases' end dates can be given.
        review = None
        rules = evaluate_life_cycles(context)
    end_dates = end_dates_of(context, rules, evaluated.failures)
    if assumed_by_kind:
        ends_by_nodes = {kind.names: of_kind.end_dates for kind, of_kind in zip(normalised.kinds, assumed_by_kind, strict=True)}
        end_dates = add_ends_of_kinds(end_dates, ends_by_nodes)
    return Assumed(review, rules, end_dates, assumed_by_kind)


def _evaluate_with_defaults(context: RuleContext, evaluated: Evaluated, kind_reviews: Sequence[OutcomeWithDefaults]) -> OutcomeWithDefaults:
    """Apply the defaults, and find what is still open: for the whole cluster, and for each kind of node."""
    with_defaults = apply_defaults(context, strict_outcomes=evaluated.strict)
    if kind_reviews:
        with_defaults = settle_by_kinds(with_defaults, [of_kind.with_defaults for of_kind in kind_reviews])
    completeness = check_completeness(context, with_defaults, strict_outcomes=evaluated.strict)
    waiting = [(outcome, missing) for outcome, missing in with_defaults.undecided() if missing]
    if kind_reviews:
        completeness = add_open_points(completeness, [of_kind.completeness for of_kind in kind_reviews])
        waiting += [(outcome, missing) for of_kind in kind_reviews for outcome, missing in of_kind.waiting if not outcome.compares_nodes]
    return OutcomeWithDefaults(with_defaults, completeness, waiting)


def takes_defaults(normalised: Normalised, evaluated: Evaluated) -> bool:
    """Return whether defaults may stand in for missing facts: the system is identified, or fails whatever it is."""
    if evaluated.certain:
        return True
    if evaluated.first_questions or evaluated.runs_unknown_system:
        return False
    # `cluster: Acme HA` leaves nothing to ask. But no pack knows that product, or what is usual for it.
    missing_products = list_missing_identity(normalised.context.known)
    return not missing_products


def _collect_outcomes(context: RuleContext, with_defaults: WithDefaults) -> EvaluatedRules:
    """Return the outcome of each rule with the defaults."""
    knows_application = WORKLOAD_PRODUCT in with_defaults.deployment.values
    if knows_application:
        return EvaluatedRules(with_defaults.evaluator, with_defaults.outcomes)
    # The end of an operating system's support may have other consequences for some applications, so that rule would stay undecided.
    # The life cycles therefore run again for an ordinary application, and their dates still show.
    life_cycles = evaluate_life_cycles(context)
    others = [outcome for outcome in with_defaults.outcomes if not outcome.clause.life_cycle]
    return EvaluatedRules(life_cycles.evaluator, [*life_cycles.outcomes, *others])


def collect_assumptions(
    context: RuleContext, evaluated: Evaluated, review: OutcomeWithDefaults | None, doubted_fields: set[str]
) -> tuple[Assumption, ...]:
    """Return the defaults and conditions that could still change the status, the most influential first."""
    if review is None or evaluated.ends_all_support:
        return ()  # Nothing was assumed, or the status cannot get worse.
    failed_rules = [failure.outcome for failure in evaluated.failures]
    answered = review.completeness.read_fields
    defaults = explain_defaults(context, review.with_defaults, evaluated.strict, failed=failed_rules, answered=answered)

    # No assumption is listed for a field that the input mentions, even unclearly.
    mentioned_fields = evaluated.unknown_product_fields | doubted_fields
    if doubted_fields:
        # One default may set several fields. If its main field, the `subject`, is in doubt, all are.
        defaults_by_field = review.with_defaults.defaulted.defaults_by_field
        mentioned_fields |= {field for field, default in defaults_by_field.items() if default.subject in doubted_fields}
    shown_assumptions = [assumption for assumption in defaults if mentioned_fields.isdisjoint(assumption.fields)]

    # A minor release that nobody stated may have lost its updates. Say so, unless a default already does.
    if not any(OS_MINOR_RELEASE in assumption.fields for assumption in defaults):
        shown_assumptions += assume_updated(context)
    return (*review.completeness.conditions, *shown_assumptions)
