"""Resolves names and `third_party` items to components, and adds the facts that listed components imply.

A name is that of a product or of a kind of component:

>>> resolve_component("datakeeper").item, resolve_component("volume manager").item
('SIOS DataKeeper', 'storage software')
>>> resolve_component("volume manager").implies
{'nodes.third_party_storage_software': True}
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.component_tables import ComponentKind, FieldValues, Product, component_kinds, kind_named, product_named, slug
from supportable.facts.fact import Fact, Known, Observation, Source, Unknown, fact_for
from supportable.facts.field_types import THIRD_PARTY
from supportable.facts.fields import FIELDS

KIND, COMPONENT_PRODUCT, MAKER, LOADED = (f"{THIRD_PARTY}.{key}" for key in ("kind", "product", "maker", "loaded"))


class ResolvedComponent(NamedTuple):
    """A component with its table entries. `product` is `None` if the product is in no table."""

    component: Component
    kind: ComponentKind
    product: Product | None = None
    loaded: bool | None = None
    """Whether evidence shows it loaded or only installed. One that is just named counts as loaded."""

    @property
    def implies(self) -> FieldValues:
        """The facts that follow from its presence."""
        if self.loaded is False:
            return {}
        if self.product:
            return {**self.kind.implies, **self.product.implies, **self.product.fact}
        # "Cluster software" may be any of the known products, so it does not imply `cluster.service: other`.
        may_be_known_product = self.kind.single and not self.component.product
        of_other = {} if may_be_known_product else self.kind.other_product
        return {**self.kind.implies, **of_other, **_read_version(self.component.product)}

    @property
    def item(self) -> str:
        """Its name in the listing."""
        return self.component.product or self.component.noun

    def observations(self, source: Source, item: str = "") -> list[Observation]:
        """Return the observations that add the component to the listing."""
        name = item or self.item
        values = {THIRD_PARTY: name, KIND: self.kind.id, COMPONENT_PRODUCT: self.component.product, MAKER: self.component.maker}
        return [Observation(field, value, source, name) for field, value in values.items() if value]


def _read_version(name: str) -> dict[str, str]:
    """Return the version in a name such as `Acme 17.2`, if the nodes have a field for the version of that software."""
    key, _, version = name.casefold().rpartition(" ")
    if not version.replace(".", "").isdecimal():
        return {}
    versions = {}
    for field in FIELDS.values():
        is_version_on_node = field.kind == "version" and field.listing == "nodes"
        if is_version_on_node and key in map(str.casefold, field.keys):
            versions[field.name] = version
    return versions


def of_product(product: Product, maker: str = "") -> ResolvedComponent:
    """Return the component for a product. `maker` is used if the table has none."""
    kind = next(kind for kind in component_kinds() if kind.id == product.kinds[0])
    noun = product.noun or kind.noun
    component = Component(product.id, product.kinds, noun, kind.party, product.name, product.maker or maker, product.issuer)
    return _identify(component, kind, product)


def of_kind(kind: ComponentKind, name: str = "", maker: str = "") -> ResolvedComponent:
    """Return a component whose product is in no table, or is not named."""
    # Kind ids are reserved for unnamed components.
    own_id = slug(name)
    if own_id and any(other.id == own_id for other in component_kinds()):
        own_id = f"{own_id}-{kind.id}"
    return _identify(Component(own_id or kind.id, (kind.id,), kind.noun, kind.party, name, maker), kind, None)


def _identify(component: Component, kind: ComponentKind, product: Product | None) -> ResolvedComponent:
    if kind.id == CLUSTER_SERVICE.id:
        # Other code recognises the cluster service by this id, whichever product it is.
        component = component._replace(id=kind.id)
    return ResolvedComponent(component, kind, product)


def resolve_component(text: str, kind_name: str = "", maker: str = "") -> ResolvedComponent | None:
    """Return the component for a product name or kind name. If a kind is given, any other name is treated as a product."""
    text, maker = " ".join(text.split()), " ".join(maker.split())
    kind = kind_named(kind_name)
    if kind_name and kind is None:
        return None
    product = product_named(text)
    if product is None and text and maker:
        product = product_named(f"{maker} {text}")
    if product and (kind is None or kind.id in product.kinds):
        return of_product(product, maker)
    kind_in_text = kind_named(text)
    if kind_in_text and kind in (None, kind_in_text):
        return of_kind(kind_in_text, maker=maker)
    return of_kind(kind, text, maker) if kind else None


def resolve_listed_item(facts: Mapping[str, Fact]) -> ResolvedComponent | None:
    """Return the component for an item of the listing, or `None` if its kind is unknown."""
    values = {field: fact.value for field, fact in facts.items() if isinstance(fact, Known)}
    kind, product, maker = (str(values.get(field, "")) for field in (KIND, COMPONENT_PRODUCT, MAKER))
    identified = resolve_component(product, kind, maker)
    if identified and LOADED in values:
        return identified._replace(loaded=bool(values[LOADED]))
    return identified


def add_implied(items: Iterable[Mapping[str, Fact]], whole: dict[str, Fact], nodes: Sequence[dict[str, Fact]], why: str) -> bool:
    """Add, in place, the facts that the listed components imply, unless they are already stated; return whether any was added.

    `whole` holds the deployment's own facts. The new facts cite the component's item, with `why` as the reason.
    """
    added = False
    for item in items:
        identified = resolve_listed_item(item)
        if identified is None:
            continue
        origin = (item.get(KIND) or item[COMPONENT_PRODUCT]).sources
        sources = tuple(source._replace(place=why) for source in origin)
        implied: dict[str, Fact] = {field: fact_for(value, *sources) for field, value in identified.implies.items()}
        of_whole = {field: fact for field, fact in implied.items() if FIELDS[field].listing is None}
        of_node = {field: fact for field, fact in implied.items() if field not in of_whole}
        for facts in (whole, *nodes):
            new_facts = of_whole if facts is whole else of_node
            stated_fields = [field for field in new_facts if _is_stated(facts.get(field))]
            # A node that is stated to be physical does not get a hypervisor from the list.
            if identified.kind.single and any(facts[field]._replace(sources=sources) != new_facts[field] for field in stated_fields):
                continue
            for field, fact in new_facts.items():
                if field not in stated_fields:
                    facts[field] = fact
                    added = True
    return added


def _is_stated(fact: Fact | None) -> bool:
    """Return whether there is a value, or a source that left the value unknown."""
    if isinstance(fact, Unknown):
        return bool(fact.sources)
    return fact is not None
