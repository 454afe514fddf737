"""Sentences are offered and never used, servers outside a cluster are only named, and the weightiest question is first."""

import pytest

from evidence_samples import PATRONI_LIST, PCS_STATUS, WSREP
from supportable.advisor import Advice, Advisor
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.checking.check import interpret_remarks
from supportable.evidence.read import read_files
from supportable.serve.renewing.quick_check import check_quickly
from supportable.serve.storage.knowledge import StoredEvidence, evidence_from_json, evidence_to_json

DAY = "2026-12-27"
LIST = PATRONI_LIST.decode()
SERVERS = (
    "[PS] C:\\>Get-ExchangeServer | ft Name,AdminDisplayVersion\n\nName AdminDisplayVersion\n---- -------------------\n"
    "A    Version 15.2 (Build 2562.17)\nB    Version 15.2 (Build 2562.17)\nC    Version 15.0 (Build 1497.2)\n\n"
)
GROUP = "[PS] C:\\>Get-DatabaseAvailabilityGroup\n\nName Member Servers\n---- --------------\nG    {%s}\n"


@pytest.fixture(scope="module")
def advisor() -> Advisor:
    return Advisor()


def checked(advisor: Advisor, text: str | bytes) -> Advice:
    return advisor.check(read_files({"a.txt": text if isinstance(text, bytes) else text.encode()}), as_of=DAY, known=DAY)


@pytest.mark.parametrize("words", ["Our boxes: Ubuntu 18.04\n", "We run Ubuntu 18.04.\n", "### What happened\n\nUbuntu 18.04\n"])
def test_a_line_beside_output_is_a_question_and_no_fact(advisor: Advisor, words: str):
    """The facts and the status are those of the output alone."""
    alone, beside = checked(advisor, f"```\n{LIST}```\n"), checked(advisor, f"{words}```\n{LIST}```\n")

    assert f"Ubuntu 18.04 (line {words.count(chr(10))})? If so" in beside.answer.questions[0].text
    assert (beside.judgement.deployment.values, beside.answer.status) == (alone.judgement.deployment.values, alone.answer.status)
    assert all(node.values == {} for node in beside.judgement.deployment.listing("nodes").items)


@pytest.mark.parametrize(
    "words",
    [
        "It is not Ubuntu 18.04\n",
        "OS: Ubuntu 18.04\nOS: Debian 12\n",
        "# for Ubuntu 18.04 use this\n",
        "Database: SQL Server 2019 on Ubuntu 18.04\n",
        "OS: Ubuntu 18.04\n[root@n1 ~]# cat /etc/redhat-release\nRed Hat Enterprise Linux release 9.6 (Plow)\n",
    ],
)
def test_nothing_is_offered_that_is_denied_disputed_or_contradicted(advisor: Advisor, words: str):
    """Nor a comment."""
    assert not any("Ubuntu" in question.text for question in checked(advisor, f"{words}```\n{LIST}```\n").answer.questions)


def test_the_console_stores_the_values_and_not_the_line(advisor: Advisor):
    """Its answer is the same."""
    text = "OS: Ubuntu 22.04, login hunter2\nSQL: SQL Server 2017\n"
    stored = evidence_to_json(StoredEvidence(interpret_remarks(read_files({"a.txt": text.encode()}))))
    question = advisor.question(DAY, DAY)
    answer = check_quickly(evidence_from_json(stored).reading, advisor.packs(question), question, SharedCache()).answer

    assert "hunter2" not in stored
    assert answer.headline == checked(advisor, text).answer.headline and "Ubuntu 22.04 (line 1)" in answer.questions[0].text


def test_only_members_decide_the_release(advisor: Advisor):
    """Without a list of members, or with a member that differs, it is not one release."""
    advice = checked(advisor, SERVERS + GROUP % "A, B")

    assert advice.judgement.deployment.values["workload.release"] == "subscription-edition"
    assert any("C runs Exchange Server 2013" in note for note in advice.answer.notes)
    unlisted = read_files({"a.txt": SERVERS.encode()})
    assert [part.deployment.values["workload.release"] for part in unlisted.instances] == ["2013", "subscription-edition"]
    for text in (SERVERS + GROUP % "A, C", SERVERS + GROUP % "X, Y"):
        assert "workload.release" not in read_files({"a.txt": text.encode()}).deployment.values


@pytest.mark.parametrize(
    ("text", "field"), [(PATRONI_LIST, "workload.release"), (WSREP, "workload.release"), (PCS_STATUS, "nodes.os.release")], ids=range(3)
)
def test_the_release_is_asked_first_unless_the_system_ships_the_cluster_software(advisor: Advisor, text: bytes, field: str):
    """The operating system is still asked."""
    asked = [question.fields[0] for question in checked(advisor, text).answer.questions]

    assert asked[0] == field and "nodes.os.release" in asked


@pytest.mark.parametrize(("line", "release"), [("PostgreSQL version: 14.5", "PostgreSQL 14"), ("SQL version: 2019", "SQL Server 2019")])
def test_a_version_after_a_product_is_its_release(advisor: Advisor, line: str, release: str):
    """As the forms of bug trackers ask for it."""
    assert release in [row.product for row in checked(advisor, line).answer.stack]


def test_a_line_of_an_output_is_no_remark():
    """The firmware of a KVM guest names the release of its host."""
    text = "System Information\n\tManufacturer: Red Hat\n\tProduct Name: KVM\n\tVersion: RHEL 7.0.0 PC\n\n"
    text += "Chassis Information\n\tVersion: RHEL 7.0.0 PC\n"
    reading = read_files({"a.txt": text.encode()})

    assert reading.deployment.listing("nodes").items and reading.asides.remarks == ()
