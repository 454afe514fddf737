"""The search space of a plan: the options of each slot, which slots reset others, and the requirements that are unmet.

A slot is a field of the deployment or of one item, such as the operating system of one node (`slots.py`). An option is a value for it,
with its cost (`options.py`). A change can reset other slots: after a new operating system, the node's service pack is unknown until the
plan chooses one. Requirements go by their numbers in `Requirements`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import RELEASE
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.plan.model.changing import Current, changed
from supportable.plan.model.cost_model import Model, Move
from supportable.plan.search.options import CHECKED, OptionFinder
from supportable.plan.search.requirements import YOU, Atom, Option, Requirement, Requirements, is_number_of_topic
from supportable.plan.search.slots import SearchExceptions, Slots
from supportable.policy.engine.compile import CODE_FALSE, CODE_UNKNOWN, UNKNOWN_BUT_HARMLESS, Listings, Outcomes, listings_of
from supportable.verdict.deciding import FactRef

__all__ = ["CHECKED", "NO_POLICY_APPLIES", "YOU", "Atom", "Option", "Requirement", "Requirements", "SearchSpace"]

NO_POLICY_APPLIES = -1
"""A pseudo requirement number: an issuer that must have an applicable requirement has none."""


class SearchSpace(Slots):
    """The slots of one deployment, with the options that a search chooses from."""

    def __init__(
        self,
        requirement_set: Requirements,
        deployment: Deployment,
        model: Model,
        keep: Iterable[str] = (),
        allow: Mapping[str, tuple[Value | Absence, ...]] | None = None,
        certain: bool = False,
        exceptions: SearchExceptions = SearchExceptions(),  # noqa: B008 - never changed
    ) -> None:
        super().__init__(requirement_set, deployment, model, keep, allow, certain, exceptions)
        self.runs: dict[object, Outcomes] = {}
        """A cache of pack outcomes by changed values. All spaces of one deployment may share it while their packs are alive."""
        codes = requirement_set.rules.run(deployment.values, listings_of(deployment)).outcomes
        self.broken = frozenset(number for place, number in requirement_set.by_rule if codes[place] == CODE_FALSE)
        """The cost model's compatibility rules that are broken before any change. A plan need not meet them."""
        self._resetting_moves: dict[str, list[Move]] = {}
        for move in model.moves.values():
            for field in move.resets:
                self._resetting_moves.setdefault(field, []).append(move)

        # The options of these slots and fields depend on this space, so other spaces cannot share them.
        self._unshared_slots = {*exceptions.usual, *exceptions.doubted}
        self._unshared_fields = {*LISTINGS, *self.keep, *self.allow, *exceptions.supposed, *exceptions.fixed}
        if self.node_releases:
            self._unshared_fields.add(RELEASE)

        self._options: dict[tuple[FactRef, bool], tuple[Option, ...]] = {}
        self._states: dict[FactRef, tuple[Current, ...]] = {}
        self._resetters: dict[FactRef, tuple[FactRef, ...]] = {}

    def without(self, excluded: Iterable[tuple[FactRef, Value | Absence]]) -> SearchSpace:
        """Return the space without these values for these slots. `CHECKED` excludes checking or changing the slot."""
        values_by_slot = dict(self.excluded)
        for slot, value in excluded:
            values_by_slot[slot] = values_by_slot.get(slot, frozenset()) | {value}
        space = self._copy_with(self.allow, self.exceptions)
        space.excluded = values_by_slot
        return space

    def changing(self, slots: Collection[FactRef]) -> SearchSpace:
        """Return the space in which a value for these slots is work, even if it is the one that was assumed."""
        usual = {slot: values for slot, values in self.exceptions.usual.items() if slot not in slots}
        return self._copy_with(self.allow, self.exceptions._replace(usual=usual))

    def allowing_only(self, field: str, value: Value) -> SearchSpace:
        """Return the space in which a field can change to only one value."""
        return self._copy_with({**self.allow, field: (value,)}, self.exceptions)

    def _copy_with(self, allow: Mapping[str, tuple[Value | Absence, ...]], exceptions: SearchExceptions) -> SearchSpace:
        space = SearchSpace(self.requirement_set, self.deployment, self.model, self.keep, allow, self.certain, exceptions)
        space.excluded = self.excluded
        space.runs = self.runs
        return space

    def requirements(self, numbers: Iterable[int]) -> list[Requirement]:
        """Return the requirements with these numbers, skipping `NO_POLICY_APPLIES`."""
        return [self.requirement_set.requirements[number] for number in numbers if number != NO_POLICY_APPLIES]

    def options(self, slot: FactRef, reset: bool = False) -> tuple[Option, ...]:
        """Return a slot's options, cheapest first. With `reset`, those after other work has reset it."""
        key = (slot, reset)
        options = self._options.get(key)
        if options is None:
            options = self._options[key] = self._find_options(slot, reset)
        return options

    def _find_options(self, slot: FactRef, reset: bool) -> tuple[Option, ...]:
        """Return the options, if possible from a cache for all slots and deployments with the same field and current value."""
        field, _ = slot
        is_unshared = slot in self.excluded or slot in self._unshared_slots or field in self._unshared_fields
        if is_unshared or is_number_of_topic(field):
            return OptionFinder(self, slot, reset, self._find_unmet_now).find()
        shared = self.requirement_set.options_of(self.model)
        releases = self.product_releases(slot)
        product = releases.when if releases else None
        key = (field, self.current_value(slot), reset, self.certain, self.values_of_items(field), self.known_families(field), product)
        if key not in shared:
            shared[key] = OptionFinder(self, slot, reset, self._find_unmet_now).find()
        return shared[key]

    def _find_unmet_now(self) -> list[Requirement]:
        return self.requirements(self.blocking(self.deployment.values, listings_of(self.deployment)))

    def options_after_reset(self, slot: FactRef) -> tuple[Option, ...]:
        """Return a slot's options after a reset; none if no work resets it."""
        return self.options(slot, True) if self.resetters(slot) else ()

    def states(self, slot: FactRef) -> tuple[Current, ...]:
        """Return every value that a slot can have in a plan, `None` for unknown."""
        states = self._states.get(slot)
        if states is None:
            after_reset = self.options_after_reset(slot)
            values = [self.current_value(slot), *(option.value for option in (*self.options(slot), *after_reset))]
            if self.resetters(slot):
                values.append(None)
            states = self._states[slot] = tuple(dict.fromkeys(values))
        return states

    def unknown_identity(self) -> tuple[FactRef, ...]:
        """Return the identifying slots that are unknown for every item. A plan never guesses them."""
        unknown: list[FactRef] = []
        for field in self.model.first:
            slots = self.slots_of((field,))
            if self.certain or field in self.exceptions.supposed:
                continue
            is_unknown = all(self.current_value(slot) is None for slot in slots)
            if is_unknown and self.requirement_set.reads(field):
                unknown += slots
        return tuple(unknown)

    def resetters(self, slot: FactRef) -> tuple[FactRef, ...]:
        """Return the slots whose change resets this one."""
        if slot not in self._resetters:
            self._resetters[slot] = tuple(self._resetters_of(slot))
        return self._resetters[slot]

    def _resetters_of(self, slot: FactRef) -> Iterable[FactRef]:
        field, owner = slot
        if field in LISTINGS or field in self.keep or self.exceptions.usual.get(slot):
            # Kept and assumed values survive all other work.
            return
        for move in self._resetting_moves.get(field, ()):
            if not self.requirement_set.reads(move.field):
                continue
            listing = FIELDS[move.field].listing
            if listing is not None and listing == FIELDS[field].listing:
                # Work on one node resets only that node's slots.
                sources: Sequence[FactRef] = [(move.field, owner)]
            else:
                sources = self.slots_of((move.field,))
            yield from (source for source in sources if self.is_change(source) and self.options(source))

    def deployment_with(self, chosen: Mapping[FactRef, Value | Absence], reset: Iterable[FactRef] = ()) -> Deployment:
        """Return the deployment after these choices, for the reference evaluator. Reset slots without a choice are unknown."""
        unset = [slot for slot in reset if slot not in chosen]
        return changed(self.deployment, chosen, unset)

    def blocking(self, values: Mapping[str, Value | Absence], listings: Listings) -> list[int]:
        """Return the numbers of the unmet requirements, possibly with `NO_POLICY_APPLIES`.

        A requirement that may or may not apply is unmet too, unless it holds and another of its issuer surely applies. So is a
        compatibility rule that a change breaks.
        """
        return self.left_by([compiled.run(values, listings) for compiled in self.requirement_set.packs_and_rules])

    def left_by(self, runs: Sequence[Outcomes]) -> list[int]:
        """Return the unmet requirements from the outcomes of the packs, in the order of `Requirements.packs_and_rules`."""
        unmet: list[int] = []
        policy_applies = dict.fromkeys(self.requirement_set.applicability, False)
        harmless: dict[str, list[int]] = {}  # By issuer, the requirements that hold, but may or may not apply.
        for place, (compiled, run) in enumerate(zip(self.requirement_set.packs, runs, strict=False)):
            issuer = compiled.pack.issuer
            policy_applies[issuer] = policy_applies[issuer] or run.applies
            for number, code in self.requirement_set.unmet(place, run.outcomes):
                may_stay_unknown = code != CODE_FALSE and number in self.exceptions.open
                if may_stay_unknown or number in self.exceptions.lifted:
                    continue
                if code in (CODE_FALSE, CODE_UNKNOWN):
                    unmet.append(number)
                elif code == UNKNOWN_BUT_HARMLESS:
                    harmless.setdefault(issuer, []).append(number)
        rule_codes = runs[-1].outcomes  # The cost model's rules run last.
        for place, number in self.requirement_set.by_rule:
            if rule_codes[place] == CODE_FALSE and number not in self.broken:
                unmet.append(number)
        for issuer, numbers in harmless.items():
            if not policy_applies[issuer]:
                unmet += numbers
        if not self._is_covered(policy_applies):
            unmet.append(NO_POLICY_APPLIES)
        return unmet

    def _is_covered(self, policy_applies: Mapping[str, bool]) -> bool:
        """Whether the policy of every issuer that the user named applies or, if none is named, that of any issuer."""
        if self.requirement_set.named:
            return all(policy_applies[issuer] for issuer in self.requirement_set.named)
        return any(policy_applies[issuer] for issuer in self.requirement_set.issuers)
