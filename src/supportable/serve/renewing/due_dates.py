"""Finds the first date on which an answer can change while facts and policies stay the same, so that it need not be computed daily.

An answer says whether a deployment (one cluster or machine) is supported. If its operating system is near its end, the answer changes
when the headline begins to name that end, and again when support is over. The due date may be too early, but is never too late.

It is the earliest of three kinds of date. A *pack* holds one vendor's rules (*clauses*) and tables (*matrices*).

1. The dates of the packs' documents and rules, and those on which policy data gets old. They are rare, and count for all deployments.
2. The deployment's own dates: those of its programs, terms, contracts and waivers (a vendor's written exceptions to a rule).
3. The dates of table rows. A row counts only for deployments that it concerns, and that a rule with its table can apply to.
"""

from bisect import bisect_right
from collections.abc import Hashable, Iterable, Iterator, Sequence
from functools import cache, lru_cache
from typing import NamedTuple

from supportable.answer.age import stale_from
from supportable.answer.groups import GRACE_SOON_DAYS
from supportable.answer.life_cycle.open_ends import list_days_of_doubt
from supportable.answer.output.headline import SOON_DAYS
from supportable.answer.programs.end_days import list_end_days
from supportable.evidence.read import Reading
from supportable.facts.conditions import Condition, InMatrix, Matrix, Row, conjuncts, holds, walk
from supportable.facts.contracts import list_expiry_days
from supportable.facts.dates import NO_DATE, add_days
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Value
from supportable.facts.fields import FIELDS
from supportable.facts.truth import Truth
from supportable.facts.vocabulary import table
from supportable.policy.engine.clauses import Clause, Pack, calendar_of
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.engine.prechecks import last_read_day
from supportable.policy.engine.topics import topics_of
from supportable.policy.tables.release_dates import source_dates
from supportable.products.ends import list_all_turning_days
from supportable.serve.storage.summaries import list_due_days

_AROUND_A_MOMENT = range(-1, 3)
"""A waiver ends at a moment in UTC. In any time zone, the first pass after it is on one of these days from its date."""


_Cells = tuple[Value | Absence | None, ...]
"""The values of a deployment or of one node for the columns of a table; `None` is unknown."""


class _DatedTable(NamedTuple):
    """A table whose contents depend on the date, and how the rules of its pack use it."""

    matrix: Matrix
    dates: Sequence[str]
    """The dates, sorted, on which a row may begin or stop to count, or its end becomes soon."""
    rules: frozenset[tuple[int, ...]]
    """For each rule that uses the table, its preconditions, as numbers from `DueDates._number_of`."""
    has_topics: bool
    """Whether the pack has rules for topics: things that a system uses, such as BitLocker."""
    in_requirement: bool
    """Whether a rule that can fail (a requirement) uses the table."""
    is_life_cycle: bool
    """Whether its rows say until when releases are supported."""


class _TableView(NamedTuple):
    """All that an answer can take from a table on one date. While this stays equal, the table cannot change the answer."""

    matching: list[tuple[bool, Row]]
    """`(has_lapsed, row)` for each row that no known value contradicts."""
    of_other_rows: set[Hashable]
    """What an answer can still use of the current rows that do not match: see `_view_table`."""


def _dates_in(pack: Pack) -> list[str]:
    calendar = calendar_of(pack)
    return sorted({*calendar.as_of, *calendar.known})


def _first_after(dates: Sequence[str], day: str) -> str:
    index = bisect_right(dates, day)
    return dates[index] if index < len(dates) else NO_DATE


def _list_soon_dates(rows: Iterable[Row]) -> Iterator[str]:
    """Yield the dates from which a headline names the end of a life cycle's row, and from which a planned end is soon."""
    for row in rows:
        if row.dates.until:
            yield add_days(row.dates.until, -SOON_DAYS)
            if row.planned_end:
                yield add_days(row.dates.until, -GRACE_SOON_DAYS)


def _own_dates(reading: Reading) -> Iterator[str]:
    """Yield the dates on which a deployment's waivers begin or end, and its contracts expire."""
    for waiver in reading.waivers:
        yield from (waiver.granted, add_days(waiver.ending.last_day, 1))
        yield from (add_days(waiver.ending.over_at[:10], days) for days in _AROUND_A_MOMENT)
    yield from list_expiry_days(reading.deployment)
    yield from list_due_days(list_end_days(reading.deployment))
    yield from list_due_days(day for term in reading.deployment.terms for day in term.last_days)


def _tables_used(clause: Clause, pack: Pack) -> set[str]:
    """Return the ids of the tables that an answer can read for a clause."""
    has_minor_releases = any(minors.document == first.id for minors in table("minor_releases") for first in pack.documents[:1])
    if has_minor_releases:
        # An answer reads the dates of minor releases directly, whichever clause applies.
        return {matrix.id for matrix in pack.matrices}
    conditions: list[Condition | None] = [clause.applies, clause.requires]
    if clause.offer:
        conditions.append(clause.offer.bought)
    for precedence in clause.yields_to:
        conditions += [other.applies for other in pack.clauses if other.id == precedence.clause]
    tables: set[str] = set()
    for condition in conditions:
        if condition is not None:
            tables.update(part.matrix for part in walk(condition) if isinstance(part, InMatrix))
    return tables


def _preconditions(clause: Clause) -> Iterator[Condition]:
    """Yield the conditions without which a clause does not apply. Those that read a table are left out: they may depend on the date."""
    for part in conjuncts(clause.applies):
        if not any(isinstance(inner, InMatrix) for inner in walk(part)):
            yield part


def _distinct_cells(matrix: Matrix, deployment: Deployment) -> set[_Cells]:
    """Return the values that are looked up in a table, once for all nodes that agree in its columns."""
    nodes = [node.values for node in deployment.nodes] or [{}]
    distinct: set[_Cells] = set()
    for node in nodes:
        cells = []
        for name in matrix.columns:
            values = node if FIELDS[name].listing == "nodes" else deployment.values
            cells.append(values.get(name))
        distinct.add(tuple(cells))
    return distinct


def _view_table(matrix: Matrix, values: _Cells, *, can_fail: bool) -> _TableView:
    """Return what a table, as it is on one date, says about some values. `can_fail` is whether a rule can fail by the table.

    `_find_change` only compares these views between dates. Of a row that the values contradict, the view has as little as possible, so
    that the end of another release seldom makes this deployment due. An empty cell (`None`) matches any value.
    """
    matching, of_other_rows = [], set[Hashable]()
    for has_lapsed, rows in ((False, matrix.rows), (True, matrix.ended)):
        for row in rows:
            cells = [(cell, value) for cell, value in zip(row.cells, values, strict=True) if cell is not None]
            contradicted_fields = [cell.field for cell, value in cells if value is not None and holds(cell, value) is Truth.FALSE]
            if not contradicted_fields:
                matching.append((has_lapsed, row))
            elif not has_lapsed:
                # A value that is unknown now may be assumed later.
                of_other_rows.update((row.listed, cell) for cell, value in cells if value is None)
                if can_fail:
                    # The text of a problem mentions the columns that differ.
                    of_other_rows.update((row.listed, field) for field in contradicted_fields)
    return _TableView(matching, of_other_rows)


class DueDates:
    """Finds due dates. It needs whole packs, with past and future rows, and not the packs as they are on one date."""

    def __init__(self, packs: Iterable[Pack]) -> None:
        self._numbers: dict[Condition, int] = {}
        self._tables: list[_DatedTable] = []
        common_dates = {stale_from(day) for day in source_dates().values()}
        for pack in packs:
            # Without its tables, a pack has only the dates of its documents and rules.
            common_dates.update(_dates_in(pack._replace(matrices=())))
            # The days from which a headline may warn that the pack's rules or life cycles are old.
            read_days = {pack.document(clause.citation.document).current_on for clause in pack.clauses if clause.life_cycle}
            common_dates.update(stale_from(day) for day in (*read_days, last_read_day(pack)) if day)
            for dated in self._dated_tables(pack):
                self._tables.append(dated)
                # Notes and fixes change after a planned end, before the row expires.
                common_dates.update(add_days(row.planned_end, 1) for row in dated.matrix.rows if row.planned_end)
        self._common_dates = sorted(common_dates | list_days_of_doubt())
        self._dates_of_programs = sorted(list_due_days(list_all_turning_days()))
        self._conditions = list(self._numbers)
        self._next_change = lru_cache(maxsize=4096)(self._find_change)

    def _dated_tables(self, pack: Pack) -> Iterator[_DatedTable]:
        matrices = [matrix for matrix in pack.matrices if matrix.dated]
        if not matrices:
            return
        clauses_by_table: dict[str, list[Clause]] = {matrix.id: [] for matrix in matrices}
        for clause in pack.clauses:
            for table_id in _tables_used(clause, pack) & clauses_by_table.keys():
                clauses_by_table[table_id].append(clause)
        for matrix in matrices:
            clauses = clauses_by_table[matrix.id]
            is_life_cycle = pack.life_cycle or any(clause.life_cycle for clause in clauses)
            # A pack with nothing but this table gives the table's own dates.
            dates = _dates_in(pack._replace(documents=(), clauses=(), matrices=(matrix,)))
            if is_life_cycle:
                dates = sorted({*dates, *_list_soon_dates(matrix.rows)})
            rules = frozenset(tuple(map(self._number_of, _preconditions(clause))) for clause in clauses)
            in_requirement = any(clause.kind == "requirement" for clause in clauses)
            yield _DatedTable(matrix, dates, rules, bool(pack.topic_rules), in_requirement, is_life_cycle)

    def _number_of(self, condition: Condition) -> int:
        """Number a condition. Equal ones share a number, so that `for_reading` evaluates them once."""
        return self._numbers.setdefault(condition, len(self._numbers))

    def for_anything(self, day: str) -> str:
        """Return the next date on which the answer for any system without waivers and contracts can change."""
        calendars = (self._common_dates, self._dates_of_programs, *(dated.dates for dated in self._tables))
        return min(_first_after(dates, day) for dates in calendars)

    def for_reading(self, reading: Reading, day: str) -> str:
        """Return the next date on which the answer for a deployment can change. `reading` has its facts and waivers."""
        due = min([_first_after(self._common_dates, day), *(date for date in _own_dates(reading) if date > day)])
        # Contracts end, so they cannot show that a rule will never apply.
        deployment = reading.deployment.without_listing("contracts")
        has_topics = bool(topics_of(deployment))

        @cache
        def can_hold(condition_number: int) -> bool:
            return evaluate(self._conditions[condition_number], deployment, {}).truth is not Truth.FALSE

        # A table brings the date forward if it passes three tests: it has an earlier date at all; what it says about this deployment
        # changes earlier; and a rule that uses it can apply to this deployment.
        for table_number, dated in enumerate(self._tables):
            if _first_after(dated.dates, day) >= due:
                continue
            # The rules for topics are not in `dated.rules`, so any of them is taken to use the table.
            topic_may_use_it = has_topics and dated.has_topics
            can_fail = topic_may_use_it or dated.in_requirement
            lookups = _distinct_cells(dated.matrix, deployment)
            change = min(self._next_change(table_number, values, day, can_fail=can_fail) for values in lookups)
            if change >= due:
                continue
            if topic_may_use_it or any(all(map(can_hold, preconditions)) for preconditions in dated.rules):
                due = change
        return due

    def _find_change(self, table_number: int, values: _Cells, day: str, *, can_fail: bool) -> str:
        """Return the first date after a day on which a table says something else about these values."""
        dated = self._tables[table_number]
        view = _view_table(dated.matrix.on(day, day), values, can_fail=can_fail)
        change = NO_DATE
        for date in dated.dates:
            if date > day and _view_table(dated.matrix.on(date, date), values, can_fail=can_fail) != view:
                change = date
                break
        # A headline names a coming end only if the release is known.
        if dated.is_life_cycle and any(value is not None for value in values):
            soon_dates = _list_soon_dates(row for _, row in view.matching)
            return min([change, *(date for date in soon_dates if date > day)])
        return change
