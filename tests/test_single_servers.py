"""Replies that describe one server never make two of it."""

import json

import pytest

from supportable import Advisor
from supportable.evidence.plain_values import deployment_from, with_answers
from supportable.evidence.read import Reading
from supportable.facts.deployment import Deployment
from supportable.serve.storage.knowledge import StoredEvidence
from supportable.serve.use_cases.merging import apply_answers

SYSTEM, NO_CLUSTER = {"nodes.os.release": "Ubuntu 22.04"}, {"cluster.service": "none"}


def count_nodes(deployment, *replies):
    """Return the number of nodes after an interview, and after the same replies in the console."""
    known = StoredEvidence(Reading(deployment, (), ()))
    for reply in replies:
        deployment, known = with_answers(deployment, reply), apply_answers(known, reply)
    return len(deployment.nodes), len(known.reading.deployment.nodes)


def test_no_cluster_means_one_node_in_any_order():
    """Nodes that were counted, or that differ, stay."""
    for replies in ([SYSTEM, NO_CLUSTER], [NO_CLUSTER, SYSTEM], [SYSTEM | NO_CLUSTER]):
        assert count_nodes(Deployment("a"), *replies) == (1, 1)
    assert count_nodes(Deployment("a"), {"nodes": 2}, SYSTEM, NO_CLUSTER) == (2, 2)
    nodes = [{"name": "node 1", "os": "RHEL 9"}, {"name": "node 2", "os": "RHEL 7"}]
    assert count_nodes(deployment_from({"nodes": {"partial": True, "items": nodes}}), NO_CLUSTER) == (2, 2)


def test_an_interview_asks_for_the_nodes_where_only_two_are_allowed():
    """The Standard edition of SQL Server has that limit."""
    advisor = Advisor()

    def advise(edition, **more):
        replies = {
            "workload.product": f"SQL Server 2022 {edition} FCI",
            "nodes.os.release": "Windows Server 2022",
            "cluster.service": "WSFC",
        }
        return advisor.check(Deployment("a"), answers=replies | more, as_of="2026-12-30")

    assert "nodes" in [question.field for question in advise("Standard").questions]
    assert "nodes" not in [question.field for question in advise("Enterprise").questions]
    assert advise("Standard", nodes=3).question.field == "workload.possible_owners"


@pytest.mark.system("judges a fleet by all packs")
def test_a_row_that_says_no_cluster_is_not_asked_for_its_software_beside_a_cluster(command, tmp_path):
    rows = ["solo,no cluster", "blank,", "db1,moss", "db2,moss"]
    (tmp_path / "servers.csv").write_text("Server,Cluster,OS\n" + "".join(f"{row},Windows Server 2022\n" for row in rows))

    def is_asked(key):
        answer = json.loads(command("fleet", "explain", "servers.csv", key, "--format", "json", cwd=tmp_path).stdout)["answer"]
        return any("cluster.service" in question["fields"] for question in answer["questions"])

    assert [key for key in ("solo", "blank", "moss") if is_asked(key)] == ["blank"]
