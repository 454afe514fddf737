"""Decides which facts are still unclear, given all input.

An `UnclearInput` says that input mentioned some fields without giving their values. There are two kinds:

- A file could not be read, or not completely. No default may stand in for its fields, until other input shows them.
- Words were half read, and `possible_values` holds what they may mean. The fields stay in doubt until they are stated elsewhere.
"""

from collections.abc import Collection

from supportable.facts.deployment import Deployment, Values
from supportable.facts.derived import is_derived
from supportable.facts.fact import INFERRED, Absent, Fact, Known, Source, UnclearInput, UnclearReason, Unknown
from supportable.facts.field_names import CLUSTER_SOFTWARE, HYPERVISOR, NODES, OS_RELEASE, TOPOLOGY, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS, LISTINGS

_PRODUCTS = (WORKLOAD_PRODUCT, WORKLOAD_RELEASE, CLUSTER_SOFTWARE, OS_RELEASE, HYPERVISOR, "nodes.cloud")


def list_unclear_inputs(deployment: Deployment) -> list[UnclearInput]:
    """Return the unclear input that no other input has resolved."""
    half_read = {record.source for record in deployment.unclear_inputs if record.possible_values}
    return [record for record in deployment.unclear_inputs if not _is_settled(record, deployment, half_read)]


def find_doubted(deployment: Deployment) -> dict[str, UnclearInput]:
    """Return the fields that half-read words leave in doubt, each with its record."""
    doubts = [record for record in list_unclear_inputs(deployment) if record.possible_values]
    return {field: record for record in doubts for field in record.fields}


def spell_doubt(record: UnclearInput, deployment: Deployment) -> dict[str, Values]:
    """Return how half-read words were read and what they might mean, as an item of a deployment file's `unclear`."""
    if record.item is not None:
        return {"one_node_might": dict(record.possible_values)}
    values = deployment.node_views()[0]
    # The fields in doubt come before those that they imply, because the first field is the one that is asked for.
    doubted = {field: value for field, value in record.possible_values if field in record.fields}
    implied = {field: value for field, value in record.possible_values if field not in values}
    read = {field: values[field] for field in record.fields if field in values}
    return {"read": read, "might": doubted | implied}


def fields_without_default(deployment: Deployment) -> set[str]:
    """Return the fields for which no default may stand in."""
    # An unknown product has a row of its own, which says that it was not checked.
    values = [record for record in list_unread_values(deployment) if record.field not in _PRODUCTS]
    records = [record for record in (*list_unclear_inputs(deployment), *values) if not record.possible_values]
    return {field for record in records if not record.is_unread_list for field in record.fields}


def list_unread_values(deployment: Deployment) -> list[UnclearInput]:
    """Return a record for each value that was written for a field and gave no fact. Only restating the field removes the words."""
    records = []
    for phrase in deployment.parsed_phrases:
        if phrase.field and phrase.is_unread:
            unknown = UnclearReason.UNKNOWN_VALUE
            records.append(UnclearInput((phrase.field,), "was not recognised", phrase.source, typed=phrase.typed, obstacle=unknown))
    return records


def _is_settled(record: UnclearInput, deployment: Deployment, half_read: Collection[Source]) -> bool:
    if record.is_unread_list:
        return False
    if record.service and _is_unused(record.service, deployment):
        return True
    if not record.possible_values:
        return any(_is_shown(field, deployment) for field in record.fields)
    if record.item is not None:
        # The words are about one node. What is said of the nodes in general does not rule out that this one differs.
        return False
    return any(_is_stated(field, deployment, half_read) for field in record.fields)


def _is_unused(service: str, deployment: Deployment) -> bool:
    """Return whether the input shows other cluster software, or none, so that `service` is at most installed."""
    fact = deployment.fact(CLUSTER_SOFTWARE)
    if isinstance(fact, Known):
        is_its_base = (fact.value, service) in FIELDS[CLUSTER_SOFTWARE].built_on
        return fact.value != service and not is_its_base
    if isinstance(fact, Absent):
        # "No cluster software" counts only if a source says so.
        return not is_derived(CLUSTER_SOFTWARE, fact) and any(source != INFERRED for source in fact.sources)
    return False


def _is_shown(field: str, deployment: Deployment) -> bool:
    """Return whether a field has a value, or sources that disagree on it."""
    if field in LISTINGS:
        return deployment.listing(field).complete
    return all(not isinstance(fact, Unknown) or fact.disputed for fact in _list_facts(field, deployment))


def _is_stated(field: str, deployment: Deployment, half_read: Collection[Source]) -> bool:
    """Return whether a field has a value that does not rest on words in doubt."""
    if field == CLUSTER_SOFTWARE:
        # The name of a topology only suggests its usual cluster software, so the words that gave the topology settle nothing.
        half_read = {*half_read, *deployment.fact(TOPOLOGY).sources}
    for fact in _list_facts(field, deployment):
        if isinstance(fact, Unknown) or is_derived(field, fact):
            return False
        if all(source in half_read or source == INFERRED for source in fact.sources):
            return False
    return True


def _list_facts(field: str, deployment: Deployment) -> list[Fact]:
    if field.startswith(f"{NODES}.") and deployment.nodes:
        return [node.fact(field) for node in deployment.nodes]
    return [deployment.fact(field)]
