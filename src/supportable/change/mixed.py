"""Says whether the vendors allow a cluster in which only some nodes have the change, while a rolling upgrade lasts.

From RHEL 9.6 to 9.8, a Pacemaker cluster is checked with its first node on 9.8 and the others on 9.6, and that is allowed.
Where no rule speaks about such a mixture, the vendor's procedure for the upgrade decides.
"""

from collections.abc import Mapping, Sequence

from supportable.answer.assuming.missing_nodes import fill_missing_nodes
from supportable.answer.focus import PASSED
from supportable.answer.problem import Problem
from supportable.answer.problems.comparing import subtract_problems
from supportable.change.applying import apply_change
from supportable.change.checker import CheckedState, StateChecker
from supportable.change.parts import Change, Facts, Permission, Reason, Ruling, cite_as_reason, strictest
from supportable.change.upgrade import Upgrade
from supportable.facts.deployment import Deployment, Item, item_of
from supportable.facts.fact import USER_INPUT, Source, fact_for
from supportable.facts.field_names import NODE_WORKLOAD_RELEASE, NODES, ROLLING_UPGRADE, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.updating import DEPENDENT_FIELDS
from supportable.upgrades.parts import Method
from supportable.upgrades.unfinished import nodes_differ_in

_SOURCE = Source(USER_INPUT, line=None, place="the rolling upgrade")
_PERMISSIONS = {Method.ROLLING: Permission.ALLOWED, Method.OFFLINE: Permission.FORBIDDEN}


def judge_mixed_cluster(upgrades: Sequence[Upgrade], other_problems: Sequence[Problem], checker: StateChecker) -> Ruling | None:
    """Return the ruling on old and new nodes side by side; `None` if that cannot happen.

    The `other_problems` are those before or after the change, and so are not due to the mixture.
    """
    rulings = []
    for upgrade in upgrades:
        if upgrade.is_clustered and not upgrade.reinstalls:
            rulings.append(_judge_by_rules(upgrade, other_problems, checker) or _judge_by_procedure(upgrade))
    return strictest(rulings)


def _judge_by_rules(upgrade: Upgrade, other_problems: Sequence[Problem], checker: StateChecker) -> Ruling | None:
    """Return what the rules say about the cluster after its first node; `None` if they say nothing."""
    mixed_field = NODE_WORKLOAD_RELEASE if upgrade.field == WORKLOAD_RELEASE else upgrade.field
    if not upgrade.part.rolling_layer or FIELDS[mixed_field].listing != NODES or upgrade.field not in upgrade.old:
        # No facts describe this mixture: no field holds the update of the application on one node, for example.
        return None
    halfway = checker.try_out(_upgrade_first_node(upgrade))
    # An end of support is never due to the mixture.
    ended = {failure.outcome.clause.id for failure in halfway.assessment.failures if failure.outcome.clause.life_cycle}
    reasons = {}
    for problem in subtract_problems(halfway.answer.findings, other_problems):
        if problem.clause in ended:
            continue
        was_mixed_already = any(nodes_differ_in(upgrade.before, field) for field in problem.fields)
        if mixed_field in problem.fields or not was_mixed_already:
            reasons[problem.text] = Reason(problem.text, problem.document, problem.address, problem.rule)
    if reasons:
        return Ruling(Permission.FORBIDDEN, tuple(reasons.values()))
    if upgrade.goes_back or upgrade.replaces_product:
        return None  # Rules allow a mixture for an upgrade, and this change is no upgrade.
    return _find_permission(upgrade, mixed_field, halfway)


def _find_permission(upgrade: Upgrade, mixed_field: str, halfway: CheckedState) -> Ruling | None:
    """Return the ruling of the rules that allow a mixture. They must read both the mixed field and the fact that an upgrade is rolling."""
    on_mixed_field = {rule.rule for rule in halfway.rules_on([mixed_field])}
    passed = [rule for rule in halfway.rules_on([ROLLING_UPGRADE]) if rule.outcome == PASSED and rule.rule in on_mixed_field]
    if not passed:
        return None
    procedure = upgrade.way.procedure
    if procedure is None or not procedure.rolling:
        return Ruling(Permission.ALLOWED, tuple(map(halfway.reason_of, passed)))
    # A rule that asks for equal nodes passes here only by its exception. Its sentence would read as a ban, so the procedure is cited.
    conditions = [halfway.reason_of(rule) for rule in passed if rule.provided]
    return Ruling(Permission.ALLOWED, (cite_as_reason("Only for as long as the rolling upgrade takes.", procedure.source), *conditions))


def _judge_by_procedure(upgrade: Upgrade) -> Ruling:
    upgrade_path = upgrade.way
    procedure = upgrade_path.procedure
    is_direct = upgrade.field in upgrade.old and not upgrade_path.through
    if not is_direct or upgrade_path.method not in _PERMISSIONS:
        return Ruling(Permission.UNKNOWN)
    if procedure is None or not procedure.source.vendor:
        return Ruling(Permission.UNKNOWN)
    return Ruling(_PERMISSIONS[upgrade_path.method], (cite_as_reason(procedure.how, procedure.source),))


def _upgrade_first_node(upgrade: Upgrade) -> Deployment:
    """Return the system with only its first node upgraded. A single node stands for several."""
    during = apply_change(upgrade.before, Change(str(_SOURCE.place), {ROLLING_UPGRADE: upgrade.part.rolling_layer}))
    during = fill_missing_nodes(during).deployment
    first, *others = during.nodes or (item_of("node 1", {}),)
    others = others or [first._replace(name="another node")]
    is_application = upgrade.field == WORKLOAD_RELEASE
    fields = {NODE_WORKLOAD_RELEASE: WORKLOAD_RELEASE} if is_application else {level: level for level in upgrade.part.levels}
    waiting = [_with_release(node, fields, upgrade.old) for node in others]
    return during.with_nodes([_with_release(first, fields, upgrade.new), *waiting])


def _with_release(node: Item, fields: Mapping[str, str], values: Facts) -> Item:
    """Return a node with a release and its updates. `fields` maps each of the node's fields to the one that has its value."""
    for node_field, field in fields.items():
        if node.values.get(node_field) != values.get(field):
            node = node.without((node_field, *DEPENDENT_FIELDS.get(node_field, ())))
        if field in values:
            node = node.with_facts({node_field: fact_for(values[field], _SOURCE)})
    return node
