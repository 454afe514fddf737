"""Adds alternatives to the fix of a rule that requires all nodes to run one release.

Besides upgrading the node `old`, the fix then says: "If old is being replaced, move its roles, remove it from the cluster ...". A layer is
what a rolling upgrade changes: the application or the operating system.
"""

from collections.abc import Sequence

from supportable.answer.evaluation.identical_nodes import with_derived
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure
from supportable.facts.conditions import Same, walk
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import CLUSTER_FIELD_OF, ROLLING_UPGRADE
from supportable.facts.rolling_upgrades import FIELDS_OF_LAYER, list_stated_layers
from supportable.policy.engine.fixes import Fix
from supportable.upgrades.catching_up import describe_replacing, find_catch_up

_STATE_BOTH = f"If this is part of the upgrade in progress, state `{ROLLING_UPGRADE}: true`."


def with_alternative_fixes(problems: Sequence[Problem], failures: Sequence[Failure], cluster: Deployment) -> tuple[Problem, ...]:
    """Return the problems of a cluster whose nodes differ, with longer fixes. Lists of systems keep showing the shorter one."""
    rules = {failure.outcome.clause.id: failure.outcome for failure in failures if failure.outcome.compares_nodes}
    return tuple(_extend_fix(problem, rules.get(problem.clause), cluster) for problem in problems)


def _extend_fix(problem: Problem, rule: ClauseOutcome | None, cluster: Deployment) -> Problem:
    if rule is None or not problem.fix:
        return problem
    condition = rule.clause.requires or rule.clause.applies
    compared_fields = {part.field for part in walk(condition) if isinstance(part, Same)}
    layers = [layer for layer, fields in FIELDS_OF_LAYER.items() if not compared_fields.isdisjoint(fields)]
    extended = problem
    if ROLLING_UPGRADE in rule.required and _is_other_layer_stated(layers, cluster):
        fix = problem.remedy or Fix(problem.fix)
        extended = problem.with_fix(fix._replace(text=f"{fix.text} {_STATE_BOTH}"))
    extended = extended.with_second_route(_describe_replacing(layers, cluster))
    return problem if extended == problem else extended._replace(general_fix=problem.fix)


def _is_other_layer_stated(layers: Sequence[str], cluster: Deployment) -> bool:
    """Return whether a file states an upgrade that leaves out one of the layers which the rule compares."""
    stated_layers = list_stated_layers(cluster.values.get(ROLLING_UPGRADE))
    if not stated_layers or cluster.from_question:
        return False
    return any(layer not in stated_layers for layer in layers)


def _describe_replacing(layers: Sequence[str], cluster: Deployment) -> str:
    for layer in layers:
        field = FIELDS_OF_LAYER[layer][0]
        catch_up = find_catch_up(CLUSTER_FIELD_OF.get(field, field), with_derived(cluster))
        if catch_up and catch_up.is_in_place:
            return describe_replacing(() if cluster.from_question else catch_up.behind)
    return ""
