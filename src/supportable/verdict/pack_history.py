"""Provides a pack's compiled form for any date, and the dates that affect one deployment.

Compiling a large pack costs as much as several answers, so it is compiled for one date only: that is the `base`. To judge another date,
the base runs with that date's tables, the few clauses that differ are compiled on their own, and the outcomes of both are put together.

Clauses that cannot apply to the deployment are not updated, so the result is valid only for this deployment, with or without further facts.
Without a deployment it is valid for any.
"""

from bisect import bisect_right
from collections.abc import Iterator, Mapping
from functools import cache, cached_property
from typing import Any

from supportable.facts.conditions import All, InMatrix, Not, conjuncts, walk
from supportable.facts.dates import ValidityPeriod, next_date
from supportable.facts.deployment import Deployment
from supportable.facts.truth import Truth
from supportable.policy.engine.clauses import Clause, Pack, PackCalendar, calendar_of, matrices_read
from supportable.policy.engine.compile import (
    CODE_FALSE,
    CODE_TRUE,
    NOT_APPLICABLE,
    Compiled,
    Listings,
    Outcomes,
    compile_pack,
    rank_outcomes,
    with_matrices,
)
from supportable.policy.engine.evaluate import evaluate
from supportable.verdict.expired_rows import rows_consulted

EACH_DAY = "each-day"
"""In place of a publication cut-off: check each date against the documents published by then."""


class PackHistory:
    """One pack over time. `whole` is the pack as written, and `base` is compiled for some day.

    Only documents that were published until the day `known` count; with `EACH_DAY`, those published until the day that is judged.
    """

    def __init__(self, whole: Pack, base: Compiled, deployment: Deployment | None, known: str) -> None:
        self.whole, self.base, self.known = whole, base, known
        self._deployment = deployment
        self._documents = {document.id: document for document in whole.documents}
        self._dated_tables = {table.id: table for table in whole.matrices if table.dated}
        self._compiled_by_period: dict[int, Compiled] = {}
        self._additions_by_clauses: dict[tuple[str, ...], Compiled] = {}

    @cached_property
    def calendar(self) -> PackCalendar:
        """The dates of the whole pack."""
        return calendar_of(self.whole)

    @cached_property
    def days(self) -> list[str]:
        """The sorted dates on which something that may affect the deployment starts or ends."""
        if self._deployment is None and self.known != EACH_DAY:
            return list(self.calendar.as_of)
        return sorted({day for days in self.days_by_clause.values() for day in days})

    @cached_property
    def days_by_clause(self) -> dict[str, set[str]]:
        """The same days by the id of their clause."""
        return {clause.id: set(self._days_of(clause)) for clause in self._changing_clauses}

    def _days_of(self, clause: Clause) -> Iterator[str]:
        """Yield the days on which a clause, its document or one of its matching rows starts or stops counting."""
        document = self._documents[clause.citation.document]
        for dates in (document.period, clause.dates, *self._dates_of_rows(clause)):
            if self.known != EACH_DAY and not dates.known_on(self.known):
                continue
            if dates.since:
                yield dates.since
            if dates.until:
                yield next_date(dates.until)
            if self.known == EACH_DAY:
                yield from filter(None, (dates.published, dates.withdrawn))

    def _dates_of_rows(self, clause: Clause) -> Iterator[ValidityPeriod]:
        """Yield the dates of the rows in a clause's tables that may match the deployment; without one, of all rows."""
        if self._deployment is None:
            for name in self._dated_tables.keys() & matrices_read(clause):
                yield from (row.dates for row in self._dated_tables[name].rows)
        elif self._dated_tables:
            for condition in (clause.applies, clause.requires):
                if condition:
                    yield from (row.dates for _, row, _ in rows_consulted(condition, self._dated_tables, self._deployment))

    def on(self, day: str) -> Compiled:
        """Return the pack in effect on a date; all dates between two entries of `days` share one object."""
        if not self._changing_clauses:
            return self.base
        period = bisect_right(self.days, day)
        if period not in self._compiled_by_period:
            in_force = tuple(clause.id for clause in self._changing_clauses if self._is_in_force(clause, day))
            if in_force not in self._additions_by_clauses:
                self._additions_by_clauses[in_force] = self._compile_additions(day)
            tables = tuple(table.on(day, self._known_on(day)) for table in self.whole.matrices)
            base = with_matrices(self._loaded_base, tables)
            additions = with_matrices(self._additions_by_clauses[in_force], tables)
            self._compiled_by_period[period] = _combine(base, additions)
        return self._compiled_by_period[period]

    def ever_in_force(self, first: str, last: str | None) -> Iterator[Clause]:
        """Yield the clauses that are in force on any day from `first` to `last`."""
        dates_by_document = {name: document.period for name, document in self._documents.items()}
        for clause in self.whole.clauses:
            document_dates = dates_by_document[clause.citation.document]
            published = document_dates.published if self.known == EACH_DAY else None
            earliest = max(filter(None, (first, clause.dates.since, document_dates.since, published)), default="")
            if earliest <= (last or earliest) and self._is_in_force(clause, earliest):
                yield clause

    def _known_on(self, day: str) -> str:
        return day if self.known == EACH_DAY else self.known

    def _is_in_force(self, clause: Clause, day: str) -> bool:
        document = self._documents[clause.citation.document]
        return clause.dates.begun_by(day) and not clause.dates.over_by(day) and document.set_aside(day, self._known_on(day)) is None

    @cached_property
    def _changing_clauses(self) -> list[Clause]:
        """The clauses that may apply to the deployment and may differ from `base` on some date."""
        deployment = self._deployment
        if deployment is not None:
            # Contracts end, so no clause is ruled out by them.
            deployment = deployment.without_listing("contracts")
        changing = filter(self._may_change, self.whole.clauses)
        return [clause for clause in changing if deployment is None or _may_apply(clause, deployment)]

    def _may_change(self, clause: Clause) -> bool:
        """Return whether a clause depends on the date: through its document, its own dates, another clause, or a table."""
        document = self._documents[clause.citation.document]
        if self.known == EACH_DAY or document.effective_from or document.effective_until:
            return True
        if any(clause.dates) or clause.yields_to or clause.part_of:
            return True
        return bool(self._dated_tables) and not self._dated_tables.keys().isdisjoint(matrices_read(clause))

    @cached_property
    def _loaded_base(self) -> Compiled:
        """The base with its clauses. A pack of which no clause applied on its own day was skipped, and is loaded only now."""
        return self.base.skipped.open() if self.base.skipped else self.base

    def _compile_additions(self, day: str) -> Compiled:
        """Compile the clauses in force on a date that the base lacks, or has with another precedence.

        The result runs only these, but its `pack` has all clauses of that date. Unchanged clauses are the very objects of the base.
        """
        in_force = {clause.id: clause for clause in self._loaded_base.pack.clauses}
        by_id = {clause.id: clause for clause in self.whole.clauses}
        added = []
        for clause in self._changing_clauses:
            if not self._is_in_force(clause, day):
                in_force.pop(clause.id, None)
                continue
            # A clause does not apply where one that takes precedence over it does.
            prevailing = [by_id[precedence.clause] for precedence in clause.yields_to if precedence.clause in by_id]
            exceptions = [Not(other.applies) for other in prevailing if self._is_in_force(other, day)]
            applies = All((clause.applies, *exceptions)) if exceptions else clause.applies
            in_base = in_force.get(clause.id)
            if in_base is None or in_base.applies != applies:
                in_force[clause.id] = clause._replace(applies=applies)
                added.append(in_force[clause.id])
        clauses = tuple(in_force[name] for name in by_id if name in in_force)
        additions = compile_pack(self.whole._replace(clauses=tuple(added)))
        return additions._replace(pack=self.whole._replace(clauses=clauses))


def _combine(base: Compiled, additions: Compiled) -> Compiled:
    """Return a compiled form of `additions.pack` that takes each clause's outcome from the base or from the additions."""
    pack = additions.pack
    indexes = _locate_outcomes(pack, base.pack)
    base_indexes = set(range(len(base.pack.clauses)))
    if set(indexes) == base_indexes:
        return base._replace(pack=pack)
    dropped_indexes = base_indexes.difference(indexes)
    compile_in_full = cache(lambda: compile_pack(pack))

    def run(values: Mapping[str, Any], listings: Listings) -> Outcomes:
        base_result, added_result = base.run(values, listings), additions.run(values, listings)
        all_codes = base_result.outcomes + added_result.outcomes
        codes = [all_codes[index] for index in indexes]
        if base_result.applies and not added_result.applies:
            # A dropped clause may have been the only requirement that surely applies. Then `base_result.applies` no longer holds.
            dropped_may_apply = any(all_codes[index] != NOT_APPLICABLE for index in dropped_indexes)
            if dropped_may_apply and not _has_decided_requirement(pack, codes):
                return compile_in_full().run(values, listings)
        return rank_outcomes(pack, codes, base_result.applies or added_result.applies)

    return Compiled(pack=pack, code=run.__code__, constants={}, run=run)


def _locate_outcomes(pack: Pack, base: Pack) -> list[int]:
    """Return the index of each clause's outcome, in a list with the outcomes of the base followed by those of the added clauses."""
    base_indexes = {clause.id: index for index, clause in enumerate(base.clauses)}
    next_added = len(base.clauses)
    indexes = []
    for clause in pack.clauses:
        index = base_indexes.get(clause.id)
        if index is not None and base.clauses[index] is clause:
            indexes.append(index)
        else:
            indexes.append(next_added)
            next_added += 1
    return indexes


def _has_decided_requirement(pack: Pack, codes: list[int]) -> bool:
    pairs = zip(pack.clauses, codes, strict=True)
    return any(code in (CODE_TRUE, CODE_FALSE) for clause, code in pairs if clause.kind == "requirement")


def _may_apply(clause: Clause, deployment: Deployment) -> bool:
    """Return whether a clause can apply given the facts, regardless of its tables."""
    for part in conjuncts(clause.applies):
        reads_table = any(isinstance(condition, InMatrix) for condition in walk(part))
        if not reads_table and evaluate(part, deployment, {}).truth is Truth.FALSE:
            return False
    return True
