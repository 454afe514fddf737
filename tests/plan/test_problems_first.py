"""A plan addresses every problem of `check`, the most urgent first, and leads to the file that it promises."""

import json
from pathlib import Path

import pytest

from command_runs import json_answer
from schema_checks import validator

pytestmark = pytest.mark.system("makes many plans")

INPUTS = {path.stem: path.read_text() for path in sorted((Path(__file__).parent / "inputs").glob("*.yaml"))}
DATES = ("--as-of", "2026-12-28", "--known", "2026-12-28")
NOW = None


@pytest.fixture
def file(tmp_path) -> Path:
    return tmp_path / "cluster.yaml"


@pytest.fixture
def plan(command, file):
    """Return a function that plans for the text of a deployment file, and returns the output in one line."""

    def output(text: str, *arguments) -> str:
        file.write_text(text)
        result = command("plan", file, *DATES, *arguments)
        assert result.returncode == 0, result.stdout + result.stderr
        return " ".join(result.stdout.split())

    return output


@pytest.fixture
def steps(plan):
    """Return a function that gives the deadline and the title of each step."""

    def of(text: str) -> list[tuple[str | None, str]]:
        report = json.loads(plan(text, "--format", "json"))
        validator("plan").validate(report)
        return [(phase["by"] or phase["at_latest"], step["title"]) for phase in report["advice"]["phases"] for step in phase["steps"]]

    return of


def test_the_second_upgrade_of_the_hosts_waits_for_the_new_cluster(steps, plan):
    """vSphere 8 lasts nine months, while SQL Server 2016 has ended and Windows Server 2016 ends in 15 days."""
    assert steps(INPUTS["sql-2016-vsphere-7"]) == [
        ("2027-01-12", "Upgrade the hosts to vSphere 8.0"),
        ("2027-01-12", "Build a new cluster on Windows Server 2025 to replace both nodes"),
        ("2027-01-12", "Migrate to SQL Server 2025"),
        ("2027-10-11", "Upgrade the hosts to vSphere 9.1"),
    ]
    assert "finished by 12 January 2027, when Windows Server 2016" in plan(INPUTS["sql-2016-vsphere-7"])


def test_the_worse_problem_comes_first_and_each_upgrade_has_its_own_deadline(steps):
    """MariaDB 10.5 has no support, and vSphere 7 limited support."""
    assert steps("workload: MariaDB 10.5\ncluster: Galera\nos: RHEL 8.10\nhypervisor: vSphere 7\nnodes: 3")[:5] == [
        (NOW, "Upgrade to MariaDB 10.6"),
        (NOW, "Upgrade to MariaDB 10.11"),
        (NOW, "Upgrade the hosts to vSphere 8.0"),
        ("2027-10-11", "Upgrade the hosts to vSphere 9.1"),
        ("2028-02-16", "Upgrade to MariaDB 11.4"),
    ]


def test_one_question_names_all_agents(plan):
    """The question has the releases after the plan."""
    asked = plan(INPUTS["sql-2016-vsphere-7"])
    assert "Are your versions of Trend Micro Deep Security and Commvault supported with SQL Server 2025 and Windows Server 2025?" in asked


@pytest.mark.parametrize(
    ("version", "release", "first"),
    [
        ("3.2.2", "14", ["Update to Patroni 4.1", "Upgrade to PostgreSQL 18"]),
        ("2.1.4", "14", ["Update to Patroni 3.3", "Update to Patroni 4.1", "Upgrade to PostgreSQL 18"]),
        ("3.2.2", "17", ["Update to Patroni 4.1"]),
        ("4.1.0", "14", ["Upgrade to PostgreSQL 18"]),
    ],
)
def test_patroni_is_updated_first_if_it_is_too_old(steps, version, release, first):
    """An old Patroni neither limits the target nor becomes a question for the vendor."""
    text = INPUTS["patroni-postgresql-14"].replace("3.2.2", version).replace("PostgreSQL 14", f"PostgreSQL {release}")
    assert [title for by, title in steps(text) if by is NOW] == first


def test_other_cluster_software_never_gets_a_version_of_patroni(plan):
    """All cluster software shares one field for its version."""
    assert "Patroni" not in plan("cluster: {service: LifeKeeper, version: '9.2'}\nos: RHEL 7.4\nvirtual: no\nnodes: 2", "--full")


@pytest.mark.parametrize("hypervisor", ["VMware ESXi 8", "none"])
def test_skipping_service_packs_stops_the_cluster(plan, hypervisor):
    """SUSE supports a rolling upgrade only to the next service pack. Hosts that end first are no reason for a short-lived one."""
    text = INPUTS["hana-sles-sp4"].replace("VMware ESXi 8", hypervisor)
    step, _, rollout = plan(text, "--path").lower().partition("rollout order")
    assert "sles 15 sp7" in step and "whole cluster" in step and "the whole cluster stops" in step.partition(" result ")[0]
    assert "stop" in rollout and "at a time" not in rollout


@pytest.mark.parametrize(
    ("other", "titles"),
    [
        ("PostgreSQL 12", ["Upgrade to PostgreSQL 18"]),
        ("PostgreSQL 13", ["On a: upgrade to PostgreSQL 13", "Upgrade to PostgreSQL 18"]),
        ("PostgreSQL 18", ["On a: upgrade to PostgreSQL 18"]),
        ("null", ["Upgrade to PostgreSQL 18"]),
    ],
)
def test_an_expired_release_on_a_node_is_upgraded(steps, other, titles):
    """It ends on the same release whether the other node has the same, another, or none that is known."""
    head, _, tail = INPUTS["release-on-nodes"].rpartition("PostgreSQL 12")
    assert steps(head + other + tail) == [(NOW, title) for title in titles]


def test_no_node_goes_back_to_an_earlier_release(plan):
    """PostgreSQL 15 would be cheaper, and last long enough."""
    head, _, tail = INPUTS["release-on-nodes"].rpartition("PostgreSQL 12")
    assert "1. On a: upgrade to PostgreSQL 17," in plan(f"{head}PostgreSQL 17{tail}", "--until", "2027-01-31")


def test_a_failure_with_every_release_gets_a_step(steps):
    """No release of Exchange allows NFS, so the plan need not know which is installed."""
    text = "workload: Exchange Server\ncluster: {service: WSFC, storage: NFS}\nos: Windows Server 2022\nnodes: [a, b]"
    assert steps(text) == [(NOW, "On a and b: move databases and logs to direct-attached disks")]


def test_a_table_that_needs_the_missing_release_is_no_dead_end(steps):
    """The target is a system that is listed for the release with which the answer found the failure."""
    text = "workload: Exchange Server DAG\nos: Windows Server 2016 Datacenter\nnodes: [a, b]"
    assert [title for _, title in steps(text)] == ["Build a new cluster on Windows Server 2025 to replace a and b, and migrate"]


def test_a_plan_expires_with_the_last_update_of_the_application(plan):
    """Whichever support package stack is installed, none lasts longer than SPS 08."""
    text = "workload: {product: SAP HANA, topology: HSR}\ncluster: Pacemaker\nos: SLES 15 SP7\nvirtual: no\nnodes: 2"
    assert "30 November 2028, when SAP HANA 2.0 SPS 08 reaches end of support" in plan(text)


def test_a_release_that_is_a_prerequisite_gets_an_earlier_step(command):
    """Proxmox VE 9 needs a later Ceph than these hosts run."""
    output = command("plan", Path(__file__).parents[1] / "change" / "inputs" / "proxmox-reef", *DATES, "--path").stdout
    assert output.index("to Ceph 19,") < output.index("to Proxmox VE 9,") and "Not met" not in output


def test_a_problem_that_the_target_allows_is_not_called_fine(plan):
    """Limited support meets `--to limited`, but the problem remains."""
    text = "workload: SQL Server 2022 FCI\ncluster: WSFC\nos: Windows Server 2022\nhypervisor: vSphere 7\nnodes: 2"
    output = plan(text, "--to", "limited", "--until", "2027-01-31")
    assert "is already reached" in output and "change is needed" not in output


def test_an_unknown_application_stays_unchecked(plan):
    """Enabling fencing does not make any rule cover the application."""
    output = plan(INPUTS["unknown-application"])
    assert "Result Supported" not in " ".join(output.split()) and "support Zorbledger on this system?" in output


@pytest.mark.parametrize("name", INPUTS)
def test_check_of_the_changed_file_gives_the_promised_result(plan, file, name):
    """These files count their nodes and state one system for all, or have the release on the nodes."""
    promised = json.loads(plan(INPUTS[name], "--format", "json"))["advice"]["phases"][-1]["after"]
    plan(INPUTS[name], "--apply-to", file, "--yes")
    answer = json_answer("check", file, *DATES)
    assert [answer[key] for key in ("status", "headline", "until")] == [promised[key] for key in ("status", "headline", "until")]


FIVE_GUESTS = "deployment: a\ncluster: {service: pacemaker, fencing_enabled: true}\nos: RHEL 9.6\nhypervisor: z/VM\nnodes: 5\n"


def test_guests_of_ibm_z_are_not_moved_to_vsphere(command, file):
    """The file need not state their architecture. The plan has the rule's own fix."""
    file.write_text(FIVE_GUESTS)
    text = " ".join(command("plan", file, *DATES).stdout.split())
    assert "vSphere" not in text and "Use two, three or four members" in text


def test_the_vendor_of_a_new_platform_judges_the_result(plan):
    """Without Broadcom's rules, any release of vSphere would do."""
    text = plan(FIVE_GUESTS.replace("z/VM", "KVM"), "--want", "nodes.hypervisor=vmware")

    assert "Supported by Broadcom and Red Hat until 11 October 2027" in text
