"""Interviews about twenty systems, starting without facts: few questions, none redundant, and an answer."""

from pathlib import Path

import pytest
import yaml

from supportable import Advisor, read_files

DAY = "2026-12-18"
QUESTIONS_MAX = 7
SYSTEMS = yaml.safe_load((Path(__file__).parent / "interviews.yaml").read_text())


@pytest.fixture(scope="module")
def advisor() -> Advisor:
    """Return one advisor that all interviews share."""
    return Advisor()


def test_there_are_twenty_interviews():
    """`interviews.yaml` contains all twenty systems."""
    assert len(SYSTEMS) == 20


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("name", SYSTEMS)
def test_seven_questions_are_enough(advisor, name):
    """The answer is decided after at most seven questions, and none asks for a fact that follows from an earlier one."""
    answers: dict[str, object] = {}
    advice = advisor.check({}, as_of=DAY, known=DAY)
    asked_fields = []
    while advice.question and len(asked_fields) < QUESTIONS_MAX:
        field = advice.question.field
        deployment = advice.judgement.deployment
        assert field not in {*deployment.values, *(field for node in deployment.listing("nodes").items for field in node.values)}
        asked_fields.append(field)
        answers |= advice.question.read(SYSTEMS[name]["answers"].get(field))
        advice = advisor.check({}, answers=answers, as_of=DAY, known=DAY)

    assert len(set(asked_fields)) == len(asked_fields)
    assert advice.answer.status == SYSTEMS[name]["status"] != "open"
    reloaded = advisor.check(read_files({"cluster.yaml": advice.deployment_file().encode()}), as_of=DAY, known=DAY)
    assert reloaded.answer.headline == advice.answer.headline


@pytest.mark.parametrize(
    ("replies", "fault"),
    [
        ({"workload.product": "Proxmox VE 9"}, "without a QDevice"),
        ({"nodes.os.release": "Proxmox VE", "nodes.hypervisor_version": "9"}, "without a QDevice"),
        ({"nodes.os.release": "SLES 15 SP7", "cluster.service": "Pacemaker", "nodes": 2}, "diskless SBD"),
    ],
)
def test_a_missing_third_vote_is_offered_as_a_fault(advisor, replies, fault):
    """A hypervisor that is named as the application or the operating system means a cluster of hosts."""
    answers = {}
    while not (question := advisor.check({}, answers=answers, as_of=DAY, known=DAY).question).takes_several:
        answers |= question.read(replies.get(question.field))
    (choice,) = [choice for choice in question.choices if fault in choice.text]

    assert advisor.check({}, answers=answers | question.read(choice), as_of=DAY, known=DAY).answer.needs_action


SQL_SERVER = {"application": "SQL Server 2022", "os": "Windows Server 2022", "cluster": "WSFC"}
FOR_INSTANCE = SYSTEMS["sql-2022-failover-cluster"]["answers"]
PATRONI = {"application": "PostgreSQL 17", "os": "Ubuntu 24.04", "cluster": "Patroni 4.1.0"}


def interview(advisor, file, replies):
    """Return the questions and the last answer. Any other question gets "don't know"."""
    answers, questions = {}, []
    while (advice := advisor.check(file, answers=answers, as_of=DAY, known=DAY)).question:
        questions.append(advice.question)
        answers |= advice.question.read(replies.get(advice.question.field))
    return questions, advice.answer


def test_mariadb_is_asked_about_galera_and_gets_its_faults_despite_a_gap(advisor):
    replies = {"cluster.service": "Galera Cluster", "cluster.quorum_devices": "no", "nodes": 3}
    questions, answer = interview(advisor, {"application": "MariaDB 11.4", "os": "Debian 13"}, replies)
    shown = " ".join(f"{question.text} {question.how} {[choice.text for choice in question.choices]}" for question in questions)

    assert answer.status == "not-covered" and questions[-1].takes_several
    assert all(words in shown for words in ("Galera Cluster", "How many nodes", "MyISAM"))
    assert not any(words in shown for words in ("Patroni", "QDevice", "corosync"))


def test_the_faults_are_offered_although_a_question_stays_unanswered(advisor):
    questions, answer = interview(advisor, SQL_SERVER | {"platform": "vSphere 8", "shared_storage": "none"}, {})

    assert questions[0].field == "workload.topology"
    assert not any("continuous replication" in choice.text for question in questions for choice in question.choices)
    assert answer.status == "open" and questions[-1].takes_several


@pytest.mark.parametrize(
    ("file", "replies"),
    [
        (SQL_SERVER | {"ha": "availability group"}, {"workload.edition": "Standard", "workload.replicas": 3}),
        ({}, FOR_INSTANCE | {"workload.edition": "Standard", "nodes": 3, "workload.possible_owners": 3}),
        (PATRONI, {"cluster.configuration_store": "etcd", "uses.patroni-store-nodes": 2}),
        (PATRONI, {"uses.patroni-store-nodes": "1"}),  # The first of the faults.
    ],
)
def test_the_interview_asks_for_what_decides(advisor, file, replies):
    _, answer = interview(advisor, file, replies)

    assert answer.needs_action
