"""Finds mistakes in the logic of a pack's clauses (the rules of a vendor's documents).

A clause has two conditions: where it `applies`, and what it `requires` there. If that fails, it `caps` support at a tier, which is one
of the vendor's grades of support.

- `clause_flaws` finds clauses that never apply, hold or fail, and tiers that no deployment can get. A clause that applies to service
  pack 1 and requires at least service pack 2 "never holds where it applies".
- `find_conflicts` compares documents. One requires at least service pack 2, another one below 2: they "cannot both hold".

Each check searches for a deployment that meets some conditions. A search that reaches its limit proves nothing, and reports no flaw.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations
from typing import NamedTuple

from supportable.authoring.checks.flaws import ERROR, NOTE, Flaw, flaw_in
from supportable.authoring.testing.examples import tables_read
from supportable.authoring.testing.witnesses import Witness, WitnessSearch, clause_of, fails, find_witness, not_failed
from supportable.facts.conditions import Always, Condition, Is, Matrix, Not, conjuncts
from supportable.facts.dates import NO_DATE
from supportable.facts.fact import Absence, Value
from supportable.facts.fields import FIELDS
from supportable.facts.truth import FALSE, TRUE, UNKNOWN
from supportable.policy.engine.clauses import Clause, Pack, calendar_of, fields_read, matrices_read

DAYS_MAX = 30
"""A clause whose tables have more dates than this is checked only by its examples."""


class FlawSearch(NamedTuple):
    """The flaws, the number of searches, and the number that reached their limit."""

    flaws: tuple[Flaw, ...]
    searches: int
    unfinished: int


class _WitnessFinder:
    """Runs searches and counts those that reach their limit."""

    def __init__(self) -> None:
        self.searches = 0
        self.unfinished = 0

    def ask(self, conditions: Sequence[Condition], matrices: Iterable[Matrix]) -> WitnessSearch:
        search = find_witness(conditions, matrices)
        self.searches += 1
        self.unfinished += not search.is_exhaustive
        return search

    def is_never_met(self, conditions: Sequence[Condition], table_versions: Sequence[tuple[Matrix, ...]]) -> bool:
        """Whether it is proven that no deployment meets the conditions, with any of these versions of the tables."""
        return bool(table_versions) and all(self.ask(conditions, tables).impossible for tables in table_versions)


class _Period(NamedTuple):
    """The first and the last day on which a clause is in force."""

    since: str
    until: str


def clause_flaws(pack: Pack) -> FlawSearch:
    """Return the flaws of a pack's single clauses, on all dates, and of its tiers."""
    finder = _WitnessFinder()
    flaws: list[Flaw] = []
    dead_ids: set[str] = set()
    clauses = {clause.id: clause for clause in pack.clauses}
    for clause in pack.clauses:
        # An example already proves that a clause can hold or fail, so only what no example shows is searched for.
        example_kinds = {example.kind for example in clause.examples}
        applies_to_an_example = "holds" in example_kinds or "fails" in example_kinds
        table_versions = _list_table_versions(clause, pack)
        if not applies_to_an_example and finder.is_never_met([clause.applies], table_versions):
            dead_ids.add(clause.id)
            message = f"`{clause.id}` applies to no deployment"
            flaws.append(flaw_in(clause, ERROR, "dead clause", message, "fix `applies` in the clause or at the top of the file"))
        elif clause.requires is not None:
            flaws += _constant_outcome_flaws(clause, clause.requires, example_kinds, table_versions, finder)
        flaws += _precedence_flaws(clause, clauses, pack, finder)
    flaws += _tier_flaws(pack, dead_ids, finder)
    return FlawSearch(tuple(flaws), finder.searches, finder.unfinished)


def _list_table_versions(clause: Clause, pack: Pack) -> list[tuple[Matrix, ...]]:
    """Return a clause's tables as they are on each date on which a row changes; nothing if there are too many dates."""
    tables = tables_read(clause, pack.matrices)
    if not any(table.dated for table in tables):
        return [tables]
    calendar = calendar_of(pack._replace(documents=(), clauses=(), matrices=tables))
    # Each pair is the day of a check, and the day up to which published rows are known. `NO_DATE` is later than any day.
    days = [("0001-01-01", NO_DATE)]
    days += [(as_of_day, NO_DATE) for as_of_day in calendar.as_of]
    days += [(NO_DATE, known_day) for known_day in calendar.known]
    if len(days) > DAYS_MAX:
        return []
    return [tuple(table.on(as_of_day, known_day) for table in tables) for as_of_day, known_day in days]


def _constant_outcome_flaws(
    clause: Clause, requires: Condition, example_kinds: set[str], table_versions: Sequence[tuple[Matrix, ...]], finder: _WitnessFinder
) -> Iterator[Flaw]:
    """Yield a flaw if a clause can never hold or never fail, unless it explicitly says `never` or `always`."""
    must_be_able_to_hold = "holds" not in example_kinds and requires != Always(FALSE)
    if must_be_able_to_hold and finder.is_never_met([clause.applies, requires], table_versions):
        message = f"`{clause.id}` never holds where it applies"
        yield flaw_in(clause, ERROR, "never holds", message, "fix `requires`, or write `requires: never` if that is intended")

    # A table that says nothing about what it does not list need never fail.
    has_open_table = any(table.unlisted is UNKNOWN for tables in table_versions for table in tables)
    must_be_able_to_fail = "fails" not in example_kinds and requires != Always(TRUE) and not has_open_table
    if must_be_able_to_fail and finder.is_never_met([clause.applies, Not(requires)], table_versions):
        message = f"`{clause.id}` never fails where it applies"
        yield flaw_in(clause, ERROR, "never fails", message, "fix `requires`, or make it a statement if it requires nothing")


def _precedence_flaws(clause: Clause, clauses: dict[str, Clause], pack: Pack, finder: _WitnessFinder) -> Iterator[Flaw]:
    """Yield a flaw if a clause gives precedence (`yields_to`) to another one, although the two can never meet."""
    for other in clause.yields_to:
        prevailing = clauses[other.clause]
        period, other_period = _period(clause, pack), _period(prevailing, pack)
        if max(period.since, other_period.since) > min(period.until, other_period.until):
            message = f"`{clause.id}` yields to `{other.clause}`, but the two are never in force on the same date"
            yield flaw_in(clause, NOTE, "yields to nobody", message, "remove `yields_to`, or fix the dates")
        elif finder.ask([clause.applies, prevailing.applies], pack.matrices).impossible:
            message = f"`{clause.id}` yields to `{other.clause}`, but the two never apply to the same deployment"
            yield flaw_in(clause, ERROR, "yields to nobody", message, "remove `yields_to`, or fix one of the conditions")


def _tier_flaws(pack: Pack, dead_ids: set[str], finder: _WitnessFinder) -> Iterator[Flaw]:
    """Yield a flaw for each tier that no deployment can get. The first tier is the best, and needs no clause."""
    requirements = [clause for clause in pack.clauses if clause.kind == "requirement"]
    if not requirements:
        return
    live_requirements = [clause for clause in requirements if clause.id not in dead_ids]
    main_requirements = [clause for clause in requirements if not clause.part_of]
    for rank, tier in enumerate(pack.tiers[1:], 1):
        tier_clauses = [clause for clause in live_requirements if clause.caps == tier.id]
        if not tier_clauses:
            message = f"pack `{pack.id}`: no clause leads to the tier `{tier.id}`"
            yield Flaw(ERROR, "no clause leads there", message, hint="remove the tier, or add a clause that caps at it")
            continue
        worse_clauses = [clause for clause in main_requirements if pack.tier_rank(clause.caps or "") > rank]
        if all(_never_fails_alone(clause, worse_clauses, pack, finder) for clause in tier_clauses):
            yield Flaw(
                severity=NOTE,
                kind="no clause leads there",
                message=f"pack `{pack.id}`: whenever a clause leads to the tier `{tier.id}`, another leads to a worse one",
                hint="narrow the clauses that cap at a worse tier, or remove this tier if no deployment can have it",
                place=tier_clauses[0].place,
                clauses=tuple(clause.id for clause in tier_clauses),
            )


def _never_fails_alone(clause: Clause, worse_clauses: Sequence[Clause], pack: Pack, finder: _WitnessFinder) -> bool:
    """Whether every deployment that fails a clause also fails one of the clauses with a worse tier."""
    dated_ids = {table.id for table in pack.matrices if table.dated}
    rivals = []
    for rival in worse_clauses:
        if _are_disjoint(clause.applies, rival.applies) or not _is_in_force_whenever(rival, clause, pack):
            continue
        # The search has no date, so it cannot see that one table's rows outlast another's.
        if dated_ids.isdisjoint(matrices_read(rival)):
            rivals.append(rival)
    return bool(rivals) and finder.ask([fails(clause), *map(not_failed, rivals)], pack.matrices).impossible


def _is_in_force_whenever(clause: Clause, other: Clause, pack: Pack) -> bool:
    """Whether a clause is in force, and already published, on every day on which another is."""
    period, other_period = _period(clause, pack), _period(other, pack)
    covers_period = period.since <= other_period.since and other_period.until <= period.until
    is_published_first = _publication_day(clause, pack) <= _publication_day(other, pack)
    return covers_period and is_published_first and not clause.yields_to


def _publication_day(clause: Clause, pack: Pack) -> str:
    document = pack.document(clause.citation.document)
    return document.published or document.not_before or ""


def find_conflicts(packs: Sequence[Pack]) -> FlawSearch:
    """Return the conflicts between requirements from different documents of one vendor.

    The packs must be reduced to one date with `select`, which drops the clauses that are not in force then.
    """
    finder = _WitnessFinder()
    flaws: list[Flaw] = []
    for (clause, pack), (other, other_pack) in combinations(_list_undated_requirements(packs), 2):
        if clause.citation.document == other.citation.document or _are_disjoint(clause.applies, other.applies):
            continue
        matrices = tuple({table.id: table for table in (*pack.matrices, *other_pack.matrices)}.values())
        flaw = _find_contradiction(clause, other, matrices, finder)
        flaw = flaw or _find_different_levels(clause, pack, other, other_pack, matrices, finder)
        if flaw is not None:
            flaws.append(flaw)
    return FlawSearch(tuple(flaws), finder.searches, finder.unfinished)


def _list_undated_requirements(packs: Sequence[Pack]) -> Iterator[tuple[Clause, Pack]]:
    """Yield the requirements that read no table with dates. The others are skipped, because an expiry is not a contradiction."""
    tables = [table for pack in packs for table in pack.matrices]
    dated_ids = {table.id for table in tables if table.dated}
    for pack in packs:
        for clause in pack.clauses:
            if clause.kind == "requirement" and dated_ids.isdisjoint(matrices_read(clause)):
                yield clause, pack


def _find_contradiction(clause: Clause, other: Clause, matrices: tuple[Matrix, ...], finder: _WitnessFinder) -> Flaw | None:
    """Return a flaw if each of two requirements can hold where both apply, but never both."""
    assert clause.requires is not None and other.requires is not None
    if Always(FALSE) in (clause.requires, other.requires):
        return None
    if set(fields_read(clause_of(clause.requires), matrices)).isdisjoint(fields_read(clause_of(other.requires), matrices)):
        return None  # They read no common field or listing, so they are independent.
    both_apply = [clause.applies, other.applies]
    if not finder.ask([*both_apply, clause.requires, other.requires], matrices).impossible:
        return None
    search = finder.ask([*both_apply, clause.requires], matrices)
    if search.witness is None or finder.ask([*both_apply, other.requires], matrices).witness is None:
        return None
    message = f"`{clause.id}` and `{other.id}` apply to the same deployment and cannot both hold"
    return _conflict_flaw(clause, other, "documents contradict", message, search.witness)


def _find_different_levels(
    clause: Clause, pack: Pack, other: Clause, other_pack: Pack, matrices: tuple[Matrix, ...], finder: _WitnessFinder
) -> Flaw | None:
    """Return a flaw if two clauses have the same requirement but cap at different levels."""
    if clause.requires != other.requires or clause.caps is None or other.caps is None:
        return None
    # `requires: never` forbids whatever the clause applies to, so two such clauses are the same only if they apply to the same.
    if clause.requires == Always(FALSE) and set(conjuncts(clause.applies)) != set(conjuncts(other.applies)):
        return None
    level, other_level = pack.tier(clause.caps).level, other_pack.tier(other.caps).level
    if level == other_level:
        return None
    search = finder.ask([fails(clause), fails(other)], matrices)
    if search.witness is None:
        return None
    message = f"`{clause.id}` and `{other.id}` have the same requirement, but one caps at {level.word} and the other at {other_level.word}"
    return _conflict_flaw(clause, other, "documents disagree", message, search.witness)


def _conflict_flaw(clause: Clause, other: Clause, kind: str, message: str, witness: Witness) -> Flaw:
    """Return an error if both clauses have the same scope, otherwise a note: the lower level may be intended."""
    severity = ERROR if set(conjuncts(clause.applies)) == set(conjuncts(other.applies)) else NOTE
    hint = "use `yields_to` to say which takes precedence and why, or narrow the `applies` of one of them"
    return Flaw(severity, kind, message, hint, other.place, (clause.id, other.id), witness)


def _are_disjoint(condition: Condition, other: Condition) -> bool:
    """Whether two conditions plainly exclude each other, as those for two products do. This saves a search."""
    allowed: dict[str, set[Value | Absence]] = {}
    for part in conjuncts(condition):
        # A field of a listing, such as a node's system, can have a different value in each item.
        if isinstance(part, Is) and FIELDS[part.field].listing is None:
            allowed[part.field] = allowed.get(part.field, set(part.values)) & set(part.values)
    for part in conjuncts(other):
        if isinstance(part, Is) and part.field in allowed and allowed[part.field].isdisjoint(part.values):
            return True
    return False


def _period(clause: Clause, pack: Pack) -> _Period:
    """Return the days on which both a clause and its document are in force."""
    document = pack.document(clause.citation.document)
    since = max(document.effective_from or "", clause.dates.since or "")
    until = min(document.effective_until or NO_DATE, clause.dates.until or NO_DATE)
    return _Period(since, until)
