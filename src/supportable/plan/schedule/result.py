"""Makes the deployment that results from a plan's work. The plan is verified on it, and `--apply-to` writes it.

The chosen values are set, and the facts that they make stale are removed: a node with a new operating system loses its old build number.
The owner of a fact is a node, or `None` for the whole deployment.
"""

from collections.abc import Iterator

from supportable.answer.assuming.missing_nodes import fill_missing_nodes, list_undescribed_nodes
from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS
from supportable.facts.builds import NODE_BUILD
from supportable.facts.deployment import Deployment, derive
from supportable.facts.derived import derivation_rules
from supportable.facts.fact import ABSENT, INFERRED, fact_for
from supportable.facts.field_names import CLUSTER_SOFTWARE, EXTENDED_RELEASES, OS_RELEASE, ROLLING_UPGRADE, WORKLOAD_RELEASE
from supportable.facts.fields import LISTINGS, topics_in
from supportable.facts.scopes import fits
from supportable.facts.unclear_inputs import list_unread_values
from supportable.facts.updating import derive_again
from supportable.plan.model.chosen_values import with_chosen_values
from supportable.plan.model.quotients import quotients_of
from supportable.plan.search.search import Choice, Planner
from supportable.plan.search.search_space import SearchSpace
from supportable.policy.engine.topics import topics_of, with_unused
from supportable.upgrades.outdated import carries_over, outdated_by_upgrade
from supportable.upgrades.releases import RELEASE_FIELD_OF
from supportable.upgrades.unfinished import find_unfinished_upgrade
from supportable.verdict.deciding import FactRef


def deployment_after(deployment: Deployment, planner: Planner, choice: Choice, settings: Choice | None = None) -> Deployment:
    """Return a deployment as it would be read after the work of a choice, and after further `settings`.

    What the choice only assumes, such as a usual value or that a list is complete, is left out: the answer makes its own assumptions.
    """
    space = planner.space
    no_work = {*space.exceptions.usual, *space.fact_refs_of(LISTINGS)}
    chosen = {fact_ref: value for fact_ref, value in choice.items() if fact_ref not in no_work}
    chosen.update(settings or {})
    if not chosen:
        return deployment
    of_old_releases = _outdated_by_upgrades(chosen, space)
    for field, owner in of_old_releases:
        if field == NODE_BUILD:
            # To meet a rule that the nodes be alike, the search may keep their old build. It would contradict the new release.
            chosen.pop((field, owner), None)
    chosen_fields = {field for field, _ in chosen}
    reset = [fact_ref for fact_ref in planner.reset_fact_refs(choice) if not _carries_over(fact_ref, space)]
    outdated = [*reset, *of_old_releases, *space.fact_refs_of([*_causes_of_topics(chosen_fields, space), *quotients_of(chosen_fields)])]

    before = result = fill_missing_nodes(deployment).deployment
    for owner in dict.fromkeys(owner for _, owner in outdated):
        fields = {field for field, its_owner in outdated if its_owner == owner}
        result = result.without(fields, on=None if owner is None else [owner])
    result = with_chosen_values(result, chosen)
    result = derive_again(result, newer=chosen_fields, before=before)
    result = _keep_cluster_software(result, before)
    if ROLLING_UPGRADE not in chosen_fields and find_unfinished_upgrade(before) and not find_unfinished_upgrade(result):
        # The work has finished the upgrade that was said to be in progress.
        result = result.without([ROLLING_UPGRADE])
    # A topic (something that the system uses or does) may end with its causes. Its rules stay in the packs, and would ask for it.
    result = with_unused(result, topics_of(before).intersection(space.model.unchangeable))

    # Facts from a file that names no machine describe one from before the work, so those on replaced fields are dropped.
    replaced = chosen_fields | {field for field, _ in outdated}
    unattributed = tuple(observation for observation in deployment.unattributed if observation.field not in replaced)
    return _with_nodes_still_missing(result._replace(unattributed=unattributed), deployment)


def _keep_cluster_software(result: Deployment, before: Deployment) -> Deployment:
    """Keep the cluster software where it only followed from a fact that the work changes, such as a node's role in a domain."""
    if CLUSTER_SOFTWARE in before.facts or CLUSTER_SOFTWARE in result.facts:
        return result
    if any(record.field == CLUSTER_SOFTWARE for record in list_unread_values(before)):
        # What was derived must not replace a name that was written and not recognised.
        return result
    service = derive(before, for_answer=True).values.get(CLUSTER_SOFTWARE)
    if service is None or CLUSTER_SOFTWARE in derive(result, for_answer=True).facts:
        return result
    return result.with_facts({CLUSTER_SOFTWARE: fact_for(service, INFERRED)})


def _outdated_by_upgrades(chosen: Choice, space: SearchSpace) -> list[FactRef]:
    """Return the facts that belonged to the releases that are replaced."""
    outdated: list[FactRef] = []
    for upgraded in (WORKLOAD_RELEASE, OS_RELEASE, *RELEASE_FIELD_OF):
        owners = {owner for field, owner in chosen if field == upgraded and space.is_change((field, owner))}
        if not owners:
            continue
        fields = outdated_by_upgrade(space.deployment.node_views()[0], [upgraded])
        for field, owner in space.fact_refs_of(sorted(fields)):
            is_affected = None in owners or owner is None or owner in owners
            # That no extended support was bought stays true.
            stays_true = field in EXTENDED_RELEASES and space.current_value((field, owner)) is ABSENT
            if is_affected and not stays_true:
                outdated.append((field, owner))
    return outdated


def _causes_of_topics(chosen_fields: set[str], space: SearchSpace) -> Iterator[str]:
    """Yield the fields from which a changed topic is derived, such as a version that is too old. They would bring it back."""
    topics = topics_in(chosen_fields)
    if not topics:
        return
    nodes = space.deployment.node_views()
    for rule in derivation_rules():
        if rule.field in topics and any(all(fits(test, node) for _, test in rule.when) for node in nodes):
            # Only the last condition is the cause. The earlier ones say which systems the rule is for.
            fields = [field for field, _ in rule.when if field not in IDENTIFYING_FIELDS]
            yield from fields[-1:]


def _with_nodes_still_missing(result: Deployment, deployment: Deployment) -> Deployment:
    """Take the copied facts off the nodes without evidence, so that the answer still asks whether they are like the others."""
    missing = {node.name: node for node in list_undescribed_nodes(deployment)}
    if not missing:
        return result
    unfilled = result.map_nodes(lambda node: missing.get(node.name, node))
    says_the_same = fill_missing_nodes(unfilled).deployment.node_views() == result.node_views()
    return unfilled if says_the_same else result


def _carries_over(fact_ref: FactRef, space: SearchSpace) -> bool:
    """Return whether a fact outlives the upgrades that let the search choose it anew, as the edition does."""
    field, _ = fact_ref
    return all(carries_over(field, upgraded) for upgraded, _ in space.facts_that_reset(fact_ref))
