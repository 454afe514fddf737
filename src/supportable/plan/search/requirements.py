"""Indexes the requirements that can keep a deployment below a level of support, and the values that they name.

A requirement "caps" support: if it fails, only a lower level remains. Those that cap below the plan's level get a number, by which the
search knows them. An atom is a test of one field, such as "at least 3"; the atoms of a field tell which of its values are worth trying.
The index does not depend on a deployment, so the plans of a fleet share it.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from supportable.errors import Place
from supportable.facts.builds import VERSION
from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import Always, Condition, Count, Is, Not, Order, Present, Same, conjuncts, holds, parts_of, walk
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.field_names import NODE_WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS, TOPIC_PREFIX
from supportable.facts.truth import UNKNOWN
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.model.cost_model import CostModel
from supportable.policy.engine.clauses import Citation, Clause, Level, Pack, Tier, conditions_read, fields_in, fields_read, matrices_read
from supportable.policy.engine.compile import CODE_TRUE, NOT_APPLICABLE, Compiled, compile_pack
from supportable.policy.tables.free_phases import level_after_failure
from supportable.policy.tables.moves import CompatibilityRule
from supportable.policy.tables.products import minor_release_rules
from supportable.verdict.deciding import candidate_values

YOU = "you"
"""The issuer of the `--want` requirements. They must be met, but do not count as a vendor's policy that applies."""

Atom = Is | Order | Present


class Requirement(NamedTuple):
    """A requirement that caps below the target level: its clause, its pack, and the fields that it reads."""

    number: int
    clause: Clause
    pack: Pack
    fields: tuple[str, ...]

    @property
    def level(self) -> Level:
        """The level that remains if it fails."""
        return level_after_failure(self.clause, self.pack)

    @property
    def is_for_some_versions(self) -> bool:
        """Whether it applies only to some versions of the application."""
        return VERSION in self.fields and VERSION in fields_in(self.clause.applies, self.pack.matrices)

    def leaves_out(self, field: str, value: Value | Absence) -> bool:
        """Whether it applies only to a list of values of this field, and this value is not among them."""
        if isinstance(self.clause.requires, Always):
            return False
        value_lists = [part for part in conjuncts(self.clause.applies) if isinstance(part, Is)]
        return any(part.field == field and value not in part.values for part in value_lists)


def may_be_silent(requirement: Requirement) -> bool:
    """Whether a requirement can stay unknown even if all facts are known, because its document is not exhaustive."""
    clause = requirement.clause
    tables = matrices_read(clause)
    if any(matrix.unlisted is UNKNOWN for matrix in requirement.pack.matrices if matrix.id in tables):
        return True
    return any(Always(UNKNOWN) in walk(condition) for condition in (clause.applies, clause.requires) if condition is not None)


def _needs_more_nodes(requirement: Requirement) -> bool:
    parts = walk(requirement.clause.requires or requirement.clause.applies)
    node_counts = [part for part in parts if isinstance(part, Count) and part.listing == "nodes"]
    return any(count.operator == "at_least" and count.bound > 2 for count in node_counts)


def _reads_reset_fact(requirement: Requirement) -> bool:
    """Whether a requirement reads a fact that becomes unknown in the search when the application is upgraded."""
    # The nodes' releases become unknown, although the application's new release later sets them.
    if NODE_WORKLOAD_RELEASE in requirement.fields and requirement.pack.issuer != YOU:
        return True
    # So does the version. The search would choose one of the old release, only to escape the rules on old versions.
    return requirement.is_for_some_versions or requirement.clause.id in minor_release_rules()


class _FieldTests:
    """What some clauses test: the atoms of each field, and the fields that are compared across items."""

    def __init__(self) -> None:
        self.atoms: dict[str, dict[Atom, None]] = {}
        self.compared: dict[str, None] = {}

    def add(self, clause: Clause, pack: Pack) -> None:
        for condition in conditions_read(clause, pack.matrices):
            if isinstance(condition, Is | Order | Present):
                self.atoms.setdefault(condition.field, {})[condition] = None
            elif isinstance(condition, Same):
                self.compared[condition.field] = None


class _PackIndex:
    """The requirements of one pack at a level. It is cached because a plan tries several end dates with the same packs."""

    def __init__(self, pack: Pack, level: Level) -> None:
        self.pack = pack
        self.limits = frozenset((*_minimum_versions(pack), *_nearest_numbers(pack)))
        """The values that a document gives as limits, although no condition names them as such."""
        self.requirements: list[tuple[int, Clause, tuple[str, ...]]] = []
        """The position, clause and fields of each requirement that counts, because it caps below the level."""
        self.requirement_tests = _FieldTests()
        self.applicability_tests = _FieldTests()
        """What the other requirements test in `applies`. It only decides whether the vendor's policy applies."""
        self.offers = [position for position, clause in enumerate(pack.clauses) if clause.offer is not None]
        self.fields: dict[str, None] = {}
        for position, clause in enumerate(pack.clauses):
            fields = tuple(fields_read(clause, pack.matrices))
            self.fields.update(dict.fromkeys(fields))
            if clause.kind == "requirement" and level_after_failure(clause, pack) < level:
                self.requirements.append((position, clause, fields))
                self.requirement_tests.add(clause, pack)
            elif clause.kind == "requirement":
                self.applicability_tests.add(clause._replace(requires=None), pack)


class RequirementSet:
    """The relevant packs, with the requirements that can keep a deployment below a level.

    Each of the `named_issuers` must have an applicable requirement and be at the level. If none is named, every issuer with an applicable
    requirement must be at the level, and there must be at least one.
    """

    def __init__(
        self, packs: Sequence[Compiled], level: Level, named: Sequence[str] = (), rules: tuple[CompatibilityRule, ...] = ()
    ) -> None:
        self.packs = [pack for pack in packs if not named or pack.pack.issuer in (*named, YOU)]
        self.level = level
        self.named_issuers = tuple(named)
        self.rules = _compiled_rules(rules)
        """The cost model's rules on what is impossible, as one more pack."""
        self.packs_and_rules = (*self.packs, self.rules)
        pack_indexes = [compiled.cached_result(_PackIndex, level) for compiled in self.packs]
        rules_index = self.rules.cached_result(_PackIndex, level)

        self._number_requirements(pack_indexes, rules_index)
        self._index_issuers(pack_indexes)
        self.readers = _index_readers((*pack_indexes, rules_index))
        """For each field or listing, the positions in `packs_and_rules` of the packs that read it."""
        self.offers = [index.offers for index in pack_indexes]
        """For each pack, the positions of its clauses that offer extended support."""

        self._equivalence_keys: dict[tuple[str, Value | Absence], object] = {}
        self._values: dict[str, tuple[Value | Absence, ...]] = {}
        self._options: dict[object, tuple[Option, ...]] = {}
        self._model_of_options: CostModel | None = None
        self._unmet: dict[tuple[int, bytes], list[tuple[int, int]]] = {}
        self.fitting: dict[object, frozenset[FactValue]] = {}
        """The cache of `GoalBuilder` for which values satisfy a condition. It depends only on the packs."""

    def _number_requirements(self, pack_indexes: Sequence[_PackIndex], rules_index: _PackIndex) -> None:
        """Put the requirements of the packs and then the model's rules into one list, and record what they test."""
        self.requirements: list[Requirement] = []
        self._atoms: dict[str, dict[Atom, None]] = {}
        self.compared: dict[str, None] = {}
        """The fields that a requirement compares across items, as in "all nodes have the same release"."""
        self.by_pack = [self._add_requirements(index) for index in pack_indexes]
        """For each pack, the position in it and the number of each requirement. `by_rule` is the same for the model's rules."""
        # Collected before the model's rules are added, so that it has only the values that documents name.
        self._documented_values = self._collect_named_values(pack_indexes)
        wishes = [requirement.clause for requirement in self.requirements if requirement.pack.issuer == YOU]
        self.wanted = {test.field: test.values for wish in wishes for test in conditions_read(wish, ()) if isinstance(test, Is)}
        self.by_rule = self._add_requirements(rules_index)
        self.rule_numbers = frozenset(number for _, number in self.by_rule)

    def _index_issuers(self, pack_indexes: Sequence[_PackIndex]) -> None:
        """List the vendors, and where the policy of each applies: wherever any requirement does, even one that cannot lower the level."""
        issuers = dict.fromkeys(index.pack.issuer for index in pack_indexes)
        self.issuers = tuple(issuer for issuer in issuers if issuer != YOU)
        self.applicability: dict[str, list[tuple[Condition, Pack]]] = {issuer: [] for issuer in issuers}
        for index in pack_indexes:
            pack = index.pack
            self.applicability[pack.issuer] += [(clause.applies, pack) for clause in pack.clauses if clause.kind == "requirement"]
            self._add_field_tests(index.applicability_tests)

    def _collect_named_values(self, indexes: Iterable[_PackIndex]) -> dict[str, frozenset[Value | Absence]]:
        """Return the values of each field that the requirements so far name, and the limits of the packs."""
        names = {field: _values_named_by(atoms) for field, atoms in self._atoms.items()}
        for index in indexes:
            for field, limit in index.limits:
                names[field] = names.get(field, frozenset()) | {limit}
        return names

    def _add_requirements(self, index: _PackIndex) -> list[tuple[int, int]]:
        """Add a pack's requirements, and return the position of each in the pack with its number."""
        self._add_field_tests(index.requirement_tests)
        numbered = []
        for position, clause, fields in index.requirements:
            number = len(self.requirements)
            self.requirements.append(Requirement(number, clause, index.pack, fields))
            numbered.append((position, number))
        return numbered

    def _add_field_tests(self, tests: _FieldTests) -> None:
        for field, atoms in tests.atoms.items():
            self._atoms.setdefault(field, {}).update(atoms)
        self.compared.update(tests.compared)

    @cached_property
    def needing_more_nodes(self) -> tuple[Requirement, ...]:
        """The requirements that ask for more than two nodes."""
        return tuple(filter(_needs_more_nodes, self.requirements))

    @cached_property
    def reading_reset_facts(self) -> tuple[Requirement, ...]:
        return tuple(filter(_reads_reset_fact, self.requirements))

    @property
    def fields(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys([*self._atoms, *self.compared]))

    def unmet(self, pack: int, codes: Sequence[int]) -> list[tuple[int, int]]:
        """Return the number and outcome of each failed or unknown requirement, given the outcomes of the pack at the position `pack`."""
        key = (pack, bytes(codes))
        if key not in self._unmet:
            if len(self._unmet) > UNMET_MAX:
                self._unmet.clear()
            outcomes = ((number, codes[position]) for position, number in self.by_pack[pack])
            self._unmet[key] = [(number, code) for number, code in outcomes if code not in (CODE_TRUE, NOT_APPLICABLE)]
        return self._unmet[key]

    def reads(self, field: str) -> bool:
        return field in self._atoms or field in self.compared

    def values(self, field: str) -> tuple[Value | Absence, ...]:
        """Return the values to try for a field: those that clauses name and those in between, in catalogue order."""
        if field not in self._values:
            candidates = candidate_values(field, list(self._atoms.get(field, {})))
            named = [atom.bound for atom in self._atoms.get(field, {}) if isinstance(atom, Order)]
            # A value that a document names means more to the reader than a generated one.
            self._values[field] = tuple(sorted(dict.fromkeys(candidates), key=lambda value: 0 if value in named else 1))
        return self._values[field]

    def is_placeholder(self, field: str, value: Value | Absence) -> bool:
        """Whether a value only represents others that no document names, such as an in-between version or a future release.

        A topic's number that no document names is one too. A plan that chose it would escape the rules on the topic, not meet them.
        """
        has_placeholders = FIELDS[field].kind in ("version", "text") or FIELDS[field].ordered or is_number_of_topic(field)
        return has_placeholders and value is not ABSENT and value not in self._documented_values.get(field, ())

    def options_of(self, model: CostModel) -> dict[object, tuple[Option, ...]]:
        """Return the cache of options for a cost model, dropping that of the previous model."""
        if self._model_of_options is not model or len(self._options) > CACHE_MAX:
            self._model_of_options = model
            self._options = {}
        return self._options

    def equivalence_key(self, field: str, value: Value | Absence) -> object:
        """Return a key that is equal for values that every condition treats the same."""
        key = (field, value)
        if key not in self._equivalence_keys:
            truths = tuple(int(holds(atom, value)) for atom in self._atoms.get(field, {}))
            self._equivalence_keys[key] = (truths, value) if field in self.compared else truths
        return self._equivalence_keys[key]


UNMET_MAX = 300
"""Roughly the number of distinct pack outcomes that one plan encounters."""

CACHE_MAX = 100_000
"""The size at which a cache shared by many deployments is cleared."""


def _index_readers(indexes: Iterable[_PackIndex]) -> dict[str, list[int]]:
    """Return the positions of the packs that read each field or listing."""
    readers: dict[str, list[int]] = {}
    for position, index in enumerate(indexes):
        for field in index.fields:
            readers.setdefault(field, []).append(position)
    return readers


def _values_named_by(atoms: Iterable[Atom]) -> frozenset[Value | Absence]:
    """Return the values that conditions name. An exclusive upper bound on a version is left out, as it need not be a real version."""
    named: set[Value | Absence] = set()
    for atom in atoms:
        if isinstance(atom, Is):
            named.update(atom.values)
        elif isinstance(atom, Order) and not _is_below_version(atom):
            named.add(atom.bound)
    return frozenset(named)


def _minimum_versions(pack: Pack) -> Iterator[tuple[str, Value]]:
    """Yield the versions below which a table excludes a combination, with their fields. Unlike other upper bounds, they exist."""
    for matrix in pack.matrices:
        excluding_rows = [row for row in matrix.rows if not row.listed]
        for row in excluding_rows:
            for cell in row.cells:
                if isinstance(cell, Order) and _is_below_version(cell):
                    yield cell.field, cell.bound


def _is_below_version(atom: Order) -> bool:
    return atom.operator == "below" and FIELDS[atom.field].kind == "version"


def is_number_of_topic(field: str) -> bool:
    """Return whether a field is a topic with a number. A topic is something that a deployment uses, named `uses.…`."""
    return field.startswith(TOPIC_PREFIX) and FIELDS[field].kind == "integer"


def _nearest_numbers(pack: Pack) -> Iterator[tuple[str, Value]]:
    """Yield the first number that each bound on a topic accepts, with its field: 513 for "above 512"."""
    topic_clauses = [clause for clause in pack.clauses if clause.part_of]
    pending = [(clause.requires, False) for clause in topic_clauses if clause.requires is not None]
    while pending:
        condition, is_negated = pending.pop()
        pending += [(part, is_negated != isinstance(condition, Not)) for part in parts_of(condition)]
        if isinstance(condition, Order) and is_number_of_topic(condition.field):
            offsets = {"at_least": -1, "at_most": 1} if is_negated else {"above": 1, "below": -1}
            yield condition.field, int(condition.bound) + offsets.get(condition.operator, 0)


@per_catalogue
def _compiled_rules(rules: tuple[CompatibilityRule, ...]) -> Compiled:
    """Return the rules of a cost model as a pack, so that they run like any other."""
    tiers = (Tier(id="", label="", level=Level.UNSUPPORTED, why=""),)
    clauses = tuple(clause_of(rule, caps=None) for rule in rules)
    return compile_pack(Pack(id="rules", issuer="", subject="", revision="", tiers=tiers, documents=(), clauses=clauses))


def clause_of(rule: CompatibilityRule, *, caps: str | None) -> Clause:
    """Return a rule that no document states as a requirement."""
    return Clause(
        id=rule.id,
        kind="requirement",
        applies=rule.applies,
        requires=rule.requires,
        caps=caps,
        says=rule.why,
        why="",
        citation=Citation("", "", ""),
        confidence="full",
        place=Place(""),
    )


class Option(NamedTuple):
    """A value that a fact can take, and its cost."""

    value: Value | Absence
    cost: int
