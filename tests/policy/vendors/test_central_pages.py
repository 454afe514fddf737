"""The pages that matter most are evaluated, and the stated scope names every pack."""

from collections import Counter

from shipped import shipped_packs
from supportable.authoring.commands.work_lists import load_scopes

CENTRAL = (
    "exchange-virtualization",
    "exchange-plan-high-availability",
    "availability-groups-prerequisites",
    "clustering-requirements",
    "storage-spaces-direct",
    "doc-sleha-requirements",
)


def test_nine_in_ten_rules_of_each_central_page_are_evaluated():
    """The share holds by clause and by sentence, and each page lists its sentences without a rule, which shows a complete review."""
    shares = {}
    for pack in shipped_packs():
        with_topics = {rule.part_of for rule in pack.topic_rules}
        for page in {rule.document for rule in pack.no_rules} & set(CENTRAL):
            clauses = [clause for clause in pack.clauses if clause.citation.document == page]
            evaluated = [clause for clause in clauses if clause.judged or clause.id in with_topics or clause.evaluated_by]
            some, every = ({name for clause in group for name in clause.citation.sentences} for group in (evaluated, clauses))
            shares[page] = min(len(evaluated) / len(clauses), len(some) / len(every))

    assert set(shares) == set(CENTRAL)
    assert {page: share for page, share in shares.items() if share < 0.9} == {}


def test_every_pack_belongs_to_one_product_of_the_scope():
    """Otherwise the first table of docs/generated/packs.md would leave it out, or count it twice."""
    packs = shipped_packs()

    assert Counter(pack.id for scope in load_scopes() for pack in scope.own(packs)) == Counter(pack.id for pack in packs)
