"""The platform of a Linux cluster: hypervisors, clouds, processors, watchdogs and quorum servers."""

import pytest

from supportable import Advisor

pytestmark = pytest.mark.quick

DAY = "2026-12-25"
ADVISOR = Advisor()
SYSTEMS = ("RHEL 8.10", "RHEL 9", "RHEL 10", "SLES 15 SP7", "SLES 16.0")


def answer(node, *, cluster=None, workload=None, day=DAY):
    nodes = [{"name": name, **node} for name in "abc"]
    facts = {"workload": workload or {"product": "other"}, "cluster": {"service": "pacemaker", **(cluster or {})}, "nodes": nodes}
    return ADVISOR.check(facts, as_of=day, known=DAY).answer


@pytest.mark.parametrize("workload", [{"product": "sap-hana"}, {"release": "sap-hana-2.0"}])
def test_hana_has_its_own_list_of_platforms(workload):
    """Even where SUSE supports its guests, SAP HANA is supported only on platforms that SAP is known to have certified."""

    def status(**platform):
        return answer({"os": "SLES 15 SP7", **platform}, workload=workload).status

    assert {status(hypervisor=hypervisor) for hypervisor in ("hyper-v", "xen", "xenserver")} | {status(cloud="oracle-cloud")} == {
        "not-covered"
    }
    assert {status(hypervisor=hypervisor) for hypervisor in ("kvm", "nutanix-ahv")} == {"open"}
    assert {status(hypervisor="kvm", virtualisation_certified=True), status(cloud="aws")} == {"supported"}


@pytest.mark.parametrize("system", SYSTEMS)
def test_sbd_needs_a_watchdog_and_qnetd_needs_a_separate_machine(system):
    """Leaving them unstated is supported; having no watchdog, or QNetd on a SLES node, is not."""
    assert answer({"os": system}, cluster={"sbd": True, "quorum_devices": 1}).status == "supported"
    # Red Hat's article on watchdogs names RHEL 6 to 9.
    without = "not-covered" if system == "RHEL 10" else "limited"
    assert answer({"os": system, "watchdog": "none"}, cluster={"sbd": True}).status == without
    # Red Hat only advises against QNetd on a node.
    on_a_node = "supported" if system.startswith("RHEL") else "limited"
    assert answer({"os": system}, cluster={"quorum_devices": 1, "witness": {"is_member": True}}).status == on_a_node


@pytest.mark.parametrize(
    ("node", "cluster", "workload"),
    [
        ({"os": {"release": "sles-15", "architecture": "itanium"}}, {}, {}),
        ({"os": "SLES 15 SP7", "cloud": "oracle-cloud"}, {}, {}),
        ({"os": "RHEL 10", "hypervisor": "z-vm"}, {}, {}),
        ({"os": "RHEL 9"}, {"witness": {"kind": "file-share"}}, {}),
        ({"os": "Oracle Linux 9"}, {}, {}),
        ({"os": "Ubuntu 24.04"}, {"service": "serviceguard"}, {"release": "sql-server-2025", "topology": "availability-group"}),
    ],
)
def test_an_unlisted_platform_is_not_covered_and_names_a_document(node, cluster, workload):
    """The answer says which document omits the platform or is missing."""
    found = answer(node, cluster=cluster, workload=workload)

    assert found.status == "not-covered"
    assert found.silent or found.looked_for


@pytest.mark.parametrize(("node", "cluster"), [({}, {"fencing_devices": 0}), ({"fencing_device": False}, {})])
def test_without_a_fencing_device_sbd_is_asked_for(node, cluster):
    """Red Hat has a rule for this case, so the answer asks for more information instead of reporting "not covered"."""
    assert answer({"os": "RHEL 9", **node}, cluster=cluster).status == "open"


def test_oracle_12_2_had_a_period_of_limited_fixes():
    """Support becomes limited when that period starts, although the life-cycle data records only its end."""
    rac = {"release": "oracle-database-12.2", "topology": "real-application-clusters"}
    days = ("2020-11-30", "2020-12-01")
    found = [answer({"os": "RHEL 7.9"}, cluster={"service": "oracle-clusterware"}, workload=rac, day=day).status for day in days]

    assert found == ["supported", "limited"]


@pytest.mark.parametrize(("redundancy", "status"), [("bonding", "supported"), ("teaming", "not-covered"), ("none", "not-supported")])
def test_suse_refuses_no_redundancy_that_its_guide_does_not_mention(redundancy, status):
    """The guide names a bond and a second channel as ways to get two paths."""
    assert answer({"os": "SLES 15 SP7"}, cluster={"links": 1, "link_redundancy": redundancy}).status == status


@pytest.mark.parametrize("system", ["SLES 15 SP7", "SLES 16.0"])
def test_a_stated_fact_is_not_left_as_a_condition(system):
    """With SBD stated, the answer on fence_kdump is not "supported, if another device follows it"."""
    facts = {"cluster": {"service": "pacemaker", "sbd": True}, "os": system, "nodes": 3, "uses": ["fence-kdump"]}

    assert ADVISOR.check(facts, as_of=DAY, known=DAY).answer.status == "not-supported"
