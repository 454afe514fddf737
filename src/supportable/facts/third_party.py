"""Finds the third-party components of a deployment, and says what its facts would be without one.

A component is a product, such as SIOS DataKeeper, or an unnamed one of some kind, such as storage software. A deployment may list it
under `third_party`, or only show it in its facts: `nodes.third_party_storage_software: true` shows storage software. The tables of
kinds and products (`component_tables.py`) say which facts show a component, and which facts it implies.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.component_tables import ComponentKind, component_kinds, kind_named, name_key, product_named, products
from supportable.facts.conditions import holds
from supportable.facts.deployment import Deployment, Values, deployment_of, item_of
from supportable.facts.fact import ABSENT, Absent, Fact, fact_for
from supportable.facts.field_names import CLUSTER_SOFTWARE, NODES
from supportable.facts.field_types import THIRD_PARTY
from supportable.facts.named_components import ResolvedComponent, of_kind, of_product, resolve_component, resolve_listed_item
from supportable.facts.scopes import atoms_of, fits
from supportable.facts.truth import TRUE
from supportable.facts.updating import update_deployment
from supportable.redaction.text import redact

_ABSENT_PRODUCT = re.compile(r"(?i)(?:without|no) (?:third.party )?(?P<name>.+)")


def components_of(deployment: Deployment, issuer: str = "") -> tuple[Component, ...]:
    """Return the components in the order of their kinds, without those that `issuer` makes or ships itself."""
    return tuple(entry.component for entry in _find_all(deployment) if not _comes_from(entry, issuer))


def _comes_from(entry: ResolvedComponent, issuer: str) -> bool:
    if not issuer or entry.product is None:
        return False
    return issuer in (entry.product.issuer, *entry.product.shipped_by)


def component_named(text: str, *, kind: str = "", maker: str = "") -> Component | None:
    """Return the component for a product name or kind name. If `kind` is given, any other name is treated as a product.

    >>> component_named("datakeeper").maker, component_named("Acme Shield", kind="virus scanner").id, component_named("Acme Shield")
    ('SIOS', 'acme-shield', None)
    """
    entry = resolve_component(redact(text), kind, redact(maker))
    return entry.component if entry else None


def is_called(component: Component, text: str) -> bool:
    """Return whether a text is the component's id, or a name of its product, its maker or one of its kinds."""
    key, product, kind = name_key(text), product_named(text), kind_named(text)
    names = (component.id, component.product, component.maker, component.issuer, component.noun, f"{component.maker} {component.product}")
    if not key:
        return False
    names_product = product is not None and product.name == component.product
    names_kind = kind is not None and kind.id in component.kinds
    return key in map(name_key, names) or names_product or names_kind


def drop_words_of_absence(deployment: Deployment, components: Sequence[Component]) -> Deployment:
    """Drop the unread words which only say that one of the components is absent, as "without Veritas" does of a lab."""
    kept = []
    for phrase in deployment.parsed_phrases:
        absent = None if phrase.values else _ABSENT_PRODUCT.fullmatch(phrase.typed)
        if absent is None or not any(is_called(component, absent["name"]) for component in components):
            kept.append(phrase)
    return deployment._replace(parsed_phrases=tuple(kept))


def without_component(deployment: Deployment, component: Component) -> Deployment:
    """Return the deployment as it would be after removing the component. Facts that another component implies are kept."""
    unlisted = _remove_from_listing(deployment, component)
    if component.id == CLUSTER_SERVICE.id:
        return unlisted.with_facts({CLUSTER_SOFTWARE: Absent()})
    present = _find_all(deployment)
    removed = [entry for entry in present if _stands_for(entry, component)]
    remaining = [entry for entry in present if entry not in removed]
    kept_fields = {field for entry in remaining for field in entry.implies}

    # The removal is applied like newer evidence, so that what was derived from the old facts goes too.
    nodes = tuple(item_of(node.name, _facts_after_removal(node.values, removed, kept_fields)) for node in deployment.nodes)
    listings = {NODES: deployment.node_list._replace(items=nodes)} if nodes else {}
    own_facts = _facts_after_removal(deployment.values, removed, kept_fields)
    return update_deployment(unlisted, deployment_of(deployment.name, own_facts, listings))


def _remove_from_listing(deployment: Deployment, component: Component) -> Deployment:
    if THIRD_PARTY not in deployment.listings:
        return deployment
    listing = deployment.listing(THIRD_PARTY)
    kept = []
    for item in listing.items:
        entry = resolve_listed_item(item.facts)
        if entry is None or not _stands_for(entry, component):
            kept.append(item)
    return deployment.with_listing(THIRD_PARTY, listing._replace(items=tuple(kept)))


def _stands_for(entry: ResolvedComponent, component: Component) -> bool:
    # A deployment has only one component of a `single` kind, such as the cluster service, so the kind identifies it.
    return entry.component.id == component.id or (entry.kind.single and entry.kind.id in component.kinds)


def _facts_after_removal(values: Values, removed: Sequence[ResolvedComponent], kept_fields: set[str]) -> dict[str, Fact]:
    """Return the replacement facts for the deployment or for one node."""
    replacements: Values = {}
    for entry in removed:
        for field, implied in entry.implies.items():
            if values.get(field) == implied:
                replacements[field] = False if implied is True else ABSENT
        for kind in component_kinds():
            if kind.id in entry.component.kinds:
                replacements |= _values_without_kind(kind, values)
    return {field: fact_for(value) for field, value in sorted(replacements.items()) if field not in kept_fields}


def _values_without_kind(kind: ComponentKind, values: Values) -> Values:
    """Return the values that change when no component of this kind is left.

    Without storage software, `replication.mechanism: third-party` becomes `none`. A mechanism that does not show such software stays.
    """
    replacements: Values = {}
    for field in kind.without.keys() & values.keys():
        signs = [atom for atom in atoms_of(kind.shown_by) if atom.field == field]
        if not signs or any(holds(sign, values[field]) is TRUE for sign in signs):
            replacements[field] = kind.without[field]
    return replacements


def _find_all(deployment: Deployment) -> list[ResolvedComponent]:
    """Return each component once, in the order of the kinds: those with a product name, and unnamed ones of the remaining kinds."""
    views = deployment.node_views()
    in_listing = list(filter(None, (resolve_listed_item(item.facts) for item in deployment.listing(THIRD_PARTY).items)))
    in_facts = list(_find_products_in_facts(views))
    # For a `single` kind, rules evaluate the facts, so a product in the facts overrides the list.
    overridden_kinds = {entry.kind.id for entry in in_facts if entry.kind.single}
    candidates = [entry for entry in in_listing if entry.kind.id not in overridden_kinds] + in_facts

    by_id: dict[str, ResolvedComponent] = {}
    for entry in candidates:
        if entry.component.product:
            by_id.setdefault(entry.component.id, entry)
    for entry in (*candidates, *map(of_kind, component_kinds())):
        others = list(by_id.values())
        # An unnamed component is assumed to be the named component of the same kind, if there is one.
        is_new_kind = all(set(entry.component.kinds).isdisjoint(other.component.kinds) for other in others)
        if is_new_kind and (entry in candidates or _is_shown(entry.kind, views, others)):
            by_id.setdefault(entry.component.id, entry)
    places = {kind.id: place for place, kind in enumerate(component_kinds())}
    return sorted(by_id.values(), key=lambda entry: places[entry.kind.id])


def _is_shown(kind: ComponentKind, views: Sequence[Values], others: Sequence[ResolvedComponent]) -> bool:
    """Return whether facts that no other component implies indicate a component of this kind."""
    implied = {pair for other in others for pair in other.implies.items()}
    for view in views:
        if fits(kind.shown_by, view) and not fits(kind.unless, view):
            unexplained = dict(view.items() - implied)
            if fits(kind.shown_by, unexplained):
                return True
    return False


def _find_products_in_facts(views: Sequence[Values]) -> Iterator[ResolvedComponent]:
    """Yield the products whose identifying fact holds on some node."""
    # An entry with `when` is more specific than one for the same fact without it, so it comes first.
    for product in sorted(products(), key=lambda product: product.when is None):
        if not product.fact:
            continue
        matching = [view for view in views if product.fact.items() <= view.items()]
        if not matching:
            continue
        entry = of_product(product)
        if product.when is not None:
            matching = [view for view in matching if fits(product.when, view)]
        if any(not fits(entry.kind.unless, view) for view in matching):
            yield entry
