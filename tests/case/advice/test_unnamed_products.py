"""No reply tells support that a customer runs cluster software of which only the maker was named."""

import pytest

from supportable import Advisor

ADVISOR = Advisor()
DAY = {"as_of": "2026-12-30", "known": "2026-12-30"}


@pytest.mark.parametrize(
    ("system", "products"),
    [
        ("Exchange SE DAG on Windows Server 2022 with Veritas backup agent", {"Veritas NetBackup", "Veritas Cluster Server"}),
        ("SQL Server 2022 AG on Windows Server 2022 with SIOS", {"SIOS DataKeeper", "SIOS LifeKeeper"}),
    ],
)
def test_advice_asks_for_the_product_and_each_choice_settles_it(system, products):
    advice = ADVISOR.advise(system, "remove-before-help", **DAY)

    assert not advice.reply and products <= {choice.name for choice in advice.choices}
    for choice in advice.choices:
        settled = ADVISOR.advise(system, "remove-before-help", component=choice.value, **DAY)
        assert choice.name in settled.reply and not settled.other_components


@pytest.mark.parametrize("words", ["Veritas from our Exchange SE DAG", "SIOS from our SQL Server 2022 AG"])
def test_a_question_about_a_demand_asks_for_the_product(words):
    answer = ADVISOR.ask(f"Can Microsoft make us remove {words} before they help?", **DAY).answer

    assert answer.headline == "Unknown until you say which product support means"
