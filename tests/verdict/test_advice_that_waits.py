"""The text report of several issuers: what they recommend, and who does what, is shown of those that surely have a say."""

from judgements import CLAUSES, deployment, judgement, pack
from supportable.checking import render
from supportable.facts.conditions import Present

ELSEWHERE = tuple(clause._replace(id=clause.id.replace("doc1", "doc2"), applies=Present("cluster.name")) for clause in CLAUSES)


def test_advice_of_documents_that_may_not_apply_waits():
    """If one of two issuers' documents may not apply, only the other's recommendations and duties are shown."""
    found = render(judgement(deployment(), pack("vendor"), pack("perhaps", ELSEWHERE)), "text", 200)

    assert "doc1.engages" in found
    assert "doc2.engages" not in found


def test_advice_of_the_only_issuer_is_shown():
    """Who asked one issuer gets all of its answer, whether or not it is sure that it applies."""
    found = render(judgement(deployment(), pack("perhaps", ELSEWHERE)), "text", 200)

    assert "doc2.engages" in found
