"""Which expired rows of dated tables a finding names."""

import pytest

from shipped import shipped_packs
from supportable.authoring.testing.examples import example_deployment
from supportable.facts.dates import NO_DATE, add_days
from supportable.policy.engine.clauses import Pack, select
from supportable.verdict.expired_rows import find_expired_rows
from supportable.verdict.pack_runs import outcome_of

LIFE_CYCLES: Pack = next(pack for pack in shipped_packs() if pack.id == "microsoft-lifecycle")
EXAMPLES = [(clause, example) for clause in LIFE_CYCLES.clauses for example in clause.examples]


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(("clause", "example"), EXAMPLES, ids=[f"{clause.id}:{example.place.line}" for clause, example in EXAMPLES])
def test_a_row_is_named_if_its_expiry_causes_the_failure(clause, example):
    """No row is named if the clause holds; if one is named, the clause held on its last day and fails the day after."""
    deployment = example_deployment(example)
    matrices = tuple(matrix.on(example.as_of, example.known or example.as_of) for matrix in LIFE_CYCLES.matrices)
    found = find_expired_rows(clause, matrices, deployment)

    if example.kind in ("holds", "unknown"):
        assert found == ()
    for row in found:
        assert row.until < example.as_of
        before = tuple(matrix.on(row.until, example.known or row.until) for matrix in LIFE_CYCLES.matrices)
        after = tuple(matrix.on(add_days(row.until, 1), example.known or row.until) for matrix in LIFE_CYCLES.matrices)
        assert row not in find_expired_rows(clause, before, deployment)
        assert row in find_expired_rows(clause, after, deployment)
        assert outcome_of(clause, deployment, after) in (0, 3)


def test_most_life_cycle_failures_name_an_expired_row():
    """Of the examples that fail, each names a row unless its service pack or release is unknown, ruled out, or not in the table."""
    failing = [(clause, example) for clause, example in EXAMPLES if example.kind == "fails"]
    tables = [tuple(matrix.on(example.as_of, example.known or example.as_of) for matrix in LIFE_CYCLES.matrices) for _, example in failing]
    named = [
        bool(find_expired_rows(clause, matrices, example_deployment(example)))
        for (clause, example), matrices in zip(failing, tables, strict=True)
    ]

    assert named.count(False) == 23
    assert named.count(True) >= 50


def test_without_a_date_clauses_that_depend_on_dates_are_excluded():
    """Exactly the clauses that read a dated table are excluded, with the reason."""
    chosen = select(LIFE_CYCLES)
    aside = {name for name, reason in chosen.set_aside if "no date was given" in reason}

    timeless = {
        "exchange-build-numbers.announced",
        "css-exchange-health-checker.no-such-update",
        "microsoft-lifecycle-data.no-such-service-pack",
        "vinfrastructure-windows-lifecycle.earlier-releases",
    }

    assert aside == {clause.id for clause in LIFE_CYCLES.clauses} - timeless
    assert {clause.id for clause in chosen.clauses} == timeless
    assert len(select(LIFE_CYCLES, (), "2026-11-24", NO_DATE).clauses) == len(LIFE_CYCLES.clauses)
