"""Evidence with several groups, releases or topologies, and applications that only names show."""

from itertools import permutations
from pathlib import Path

import pytest

from supportable import Advisor
from supportable.evidence.read import read_files

INPUTS = Path(__file__).parent / "inputs" / "estates"
DATES = {"as_of": "2026-12-31", "known": "2026-12-31"}


def list_outputs(name: str) -> list[str]:
    return [f"[PS]{output}" for output in (INPUTS / name).read_text().split("[PS]")[1:]]


HOST, OWN_SERVER, GROUPS = list_outputs("two-dags.txt")
SERVERS = list_outputs("migration.txt")[2]
WITNESS = "The witness server is a member of the DAG itself"


@pytest.fixture(scope="module")
def check():
    """A function that checks stored inputs by name, or a pasted text with a deployment file."""
    advisor = Advisor()

    def run(*names, pasted="", stated="", **options):
        files = {name: text for name, text in (("pasted.txt", pasted), ("stated.yaml", stated)) if text}
        return advisor.check([INPUTS / name for name in names] or read_files(files), **options, **DATES)

    return run


def text_of(advice) -> str:
    return " ".join(advice.render().split())


@pytest.mark.parametrize(
    ("names", "status", "words"),
    [
        ("two-dags.txt", "not-supported", [WITNESS, "not checked: DAG0"]),
        ("migration.txt", "supported", ["if EX2 is set up like EX1", "OLD1 and OLD2 run Exchange Server 2016"]),
        ("organisation.txt", "not-supported", ["EX2 runs Exchange Server 2019", "OLD1 runs Exchange Server 2016"]),
        ("instance-in-group", "supported", ["failed over manually"]),
        ("sql-group.txt", "open", ["SELECT @@VERSION"]),
        ("hidden-clone.txt", "open", ["SELECT @@VERSION"]),
        ("db2", "supported", ["Db2 integrated Pacemaker"]),
        ("db2 db2-reply.yaml", "supported", ["Db2 integrated Pacemaker"]),
    ],
)
def test_each_estate_has_its_result(check, names, status, words):
    """None ends in sources that disagree."""
    advice = check(*names.split())
    text = text_of(advice)

    assert advice.answer.status == status and "disagree" not in text
    assert [word for word in words if word not in text] == []


def test_another_group_changes_no_fact_of_the_own_one_in_any_order():
    """Also if only the listed server names the host, or PowerShell has shortened the list before its name."""
    shortened = GROUPS.replace("{EX1, EX2}", "{EX2, EX3, EX4, EX5...}")
    for outputs in ((HOST, SERVERS, GROUPS), (OWN_SERVER, GROUPS), (HOST, OWN_SERVER, shortened)):
        alone = read_files({"a.txt": "".join(outputs).rpartition("Name  ")[0]}).deployment
        assert alone.values["cluster.witness.is_member"] is True
        for order in permutations(outputs):
            reading = read_files({"a.txt": "".join(order)})

            assert (reading.deployment.values, reading.instances) == (alone.values, ())
            assert {node.name for node in reading.deployment.nodes} == {node.name for node in alone.nodes}


def test_a_new_server_does_not_lend_its_release_to_the_only_group(check):
    """The list of all servers then gives the release of the members."""
    pasted = HOST + OWN_SERVER + GROUPS.rpartition("Name  ")[0].replace("{EX1, EX2}", "{OLD1, OLD2}")

    assert check(pasted=pasted).answer.status == "open"
    assert "Exchange Server 2016 ended" in check(pasted=pasted + SERVERS).answer.headline


def test_without_a_host_each_group_is_judged_and_a_name_selects_one(check):
    """Each keeps its own members and release when an answer is added."""
    for answers in ({}, {"nodes.virtual": False}):
        answer = check(pasted=SERVERS + GROUPS, answers=answers).answer
        problems = " ".join(problem.text for problem in answer.findings)
        rows = {row.product for row in answer.stack if row.layer == "application"}

        assert rows == {"Exchange Server 2016, group DAG0", "Exchange Server SE, group DAG1"}
        assert WITNESS in problems and "2016 ended on 14 October 2025" in problems
    assert WITNESS in check(pasted=SERVERS + GROUPS, stated="cluster.name: dag1").answer.headline


def test_without_groups_ended_servers_are_named_and_a_release_selects_the_others(check):
    """The reply settles the question for the release."""
    replied = check(pasted=SERVERS, stated="workload.release: Exchange Server SE")

    assert replied.judgement.deployment.values["workload.release"] == "subscription-edition"
    assert "OLD1 and OLD2 run Exchange Server 2016" in text_of(replied)
    assert "Servers OLD1 and OLD2: Not supported by Microsoft" in text_of(check(pasted=SERVERS))


@pytest.mark.parametrize(
    ("line", "status"),
    [
        ("workload.topology: availability group", "supported"),
        ("workload.topology: failover cluster instance", "supported"),
        ("uses: [readable-secondary]", "supported"),
        ("uses: [several-listeners, named-pipes]", "supported"),
        ("cluster.shared_volumes: true", "supported"),
        ("nodes.data_storage: fibre-channel", "supported"),
        ("uses: [automatic-failover]", "not-supported"),
        ("workload.instances: 51", "not-supported"),
    ],
)
def test_an_instance_in_a_group_is_under_the_rules_of_both(check, line, status):
    """What is true of one topology costs the other nothing."""
    folder = INPUTS / "instance-in-group"
    answer = check(pasted=(folder / "cluster.txt").read_text(), stated=(folder / "system.yaml").read_text() + line).answer

    assert answer.status == status, answer.headline


def test_stating_that_there_is_no_cluster_settles_its_lost_configuration(check):
    """Earlier collectors asked for it wherever the feature was installed."""
    assert check("no-cluster-yet").answer.status == "open"
    assert check("no-cluster-yet", answers={"cluster.service": "none"}).answer.status == "supported"


def test_the_filter_of_applocker_is_no_third_party_software():
    """It is a part of Windows."""
    table = f"Filter Name  Num Instances  Altitude  Frame\n{'-' * 30}  {'-' * 13}  {'-' * 12}  -----\n%s  4  265000  0\n"
    for name, count in (("applockerfltr", 0), ("acmefltr", 1)):
        assert len(read_files({"fltmc.txt": table % name}).deployment.listing("third_party").items) == count
