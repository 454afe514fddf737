"""The search space of a plan: the options of each fact, which facts reset others, and the requirements that are unmet.

A fact is a field of the deployment or of one item, such as the operating system of one node. An option is a value for it, with its cost
(`options.py`). A change can reset other facts: after a new operating system, the node's service pack is unknown until the plan chooses one.
Requirements are identified by their numbers in `RequirementSet`.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.plan.model.chosen_values import FactValue, with_chosen_values
from supportable.plan.search.options import OptionFinder
from supportable.plan.search.requirements import Option, Requirement, is_number_of_topic
from supportable.plan.search.search_facts import SearchExceptions, SearchFacts
from supportable.policy.engine.compile import CODE_FALSE, CODE_UNKNOWN, UNKNOWN_BUT_HARMLESS, Listings, Outcomes, listings_of
from supportable.policy.tables.moves import FieldMove
from supportable.verdict.deciding import FactRef

NO_POLICY_APPLIES = -1
"""A pseudo requirement number: an issuer that must have an applicable requirement has none."""


class SearchSpace(SearchFacts):
    """The facts of one deployment, with the options that a search chooses from."""

    def __post_init__(self) -> None:
        super().__post_init__()
        requirement_set, exceptions = self.requirement_set, self.exceptions
        self.runs: dict[object, Outcomes] = {}
        """A cache of pack outcomes by changed values. All spaces of one deployment may share it while their packs are alive."""
        codes = requirement_set.rules.run(self.deployment.values, listings_of(self.deployment)).outcomes
        self.broken = frozenset(number for position, number in requirement_set.by_rule if codes[position] == CODE_FALSE)
        """The cost model's compatibility rules that are broken before any change. A plan need not meet them."""
        self._resetting_moves: dict[str, list[FieldMove]] = {}
        for move in self.model.moves.values():
            for field in move.resets:
                self._resetting_moves.setdefault(field, []).append(move)

        # The options of these facts and fields depend on this space, so other spaces cannot share them.
        self._unshared_fact_refs = {*exceptions.usual, *exceptions.doubted}
        self._unshared_fields = {*LISTINGS, *self.keep, *self.allow, *exceptions.supposed, *exceptions.values_from_fixes}
        if self.node_releases:
            self._unshared_fields.add(WORKLOAD_RELEASE)

        self._options: dict[tuple[FactRef, bool], tuple[Option, ...]] = {}
        self._states: dict[FactRef, tuple[FactValue, ...]] = {}
        self._facts_that_reset: dict[FactRef, tuple[FactRef, ...]] = {}

    def without(self, excluded: Iterable[tuple[FactRef, Value | Absence]]) -> SearchSpace:
        """Return the space without these values for these facts. `CHECK_ONLY` excludes checking or changing the fact."""
        values_by_fact_ref = dict(self.excluded)
        for fact_ref, value in excluded:
            values_by_fact_ref[fact_ref] = values_by_fact_ref.get(fact_ref, frozenset()) | {value}
        space = self._copy_with(self.allow, self.exceptions)
        space.excluded = values_by_fact_ref
        return space

    def changing(self, fact_refs: Collection[FactRef]) -> SearchSpace:
        """Return the space in which a value for these facts is work, even if it is the one that was assumed."""
        usual = {fact_ref: values for fact_ref, values in self.exceptions.usual.items() if fact_ref not in fact_refs}
        return self._copy_with(self.allow, self.exceptions._replace(usual=usual))

    def allowing_only(self, field: str, value: Value) -> SearchSpace:
        return self._copy_with({**self.allow, field: (value,)}, self.exceptions)

    def _copy_with(self, allow: Mapping[str, tuple[Value | Absence, ...]], exceptions: SearchExceptions) -> SearchSpace:
        space = SearchSpace(self.requirement_set, self.deployment, self.model, self.keep, allow, self.certain, exceptions)
        space.excluded = self.excluded
        space.runs = self.runs
        return space

    def requirements(self, numbers: Iterable[int]) -> list[Requirement]:
        """Return the requirements with these numbers, skipping `NO_POLICY_APPLIES`."""
        return [self.requirement_set.requirements[number] for number in numbers if number != NO_POLICY_APPLIES]

    def options(self, fact_ref: FactRef, reset: bool = False) -> tuple[Option, ...]:
        """Return a fact's options, cheapest first. With `reset`, those after other work has reset it."""
        key = (fact_ref, reset)
        options = self._options.get(key)
        if options is None:
            options = self._options[key] = self._find_options(fact_ref, reset)
        return options

    def _find_options(self, fact_ref: FactRef, reset: bool) -> tuple[Option, ...]:
        """Return the options, if possible from a cache for all facts and deployments with the same field and current value."""
        field, _ = fact_ref
        is_unshared = fact_ref in self.excluded or fact_ref in self._unshared_fact_refs or field in self._unshared_fields
        if is_unshared or is_number_of_topic(field):
            return OptionFinder(self, fact_ref, reset, self._find_unmet_now).find()
        shared = self.requirement_set.options_of(self.model)
        releases = self.product_releases(fact_ref)
        product = releases.when if releases else None
        key = (field, self.current_value(fact_ref), reset, self.certain, self.values_of_items(field), self.known_families(field), product)
        if key not in shared:
            shared[key] = OptionFinder(self, fact_ref, reset, self._find_unmet_now).find()
        return shared[key]

    def _find_unmet_now(self) -> list[Requirement]:
        return self.requirements(self.list_unmet(self.deployment.values, listings_of(self.deployment)))

    def options_after_reset(self, fact_ref: FactRef) -> tuple[Option, ...]:
        """Return a fact's options after a reset; none if no work resets it."""
        return self.options(fact_ref, reset=True) if self.facts_that_reset(fact_ref) else ()

    def states(self, fact_ref: FactRef) -> tuple[FactValue, ...]:
        """Return every value that a fact can have in a plan, `None` for unknown."""
        states = self._states.get(fact_ref)
        if states is None:
            after_reset = self.options_after_reset(fact_ref)
            values = [self.current_value(fact_ref), *(option.value for option in (*self.options(fact_ref), *after_reset))]
            if self.facts_that_reset(fact_ref):
                values.append(None)
            states = self._states[fact_ref] = tuple(dict.fromkeys(values))
        return states

    def unknown_identity(self) -> tuple[FactRef, ...]:
        """Return the identifying facts that are unknown for every item. A plan never guesses them."""
        unknown: list[FactRef] = []
        for field in self.model.identity_fields:
            fact_refs = self.fact_refs_of((field,))
            if self.certain or field in self.exceptions.supposed:
                continue
            is_unknown = all(self.current_value(fact_ref) is None for fact_ref in fact_refs)
            if is_unknown and self.requirement_set.reads(field):
                unknown += fact_refs
        return tuple(unknown)

    def facts_that_reset(self, fact_ref: FactRef) -> tuple[FactRef, ...]:
        if fact_ref not in self._facts_that_reset:
            self._facts_that_reset[fact_ref] = tuple(self._find_facts_that_reset(fact_ref))
        return self._facts_that_reset[fact_ref]

    def _find_facts_that_reset(self, fact_ref: FactRef) -> Iterable[FactRef]:
        field, owner = fact_ref
        if field in LISTINGS or field in self.keep or self.exceptions.usual.get(fact_ref):
            # Kept and assumed values survive all other work.
            return
        for move in self._resetting_moves.get(field, ()):
            if not self.requirement_set.reads(move.field):
                continue
            listing = FIELDS[move.field].listing
            if listing is not None and listing == FIELDS[field].listing:
                # Work on one node resets only that node's facts.
                sources: Sequence[FactRef] = [(move.field, owner)]
            else:
                sources = self.fact_refs_of((move.field,))
            yield from (source for source in sources if self.is_change(source) and self.options(source))

    def deployment_with(self, chosen: Mapping[FactRef, Value | Absence], reset: Iterable[FactRef] = ()) -> Deployment:
        """Return the deployment after these choices, for the reference evaluator. Reset facts without a choice are unknown."""
        unset = [fact_ref for fact_ref in reset if fact_ref not in chosen]
        return with_chosen_values(self.deployment, chosen, unset)

    def list_unmet(self, values: Mapping[str, Value | Absence], listings: Listings) -> list[int]:
        """Return the numbers of the unmet requirements, possibly with `NO_POLICY_APPLIES`.

        A requirement that may or may not apply is unmet too, unless it holds and another of its issuer surely applies. So is a
        compatibility rule that a change breaks.
        """
        return self.unmet_from_runs([compiled.run(values, listings) for compiled in self.requirement_set.packs_and_rules])

    def unmet_from_runs(self, runs: Sequence[Outcomes]) -> list[int]:
        """Return the unmet requirements from the outcomes of the packs, in the order of `RequirementSet.packs_and_rules`."""
        unmet: list[int] = []
        policy_applies = dict.fromkeys(self.requirement_set.applicability, False)
        harmless: dict[str, list[int]] = {}  # By issuer, the requirements that hold, but may or may not apply.
        for position, (compiled, run) in enumerate(zip(self.requirement_set.packs, runs, strict=False)):
            issuer = compiled.pack.issuer
            policy_applies[issuer] = policy_applies[issuer] or run.applies
            for number, code in self.requirement_set.unmet(position, run.outcomes):
                may_stay_unknown = code != CODE_FALSE and number in self.exceptions.may_stay_unknown
                if may_stay_unknown or number in self.exceptions.lifted:
                    continue
                if code in (CODE_FALSE, CODE_UNKNOWN):
                    unmet.append(number)
                elif code == UNKNOWN_BUT_HARMLESS:
                    harmless.setdefault(issuer, []).append(number)
        rule_codes = runs[-1].outcomes  # The cost model's rules run last.
        for position, number in self.requirement_set.by_rule:
            if rule_codes[position] == CODE_FALSE and number not in self.broken:
                unmet.append(number)
        for issuer, numbers in harmless.items():
            if not policy_applies[issuer]:
                unmet += numbers
        if not self._is_covered(policy_applies):
            unmet.append(NO_POLICY_APPLIES)
        return unmet

    def _is_covered(self, policy_applies: Mapping[str, bool]) -> bool:
        """Whether the policy of every issuer that the user named applies or, if none is named, that of any issuer."""
        if self.requirement_set.named_issuers:
            return all(policy_applies[issuer] for issuer in self.requirement_set.named_issuers)
        return any(policy_applies[issuer] for issuer in self.requirement_set.issuers)
