"""Lists the options of one fact: the values that a plan may give it, each with its cost.

It takes three stages: collect the values that are worth trying, price those that can be reached, and keep one value of each class.
A class has the values that every condition of the requirements treats alike, so the search need not try more than one of them.
A fact is one field of a deployment or of an item, such as a node's operating system. Its `move` says how work can change it, if at all.
"""

from collections.abc import Callable, Sequence
from typing import Any

from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.facts.field_types import Field
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.model.cost_model import can_reach, distance_between, release_family
from supportable.plan.search.requirements import Option, Requirement, is_number_of_topic
from supportable.plan.search.search_facts import SearchFacts
from supportable.policy.tables.procedures import NumberedReleases, numbered_releases
from supportable.upgrades.releases import RELEASE_SPECIFIC, is_later, is_update, release_of
from supportable.verdict.deciding import FactRef

CHECK_ONLY = "looked at"
"""Stands in for the value of a fact that a plan only looks up, and does not change."""


class OptionFinder:
    """Finds the options of one fact.

    `is_reset`: other work has wiped the fact's value, as a new operating system does with the service pack. A new value is then free.
    Otherwise it is free if the current one is only assumed, costs a check if that is unknown, and else costs a change (`_price_values`).
    `find_unmet` returns the requirements that the unchanged deployment does not meet. It runs all packs, so it is called only if needed.
    """

    def __init__(self, facts: SearchFacts, fact_ref: FactRef, is_reset: bool, find_unmet: Callable[[], list[Requirement]]) -> None:
        self.facts = facts
        self.requirement_set = facts.requirement_set
        self.fact_ref = fact_ref
        self.field, _ = fact_ref
        self.is_reset = is_reset
        self.find_unmet = find_unmet
        self.current = facts.current_value(fact_ref)
        self.move = facts.move(self.field)
        self.allowed = facts.allow.get(self.field, ())  # The user permits only these values, if any are given.
        self.wanted = self.requirement_set.wanted.get(self.field, ())  # The user asks for these with `--want`.

    def find(self) -> tuple[Option, ...]:
        """Return the options, cheapest first."""
        has_excluded_values = self.fact_ref in self.facts.excluded
        if self.field in LISTINGS:
            # All that a plan can do with a list of items, such as `nodes`, is to check that it is complete.
            if self.current is not None or has_excluded_values:
                return ()
            return (Option(True, self._cost_of_check()),)
        options = self._price_values()
        if has_excluded_values and not self.is_reset:
            options = self._without_excluded(options)
        return self._keep_one_per_class(options)

    # Which values are worth trying.

    def _list_candidates(self) -> list[Value | Absence]:
        """Return the released values that are worth trying."""
        product_releases = self._list_product_releases()
        values = self._list_named_values() if product_releases is None else product_releases
        # An unknown fact whose default is in doubt is set to one of its usual values, and to no other.
        values = list(self.facts.exceptions.doubted.get(self.fact_ref, values))
        if product_releases is None and not self._is_only_checked():
            # A check may find a value that no document names, such as an in-between version. Work must set one that exists.
            existing = (*self.facts.values_of_items(self.field), *self._list_move_targets(), *self.allowed)
            values = [value for value in values if value in existing or not self._is_undocumented(value)]
        if isinstance(self.current, int):
            if is_number_of_topic(self.field):  # An integer field named `uses.…`.
                values = self._without_rule_dodging(values)
            if self.is_reset and self._survives_reset():
                values.insert(0, self.current)  # It represents all numbers that no document distinguishes from it.
        if self.field == WORKLOAD_RELEASE:
            # No node may go back to an earlier release.
            installed = self.facts.node_releases
            values = [value for value in values if not any(is_later(WORKLOAD_RELEASE, value, release) for release in installed)]
        left_out = self.facts.unreleased_values(self.field) | self.facts.avoided(self.fact_ref)  # Avoided: needless short-term releases.
        return [value for value in values if value not in left_out]

    def _list_product_releases(self) -> list[Value | Absence] | None:
        """Return the values that exist for the fact's product, or `None` if no pack (a vendor's rules and tables) lists them."""
        installed = self.facts.product_releases(self.fact_ref)
        products: Sequence[NumberedReleases] = ()
        if self.is_reset:
            # Work that resets a version may change the product, so all are tried. Requirements rule out those that do not fit.
            if FIELDS[self.field].kind == "version" and self.field not in self.facts.unlisted_fields:
                products = numbered_releases(self.field)
        elif installed is not None:
            products = (installed,)
        if not products:
            return None

        values = [*self.allowed, *self.wanted]
        for product in products:
            values += [release.value for release in product.releases if release.out <= self.facts.model.day]
        if installed is not None and not self.is_reset:
            documented = [value for value in self.requirement_set.values(self.field) if not self._is_undocumented(value)]
            values += [value for value in documented if is_update(installed, self.current, value)]
        for value in self.facts.values_of_items(self.field):
            # Other nodes may have another product's version: one in Azure has that of Hyper-V.
            if any(release_of(product, value) for product in products):
                values.append(value)
        return list(dict.fromkeys(values))

    def _list_named_values(self) -> list[Value | Absence]:
        """Return the values from the user, the move and the requirements and, if items must match, those of the items."""
        values = [*self.allowed, *self._list_move_targets(), *self.requirement_set.values(self.field)]
        if self.field in self.requirement_set.compared:
            values += self.facts.values_of_items(self.field)
        return list(dict.fromkeys(values))

    def _list_move_targets(self) -> tuple[Value | Absence, ...]:
        """Return the versions or numbers that the field's move lists. They exist, even if no rule names them."""
        if self.move is None or FIELDS[self.field].kind not in ("version", "integer"):
            return ()
        return self.move.to or ()

    def _without_rule_dodging(self, values: list[Value | Absence]) -> list[Value | Absence]:
        """Drop the numbers to which an unmet rule does not apply: they dodge it instead of meeting it. Keep those the user asks for."""
        asked = (ABSENT, *self.allowed, *self.wanted)
        unmet = self.find_unmet()

        def dodges_a_rule(value: Value | Absence) -> bool:
            return any(requirement.leaves_out(self.field, value) for requirement in unmet)

        return [value for value in values if value in asked or not dodges_a_rule(value)]

    def _is_only_checked(self) -> bool:
        """Whether the plan looks up the fact's unknown value, rather than setting one."""
        return not self.is_reset and self.current is None and not self.facts.is_set_by_plan(self.fact_ref)

    def _is_undocumented(self, value: Value | Absence) -> bool:
        return self.requirement_set.is_placeholder(self.field, value)

    def _survives_reset(self) -> bool:
        """Whether the current value still means something after other work has reset the fact."""
        return self.current is not None and self.field not in RELEASE_SPECIFIC and FIELDS[self.field].kind != "version"

    # What each value costs.

    def _price_values(self) -> list[Option]:
        if self.is_reset:
            return [Option(value, 0) for value in self._list_values_after_reset()]
        if self.fact_ref in self.facts.exceptions.usual:
            # The current value is only assumed, so another usual value is no work.
            unreleased = self.facts.unreleased_values(self.field)
            other_values = [value for value in self.facts.exceptions.usual[self.fact_ref] if value != self.current]
            return [Option(value, 0) for value in other_values if value not in unreleased]
        if self._is_only_checked():
            return self._price_checks()
        return self._price_changes()

    def _list_values_after_reset(self) -> list[Value | Absence]:
        values = self._list_candidates()
        if self.move is None or self.move.to is None:
            return values
        targets: list[FactValue] = list(self.move.to)
        if self._survives_reset() and self.field not in self.facts.allow:
            targets.append(self.current)
        return [value for value in values if value in targets]

    def _price_checks(self) -> list[Option]:
        """Return the values that a check of the unknown fact may find."""
        failing_values = self.facts.exceptions.supposed
        if self.field in failing_values:
            # The answer found a failure by supposing this value. Hoping that a check finds another does not resolve it.
            return [Option(failing_values[self.field], self._cost_of_check())]
        model = self.facts.model
        families = self.facts.known_families(self.field)
        values = self._list_candidates()
        if families:  # Beside nodes with RHEL, an unknown node is taken to have RHEL too.
            values = [value for value in values if release_family(self.field, value) in families]
        return [Option(value, model.cost(model.price_of_checking(self.field, value))) for value in values]

    def _price_changes(self) -> list[Option]:
        if self.move is None:
            return []
        options = []
        for value in self._list_candidates():
            if value != self.current and can_reach(self.move, self.current, value):
                price = self.facts.price(self.fact_ref, self.current, value)
                options.append(Option(value, self.facts.model.cost(price)))
        return options

    def _cost_of_check(self) -> int:
        return self.facts.model.cost(self.facts.model.check_price)

    # One value of each class.

    def _without_excluded(self, options: list[Option]) -> list[Option]:
        """Drop the options that are in the class of an excluded value."""
        excluded = self.facts.excluded[self.fact_ref]
        if CHECK_ONLY in excluded:
            return []
        excluded_classes = [self._class_of(value) for value in excluded]
        return [option for option in options if self._class_of(option.value) not in excluded_classes]

    def _keep_one_per_class(self, options: list[Option]) -> tuple[Option, ...]:
        replaced = None if self.is_reset else self.current
        field = FIELDS[self.field]
        if replaced is not None and field.kind == "version":
            # Of versions with the same rank, the lowest is the nearest.
            options = sorted(options, key=lambda option: version_order(field, option.value))
        best: dict[object, Option] = {}
        for option in sorted(options, key=self._rank):
            best.setdefault(self._class_of(option.value), option)
        if replaced is not None and self.field not in self.requirement_set.compared:
            best.pop(self._class_of(replaced), None)  # A value in the class of the current one would change no outcome.
        return tuple(best.values())

    def _rank(self, option: Option) -> tuple[int, int, int]:
        """Order by cost, then by distance, then as the move lists its targets. This decides between plans of equal cost."""
        targets: tuple[Value | Absence, ...] = ()
        if self.move is not None and self.move.to is not None:
            targets = self.move.to
        position = targets.index(option.value) if option.value in targets else len(targets)
        return option.cost, self._distance_to(option.value), position

    def _distance_to(self, value: Value | Absence) -> int:
        """Return a value's distance from the current one. A reset fact prefers its current value, or the latest update."""
        if self.is_reset and self.field in RELEASE_SPECIFIC:  # A service pack, a build or the like.
            return -int(value) if isinstance(value, int) else 0
        if self.is_reset and value == self.current:
            return 0
        return 1 + distance_between(self.field, self.current, value)

    def _class_of(self, value: Value | Absence) -> object:
        return self.requirement_set.equivalence_key(self.field, value)


def version_order(field: Field, version: Value | Absence) -> Any:
    """Return the sort key of a version. An absent or unreadable one comes first."""
    if version is ABSENT:
        return ()
    return field.order_key(version) or ()
