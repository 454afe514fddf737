"""Combines the decisions on the instances of one cluster, given by name."""

from collections.abc import Iterable, Mapping

from supportable.answer.combining import combine_systems, rank_decision
from supportable.answer.decision import Decision
from supportable.answer.headline_subjects import WorstSystems
from supportable.answer.judgement import Judgement
from supportable.answer.next_step import NextStep
from supportable.answer.stack_row import Layer
from supportable.answer.status import ONE_SYSTEM
from supportable.facts.dates import NO_DATE
from supportable.facts.field_names import TOPOLOGY
from supportable.policy.engine.clauses import fields_read


def find_foreign_features(instance: Judgement, instances: Iterable[Judgement]) -> set[str]:
    """Return the features in use that only the rules for another instance's topology read. They were stated about that one."""
    topology = instance.deployment.values.get(TOPOLOGY)
    foreign_features: set[str] = set()
    for other in instances:
        if other.deployment.values.get(TOPOLOGY) != topology:
            foreign_features |= _list_judged_features(other)
    return foreign_features - _list_judged_features(instance)


def _list_judged_features(judgement: Judgement) -> set[str]:
    read_fields: set[str] = set()
    for verdict in judgement.verdicts:
        for finding in verdict.opened_findings:
            if finding.outcome != "not-applicable":
                read_fields.update(fields_read(finding.clause, finding.pack.matrices))
    return read_fields & {field for field, value in judgement.deployment.values.items() if value is True or field.startswith("uses.")}


def order_instances(by_name: Mapping[str, Decision]) -> list[str]:
    """Return the names from the worst status to the best, and then by the end of support."""

    def urgency(name: str) -> tuple[tuple[bool, int], str]:
        decision = by_name[name]
        return rank_decision(decision), decision.expiry.day if decision.expiry else NO_DATE

    return sorted(by_name, key=urgency)


def combine_instances(by_name: Mapping[str, Decision]) -> Decision:
    """Return the decision for instances that come oldest first. Each has a row, and the worst is named unless all agree."""
    names = order_instances(by_name)
    worst = by_name[names[0]]
    combined = combine_systems({name: _name_rows(by_name[name], name) for name in names})
    combined = combined._replace(about=ONE_SYSTEM, next_steps=_choose_next_steps(by_name.values()))
    if combined.headline_subject is None:
        return combined
    # The headline gives the reason of one instance, even if others have the same status.
    return combined._replace(
        headline_subject=WorstSystems((f"{names[0][0].upper()}{names[0][1:]}",)),
        caveats=worst.caveats,
        waiting_rule=worst.waiting_rule,
        leading_problems=tuple(problem.text for problem in worst.problems),
    )


def _choose_next_steps(oldest_first: Iterable[Decision]) -> tuple[NextStep, ...]:
    """Return one step for each release. The oldest instance limits where the shared system can go, so its step counts."""
    by_product: dict[str, NextStep] = {}
    for decision in oldest_first:
        for step in decision.next_steps:
            by_product.setdefault(step.product, step)
    return tuple(by_product.values())


def _name_rows(decision: Decision, name: str) -> Decision:
    rows = []
    for row in decision.stack:
        is_own = row.layer is Layer.APPLICATION and not row.program
        rows.append(row._replace(product=f"{row.product}, {name}") if is_own else row)
    return decision._replace(stack=tuple(rows))
