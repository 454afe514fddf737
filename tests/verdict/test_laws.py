"""Properties of verdicts, tested on generated packs and deployments."""

from itertools import combinations, product
from math import prod

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from strategies import DOCUMENT, MATRICES, SOURCE, TIERS, clause, completions, conditions, deployments, packs
from supportable.facts.conditions import OPERATORS, All, Any, InMatrix, Is, Matrix, Not, Order, Present, Row
from supportable.facts.deployment import deployment_of
from supportable.facts.fact import ABSENT, Absent, Known, Unknown
from supportable.facts.truth import Truth
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.compile import compile_pack, listings_of
from supportable.policy.engine.evaluate import evaluate
from supportable.verdict.bounds import merge_bounds
from supportable.verdict.deciding import apply_assignment
from supportable.verdict.explain import Explainer
from supportable.verdict.judge import judge
from supportable.verdict.pack_runs import judge_by_reference
from supportable.verdict.undecided import make_deciding_search

pytestmark = pytest.mark.quick


@pytest.mark.sampled(one_in=5)
@settings(max_examples=400)
@given(packs(), deployments(unlisted=True))
def test_the_compiled_and_the_reference_evaluator_agree(pack, deployment):
    """Both give the same outcome for every clause, and the same worst and best levels."""
    expected, errors = judge_by_reference(pack, deployment)

    actual = compile_pack(pack).run(deployment.values, listings_of(deployment))

    assert errors == {}
    assert actual == expected
    assert len(actual.outcomes) == len(pack.clauses)


@pytest.mark.sampled(one_in=5)
@settings(max_examples=200)
@given(conditions(), MATRICES, deployments())
def test_only_an_unknown_result_has_missing_facts(condition, matrices, deployment):
    """TRUE and FALSE list no missing fact; UNKNOWN lists at least one, unless the condition or a table is itself undecided."""
    found = evaluate(condition, deployment, {matrix.id: matrix for matrix in matrices})

    if found.truth is Truth.UNKNOWN:
        open_by_itself = "UNKNOWN" in repr(condition) or any(matrix.unlisted is Truth.UNKNOWN for matrix in matrices)
        assert found.missing or open_by_itself
    else:
        assert found.missing == ()


@pytest.mark.sampled(one_in=5)
@settings(max_examples=250)
@given(st.data(), packs(), deployments(unlisted=True))
def test_more_facts_never_change_what_was_decided(data, pack, deployment):
    """Adding facts preserves every TRUE, FALSE and "not applicable", and keeps the verdict between its worst and best levels."""
    fuller = data.draw(completions(deployment))
    compiled = compile_pack(pack)
    before, after = judge(deployment, [compiled])[0], judge(fuller, [compiled])[0]

    for old, new in zip(before.findings, after.findings, strict=True):
        if old.outcome != "unknown":
            assert new.outcome == old.outcome
    if not before.applies:
        assert not after.applies
    elif after.applies:
        assert before.worst <= after.worst <= after.best <= before.best
    if before.decided:
        assert after.decided and after.level == before.level


@settings(max_examples=100)
@given(packs(), deployments(unlisted=True))
def test_findings_cite_only_known_facts(pack, deployment):
    """No finding cites an unknown fact, and a decided finding lists no missing fact."""
    verdict = judge(deployment, [compile_pack(pack)])[0]

    for finding in verdict.findings:
        assert all(not isinstance(read.fact, Unknown) for read in finding.facts)
        if finding.outcome != "unknown":
            assert finding.missing == ()


@pytest.mark.sampled(one_in=5)
@settings(max_examples=150)
@given(packs(), deployments(unlisted=True))
def test_the_deciding_set_is_sufficient_and_minimal(pack, deployment):
    """For any values of its facts, no further fact changes the worst or best level, and no smaller set has that property.

    It claims to decide the verdict exactly if the verdict is then decided for all values.
    """
    compiled = compile_pack(pack)
    verdict = judge(deployment, [compiled])[0]
    # A list of which nothing is known is asked about through a placeholder, which has its own test.
    if verdict.decided or any(
        not deployment.listing(name).items and not deployment.listing(name).complete for name in ("nodes", "contracts")
    ):
        return
    deciding, search = verdict.deciding, make_deciding_search(deployment, [compiled])

    def choices(slots):
        return (dict(zip(slots, choice, strict=True)) for choice in product(*map(search.domain, slots)))

    def ends(assignment):
        values, listings = apply_assignment(deployment, assignment)
        found = merge_bounds([(pack, compiled.run(values, listings))])
        return found and (found[0].level, found[1].level, found[2])

    def settles(chosen):
        return all(search.make_probe(assignment).decided for assignment in choices(chosen))

    if prod(len(search.domain(slot)) for slot in search.unknown) > 400:
        return
    rest = [slot for slot in search.unknown if slot not in deciding.fact_refs]
    for assignment in choices(deciding.fact_refs):
        assert search.make_probe(assignment).decided
        assert len({ends({**assignment, **others}) for others in choices(rest)}) == 1
    all_ends = [ends(assignment) for assignment in choices(search.unknown)]
    assert deciding.decides == all(ends is None or (ends[2] and ends[0] == ends[1]) for ends in all_ends)
    assert deciding.smallest
    for size in range(len(deciding.fact_refs)):
        assert not any(settles(chosen) for chosen in combinations(search.unknown, size))


@pytest.mark.sampled(one_in=5)
@settings(max_examples=300)
@given(conditions(), MATRICES, deployments(unlisted=True))
def test_the_explainer_matches_the_reference_evaluator(condition, matrices, deployment):
    """The truth value and the facts are the same, in the same order, including on a repeated call."""
    expected = evaluate(condition, deployment, {matrix.id: matrix for matrix in matrices})
    explainer = Explainer(deployment, matrices)

    assert explainer.evaluate(condition) == expected
    assert explainer.evaluate(condition) == expected


@pytest.mark.parametrize("fact", [Known("made-up", (SOURCE,)), Known("", (SOURCE,)), Known("2003", (SOURCE,)), Absent((SOURCE,)), None])
def test_an_unlisted_name_has_no_order(fact):
    """In every evaluator, an order comparison with it is unknown, alone or combined, and cites the known name."""
    release = "workload.release"
    table = Matrix("top", (release,), (Row("r", (Order(release, "at_least", "2007"),)),), Truth.FALSE)
    alone = [
        *(Order(release, operator, "2007") for operator in OPERATORS),
        Is(release, ("2007", ABSENT)),
        Present(release),
        InMatrix("top"),
    ]
    both = (alone[0], Order("workload.service_pack", "at_least", 1))
    parts = [*alone, *both, All(both), Any(both), Not(alone[0])]
    made = (clause(number, "requirement", *pair, "worst") for number, pair in enumerate(product(parts, parts)))
    pack = Pack("p", "i", "s", "1", TIERS, (DOCUMENT,), tuple(made), (table,))
    deployment = deployment_of("d", {} if fact is None else {release: fact})

    assert compile_pack(pack).run(deployment.values, listings_of(deployment)) == judge_by_reference(pack, deployment)[0]
