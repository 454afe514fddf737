"""Each path through the picture in `docs/guide/kb810986.md`. The policy objects to no step on any of them."""

import pytest

from supportable import Advisor, Case
from supportable.errors import CaseError

LAB = "Exchange SE DAG on Windows Server 2022"


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


@pytest.fixture
def case(advisor, tmp_path):
    """An Exchange-related issue on a third-party clustering solution."""
    system, store = "Exchange SE with SIOS LifeKeeper", tmp_path / "cases.sqlite"
    return Case.open(advisor, system, "Databases stay offline", related="yes", store=store, as_of="2026-12-28")


def allowed(case: Case) -> set[str]:
    return {row.demand for row in case.advise().rulings if row.allowed}


def rows(case: Case) -> dict[str, str]:
    return {row.demand: row.text for row in case.advise().rulings}


def request_removal(case: Case) -> None:
    """Less drastic efforts fail, and there is a reasonable basis. The first alone is not enough."""
    case.record("effort", "Install the latest update", outcome="not-resolved")
    assert allowed(case) == set()
    case.record("attribution", "suspected", basis="Its driver holds the disk")
    assert allowed(case) == {"remove", "remove-before-help", "suggest-removal"}
    assert not case.act("Microsoft", "remove").objections


def suggest_removal(case: Case) -> None:
    case.trial(LAB, "not-appeared")
    assert not case.act("Microsoft", "suggest-removal").objections


def resolve(case: Case) -> None:
    """Microsoft still owes its help, which succeeds."""
    assert case.may("refuse") == "no"
    case.record("effort", "Repair the database", outcome="resolved")
    assert not case.close("resolved").objections
    assert case.next_step() is None


def refer(case: Case) -> None:
    """The customer is responsible for engaging the vendor, and Microsoft tries to assist."""
    assert case.may("refer")
    assert "should not be considered the primary liaison" in " ".join(case.letter("referral").split())
    assert not case.act("Microsoft", "refer").objections
    assert case.next_step().party == "customer" and "engage SIOS" in case.next_step().words
    assert "Dear SIOS Support" in case.letter("engage")
    case.act("customer", "engage-vendor", "S-815")
    case.act("Microsoft", "assist-customer-with-vendor")
    assert not case.close("referred").objections


def test_microsoft_tries_to_help_and_removal_is_no_precondition(case):
    assert case.may("remove-before-help") == "no"
    resolve(case)


def test_help_goes_on_if_the_issue_is_reproduced_on_a_supported_cluster(case):
    case.trial(LAB, "appeared")
    assert allowed(case) == set()
    resolve(case)


def test_help_ends_once_an_incompatibility_is_believed_to_be_the_cause(case):
    case.record("attribution", "shown", basis="The dump shows a deadlock in its driver")
    assert allowed(case) == {"refuse", "refer"}
    letter = " ".join(case.letter("referral").split())
    assert "We believe that" in letter and "our reading" not in letter and "In the policy's words" not in letter
    refer(case)


def test_an_issue_that_is_not_reproduced_may_be_referred(case):
    case.trial(LAB, "not-appeared")
    assert allowed(case) == {"refer", "suggest-removal"}
    refer(case)


def test_removal_may_be_suggested_instead(case):
    suggest_removal(case)
    case.act("customer", "remove-component")

    assert case.may("refuse") == "depends", "the issue stayed away without the software, so support may well believe it the cause"
    case.record("effort", "Repair the database", outcome="resolved")
    assert not case.close("resolved").objections


def test_a_customer_who_declines_the_suggestion_may_still_be_referred(case):
    suggest_removal(case)
    assert not case.act("customer", "decline-removal").missing
    refer(case)


def test_removal_may_be_requested_in_order_to_continue_troubleshooting(case):
    request_removal(case)
    case.act("customer", "remove-component")
    assert rows(case)["remove"] == "Done: SIOS LifeKeeper was removed."
    resolve(case)


def test_otherwise_the_customer_may_have_to_be_referred(case):
    request_removal(case)
    assert not case.may("refer")
    case.act("customer", "decline-removal")
    refer(case)


def test_with_both_grounds_troubleshooting_may_wait_for_the_removal(case):
    assert case.act("Microsoft", "remove-before-help").objections
    assert case.next_step().asks_for_grounds
    case.record("grounds", "efforts-failed", "suspected")

    assert not case.next_step().is_objection and "we will keep SIOS LifeKeeper" in case.letter("decline")
    with pytest.raises(CaseError, match="says that you have decided"):
        case.letter()
    with pytest.raises(CaseError, match="not due"):
        case.letter("objection")


@pytest.mark.parametrize("acts", [("refuse",), ("refuse", "refer"), ("refer", "refuse")])
def test_support_may_stop_after_a_justified_removal_is_declined(case, acts):
    request_removal(case)
    case.act("customer", "decline-removal")
    entries = {act: case.act("Microsoft", act) for act in acts}
    refusal = entries["refuse"]
    liaison = case.act("Microsoft", "act-as-primary-liaison")

    assert not (refusal.objections or refusal.doubts or liaison.objections or liaison.doubts)
    assert "resume troubleshooting" not in case.letter()
    assert case.may("refuse-to-assist-with-vendor") == "no"


@pytest.mark.parametrize("removal", [(), ("remove",)])
def test_a_referral_on_both_grounds_is_only_questioned_and_the_letter_gives_all_grounds(case, removal):
    """ "Otherwise" may mean "in place of a request"."""
    case.record("effort", "Hotfix", outcome="not-resolved")
    case.record("attribution", "suspected", basis="A dump")
    for act in removal:
        case.act("Microsoft", act)
    referral = case.act("Microsoft", "refer")
    letter = " ".join(case.letter().split())

    assert not referral.objections and "as we read the policy" in referral.doubts[0]
    assert all(ground in letter for ground in ("If the issue could not be reproduced", "If less drastic efforts", "reasonably believed"))
    assert "withdraw" not in letter and "kb/810986" in letter


def test_a_referral_without_any_ground_is_asked_about_with_all_grounds(case):
    assert case.act("Microsoft", "refer").objections[0].startswith("not shown to be allowed")
    letter = " ".join(case.letter().split())

    assert all(ground in letter for ground in ("If the issue could not be reproduced", "If less drastic efforts", "reasonably believed"))
    assert "withdraw" not in letter


@pytest.mark.parametrize("restored", [False, True])
def test_nobody_is_asked_which_system_was_used_if_it_was_the_customers_own(case, restored):
    request_removal(case)
    case.act("customer", "remove-component")
    case.record("reproduction", "not-appeared")
    if restored:
        case.act("customer", "restore-component")

    assert not case.act("Microsoft", "refer").objections and not case.act("Microsoft", "refuse").objections
    assert "which system" not in " ".join(case.letter("questions").split())


def test_stopping_after_a_referral_on_a_labs_result_is_only_questioned(case):
    case.trial(LAB, "not-appeared")
    case.act("Microsoft", "refer")
    refusal = case.act("Microsoft", "refuse")

    assert not refusal.objections and "nobody has concluded that SIOS LifeKeeper is the cause" in refusal.doubts[0]
    assert "Can troubleshooting continue with you?" in case.letter("questions")
    assert all(objection.startswith("not recorded") for objection in case.close("referred").objections)


def test_a_repeated_demand_keeps_the_refusal_and_can_be_contested(case):
    case.act("Microsoft", "remove")
    case.act("customer", "decline-removal")
    case.act("Microsoft", "remove-before-help")
    assert case.next_step().asks_for_grounds
    case.act("customer", "decline-removal")

    assert not case.next_step().asks_for_grounds


def test_after_a_removal_in_vain_an_earlier_belief_is_questioned(case):
    case.record("attribution", "shown", basis="A dump")
    case.act("customer", "remove-component")
    case.record("reproduction", "appeared")

    assert rows(case)["refuse"] == rows(case)["refer"] == "Questionable: the issue also appears without SIOS LifeKeeper."
    assert not case.act("Microsoft", "refuse").objections


def test_a_removal_that_helps_may_lead_to_the_vendor(case):
    request_removal(case)
    case.act("customer", "remove-component")
    case.record("reproduction", "not-appeared")
    assert allowed(case) == set()
    case.record("attribution", "shown", basis="The issue went away with it")
    assert allowed(case) == {"refuse", "refer"}
    refer(case)


def test_after_a_removal_a_lab_still_allows_a_referral(case):
    suggest_removal(case)
    case.act("customer", "remove-component")
    case.record("reproduction", "not-appeared")
    assert allowed(case) == {"refer"}
    refer(case)


def test_help_goes_on_if_the_software_is_ruled_out(case):
    """The lab still allows a referral, so that is questioned and no breach."""
    suggest_removal(case)
    case.act("customer", "remove-component")
    case.record("reproduction", "appeared")
    case.record("attribution", "unrelated", basis="The issue stays without it")
    assert allowed(case) == set() and rows(case)["refer"].startswith("Questionable")
    referral = case.act("Microsoft", "refer")
    assert not referral.objections and "SIOS LifeKeeper was ruled out" in referral.doubts[0]
    assert "SIOS LifeKeeper was ruled out" in " ".join(case.letter("questions").split())
    case.act("customer", "restore-component")
    resolve(case)


def test_a_reopened_case_does_not_rely_on_the_removal_that_closed_it(case, command, tmp_path):
    request_removal(case)
    case.act("customer", "remove-component")
    case.record("reproduction", "not-appeared")
    case.record("attribution", "shown", basis="The issue went away with it")
    case.close("resolved")
    shown = command("case", "reopen", case.id, "--why", "It came back", "--store", tmp_path / "cases.sqlite").stdout

    assert "does not appear without" not in " ".join(shown.split())
    assert allowed(case) == set() and case.may("refuse") == "no"
