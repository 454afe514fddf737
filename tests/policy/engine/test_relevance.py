"""Pack heads (cached summaries): a pack is skipped only if it does not apply, and the report is the same either way."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from strategies import SOURCE, clause, deployments, packs
from supportable.facts.conditions import InMatrix, Is, walk
from supportable.facts.deployment import deployment_of
from supportable.facts.fact import Known
from supportable.policy.engine.compile import NOT_APPLICABLE, Compiled, compile_pack, listings_of
from supportable.policy.engine.prechecks import build_prechecks
from supportable.verdict.judge import judge
from supportable.verdict.pack_runs import judge_by_reference
from supportable.verdict.words import count_findings


def skipped_or_compiled(pack, deployment, opened: list[str]) -> Compiled:
    """Return the pack as `check` gets it from the cache; the id of a skipped pack is added to `opened` when it is loaded."""

    def whole() -> Compiled:
        opened.append(pack.id)
        return compile_pack(pack)

    heads = build_prechecks([pack])
    return heads.make_placeholder(0, whole) if heads.find_skippable(deployment.values, listings_of(deployment))[0] else compile_pack(pack)


@settings(max_examples=60)
@given(packs(), deployments())
def test_a_skipped_pack_has_no_applicable_clause(pack, deployment):
    """The reference evaluator finds no applicable clause in a skipped pack; without tables, every such pack is skipped."""
    silent = set(judge_by_reference(pack, deployment)[0].outcomes) == {NOT_APPLICABLE}
    is_skipped = skipped_or_compiled(pack, deployment, []).skipped is not None

    assert silent or not is_skipped
    if not any(isinstance(part, InMatrix) for clause in pack.clauses for part in walk(clause.applies)):
        assert is_skipped == silent


@settings(max_examples=40)
@given(st.lists(packs(), min_size=2, max_size=4), deployments())
def test_combined_heads_skip_the_same_packs_as_separate_ones(many, deployment):
    """Evaluating the heads of several packs together gives the same result as evaluating each alone."""
    facts = deployment.values, listings_of(deployment)

    assert build_prechecks(many).find_skippable(*facts) == [build_prechecks([pack]).find_skippable(*facts)[0] for pack in many]


@pytest.mark.sampled(one_in=5)
@settings(max_examples=40)
@given(st.lists(packs(), min_size=1, max_size=3), deployments())
def test_a_verdict_is_the_same_whether_or_not_packs_are_skipped(many, deployment):
    """Levels, deciding facts, findings, counts and documents are equal; only listing the findings loads a skipped pack, once."""
    facts = {**deployment.facts, "workload.product": Known("exchange-server", (SOURCE,))}
    deployment = deployment_of(deployment.name, facts, deployment.listings)
    never = clause(0, "requirement", Is("workload.product", ("other",)), Is("cluster.name", ("a",)), "worst")
    named = [pack._replace(id=f"sample-{number}") for number, pack in enumerate([many[0]._replace(clauses=(never,)), *many])]
    opened: list[str] = []
    (plain,) = judge(deployment, [compile_pack(pack) for pack in named])
    (lazy,) = judge(deployment, [skipped_or_compiled(pack, deployment, opened) for pack in named])

    for name in ("applies", "surely_applies", "decided", "worst_tier", "best_tier", "label", "deciding", "contradictions", "set_aside"):
        assert getattr(lazy, name) == getattr(plain, name), name
    assert set(lazy.cited) == set(plain.cited)
    assert count_findings(lazy) == count_findings(plain)
    assert not opened
    for kind in ("failed", "open", "findings"):
        results = [
            [(finding.clause.id, finding.pack, finding.code, finding.facts, finding.missing) for finding in getattr(verdict, kind)]
            for verdict in (lazy, plain)
        ]
        assert results[0] == results[1], kind
    assert len(lazy.findings) == len(plain.findings) and len(opened) == len(lazy.skipped_packs) >= 1
