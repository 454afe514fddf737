"""Support's own reproduction and a removal lead where KB 810986 says."""

import json

import pytest

OPEN = "case open veritas.yaml --name m --issue 'Store offline' --related yes --as-of 2026-12-30"
TRIAL = "trial m lab.yaml --role reference --outcome"


@pytest.fixture
def case(typed, systems):
    """Run a command on a case in which one effort has failed, and return its output as one line."""

    def run(line: str) -> str:
        return " ".join(typed(f"case {line}").stdout.split())

    typed(OPEN)
    run("record m effort restart --outcome not-resolved")
    return run


def test_an_appearance_on_the_providers_own_cluster_leads_away_from_removal(case):
    assert "supportable case trial m LAB" in case("next m")
    tried = json.loads(case(f"{TRIAL} appeared --format json"))["case"]

    assert (tried["state"]["reproduction"], tried["without_component"]) == ("reproduced", "appears")
    assert "attribution unrelated" in tried["next_step"]["command"]
    assert "support-provider remove" not in case("record m attribution suspected --basis dump")
    assert case("letter m") == ""
    assert case("letter m --kind removal") == ""
    assert "Questionable: the issue also appears without" in case("advise m --demand remove")


def test_three_trials_without_the_issue_allow_a_referral_with_one_remark(case, typed):
    shown = case(f"{TRIAL} not-appeared --count 3")

    assert "supportable case refer m" in shown and shown.count("73%") == 1 and "26 more" not in shown
    assert "26 more trials" in typed("reproduce status m").stdout
    assert "We are referring you to Veritas" in case("letter m")
    assert json.loads(case("refer m --format json"))["objections"] == []


def test_a_removal_that_resolves_the_issue_leads_to_the_vendor(case):
    case("act m customer remove-component")

    assert "now runs without a cluster: engage Veritas" in case("record m effort 'without it' --outcome resolved")


def test_the_worst_outcome_for_an_unsupported_system_is_a_refusal(typed, systems):
    shown = " ".join(typed("case rehearse ended.yaml --as-of 2026-12-30").stdout.split())

    assert "required of it: unresolved (as we read its policy, Microsoft may refuse to help)" in shown
