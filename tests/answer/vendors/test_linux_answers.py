"""Answers for Linux clusters that depend on one more fact, on a minor release, or on a system that no policy covers."""

import pytest

from headline_rule import summary_of
from supportable import Advisor
from supportable.answer.make import answer_of
from supportable.checking.check import check

DAY = "2026-12-18"
ADVISOR = Advisor()


@pytest.fixture
def answer_for(tmp_path):
    def answer(system: str, *, nodes: int = 2, cluster: str = "", workload: str = "product: other"):
        listed = "".join(f"  - {{name: n{number}, os: {system}}}\n" for number in range(nodes))
        text = f"deployment: d\nworkload: {{{workload}}}\ncluster: {{service: pacemaker{cluster}}}\nnodes:\n{listed}"
        (tmp_path / "d.yaml").write_text(text)
        return answer_of(check([tmp_path / "d.yaml"], as_of=DAY, known=DAY, cache=tmp_path.parent))

    return answer


@pytest.mark.parametrize(
    ("nodes", "standby", "status"),
    [(13, "", "supported"), (14, "", "open"), (14, "false", "limited"), (31, "true", "supported"), (32, "true", "limited")],
)
def test_a_large_scale_out_needs_standby_nodes(answer_for, nodes, standby, status):
    """Beyond twelve nodes of SAP HANA and a majority maker, SUSE's answer depends on standby nodes."""
    workload = "topology: scale-out-system-replication" + (f", hana_standby_nodes: {standby}" if standby else "")

    assert answer_for("SLES 15 SP7", nodes=nodes, workload=workload).status == status


@pytest.mark.parametrize("system", ["RHEL 8.10", "RHEL 9.6", "RHEL 10.0", "SLES 15 SP7"])
def test_two_nodes_without_a_disk_need_a_tie_breaker(answer_for, system):
    """Diskless SBD on two nodes is supported only with a third vote, which the answer asks for."""
    diskless = ", sbd: true, sbd_devices: 0, watchdog_fencing: true"

    assert answer_for(system, cluster=diskless).status == "open"
    assert answer_for(system, cluster=f"{diskless}, quorum_devices: 1").status == "supported"
    assert answer_for(system, cluster=f"{diskless}, quorum_devices: 0, two_node: true").status in (
        ("not-covered",) if system == "RHEL 10.0" else ("limited", "not-supported")
    )


@pytest.mark.parametrize("name", ["Fedora", "openSUSE Tumbleweed", "openSUSE Leap Micro"])
def test_an_operating_system_without_a_policy_is_not_covered(answer_for, tmp_path, name):
    """The system is reported as not covered and is not asked for again, whether it comes from a file, evidence or a question."""
    # A release of Fedora that exists has an end date.
    (tmp_path / "host.txt").write_text(f"Static hostname: n1\nOperating System: {name} 99\n")
    read = answer_of(check([tmp_path / "host.txt"], as_of=DAY, known=DAY, cache=tmp_path.parent))

    for answer in (answer_for(f"{name} 99"), read, ADVISOR.ask(f"Is Pacemaker on {name} 99 supported?", as_of=DAY).answer):
        assert (answer.status, answer.questions) == ("not-covered", ())
        assert name in answer.headline


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("release", "day", "status", "said"),
    [
        ("RHEL 8.10", DAY, "supported", "31 May 2029"),
        ("RHEL 9.3", DAY, "limited", "30 April 2024"),
        ("RHEL 9.4", DAY, "open", "30 April 2030"),
        ("RHEL 9.4 with EUS", "2026-04-30", "supported", "30 April 2026"),
        ("RHEL 9.4 with EUS", "2026-05-01", "limited", "30 April 2026"),
        ("RHEL 9.3 with EUS", DAY, "limited", "30 April 2024"),
        ("RHEL for SAP 8.8", DAY, "supported", "31 May 2027"),
    ],
)
def test_a_minor_release_has_its_own_dates(release, day, status, said):
    """A minor release of RHEL gets fixes until its own end date, or until the end of purchased extended support."""
    answer = ADVISOR.ask(f"Is {release} still supported?", as_of=day).answer

    assert answer.status == status
    assert said in summary_of(answer)


@pytest.mark.parametrize("system", ["rhel-9, minor_release: 6", "sles-15, service_pack: 7", "sles-16, service_pack: 0"])
@pytest.mark.parametrize("product", ["sap-hana", "sap-s4hana", "sap-netweaver"])
def test_sap_without_the_sap_edition_is_never_supported(answer_for, product, system):
    """Red Hat and SUSE document SAP clusters only for their SAP editions."""
    assert answer_for(f"{{release: {system}, edition: standard}}", workload=f"product: {product}").status != "supported"


@pytest.mark.parametrize(
    ("facts", "node", "missing"),
    [
        ({}, {"hypervisor": "kvm"}, "3131301"),
        ({}, {"hypervisor": "hyper-v"}, "3131321"),
        ({}, {"hypervisor": "vmware", "hypervisor_version": "9.0"}, "3131271"),
        ({}, {"os": "RHEL 10.0", "cloud": "openstack"}, "3131311"),
        ({"geographically_dispersed": True}, {"cloud": "azure"}, "multi-site"),
        ({"transport": "udpu"}, {}, "3071021"),
    ],
)
def test_an_uncovered_red_hat_answer_names_the_missing_policy(facts, node, missing):
    """An answer that is not covered names the one policy that would decide it."""
    nodes = [{"name": name, "os": "RHEL 9.6", **node} for name in "ab"]
    answer = ADVISOR.check({"cluster": {"service": "pacemaker", **facts}, "nodes": nodes}, as_of=DAY, known=DAY).answer

    assert answer.status == "not-covered"
    assert [missing in text for text in answer.looked_for] == [True]


@pytest.mark.parametrize("system", ["SLES 15 SP7", "SLES 16.0", "RHEL 9.6"])
def test_a_cluster_file_system_is_answered_by_facts_alone(answer_for, system):
    """If a vendor ships DLM and the components that need it, the facts are covered without a typed question."""
    assert answer_for(system, cluster=", resilient_storage: true").status == "supported"


@pytest.mark.parametrize(
    ("facts", "node"),
    [
        ({"cluster": {"service": "pacemaker", "fencing_devices": 0, "sbd": False}}, {}),
        ({"cluster": {"service": "pacemaker", "knet_transport": "sctp"}}, {}),
        ({"cluster": {"service": "pacemaker"}}, {"hypervisor": "vmware", "hypervisor_version": "7.0.3", "live_migration": True}),
        ({"cluster": {"service": "pacemaker"}, "workload": {"product": "sap-hana"}}, {"os": "RHEL 9.5"}),
    ],
)
def test_a_failing_question_also_fails_as_facts(facts, node):
    """A deployment file needs no more facts than the question to be reported as not supported."""
    nodes = [{"name": name, "os": "RHEL 9.6", **node} for name in "ab"]

    assert ADVISOR.check({**facts, "nodes": nodes}, as_of="2025-06-01", known=DAY).answer.status in ("limited", "not-supported")


HANA = {"product": "sap-hana"}
RAC = {"product": "oracle-database", "release": "oracle-database-19c", "topology": "real-application-clusters"}
ON_VSPHERE = {"hypervisor": "vmware", "hypervisor_version": "8.0"}
EUS = {"release": "rhel-9", "extended_support": "eus"}


@pytest.mark.parametrize(
    ("system", "workload", "cluster", "node", "status"),
    [
        ({**EUS, "minor_release": 6}, {}, {}, {}, "supported"),
        ({**EUS, "minor_release": 4}, {}, {}, {}, "limited"),
        ({**EUS, "minor_release": 4, "extended_support": "update-services-for-sap"}, {}, {}, {}, "supported"),
        ("RHEL 8.10", {}, {"stack": "cman"}, {}, "not-supported"),
        ("SLES 15 SP7", {}, {"stack": "heartbeat"}, {}, "not-covered"),
        ("SLES 15 SP7", {}, {"sbd_devices": 3}, {}, "supported"),
        ("SLES 15 SP7", {}, {"sbd_devices": 4}, {}, "open"),
        ("RHEL 9.6", {}, {"sbd_disk_plain": False}, {}, "open"),
        ("RHEL 9.6", {}, {"watchdog_fencing": True}, {}, "open"),
        ("RHEL 9.6", {}, {"round_trip_ms": 300}, {}, "supported"),
        ("RHEL 9.6", {}, {"round_trip_ms": 301}, {}, "not-covered"),
        ("SLES 15 SP7", {}, {"round_trip_ms": 10}, {}, "not-covered"),
        ("SLES 15 SP7", {}, {"quorum_devices": 1, "witness": {"is_member": True}}, {}, "limited"),
        ("SLES 15 SP7", {}, {"shared_storage": "rdm-physical"}, {**ON_VSPHERE, "virtual_machine_snapshots": True}, "not-supported"),
        ("SLES 15 SP7", HANA, {}, {"cloud": "azure"}, "supported"),
        ("SLES 15 SP7", {**HANA, "instances": 2}, {}, {"cloud": "azure"}, "not-supported"),
        ("SLES 15 SP7", {**HANA, "instances": 2, "topology": "scale-out-system-replication"}, {}, {}, "not-covered"),
        ("SLES 15 SP7", {"product": "sap-netweaver", "instances": 6}, {}, {"cloud": "azure"}, "not-covered"),
        ({"release": "sles-15", "architecture": "s390x"}, {"release": "sap-hana-2.0"}, {}, {}, "not-supported"),
        ({"release": "sles-15", "architecture": "arm64"}, {"release": "sap-hana-2.0"}, {}, {}, "not-covered"),
        ("RHEL 9.4", {**HANA, "hana_agents": "sap-hana-sr-angi"}, {}, {}, "supported"),
        ("RHEL 9.2", {**HANA, "hana_agents": "sap-hana-sr-angi"}, {}, {}, "not-covered"),
        ("Oracle Linux 8", {**RAC, "edition": "express"}, {"service": "oracle-clusterware"}, {}, "not-covered"),
    ],
)
def test_one_excluded_fact_prevents_support(system, workload, cluster, node, status):
    """An otherwise typical cluster is not supported if one stated fact exceeds what the documents allow."""
    nodes = [{"name": name, "os": system, **node} for name in "ab"]
    facts = {"workload": workload or {"product": "other"}, "cluster": {"service": "pacemaker", **cluster}, "nodes": nodes}

    assert ADVISOR.check(facts, as_of=DAY, known=DAY).answer.status == status


@pytest.mark.parametrize(
    ("sbd", "status"), [({}, "not-supported"), ({"sbd": True}, "open"), ({"watchdog_fencing": True}, "supported")], ids=str
)
def test_one_node_without_a_fencing_device_needs_the_watchdog(sbd, status):
    """If one node has no fencing device while others do, only explicitly stated SBD can replace it."""
    nodes = [{"os": "RHEL 9", "fencing_device": has_device} for has_device in (True, True, False)]

    assert ADVISOR.check({"cluster": {"service": "pacemaker", **sbd}, "nodes": nodes}, as_of=DAY, known=DAY).answer.status == status


def test_rac_is_not_asked_for_its_cluster_software():
    """RAC is installed on Oracle Clusterware."""
    facts = {"workload": {"release": "oracle-database-19c", "topology": "real-application-clusters"}, "nodes": [{"os": "RHEL 8"}] * 2}

    assert ADVISOR.check(facts, as_of=DAY, known=DAY).answer.status == "supported"


@pytest.mark.parametrize(
    ("system", "ended"), [("RHEL 9.2", True), ("RHEL 9.4", True), ("RHEL 9.4 for SAP", False), ("RHEL 8.10", False), ("RHEL 9", False)]
)
def test_a_supported_answer_notes_that_fixes_for_the_minor_release_have_ended(answer_for, system, ended):
    """The status follows the major release, and a note mentions the minor release."""
    answer = answer_for(system)

    assert (answer.status, f"updates for {system[:8]} ended" in summary_of(answer).replace("Updates", "updates")) == ("supported", ended)


def test_a_community_system_is_judged_by_its_own_life_cycle(answer_for):
    """Red Hat's cluster policy does not apply to a rebuild, even without fencing; Debian under its LTS has not ended."""
    for system, status in (
        ("Rocky Linux 9.8", "not-covered"),
        ("AlmaLinux 8.10", "not-covered"),
        ("CentOS Stream 9", "not-covered"),
        ("CentOS Stream 8", "not-supported"),
        ("CentOS 7.9", "not-supported"),
        ("Debian 12", "not-covered"),
        ("Debian 11", "not-supported"),
    ):
        answer = answer_for(system, cluster=", fencing_enabled: false")

        assert answer.status == status, system
        assert "Red Hat" not in answer.headline


def test_the_note_on_ended_fixes_says_how_to_get_them_again(answer_for):
    """It names the current minor release, and only the offers that still run, with their dates."""
    assert answer_for("RHEL 9.6").details[-1] == (
        "To get security and bug fixes, update to RHEL 9.9, or stay on 9.6 with Extended Update Support (until 31 May 2027), "
        "Update Services for SAP Solutions (until 31 May 2029) or Extended Life Cycle (until 15 May 2031)."
    )
    assert answer_for("RHEL 9.3").findings[0].fix.startswith("Update to RHEL 9.9.")
