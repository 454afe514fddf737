"""A clause with its outcome, and what the clause reads.

A clause is one rule in a pack, a vendor's file of rules. It has a condition for where it `applies`, and may have one that it
`requires`. Its outcome is a code: true, false, unknown or not applicable.

A compiled pack has one such object for each clause and outcome, so that all answers share what is derived from the clause.
"""

from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property, lru_cache
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import Any, Condition, Count, Every, Is, Matrix, Order, Present, Same, walk
from supportable.facts.field_names import CLUSTER_FIELD_OF, NODE_FIELD_OF
from supportable.facts.fields import FIELDS, TOPICS
from supportable.policy.engine.clauses import Clause, Level, Pack, conditions_read, fields_in, fields_read, matrices_read
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, NOT_APPLICABLE, Compiled
from supportable.policy.engine.documents import Document
from supportable.policy.tables.free_phases import level_after_failure
from supportable.policy.tables.products import minor_release_rules


class _OutcomeFields(NamedTuple):
    clause: Clause
    pack: Pack
    code: int


class ClauseOutcome(_OutcomeFields):
    """A clause, its pack, and its outcome code for a deployment. It is equal only to itself, because comparing packs is slow."""

    __eq__ = object.__eq__
    __ne__ = object.__ne__
    __hash__ = object.__hash__

    @cached_property
    def fields(self) -> tuple[str, ...]:
        """The fields and listings that the clause reads, each once, in the order of its conditions."""
        return tuple(fields_read(self.clause, self.pack.matrices))

    @cached_property
    def required(self) -> frozenset[str]:
        """The fields that `requires` reads, or `applies` if the clause requires nothing."""
        return frozenset(fields_in(self.clause.requires or self.clause.applies, self.pack.matrices))

    @property
    def document(self) -> Document:
        return self.pack.document(self.clause.citation.document)

    @property
    def tables(self) -> list[Matrix]:
        names = matrices_read(self.clause)
        return [matrix for matrix in self.pack.matrices if matrix.id in names]

    @cached_property
    def judged_fields(self) -> frozenset[str]:
        """The fields that the outcome says something about. A number that only makes the clause apply is not among them.

        For example, a passed rule that applies to "two or more" nodes does not show that eight are allowed.
        """
        fields = frozenset(self.fields)
        numbers = fields & _numeric_fields()
        if self.code == CODE_FALSE or not numbers:
            return fields
        return fields - (numbers - self.required)

    @cached_property
    def can_lower_status(self) -> bool:
        """Whether the clause is a requirement whose failure leaves less than full support."""
        return self.clause.kind == "requirement" and level_after_failure(self.clause, self.pack) is not Level.FULL

    @cached_property
    def gives_end_date(self) -> bool:
        """Whether the clause says until when a release is supported, not until when it has a topic such as a phase."""
        is_about_a_part = bool(self.clause.part_of) or self.is_about_minor_updates
        return self.clause.life_cycle and self.clause.kind == "requirement" and not is_about_a_part

    @cached_property
    def is_about_minor_updates(self) -> bool:
        """Whether the clause requires a minor release that still gets updates."""
        return self.clause.id in minor_release_rules()

    @cached_property
    def written_dates_as_of(self) -> str:
        """When the source of a decided clause was last current, if its pack's dates are written by hand and may still change."""
        is_imported = any(row.follows_source for matrix in self.pack.matrices for row in (*matrix.rows, *matrix.ended))
        is_decided = self.code in (CODE_TRUE, CODE_FALSE)
        if is_imported or self.document.final or not is_decided:
            return ""
        return self.document.current_on

    @cached_property
    def has_end_dates(self) -> bool:
        """Whether a table that the clause reads has a row that ends."""
        return any(row.dates.until for matrix in self.tables for row in matrix.rows)

    @cached_property
    def dated_edition(self) -> str:
        """The field of the edition, if the clause gives the end dates of certain editions only."""
        scope = fields_in(self.clause.applies, self.pack.matrices) if self.gives_end_date else ()
        return next((field for field in scope if field.endswith(".edition")), "")

    @cached_property
    def tests(self) -> Mapping[str, Sequence[Is | Order | Present]]:
        """The tests of each field, in the clause's conditions and in the cells of its tables."""
        by_field: dict[str, list[Is | Order | Present]] = {}
        for condition in dict.fromkeys(conditions_read(self.clause, self.pack.matrices)):
            if isinstance(condition, (Is, Order, Present)):
                by_field.setdefault(condition.field, []).append(condition)
        return by_field

    @cached_property
    def compares_nodes(self) -> bool:
        """Whether the clause is about how nodes differ, so that only the whole cluster can decide it."""
        conditions = conditions_read(self.clause, self.pack.matrices)
        return any(map(_requires_nodes_to_agree, conditions)) or not CLUSTER_FIELD_OF.keys().isdisjoint(self.fields)

    @cached_property
    def reads_version(self) -> bool:
        """Whether the clause reads a field of the application in which nodes may differ."""
        return not NODE_FIELD_OF.keys().isdisjoint(self.fields)

    @cached_property
    def counts_items(self) -> bool:
        """Whether the number of nodes or other items can make a difference, even if they are all alike."""
        conditions = [condition for condition in (self.clause.applies, self.clause.requires) if condition is not None]
        return any(isinstance(part, (Count, Same)) for condition in conditions for part in walk(condition))


def _requires_nodes_to_agree(condition: Condition) -> bool:
    """Return whether the condition is `same`, or says so in full: "all nodes are A, or all nodes are B"."""
    if isinstance(condition, Any):
        return sum(isinstance(part, Every) and part.listing == "nodes" for part in condition.parts) > 1
    return isinstance(condition, Same)


@per_catalogue
def _numeric_fields() -> frozenset[str]:
    return frozenset(name for name, field in (*FIELDS.items(), *TOPICS.items()) if field.kind == "integer")


class PackOutcomes(NamedTuple):
    """The clauses of a pack that may apply, and those among them that give the end dates of certain editions."""

    outcomes: tuple[ClauseOutcome, ...]
    of_editions: tuple[ClauseOutcome, ...]


class _OutcomePool(dict[tuple[int, int], ClauseOutcome]):
    """The clauses of a pack by position and outcome code, each made on first use."""

    def __init__(self, pack: Pack) -> None:
        self._pack = pack
        update_rule_ids = minor_release_rules()
        self._only_if_failed: set[int] = set()
        for index, clause in enumerate(pack.clauses):
            if clause.checks is not None or clause.id in update_rule_ids:
                self._only_if_failed.add(index)
        self._life_cycles = [index for index, clause in enumerate(pack.clauses) if clause.life_cycle]
        # Different deployments often have the same codes.
        self.of_codes = lru_cache(maxsize=256)(self._select)

    def __missing__(self, key: tuple[int, int]) -> ClauseOutcome:
        index, code = key
        return self.setdefault(key, ClauseOutcome(self._pack.clauses[index], self._pack, code))

    def _select(self, codes: bytes) -> PackOutcomes:
        outcomes = self._keep_relevant(enumerate(codes))
        life_cycles = self._keep_relevant((index, codes[index]) for index in self._life_cycles)
        return PackOutcomes(tuple(outcomes), tuple(outcome for outcome in life_cycles if outcome.dated_edition))

    def _keep_relevant(self, indexed_codes: Iterable[tuple[int, int]]) -> list[ClauseOutcome]:
        outcomes = []
        for index, code in indexed_codes:
            if code == NOT_APPLICABLE:
                continue
            if code == CODE_FALSE or index not in self._only_if_failed:
                outcomes.append(self[index, code])
        return outcomes


def select_outcomes(compiled: Compiled, codes: Sequence[int]) -> PackOutcomes:
    """Return the outcomes of the clauses of a pack that may apply, given the outcome codes of all its clauses.

    Two kinds of clause are returned only if they fail: a rule on the updates of a minor release, and one that checks the `provided`
    condition of another clause. Until then, the answer shows that condition and asks nothing.
    """
    return compiled.cached_result(_OutcomePool).of_codes(bytes(codes))
