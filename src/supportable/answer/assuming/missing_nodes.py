"""Assumes that a node which the input only names is like the machines that it describes.

A support archive comes from one node and names the others; a pasted `/etc/os-release` names no machine at all. The strict verdicts know
nothing about the other nodes. The answer copies facts to them, and lists that as an assumption. A node's own fact always stays, also one
that is disputed or was not recognised.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from supportable.answer.parts import Assumption, OpenQuestion
from supportable.facts.assembly import facts_by_field
from supportable.facts.deployment import Deployment, Item, item_of
from supportable.facts.fact import Fact, Unknown
from supportable.facts.field_names import FENCING_OBSTACLE, FROM_ANY_MEMBER, NODES, OS_PREFIX, OS_RELEASE
from supportable.facts.unclear_inputs import list_unread_values
from supportable.formatting.words import joined, shortened

NAMED_MAX = 6
_HOW_TO_CONFIRM = "Check the evidence of all nodes together. Until then, this is assumed"


class FilledNodes(NamedTuple):
    """A deployment with the copied facts, the assumptions that say so, and the questions that would confirm them."""

    deployment: Deployment
    assumed: tuple[Assumption, ...] = ()
    questions: tuple[OpenQuestion, ...] = ()


def fill_missing_nodes(deployment: Deployment) -> FilledNodes:
    """Copy to each node what it lacks: first from files that name no machine, then, if it is still missing, from the other nodes."""
    if not deployment.unattributed:
        return _copy_from_other_nodes(FilledNodes(deployment))
    machine = item_of(f"the machine in {deployment.unattributed[0].source.file}", facts_by_field(deployment.unattributed))
    is_disputed = len(machine.values) < len(machine.facts)
    if is_disputed or any(_differs(node, machine) for node in deployment.nodes):
        # The input shows that the nodes are not alike.
        return FilledNodes(_with_disputed_os(deployment, machine))
    return _copy_from_other_nodes(_copy_from_unnamed_machine(deployment, machine))


def list_undescribed_nodes(deployment: Deployment) -> list[Item]:
    """Return the nodes of which the input says nothing about the operating system, if it does for another node."""
    if OS_RELEASE in _find_unrecognised_fields(deployment):
        return []
    undescribed_nodes = [node for node in deployment.nodes if OS_RELEASE not in node.facts]
    return undescribed_nodes if any(OS_RELEASE in node.facts for node in deployment.nodes) else []


def _find_unrecognised_fields(deployment: Deployment) -> set[str]:
    """Return the fields of nodes for which a value was written that gave no fact. It may have been written for any node."""
    return {record.field for record in list_unread_values(deployment) if record.field.startswith(f"{NODES}.")}


def _with_disputed_os(deployment: Deployment, machine: Item) -> Deployment:
    """If files without a host name show different operating systems, mark that of the nodes as disputed, naming the files."""
    os_facts = machine.facts.get(OS_RELEASE)
    if not isinstance(os_facts, Unknown):
        return deployment
    disputed_fact = os_facts._replace(reason=f"{os_facts.reason}. Put each node's files in a folder with its name")
    return _copy_facts(deployment, item_of(machine.name, {OS_RELEASE: disputed_fact}), deployment.nodes)


def _copy_from_unnamed_machine(deployment: Deployment, machine: Item) -> FilledNodes:
    nodes = [node for node in deployment.nodes if machine.facts.keys() - node.facts.keys()]
    if not nodes:
        return FilledNodes(deployment)
    fields = [field for field in machine.facts if any(field not in node.facts for node in nodes)]
    names = _name_nodes(nodes, "the nodes")
    file = deployment.unattributed[0].source.file
    # A deployment file states facts about nodes, and is not the output of a machine.
    is_deployment_file = all(observation.source.file.endswith((".yaml", ".yml")) for observation in deployment.unattributed)
    assumption = Assumption(
        text=f"what {file} states is true of {names}" if is_deployment_file else f"{names} {_is_or_are(nodes)} set up like {machine.name}",
        fields=(NODES, *fields),
        value=None,
        ask=False,
        why="The file does not say which machine it describes.",
    )
    return FilledNodes(_copy_facts(deployment, machine, nodes), (assumption,))


def _copy_from_other_nodes(filled: FilledNodes) -> FilledNodes:
    deployment = filled.deployment
    undescribed_nodes = list_undescribed_nodes(deployment)
    if not undescribed_nodes:
        return filled
    described_nodes = [node for node in deployment.nodes if OS_RELEASE in node.facts]
    model = item_of(_name_nodes(described_nodes, "the others"), _common_facts(described_nodes, deployment))
    os_facts = model.filter_facts(lambda field, _: field.startswith(OS_PREFIX))
    nodes = [node for node in undescribed_nodes if not _differs(node, os_facts)]
    if OS_RELEASE not in model.values or not nodes:
        return filled
    # Facts depend on each other: a node on another hypervisor must not get the version of this one.
    if not _find_unrecognised_fields(deployment):
        deployment = _copy_facts(deployment, model, [node for node in nodes if not _differs(node, model)])
    deployment = _copy_facts(deployment, os_facts, nodes)
    names, verb = _name_nodes(nodes, "the nodes without a known operating system"), _is_or_are(nodes)
    text = f"{names} {verb} set up like {model.name}"
    assumption = Assumption(text=text, fields=(NODES,), value=None, ask=True, why="The input does not describe every node.", condition=text)
    question = OpenQuestion(f"{verb.capitalize()} {names} set up like {model.name}?", (NODES,), _HOW_TO_CONFIRM)
    return FilledNodes(deployment, (assumption, *filled.assumed), (question,))


def _common_facts(described_nodes: Sequence[Item], deployment: Deployment) -> Mapping[str, Fact]:
    """Return the facts on which the described nodes agree. A doubt about one of them stays a doubt, so that no default replaces it."""
    first = described_nodes[0]
    # Where the cluster's configuration says something of some nodes only, that may be a real difference.
    configuration_files = {source.file for source in deployment.node_list.sources} - _source_files(first.fact(OS_RELEASE))
    common_facts = {}
    for field, fact in first.facts.items():
        is_shared = all(node.values.get(field) == first.values.get(field) for node in described_nodes)
        if is_shared and not (fact.sources and _source_files(fact) <= configuration_files):
            common_facts[field] = fact
    for node in described_nodes:
        common_facts |= {field: fact for field, fact in node.facts.items() if isinstance(fact, Unknown)}
    if FENCING_OBSTACLE in first.facts:
        # The configuration has decided these for each node.
        common_facts = {field: fact for field, fact in common_facts.items() if field not in FROM_ANY_MEMBER}
    return common_facts


def _source_files(fact: Fact) -> set[str]:
    return {source.file for source in fact.sources}


def _differs(node: Item, model: Item) -> bool:
    return any(field in node.facts and node.values.get(field) != value for field, value in model.values.items())


def _copy_facts(deployment: Deployment, model: Item, nodes: Sequence[Item]) -> Deployment:
    """Give some nodes the facts of the model that they lack, except those that their own evidence leaves in doubt."""

    def fill(node: Item) -> Item:
        doubts = [record for record in deployment.unclear_inputs if record.item == node.name and not record.possible_values]
        copied = model.without({field for record in doubts for field in record.fields})
        return item_of(node.name, {**copied.facts, **node.facts})

    return deployment.map_items(NODES, fill, on={node.name for node in nodes})


def _name_nodes(nodes: Sequence[Item], without_names: str) -> str:
    if not all(node.is_named for node in nodes):
        return without_names
    return joined(shortened([node.name for node in nodes], NAMED_MAX, spare=1))


def _is_or_are(nodes: Sequence[Item]) -> str:
    return "is" if len(nodes) == 1 and nodes[0].is_named else "are"
