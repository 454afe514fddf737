"""A clause is permanently unknown exactly if the lenient and the strict reading of its document differ."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from strategies import DOCUMENT, SOURCE, TIERS, clause, deployments, packs
from supportable.facts.conditions import Always, InMatrix, Is, Matrix, Order, Row
from supportable.facts.deployment import deployment_of
from supportable.facts.fact import Known
from supportable.facts.truth import Truth
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.compile import (
    CODE_FALSE,
    CODE_TRUE,
    CODE_UNKNOWN,
    NOT_APPLICABLE,
    UNKNOWN_BUT_HARMLESS,
    compile_pack,
    listings_of,
)
from supportable.verdict.ambiguity import ambiguous_facts_of, read_both_ways
from supportable.verdict.deciding import apply_assignment
from supportable.verdict.judge import judge
from supportable.verdict.undecided import make_deciding_search


def _read(pack, deployment):
    requirements = [clause for clause in pack.clauses if clause.kind == "requirement"]
    read = read_both_ways(requirements, pack.matrices, ambiguous_facts_of(deployment, requirements, pack.matrices))
    return [compile_pack(pack._replace(clauses=(*read.alike, *way), matrices=read.matrices)) for way in (read.lenient, read.strict)]


@pytest.mark.sampled(one_in=5)
@settings(max_examples=90)
@given(packs(), deployments(unlisted=True))
def test_a_clause_is_unknown_if_its_readings_are_unknown_or_differ(pack, deployment):
    """A decided clause has the same outcome in both readings; one that is decided differently in each is permanently unknown."""
    lenient, strict = _read(pack, deployment)
    by_id = [
        dict(
            zip(
                [judged.id for judged in reading.pack.clauses],
                reading.run(deployment.values, listings_of(deployment)).outcomes,
                strict=True,
            )
        )
        for reading in (lenient, strict)
    ]
    codes = zip(pack.clauses, compile_pack(pack).run(deployment.values, listings_of(deployment)).outcomes, strict=True)
    for judged, code in codes:
        if judged.kind != "requirement":
            continue
        found = [name[judged.id] for name in by_id]
        if code in (CODE_FALSE, CODE_TRUE, NOT_APPLICABLE):
            assert found == [code, code]
        elif not {CODE_UNKNOWN, UNKNOWN_BUT_HARMLESS} & set(found):
            assert found[0] in (CODE_TRUE, NOT_APPLICABLE) and found[1] in (CODE_FALSE, CODE_TRUE) and found[0] != found[1]


@settings(max_examples=60)
@given(st.data(), packs(), deployments(unlisted=True))
def test_with_everything_known_both_readings_are_decided(data, pack, deployment):
    """Once all missing facts are assigned, the search treats the verdict as decided; the readings agree if it has a single level."""
    compiled = compile_pack(pack)
    verdict = judge(deployment, [compiled])[0]
    if any(not deployment.listing(name).items and not deployment.listing(name).complete for name in ("nodes", "contracts")):
        return
    search = make_deciding_search(deployment, [compiled])
    assignment = {slot: data.draw(st.sampled_from(search.domain(slot))) for slot in search.unknown}

    look = search.make_probe(assignment)
    values, listings = apply_assignment(deployment, assignment)
    codes = zip(pack.clauses, compiled.run(values, listings).outcomes, strict=True)

    assert look.decided
    still_open = {judged.id for judged, code in codes if code in (CODE_UNKNOWN, UNKNOWN_BUT_HARMLESS)}
    assert set(look.left_open) <= still_open
    if verdict.decided:
        assert not look.left_open


@pytest.mark.parametrize("by_table", [False, True])
def test_a_value_outside_the_order_is_read_both_ways(by_table):
    """Ordering an unlisted name is permanently unknown: the clause is named, and the other fact is still asked for."""
    order, table = Order("workload.release", "at_least", "2007"), None
    if by_table:
        table = Matrix("d1.top", ("workload.release",), (Row("r", (order,)),), Truth.FALSE)
    open_clause = clause(0, "requirement", Always(Truth.TRUE), InMatrix("d1.top") if by_table else order, "worst")
    other = clause(1, "requirement", Always(Truth.TRUE), Is("cluster.fencing_enabled", (True,)), "worst")
    pack = Pack("p", "i", "s", "1", TIERS, (DOCUMENT,), (open_clause, other), (table,) if table else ())

    found = judge(deployment_of("d", {"workload.release": Known("made-up", (SOURCE,))}), [compile_pack(pack)])[0].deciding

    assert found.fact_refs == (("cluster.fencing_enabled", None),)
    assert found.smallest and found.left_open == ("d1.c0",)
