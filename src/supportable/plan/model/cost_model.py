"""The cost model: which fields can be changed, by what kind of work, and at what price.

A move says how one field is changed, and names a kind of work. "An online setting change", for example, has a price of one point of
effort and one of risk. The cost, which a plan minimises, is the weighted sum of such points.

The packs say how their fields are changed (`from_packs`), and `parse_cost_model` reads a file.
Prices are our estimates or the user's, never a vendor's.
A field without a move cannot be changed, only checked.
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import NamedTuple

from supportable.facts.conditions import Is, walk
from supportable.facts.dates import NO_DATE
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.field_names import OS_MINOR_RELEASE
from supportable.facts.fields import FIELDS, LISTINGS, family_of
from supportable.facts.short_term import short_term_releases
from supportable.policy.tables.moves import CompatibilityRule, FieldMove

PRICE_KEYS = ("effort", "downtime", "risk", "licence")
"""The keys of a price in cost files and in output, in the order of the fields of `Price`."""


class Price(NamedTuple):
    """The cost of work in non-negative points: effort, downtime, risk and licence fees."""

    effort: int = 0
    downtime: int = 0
    risk: int = 0
    licence: int = 0

    def by_key(self) -> dict[str, int]:
        return dict(zip(PRICE_KEYS, self, strict=True))

    def plus(self, other: Price) -> Price:
        return Price(*(amount + added for amount, added in zip(self, other, strict=True)))

    def times(self, number: int) -> Price:
        return Price(*(points * number for points in self))


class WorkKind(NamedTuple):
    """A kind of work: its description, its price, and the surcharge for each further release or value skipped.

    `takes_node_out`: the node leaves the cluster during the work.
    """

    name: str
    says: str
    price: Price
    further: Price = Price()
    takes_node_out: bool = False


class CostModel(NamedTuple):
    """The kinds of work, the moves by field, the weights of the price components, and the compatibility rules.

    `unchangeable` has the reason for each such field. A plan never guesses the `identity_fields`, but may assume the `usual_values` for
    an unknown field at no extra cost. `for_day` sets `day`, and the `unreleased_values` on it.
    """

    work: Mapping[str, WorkKind]
    moves: Mapping[str, FieldMove]
    unchangeable: Mapping[str, str]
    weights: Price
    name: str = "default"
    rules: tuple[CompatibilityRule, ...] = ()
    identity_fields: tuple[str, ...] = ()
    usual_values: Mapping[str, tuple[Value | Absence, ...]] = MappingProxyType({})
    release_dates: Mapping[str, Mapping[Value, str]] = MappingProxyType({})
    unreleased_values: Mapping[str, frozenset[Value]] = MappingProxyType({})
    day: str = NO_DATE
    listed_only: frozenset[str] = frozenset()
    """Version fields that can be changed only for the products whose releases a pack lists."""
    roadmap_day: str = NO_DATE
    """The date for which minor releases are chosen. It may be after `day`, because their vendors announce them years ahead."""

    def cost(self, price: Price) -> int:
        """Return the weighted sum of a price, which plans minimise."""
        return sum(points * weight for points, weight in zip(price, self.weights, strict=True))

    def for_day(self, day: str, roadmap_day: str = "") -> CostModel:
        """Return the model for an ISO date, without later releases and expired rules. Minor releases may have their own date."""
        roadmap_day = roadmap_day or day
        not_yet = {}
        for field, dates in self.release_dates.items():
            not_yet[field] = frozenset(value for value, released_on in dates.items() if released_on > day)
        rules = tuple(rule for rule in self.rules if _is_in_force(rule, day, roadmap_day))
        return self._replace(day=day, roadmap_day=roadmap_day, unreleased_values=not_yet, rules=rules)

    @property
    def check_price(self) -> Price:
        return self.work[CHECK_WORK].price

    def is_unusual(self, field: str, value: Value | Absence) -> bool:
        """Whether this value would be an unusual assumption for an unknown field."""
        return value not in self.usual_values.get(field, (value,))

    def price_of_checking(self, field: str, value: Value | Absence) -> Price:
        return self.check_price.plus(self.work[UNUSUAL_WORK].price) if self.is_unusual(field, value) else self.check_price

    def price(self, move: FieldMove, old: Value | Absence | None, new: Value | Absence, known_distance: int | None = None) -> Price:
        """Return the price of a move from one value to another; `None` is an unknown one. `known_distance` overrides the computed one."""
        work = self.work[move.work]
        distance = distance_between(move.field, old, new) if known_distance is None else known_distance
        if move.field == OS_MINOR_RELEASE:
            distance = min(distance, MINOR_STEPS_MAX)
        return work.price.plus(work.further.times(max(0, distance - 1)))


def _is_in_force(rule: CompatibilityRule, day: str, roadmap_day: str) -> bool:
    if not rule.before:
        return True
    is_about_minors = any(isinstance(part, Is) and part.field == OS_MINOR_RELEASE for part in walk(rule.requires))
    relevant_day = roadmap_day if is_about_minors else day
    return relevant_day < rule.before


MINOR_STEPS_MAX = 3
"""Minor releases are cumulative, so skipping many must not cost more than a new major release."""

CHECK_WORK = "look"

UNUSUAL_WORK = "unusual"
"""The surcharge for relying on an unusual value."""


def distance_between(field: str, old: Value | Absence | None, new: Value | Absence) -> int:
    """Return the distance between two values: the number of releases within a family, or the difference of two numbers.

    It is 1 for unrelated values, and at most `DISTANCE_MAX` for numbers.

    >>> distance_between("nodes.os.release", "rhel-7", "rhel-9"), distance_between("nodes.os.release", "rhel-7", "windows-server-2022")
    (2, 1)
    """
    if old is None or old is ABSENT or new is ABSENT or field in LISTINGS:
        return 1
    if FIELDS[field].kind == "integer":
        return min(DISTANCE_MAX, abs(int(new) - int(old)))
    old_family = release_family(field, old)
    if old_family is None or old_family != release_family(field, new):
        return 1
    releases = FIELDS[field].values
    first, last = sorted((releases.index(str(old)), releases.index(str(new))))
    skipped = releases[first + 1 : last]
    # Skipping a short-term release adds no work.
    return last - first - len(short_term_releases(field).intersection(skipped))


DISTANCE_MAX = 10


def release_family(field: str, value: Value | Absence) -> object:
    """Return the family of an ordered value, such as Windows Server or RHEL, or `None`."""
    definition = FIELDS[field]
    is_release = definition.kind == "name" and definition.ordered
    if not is_release or value is ABSENT:
        return None
    key = definition.order_key(value)  # It starts with the family.
    return key[0] if isinstance(key, tuple) else None


def can_reach(move: FieldMove, old: Value | Absence | None, new: Value | Absence) -> bool:
    """Return whether a move leads from one value to another.

    >>> upgrade = FieldMove("nodes.os.release", "upgrade", later=True)
    >>> can_reach(upgrade, "rhel-8", "rhel-9"), can_reach(upgrade, "rhel-9", "rhel-8")
    (True, False)
    """
    if move.to is not None and new not in move.to:
        return False
    if move.to is None and new is ABSENT:
        # Having no transport or no edition would evade every clause about them, but cannot be configured.
        return False
    if not move.later or old is None or old is ABSENT:
        return True
    return new is not ABSENT and _is_upgrade(move, old, new)


def _is_upgrade(move: FieldMove, old: Value, new: Value) -> bool:
    """Whether `new` is a later value, or belongs to the family that replaces a discontinued one."""
    field = FIELDS[move.field]
    old_key, new_key = field.order_key(old), field.order_key(new)
    if old_key is None or new_key is None:
        return False
    changes_family = field.kind == "name" and old_key[0] != new_key[0]  # type: ignore[index]
    if changes_family:
        return (family_of(old, move.field), family_of(new, move.field)) in move.successors
    return bool(new_key > old_key)  # type: ignore[operator]
