"""Generates mutants of a clause (a rule of a pack): copies with one small mistake, to test whether its examples detect it.

"At least service pack 2" becomes "at least 3", "above 2", "at most 2" and "exactly 2". Other mutants negate a condition, drop a part of
`all` or `any`, drop a list value, swap `every` and `some`, or change or drop a row of a matrix (a table).
If no example's outcome changes, the clause needs another example, and the mutant's hint describes it.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.facts import conditions
from supportable.facts.dates import NO_DATE, UNDATED, add_days
from supportable.facts.fields import FIELDS
from supportable.facts.short_term import long_term_only, short_term_releases
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.clauses import Clause, Pack


class Mutant(NamedTuple):
    """A changed clause, the matrices to evaluate it with, a description of the change, and the example that would detect it."""

    clause: Clause
    matrices: tuple[conditions.Matrix, ...]
    change: str
    hint: str


SCOPE_HINT = "add an example just inside this part of the scope, and a `not-applicable` one just outside it"
REQUIREMENT_HINT = (
    "add a `holds` and a `fails` example that differ only in this part, one on each side of its boundary, and one well inside it"
)

_WRONG_OPERATORS = {
    "at_least": ("above", "at_most"),
    "at_most": ("below", "at_least"),
    "above": ("at_least", "below"),
    "below": ("at_most", "above"),
}


def mutants(clause: Clause, pack: Pack) -> Iterator[Mutant]:
    """Yield every mutant of a clause with a requirement, in a fixed order."""
    for changed, change in changed_conditions(clause.applies):
        yield Mutant(clause._replace(applies=changed), pack.matrices, f"applies: {change}", SCOPE_HINT)
    if clause.requires is None:
        return
    for changed, change in changed_conditions(clause.requires):
        yield Mutant(clause._replace(requires=changed), pack.matrices, f"requires: {change}", REQUIREMENT_HINT)
    table_ids = [node.matrix for node in conditions.walk(clause.requires) if isinstance(node, conditions.InMatrix)]
    for table_id in table_ids:
        for number, matrix in enumerate(pack.matrices):
            if matrix.id != table_id:
                continue
            for changed_matrix, change, hint in _matrix_mutants(matrix):
                matrices = (*pack.matrices[:number], changed_matrix, *pack.matrices[number + 1 :])
                yield Mutant(clause, matrices, f"matrix {table_id}: {change}", hint)


def changed_conditions(condition: conditions.Condition) -> Iterator[tuple[conditions.Condition, str]]:
    """Yield every single-change variant of a condition, with a description of the change.

    >>> [change for _, change in changed_conditions(conditions.Count("nodes", "at_least", 2))]
    ['number of nodes above 2', 'number of nodes at_most 2', 'number of nodes at_least 3']
    """
    match condition:
        case conditions.Is() | conditions.Order() | conditions.Count():
            yield from _changed_comparisons(condition)
        case conditions.Present() | conditions.Same() | conditions.InMatrix():
            yield conditions.Not(condition), "negated"
        case conditions.All() | conditions.Any():
            yield from _changed_parts(condition)
        case conditions.Not(part):
            yield part, "negation dropped"
            for changed, change in changed_conditions(part):
                if changed != conditions.Not(part):
                    yield conditions.Not(changed), change
        case conditions.Every(listing, part, if_empty):
            yield conditions.Some(listing, part), f"some of {listing} instead of every"
            for changed, change in changed_conditions(part):
                yield conditions.Every(listing, changed, if_empty), change
        case conditions.Some(listing, part):
            yield conditions.Every(listing, part), f"every of {listing} instead of some"
            for changed, change in changed_conditions(part):
                yield conditions.Some(listing, changed), change
        case conditions.Always(truth):
            yield conditions.Always(TRUE if truth is FALSE else FALSE), "always and never swapped"


def _changed_comparisons(condition: conditions.Is | conditions.Order | conditions.Count) -> Iterator[tuple[conditions.Condition, str]]:
    match condition:
        case conditions.Is(field, values):
            yield conditions.Not(condition), f"{field} negated"
            if len(values) > 1:
                for number, value in enumerate(values):
                    yield conditions.Is(field, values[:number] + values[number + 1 :]), f"{field} without {value}"
        case conditions.Order(field, operator, bound):
            for other in _WRONG_OPERATORS[operator]:
                yield conditions.Order(field, other, bound), f"{field} {other} {bound}"
            yield conditions.Is(field, (bound,)), f"{field} exactly {bound}"
            for neighbour in _neighbours(field, bound):
                yield conditions.Order(field, operator, neighbour), f"{field} {operator} {neighbour}"
        case conditions.Count(operator="even" | "odd"):
            yield conditions.Not(condition), "negated"
        case conditions.Count(listing, operator, bound):
            for other in _WRONG_OPERATORS[operator]:
                yield conditions.Count(listing, other, bound), f"number of {listing} {other} {bound}"
            yield conditions.Count(listing, operator, bound + 1), f"number of {listing} {operator} {bound + 1}"


def _changed_parts(condition: conditions.All | conditions.Any) -> Iterator[tuple[conditions.Condition, str]]:
    combine = type(condition)
    without_parts = conditions.Always(TRUE if combine is conditions.All else FALSE)
    for number, part in enumerate(condition.parts):
        if conditions.is_for_later_releases(part):
            continue
        before, after = condition.parts[:number], condition.parts[number + 1 :]
        rest = combine(before + after) if before or after else without_parts
        yield rest, f"part {number + 1} dropped"
        for changed, change in changed_conditions(part):
            yield combine((*before, changed, *after)), change


def _neighbours(field: str, bound: object) -> list[str | int]:
    """Return the bounds that are off by one: the next number, or the previous and the next release."""
    kind = FIELDS[field].kind
    if kind == "integer":
        return [int(str(bound)) + 1]
    for family in FIELDS[field].families:
        if kind == "name" and bound in family:
            # Vendors draw their lines between long-term releases.
            releases = family if bound in short_term_releases(field) else long_term_only(field, family)
            index = releases.index(str(bound))
            return [releases[neighbour] for neighbour in (index - 1, index + 1) if 0 <= neighbour < len(releases)]
    return []


def _matrix_mutants(matrix: conditions.Matrix) -> Iterator[tuple[conditions.Matrix, str, str]]:
    """Yield each changed table, with a description of the change and a hint."""
    for number, row in enumerate(matrix.rows):
        if row.imported:
            # Nobody typed an imported row, and it arrives without examples.
            continue
        before, after = matrix.rows[:number], matrix.rows[number + 1 :]
        other_rows = (*before, *after)
        yield matrix._replace(rows=other_rows), f"row {row.id} dropped", "add an example that only this row matches"
        for changed, change, hint in _row_mutants(row, matrix):
            if not _is_undetectable(changed, row, other_rows):
                yield matrix._replace(rows=(*before, changed, *after)), f"row {row.id}: {change}", hint


def _is_undetectable(changed: conditions.Row, row: conditions.Row, other_rows: Sequence[conditions.Row]) -> bool:
    """Whether a date of a row was moved to where another row decides the same anyway, so that no example could notice."""
    old, new = row.dates, changed.dates
    if (new.published or "") < (old.published or ""):
        # Published a day earlier: on that day, the version that it replaces is still in force.
        return any(_is_predecessor(other, row) for other in other_rows)
    if (new.withdrawn or "") > (old.withdrawn or ""):
        # A row without an end is withdrawn a day later: on that day, the version that replaces it is already in force.
        successors = (other for other in other_rows if other.dates.published == old.withdrawn)
        return old.until is None and any(_are_versions_of_one_row(other, row) for other in successors)
    if (new.until or "") > (old.until or NO_DATE):
        # It ends a day later: on that day, a row with `listed: false` already rules out the same.
        return any(_rules_out(other, changed) for other in other_rows)
    return False


def _is_predecessor(other: conditions.Row, row: conditions.Row) -> bool:
    """Whether `row` replaced another version of itself, which did not end later."""
    if not _are_versions_of_one_row(other, row) or other.dates.withdrawn != row.dates.published:
        return False
    return (other.dates.until or NO_DATE) <= (row.dates.until or NO_DATE)


def _are_versions_of_one_row(other: conditions.Row, row: conditions.Row) -> bool:
    """Whether two rows say the same from the same day on. A vendor that moves an end date withdraws one, and publishes the other."""
    return (other.cells, other.listed, other.dates.since) == (row.cells, row.listed, row.dates.since)


def _rules_out(other: conditions.Row, row: conditions.Row) -> bool:
    """Whether another row rules out everything that `row` matches, and has begun by the last day of `row`."""
    if other.listed:
        return False
    is_as_wide = all(other_cell is None or other_cell == cell for other_cell, cell in zip(other.cells, row.cells, strict=True))
    has_begun = (other.dates.since or "") <= (row.dates.until or "")
    return is_as_wide and has_begun


def _row_mutants(row: conditions.Row, matrix: conditions.Matrix) -> Iterator[tuple[conditions.Row, str, str]]:
    """Yield a row with one date moved by a day, or with one cell emptied or changed; each with a description and a hint."""
    for name, field, day in zip(("since", "until", "published", "withdrawn"), row.dates._fields, row.dates, strict=True):
        if day is not None:
            hint = _date_hint(name, day)
            for days, direction in ((-1, "a day earlier"), (1, "a day later")):
                yield row._replace(dates=row.dates._replace(**{field: add_days(day, days)})), f"`{name}` {direction}", hint
    for number, cell in enumerate(row.cells):
        if cell is None:
            continue
        cells: tuple[conditions.Is | conditions.Order | conditions.Present | None, ...] = (
            *row.cells[:number],
            None,
            *row.cells[number + 1 :],
        )
        yield row._replace(cells=cells), f"{cell.field} left open", _open_cell_hint(cell.field, row, matrix)
        hint = f"add examples of this row with each `{cell.field}` that it lists, and with one just outside"
        for changed, change in changed_conditions(cell):
            if isinstance(changed, conditions.Is | conditions.Order | conditions.Present):
                yield row._replace(cells=(*row.cells[:number], changed, *row.cells[number + 1 :])), change, hint


def _date_hint(name: str, day: str) -> str:
    """Name the two days between which one of a row's dates takes effect."""
    key = "as_of" if name in ("since", "until") else "known"
    before, after = (day, add_days(day, 1)) if name == "until" else (add_days(day, -1), day)
    return f"add examples of this row with `{key}: {before}` and `{key}: {after}`"


def _open_cell_hint(field: str, row: conditions.Row, matrix: conditions.Matrix) -> str:
    """Describe an example that tells a row from one that matches every value of a field."""
    meaning = f"the row then matches every `{field}`"
    has_expiry_effect = row.listed and not matrix.lapses and matrix.unlisted is not FALSE
    if has_expiry_effect and row.dates.until:
        # Once it has expired, the open row rules out everything. Before that, other expired rows can hide it.
        after = add_days(row.dates.until, 1)
        return f"{meaning}; add an `unknown` example of this row without that field, with `as_of: {after}`"
    when = "" if row.dates == UNDATED else ", on a date when the row is in effect"
    return f"{meaning}; add an example of this row with a value that no row lists, or without that field{when}"
