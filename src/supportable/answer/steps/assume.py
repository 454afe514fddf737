"""Step 3: lets defaults stand in for missing facts, and makes the lists of assumptions and end dates.

The defaults are the packs' (`vocabulary/defaults.yaml`). One that would break a rule is withdrawn, so this step adds no failure.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.answer.assuming.assumptions import assumptions
from supportable.answer.assuming.consistent_defaults import WithDefaults, apply_defaults
from supportable.answer.coverage.completeness import Completeness, check_completeness
from supportable.answer.evaluation.context import Context
from supportable.answer.evaluation.evaluator import EvaluatedRules
from supportable.answer.evaluation.judged import ClauseOutcome
from supportable.answer.evaluation.questions import lacking_identity
from supportable.answer.life_cycle.alone import life_cycles_alone
from supportable.answer.life_cycle.end_dates import EndDate, add_ends_of_kinds, end_dates_of
from supportable.answer.life_cycle.minor_fixes import assume_updated
from supportable.answer.mixed.open_rules import add_open_points, settle_by_kinds
from supportable.answer.parts import Assumption
from supportable.answer.steps.evaluate import Evaluated
from supportable.answer.steps.normalise import Normalised
from supportable.facts.field_names import MINOR, PRODUCT
from supportable.policy.engine.evaluate import Read


class Review(NamedTuple):
    """What all the rules say once defaults stand in for missing facts."""

    with_defaults: WithDefaults
    """The deployment with its defaults, and the outcome of each rule for it."""
    completeness: Completeness
    """Which of the required questions a rule answers."""
    waiting: Sequence[tuple[ClauseOutcome, tuple[Read, ...]]]
    """The requirements that still need facts, each with those facts."""

    @property
    def needs_facts(self) -> bool:
        """Whether a rule or a required question waits for a fact that has no default."""
        return bool(self.waiting or self.completeness.lacking)


class Assumed(NamedTuple):
    """What follows with the defaults."""

    review: Review | None
    """`None` while the system is not identified; only life cycles are then evaluated."""
    rules: EvaluatedRules
    """The outcomes that the end dates and the rows of the stack rest on."""
    end_dates: tuple[EndDate, ...]
    """Every end that lies ahead, the earliest first. An end that has passed is a failure."""
    of_kinds: "Sequence[Assumed]" = ()
    """The same for each of `Normalised.kinds`."""


def assume(normalised: Normalised, evaluated: Evaluated) -> Assumed:
    """Return what the rules say if every missing fact has its usual value."""
    context = normalised.context
    of_kinds = [assume(normalised.as_if_all(kind), alone) for kind, alone in zip(normalised.kinds, evaluated.of_kinds, strict=True)]
    if takes_defaults(normalised, evaluated):
        review = _review(context, evaluated, [alone.review for alone in of_kinds if alone.review])
        rules = _collect_outcomes(context, review.with_defaults)
    else:
        # What is usual depends on the products. Until they are named, only the known releases' end dates can be given.
        review = None
        rules = life_cycles_alone(context)
    end_dates = end_dates_of(context, rules, evaluated.failures)
    if of_kinds:
        by_nodes = {kind.names: alone.end_dates for kind, alone in zip(normalised.kinds, of_kinds, strict=True)}
        end_dates = add_ends_of_kinds(end_dates, by_nodes)
    return Assumed(review, rules, end_dates, of_kinds)


def _review(context: Context, evaluated: Evaluated, of_kinds: Sequence[Review]) -> Review:
    """Apply the defaults, and find what is still open: for the whole cluster, and for any kind of member."""
    with_defaults = apply_defaults(context, strict=evaluated.strict)
    if of_kinds:
        with_defaults = settle_by_kinds(with_defaults, [alone.with_defaults for alone in of_kinds])
    completeness = check_completeness(context, with_defaults, strict=evaluated.strict)
    waiting = [(outcome, missing) for outcome, missing in with_defaults.undecided() if missing]
    if of_kinds:
        completeness = add_open_points(completeness, [alone.completeness for alone in of_kinds])
        waiting += [(outcome, missing) for alone in of_kinds for outcome, missing in alone.waiting if not outcome.compares_nodes]
    return Review(with_defaults, completeness, waiting)


def takes_defaults(normalised: Normalised, evaluated: Evaluated) -> bool:
    """Return whether defaults may stand in for missing facts: the system is identified, or fails whatever it is."""
    if evaluated.certain:
        return True
    if evaluated.first_questions or evaluated.runs_unknown_system:
        return False
    # `cluster: Acme HA` leaves nothing to ask. But no pack knows that product, or what is usual for it.
    missing_products = lacking_identity(normalised.context.known)
    return not missing_products


def _collect_outcomes(context: Context, with_defaults: WithDefaults) -> EvaluatedRules:
    """Return the outcome of each rule with the defaults."""
    knows_application = PRODUCT in with_defaults.deployment.values
    if knows_application:
        return EvaluatedRules(with_defaults.evaluator, with_defaults.judged)
    # The end of an operating system's support may have other consequences for some applications, so that rule would stay undecided.
    # The life cycles therefore run again for an ordinary application, and their dates still show.
    life_cycles = life_cycles_alone(context)
    others = [outcome for outcome in with_defaults.judged if not outcome.clause.life_cycle]
    return EvaluatedRules(life_cycles.evaluator, [*life_cycles.judged, *others])


def collect_assumptions(context: Context, evaluated: Evaluated, review: Review | None, doubted_fields: set[str]) -> tuple[Assumption, ...]:
    """Return the defaults and conditions that could still change the status, the most influential first."""
    if review is None or evaluated.ends_all_support:
        return ()  # Nothing was assumed, or the status cannot get worse.
    failed_rules = [failure.judged for failure in evaluated.failures]
    defaults = assumptions(context, review.with_defaults, evaluated.strict, failed=failed_rules, answered=review.completeness.read)

    # An assumption fills silence only: none is listed for a field that the input speaks of, even unclearly.
    mentioned_fields = evaluated.unknown_product_fields | doubted_fields
    if doubted_fields:
        # One default may set several fields. If its main field, the `subject`, is in doubt, all are.
        mentioned_fields |= {field for field, entry in review.with_defaults.defaulted.entries.items() if entry.subject in doubted_fields}
    listed = [assumption for assumption in defaults if mentioned_fields.isdisjoint(assumption.fields)]

    # A minor release that nobody stated may have lost its updates. Say so, unless a default already does.
    if not any(MINOR in assumption.fields for assumption in defaults):
        listed += assume_updated(context)
    return (*review.completeness.conditions, *listed)
