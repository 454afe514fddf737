"""A short question begins with yes or no where a rule decides, and only there."""

import pytest

from headline_rule import headline_faults
from supportable import Advisor

DAY = "2026-12-29"
ADVISOR = Advisor()


def ask(words):
    return ADVISOR.ask(words, as_of=DAY, known=DAY)


def first_word(answer):
    return next((word for word in ("Yes", "No") if answer.headline.startswith((f"{word}. ", f"{word}, that is "))), None)


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize(
    ("words", "word", "status"),
    [
        ("can i run sql 2025 on windows 2016", "No", "not-supported"),
        ("can sql 2022 run on windows 2025", "Yes", "supported"),
        ("is it possible to run a rhel 9 cluster without fencing", "No", "not-supported"),
        ("can a domain controller be a cluster node", "No", "limited"),
        ("can i use gfs2 without fencing", "No", "not-supported"),
        ("is esxi 8 supported", "Yes", "supported"),
        ("is exchange 2019 supported", "No", "not-supported"),
        ("Is RHEL 9 supported in 2028?", "Yes", "supported"),
        # The status is that of a system without the thing.
        ("is fencing required on sles 15 sp7", "Yes", "not-supported"),
        ("is fencing optional on rhel 9", "No", "not-supported"),
        ("must i use fencing on rhel 9", "Yes", "not-supported"),
        ("do i have to enable stonith on sles 15", "Yes", "not-supported"),
        ("do i need fencing", "Yes", "not-supported"),
        ("do i need a witness for a 2 node exchange dag", "Yes", "limited"),
        ("do all dag members need the same os", "Yes", "not-supported"),
        ("is datacenter edition required for s2d", "Yes", "not-supported"),
        ("is sbd required on sles 15", "No", "supported"),
        ("does sql 2019 ag need enterprise edition", "No", "supported"),
        # No rule decides, or the word would be ambiguous.
        ("can mysql 8.4 run on rhel 9", None, "not-covered"),
        ("can i stretch a rhel cluster across two sites", None, "not-covered"),
        ("is sql 2022 supported on nutanix ahv", None, "supported"),
        ("can i use lifekeeper with sql 2019", None, "limited"),
        ("can i still use sql 2014", None, "open"),
        ("does exchange 2019 support windows server 2025", None, "not-supported"),
        ("do i need a qdevice for 2 node proxmox", None, "supported"),
        ("do i need shared storage for sql 2022 always on", None, "supported"),
        ("is rhel 8 eol", None, "supported"),
        ("is sql 2025 not supported on windows 2016?", None, "not-supported"),
        ("can i run sql 2022 on windows 2022 with frobnication", None, "open"),
        ("3 esxi 8 hosts", None, "supported"),
    ],
)
def test_the_first_word_answers_the_question(words, word, status):
    advice = ask(words)

    assert (first_word(advice.answer), advice.answer.status) == (word, status)
    assert headline_faults(advice.plain()) == []


def test_a_question_about_a_requirement_accuses_no_system():
    advice = ask("is fencing required on sles 15 sp7")

    assert advice.answer.headline == "Yes. Without it, the system is not supported by SUSE"
    assert "Act now" not in advice.render() and "without fencing is not supported" in " ".join(advice.render().split())


def test_an_end_of_support_shows_no_unrelated_rule():
    text = ask("sql 2019 eol?").render()

    assert "Linux" not in text and text.count("8 January 2030") == 1


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("words", "headline"),
    [
        ("do i need a witness on windows 2022", "Without it: It depends: requirements not met with 2 nodes; supported with 3 nodes"),
        ("which rhel versions does oracle 19c support", "Oracle Database 19c: RHEL 7 (its support has ended), RHEL 8 and RHEL 9"),
        ("max nodes in a hyper-v cluster", "Up to 64 nodes."),
    ],
)
def test_a_question_is_not_answered_with_a_question(words, headline):
    assert ask(words).answer.headline.startswith(headline)


@pytest.mark.system("tries every operating system")
def test_a_system_on_which_a_table_is_silent_is_not_listed():
    headline = ask("what os does sql 2022 support").answer.headline

    assert "RHEL 9" in headline and "or earlier" not in headline
