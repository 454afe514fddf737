"""A system that counts one node, or has no cluster, is not asked for cluster software. One that only names a node is."""

import pytest

from supportable import Advisor
from supportable.ask.deployments.reading import parse
from supportable.evidence.plain_values import deployment_from
from supportable.facts.fact import ABSENT

DAY = "2027-01-08"
SERVICE = "cluster.service"
SYSTEMS = [
    {"os": "Windows Server 2012 R2", "application": "SQL Server 2014 SP3", "programs": ["Tomcat 8.5"]},
    {"os": "Windows Server 2022", "application": "Exchange SE"},
    {"os": "Ubuntu 24.04", "application": "PostgreSQL 16"},
    {"os": "RHEL 9", "application": "Tomcat 11"},
    {"os": "Debian 13"},
]


def is_asked(answer):
    return any(SERVICE in question.fields for question in answer.questions)


@pytest.mark.parametrize("system", SYSTEMS, ids=lambda system: system["os"])
def test_one_node_has_the_answer_of_no_cluster(system):
    one, none = (Advisor().check(deployment_from(system | more), as_of=DAY).answer for more in ({"nodes": 1}, {"cluster": "none"}))

    assert (one.status, one.group, one.headline) == (none.status, none.group, none.headline)
    assert not is_asked(one) and not is_asked(none)


def test_a_list_with_one_name_may_be_part_of_a_cluster():
    assert is_asked(Advisor().check(deployment_from({"os": "Debian 13", "nodes": ["db1"]}), as_of=DAY).answer)


@pytest.mark.parametrize(
    "system",
    [
        {"os": "Azure Local"},
        {"os": "RHEL 9", "cluster": {"fencing_enabled": True}},
        {"os": "Debian 13", "cluster": {"service": "Acme Guard"}},
        {"os": "Windows Server 2022", "application": "SQL Server 2022", "topology": "failover cluster instance"},
    ],
    ids=lambda system: system["os"],
)
def test_a_cluster_of_one_node_stays_a_cluster(system):
    assert deployment_from(system | {"nodes": 1}).values.get(SERVICE) is not ABSENT


@pytest.mark.parametrize(
    ("words", "is_cluster"),
    [
        ("Debian 13, single node", False),
        ("PostgreSQL 16 on Ubuntu 24.04, 1 node", False),
        ("RHEL 9 with 1 node", False),
        ("Oracle 19c on Oracle Linux 8, one node", False),
        ("Oracle 19c on Oracle Linux 8, a single node", False),
        ("Oracle 19c on Oracle Linux 8, just one server, physical", False),
        ("RHEL 9 with one node?", False),
        ("RHEL 9 cluster with one node", True),
        ("single node RHEL 9 cluster", True),
    ],
)
def test_a_question_counts_like_a_file(words, is_cluster):
    answer = Advisor().ask(words, as_of=DAY).answer

    assert any(part.fields.get(SERVICE) is ABSENT for part in answer.understood) is not is_cluster
    assert not is_asked(answer)


@pytest.mark.parametrize(
    ("words", "count"),
    [
        ("RHEL 9, one server", 1),
        ("RHEL 9 cluster with only one node.", 1),
        ("RHEL 9 cluster, one node is down", None),
        ("RHEL 9 cluster, the disk is visible to one node", None),
        ("RHEL 9 cluster, two sites, each with one node", None),
        ("RHEL 9 cluster, we start with one node, then the other", None),
    ],
)
def test_the_word_one_counts_the_nodes_only_if_it_singles_none_out(words, count):
    nodes = parse(words).deployment.node_list

    assert (len(nodes.items) if nodes.complete else None) == count
