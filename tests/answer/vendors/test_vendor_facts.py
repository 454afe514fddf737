"""Answers from facts alone, without a typed question, for the vendors of hosts, clouds, databases and cluster software."""

import pytest

from supportable import Advisor

DAY = "2026-12-18"
ADVISOR = Advisor()
WINDOWS = {"os": "Windows Server 2022"}
VSPHERE = {**WINDOWS, "hypervisor": "vmware", "hypervisor_version": "8.0.3"}
PHYSICAL = {**WINDOWS, "virtual": False}
FILES = {"product": "file-server", "production": True}
RDM = {"service": "mscs", "shared_storage": "rdm-physical"}
EBS = {"service": "mscs", "shared_storage": "ebs-multi-attach"}
GALERA = {"release": "mariadb-11.4", "topology": "galera-cluster"}
RAC = {"release": "oracle-database-19c", "topology": "real-application-clusters"}
RHEL = {"os": "RHEL 9.4"}
ON_ORACLES_KVM = {"os": "Oracle Linux 8.10", "hypervisor": "oracle-linux-kvm"}


def answer(workload, cluster, nodes, day=DAY):
    named = [{"name": f"N{number}", **node} for number, node in enumerate(nodes)]
    return ADVISOR.check({"workload": workload, "cluster": cluster, "nodes": named}, as_of=day, known=DAY).answer


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("clause", "workload", "cluster", "nodes"),
    [
        ("wsfc-shared-storage.no-production-on-one-host", FILES, {**RDM, "nodes_share_host": True}, [VSPHERE] * 2),
        ("wsfc-limitations.no-overcommitment", FILES, RDM, [{**VSPHERE, "dynamic_memory": True}] * 2),
        ("wsfc-vvol.no-physical-nodes", FILES, {**RDM, "shared_storage": "vvol"}, [VSPHERE, PHYSICAL]),
        ("ebs-multi-attach.one-zone", FILES, {**EBS, "geographically_dispersed": True}, [{**WINDOWS, "cloud": "aws"}] * 2),
        ("oracle-clusterware-guide.guests-share-storage", RAC, {"shared_storage": "none"}, [ON_ORACLES_KVM] * 2),
        ("galera-variants.odd-members", GALERA, {"quorum_devices": 0, "sites": 3}, [RHEL] * 4),
        (
            "lifekeeper-upgrade.one-version-installed",
            {"product": "other"},
            {"service": "lifekeeper"},
            [{**RHEL, "cluster_stack_version": version} for version in ("9.9.0", "9.8.1")],
        ),
        (
            "primecluster-guide.different-hosts",
            {"product": "other"},
            {"service": "primecluster", "version": "4.5", "nodes_share_host": True},
            [{**RHEL, "hypervisor": "kvm"}] * 2,
        ),
    ],
)
def test_an_excluded_practice_in_a_field_fails_with_a_citation(clause, workload, cluster, nodes):
    """A configuration that fails as a question also fails as a deployment."""
    assert [finding.clause for finding in answer(workload, cluster, nodes).findings] == [clause]


@pytest.mark.parametrize(
    ("workload", "cluster", "nodes"),
    [
        (FILES, RDM, [VSPHERE, PHYSICAL]),
        (FILES, EBS, [{**WINDOWS, "cloud": "aws"}] * 2),
        (GALERA, {"quorum_devices": 1}, [RHEL] * 2),
        ({**RAC, "version": "19.0.0.0.0"}, {"service": "oracle-clusterware"}, [RHEL] * 2),
        ({"product": "other"}, {"service": "lifekeeper", "version": "9.9.0"}, [RHEL] * 2),
    ],
)
def test_a_typical_cluster_lacks_no_facts(workload, cluster, nodes):
    """A physical node is not asked for virtual machine settings, and a version is accepted as the product prints it."""
    assert answer(workload, cluster, nodes).status == "supported"


def test_a_release_identifies_its_product():
    """A database that is named only by its release is not treated as an application without rules."""
    assert answer({"release": "mysql-8.4"}, {"service": "pacemaker"}, [RHEL] * 2).status == "not-covered"


@pytest.mark.parametrize(("version", "status"), [("6.5.6", "supported"), ("6.7.1", "not-supported")])
def test_a_short_term_release_has_its_own_end_of_support(version, status):
    """A newer release of Nutanix AOS can end before an older one."""
    node = {**WINDOWS, "hypervisor": "nutanix-ahv", "nutanix_aos_version": version}

    assert answer(FILES, {"service": "mscs"}, [node] * 2, day="2024-12-01").status == status
