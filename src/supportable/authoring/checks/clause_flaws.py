"""Finds clauses that never apply, hold or fail, unused tiers, and conflicts between two documents.

An example already proves that a clause can hold or fail, so only what no example shows is searched for. A search that reaches its limit
proves nothing and reports no flaw.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations
from typing import NamedTuple

from supportable.authoring.checks.flaws import ERROR, NOTE, Flaw
from supportable.authoring.testing.witnesses import TRIES_MAX, Search, clause_of, fails, find, not_failed
from supportable.facts.conditions import Always, Condition, Is, Matrix, Not, conjuncts
from supportable.facts.dates import NO_DATE
from supportable.facts.fact import Absence, Value
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE, TRUE, UNKNOWN
from supportable.policy.engine.clauses import Clause, Pack, calendar_of, fields_read, matrices_read

FOREVER = ("", "9999-12-31")


class Flaws(NamedTuple):
    """The flaws, the number of searches, and the number that reached their limit."""

    flaws: tuple[Flaw, ...]
    searches: int
    unfinished: int


class _Finder:
    """Runs searches with one limit, counting those that reach it."""

    def __init__(self, limit: int) -> None:
        self.limit = limit
        self.searches = 0
        self.unfinished = 0

    def ask(self, conditions: Sequence[Condition], matrices: Iterable[Matrix]) -> Search:
        """Run one search."""
        found = find(conditions, matrices, self.limit)
        self.searches += 1
        self.unfinished += not found.whole
        return found


def clause_flaws(pack: Pack, limit: int = TRIES_MAX) -> Flaws:
    """Return the flaws of a pack's single clauses, on all dates, and of its tiers."""
    finder = _Finder(limit)
    found: list[Flaw] = []
    dead: set[str] = set()
    clauses = {clause.id: clause for clause in pack.clauses}
    for clause in pack.clauses:
        shown = {example.kind for example in clause.examples}
        tables = _tables_of(clause, pack)
        if not shown & {"holds", "fails"} and tables and all(finder.ask([clause.applies], table).impossible for table in tables):
            dead.add(clause.id)
            message = f"`{clause.id}` applies to no deployment"
            found.append(_clause_flaw(clause, ERROR, "dead clause", message, "fix `applies` in the clause or at the top of the file"))
        elif clause.requires is not None:
            found += _constant_outcome_flaws(clause, clause.requires, shown, tables, finder)
        found += _yields_to_missing_clause(clause, clauses, pack, finder)
    found += _tiers(pack, dead, finder)
    return Flaws(tuple(found), finder.searches, finder.unfinished)


DAYS_MAX = 30
"""A clause whose tables have more dates than this is checked only by its examples."""


def _tables_of(clause: Clause, pack: Pack) -> list[tuple[Matrix, ...]]:
    """Return a clause's tables as of each of their dates; none if there are too many dates."""
    matrix_ids = matrices_read(clause)
    tables = tuple(matrix for matrix in pack.matrices if matrix.id in matrix_ids)
    if not any(table.dated for table in tables):
        return [tables]
    calendar = calendar_of(pack._replace(documents=(), clauses=(), matrices=tables))
    days = [("0001-01-01", NO_DATE), *((day, NO_DATE) for day in calendar.as_of), *((NO_DATE, day) for day in calendar.known)]
    return [tuple(table.on(*day) for table in tables) for day in days] if len(days) <= DAYS_MAX else []


def _constant_outcome_flaws(
    clause: Clause, requires: Condition, shown: set[str], tables: Sequence[tuple[Matrix, ...]], finder: _Finder
) -> Iterator[Flaw]:
    """Yield a flaw if a clause can never hold or never fail, unless it explicitly says `never` or `always`."""

    def impossible(condition: Condition) -> bool:
        return bool(tables) and all(finder.ask([clause.applies, condition], table).impossible for table in tables)

    if "holds" not in shown and requires != Always(FALSE) and impossible(requires):
        message = f"`{clause.id}` never holds where it applies"
        yield _clause_flaw(clause, ERROR, "never holds", message, "fix `requires`, or write `requires: never` if that is intended")
    open_ended = any(table.unlisted is UNKNOWN for some in tables for table in some)
    if "fails" not in shown and requires != Always(TRUE) and not open_ended and impossible(Not(requires)):
        message = f"`{clause.id}` never fails where it applies"
        yield _clause_flaw(clause, ERROR, "never fails", message, "fix `requires`, or make it a statement if it requires nothing")


def _yields_to_missing_clause(clause: Clause, clauses: dict[str, Clause], pack: Pack, finder: _Finder) -> Iterator[Flaw]:
    for other in clause.yields_to:
        prevailing = clauses[other.clause]
        if not _periods_meet(_period(clause, pack), _period(prevailing, pack)):
            message = f"`{clause.id}` yields to `{other.clause}`, but the two are never in force on the same date"
            yield _clause_flaw(clause, NOTE, "yields to nobody", message, "remove `yields_to`, or fix the dates")
        elif finder.ask([clause.applies, prevailing.applies], pack.matrices).impossible:
            message = f"`{clause.id}` yields to `{other.clause}`, but the two never apply to the same deployment"
            yield _clause_flaw(clause, ERROR, "yields to nobody", message, "remove `yields_to`, or fix one of the conditions")


def _tiers(pack: Pack, dead: set[str], finder: _Finder) -> Iterator[Flaw]:
    requirements = [clause for clause in pack.clauses if clause.kind == "requirement"]
    for rank, tier in enumerate(pack.tiers[1:] if requirements else (), 1):
        leading = [requirement for requirement in requirements if requirement.caps == tier.id and requirement.id not in dead]
        if not leading:
            yield Flaw(
                severity=ERROR,
                kind="no clause leads there",
                message=f"pack `{pack.id}`: no clause leads to the tier `{tier.id}`",
                hint="remove the tier, or add a clause that caps at it",
            )
            continue
        worse = [requirement for requirement in requirements if pack.tier_rank(requirement.caps or "") > rank and not requirement.part_of]
        if all(_masked(clause, worse, pack, finder) for clause in leading):
            message = f"pack `{pack.id}`: whenever a clause leads to the tier `{tier.id}`, another leads to a worse one"
            yield Flaw(
                severity=NOTE,
                kind="no clause leads there",
                message=message,
                hint="narrow the clauses that cap at a worse tier, or remove this tier if no deployment can have it",
                place=leading[0].place,
                clauses=tuple(clause.id for clause in leading),
            )


def _masked(clause: Clause, worse: Sequence[Clause], pack: Pack, finder: _Finder) -> bool:
    rivals = [rival for rival in worse if not _are_disjoint(clause.applies, rival.applies) and _in_force_whenever(rival, clause, pack)]
    # The search has no date, so it cannot see that one table's rows outlast another's.
    dated = {table.id for table in pack.matrices if table.dated}
    rivals = [rival for rival in rivals if dated.isdisjoint(matrices_read(rival))]
    return bool(rivals) and finder.ask([fails(clause), *map(not_failed, rivals)], pack.matrices).impossible


def _in_force_whenever(clause: Clause, other: Clause, pack: Pack) -> bool:
    """Whether a clause is in force, and known, whenever another is."""
    inner, outer = _period(other, pack), _period(clause, pack)
    since = [document.published or document.not_before or "" for document in (pack.document(c.citation.document) for c in (clause, other))]
    return outer[0] <= inner[0] and inner[1] <= outer[1] and since[0] <= since[1] and not clause.yields_to


def disagreements(packs: Sequence[Pack], limit: int = TRIES_MAX) -> Flaws:
    """Return the conflicts between requirements from different documents of one issuer.

    The packs must be selected for a date (`select`). Requirements that use a dated table are skipped, because an expiry is not a
    contradiction.
    """
    finder = _Finder(limit)
    found: list[Flaw] = []
    dated = {table.id for pack in packs for table in pack.matrices if table.dated}
    every = [
        (clause, pack)
        for pack in packs
        for clause in pack.clauses
        if clause.kind == "requirement" and dated.isdisjoint(matrices_read(clause))
    ]
    for (first, pack), (other, other_pack) in combinations(every, 2):
        if first.citation.document == other.citation.document or _are_disjoint(first.applies, other.applies):
            continue
        matrices = tuple({table.id: table for table in (*pack.matrices, *other_pack.matrices)}.values())
        flaw = _contradiction(first, other, matrices, finder) or _other_levels(first, pack, other, other_pack, matrices, finder)
        if flaw is not None:
            found.append(flaw)
    return Flaws(tuple(found), finder.searches, finder.unfinished)


def _contradiction(clause: Clause, other: Clause, matrices: tuple[Matrix, ...], finder: _Finder) -> Flaw | None:
    """Return a flaw if each of two requirements can hold where both apply, but never both."""
    assert clause.requires is not None and other.requires is not None
    if Always(FALSE) in (clause.requires, other.requires) or not _may_clash(clause.requires, other.requires, matrices):
        return None
    both = [clause.applies, other.applies]
    if not finder.ask([*both, clause.requires, other.requires], matrices).impossible:
        return None
    shown = finder.ask([*both, clause.requires], matrices)
    if shown.witness is None or finder.ask([*both, other.requires], matrices).witness is None:
        return None
    message = f"`{clause.id}` and `{other.id}` apply to the same deployment and cannot both hold"
    return Flaw(
        severity=_severity(clause, other),
        kind="documents contradict",
        message=message,
        hint=_PRECEDENCE,
        place=other.place,
        clauses=(clause.id, other.id),
        facts=shown.witness,
    )


def _other_levels(
    clause: Clause, pack: Pack, other: Clause, other_pack: Pack, matrices: tuple[Matrix, ...], finder: _Finder
) -> Flaw | None:
    """Return a flaw if two clauses have the same requirement but cap at different levels."""
    if clause.requires != other.requires or clause.caps is None or other.caps is None:
        return None
    if clause.requires == Always(FALSE) and _parts(clause.applies) != _parts(other.applies):
        return None
    levels = pack.tier(clause.caps).level, other_pack.tier(other.caps).level
    if levels[0] == levels[1]:
        return None
    shown = finder.ask([fails(clause), fails(other)], matrices)
    if shown.witness is None:
        return None
    message = (
        f"`{clause.id}` and `{other.id}` have the same requirement, but one caps at {levels[0].word} and the other at {levels[1].word}"
    )
    return Flaw(
        severity=_severity(clause, other),
        kind="documents disagree",
        message=message,
        hint=_PRECEDENCE,
        place=other.place,
        clauses=(clause.id, other.id),
        facts=shown.witness,
    )


def _severity(clause: Clause, other: Clause) -> str:
    """Return an error if both have the same scope, otherwise a note: the lower level may be intended."""
    return ERROR if _parts(clause.applies) == _parts(other.applies) else NOTE


_PRECEDENCE = "use `yields_to` to say which takes precedence and why, or narrow the `applies` of one of them"


def _parts(condition: Condition) -> frozenset[Condition]:
    return frozenset(conjuncts(condition))


def _are_disjoint(condition: Condition, other: Condition) -> bool:
    """Whether two conditions exclude each other by requiring different values of a deployment-wide field."""
    named: dict[str, set[Value | Absence]] = {}
    for part in _parts(condition):
        if isinstance(part, Is) and FIELDS[part.field].listing is None:
            named[part.field] = named.get(part.field, set(part.values)) & set(part.values)
    return any(isinstance(part, Is) and part.field in named and named[part.field].isdisjoint(part.values) for part in _parts(other))


def _may_clash(condition: Condition, other: Condition, matrices: tuple[Matrix, ...]) -> bool:
    """Whether two requirements read a common field or listing. If not, they are independent."""
    return not set(fields_read(clause_of(condition), matrices)).isdisjoint(fields_read(clause_of(other), matrices))


_Period = tuple[str, str]


def _period(clause: Clause, pack: Pack) -> _Period:
    document = pack.document(clause.citation.document)
    since = max(date or FOREVER[0] for date in (document.effective_from, clause.dates.since))
    return since, min(date or FOREVER[1] for date in (document.effective_until, clause.dates.until))


def _periods_meet(first: _Period, other: _Period) -> bool:
    return max(first[0], other[0]) <= min(first[1], other[1])


def _clause_flaw(clause: Clause, severity: str, kind: str, message: str, hint: str) -> Flaw:
    return Flaw(severity=severity, kind=kind, message=message, hint=hint, place=clause.place, clauses=(clause.id,))
