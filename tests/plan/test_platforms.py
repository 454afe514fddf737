"""Answers and plans on the platforms that people move to."""

import pytest

from supportable import Advisor, read_files
from supportable.facts.field_names import HYPERVISOR_VERSION
from supportable.plan import make
from supportable.plan.output.formats import render
from supportable.plan.stages.request import Request

DAY = "2027-01-01"
DATES = ("--as-of", DAY, "--known", DAY)
GROUP = "application: SQL Server 2022 Enterprise availability group\nos: Windows Server 2022\nnodes: 2\n"
INSTANCE = "application: SQL Server 2022 failover cluster instance\nos: Windows Server 2022\nnodes: 2\nstorage: clustered VMDK\n"
SAME_HOST = "cluster.nodes_share_host"


def check(text, day=DAY):
    return Advisor().check(read_files({"system.yaml": text}), as_of=day, known=DAY).answer


def plan(text, **options):
    return make.plan(read_files({"system.yaml": text}), Request(reasons=False, **options), Advisor().question(DAY, DAY))


@pytest.mark.parametrize(("release", "want"), [("8.0 U3", {}), ("7.0 U3", {HYPERVISOR_VERSION: ("9.1",)})])
def test_an_upgrade_beyond_the_last_guide_cures_no_fault(release, want):
    advice = plan(f"{INSTANCE}platform: vSphere {release}\n{SAME_HOST}: yes", want=want).advice
    assert (advice.steps[0].step.field, advice.steps[-1].step.values[0]) == (SAME_HOST, "9.1")
    assert not advice.last.forbidden_elsewhere


def test_another_platform_cures_no_fault():
    planned = plan(INSTANCE.replace("nodes: 2", "nodes: 6") + "platform: vSphere 8.0 U3")
    assert not planned.plan.solutions and "Reduce the cluster to five nodes" in render(planned, "text")


def test_the_last_guide_gives_a_warning_and_never_a_status():
    system = f"{INSTANCE}platform: vSphere 9.1\n"
    healthy, faulty = check(system), check(f"{system}{SAME_HOST}: yes")
    assert healthy.status == faulty.status == "not-covered"
    assert "Warning" not in healthy.headline and "Warning: Two nodes can run on the same host" in faulty.headline
    assert "guide for vSphere 8" in faulty.notes[0] and "anti-affinity" in faulty.notes[0]
    assert "anti-affinity" in render(plan(f"{system}{SAME_HOST}: yes"), "text")


@pytest.mark.parametrize(
    ("suite", "version", "ends_earlier"),
    [("VMware Cloud Foundation 5.2", "8.0.3", False), ("vcf 5.1.1", "8.0.2", True), ("VCF 4.5", "7.0.3", True), ("VVF 9.0", "9.0", False)],
)
def test_cloud_foundation_is_judged_as_the_vsphere_in_it(suite, version, ends_earlier):
    answer, plain = check(f"{GROUP}platform: {suite}"), check(f"{GROUP}platform: vSphere {version}")
    assert answer.headline == plain.headline
    assert any("1 June 2027" in advice.text for advice in answer.advice) == ends_earlier


@pytest.mark.parametrize(
    ("version", "status", "day"),
    [("4.17", "not-supported", "1 April 2026"), ("4.18.3", "limited", "25 August 2026"), ("4.20", "supported", "21 April 2027")],
)
def test_openshift_has_a_life_cycle(version, status, day):
    answer = check(f"{GROUP}platform: OpenShift Virtualization {version}")
    assert answer.status == status and day in answer.headline


def test_enhanced_eus_warns_of_its_end():
    system = "os: RHEL 9.2 with Enhanced EUS\ncluster: Pacemaker\nnodes: 2"
    assert [check(system, day).group for day in (DAY, "2027-05-31", "2027-06-01")] == ["fine", "ends-soon", "act-now"]


@pytest.mark.parametrize(("agent", "status"), [("vmware_rest", "supported"), ("scsi", "not-supported"), ("mpath", "not-supported")])
def test_multi_writer_disks_lack_only_reservations(command, agent, status):
    system = "os: RHEL 9\ncluster: Pacemaker\nnodes: 2\nplatform: vSphere 8.0 U3\nstorage: multi-writer VMDK\n"
    asked = command("ask", f"RHEL 9 Pacemaker cluster on vSphere 8 with fence_{agent} and multi-writer VMDK", *DATES)
    assert check(f"{system}fencing: fence_{agent}").status == status
    assert ("Not supported" in asked.stdout) == (status == "not-supported")


def test_a_count_of_hosts_keeps_the_verdict(command):
    assert "Supported by Nutanix" in command("ask", "Nutanix AOS 7.5 cluster, 4 nodes", *DATES).stdout


def test_the_question_for_the_vendor_is_about_the_cluster_and_has_its_articles(command):
    text = " ".join(command("ask", "RHEL 9 Pacemaker cluster, 2 nodes, on Hyper-V", *DATES).stdout.split())
    assert "Is Pacemaker on RHEL 9 supported in guests on Hyper-V?" in text
    assert "3131321" in text and "3131111" in text and "Related rules" not in text


def ask_for_plan(command, words):
    return " ".join(command("plan", words, *DATES).stdout.split())


@pytest.mark.parametrize(("old", "new", "other"), [("RHEL 6.4", "6.8", "RHEL 9.8"), ("SLES 12 SP3", "SP5", "SLES 15 SP5")])
def test_a_wanted_update_is_never_one_of_another_release(command, old, new, other):
    shown = ask_for_plan(command, f"Update our 2-node Pacemaker cluster from {old} to {new}")

    assert "You asked for" in shown and other not in shown and "--keep" not in shown


@pytest.mark.parametrize("system", ["RHEL 5", "RHEL 6", "Oracle Linux 5", "Oracle Linux 6"])
def test_an_old_rac_moves_to_a_new_cluster_and_its_unknown_release_is_a_condition(command, system):
    shown = ask_for_plan(command, f"2-node Oracle RAC on {system}")

    assert "1. Build a new cluster" in shown and "Do not start until" in shown
    assert "In place" not in shown and "Reinstall" not in shown


@pytest.mark.parametrize(
    ("words", "today", "target"),
    [
        ("Upgrade Percona XtraDB Cluster 8.0 on RHEL 7.9 to RHEL 9", "RHEL 7", "RHEL 9"),
        ("Upgrade a RHEL 7.9 cluster with 6 resources to RHEL 9", "RHEL 7", "RHEL 9"),
        ("We need PostgreSQL 17 instead of 13 on our Patroni cluster", "PostgreSQL 13", "PostgreSQL 17"),
        ("Upgrade our 3 Proxmox nodes from VE 7 to 9", "Proxmox VE 7", "Proxmox VE 9"),
    ],
)
def test_a_bare_number_goes_to_its_own_product(command, words, today, target):
    shown = ask_for_plan(command, words)

    assert f"{today} ended" in shown and f"You asked for: {target}." in shown


def test_the_system_of_the_target_is_not_taken_for_todays(command):
    done = command("plan", "Move SQL Server 2014 to a SQL Server 2022 cluster on Windows Server 2022", *DATES)

    assert done.returncode == 2 and "runs today?" in done.stderr


@pytest.mark.parametrize("release", ["12 SP5", "15 SP4", "15 SP5"])
def test_a_wanted_service_pack_that_only_the_edition_supports_is_reached(command, release):
    done = command("plan", f"Upgrade our 2-node SLES for SAP {release} Pacemaker cluster to SLES 15 SP6", *DATES)

    assert done.returncode == 0 and "to SLES 15 SP6," in done.stdout
    assert "Plan the next upgrade before 31 December 2028" in done.stdout and "SLES 16" not in done.stdout and "Standard" not in done.stdout
