"""Answers for Windows clusters from facts alone, without a typed question."""

import pytest

from supportable import Advisor

DAY = "2026-12-18"
ADVISOR = Advisor()
POOL = {"storage_spaces_direct": True}
VSPHERE = {"hypervisor": "vmware", "hypervisor_version": "8.0.3"}


def answer(cluster, node, *, product="file-server", release="windows-server-2019", size=2, **more):
    nodes = [{"name": f"N{number}", "os": {"release": release}, **node} for number in range(size)]
    facts = {"workload": {"product": product}, "cluster": {"service": "mscs", **cluster}, "nodes": nodes, **more}
    return ADVISOR.check(facts, as_of=DAY, known=DAY).answer


@pytest.mark.parametrize(
    ("clause", "cluster", "node"),
    [
        ("storage-architectures.no-san-before-2022", POOL, {"virtual": False, "data_storage": "iscsi"}),
        ("storage-replica-faq.no-stretched-pool", {**POOL, "geographically_dispersed": True}, {}),
        ("wsfc-multi-writer.never", {"shared_storage": "vmdk-multi-writer"}, VSPHERE),
        ("snapshot-limitations.shared-disks", {"shared_storage": "rdm-physical"}, {**VSPHERE, "virtual_machine_snapshots": True}),
    ],
)
def test_a_storage_fault_fails_with_a_citation(clause, cluster, node):
    """The facts that name a fault are enough for the finding, and without them the cluster is supported."""
    assert [finding.clause for finding in answer(cluster, node).findings] == [clause]
    assert answer({}, {}).status == "supported"


@pytest.mark.parametrize("product", ["hyper-v", "file-server", "other"])
@pytest.mark.parametrize(("run", "status"), [("none", "limited"), ("full-run", "supported")])
def test_a_major_change_needs_a_new_validation(product, run, status):
    """For any application, an earlier validation does not cover a node that was added afterwards."""
    changes = [{"change": "node-added", "validated_by": run}]

    assert answer({"validation": "passed"}, {}, product=product, release="windows-server-2025", changes=changes).status == status


def test_the_host_release_matters_only_outside_azure():
    """Nothing is asked or assumed about Azure's hosts; elsewhere an old host is not supported."""
    in_azure = answer({}, {"cloud": "azure"}, release="windows-server-2025")
    on_premises = answer({}, {"hypervisor": "hyper-v", "hypervisor_version": "2019"}, release="windows-server-2025")

    assert (in_azure.status, on_premises.status) == ("supported", "not-supported")
    assert "nodes.hypervisor_version" not in [name for entry in (*in_azure.assumed, *in_azure.questions) for name in entry.fields]


def test_at_most_five_nodes_may_share_disks_on_vsphere():
    """Shared disks on more nodes than the vSphere guide allows are not supported."""
    assert [answer({"shared_storage": "rdm-physical"}, VSPHERE, size=size).status for size in (5, 6)] == ["supported", "not-supported"]


@pytest.mark.parametrize(
    ("clause", "cluster", "more"),
    [
        ("cluster-validation.enough-tests", {}, {"changes": [{"change": "node-added", "validated_by": "run-without-storage"}]}),
        ("cluster-validation.after-a-restore", {}, {"changes": [{"change": "restored-from-backup", "validated_by": "none"}]}),
        ("file-share-witness.not-on-dfs-in-azure-local", {"witness": {"on_dfs": True}}, {"release": "azure-local"}),
        ("azure-local-comparison.one-site", {"geographically_dispersed": True}, {"release": "azure-local"}),
    ],
)
def test_a_failing_question_also_fails_as_facts(clause, cluster, more):
    """A fault that has a field is also detected in a deployment file."""
    assert [finding.clause for finding in answer(cluster, {}, product="hyper-v", **more).findings] == [clause]


def test_a_guest_is_supported_no_longer_than_its_host():
    """If the host reaches end of support before its guest, the answer is valid until the host's date."""
    assert answer({}, {"hypervisor": "hyper-v", "hypervisor_version": "2016"}).until == "2027-01-12"


@pytest.mark.parametrize("release", ["2511", "2602", "2607", "2612"])
def test_no_release_of_azure_local_is_supported_after_its_six_months(release):
    """A release is named after its month, and is no longer reported as supported from the seventh month after that."""
    year, month = divmod(2000 * 12 + int(release[:2]) * 12 + int(release[2:]) + 6, 12)

    assert ADVISOR.ask(f"Azure Local {release}", as_of=f"{year}-{month + 1:02}-01", known="2026-12-25").answer.status != "supported"


def test_a_san_beside_the_pool_is_supported_with_a_condition():
    """From Windows Server 2022, a SAN may be used alongside the pool but not in it; if that is unstated, it is asked."""
    on_a_san = {"virtual": False, "data_storage": "iscsi"}
    beside, pooled = (answer({**POOL, **more}, on_a_san, release="windows-server-2022") for more in ({}, {"san_in_pool": True}))

    assert (beside.status, pooled.status) == ("supported", "not-supported")
    assert set(beside.requirements) == {"the nodes run the Datacenter edition", "the SAN disks are not in the pool"}


HOSTS = {"product": "hyper-v"}
AZURE_LOCAL = {"release": "azure-local"}
ON_RDM = {"shared_storage": "rdm-physical"}


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("status", "cluster", "node", "more"),
    [
        ("not-covered", {}, {"data_storage": "direct-attached"}, HOSTS),
        ("supported", POOL, {"data_storage": "direct-attached"}, {**HOSTS, "release": "windows-server-2025"}),
        ("supported", {}, {"data_storage": "network-attached"}, HOSTS),
        ("not-supported", {"shared_storage": "nfs"}, {}, HOSTS),
        ("not-covered", {"shared_storage": "nfs"}, {"hypervisor": "hyper-v"}, {}),
        ("not-covered", {"shared_storage": "vhd-set"}, {"cloud": "azure"}, {}),
        ("not-covered", {"shared_storage": "azure-shared-disk"}, {"cloud": "aws"}, {}),
        ("not-supported", {"functional_level": "windows-server-2022"}, {}, {}),
        ("supported", {"functional_level": "windows-server-2016"}, {}, {}),
        ("not-covered", {"functional_level": "windows-server-2012-r2"}, {}, {}),
        ("not-covered", {"shared_storage": "vhd-set"}, {"hypervisor": "nutanix-ahv"}, {}),
        ("limited", {"validation": "none"}, {"os": AZURE_LOCAL}, HOSTS),
        ("not-covered", {}, {"os": AZURE_LOCAL}, {**HOSTS, "changes": [{"change": "node-added", "validated_by": "none"}]}),
        ("not-covered", {"san_in_pool": True}, {}, {}),
        ("not-supported", {"witness": {"in_domain": True, "os": {"release": "windows-server-2003"}}}, {}, {}),
        ("not-covered", {**ON_RDM, "scsi_bus_sharing": "virtual"}, VSPHERE, {}),
        ("not-covered", {**ON_RDM, "within_hypervisor_limits": False}, VSPHERE, {}),
        ("open", {**ON_RDM, **POOL}, VSPHERE, {}),
        ("not-supported", {}, {"os": {**AZURE_LOCAL, "build": "10.0.25398"}}, HOSTS),
        ("open", {}, {"os": {**AZURE_LOCAL, "build": "10.0.26100"}}, HOSTS),
        ("not-covered", {}, {"os": AZURE_LOCAL, "cluster_disks": "dynamic"}, HOSTS),
        ("supported", {}, {"os": {"release": "windows-server-2019", "edition": "hyper-v-server"}}, HOSTS),
        ("not-supported", {**POOL, "witness": {"kind": "disk"}}, {"os": {}}, {}),
        ("not-supported", {}, {"os": {}}, {"size": 65}),
    ],
)
def test_one_fact_outside_the_guides_prevents_support(status, cluster, node, more):
    """A value that the guides exclude or omit is never supported, while a similar one that they describe is."""
    assert answer(cluster, node, **more).status == status
