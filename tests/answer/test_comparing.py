"""When two problems are the same, for answers and for what the server has stored of them."""

import pytest

from supportable.answer.problem import Problem
from supportable.answer.problems.comparing import find_new_or_worse, subtract_problems
from supportable.answer.status import LIMITED, NOT_SUPPORTED
from supportable.serve.storage.summaries import AnswerSummary, StoredProblem, classify_change, summarise_problem, under_later_policy

pytestmark = pytest.mark.quick

FAULT = Problem("acme", "a.fencing", LIMITED, "No fencing.", None, None, "", "", "", (), cause=(("fencing", "False"),))
ENDED = FAULT._replace(clause="a.life", text="A 2 ended.", last_day="2024-01-01", cause=(("os", "2"),), node_count=2)
LATER = ENDED._replace(text="A 3 ended.", last_day="2025-01-01", cause=(("os", "3"),))
MIXED = FAULT._replace(clause="b.alike", text="They differ.", cause=(("fencing", "False"), ("fencing", "True")))
CASES = {
    "other words": ([FAULT], [FAULT._replace(text="Fencing is off.")], False),
    "the rule of the next release": ([FAULT], [FAULT._replace(clause="b.fencing", text="Fencing is off.")], False),
    "the same sentence with another scope": ([FAULT], [FAULT._replace(clause="b.fencing", cause=(*FAULT.cause, ("sites", "2")))], False),
    "a further rule on the same fact": ([FAULT], [FAULT, FAULT._replace(clause="b.more", text="More.")], True),
    "one of the values that differed": ([MIXED], [FAULT], False),
    "one of two facts": ([MIXED._replace(cause=(*FAULT.cause, ("sites", "2")))], [FAULT], True),
    "another fault": ([FAULT], [ENDED], True),
    "a lower level": ([FAULT], [FAULT._replace(status=NOT_SUPPORTED)], True),
    "an upgrade that has ended too": ([ENDED], [LATER], False),
    "one node is upgraded": ([ENDED], [ENDED._replace(node_count=1), LATER._replace(node_count=1)], False),
    "a downgrade": ([LATER], [ENDED], True),
    "no offer any more": ([ENDED._replace(unless="you bought more")], [ENDED], True),
    "a node leaves": ([ENDED], [ENDED._replace(node_count=1, text="A 2 ended on n1.")], False),
    "it spreads to a node of another kind": ([ENDED], [ENDED, LATER._replace(node_count=1)], True),
    "it spreads from one node": ([ENDED._replace(node_count=1)], [ENDED], True),
    "two kinds of node stay": ([ENDED, LATER], [ENDED, LATER], False),
    "the nodes were not counted before": ([ENDED._replace(node_count=0)], [ENDED], False),
    "another rule's nodes do not count": ([ENDED, FAULT._replace(node_count=1)], [ENDED, FAULT._replace(node_count=1)], False),
    "the offer stays": ([ENDED._replace(unless="you bought more")], [LATER._replace(unless="you bought more")], False),
    "another rule with another cause": ([FAULT], [FAULT._replace(clause="b.sites", text="Far.", cause=(("sites", "2"),))], True),
    "two rules without a cause": ([FAULT._replace(cause=())], [FAULT._replace(clause="b.sites", text="Far.", cause=())], True),
    "an end in place of a fault of that release": ([FAULT._replace(cause=ENDED.cause)], [ENDED], True),
    "it spreads": ([ENDED], [ENDED._replace(node_count=3)], True),
}


def summary(findings):
    return AnswerSummary("limited", "", (), tuple(findings), (), (), (), "", "", (), 2)


@pytest.mark.parametrize(("before", "after", "is_news"), CASES.values(), ids=CASES)
def test_what_is_news(before, after, is_news):
    """Notifications agree."""
    change = classify_change(summary(map(summarise_problem, before)), summary(map(summarise_problem, after)))

    assert bool(find_new_or_worse(before, after)) == is_news
    assert (change and change[0]) == ("worse" if is_news else None)


def test_an_upgrade_of_the_server_is_no_news():
    """Earlier versions stored no cause and no nodes, and the first ones no rule. Newer packs may correct a date."""
    now = summary([summarise_problem(ENDED)])

    assert [classify_change(summary([StoredProblem(*summarise_problem(ENDED)[:stored])]), now) for stored in (4, 5, 9)] == [None] * 3
    assert classify_change(under_later_policy(summary([summarise_problem(LATER)]), now), now) is None


def test_a_problem_is_gone_unless_it_remains_at_least_as_severe():
    grave = FAULT._replace(status=NOT_SUPPORTED)

    assert subtract_problems([grave, ENDED], [FAULT, LATER]) == (grave,)
    assert subtract_problems([FAULT, ENDED], [grave]) == (ENDED,)
    assert subtract_problems([grave], [FAULT, grave]) == ()
