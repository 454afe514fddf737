"""Keeps a list of supported releases from rejecting a release that came out after its document was last known to be current.

Say a document lists Acme 9 and 10, and Acme 11 comes out later. The requirement "9 or 10" then becomes "9 or 10, or (11 and unknown)".
The same goes for a *closed* table, which fails whatever it does not list. A range such as `at_most` says what holds for later releases,
and stays as it is.

This is written into the conditions when a pack is loaded, so the evaluators know nothing of it. The digests of the rules are made
before, so waivers stay valid.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import TypeGuard

from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import All, Always, Any, Condition, Every, InMatrix, Is, Matrix, Not, Order, Row, Some, parts_of, walk
from supportable.facts.dates import UNDATED
from supportable.facts.fields import FIELDS, family_of
from supportable.facts.truth import FALSE, UNKNOWN
from supportable.policy.engine.clauses import Clause, Pack
from supportable.policy.tables.release_dates import dated_releases

SETTLED_UNTIL = "2026-11-19"
"""The day of the newest release that version 0.3.0 knew. Users' packs and cases rely on their verdicts for releases up to then."""


def leave_later_releases_open(pack: Pack) -> Pack:
    """Return the pack with requirements that are undecided for the releases which their documents could not know."""
    if not _find_recent_releases():
        return pack
    parents = {clause.id: clause for clause in pack.clauses}
    clauses = [clause._replace(requires=_open_requirement(clause.requires, clause, pack)) for clause in pack.clauses]
    rules = [rule._replace(requires=_open_requirement(rule.requires, parents[rule.part_of], pack)) for rule in pack.topic_rules]
    return pack._replace(clauses=tuple(clauses), topic_rules=tuple(rules))


@per_catalogue
def _find_recent_releases() -> dict[str, str]:
    """Return the named releases after `SETTLED_UNTIL`, with the days on which they came out."""
    days: dict[str, str] = {}
    for release in dated_releases():
        is_update = len(release.cells_when_out) > 1
        if release.out > SETTLED_UNTIL and not is_update and FIELDS[release.field].kind == "name":
            days[str(release.value)] = release.out
    return days


def _open_requirement(requires: Condition | None, cited_clause: Clause, pack: Pack) -> Condition | None:
    """Return a requirement that is unknown for the releases that came after the document of `cited_clause`."""
    if requires is None or cited_clause.life_cycle:
        return requires
    tests = list(_list_positive_tests(requires))
    later = _list_later_releases(cited_clause.citation.document, pack, walk(requires))
    # If the requirement also has "at least Acme 9", that range decides on Acme 11. A list beside it only singles out some releases.
    families_with_range = {(test.field, family_of(test.bound, test.field)) for test in tests if _is_open_range(test)}
    # For each test, the condition under which it becomes unknown instead of false.
    additions: dict[Condition, Condition] = {}
    for test in tests:
        if isinstance(test, Is):
            releases = _list_later_of_same_product(test, later)
            undecided = [release for release in releases if (test.field, family_of(release, test.field)) not in families_with_range]
            if undecided:
                additions[test] = Is(test.field, tuple(undecided))
        elif isinstance(test, InMatrix):
            table = next(table for table in pack.matrices if table.id == test.matrix)
            if (rows := _match_later_rows(table, pack)) is not None:
                additions[test] = rows
    return _add_undecided(requires, additions)


def _list_positive_tests(condition: Condition) -> Iterator[Condition]:
    """Yield the parts outside any negation. A negated list excludes only what it names."""
    if not isinstance(condition, Not):
        yield condition
        for part in parts_of(condition):
            yield from _list_positive_tests(part)


def _is_open_range(test: Condition) -> TypeGuard[Order]:
    return isinstance(test, Order) and test.operator in ("at_least", "above") and FIELDS[test.field].kind == "name"


def _list_later_releases(document_id: str, pack: Pack, tests: Iterable[Condition | None]) -> list[str]:
    """Return the releases that came after a document, except those that its `tests` name in advance."""
    document = pack.document(document_id)
    last_day = document.last_current or document.retrieved
    value_lists = [test.values for test in tests if isinstance(test, Is)]
    named_values = {value for values in value_lists for value in values}
    later = [release for release, out in _find_recent_releases().items() if out > last_day]
    return [release for release in later if release not in named_values]


def _list_later_of_same_product(test: Is, later: Sequence[str]) -> list[str]:
    """Return the later releases of the products that a list has."""
    releases_of_products: set[str] = set()
    for family in FIELDS[test.field].families:
        if not set(family).isdisjoint(test.values):
            releases_of_products.update(family)
    return [release for release in later if release in releases_of_products]


def _match_later_rows(table: Matrix, pack: Pack) -> Condition | None:
    """Return the condition that a row of a closed table would fit if it listed the later releases too; `None` if no row can."""
    if table.unlisted is not FALSE:
        return None
    document = dict(pack.matrix_citations)[table.id].document
    later = _list_later_releases(document, pack, (cell for row in table.rows for cell in row.cells))
    widened_rows: list[Condition] = []
    exclusions = []
    for row in table.rows:
        if row.listed:
            widened_rows += _widen_row(row, later)
        elif row.dates == UNDATED:
            # What the table rules out for good stays ruled out with a later release.
            exclusions.append(Not(All(tuple(filter(None, row.cells)))))
    if not widened_rows:
        return None
    fits_a_row = Any(tuple(dict.fromkeys(widened_rows)))
    return All((fits_a_row, *exclusions)) if exclusions else fits_a_row


def _widen_row(row: Row, later: Sequence[str]) -> Iterator[Condition]:
    """Yield one condition for each column that has later releases: it has one of them, and the other columns fit or have one too."""
    widened: dict[str, Condition] = {}
    only_later: list[Is] = []
    for cell in row.cells:
        if cell is None:
            continue
        widened[cell.field] = cell
        if isinstance(cell, Is) and (releases := _list_later_of_same_product(cell, later)):
            widened[cell.field] = Is(cell.field, (*cell.values, *releases))
            only_later.append(Is(cell.field, tuple(releases)))
    for test in only_later:
        cells = {**widened, test.field: test}
        yield All(tuple(cells.values()))


def _add_undecided(condition: Condition, additions: Mapping[Condition, Condition]) -> Condition:
    if condition in additions:
        return Any((condition, All((additions[condition], Always(UNKNOWN)))))
    if isinstance(condition, (All, Any)):
        return condition._replace(parts=tuple(_add_undecided(part, additions) for part in condition.parts))
    if isinstance(condition, (Every, Some)):
        return condition._replace(part=_add_undecided(condition.part, additions))
    return condition
