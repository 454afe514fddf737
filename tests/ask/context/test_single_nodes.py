"""Words are read of the thing that they describe: one node, the operating system, the hypervisor."""

import pytest

from supportable import Advisor
from supportable.ask.deployments.reading import parse
from supportable.facts.fact import ABSENT

WINDOWS = "Windows Server 2022 cluster"


def list_unread(deployment):
    return [words.typed for words in deployment.parsed_phrases if not words.meaning]


@pytest.mark.parametrize(
    ("words", "field", "values"),
    [
        (f"{WINDOWS}, one node is physical and the other is a VM", "nodes.virtual", [False, True]),
        (f"{WINDOWS}, one node on VMware, the other on Hyper-V", "nodes.hypervisor", ["vmware", "hyper-v"]),
        ("RHEL 9 cluster, one node in Azure, one node on premises", "nodes.cloud", ["azure", ABSENT]),
        ("RHEL 9 cluster, one node is x64, the other is ARM64", "nodes.os.architecture", ["x64", "arm64"]),
        ("SLES 15 Service Pack 4, 2 nodes", "nodes.os.service_pack", [4, 4]),
        (f"{WINDOWS} on KVM, on premises", "nodes.cloud", [ABSENT, ABSENT]),
        (f"{WINDOWS} on KVM, the hypervisor is not validated", "nodes.hypervisor_validated", [False, False]),
    ],
)
def test_each_node_gets_its_value(words, field, values):
    deployment = parse(words).deployment

    assert [node.values.get(field) for node in deployment.nodes] == values
    assert list_unread(deployment) == []


@pytest.mark.parametrize(
    ("system", "clause"),
    [
        (f"{WINDOWS} in Azure", "one node without MPIO"),
        ("Exchange SE DAG on Hyper-V", "one node has no dynamic memory"),
        ("RHEL 7.9 cluster", "one node has ELS"),
        ("RHEL 9 cluster in Azure", "one node is on premises"),
    ],
)
def test_what_holds_for_one_node_is_not_taken_for_all(system, clause):
    assert clause in list_unread(parse(f"{system}, {clause}").deployment)


def test_a_rule_on_the_number_of_nodes_hides_no_other_problem():
    answer = Advisor().ask("Pacemaker, RHEL 8, clvmd, 1 node", as_of="2026-12-30").answer

    assert {finding.text for finding in answer.findings} == {
        "Shared LVM uses clvmd for locking.",
        "The cluster's only member uses DLM or GFS2.",
    }
