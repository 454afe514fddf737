"""Adds the other ways out to the fix of a rule that wants all nodes on one release.

Beside upgrading the node `old`, the fix then says: "If old is being replaced, move its roles, remove it from the cluster ...".
A layer is what a rolling upgrade changes: the application or the operating system.
"""

from __future__ import annotations

from collections.abc import Sequence

from supportable.answer.evaluation.identical_nodes import with_derived
from supportable.answer.evaluation.judged import ClauseOutcome
from supportable.answer.problem import Problem
from supportable.answer.problems.findings import Failure
from supportable.facts.conditions import Same, walk
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OF_CLUSTER, ROLLING
from supportable.facts.rolling_upgrades import FIELDS_OF_LAYER, list_stated_layers
from supportable.policy.engine.fixes import Fix
from supportable.upgrades.catching_up import describe_replacing, find_catch_up

_STATE_BOTH = f"If this is part of the upgrade in progress, state `{ROLLING}: true`."


def with_other_ways_out(problems: Sequence[Problem], failures: Sequence[Failure], mixed: Deployment) -> tuple[Problem, ...]:
    """Return the problems of a cluster whose nodes differ, with longer fixes. Lists of systems keep the rule's own."""
    rules = {failure.judged.clause.id: failure.judged for failure in failures if failure.judged.compares_nodes}
    return tuple(_complete(problem, rules.get(problem.clause), mixed) for problem in problems)


def _complete(problem: Problem, rule: ClauseOutcome | None, mixed: Deployment) -> Problem:
    if rule is None or not problem.fix:
        return problem
    condition = rule.clause.requires or rule.clause.applies
    compared = {part.field for part in walk(condition) if isinstance(part, Same)}
    layers = [layer for layer, fields in FIELDS_OF_LAYER.items() if not compared.isdisjoint(fields)]
    longer = problem
    if ROLLING in rule.required and _is_other_layer_stated(layers, mixed):
        fix = problem.remedy or Fix(problem.fix)
        longer = problem.with_fix(fix._replace(text=f"{fix.text} {_STATE_BOTH}"))
    longer = longer.with_second_route(_describe_replacing(layers, mixed))
    return problem if longer == problem else longer._replace(general_fix=problem.fix)


def _is_other_layer_stated(layers: Sequence[str], mixed: Deployment) -> bool:
    """Return whether a file states an upgrade that leaves out one of the layers which the rule compares."""
    stated = list_stated_layers(mixed.values.get(ROLLING))
    if not stated or mixed.from_question:
        return False
    return any(layer not in stated for layer in layers)


def _describe_replacing(layers: Sequence[str], mixed: Deployment) -> str:
    for layer in layers:
        field = FIELDS_OF_LAYER[layer][0]
        begun = find_catch_up(OF_CLUSTER.get(field, field), with_derived(mixed))
        if begun and begun.is_in_place:
            return describe_replacing(() if mixed.from_question else begun.behind)
    return ""
