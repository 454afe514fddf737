"""Finds the third-party components of a deployment: those it lists, and those that its facts and topics indicate."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.component_tables import ComponentKind, component_kinds, kind_named, name_key, product_named, products
from supportable.facts.conditions import holds
from supportable.facts.deployment import Deployment, Item, Values, deployment_of, values_of
from supportable.facts.fact import ABSENT, Absent, Fact, Known
from supportable.facts.fields import THIRD_PARTY
from supportable.facts.named_components import Found, listed, named, of_kind, of_product
from supportable.facts.scopes import atoms_of, fits
from supportable.facts.truth import TRUE
from supportable.facts.updating import with_newer

__all__ = ["component_kinds", "component_named", "components_of", "is_called", "without_component"]


def components_of(deployment: Deployment, issuer: str = "") -> tuple[Component, ...]:
    """Return the components in the order of their kinds, without those that `issuer` makes or ships itself."""
    return tuple(
        found.component
        for found in _all_found(deployment)
        if not (issuer and found.product and issuer in (found.product.issuer, *found.product.shipped_by))
    )


def component_named(text: str, *, kind: str = "", maker: str = "") -> Component | None:
    """Return the component for a product name or kind name. If `kind` is given, any other name is treated as a product.

    >>> component_named("datakeeper").maker, component_named("Acme Shield", kind="virus scanner").id, component_named("Acme Shield")
    ('SIOS', 'acme-shield', None)
    """
    found = named(text, kind, maker)
    return found.component if found else None


def is_called(component: Component, text: str) -> bool:
    """Return whether a text is the component's id, or a name of its product, its maker or one of its kinds."""
    key, product, kind = name_key(text), product_named(text), kind_named(text)
    own = (component.id, component.product, component.maker, component.issuer, component.noun, f"{component.maker} {component.product}")
    return bool(key) and (
        key in map(name_key, own)
        or (product is not None and product.name == component.product)
        or (kind is not None and kind.id in component.kinds)
    )


def without_component(deployment: Deployment, component: Component) -> Deployment:
    """Return the deployment as it would be after removing the component. Facts that another component implies are kept."""
    listings = dict(deployment.listings)
    if THIRD_PARTY in listings:
        kept = [item for item in listings[THIRD_PARTY].items if not (found := listed(item.facts)) or not _is(found, component)]
        listings[THIRD_PARTY] = listings[THIRD_PARTY]._replace(items=tuple(kept))
    if component.id == CLUSTER_SERVICE.id:
        return deployment_of(deployment.name, {**deployment.facts, "cluster.service": Absent()}, listings)
    everything = _all_found(deployment)
    removed = [found for found in everything if _is(found, component)]
    needed = {name for found in everything if found not in removed for name in found.implies}
    nodes = deployment.listing("nodes")
    changed = [(node.name, _after_removal(node.values, removed, needed)) for node in nodes.items]
    items = tuple(Item(name, facts, values_of(facts)) for name, facts in changed)
    newer = {"nodes": nodes._replace(items=items)} if items else {}
    return with_newer(
        deployment._replace(listings=listings), deployment_of(deployment.name, _after_removal(deployment.values, removed, needed), newer)
    )


def _is(found: Found, component: Component) -> bool:
    return found.component.id == component.id or (found.kind.single and found.kind.id in component.kinds)


def _after_removal(values: Values, removed: Sequence[Found], needed: set[str]) -> dict[str, Fact]:
    """Return the replacement facts for the deployment or for one node."""
    new: Values = {}
    for found in removed:
        new |= {name: False if value is True else ABSENT for name, value in found.implies.items() if values.get(name) == value}
        for kind in (kind for kind in component_kinds() if kind.id in found.component.kinds):
            for name in kind.without.keys() & values.keys():
                tests = [atom for atom in atoms_of(kind.shown_by) if atom.field == name]
                if not tests or any(holds(test, values[name]) is TRUE for test in tests):
                    new[name] = kind.without[name]
    return {name: Absent() if value is ABSENT else Known(value) for name, value in sorted(new.items()) if name not in needed}


def _all_found(deployment: Deployment) -> list[Found]:
    views = [{**deployment.values, **node.values} for node in deployment.listing("nodes").items] or [deployment.values]
    in_list = [found for item in deployment.listing(THIRD_PARTY).items if (found := listed(item.facts))]
    shown = list(_shown_products(views))
    # For a `single` kind, rules evaluate the facts, so a product in the facts overrides the list.
    decided = {found.kind.id for found in shown if found.kind.single}
    candidates = [*(found for found in in_list if found.kind.id not in decided), *shown]
    by_id: dict[str, Found] = {}
    for found in (found for found in candidates if found.component.product):
        by_id.setdefault(found.component.id, found)
    # An unnamed component is assumed to be the named component of the same kind, if there is one.
    for found in (*candidates, *map(of_kind, component_kinds())):
        is_new = all(set(found.component.kinds).isdisjoint(other.component.kinds) for other in by_id.values())
        if is_new and (found in candidates or _is_shown(found.kind, views, list(by_id.values()))):
            by_id.setdefault(found.component.id, found)
    places = {kind.id: place for place, kind in enumerate(component_kinds())}
    return sorted(by_id.values(), key=lambda found: places[found.kind.id])


def _is_shown(kind: ComponentKind, views: Sequence[Values], others: Sequence[Found]) -> bool:
    """Return whether facts that no other component implies indicate a component of this kind."""
    implied = {pair for found in others for pair in found.implies.items()}
    showing = (view for view in views if fits(kind.shown_by, view) and not fits(kind.unless, view))
    return any(fits(kind.shown_by, dict(view.items() - implied)) for view in showing)


def _shown_products(views: Sequence[Values]) -> Iterator[Found]:
    # An entry with `when` is more specific than one for the same fact without it.
    for product in sorted(products(), key=lambda product: product.when is None):
        there = [view for view in views if product.fact and product.fact.items() <= view.items()]
        found = of_product(product) if there else None
        if found and any((product.when is None or fits(product.when, view)) and not fits(found.kind.unless, view) for view in there):
            yield found
