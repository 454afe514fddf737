"""Fuzz tests with fixed seeds: random templates and questions never raise an unexpected exception."""

from random import Random

import pytest

from supportable import Advisor
from supportable.evidence.phrases.idioms import text_of
from supportable.language.templates import TemplateError, index_stems_of, parse_template
from supportable.search.query import TEXT_MAX

DAY = "2026-12-18"
ADVISOR = Advisor()
SIGNS = [*"()[]{}<>|~,.!?-'\"\\/:\n\x00İßǅ²٣½\u0301\U0001f600", "n't", "9" * 30, "1.2.3", "0"]
SYNTAX = ["(", ")", "[", "]", "|", "{=", "{!", "}", "~", "...", "{names}", "{number}", "{town}", "<disk>", "disk", "two", "the", "a-b!"]
NAMES = ["RHEL 9", "SLES 15", "SP6", "SQL", "2019", "2022", "Exchange SE", "CU3", "Windows Server", "DAG", "FCI", "Azure", "vSphere 8"]
COUNTS = ["node1", "node2", "nodes", "members", "two", "16", "third", "more than", "add", "more", "each", "site", "one", "other", "GB"]
TURNS = ["from", "to", "move", "upgrade", "with", "without", "not", "or", "and", "or later", "same", "do I need", "how many", "which"]
WORDS = [*NAMES, *COUNTS, *TURNS, "in", "cluster", "witness", "fencing", "off", "Oslo", "Paris", "a.example.com", "next year", ",", "?"]


def test_any_text_is_a_template_or_is_refused():
    """A template that is accepted can be indexed and matched."""
    random, text, accepted = Random(1), text_of("two disks in Oslo, RHEL 9"), 0
    for _ in range(3000):
        written = random.choice((" ", "")).join(random.choices(SYNTAX * 4 + SIGNS, k=random.randint(0, 7)))
        try:
            template = parse_template(written, {"disk": (("word", "disk"),)})
        except TemplateError:
            continue
        accepted += 1
        keys = index_stems_of(template)
        assert not text.matches(template) or keys is None or keys & text.stems, written

    assert accepted > 300


@pytest.mark.system("needs many answers")
@pytest.mark.parametrize(("length", "texts"), [(6, 20), (20, 8), (100, 2), (TEXT_MAX, 1)])
def test_any_text_gets_a_reply(length, texts):
    """Random sequences of question words and stray characters get a headline, up to the maximum length."""
    random = Random(length)
    for _ in range(texts):
        words = " ".join(random.choices(WORDS * 3 + SIGNS, k=length))[:TEXT_MAX]

        assert ADVISOR.ask(words, as_of=DAY, known=DAY).answer.headline, words
