"""An end of support does not hide what the other rules say, and chosen documents give a short answer."""

import pytest

from command_runs import json_answer
from supportable import Advisor

DAY = "2026-12-29"
VERITAS = "Exchange 2003 on Windows 2003 with Veritas Cluster Server"


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


@pytest.mark.parametrize(
    ("words", "in_support_on"),
    [
        (VERITAS, "2009-06-30"),
        ("Exchange 2003 on Windows 2003 with MSCS", "2009-06-30"),
        ("Exchange 2019 DAG on Windows Server 2022", "2025-06-30"),
        ("Exchange 2016 DAG on Windows Server 2022", "2025-06-30"),
        ("SLES 15 SP6 Pacemaker cluster", "2025-06-30"),
        ("SLES 15 SP6 Pacemaker cluster without fencing", "2025-06-30"),
    ],
)
@pytest.mark.sampled(one_in=3)
def test_apart_from_its_end_a_system_has_the_status_that_it_had(advisor, words, in_support_on):
    """That is said directly below the headline, and the system still needs action."""
    then, now = (advisor.ask(words, as_of=day).answer for day in (in_support_on, DAY))

    assert then.apart_from_end is None
    assert now.apart_from_end.status == then.status
    assert now.notes[0].startswith(now.apart_from_end.headline)
    assert now.group == "act-now"


def test_no_table_of_an_application_is_cited_for_a_system_without_one(advisor):
    bare = advisor.check({"os": "Windows Server 2003"}, as_of=DAY).answer
    exchange = advisor.check({"os": "Windows Server 2003", "application": "Exchange 2003"}, as_of=DAY).answer

    assert "810986" not in " ".join(bare.notes)
    assert "810986" in " ".join(exchange.notes)


def test_a_move_that_cures_two_ends_is_printed_once(command):
    """JSON has it in both fixes."""
    text = " ".join(command("ask", VERITAS, "--as-of", DAY).stdout.split())
    answer = json_answer("ask", VERITAS, "--as-of", DAY)

    assert text.count("Exchange Server SE") == 1 and "The same as for the problem above." in text
    assert all("Exchange Server SE" in finding["fix"] for finding in answer["findings"][:2])
    assert answer["apart_from_end"]["status"] == "limited"


@pytest.mark.system("compiles the packs for one document")
def test_a_chosen_document_leads_and_the_end_of_support_is_named(command, tmp_path):
    """JSON and the exit code remain those of the strict verdicts."""
    file = tmp_path / "mail.yaml"
    file.write_text("application: Exchange 2003 Enterprise\nos: Windows Server 2003 Enterprise\ncluster: MSCS\n")
    options = ("--document", "KB810986", "--as-of", DAY)
    checked, asked = command("check", file, *options), command("ask", VERITAS, *options)

    assert checked.stdout.splitlines()[1].startswith("KB 810986 lists this combination")
    assert "limited support" in asked.stdout.splitlines()[1]
    assert all("ended on 8 April 2014" in " ".join(run.stdout.split()) for run in (checked, asked))
    assert (checked.returncode, asked.returncode) == (11, 10)
    assert json_answer("check", file, *options) is None
