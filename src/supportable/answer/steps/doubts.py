"""Part of step 4: finds the doubts, that is, the unclear input that could make the status worse. It never adds or removes a problem.

Input is unclear if it mentions a point without giving a fact. Words that might mean that fencing is off are a doubt for a Pacemaker
cluster, because a rule would then fail, and the status is "open". For an Exchange DAG they are no doubt.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.answer.assuming.consistent_defaults import apply_defaults
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.life_cycle.machines import no_cluster_found
from supportable.answer.problems.failures import list_failed_rules
from supportable.answer.problems.forbidden_elsewhere import find_dangerous_settings, list_safeguards
from supportable.answer.problems.what_if import suppose_values
from supportable.answer.steps.assume import OutcomeWithDefaults
from supportable.answer.steps.evaluate import Evaluated, evaluate
from supportable.answer.steps.normalise import Normalised, normalise
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, UnclearInput, UnclearReason, fact_for
from supportable.facts.field_names import CLUSTER_SOFTWARE
from supportable.facts.item_names import placeholder_name
from supportable.facts.updating import DEPENDENT_FIELDS, derive_again


class Doubt(NamedTuple):
    """Unclear input that rules out the status "supported", with the rules that fail if it has its possible meaning."""

    record: UnclearInput
    rules: Sequence[ClauseOutcome] = ()


def find_doubts(normalised: Normalised, evaluated: Evaluated, review: OutcomeWithDefaults | None) -> tuple[Doubt, ...]:
    """Return the doubts: lost configuration and unread lists of software, other evidence, then words."""
    known, records = normalised.context.known, evaluated.unsettled
    lost_records = [record for record in records if record.obstacle in (UnclearReason.LOST, UnclearReason.UNREAD_LIST)]
    if evaluated.ends_all_support:
        return tuple(map(Doubt, lost_records))

    lost_fields = {record.field for record in lost_records if record.obstacle is UnclearReason.LOST}
    without_meaning = [record for record in records if not record.possible_values and record not in lost_records]
    unread_records = [record for record in without_meaning if record.field not in lost_fields]
    if review is None:
        # No rule says yet what is needed, and a file may show what the system is.
        files: list[UnclearInput] = []
        if evaluated.first_questions and not no_cluster_found(known):
            files = [record for record in unread_records if record.obstacle is UnclearReason.UNOPENED]
        return tuple(map(Doubt, (*lost_records, *files)))
    # The fields that a rule, a required question or a warning waits for.
    awaited_fields = {read.field for _, missing in review.waiting for read in missing}
    needed_fields = {*awaited_fields, *review.completeness.missing_fields, *list_safeguards(known)}
    needed_records = [record for record in unread_records if not needed_fields.isdisjoint(record.fields)]
    return (*map(Doubt, (*lost_records, *needed_records)), *_try_meanings(normalised, evaluated))


def _try_meanings(normalised: Normalised, evaluated: Evaluated) -> Iterator[Doubt]:
    """Yield the words that would break another rule, bring another warning, or replace the cluster software."""
    by_meaning: dict[object, UnclearInput] = {}
    for record in evaluated.unsettled:
        if record.possible_values:
            by_meaning.setdefault((record.possible_values, record.item is None), record)
    if not by_meaning:
        return
    already_failing = _find_failing_rules(normalised, evaluated)
    dangerous_settings = find_dangerous_settings(normalised.context.known).keys()
    for record in by_meaning.values():
        supposed = normalise(_suppose(record, normalised.stated), normalised.context_for)
        rules = [rule for name, rule in _find_failing_rules(supposed, evaluate(supposed)).items() if name not in already_failing]
        new_warnings = find_dangerous_settings(supposed.context.known).keys() - dangerous_settings
        # With other cluster software, the rules that gave the yes would not apply.
        service = normalised.context.known.values.get(CLUSTER_SOFTWARE, ABSENT)
        replaces_service = record.field == CLUSTER_SOFTWARE and service not in (ABSENT, dict(record.possible_values).get(CLUSTER_SOFTWARE))
        if rules or new_warnings or replaces_service:
            yield Doubt(record, rules)


def _find_failing_rules(normalised: Normalised, evaluated: Evaluated) -> dict[str, ClauseOutcome]:
    """Return the rules that fail, also those that only a default makes apply, unless a purchase lifts them."""
    with_defaults = apply_defaults(normalised.context, fixing=True, strict_outcomes=evaluated.strict)
    rules = [*list_failed_rules(with_defaults.outcomes), *(failure.outcome for failure in evaluated.decisive)]
    lifted_clauses = {failure.outcome.clause.id for failure in evaluated.failures if failure.bought}
    return {rule.clause.id: rule for rule in rules if rule.clause.id not in lifted_clauses}


def _suppose(record: UnclearInput, stated: Deployment) -> Deployment:
    """Return the deployment with the values that the unclear input might mean."""
    known = stated.node_views()[0] if record.item is None else {}
    # A value that the words only imply does not replace a known one.
    values = {field: value for field, value in record.possible_values if field in record.fields or field not in known}
    if record.item is None or not stated.nodes:
        return derive_again(suppose_values(stated, values, source=record.source), newer=values, before=stated)

    # The input is about one node. A lone node in an incomplete list gets a twin first, so that the two can differ.
    supposed = stated
    if len(stated.nodes) == 1 and not stated.node_list.complete:
        supposed = stated.with_nodes([*stated.nodes, stated.nodes[0]._replace(name=placeholder_name(2))])
    names = [node.name for node in supposed.nodes]
    name = record.item if record.item in names else names[-1]
    outdated_fields = [dependent for field in values for dependent in DEPENDENT_FIELDS.get(field, ())]
    facts = {field: fact_for(value, record.source) for field, value in values.items()}
    supposed = supposed.without(outdated_fields, on={name}).with_facts(facts, on={name})
    return derive_again(supposed, newer=values, before=stated)
