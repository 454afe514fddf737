"""Typed questions: the facts that they state, the unrecognised words, and their answers."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from command_runs import json_answer
from supportable.ask.deployments.reading import deployment_of_words, parse
from supportable.facts.fact import ABSENT

STATED = {
    "Exchange SE on Windows Server 2025, 4-node DAG on VMware": {
        "workload.release": "subscription-edition", "workload.topology": "database-availability-group", "cluster.service": "mscs",
        "nodes.os.release": "windows-server-2025", "nodes.hypervisor": "vmware", "nodes": 4,
    },
    "Is a two-node SLES 15 SP6 HA cluster with diskless SBD supported?": {
        "cluster.sbd": True, "cluster.sbd_devices": 0, "nodes.os.release": "sles-15", "nodes.os.service_pack": 6, "nodes": 2,
    },
    "May I stretch a RHEL 7 cluster over two sites?": {
        "cluster.geographically_dispersed": True, "cluster.service": "pacemaker", "nodes.os.release": "rhel-7",
    },
    "SQL Server 2022 failover cluster instance on a workgroup cluster, Windows Server 2022": {
        "workload.topology": "failover-cluster-instance", "cluster.workgroup": True, "cluster.service": "mscs",
    },
    "RHEL 9 cluster without SBD and without fencing": {"cluster.sbd": False, "cluster.fencing_enabled": False},
    "Exchange 2019 DAG, witness on a DFS share": {"cluster.witness.on_dfs": True, "workload.release": "2019"},
    "Is Exchange 2016 CU23 supported on Windows Server 2022?": {"workload.cumulative_update": 23, "cluster.service": ABSENT},
    "Two-node RHEL 9 cluster on physical servers, IPMI fencing, one node per data centre, 5 ms latency": {
        "nodes.virtual": False, "cluster.fencing_devices": 1, "nodes.fencing_device": True, "cluster.geographically_dispersed": True,
        "cluster.round_trip_ms": 5, "nodes.os.edition": None,
    },
    "SLES 16.0 cluster with SAPHanaSR": {"workload.hana_agents": "sap-hana-sr", "workload.product": "sap-hana"},
    "SLES 15 SP7 HANA cluster, cost-optimized, SAPHanaSR-angi": {
        "workload.hana_agents": "sap-hana-sr-angi", "workload.hana_scenario": "cost-optimised",
    },
    "RHEL 8 cluster with GFS2 and 20 nodes": {"nodes": 20, "cluster.resilient_storage": True},
    "RHEL 9 cluster with fence_aws": {"nodes.cloud": "aws", "cluster.fencing_devices": 1},
    "Two VMs on two physical hosts, SLES 15 SP7 cluster, SBD with three iSCSI devices": {"nodes.virtual": True, "cluster.sbd_devices": 3},
    "SAP HANA scale-up with system replication, SLES 15 SP7 cluster": {"workload.product": "sap-hana"},
    "RHEL 8 cluster, token timeout of 400000 ms": {"cluster.token_timeout_ms": 400_000, "cluster.round_trip_ms": None},
    "Exchange 2019 DAG in our data center on Windows Server 2022": {"nodes.os.edition": None, "cluster.geographically_dispersed": None},
    "Windows Server 2022 Hyper-V cluster with Storage Spaces Direct": {"cluster.storage_spaces_direct": True, "cluster.service": "mscs"},
}  # fmt: skip


def stated(text: str) -> dict[str, object]:
    """Return every fact that a text states, taking node facts from the first node."""
    made = deployment_of_words(text)
    nodes = made.listing("nodes")
    return {**made.values, **(nodes.items[0].values if nodes.items else {}), **({"nodes": len(nodes.items)} if nodes.complete else {})}


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("text", STATED)
def test_a_sentence_is_parsed_into_the_expected_facts(text):
    """Every expected fact is found, and no relevant word is left unrecognised."""
    found = stated(text)

    assert {name: found.get(name) for name in STATED[text]} == STATED[text]
    assert [part.typed for part in deployment_of_words(text).parsed_phrases if not part.values] == []


@pytest.mark.parametrize(
    "text", ["RHEL 9 and RHEL 8 nodes in one cluster", "a cluster of RHEL 8 and 9 nodes", "RHEL 8 and RHEL 9 servers, one cluster"]
)
def test_a_release_before_nodes_is_not_a_node_count(text):
    """`RHEL 8 nodes` are nodes with RHEL 8, not eight."""
    nodes = deployment_of_words(text).listing("nodes")

    assert {node.values.get("nodes.os.release") for node in nodes.items} == {"rhel-8", "rhel-9"}
    assert not nodes.complete


@pytest.mark.parametrize(
    ("text", "field", "values"),
    [
        ("SLES 15 SP6 and SP7 nodes in one cluster", "nodes.os.service_pack", {6, 7}),
        ("SLES 15 SP6 and SLES 15 SP7 in one cluster", "nodes.os.service_pack", {6, 7}),
        ("Pacemaker cluster of RHEL 9.4 and 9.6", "nodes.os.minor_release", {4, 6}),
        ("RHEL 9 and SLES 15 in one cluster", "nodes.os.release", {"rhel-9", "sles-15"}),
        ("RHEL 9.4 and SBD cluster", "nodes.os.minor_release", {4}),
    ],
)
def test_linux_releases_joined_by_and_are_different_nodes(text, field, values):
    """Releases, minor releases and service packs joined by `and` are two kinds of nodes."""
    assert {node.values.get(field) for node in deployment_of_words(text).listing("nodes").items} == values


def test_two_releases_joined_by_and_are_two_kinds_of_nodes():
    """`2019 and 2022` are members that differ; `2019 or 2022` are two systems."""
    both = deployment_of_words("Exchange SE DAG with members on Windows Server 2019 and Windows Server 2022")
    either = parse("Exchange SE DAG on Windows Server 2019 or Windows Server 2022")

    assert {node.values["nodes.os.release"] for node in both.listing("nodes").items} == {"windows-server-2019", "windows-server-2022"}
    assert [system.label for system in either.systems] == ["Windows Server 2019", "Windows Server 2022"]


@given(st.text(st.sampled_from("ab 2019\n\t,.?()äß-|<>&\x1b\U0001f600SQLRHE"), max_size=80))
def test_any_text_can_be_parsed(text):
    """Arbitrary text gives a deployment and raises no error."""
    assert deployment_of_words(text).name == "your question"


@pytest.mark.sampled(one_in=6)
@pytest.mark.parametrize(
    ("words", "status"),
    [
        ("Is Exchange 2016 CU23 supported on Windows Server 2022?", "not-supported"),
        ("RHEL 9 HA cluster, stonith disabled", "not-supported"),
        ("Exchange SE DAG on Windows Server 2025, credential guard: no", "supported"),
        ("Exchange SE DAG with members on Windows Server 2019 and Windows Server 2022", "not-supported"),
        ("which SQL Server runs on Windows Server 2025", "supported"),
        ("SQL Server 2022 Standard availability group with three replicas", "not-supported"),
        ("replicas of a SQL Server 2022 availability group on domain controllers", "not-supported"),
    ],
)
def test_ask_answers_without_an_interview(words, status):
    """`ask` prints the same JSON as `check`, with the question's words as the source of each fact."""
    found = json_answer("ask", words, "--as-of", "2026-12-18", "--known", "2026-12-18")

    assert found["status"] == status
    # What was implied has its reason in place of words.
    words += "".join(entry["words"] for entry in found["understood"] if entry["implied"])
    assert all(place["file"] is None and place["words"] in words for finding in found["findings"] for place in finding["where"])


def test_an_empty_question_is_a_usage_error(command):
    """`ask` without words says what to write."""
    run = command("ask")

    assert run.returncode == 2 and "no question given" in run.stderr
