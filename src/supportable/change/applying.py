"""Makes a change to a deployment. What belonged to a replaced product or release becomes unknown.

After the change "RHEL 9", nodes that had RHEL 8.10 have no known minor release: they are not on RHEL 9.10.
"""

from collections.abc import Collection

from supportable.answer.assuming.missing_nodes import fill_missing_nodes, list_undescribed_nodes
from supportable.answer.moved_deployment import discontinued_editions
from supportable.change.parts import Change, Facts
from supportable.errors import UsageError
from supportable.facts import field_names
from supportable.facts.assembly import assemble
from supportable.facts.deployment import Deployment, Values, derive, item_of
from supportable.facts.fact import ABSENT, USER_INPUT, Source, fact_for
from supportable.facts.field_types import THIRD_PARTY
from supportable.facts.fields import FIELDS
from supportable.facts.named_components import ResolvedComponent
from supportable.facts.node_releases import with_own_version
from supportable.facts.restating import restate
from supportable.facts.single_server import UNNAMED_NODES
from supportable.facts.updating import derive_again, remaining_doubts, update_deployment
from supportable.upgrades.outdated import outdated_by_upgrade
from supportable.upgrades.releases import RELEASE_FIELD_OF

PLATFORM = (field_names.CLOUD, field_names.HYPERVISOR, field_names.VIRTUAL)
_IDENTITY_FIELDS = (field_names.WORKLOAD_PRODUCT, field_names.TOPOLOGY, field_names.CLUSTER_SOFTWARE)
"""The fields by which procedures are chosen. A file may only imply them, as a release implies its product."""


def node_views(deployment: Deployment) -> list[Values]:
    """Return the nodes as the answer sees them. Where they differ in the application's release, each has its own."""
    filled = fill_missing_nodes(deployment).deployment
    derived = derive(filled, for_answer=True).values
    implied = {field: derived[field] for field in _IDENTITY_FIELDS if derived.get(field, ABSENT) is not ABSENT}
    views = [{**implied, **view} for view in derive(filled).node_views()]
    return list(map(with_own_version, views))


def differing_fields(facts: Facts, node: Facts) -> set[str]:
    """Return the fields in which a node does not have these values yet."""
    return {field for field, value in facts.items() if node.get(field) != value}


def is_another_platform(node: Facts, facts: Facts) -> bool:
    """Return whether some values move a node to another cloud or hypervisor, or between a physical and a virtual machine.

    Where the node's own value is unknown, "none" (no cloud) and `True` (virtual) only describe it, and move nothing.
    """
    moving = differing_fields(facts, node).intersection(PLATFORM)
    return any(field in node or facts[field] not in (ABSENT, True) for field in moving)


def apply_change(deployment: Deployment, change: Change) -> Deployment:
    """Return the deployment after a change; itself if it has all these values already."""
    source = Source(USER_INPUT, line=None, place=change.words)
    if change.component is not None:
        deployment = _with_component(deployment, change.component, source)
    if not any(differing_fields(change.facts, node) for node in node_views(deployment)):
        return deployment
    cleared = _without_outdated(deployment, change)
    # A node without evidence stays one, so that the answer still says what it assumes about it.
    undescribed = [node.name for node in list_undescribed_nodes(deployment)]
    after = _with_values(cleared, change.facts, source).without([field_names.OS_RELEASE], on=undescribed)
    if field_names.OS_RELEASE in change.facts:
        after = after.without(set(discontinued_editions(after)).difference(change.facts))
    after = derive_again(after, newer=[*change.facts, *change.dropped], before=deployment)
    # The application stays, even if it was known only from a build that an update has replaced.
    application_fields = (field_names.WORKLOAD_PRODUCT, field_names.WORKLOAD_RELEASE)
    application = {field: cleared.values[field] for field in application_fields if field in cleared.values}
    lost = {field: value for field, value in application.items() if field not in after.facts}
    return derive(_with_values(after, lost, source)) if lost else after


def _with_component(deployment: Deployment, component: ResolvedComponent, source: Source) -> Deployment:
    added = assemble(deployment.name, list(component.observations(source, component.item)))
    before = deployment.listing(THIRD_PARTY)
    items = update_deployment(deployment, added).listing(THIRD_PARTY).items
    return derive(deployment.with_listing(THIRD_PARTY, before._replace(items=items)))


def _without_outdated(deployment: Deployment, change: Change) -> Deployment:
    """Forget what a change replaces. A node that has the new release already keeps its updates."""
    names = [node.name for node in deployment.nodes] or [""]
    replaced: set[str] = set()
    for name, node in zip(names, node_views(deployment), strict=True):
        outdated = {*_list_outdated(node, change.facts), *change.dropped}
        deployment = deployment.without(outdated, on=[name])
        replaced |= outdated
    return _without_mentions(deployment, replaced)


def _list_outdated(node: Facts, facts: Facts) -> set[str]:
    """Return the fields whose values no longer hold once a node has some new facts."""
    differing = differing_fields(facts, node)
    # Naming a product that was unknown replaces nothing. An update is new even if the installed one is unknown.
    replaced = [field for field in differing if field in node or field in (field_names.WORKLOAD_RELEASE, *RELEASE_FIELD_OF)]
    outdated = outdated_by_upgrade(node, replaced)
    if field_names.OS_RELEASE not in differing:
        outdated.discard(field_names.OS_EXTENDED_SUPPORT)  # It is kept, and the result names the purchase as its condition.
    outdated.update(differing)
    outdated.update(restate(node, facts).outdated)
    if is_another_platform(node, facts):
        outdated.update((field_names.VIRTUAL, field_names.HYPERVISOR, *outdated_by_upgrade(node, [field_names.HYPERVISOR])))
        if node.get(field_names.CLOUD) is not ABSENT:
            outdated.add(field_names.CLOUD)
    return outdated


def _without_mentions(deployment: Deployment, fields: Collection[str]) -> Deployment:
    """Remove what typed words, and files that name no machine, said about some fields."""
    phrases = [phrase for phrase in deployment.parsed_phrases if phrase.field not in fields]
    phrases = [phrase for phrase in phrases if dict(phrase.values).keys().isdisjoint(fields)]
    unattributed = [observation for observation in deployment.unattributed if observation.field not in fields]
    doubts = remaining_doubts(deployment, fields)
    return deployment._replace(parsed_phrases=tuple(phrases), unattributed=tuple(unattributed), unclear_inputs=doubts)


def _with_values(deployment: Deployment, values: Facts, source: Source) -> Deployment:
    for field, value in values.items():
        listing = FIELDS[field].listing
        if listing == field_names.NODES and not deployment.nodes:
            deployment = deployment.with_nodes(item_of(name, {}) for name in UNNAMED_NODES)
        elif listing is not None and not deployment.listing(listing).items:
            raise UsageError(f"the system has no {listing} for which `{field}` could change", hint="list them in a deployment file")
        deployment = deployment.with_facts({field: fact_for(value, source)})
    return deployment
