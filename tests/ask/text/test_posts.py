"""Questions as written in posts and emails: with typos, with background text, and with several questions at once."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from command_runs import json_answer
from headline_rule import without_quotation
from supportable import Advisor
from supportable.search.query import TEXT_MAX

DAY = "2026-12-18"
ADVISOR = Advisor()
YES, NO = "Is SQL Server 2022 supported on Windows Server 2025?", "Is SQL Server 2017 supported on Windows Server 2025?"


def answer(words, **more):
    return ADVISOR.ask(words, as_of=DAY, known=DAY, **more).answer


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(("question", "status"), [(YES, "supported"), (NO, "not-supported")])
@pytest.mark.parametrize(
    "post",
    [
        "Re: [SOLVED] {} - Microsoft Q&A",
        "Hi Priya, I read https://example.com/sql-server-2014?view=x but it is ambiguous. {} Best regards, Jörg Müller",
        "Our bakery is slow and the auditors grumble. {}",
        "We have SQL Server 2014 on Windows Server 2012 R2 today. {}",
        "For **SQL01** and SQL02: {}",
    ],
)
def test_the_text_around_a_question_does_not_change_its_answer(post, question, status):
    """Tags, URLs, names, background text and the current system do not change the status or the headline."""
    found = answer(post.format(question))

    assert (found.status, without_quotation(found.headline)) == (status, without_quotation(answer(question).headline))


def test_ignored_and_corrected_words_are_shown():
    """Nothing is dropped or changed silently."""
    found = answer("We have SQL Server 2014. Our bakery waits. Is SQL Sever 2022 suported on Windows Server 2025?")

    assert found.status == "supported" and ": `We have SQL Server 2014` and `Our bakery waits`)" in found.headline
    assert {"SQL Server 2014", "Sever", "suported"} <= {part.words for part in found.understood}


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    "post",
    [
        "The data lies on floppies. Is this supported with SQL Server 2022 on Windows Server 2025?",
        "The data lies on floppies. Is SQL Server 2022 supported?",
        f"We want the data on floppies. {YES}",
        "The disks are USB sticks. Is Storage Spaces Direct supported on Windows Server 2022 Datacenter?",
        "Our servers have floppy drives. Can we use Storage Spaces Direct?",
        "Our Exchange SE databases are on ReFS. We overclocked the processors. Is this supported?",
        "Can a ramdisk be the SBD device of my SLES 15 cluster?",
        "Is fencing by hand supported in a RHEL 9 cluster?",
        "Can I set up Exchange SE to save its databases on floppies?",
        "To avoid fencing, can I use a qdevice in a two node RHEL 9 cluster?",
        "Is a RHEL 9 cluster supported when only one of its two nodes has a fence device?",
        "Galera cluster on Windows Server 2022",
        "RHEL 8 pacemaker 36 big nodes",
        "Fencing is disabled. Is a Pacemaker cluster on RHEL 9 supported?",
        "We have Exchange 2013. Can Exchange SE be installed on Windows Server 2022?",
        "The cluster runs Windows Server 2012 R2. Can I add a node with SQL Server 2022 on Windows Server 2025?",
        YES + " " * TEXT_MAX + "On floppies.",
    ],
    ids=lambda post: post[:60],
)
def test_a_supported_answer_never_ignores_the_subject_of_the_question(post):
    """Words that may be the point of a question (referred to, planned, stated, or past the length limit) prevent "supported"."""
    assert answer(post).status != "supported"


@pytest.mark.parametrize(
    ("words", "status", "headline"),
    [
        ("SQL Server 2019 and 2022 on Windows Server 2022/2025", "supported", "Supported by Microsoft"),
        ("SQL Server 2016 or 2017 on Windows Server 2025", "not-supported", "Not supported with SQL Server 2016 and SQL Server 2017"),
        ("SQL 2025 on Windows Server 2016 or 2019", "open", "not supported with Windows Server 2016; supported with Windows Server 2019"),
        ("SQL 2017 or 2025 on Windows Server 2016 or 2025", "open", "; not supported with SQL Server 2017 (Windows Server 2025)"),
        ("SQL 2022 Standard or Enterprise FCI, 3 nodes", "open", "not supported with Standard; supported with Enterprise"),
    ],
)
def test_each_member_of_a_list_is_answered(words, status, headline):
    """There is one status only if all share it; otherwise the headline gives each status, and each failure has its source."""
    found = answer(words)

    assert found.status == status and headline in found.headline
    assert bool(found.findings) == (status != "supported")


def test_a_follow_up_answer_applies_to_every_member_of_a_list():
    """A release given in reply to a follow-up question applies to each."""
    assert answer("SQL 2025 on Windows Server 2016 or 2019", answers={"nodes.os.release": "windows-server-2019"}).status == "supported"


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize(
    ("words", "plainly"),
    [
        ("Can a DAG have more than 16 members?", "DAG with 17 members"),
        ("A DAG with no more than 16 members", "DAG with 16 members"),
        ("The DAG will never grow beyond sixteen members", "DAG with 16 members"),
        ("Can I not have more than 16 members in a DAG?", "DAG with 17 members"),
        ("Do all DAG members have to run the same operating system?", "DAG members with different operating systems"),
        ("Can SQL 2022 run on Windows Server 2025 or do we have to stay with 2022?", YES),
    ],
)
def test_a_question_about_a_limit_or_requirement_tests_its_violation(words, plainly):
    """It gets the same decided answer as its plain form."""
    found, plain = answer(words), answer(plainly)

    assert found.status == plain.status
    assert without_quotation(found.headline) == without_quotation(plain.headline) or found.headline.startswith("Yes. Where they differ")
    assert [problem.text for problem in found.findings] == [problem.text for problem in plain.findings]
    assert found.status != "open"


@pytest.mark.parametrize(
    "post",
    [
        "Our Exchange SE DAG is on Windows Server 2022. Can a Windows Server 2025 machine go in the same DAG?",
        "Can I keep the primary on SQL Server 2019 and a secondary on SQL Server 2022 in the same AG permanently?",
    ],
)
def test_separately_named_releases_are_mixed_if_they_run_together(post):
    """Releases that run in the same cluster are evaluated as two kinds of nodes."""
    assert "different releases" in answer(post).headline


def test_a_question_that_names_no_platform_is_answered_for_the_usual_ones():
    """An unsupported answer must hold for all of them, and a supported one names them."""
    assert answer("Can I run Pacemaker without STONITH?").headline.startswith("No, that is not supported by Red Hat and SUSE")
    assert "it runs on VMware" in answer("Can SQL Server 2022 run in a Windows Server 2022 VM?").headline
    assert "if it runs on RHEL or SLES" in answer("Pacemaker").headline


def test_rules_on_availability_groups_do_not_apply_to_earlier_releases():
    """While both were in support, a group is supported on SQL Server 2012 and not covered on 2008 R2."""
    words = "SQL Server {} SP3 Enterprise availability group on Windows Server 2012 R2"
    statuses = [ADVISOR.ask(words.format(release), as_of="2016-01-01").answer.status for release in ("2012", "2008 R2")]

    assert statuses == ["supported", "not-covered"]


@pytest.mark.system("writes several full reports")
def test_an_undecided_answer_gives_programs_rules_related_to_the_unrecognised_words(command):
    """They are about the named product, have their source, and do not change the status."""
    words = "SQL Server 2022 availability group with a Klingon collation"
    found = json_answer("ask", words, "--as-of", DAY)

    assert found["status"] == "open"
    assert "collation" in found["passages"][0]["text"] and found["passages"][0]["address"]
    assert "closest rule" not in command("ask", words, "--as-of", DAY).stdout


def test_the_html_report_for_a_question_names_no_file(command):
    """Facts from a question have no source file."""
    page = command("ask", NO, "--as-of", DAY, "--format", "html").stdout

    assert "<h2>Problems" in page and "Found in" not in page


PARTS = f"{YES} or and , / . 2019 RHEL 9 Standard more than must same NEAR( * http:// İ Exchange SE cluster".split()


@pytest.mark.sampled(one_in=5)
@settings(max_examples=40)
@given(st.lists(st.sampled_from(PARTS) | st.text(max_size=4), max_size=14).map(" ".join))
def test_any_post_is_answered(text):
    """Arbitrary text gets a headline and raises no error."""
    assert answer(text).headline
