"""Names a later release in the fix for an end of support. To keep fleets fast, only the longest-lasting one is tried.

For RHEL 7, the fix becomes "Move to a supported release, such as RHEL 10", followed by the extended support that can be bought.

The check of a single system goes on to other releases (`answer/due_releases.py`).
"""

from collections.abc import Iterable, Sequence

from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.identical_nodes import with_derived
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.life_cycle.dated_tables import release_field
from supportable.answer.next_step import describe_finishing
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure, FailureBasis
from supportable.answer.problems.what_if import suppose_values
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import NODE_WORKLOAD_RELEASE, OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.scopes import KnownValues
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, CODE_UNKNOWN
from supportable.policy.tables.release_dates import dated_releases
from supportable.policy.tables.required_questions import involved_issuers
from supportable.upgrades.catching_up import find_catch_up, is_behind
from supportable.upgrades.outdated import outdated_by_upgrade
from supportable.upgrades.parts import PrerequisiteState
from supportable.upgrades.releases import RELEASE_FIELD_OF
from supportable.upgrades.successors import SERVICE_PACK_OF, Successor, is_in_support, longest_lasting


def with_general_fixes(
    problems: Sequence[Problem],
    failures: Iterable[Failure],
    context: RuleContext,
    *,
    strict_outcomes: Sequence[ClauseOutcome],
    mixed: Deployment | None,
    as_of: str,
) -> tuple[Problem, ...]:
    """Return the problems, with a release in the fix of each that is an end of support. `mixed` has all nodes, if they differ."""
    moves = {}
    for failure in failures:
        if move := _describe_move(failure, context, strict_outcomes=strict_outcomes, mixed=mixed, as_of=as_of):
            moves[failure.outcome.clause.id] = move
    return tuple(problem.with_move(moves[problem.clause]) if problem.clause in moves else problem for problem in problems)


def _describe_move(
    failure: Failure, context: RuleContext, *, strict_outcomes: Sequence[ClauseOutcome], mixed: Deployment | None, as_of: str
) -> str:
    """Return the fix for an end of support; empty if the pack's own fix stays."""
    field = dated_field(failure.outcome)
    if not field or failure.bought:
        return ""
    nodes = nodes_behind(failure, field, context)
    if not nodes:
        return ""
    purchase = f", or buy {failure.offer.name}" if failure.offer else ""

    if mixed:
        # Some nodes may already run a release that is in support.
        catch_up = find_catch_up(field, with_derived(mixed))
        if catch_up and catch_up.target and catch_up.target.until >= as_of:
            names = () if mixed.from_question else catch_up.behind
            return f"Finish {describe_finishing(names)} to {catch_up.target.name}{purchase}."

    target = longest_lasting(field, nodes[0], as_of)
    if target is not None and not needs_only_an_update(field, nodes[0], as_of):
        if _is_within_reach(target, nodes) and _is_accepted_by_rules(target, context, strict_outcomes):
            return f"Move to a supported release, such as {target.name}{purchase}."
        return f"Move to a supported release that fits the rest of the system{purchase}."

    if failure.offer and failure.outcome.clause.move:
        return f"Move to a release that is still supported{purchase}."
    return ""


def _is_within_reach(target: Successor, nodes: Sequence[KnownValues]) -> bool:
    """Return whether the upgrade path to a release needs no change of another product."""
    # Imported lazily for fast startup: most systems are in support.
    from supportable.upgrades.upgrade_paths import find_upgrade_path

    upgrade_path = find_upgrade_path(nodes, dict(target.facts))
    products = {RELEASE_FIELD_OF.get(field, field) for hop in upgrade_path.hops for field in hop.change}
    is_contradicted = any(prerequisite.state is PrerequisiteState.CONTRADICTED for prerequisite in upgrade_path.prerequisites)
    return len(products) <= 1 and not is_contradicted


def _is_accepted_by_rules(target: Successor, context: RuleContext, strict_outcomes: Sequence[ClauseOutcome]) -> bool:
    """Return whether the rules accept a release with everything else that is known of the system."""
    facts = dict(target.facts)
    outdated_fields = outdated_by_upgrade(context.known.node_views()[0], facts)
    upgraded = suppose_values(context.known.without(outdated_fields), facts)
    requirements = [rule for rule in context.run(upgraded) if rule.can_lower_status]
    other_requirements = [rule for rule in requirements if not rule.gives_end_date]
    rules = [rule for rule in other_requirements if not facts.keys().isdisjoint(rule.fields)]
    passed_before = {rule.clause.id for rule in strict_outcomes if rule.code == CODE_TRUE}
    for rule in rules:
        if rule.code == CODE_FALSE or (rule.code == CODE_UNKNOWN and rule.clause.id in passed_before):
            return False
    pair = {OS_RELEASE, WORKLOAD_RELEASE}
    nodes_with_os = [node for node in upgraded.node_views() if OS_RELEASE in node]
    has_both = any(WORKLOAD_RELEASE in node or NODE_WORKLOAD_RELEASE in node for node in nodes_with_os)
    if pair.isdisjoint(facts) or not has_both:
        return True
    # The rules on a new system often do not mention an old application at all, so one that reads both must pass.
    passing = (rule for rule in rules if rule.code == CODE_TRUE)
    return any(pair.issubset(rule.fields) and OS_RELEASE in rule.required for rule in passing)


def needs_only_an_update(field: str, node: KnownValues, as_of: str) -> bool:
    """Return whether a life cycle fails although the release is in support. The pack's own fix then says more than another release."""
    return field in SERVICE_PACK_OF and is_in_support(field, node[field], as_of)


def dated_field(rule: ClauseOutcome) -> str:
    """Return the field of the release whose life cycle a rule gives; empty for a company's own deadline, which keeps its own fix."""
    if not rule.gives_end_date:
        return ""
    document = rule.clause.citation.document
    is_vendors = rule.pack.issuer in involved_issuers() or any(document in release.documents for release in dated_releases())
    return (release_field(rule) or "") if is_vendors else ""


def nodes_behind(failure: Failure, field: str, context: RuleContext) -> list[KnownValues]:
    """Return the nodes that have the release of a failed life cycle, one with the oldest first."""
    deployment = failure.fails_in if failure.fails_in and failure.basis is FailureBasis.ON_SOME_NODES else context.known
    if len({node.values.get(field) for node in deployment.nodes}) > 1:
        # The other nodes may run another vendor's product.
        single_nodes = [deployment.with_all_nodes([node]) for node in deployment.nodes]
        failing_nodes = [part.nodes[0] for part in single_nodes if failure.outcome in context.run(part)]
        deployment = deployment.with_nodes(failing_nodes)
    return oldest_first(deployment.node_views(), field)


def oldest_first(nodes: Iterable[KnownValues], field: str) -> list[KnownValues]:
    """Return the nodes that have a release in a field, beginning with one that is furthest behind."""
    ordered: list[KnownValues] = []
    for node in nodes:
        if field in node:
            is_oldest = bool(ordered) and is_behind(node, ordered[0], field)
            ordered.insert(0 if is_oldest else len(ordered), node)
    return ordered
