"""A forbidding rule that users meet can be confirmed in its document. `tests/evidence/test_answers.py` tests this on real evidence."""

from functools import cache
from pathlib import Path

from citations import HINT, can_be_confirmed, excused, poorly_cited, reached
from shipped import CACHE, shipped_packs
from supportable.answer.judgement import Judgement
from supportable.authoring.commands.work_lists import load_systems
from supportable.authoring.sources.citations import citations_of
from supportable.checking.check import check
from supportable.policy.cache import Cache
from supportable.policy.engine.topics import with_all_topics
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery
from supportable.verdict.judge import judge

DAY = "2026-12-28"
EXAMPLES = Path(__file__).parents[2] / "examples"
EXAMPLE_SYSTEMS = ("web*", "contoso-mail", "exchange/*", "file-server/*", "lab-counter/subject.yaml", "lab-counter/reference.yaml")


def test_every_forbidding_clause_can_be_confirmed():
    """Unlike a topic rule, a clause applies without being asked about, so any user may meet it."""
    assert not poorly_cited(clause for pack in shipped_packs() for clause in pack.clauses), HINT


def test_the_rules_that_typical_systems_reach_can_be_confirmed():
    """These include the rules on topics that follow from their facts."""
    packs_on = cache(lambda day: compiled_packs(PolicyQuery(as_of=day, known=DAY), cache=Cache(CACHE)))
    clauses = []
    for system in load_systems():
        day = system.day or DAY
        verdicts = judge(system.deployment, packs_on(day))
        clauses += reached(Judgement(system.deployment, verdicts, day, DAY))

    assert any(clause.caps for clause in clauses)
    assert not poorly_cited(clauses), HINT


def test_the_rules_that_the_examples_reach_can_be_confirmed():
    """They are the first rules that a newcomer sees."""
    paths = [path for pattern in EXAMPLE_SYSTEMS for path in EXAMPLES.glob(pattern)]
    clauses = [clause for path in paths for clause in reached(check([path], as_of=DAY, known=DAY, cache=CACHE))]

    assert clauses
    assert not poorly_cited(clauses), HINT


def test_a_reason_is_listed_only_while_it_is_needed():
    """Each listed rule exists, cites the document that it is listed under, and still has neither a quotation nor a row."""
    clauses = [clause for pack in shipped_packs() for clause in with_all_topics(pack).clauses]
    lacking = {(clause.id, clause.citation.document) for clause in clauses if not can_be_confirmed(clause)}

    assert not excused().items() - lacking


def test_the_own_quotation_of_a_topic_rule_is_watched():
    """`policy freshness` must notice when the vendor removes it."""
    [pack] = [pack for pack in shipped_packs() if pack.id == "microsoft-exchange-clusters"]
    quoting = {quotation.words: quotation.clauses for quotation in citations_of(pack, "exchange-database-copies").quotations}

    assert quoting["You can't replicate a database outside of a DAG"] == ("exchange-database-copies.places.copy-outside-dag",)
