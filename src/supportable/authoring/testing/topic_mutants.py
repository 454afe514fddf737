"""Generates mutants of topic rules: copies with one small mistake, to test whether the rule's examples detect it.

A topic rule says what one clause of a document means for systems that use something, such as BitLocker. Its mutants change only its own
conditions; the clause's scope, which all its rules share, is mutated once. Some mutants mean the same as the original, so
`distinguishing_witnesses` searches for a deployment that tells the two apart.
"""

from collections.abc import Iterator
from typing import NamedTuple

from supportable.authoring.testing.examples import tables_read
from supportable.authoring.testing.mutants import REQUIREMENT_HINT, SCOPE_HINT, changed_conditions
from supportable.authoring.testing.witnesses import Witness, WitnessQuery, deployment_from
from supportable.facts.conditions import All, Always, Condition, Matrix, Not
from supportable.facts.deployment import derive
from supportable.facts.truth import FALSE
from supportable.policy.engine.clauses import Clause, TopicRule
from supportable.verdict.pack_runs import outcome_of

TRIES_MAX = 400


class TopicMutant(NamedTuple):
    """A changed clause and what was changed. It differs from the original where `shared_conditions` hold, and either `old` or `new`."""

    clause: Clause
    change: str
    shared_conditions: tuple[Condition, ...]
    old: Condition
    new: Condition
    hint: str


def own_conditions(rule: TopicRule) -> tuple[Condition | None, Condition | None]:
    """Return the `applies` and `requires` that the author wrote in a rule, each `None` if there is none."""
    # A rule that checks the `provided` of another one inherits where it applies.
    if rule.checks and rule.caps:
        return None, rule.requires
    # `rule.applies` has one part for each topic, and then the author's own condition.
    own_parts = rule.applies.parts[len(rule.required_topics) :] if isinstance(rule.applies, All) else ()
    applies = own_parts[-1] if own_parts else None
    # A rule that simply forbids its topics requires "never".
    requires = None if rule.requires == Always(FALSE) else rule.requires
    return applies, requires


def rule_mutants(rule: TopicRule, clause: Clause) -> Iterator[TopicMutant]:
    """Yield the mutants of a rule, whose clause is given as `all_topic_clauses` makes it."""
    applies, requires = own_conditions(rule)
    if applies is not None and isinstance(clause.applies, All) and isinstance(rule.applies, All):
        # The clause applies in its parent's scope, where the rule applies, and unless certain other topics are used.
        scope, _, *unless = clause.applies.parts
        shared_conditions = (scope, *rule.applies.parts[:-1], *unless)
        for mutated, change in changed_conditions(applies):
            mutant = clause._replace(applies=All((*shared_conditions, mutated)))
            yield TopicMutant(mutant, f"applies: {change}", shared_conditions, applies, mutated, SCOPE_HINT)
    if requires is not None:
        for mutated, change in changed_conditions(requires):
            mutant = clause._replace(requires=mutated)
            yield TopicMutant(mutant, f"requires: {change}", (clause.applies,), requires, mutated, REQUIREMENT_HINT)


def scope_mutants(scope: Clause) -> Iterator[TopicMutant]:
    """Yield the mutants of where a clause applies."""
    for mutated, change in changed_conditions(scope.applies):
        yield TopicMutant(scope._replace(applies=mutated), f"applies: {change}", (), scope.applies, mutated, SCOPE_HINT)


def distinguishing_witnesses(clause: Clause, mutant: TopicMutant, matrices: tuple[Matrix, ...]) -> Iterator[Witness]:
    """Yield witnesses on which a clause and its mutant differ even after derived facts are added."""
    tables = tables_read(clause, matrices)
    for holding, failing in ((mutant.old, mutant.new), (mutant.new, mutant.old)):
        witness = WitnessQuery((holding, Not(failing), *mutant.shared_conditions), tables).search(limit=TRIES_MAX).witness
        if witness is not None:
            deployment = derive(deployment_from(witness))
            if outcome_of(clause, deployment, tables) != outcome_of(mutant.clause, deployment, tables):
                yield witness
