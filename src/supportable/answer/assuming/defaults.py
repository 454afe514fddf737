"""Fills unstated facts with defaults, marked by their source.

A default comes from a pack, and gives usual values where its condition holds. A RHEL cluster that
says nothing of a hypervisor gets "the machines are physical". A listing is a list of items in a deployment, such as its nodes.

A fact on which sources disagree gets no default. A possibly incomplete node list is assumed complete, and a single machine is assumed to be
one of two identical nodes.
"""

from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple

from supportable.answer.evaluation.identical_nodes import with_derived
from supportable.answer.locations import UNNAMED
from supportable.facts.catalogue import per_catalogue
from supportable.facts.collapsed_nodes import CollapsedNodes, keeping_count
from supportable.facts.deployment import Deployment, Item, Listing, item_of, values_of
from supportable.facts.derived import is_derived
from supportable.facts.fact import Absence, Fact, Source, Unknown, Value, fact_for
from supportable.facts.field_names import CLUSTER_SOFTWARE, NODES, WORKLOAD_PRODUCT
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.scopes import fits, is_ruled_out
from supportable.policy.tables.defaults import AsRequired, Default, defaults, fewest_nodes
from supportable.policy.tables.versions import has_build, is_shown_current

ASSUMED = Source("(ordinary)")
"""The source of an assumed fact."""

REQUIRED = Unknown("whatever the documents require")
"""A fact assumed to have an acceptable value, because the product's setup enforces it."""


@per_catalogue
def _defaults_for(product: Value | Absence | None, service: Value | Absence | None) -> list[Default]:
    """Return the defaults that are not for another application or other cluster software, as most are."""
    known_values = {field: value for field, value in ((WORKLOAD_PRODUCT, product), (CLUSTER_SOFTWARE, service)) if value is not None}
    return [default for default in defaults() if not is_ruled_out(default.when, known_values)]


@per_catalogue
def _defaults_about(
    listing: str | None, product: Value | Absence | None, service: Value | Absence | None
) -> list[tuple[Default, dict[str, Fact]]]:
    """Return the defaults with the facts that they assume of the items of a listing, or of the whole deployment."""
    fields = {name for name, field in FIELDS.items() if field.listing == listing}
    table = []
    for default in _defaults_for(product, service):
        facts: dict[str, Fact] = {}
        for name, usual in default.values.items():
            if name in fields:
                facts[name] = REQUIRED if isinstance(usual, AsRequired) else fact_for(usual[0], ASSUMED)
        if facts:
            table.append((default, facts))
    return table


@per_catalogue
def _defaults_that_ask() -> list[Default]:
    """Return the defaults with `ask_for`. Those with their own question come last, so that their question is used."""
    asking_defaults = [default for default in defaults() if default.ask_for]
    return sorted(asking_defaults, key=lambda default: bool(default.question))


def find_doubted_defaults(known: Deployment) -> dict[str, Default]:
    """Return the fields whose usual value is unlikely in view of the known facts, each with the default that says so."""
    node_views = known.node_views()
    by_field: dict[str, Default] = {}
    for default in _defaults_that_ask():
        is_disputed = any(map(known.is_disputed, default.builds))
        for values in node_views:
            # A default with `builds` doubts only a build that is stated or disputed, and not listed as current.
            lacks_build = default.builds and not is_disputed and not has_build(default.builds, values)
            if lacks_build or not fits(default.when, values):
                continue
            for name in default.ask_for:
                if not default.builds or not is_shown_current(name, values):
                    by_field[name] = default
    return by_field


@per_catalogue
def _listed_if_derived() -> list[Default]:
    return [default for default in defaults() if default.list_if_derived]


def derived_defaults(known: Deployment) -> dict[str, Default]:
    """Return the derived fields that count as assumptions, each with the default that says so."""
    nodes = known.nodes
    node_views = known.node_views()
    by_field: dict[str, Default] = {}
    for default in _listed_if_derived():
        if not any(fits(default.when, values) for values in node_views):
            continue
        derived = {}
        for facts in (known.facts, *(node.facts for node in nodes)):
            for name in default.values:
                if name in facts and is_derived(name, facts[name]):
                    derived[name] = default
        by_field = derived | by_field  # An earlier default keeps its fields.
    return by_field


@per_catalogue
def _empty_listings() -> list[tuple[Default, str]]:
    """Return the defaults that assume a listing to be empty, each with the name of that listing."""
    pairs: list[tuple[Default, str]] = []
    for default in defaults():
        pairs += [(default, name) for name in default.values if name in LISTINGS]
    return pairs


class Defaulted(NamedTuple):
    """A deployment whose missing facts are filled with defaults."""

    deployment: Deployment
    defaults_by_field: Mapping[str, Default]
    assumes_all_nodes: bool


def fill_defaults(known: Deployment, withdrawn: Collection[str] = ()) -> Defaulted:
    """Return the deployment with defaults for unstated facts, except for the `withdrawn` fields and listings."""
    defaults_by_field: dict[str, Default] = {}
    nodes, was_completed = _complete_node_list(known.node_list, withdrawn, fewest=fewest_nodes(known.values))
    filled_by_facts: dict[tuple[tuple[str, object], ...], Item] = {}
    items = []
    for node in nodes.items:
        # Nodes with the same known facts get the same defaults, computed once.
        key = _key_of_facts(node)
        if key not in filled_by_facts:
            facts, node_defaults = _choose_defaults(known, NODES, [node], skip={*node.facts, *withdrawn})
            filled_by_facts[key] = item_of(node.name, {**node.facts, **facts})
            for name, default in node_defaults.items():
                defaults_by_field.setdefault(name, default)
        items.append(filled_by_facts[key]._replace(name=node.name))

    # The defaults of the whole deployment see those of its nodes.
    facts, cluster_defaults = _choose_defaults(known, listing=None, nodes=filled_by_facts.values(), skip={*known.facts, *withdrawn})
    defaults_by_field |= cluster_defaults
    filled_nodes = nodes._replace(items=keeping_count(nodes.items, items))
    filled = known.with_own_facts({**known.facts, **facts}).with_listing(NODES, filled_nodes)

    for default, name in _empty_listings():
        if name not in filled.listings and name not in withdrawn and fits(default.when, known.values):
            filled = filled.with_listing(name, Listing(items=(), complete=True, reason="", sources=(ASSUMED,)))
            defaults_by_field.setdefault(name, default)
    # Derive from the defaults too: a machine assumed to be physical has no hypervisor.
    return Defaulted(with_derived(filled), defaults_by_field, was_completed)


def _complete_node_list(listing: Listing, withdrawn: Collection[str], *, fewest: int) -> tuple[Listing, bool]:
    """Return the node list marked complete and padded to `fewest`, and whether it was changed."""
    if listing.complete or listing.disputed or "nodes" in withdrawn:
        return listing, False
    items = listing.items or (Item(UNNAMED, {}, {}),)
    if len(items) < fewest:
        # The known nodes represent the missing ones.
        items = CollapsedNodes(items, fewest)
    return Listing(items=items, complete=True, reason="", sources=(ASSUMED,)), True


def _key_of_facts(node: Item) -> tuple[tuple[str, object], ...]:
    stated = sorted(node.values.items(), key=lambda pair: pair[0])
    without_value = [(name, None) for name in node.facts if name not in node.values]
    return (*stated, *without_value)


def _choose_defaults(
    known: Deployment, listing: str | None, nodes: Iterable[Item], *, skip: Collection[str]
) -> tuple[dict[str, Fact], dict[str, Default]]:
    """Return the assumed facts, and the default behind each. The fields in `skip` get none.

    The facts are about the items of `listing`, or about the whole deployment if that is `None`.

    A field gets the first default whose condition holds on all these nodes. The conditions of later defaults see the earlier ones.
    """
    views = [{**known.values, **node.values} for node in nodes]
    facts: dict[str, Fact] = {}
    defaults_by_field: dict[str, Default] = {}
    for default, usual in _defaults_about(listing, known.values.get(WORKLOAD_PRODUCT), known.values.get(CLUSTER_SOFTWARE)):
        for view in views:
            if not fits(default.when, view):
                break
        else:
            new_facts = {name: fact for name, fact in usual.items() if name not in skip and name not in facts}
            facts |= new_facts
            defaults_by_field |= dict.fromkeys(new_facts, default)
            new_values = values_of(new_facts)
            for view in views:
                view.update(new_values)
    return facts, defaults_by_field


def with_values(deployment: Deployment, values: Mapping[str, Value | Absence]) -> Deployment:
    """Return the deployment with values for fields that are as required, the same on every node that has no fact of its own."""
    for field, value in values.items():
        fact = {field: fact_for(value, ASSUMED)}
        if FIELDS[field].listing is None:
            deployment = deployment.with_facts(fact)
        else:
            deployment = deployment.with_facts(fact, on={node.name for node in deployment.nodes if node.fact(field) is REQUIRED})
    return deployment


def is_assumed(fact: Fact) -> bool:
    """Return whether a fact was assumed."""
    return fact is REQUIRED or fact.sources == (ASSUMED,)
