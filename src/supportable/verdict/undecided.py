"""Sets up the search for the facts that decide an undecided verdict.

Only the undecided clauses can still change, so they are compiled once, in their lenient and their strict reading. The two
differ where a document is silent: a release that an open table does not list passes in the first, and fails in the second.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.facts.deployment import Deployment, item_of
from supportable.facts.fact import Absence, Value
from supportable.facts.fields import LISTINGS
from supportable.policy.engine.clauses import Clause, Pack, fields_read
from supportable.policy.engine.compile import CODE_UNKNOWN, UNKNOWN_BUT_HARMLESS, Compiled, Listings, Outcomes, compile_pack, listings_of
from supportable.verdict.ambiguity import ambiguous_facts_of, read_both_ways
from supportable.verdict.bounds import TierBounds, is_decided, merge_bounds
from supportable.verdict.deciding import Assignment, FactRef, apply_assignment, make_value_lookup
from supportable.verdict.deciding_search import DecidingSearch, Probe
from supportable.verdict.explain import Explainer

ITEMS_FREE = 4
"""With more nodes than this, the search makes proportionally fewer probes."""
TESTS_MIN = 40


class _Parts(NamedTuple):
    """The undecided clauses of a pack, compiled: those with one reading, and the two readings of the ambiguous ones."""

    unambiguous: Compiled
    lenient: Compiled
    strict: Compiled


class _Run(NamedTuple):
    """The outcomes of each of a pack's `_Parts` that has clauses, and the bounds of the whole pack in either reading."""

    pack: Pack
    of_parts: list[Outcomes]
    lenient: Outcomes
    strict: Outcomes


class _Remainder(NamedTuple):
    """The undecided clauses of one pack, and the outcome that its other clauses have already settled."""

    pack: Pack
    unknown: tuple[Clause, ...]
    parts: _Parts
    settled: Outcomes

    def run(self, values: Mapping[str, Value | Absence], listings: Listings) -> _Run:
        """Run the undecided clauses on some facts."""
        runs = [part.run(values, listings) for part in self.parts if part.pack.clauses]
        shared = _merge_bounds(self.settled, runs[0]) if self.parts.unambiguous.pack.clauses else self.settled
        if not self.parts.lenient.pack.clauses:
            return _Run(self.pack, runs, lenient=shared, strict=shared)
        lenient, strict = runs[-2:]
        return _Run(self.pack, runs, _merge_bounds(shared, lenient), _merge_bounds(shared, strict))


class _Runner:
    """Runs each pack once for the same values of the facts that it reads: probes differ in one fact, which most packs do not read."""

    def __init__(self, remainders: Sequence[_Remainder], deployment: Deployment, missing: Sequence[FactRef]) -> None:
        self._remainders = remainders
        self._deployment = deployment
        self._facts_read = [_list_facts_read(remainder, missing) for remainder in remainders]
        self._known_runs: dict[object, _Run] = {}

    def run(self, assignment: Assignment) -> list[_Run]:
        """Return the run of each pack, with these values for missing facts."""
        facts = None
        runs = []
        for number, fact_refs in enumerate(self._facts_read):
            key = (number, *map(assignment.get, fact_refs))
            run = self._known_runs.get(key)
            if run is None:
                facts = facts or apply_assignment(self._deployment, assignment)
                run = self._known_runs[key] = self._remainders[number].run(*facts)
            runs.append(run)
        return runs


def _list_facts_read(remainder: _Remainder, fact_refs: Sequence[FactRef]) -> list[FactRef]:
    fields = _index_clauses_by_field([remainder])
    return [(field, item) for field, item in fact_refs if field in fields]


def _merge_bounds(first: Outcomes, other: Outcomes) -> Outcomes:
    """Return the bounds of two sets of clauses together. A higher number is a worse tier."""
    _, applies, best, worst, literal = other
    return Outcomes(
        outcomes=[],
        applies=applies or first.applies,
        best=max(best, first.best),
        worst=max(worst, first.worst),
        worst_literal=max(literal, first.worst_literal),
    )


UndecidedCache = dict[tuple[object, ...], _Parts]
"""A cache of compiled undecided clauses, by pack, clauses and ambiguous facts. The deployments of a fleet share it."""


def _find_remainder(compiled: Compiled, deployment: Deployment, cache: UndecidedCache) -> _Remainder:
    """Run a pack, and compile the requirements that stay undecided."""
    pack = compiled.pack
    settled = compiled.run(deployment.values, listings_of(deployment))
    clauses = zip(pack.clauses, settled.outcomes, strict=True)
    unknown = tuple(clause for clause, code in clauses if code in (CODE_UNKNOWN, UNKNOWN_BUT_HARMLESS) and clause.kind == "requirement")
    ambiguous = ambiguous_facts_of(deployment, unknown, pack.matrices)
    key = (pack.id, *(clause.id for clause in unknown), *ambiguous.unordered.items(), ambiguous.empty)
    if key not in cache:
        readings = read_both_ways(unknown, pack.matrices, ambiguous)
        parts = (pack._replace(clauses=part, matrices=readings.matrices) for part in (readings.alike, readings.lenient, readings.strict))
        cache[key] = _Parts(*map(compile_pack, parts))
    return _Remainder(
        pack=pack,
        unknown=unknown,
        parts=cache[key],
        # The decided clauses alone leave no doubt, so their worst case equals their best.
        settled=Outcomes(outcomes=[], applies=settled.applies, best=settled.best, worst=settled.best, worst_literal=settled.best),
    )


def make_deciding_search(deployment: Deployment, packs: list[Compiled], cache: UndecidedCache | None = None) -> DecidingSearch:
    """Return the search for the deciding facts, using the packs of one issuer.

    Pass the same `cache` when searching for many deployments.
    """
    cache = {} if cache is None else cache
    padded = with_placeholders(deployment)
    remainders = [_find_remainder(compiled, padded, cache) for compiled in packs]
    missing = _list_missing_facts(remainders, padded)
    undecided = [(clause, remainder.pack.matrices) for remainder in remainders for clause in remainder.unknown]
    ambiguous = tuple(clause.id for remainder in remainders for clause in remainder.parts.lenient.pack.clauses)
    clauses_by_field = _index_clauses_by_field(remainders)
    runner = _Runner(remainders, padded, missing)

    def probe(assignment: Assignment) -> Probe:
        return _judge_runs(remainders, runner.run(assignment), has_two_readings=bool(ambiguous))

    def find_clauses_reading(fact_ref: FactRef) -> frozenset[int]:
        field, _ = fact_ref
        return frozenset(clauses_by_field.get(field, ()))

    search = DecidingSearch(missing, make_value_lookup(undecided, padded), probe, find_clauses_reading, ambiguous)
    # With many items, each probe costs more.
    items = sum(len(listing.items) for listing in padded.listings.values())
    search.tests_at_most = max(TESTS_MIN, search.tests_at_most * ITEMS_FREE // max(items, ITEMS_FREE))
    return search


def _list_missing_facts(remainders: Sequence[_Remainder], deployment: Deployment) -> tuple[FactRef, ...]:
    """Return the field and item of each fact that an undecided clause lacks, each once."""
    fact_refs: list[FactRef] = []
    for remainder in remainders:
        explainer = Explainer(deployment, remainder.pack.matrices)
        for clause in remainder.unknown:
            applies, requires = explainer.evaluate_clause(clause)
            fact_refs += [(read.field, read.item) for read in (*applies.missing, *requires.missing)]
    return tuple(dict.fromkeys(fact_refs))


def _index_clauses_by_field(remainders: Sequence[_Remainder]) -> dict[str, set[int]]:
    """Return the numbers of the clauses that read each field. All parts are numbered in turn, so a clause in two readings counts twice."""
    clauses = [(clause, part.pack.matrices) for remainder in remainders for part in remainder.parts for clause in part.pack.clauses]
    by_field: dict[str, set[int]] = {}
    for number, (clause, matrices) in enumerate(clauses):
        for field in fields_read(clause, matrices):
            by_field.setdefault(field, set()).add(number)
    return by_field


def _judge_runs(remainders: Sequence[_Remainder], runs: Sequence[_Run], *, has_two_readings: bool) -> Probe:
    """Return the result of a probe. It is decided if both readings are, even if they give different levels."""
    lenient = strict = merge_bounds([(run.pack, run.lenient) for run in runs])
    if has_two_readings:
        strict = merge_bounds([(run.pack, run.strict) for run in runs])
    if not (is_decided(lenient) and is_decided(strict)):
        return _describe_undecided(runs)
    levels_differ = (lenient and lenient.best.level) != (strict and strict.best.level)
    left_open = tuple(_find_left_open(remainders, runs, lenient)) if levels_differ else ()
    return Probe(decided=True, settled=(), unknown=frozenset(), left_open=left_open)


def _describe_undecided(runs: Sequence[_Run]) -> Probe:
    """Return the state of an undecided probe. Clauses are numbered as in `_index_clauses_by_field`."""
    parts = [part for run in runs for part in run.of_parts]
    codes = [code for part in parts for code in part.outcomes]
    may_fail = [number for number, code in enumerate(codes) if code == CODE_UNKNOWN]
    # A clause that is unknown but cannot fail is another state than one that can.
    harmless = [number for number, code in enumerate(codes) if code == UNKNOWN_BUT_HARMLESS]
    applying = [part.applies for part in parts]
    best_tiers = [part.best for part in parts]
    return Probe(decided=False, settled=(*applying, *best_tiers, *harmless), unknown=frozenset(harmless + may_fail), left_open=())


def _find_left_open(remainders: Sequence[_Remainder], runs: Sequence[_Run], lenient_bounds: TierBounds | None) -> Iterator[str]:
    """Yield the ids of the clauses whose two readings differ, and whose failure would lower the level of the lenient reading."""
    for remainder, run in zip(remainders, runs, strict=True):
        ambiguous = remainder.parts.lenient.pack.clauses
        if not ambiguous:
            continue
        lenient, strict = run.of_parts[-2:]
        for clause, lenient_code, strict_code in zip(ambiguous, lenient.outcomes, strict.outcomes, strict=True):
            if lenient_code == strict_code:
                continue
            if lenient_bounds is None or run.pack.tier(clause.caps or "").level < lenient_bounds.best.level:
                yield clause.id


def with_placeholders(deployment: Deployment) -> Deployment:
    """Add a placeholder item to every listing without known items.

    Knowing which nodes exist is useless without each node's facts; the placeholder stands for those.
    """
    for name in LISTINGS:
        listing = deployment.listing(name)
        if not listing.items and not listing.complete:
            deployment = deployment.with_listing(name, listing._replace(items=(item_of(f"each of the {name}", {}),)))
    return deployment
