"""No assumption contradicts a stated fact or concerns another platform."""

import re
from functools import cache

import pytest

from supportable import Advisor
from supportable.authoring.commands.work_lists import load_systems
from supportable.evidence.plain_values import deployment_from, with_answers
from supportable.facts.fields import family_of

DAY = "2026-12-27"
ADVISOR = Advisor()
EXCEPT = " (except as stated)"

DENIED_BY = {
    ("cluster.workgroup", True): "member servers|in Active Directory|writable domain controller|same forest|no workgroup",
    ("nodes.domain_role", "stand-alone-server"): "in Active Directory|writable domain controller|same forest|no workgroup",
    ("cluster.witness.kind", "cloud"): "Windows server in the same forest|with a witness server",
    ("cluster.witness.kind", "disk"): "Windows server in the same forest|with a witness server",
    ("cluster.service", "expresscluster"): "only the distribution's kernel modules",
    ("nodes.third_party_kernel_module", True): "only the distribution's kernel modules",
    ("nodes.host_virtual_processors_percent", 150): "overcommitted",
    ("nodes.virtual_machine_snapshots", True): "the machines are physical|no snapshots",
    ("nodes.dynamic_memory", True): "the machines are physical|dynamic memory",
    ("cluster.shared_storage", "rdm-physical"): "the machines are physical|share no disks",
    ("cluster.shared_storage", "vmdk-multi-writer"): "the machines are physical|share no disks",
}
"""Facts, and the words that an assumption beside them must not have (model-labelled)."""

OF_WINDOWS = "domain|Active Directory|forest|Windows|NTFS|Storage Spaces|Credential Guard|cluster validation"
OF_LINUX = "kernel|distribution|[Cc]orosync|SBD|XFS|Red Hat|SUSE"


def assumed(deployment):
    return [entry.text for entry in ADVISOR.check(deployment, as_of=DAY, known=DAY).answer.assumed]


def is_windows(deployment):
    return {family_of(node.values.get("nodes.os.release")) for node in deployment.listing("nodes").items} == {"windows"}


def is_linux(deployment):
    families = {family_of(node.values.get("nodes.os.release")) for node in deployment.listing("nodes").items}
    return families <= {"rhel", "sles", "ubuntu", "oracle-linux", "debian"}


@cache
def kinds_of_systems():
    """Return one typical system that has assumptions for each operating system family, application and cluster software."""
    kinds = {}
    for deployment in (system.deployment for system in load_systems()):
        kind = (is_windows(deployment), deployment.values.get("workload.product"), deployment.values.get("cluster.service"))
        if kind not in kinds and assumed(deployment):
            kinds[kind] = deployment
    return tuple(kinds.values())


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize(("field", "value"), DENIED_BY)
def test_no_assumption_denies_a_stated_fact(field, value):
    """The fact is added to each kind of typical system. An assumption may go on if it says that the fact is an exception."""
    texts = {text for deployment in kinds_of_systems() for text in assumed(with_answers(deployment, {field: value}))}

    assert [text for text in texts if re.search(DENIED_BY[field, value], text) and not text.endswith(EXCEPT)] == []


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize("service", [None, "lifekeeper", "expresscluster", "veritas-cluster-server", "dxenterprise"])
def test_no_assumption_concerns_another_platform(service):
    """The typical systems are tried as they are, and with cluster software that runs on both Windows and Linux."""
    systems = [system.deployment for system in load_systems()] if service is None else kinds_of_systems()
    wrong = set()
    for deployment in (with_answers(system, {"cluster.service": service}) for system in systems):
        if is_windows(deployment) or is_linux(deployment):
            foreign = OF_LINUX if is_windows(deployment) else OF_WINDOWS
            wrong |= {text for text in assumed(deployment) if re.search(foreign, text)}

    assert wrong == set()


def test_an_assumption_about_some_nodes_names_the_others_as_exceptions():
    """One node is stated to be virtual, so the machines are not simply physical."""
    nodes = [{"name": "a", "hypervisor": "KVM"}, {"name": "b"}]

    assert f"the machines are physical{EXCEPT}" in assumed(deployment_from({"cluster": "Pacemaker", "os": "RHEL 9", "nodes": nodes}))


def test_a_fact_that_breaks_a_rule_is_not_assumed_to_be_as_required():
    """Two nodes need a witness, and none is stated."""
    texts = assumed(
        deployment_from({"cluster": {"service": "WSFC", "witness": {"kind": "none"}}, "os": "Windows 2022", "nodes": ["a", "b"]})
    )

    assert [text.endswith(EXCEPT) for text in texts if "witness where one is needed" in text] == [True]
