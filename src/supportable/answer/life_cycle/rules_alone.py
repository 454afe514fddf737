"""Evaluates the life-cycle rules alone. They need no cluster software, so they also serve a system that is not identified."""

from supportable.answer.assuming.consistent_defaults import apply_defaults
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.evaluator import EvaluatedRules
from supportable.answer.problems.fails_for_all import ANY_APPLICATION
from supportable.answer.problems.what_if import suppose_values
from supportable.facts.field_names import WORKLOAD_PRODUCT
from supportable.policy.engine.life_cycle_rules import life_cycle_parts


def evaluate_life_cycles(context: RuleContext) -> EvaluatedRules:
    """Return the outcomes of the life-cycle rules with defaults."""
    known = context.known
    if WORKLOAD_PRODUCT not in known.values:
        # An operating system's life-cycle rules need the application, which may have its own rules.
        known = suppose_values(known, {WORKLOAD_PRODUCT: ANY_APPLICATION})
    if known.nodes:
        known = known.with_all_nodes(known.nodes)
    with_defaults = apply_defaults(context._replace(known=known, packs=life_cycle_parts(context.packs)))
    return EvaluatedRules(with_defaults.evaluator, with_defaults.outcomes)
