"""The deciding facts found per pattern are the same as those found by a search for each row."""

from collections import Counter

import numpy as np

from arrow_tables import table_of
from fleet_samples import a_fleet, a_pack, for_samples
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.engines.issuers import IssuerJudge
from supportable.fleet.engines.patterns import describe_deciding_facts, item_names
from supportable.policy.engine.compile import compile_pack
from supportable.verdict.judge import judge
from supportable.verdict.undecided import make_deciding_search


def _judged(pack, fleet):
    compiled = compile_pack(pack)
    judging = IssuerJudge(pack.issuer, [compiled])
    table = table_of(fleet, schema_of([pack])).combine_chunks()
    rows = [judging.judge_batch(batch) for batch in table.to_batches(max_chunksize=7)]
    return compiled, judging, rows


@for_samples(80, a_pack, a_fleet(12))
def test_single_deciding_facts_match_the_search_for_each_row(pack, fleet):
    """Each field decides as many rows by itself as the individual searches report."""
    compiled, judging, _ = _judged(pack, fleet)
    undecided = [deployment for deployment in fleet if (found := judge(deployment, [compiled])[0]).applies and not found.decided]
    expected: Counter[str] = Counter()
    for deployment in undecided:
        search = make_deciding_search(deployment, [compiled])
        # That there is any item at all can settle everything; then no field is what decides.
        if not search.decides(()):
            expected.update({field for field, _ in search.unknown if search.decides_alone(field)})

    alone = judging.undecided.count_deciding_fields()

    assert alone.rows == len(undecided)
    assert alone.fields == expected


@for_samples(60, a_pack, a_fleet(12))
def test_rows_of_one_pattern_are_decided_by_the_same_facts(pack, fleet):
    """What is found for one row of a pattern, with the items called as in another, is what the search for that other finds."""
    compiled, judging, rows = _judged(pack, fleet)
    found = judging.undecided.search(100)
    numbers = np.concatenate([row.column("pattern").to_numpy() for row in rows])
    table = table_of(fleet, schema_of([pack])).to_pylist()
    for number, deployment, row in zip(numbers.tolist(), fleet, table, strict=True):
        verdict = judge(deployment, [compiled])[0]
        assert (number >= 0) == (verdict.applies and not verdict.decided)
        if number >= 0:
            called = item_names(row, judging.undecided.listings)
            own = [field if item is None else f"{field} of {item}" for field, item in verdict.deciding.fact_refs]
            # What takes too long to search for a fleet is left out.
            assert number not in found or describe_deciding_facts(found[number], called) == own
    assert set(found) <= set(numbers.tolist())


def test_patterns_beyond_the_limit_are_counted(monkeypatch):
    """Rows whose pattern is not stored are still counted, and marked as beyond the limit."""
    from supportable.fleet.engines import patterns

    monkeypatch.setattr(patterns, "PATTERNS_AT_MOST", 1)
    fleet, pack = _open_fleet()
    _, judging, rows = _judged(pack, fleet)

    numbers = [number for row in rows for number in row.column("pattern").to_pylist()]

    assert numbers.count(-2) > 0
    assert judging.undecided.count_deciding_fields().rows == numbers.count(0)


def test_an_example_row_holds_only_what_the_clauses_read():
    """Spark sends an example of every pattern to the driver, whose memory must not grow with the catalogue of fields."""
    fleet, pack = _open_fleet()
    judging = IssuerJudge(pack.issuer, [compile_pack(pack)])
    judging.judge_batch(table_of(fleet).to_batches()[0])

    assert judging.undecided.rows().schema.names == schema_of([pack]).names


def _open_fleet():
    from strategies import DOCUMENT, TIERS, clause
    from supportable.facts.conditions import Always, Every, Is
    from supportable.facts.deployment import Item, Listing, deployment_of
    from supportable.facts.truth import Truth
    from supportable.policy.engine.clauses import Pack

    every = Every("nodes", Is("nodes.os.release", ("rhel-8",)))
    pack = Pack("p", "issuer", "s", "1", TIERS, (DOCUMENT,), (clause(0, "requirement", Always(Truth.TRUE), every, "worst"),))
    fleet = [
        deployment_of(f"d{count}", {}, {"nodes": Listing(tuple(Item(f"n{at}", {}, {}) for at in range(count)), True)})
        for count in range(1, 5)
    ]
    return fleet, pack
