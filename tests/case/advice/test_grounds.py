"""Support's grounds count alike with and without a case, in every interface."""

import json
from itertools import combinations, product

import pytest

from supportable import Advisor, Case, SupportableError
from supportable.ask.demands.kinds import DEMAND_WORDS
from supportable.ask.demands.questions import find_stated_grounds
from supportable.case.duties.grounds import GROUNDS

DAY = "2026-12-28"
SYSTEM = "Exchange SE on Windows Server 2022 with Veritas Cluster Server"
ADVISE = f"case advise --as-of {DAY}"


@pytest.mark.system("a sweep")
def test_advice_on_grounds_agrees_with_a_case_that_recorded_them(sweep, tmp_path):
    advisor = Advisor()
    ground_sets = [grounds for count in range(1, len(GROUNDS) + 1) for grounds in combinations(GROUNDS, count)]
    cases = sweep.of(product(DEMAND_WORDS, ground_sets), sample=8, kind=lambda case: case[0])
    wrong = []
    for number, (demand, grounds) in enumerate(cases):
        case = Case.open(advisor, SYSTEM, "Hangs", name=f"c{number}", store=tmp_path / "cases.db", as_of=DAY)
        case.act("microsoft", demand)
        case.record("grounds", " ".join(grounds))
        recorded = next(row for row in case.advise().rulings if row.demand == demand)
        advice = advisor.advise(SYSTEM, demand, grounds=grounds, as_of=DAY)
        if (advice.allowed, advice.rules, advice.grounds) != (recorded.allowed, recorded.rules, grounds):
            wrong.append((demand, grounds, advice.allowed, recorded.allowed))
    sweep.report(f"grounds: {len(wrong)} of {len(cases)} rulings differ from their case")
    assert wrong == []


def test_a_stated_ground_is_used_shown_and_recorded(typed):
    text = f"{SYSTEM}. Microsoft could not reproduce the issue on MSCS and referred us to Veritas"
    document = json.loads(typed(f"{ADVISE} '{text}' --open --name c --format json").stdout)
    advice = document["advice"]

    assert (advice["allowed"], advice["grounds"]) == ("yes", ["not-reproduced"]) and "Engage Veritas" in advice["next_step"]
    assert "Which of them applies" not in advice["reply"] and not document["case"]["next_step"]["asks_for_grounds"]


@pytest.mark.parametrize(
    "said",
    [
        "Microsoft reproduced the issue on MSCS",
        "Microsoft could reproduce the issue on MSCS",
        "We could not reproduce the issue on MSCS",
        "Microsoft could not reproduce it at first, but now they can",
        "Microsoft could not reproduce it on Monday. They reproduced it today",
        "Microsoft never said that it could not be reproduced",
        "Microsoft could not reproduce it on VCS",
        "Veritas could not reproduce it",
    ],
)
def test_only_supports_own_failed_reproduction_is_a_ground(said):
    assert find_stated_grounds(f"{SYSTEM}. {said}.") == ()


def test_a_removal_needs_both_of_its_grounds(typed):
    command = f"{ADVISE} '{SYSTEM}' --demand remove --format json --ground efforts-failed"
    results = [json.loads(typed(f"{command} {more}").stdout)["advice"]["allowed"] for more in ("", "--ground suspected")]

    assert results == ["depends", "yes"]


def test_an_unknown_ground_is_refused():
    with pytest.raises(SupportableError, match="ground"):
        Advisor().advise(SYSTEM, "refer", grounds="tired", as_of=DAY)


def test_a_new_case_has_the_promise_and_says_when_a_demand_becomes_allowed(typed):
    opened = typed(f"case open '{SYSTEM}' --issue Hangs --name c --as-of {DAY}").stdout
    typed("case act c microsoft remove")
    first, second = (typed(f"case record c grounds {ground}").stdout for ground in ("efforts-failed", "suspected"))

    assert "will try to help" in opened and "assumes" in opened
    assert "now allowed" not in first and "now allowed" in second


@pytest.mark.parametrize(("verb", "demand"), [("remove", "request-removal"), ("do not remove", None)])
def test_a_mail_gets_a_ruling_only_if_every_word_is_read(typed, tmp_path, verb, demand):
    (tmp_path / "m.txt").write_text(f"Hello,\n\nYou run Exchange SE on SIOS LifeKeeper. Please {verb} LifeKeeper.\n\nMicrosoft Support\n")
    advice = json.loads(typed(f"{ADVISE} --mail m.txt --format json").stdout)["advice"]

    assert (advice and advice["act"]) == demand


def test_the_cluster_software_in_a_mails_demand_is_the_product_that_it_names(typed, tmp_path):
    (tmp_path / "m.txt").write_text("your Exchange SE runs on SIOS LifeKeeper. Please remove the third-party cluster software first.")
    advice = json.loads(typed(f"{ADVISE} --mail m.txt --demand remove-before-help --format json").stdout)["advice"]

    assert (advice["allowed"], advice["component"]["product"]) == ("no", "SIOS LifeKeeper")
