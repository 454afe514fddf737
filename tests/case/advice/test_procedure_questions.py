"""A yes-or-no question about a support procedure begins with its answer."""

import re
from pathlib import Path

import pytest
import yaml

from supportable import Advisor

DAY = {"as_of": "2026-12-29", "known": "2026-12-29"}
QUESTIONS = yaml.safe_load((Path(__file__).parent / "procedure_questions.yaml").read_text())


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


def test_the_headline_begins_with_the_result(advisor, part):
    """A question that a yes would answer the wrong way gets none."""
    cases = [(result, question) for result, questions in QUESTIONS.items() for question in questions]
    wrong = []
    for result, question in part.of(cases, one_in=9):
        headline = advisor.ask(question, **DAY).answer.headline
        first = re.match("(Yes|No)(?=[:,])|It depends|Not necessarily", headline)
        if (first[0] if first else "neither") != result:
            wrong.append((question, headline))

    assert wrong == []


@pytest.mark.parametrize(
    ("question", "limit"),
    [
        ("Can Microsoft make us remove LifeKeeper from Exchange 2019?", "ended on 14 October 2025"),
        ("Will PSS act as the primary liaison with the cluster vendor?", "assuming Exchange Server with a third-party"),
    ],
)
def test_the_headline_names_what_limits_the_result(advisor, question, limit):
    """That is an end of support, or a system that the question left open."""
    assert limit in advisor.ask(question, **DAY).answer.headline


@pytest.mark.parametrize("name", ["Zorblax", "zorblax"])
def test_an_unknown_product_is_not_taken_for_cluster_software(advisor, name):
    """The reply says that the name is unknown."""
    answer = advisor.ask(f"Does Microsoft support Exchange with {name}?", **DAY).answer

    assert answer.kind == "rules" and f"`{name}` was not recognised" in " ".join(answer.notes)


def test_a_reply_holds_no_remark_for_the_customer(advisor):
    """The advice keeps the warning."""
    advice = advisor.advise("Windows Server 2022 failover cluster with a backup agent", "remove", **DAY)

    assert "a security risk" in advice.alternatives[-1].text
    assert "disable its filter driver" in advice.reply and "(" not in advice.reply


OBLIGATIONS = ("Must Microsoft", "Does Microsoft have to", "Is Microsoft required to", "Is Microsoft obliged to", "Should Microsoft")
OPTIONAL_ACTS = (
    "reproduce the issue",
    "suggest removing Veritas",
    "refer us to Veritas",
    "ask us to remove Veritas",
    "request removal of Veritas",
)


def test_support_need_not_do_what_it_only_may(advisor, part):
    """The article promises none of these acts, however the question puts it."""
    questions = [f"{opening} {act}? Exchange SE with Veritas Cluster Server" for opening in OBLIGATIONS for act in OPTIONAL_ACTS]
    headlines = {question: advisor.ask(question, **DAY).answer.headline for question in part.of(questions, one_in=8)}

    assert {question: text for question, text in headlines.items() if not re.match("No: .*need not", text)} == {}


def test_a_refusal_that_is_not_owed_still_names_the_end_of_support(advisor):
    headline = advisor.ask("Must Microsoft refuse to help with Exchange 2013 on LifeKeeper?", **DAY).answer.headline

    assert headline.startswith("No: Microsoft may refuse to help, but need not") and "ended on 11 April 2023" in headline
