"""Tells which deployments of a fleet can share one upgrade plan, by giving each value of a field a number: its *code*.

Values that make no difference to a plan get the same code, and deployments with the same codes are one *configuration*. If the only test
of a version is "at least 3.0", and no plan can change that field, then 3.1 and 3.2 share a code, and 2.9 has another.

Only texts and versions can share codes. Two releases that every rule treats alike today still differ in end of support, cost and name.
"""

from collections.abc import Collection, Hashable, Iterable

from supportable.facts.conditions import Is, Order, Present, Same, holds
from supportable.facts.deployment import Deployment, Item, Listing
from supportable.facts.fact import ABSENT, Absence, Unknown, Value
from supportable.facts.field_names import OS_MINOR_RELEASE
from supportable.facts.field_types import THIRD_PARTY
from supportable.facts.fields import FIELDS, LISTINGS, sort_field_names
from supportable.facts.scopes import atoms_of
from supportable.facts.unclear_inputs import list_unclear_inputs
from supportable.plan.model.cost_model import CostModel
from supportable.plan.search.requirements import Atom
from supportable.policy.engine.clauses import Pack, conditions_read, fields_read
from supportable.policy.tables.procedures import Procedure, ProcedureNote, UpgradePath, procedure_notes, procedures, upgrade_paths
from supportable.policy.tables.versions import fields_of_assumptions

CODES_CACHED = 1 << 17
"""The size of the code cache for one field."""


def _fields_read_outside_clauses() -> set[str]:
    """Return the fields that select assumptions, upgrade paths and procedures."""
    procedures_and_paths: list[Procedure | UpgradePath | ProcedureNote] = [*procedures(), *upgrade_paths(), *procedure_notes()]
    conditions = [condition for way in procedures_and_paths for condition in (way.before, way.after)]
    conditions += [note.requires for note in procedure_notes() if note.requires is not None]
    with_steps: list[Procedure | ProcedureNote] = [*procedures(), *procedure_notes()]
    for entry in with_steps:
        for step in entry.steps:
            conditions += step.when
    tested_fields = {atom.field for condition in conditions for atom in atoms_of(condition)}
    return {OS_MINOR_RELEASE, *fields_of_assumptions(), *tested_fields} & FIELDS.keys()


class FactCodes:
    """Encodes facts for planning; 0 means unknown. Codes are handed out as values are seen, so they hold for one instance only.

    `fields` and `listings` (lists, such as the nodes) are those that affect a plan. For the fields in `compared_fields`, it also matters
    which items share a value, but not what the value is.
    """

    def __init__(self, packs: Iterable[Pack], model: CostModel, allow: Collection[str] = ()) -> None:
        """`packs` hold the vendors' rules, and `model` the changes that a plan may make. Each value of a field in `allow` counts."""
        exact_fields = {*allow, *_fields_read_outside_clauses()}
        # Assumptions and derived facts depend on the name and Boolean fields.
        names_and_flags = [name for name, field in FIELDS.items() if field.kind in ("name", "boolean")]
        relevant_fields = {*exact_fields, "contracts.until", *names_and_flags}
        # The tests that rules make of each field, as an ordered set.
        self._tests_by_field: dict[str, dict[Atom, None]] = {}
        compared_across_items: set[str] = set()
        for pack in packs:
            for clause in pack.clauses:
                relevant_fields.update(fields_read(clause, pack.matrices))
                for condition in conditions_read(clause, pack.matrices):
                    if isinstance(condition, Is | Order | Present):
                        self._tests_by_field.setdefault(condition.field, {})[condition] = None
                    elif isinstance(condition, Same):
                        compared_across_items.add(condition.field)
        self.fields = tuple(sort_field_names(relevant_fields))
        relevant_listings = {FIELDS[name].listing for name in self.fields} | relevant_fields
        self.listings = tuple(name for name in LISTINGS if name in relevant_listings)

        reset_by_moves = {field for move in model.moves.values() for field in move.resets}
        exact_fields.update(model.moves, reset_by_moves & compared_across_items)
        exact_fields.update(name for name in self.fields if FIELDS[name].kind not in ("text", "version"))
        # In these fields, no two values share a code.
        self._exact_fields = exact_fields.intersection(self.fields)
        only_compared = compared_across_items - self._exact_fields
        self.compared_fields = tuple(name for name in FIELDS if name in only_compared)
        self._signatures: dict[str, dict[object, int]] = {name: {} for name in self.fields}
        self._codes: dict[str, dict[Value | Absence, int]] = {name: {} for name in self.fields}

    def code(self, field: str, value: Value | Absence) -> int:
        """Return the code (1 or more) of a known or absent value."""
        codes = self._codes[field]
        code = codes.get(value)
        if code is None:
            if len(codes) >= CODES_CACHED:
                codes.clear()
            signatures = self._signatures[field]
            code = codes[value] = signatures.setdefault(self._signature(field, value), len(signatures) + 1)
        return code

    def configuration(self, deployment: Deployment) -> Hashable:
        """Return a value that is equal for deployments with the same plan. `engines/configurations.py` groups whole tables of rows."""
        not_understood = frozenset((phrase.field, phrase.typed) for phrase in deployment.parsed_phrases if not phrase.values)
        programs = frozenset((program.full_name, program.presence, program.node) for program in deployment.programs)
        unattributed = frozenset((observation.field, observation.value) for observation in deployment.unattributed)
        listings = tuple(self._encode_listing(name, deployment.listing(name)) for name in self.listings)
        unchecked = deployment.accepted, deployment.unread_clauses
        facts, unclear = self._encode_facts(deployment), tuple(list_unclear_inputs(deployment))
        return facts, listings, not_understood, programs, unattributed, unclear, unchecked

    def _encode_listing(self, name: str, listing: Listing) -> Hashable:
        # A plan names third-party software, but no other items.
        items = sorted((self._encode_facts(item), item.name if name == THIRD_PARTY else "") for item in listing.items)
        distinct_value_counts = tuple(len({item.values.get(field) for item in listing.items}) for field in self.compared_fields)
        return listing.complete, listing.disputed, tuple(items), distinct_value_counts

    def _encode_facts(self, holder: Deployment | Item) -> tuple[tuple[str, int], ...]:
        """Return the codes of the known fields, and 0 for those on which sources disagree."""
        codes = [(field, self.code(field, value)) for field, value in holder.values.items() if field in self._codes]
        for field, fact in holder.facts.items():
            if isinstance(fact, Unknown) and fact.disputed:
                codes.append((field, 0))
        return tuple(sorted(codes))

    def _signature(self, field: str, value: Value | Absence) -> object:
        """Return what a plan can tell about a value: the value itself, or only the results of the rules' tests."""
        if field in self._exact_fields or value is ABSENT:
            return value
        return tuple(int(holds(atom, value)) for atom in self._tests_by_field.get(field, ()))
