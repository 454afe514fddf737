"""Updates a deployment (the facts about one system) with files that were read later.

`update_deployment` lets new facts replace old ones. Two kinds of old facts must go although nothing replaces them, and are removed first:

- the operating system of a node that now shows one which no policy mentions;
- the unnamed machine that a line such as `OS: RHEL 9` stood for, once a real node shows its operating system.
"""

from supportable.evidence.read import Reading
from supportable.facts.deployment import Deployment, Item
from supportable.facts.fact import SourceKind
from supportable.facts.field_names import NODES, OS_RELEASE
from supportable.facts.item_names import UNNAMED_MACHINE, item_key
from supportable.facts.updating import stated_facts, update_deployment


def with_reading(old: Deployment, reading: Reading) -> Deployment:
    """Return the deployment after new evidence."""
    keys = {item_key("nodes", name) for name in _list_nodes_with_unrecognised_os(old, reading)}
    old = old.map_nodes(lambda node: _without_os(node) if item_key(NODES, node.name) in keys else node)
    if any(OS_RELEASE in node.facts for node in reading.deployment.nodes):
        old = _without_labelled_machine(old)
    return update_deployment(old, reading.deployment)


def _without_labelled_machine(old: Deployment) -> Deployment:
    """Remove the unnamed machine of a line such as `OS: RHEL 9`. It is no further node."""
    nodes = []
    for node in old.nodes:
        kinds = {source.kind for fact in stated_facts(node.facts).values() for source in fact.sources}
        if node.name != UNNAMED_MACHINE or kinds != {SourceKind.LABELLED_LINE}:
            nodes.append(node)
    unattributed = tuple(entry for entry in old.unattributed if entry.source.kind is not SourceKind.LABELLED_LINE)
    return old.with_nodes(nodes)._replace(unattributed=unattributed)


def _list_nodes_with_unrecognised_os(old: Deployment, reading: Reading) -> list[str]:
    """Return the nodes that have, or may have, an operating system that the new files show but no policy mentions."""
    sources_by_node = {node.name: node.fact(OS_RELEASE).sources for node in reading.deployment.nodes if OS_RELEASE not in node.values}
    # A fact that has sources but no value was looked at, and could not be settled.
    names = [name for name, sources in sources_by_node.items() if sources]
    for entry in reading.unrecognised:
        is_already_on_a_node = (entry.source,) in sources_by_node.values()
        if entry.field != OS_RELEASE or is_already_on_a_node:
            continue
        if entry.item:
            names.append(entry.item)
        else:
            # A file without a host name applies to the new nodes that have no release, or else to all nodes.
            names += list(sources_by_node) or [node.name for node in old.nodes]
    return names


def _without_os(node: Item) -> Item:
    return node.filter_facts(lambda field, _: not field.startswith("nodes.os."))
