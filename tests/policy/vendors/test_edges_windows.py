"""Deployments for which a rule of Microsoft's failover clusters or of vSphere once gave another status than its document."""

from supportable import Advisor

DAY = "2026-12-26"
POOL = {"storage_spaces_direct": True}
PHYSICAL = {"virtual": False, "data_storage": "direct-attached"}
VSPHERE = {"virtual": True, "hypervisor": "vmware", "hypervisor_version": "8.0.3"}
FCI = {"product": "sql-server", "release": "sql-server-2022", "topology": "failover-cluster-instance"}
AZURE_MPIO = {"cloud": "azure", "multipath_software": "MPIO"}
OLD_HOST = {"virtual": True, "hypervisor": "hyper-v", "hypervisor_version": "2012 R2"}
NO_CLUSTER = {"service": "none", "shared_storage": "none"}
CONTROLLER = {"domain_role": "domain-controller"}


def windows(cluster=None, node=None, *, size=2, release="windows-server-2019", workload=None, **more):
    nodes = [{"os": {"release": release}, **(node or {})} for _ in range(size)]
    return {"workload": workload or {"product": "hyper-v"}, "cluster": {"service": "mscs", **(cluster or {})}, "nodes": nodes, **more}


def file_server(cluster=None, node=None, **more):
    return windows(cluster, node, workload={"product": "file-server"}, **more)


def on_vsan(cluster=None, node=None):
    nodes = [{**VSPHERE, "os": {"release": "sles-15", "service_pack": 7}, **(node or {})} for _ in range(2)]
    return {"cluster": {"service": "pacemaker", "shared_storage": "vsan", **(cluster or {})}, "nodes": nodes}


def azure_local(**os):
    return windows(node={"os": {"release": "azure-local", **os}})


def changed(change, run):
    return [{"change": change, "validated_by": run}]


def rolling(*releases):
    return {**file_server({"rolling_upgrade": "operating-system"}), "nodes": [{"os": {"release": release}} for release in releases]}


STRETCHED = windows(
    {"geographically_dispersed": True, "storage_spaces_direct": False},
    size=4,
    release="windows-server-2022",
    workload={"product": "file-server", "topology": "scale-out-file-server"},
)
SAN_ONLY = windows({"storage_spaces_direct": False}, size=20, release="azure-local")

# The deployment, the day, the status, and the clause that must be among the findings.
CASES = [
    (windows(POOL, {**PHYSICAL, "multipath_software": "MPIO"}, size=4), DAY, "not-supported", "storage-spaces-direct.no-multipath"),
    (windows(POOL, PHYSICAL, size=4), DAY, "supported", None),
    (on_vsan(node={"saved_state": True}), DAY, "not-supported", "kb326781.multi-writer"),
    (on_vsan({"scsi_bus_sharing": "physical"}), DAY, "not-supported", "kb433580.multi-writer"),
    (on_vsan({"shared_storage": "vmdk-multi-writer"}, {"saved_state": True}), DAY, "not-supported", "kb1034165.no-suspend"),
    (on_vsan(), DAY, "supported", None),
    (file_server({"shared_storage": "in-guest-iscsi"}, AZURE_MPIO), DAY, "not-supported", "azure-virtual-machines.no-multipath"),
    (file_server(), "2023-01-01", "supported", None),
    (file_server(node=CONTROLLER), "2023-01-01", "not-covered", None),
    (file_server(node=CONTROLLER), "2025-01-15", "limited", "create-failover-cluster.no-domain-controller"),
    (STRETCHED, DAY, "supported", None),
    (file_server({"witness": {"kind": "file-share", "is_member": True}}), DAY, "supported", None),
    (rolling("windows-server-2008-r2", "windows-server-2012-r2"), "2019-12-01", "not-supported", "cluster-rolling-upgrade.from-2012-r2"),
    (windows(changes=changed("storage-firmware-updated", "none")), DAY, "limited", "cluster-validation.smaller-changes"),
    (windows(changes=changed("storage-firmware-updated", "run-on-one-lun")), DAY, "supported", None),
    (windows(workload=FCI, changes=changed("switch-replaced", "none")), DAY, "limited", "cluster-validation.enough-tests"),
    (file_server({"shared_storage": "rdm-physical"}, VSPHERE, size=6), DAY, "not-supported", "kb313472.nodes"),
    (file_server({"version": "99.1"}), DAY, "not-covered", None),
    (file_server({"version": "2031"}), DAY, "not-covered", None),
    (file_server({"version": "10.0.17763"}), DAY, "supported", None),
    (azure_local(build="20349.3091"), DAY, "not-supported", "azure-local-releases.build-after-23h2"),
    (azure_local(build="26100.7171"), DAY, "not-supported", "azure-local-releases.build-after-2602"),
    (azure_local(build="10.0.26100"), DAY, "open", None),
    (azure_local(build="10.0.26100", recent_release=True), DAY, "supported", None),
    (file_server(NO_CLUSTER, AZURE_MPIO, size=1), DAY, "not-supported", "azure-virtual-machines.no-multipath"),
    (file_server(node=OLD_HOST), "2026-10-13", "limited", "windows-guests-on-hyper-v.hosts-in-support"),
    (file_server(node=OLD_HOST), "2026-10-14", "not-supported", None),
    (SAN_ONLY, "2025-12-01", "not-supported", "azure-local-requirements.sixteen-before-2026"),
]


def test_each_deployment_has_the_status_that_its_document_gives():
    """The cases include deployments just outside an exception, a scope or a date range."""
    advisor, wrong = Advisor(), []
    for number, (facts, day, status, clause) in enumerate(CASES):
        answer = advisor.check(facts, as_of=day, known=DAY).answer
        if answer.status != status or (clause and clause not in [finding.clause for finding in answer.findings]):
            wrong.append(f"case {number} is {answer.status}, not {status}: {answer.headline}")

    assert wrong == []
