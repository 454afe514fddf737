"""The README's table of breaches has every action that the article's pack can hold against anyone, with the sentence that it rests on."""

import re
from itertools import product
from pathlib import Path

import pytest

from shipped import shipped_packs
from supportable.case.duties.actions import ACTS, word_for
from supportable.case.duties.rules import CaseState, Duty
from supportable.case.duties.ruling import ruling_on
from supportable.facts.component import CLUSTER_SERVICE
from supportable.facts.truth import TRUE

README = Path(__file__).with_name("README.md")
EVERY_DUTY_BEGUN = CaseState(related="yes", basis=True, has_other_vendor=True, has_asked_for_information=True, changed=True)
STATES = (EVERY_DUTY_BEGUN, EVERY_DUTY_BEGUN._replace(attribution="unrelated", efforts="resolved", reproduction="reproduced"))
"""In the second, the record contradicts every permission."""


@pytest.fixture(scope="module")
def duties():
    pack = next(pack for pack in shipped_packs() if pack.id == "microsoft-exchange-clusters")
    return {clause.id: clause for clause in pack.clauses if clause.kind == "duty"}


def read_rows() -> list[list[str]]:
    section = README.read_text("utf-8").partition("\n## Breaches\n")[2].partition("\n## ")[0]
    table = section.partition("\n| ")[2].partition("\n\n")[0]
    return [line.strip("| ").split(" | ") for line in table.splitlines()[2:]]


def test_the_table_has_every_breach_that_a_duty_of_the_pack_can_give(duties):
    found = set()
    for clause, state in product(duties.values(), STATES):
        for act in {*ACTS, clause.act}:
            if ruling_on([Duty(clause, TRUE, complete=True)], state, act, CLUSTER_SERVICE, clause.party).is_forbidden:
                found.add((word_for(clause.party, act, CLUSTER_SERVICE), clause.id))
    listed = {(act, f"kb810986.{rule.strip('`')}") for acts, _, _, rule in read_rows() for act in re.findall("`(.+?)`", acts)}

    assert listed == found


def test_each_breach_quotes_a_promise_or_a_prohibition_of_the_article(duties):
    for _, _, quotation, rule in read_rows():
        clause = duties[f"kb810986.{rule.strip('`')}"]

        assert quotation == f'"{clause.citation.words}"'
        assert clause.modality in ("must", "will-try", "must-not") and clause.citation.sentences and not clause.our_reading
