"""The facts of a deployment as a search sees them: their current values, whether a plan may change them, and at what price.

A `FactRef` names a fact by its field and the item that owns it. `("nodes.os.release", "n1")` is the operating system of the node n1. A
field of the whole deployment has the owner `None`. A listing counts as a fact too: `("nodes", None)` says whether all nodes are listed.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from types import MappingProxyType
from typing import NamedTuple

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Fact, Known, Value
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.model.cost_model import CostModel, Price, release_family
from supportable.plan.search.requirements import RequirementSet
from supportable.policy.tables.moves import FieldMove
from supportable.policy.tables.procedures import NumberedReleases, numbered_releases
from supportable.upgrades.releases import later_releases, releases_for
from supportable.upgrades.successors import releases_to_avoid
from supportable.verdict.deciding import FactRef


class SearchExceptions(NamedTuple):
    """What a search may ignore or assume, beyond the known facts."""

    may_stay_unknown: frozenset[int] = frozenset()
    """Requirements that may stay unknown, because no change can answer what a document leaves open."""
    lifted: frozenset[int] = frozenset()
    """Requirements that extended support waives."""
    usual: Mapping[FactRef, tuple[Value | Absence, ...]] = MappingProxyType({})
    """Facts with an assumed value, and the other usual values that they may take at no cost."""
    doubted: Mapping[FactRef, tuple[Value | Absence, ...]] = MappingProxyType({})
    """Unknown facts that the plan sets to one of these values instead of checking them."""
    supposed: Mapping[str, Value | Absence] = MappingProxyType({})
    """Unknown fields, each with the value with which the answer found a failure. Hoping for another value does not resolve that."""
    values_from_fixes: Mapping[str, tuple[Value | Absence, ...]] = MappingProxyType({})
    """The values that the fixes of the failed rules offer. A plan changes these fields to no others."""


@dataclass(eq=False, repr=False)
class SearchFacts:
    """The facts of one deployment, within the user's limits.

    The fields in `keep` must not change, and those in `allow` only to the given values.
    An unknown fact costs only a check, and may turn out to have any value. With `certain`, it also costs the change.
    """

    requirement_set: RequirementSet
    deployment: Deployment
    model: CostModel
    keep: Collection[str] = ()
    allow: Mapping[str, tuple[Value | Absence, ...]] = MappingProxyType({})
    certain: bool = False
    exceptions: SearchExceptions = SearchExceptions()  # noqa: RUF009 - never changed

    def __post_init__(self) -> None:
        self.excluded: Mapping[FactRef, frozenset[Value | Absence]] = {}
        """The values that a fact must not get. `SearchSpace` sets this on a new copy, before any option is cached."""
        self.listings = {name: self.deployment.listing(name) for name in LISTINGS}
        self.node_releases = tuple(self.deployment.nodes_by_release())
        """The releases of the application that single nodes state."""
        self.unlisted_fields = {field for field in self.model.listed_only if self.product_releases((field, None)) is None}
        """The version fields that cannot change, because no pack lists the releases of the installed product."""
        self._current_values: dict[FactRef, FactValue] = {}
        self._item_values: dict[str, tuple[Value, ...]] = {}

    def current_value(self, fact_ref: FactRef) -> FactValue:
        """Return a fact's current value; for a listing, `True` if it is complete."""
        if fact_ref not in self._current_values:
            self._current_values[fact_ref] = self._read_value(fact_ref)
        return self._current_values[fact_ref]

    def _read_value(self, fact_ref: FactRef) -> FactValue:
        field, owner = fact_ref
        if field in LISTINGS:
            return True if self.listings[field].complete else None
        if owner is None:
            return self.deployment.values.get(field)
        for item in self.listings[FIELDS[field].listing or ""].items:
            if item.name == owner:
                return item.values.get(field)
        return None

    def fact(self, fact_ref: FactRef) -> Fact:
        """Return the current value with its sources."""
        field, owner = fact_ref
        if owner is None:
            return self.deployment.fact(field)
        items = self.deployment.listing(FIELDS[field].listing or "").items
        return next(item.fact(field) for item in items if item.name == owner)

    def fact_refs_of(self, fields: Iterable[str]) -> tuple[FactRef, ...]:
        """Return the facts of these fields and listings, over all items."""
        fact_refs: list[FactRef] = []
        for field in fields:
            listing = None if field in LISTINGS else FIELDS[field].listing
            if listing is None:
                fact_refs.append((field, None))
            else:
                fact_refs += [(field, item.name) for item in self.listings[listing].items]
        return tuple(fact_refs)

    def is_change(self, fact_ref: FactRef) -> bool:
        """Whether choosing a value is real work, which may reset other facts, rather than a check or an assumption."""
        return (self.current_value(fact_ref) is not None or self.is_set_by_plan(fact_ref)) and fact_ref not in self.exceptions.usual

    def is_set_by_plan(self, fact_ref: FactRef) -> bool:
        """Whether an unknown fact is set to a value rather than checked."""
        return self.certain or fact_ref in self.exceptions.doubted

    def move(self, field: str) -> FieldMove | None:
        """Return how a field can be changed, or `None` if the cost model or `--keep` excludes it."""
        if field in self.keep:
            return None
        move = None if field in self.unlisted_fields else self.model.moves.get(field)
        if field in self.allow:
            return (move or FieldMove(field, "allowed"))._replace(to=self.allow[field])
        if move is not None and field in self.exceptions.values_from_fixes and field not in self.requirement_set.wanted:
            return move.limit_to(self.exceptions.values_from_fixes[field])
        return move

    def price(self, fact_ref: FactRef, old: FactValue, new: Value | Absence) -> Price:
        """Return the price of one change, including a check if the old value is unknown."""
        field, _ = fact_ref
        move = self.move(field)
        check_price = self.model.check_price if old is None else Price()
        releases = self.product_releases(fact_ref)
        distance = None if releases is None else len(later_releases(releases, old, new))
        if move is None:
            return check_price
        return check_price.plus(self.model.price(move, old, new, distance))

    def product_releases(self, fact_ref: FactRef) -> NumberedReleases | None:
        """Return the releases of the product whose version the fact holds now, if a pack lists them."""
        field, owner = fact_ref
        if not numbered_releases(field):
            return None
        # For a fact of the whole deployment, the first node tells the product.
        nodes = (node.values for node in self.listings["nodes"].items if owner in (None, node.name))
        return releases_for(field, {**self.deployment.values, **next(nodes, {})})

    def values_of_items(self, field: str) -> tuple[Value, ...]:
        """Return the items' current values, if they are valid targets: to make items equal, or as real versions and texts."""
        values = self._item_values.get(field)
        if values is None:
            are_targets = field in self.requirement_set.compared or FIELDS[field].kind in ("version", "text")
            values = self._known_values(field, FIELDS[field].listing or "nodes") if are_targets else ()
            self._item_values[field] = values
        return values

    def _known_values(self, field: str, listing: str) -> tuple[Value, ...]:
        facts = (item.fact(field) for item in self.listings[listing].items)
        return tuple(dict.fromkeys(fact.value for fact in facts if isinstance(fact, Known)))

    def known_families(self, field: str) -> frozenset[object]:
        """For an identifying field, return the families of its known values, such as RHEL. An unknown item is taken to be of one."""
        listing = FIELDS[field].listing
        if listing is None or field not in self.model.identity_fields:
            return frozenset()
        families = {release_family(field, value) for value in self._known_values(field, listing)}
        return frozenset() if None in families else frozenset(families)

    def unreleased_values(self, field: str) -> frozenset[Value | Absence]:
        """Return the values of a field that are released after the date of the plan, except those that the user allows."""
        return frozenset(self.model.unreleased_values.get(field, ())).difference(self.allow.get(field, ()))

    def avoided(self, fact_ref: FactRef) -> frozenset[Value | Absence]:
        """Return the short-term releases that a fact does not need, except those that the user asks for or that another node has."""
        field, _ = fact_ref
        asked = (*self.allow.get(field, ()), *self.requirement_set.wanted.get(field, ()), *self.values_of_items(field))
        return releases_to_avoid(field, self.current_value(fact_ref), self.model.day).difference(asked)


def group_by_field(fact_refs: Iterable[FactRef]) -> dict[str, list[FactRef]]:
    """Return the facts of each field, in their order."""
    by_field: dict[str, list[FactRef]] = {}
    for field, owner in fact_refs:
        by_field.setdefault(field, []).append((field, owner))
    return by_field


def owners_of(fact_refs: Iterable[FactRef]) -> tuple[str, ...]:
    """Return the names of the items that own these facts."""
    return tuple(owner for _, owner in fact_refs if owner is not None)
