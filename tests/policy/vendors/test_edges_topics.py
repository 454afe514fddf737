"""Topic rules of Microsoft, Broadcom and SUSE that once gave another status than the wording of their documents."""

from supportable import Advisor

DAY = "2026-12-26"
ADVISOR = Advisor()


def cluster(service, workload, node, uses=None, **facts):
    return {"workload": workload, "cluster": {"service": service, **facts}, "nodes": [node, node], "uses": uses or {}}


def hyper_v(*topics, edition="datacenter", **values):
    node = {"os": {"release": "windows-server-2025", "edition": edition}}
    return cluster("mscs", {"product": "hyper-v"}, node, dict.fromkeys(topics, True), **values)


def pool(terabytes):
    return {**hyper_v(storage_spaces_direct=True), "uses": {"pool-capacity-gb": terabytes * 1024}}


def sles(topic, workload=None, service_pack=7):
    node = {"os": {"release": "sles-15", "service_pack": service_pack, "edition": "for-sap"}}
    return cluster("pacemaker", workload or {"product": "other"}, node, {topic: True})


HANA = {"product": "sap-hana", "topology": "scale-up-system-replication"}
RHEL_ON_VSPHERE = {"hypervisor": "vmware", "hypervisor_version": "8.0.3", "os": {"release": "rhel-9", "minor_release": 6}}

# The deployment, and the status.
CASES = [
    (hyper_v("lun-shared-between-clusters"), "supported"),
    (hyper_v("witness-disk-with-data"), "supported"),
    (hyper_v("witness-disk-dynamic"), "limited"),
    (hyper_v("cluster-aware-updating", "other-automatic-updates"), "supported"),
    (hyper_v("domain-based-dfs-namespace"), "not-supported"),
    (hyper_v("nfs"), "not-supported"),
    (hyper_v("gpu-partitioning", edition="standard"), "limited"),
    (hyper_v("highly-available-vm-with-device"), "supported"),
    (pool(4000), "supported"),
    (pool(4001), "not-supported"),
    (cluster("pacemaker", {"product": "other"}, RHEL_ON_VSPHERE, shared_storage="rdm-virtual"), "not-supported"),
    (sles("fence-kdump-with-sbd"), "not-supported"),
    (sles("clvmd"), "limited"),
    (sles("hana-monitoring-off", HANA), "not-supported"),
    (sles("hana-autostart", {**HANA, "topology": "scale-out-system-replication"}), "not-supported"),
    (sles("hana-read-enabled-secondary", {**HANA, "hana_scenario": "cost-optimised"}), "limited"),
]


def test_each_topic_has_the_status_that_its_wording_gives():
    """A recommendation leaves the status unchanged, "must" limits support, and "not supported" ends it."""
    assert [ADVISOR.check(facts, as_of=DAY, known=DAY).answer.status for facts, _ in CASES] == [status for _, status in CASES]


def test_a_sentence_applies_from_the_date_on_which_it_was_added():
    """A rule that is newer than its document does not apply retroactively."""
    facts = sles("hana-manual-actions", HANA, service_pack=5)
    found = [ADVISOR.check(facts, as_of=day, known=DAY).answer.findings for day in ("2024-09-25", "2024-09-26")]

    assert [any("no-manual-actions" in finding.clause for finding in findings) for findings in found] == [False, True]


def test_advice_is_a_note_where_no_application_is_named():
    """A recommendation that is not followed is shown, and the answer is still supported."""
    node = {"os": {"release": "windows-server-2022"}}
    answer = ADVISOR.check(cluster("mscs", {}, node, witness={"is_member": True}), as_of=DAY, known=DAY).answer

    assert answer.status == "supported"
    assert {note.clause for note in answer.advice} == {"quorum-witness.not-on-a-node"}
