"""Rewrites ambiguous clauses, which no fact can decide, in a lenient and a strict reading.

A vendor's table may list some releases and say nothing about the others. A requirement to be in that table is then unknown for an unlisted
release, however much is known about the deployment. Leniently read, the release passes; strictly read, it fails. In a clause's scope it is
the other way round: the lenient reading makes the clause not apply, and the strict one makes it apply.

Neither reading is ambiguous, so only missing facts leave it unknown. With all facts known, a verdict's best level is that of the lenient
reading and its worst level that of the strict one.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import NamedTuple

from supportable.facts.conditions import All, Always, Any, Condition, Every, InMatrix, Is, Matrix, Not, Order, Some
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Known, Value
from supportable.facts.fields import FIELDS
from supportable.facts.truth import Truth
from supportable.policy.engine.clauses import Clause, conditions_read


class AmbiguousFacts(NamedTuple):
    """Known facts that still leave a condition undecided: values that their field cannot order, and listings known to be empty."""

    unordered: Mapping[str, tuple[Value, ...]]
    empty: frozenset[str]


class ClauseReadings(NamedTuple):
    """The unambiguous clauses, both readings of the others, and the tables that they all read."""

    alike: tuple[Clause, ...]
    lenient: tuple[Clause, ...]
    strict: tuple[Clause, ...]
    matrices: tuple[Matrix, ...]


def ambiguous_facts(
    clauses: Iterable[Clause], matrices: tuple[Matrix, ...], values: Callable[[str], Iterable[Value]], is_empty: Callable[[str], bool]
) -> AmbiguousFacts:
    """Return the known facts that leave a condition of these clauses undecided.

    `values` returns the known values of a field, and `is_empty` whether a listing is known to be empty.
    """
    conditions = {condition for clause in clauses for condition in conditions_read(clause, matrices)}
    compared_fields = set()
    listings_unknown_if_empty = set()
    for condition in conditions:
        if isinstance(condition, Order) and FIELDS[condition.field].kind in ("name", "version"):
            compared_fields.add(condition.field)
        elif isinstance(condition, Every) and condition.if_empty is Truth.UNKNOWN:
            listings_unknown_if_empty.add(condition.listing)
    unordered = {}
    for field in sorted(compared_fields):
        without_order = [value for value in values(field) if FIELDS[field].order_key(value) is None]
        if without_order:
            unordered[field] = tuple(dict.fromkeys(without_order))
    return AmbiguousFacts(unordered, empty=frozenset(filter(is_empty, listings_unknown_if_empty)))


def ambiguous_facts_of(deployment: Deployment, clauses: Iterable[Clause], matrices: tuple[Matrix, ...]) -> AmbiguousFacts:
    """Return the known facts of one deployment that leave a condition undecided."""

    def values(field: str) -> Iterator[Value]:
        listing = FIELDS[field].listing
        facts = [deployment.fact(field)] if listing is None else [item.fact(field) for item in deployment.listing(listing).items]
        yield from (fact.value for fact in facts if isinstance(fact, Known))

    def is_empty(name: str) -> bool:
        listing = deployment.listing(name)
        return listing.complete and not listing.items

    return ambiguous_facts(clauses, matrices, values, is_empty)


def read_both_ways(clauses: Iterable[Clause], matrices: tuple[Matrix, ...], ambiguous: AmbiguousFacts) -> ClauseReadings:
    """Sort requirements into those that read the same either way, and the two readings of the others."""
    tables = {matrix.id: matrix for matrix in matrices}
    lenient_reading, strict_reading = _ClauseRewriter(tables, ambiguous, lenient=True), _ClauseRewriter(tables, ambiguous, lenient=False)
    unambiguous, lenient, strict = [], [], []
    for clause in clauses:
        lenient_clause, strict_clause = lenient_reading.clause(clause), strict_reading.clause(clause)
        if lenient_clause == strict_clause:
            unambiguous.append(clause)
        else:
            lenient.append(lenient_clause)
            strict.append(strict_clause)
    all_matrices = (*matrices, *lenient_reading.new_tables.values(), *strict_reading.new_tables.values())
    return ClauseReadings(tuple(unambiguous), tuple(lenient), tuple(strict), all_matrices)


class _ClauseRewriter:
    """Rewrites clauses in one reading. The tables that the rewritten clauses refer to collect in `new_tables`, so read that last."""

    def __init__(self, tables: Mapping[str, Matrix], ambiguous: AmbiguousFacts, *, lenient: bool) -> None:
        self.tables, self.ambiguous, self.lenient = tables, ambiguous, lenient
        self.new_tables: dict[str, Matrix] = {}

    def clause(self, clause: Clause) -> Clause:
        """Return the clause in this reading: leniently, an ambiguous part passes and does not make the clause apply."""
        requires = None if clause.requires is None else self.condition(clause.requires, self.lenient)
        return clause._replace(applies=self.condition(clause.applies, not self.lenient), requires=requires)

    def condition(self, condition: Condition, assumed: bool) -> Condition:
        """Return the condition with its ambiguous parts set to `assumed`."""
        match condition:
            case Always(Truth.UNKNOWN):
                return Always(_truth(assumed))
            case All(parts) | Any(parts):
                return type(condition)(tuple(self.condition(part, assumed) for part in parts))
            case Not(part):
                return Not(self.condition(part, not assumed))
            case Every(listing, part, if_empty):
                is_open = if_empty is Truth.UNKNOWN and listing in self.ambiguous.empty
                return Every(listing, self.condition(part, assumed), _truth(assumed) if is_open else if_empty)
            case Some(listing, part):
                return Some(listing, self.condition(part, assumed))
            case Order(field) if field in self.ambiguous.unordered:
                unordered = Is(field, self.ambiguous.unordered[field])
                return Any((condition, unordered)) if assumed else All((condition, Not(unordered)))
            case InMatrix(name):
                return self._in_matrix(self.tables[name], assumed)
            case _:
                return condition

    def _in_matrix(self, table: Matrix, assumed: bool) -> Condition:
        cells = (cell for row in table.rows for cell in row.cells)
        compares_unordered_value = any(isinstance(cell, Order) and cell.field in self.ambiguous.unordered for cell in cells)
        if compares_unordered_value:
            # A cell is one condition on one field, and cannot take the exception for that value.
            return self.condition(_as_plain_condition(table), assumed)
        if table.unlisted is not Truth.UNKNOWN:
            return InMatrix(table.id)
        name = f"{table.id}, {'open' if assumed else 'closed'}"
        self.new_tables.setdefault(name, table._replace(id=name, unlisted=_truth(assumed)))
        return InMatrix(name)


def _as_plain_condition(table: Matrix) -> Condition:
    """Return a table as a plain condition: a row lists the deployment, or the default for unlisted ones holds, and no row excludes it."""
    listing_rows, excluding_rows = [], []
    for row in table.rows:
        matches = All(tuple(cell for cell in row.cells if cell is not None))
        if row.listed:
            listing_rows.append(matches)
        else:
            excluding_rows.append(matches)
    is_listed = Any((Always(table.unlisted), *listing_rows))
    return All((is_listed, Not(Any(tuple(excluding_rows)))))


def _truth(value: bool) -> Truth:
    return Truth.TRUE if value else Truth.FALSE
