"""Part of step 4: describes a cluster whose nodes differ as they do in the middle of a rolling upgrade.

If the node `old` runs Windows Server 2019 and `new` runs 2022, the cluster has one lag: `old` is behind, and its target is
Windows Server 2022. The description also has the rules that allow this for a while, and the vendor's limits on it.
"""

from collections.abc import Iterator

from supportable.answer.assessment import RuleEvaluation, assess
from supportable.answer.caveats import HalfUpgraded, UpgradeLag
from supportable.answer.evaluation.identical_nodes import with_derived
from supportable.answer.evaluation.required_questions import passage_of
from supportable.answer.problems.what_if import suppose_values
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import CLUSTER_FIELD_OF, IN_PROGRESS, OS_RELEASE, ROLLING_UPGRADE, WORKLOAD_RELEASE
from supportable.facts.rolling_upgrades import FIELDS_OF_LAYER, list_differing_layers, value_for_layers
from supportable.policy.engine.compile import CODE_TRUE
from supportable.upgrades.catching_up import find_catch_up, list_members
from supportable.upgrades.checklist import list_needed_parts, make_checklist
from supportable.upgrades.parts import HopChain
from supportable.upgrades.releases import name_level
from supportable.upgrades.unfinished import find_unfinished_upgrade, nodes_differ_in


def suppose_upgrade(assessment: RuleEvaluation) -> RuleEvaluation:
    """Return the assessment with an upgrade in progress of whatever differs between the nodes."""
    stated = assessment.stated
    layers = list_differing_layers(stated.values, [node.values for node in stated.nodes])
    return assess(suppose_values(stated, {ROLLING_UPGRADE: value_for_layers(layers)}), assessment.normalised.context_for)


def find_half_upgraded(during_upgrade: RuleEvaluation) -> HalfUpgraded | None:
    """Return what is left of the upgrade that an assessment takes to be in progress; `None` if the nodes do not differ in it."""
    if not find_unfinished_upgrade(during_upgrade.stated):
        return HalfUpgraded(lags=(), allowed_by=(), limits=(), is_level=True) if _have_nodes_same_releases(during_upgrade.stated) else None
    passed_rules = [rule for rule in during_upgrade.assumed.rules.outcomes if rule.code == CODE_TRUE]
    differing_fields: set[str] = set()
    for fields in FIELDS_OF_LAYER.values():
        differing_fields.update(field for field in fields if nodes_differ_in(during_upgrade.stated, field))
    allowed_by = []
    limits = []
    for rule in passed_rules:
        if ROLLING_UPGRADE not in rule.fields or rule.clause.part_of:
            continue
        if rule.can_lower_status and differing_fields & rule.required:
            allowed_by.append(rule.clause.id)
        if rule.clause.kind == "statement":
            limits.append(passage_of(rule))
    return HalfUpgraded(lags=tuple(_find_lags(during_upgrade.stated)), allowed_by=tuple(allowed_by), limits=tuple(limits))


def find_stopped_upgrade(stated: Deployment) -> HalfUpgraded | None:
    """Return what is left of an upgrade that stops the cluster. Nobody states that one is in progress, because it does not roll."""
    lags = tuple(lag for lag in _find_lags(stated) if lag.stops_cluster)
    return HalfUpgraded(lags, allowed_by=(), limits=()) if lags else None


def _have_nodes_same_releases(stated: Deployment) -> bool:
    """Return whether a file says that an upgrade is in progress, yet shows for each node that it has the same releases as the others."""
    if stated.values.get(ROLLING_UPGRADE) != IN_PROGRESS or not stated.node_list.complete or stated.from_question:
        return False
    if not all(node.is_named for node in stated.nodes):
        return False
    return any(_is_given_for_each_node(field, stated) for fields in FIELDS_OF_LAYER.values() for field in fields)


def _is_given_for_each_node(field: str, stated: Deployment) -> bool:
    """Return whether each node has the fact from a source of its own. One line for all nodes does not say how far each has come."""
    node_sources = {node.fact(field).sources for node in stated.nodes if field in node.values}
    # Where the nodes agree on the application's version, it has become the cluster's, with the source of each.
    cluster_sources = set(stated.fact(CLUSTER_FIELD_OF[field]).sources) if field in CLUSTER_FIELD_OF else set()
    return max(len(node_sources), len(cluster_sources)) >= len(stated.nodes)


def _find_lags(stated: Deployment) -> Iterator[UpgradeLag]:
    """Yield a lag for the application and for the operating system, if some nodes can catch up with it in place."""
    deployment = with_derived(stated)
    members = list_members(deployment)
    for field in (WORKLOAD_RELEASE, OS_RELEASE):
        catch_up = find_catch_up(field, deployment)
        if catch_up is None or not catch_up.is_in_place:
            continue
        # The nodes differ in the release itself, or only in one of its updates.
        changed_field = next(iter(catch_up.change))
        path = HopChain(catch_up.hops)
        nodes_by_release: dict[str, list[str]] = {}
        for name in (*catch_up.behind, *catch_up.done):
            if changed_field in members[name]:
                nodes_by_release.setdefault(name_level(changed_field, members[name]), []).append(name)
        # The nodes of a question have no names of their own.
        shown_nodes = {release: () if stated.from_question else tuple(names) for release, names in nodes_by_release.items()}
        behind = () if stated.from_question else catch_up.behind
        yield UpgradeLag(
            field=field,
            releases=tuple(shown_nodes.items()),
            behind=behind,
            target=name_level(changed_field, {**members[catch_up.done[0]], **catch_up.change}),
            checklist=make_checklist(path.procedure, path.prerequisites, list_needed_parts(path.procedure, is_cluster=True)),
            guide=path.procedure.source.address if path.procedure else "",
            stops_cluster=any(hop.stops_cluster for hop in path.hops),
            is_major=changed_field == field,
        )
