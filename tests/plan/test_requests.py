"""Of two releases of one product in a request, the later is the target, whatever the wording."""

import pytest

from supportable import SupportableError
from supportable.change.plan_request.requested import read_request
from supportable.policy.question import PolicyQuery
from supportable.serve.use_cases.upgrade_requests import read_description

DAY = "2027-01-01"
DATES = ("--as-of", DAY, "--known", DAY)
QUESTION = PolicyQuery(as_of=DAY, known=DAY)
WORDINGS = (
    "{system}. The customer asks for {target}.",
    "{system}, goal {target}",
    "We would like to be on {target}. Today: {system}",
    "Lift our {system} up to {target}",
    "{system} -> {target}",
)


@pytest.fixture
def plan(command):
    return lambda words: " ".join(command("plan", words, *DATES).stdout.split())


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("system", "target", "values"),
    [
        ("Exchange 2016 CU22 DAG", "Exchange SE", ["subscription-edition"]),
        ("Exchange 2019 CU12 DAG", "CU15", [15]),
        ("SQL Server 2017 availability group", "2022", ["sql-server-2022"]),
        ("SLES 15 SP4 Pacemaker cluster", "SP7", [7]),
        ("PostgreSQL 15 Patroni cluster on RHEL 9", "17", ["postgresql-17"]),
        ("ESXi 7.0 cluster with 3 hosts", "8.0 U3", ["8.0.3"]),
        ("MySQL 8.4.2 InnoDB Cluster", "8.4.5", ["8.4.5"]),
    ],
)
def test_the_wording_changes_neither_start_nor_target(system, target, values):
    today = read_request(system, QUESTION).reading.deployment.node_views()
    for wording in WORDINGS:
        requested = read_request(wording.format(system=system, target=target), QUESTION)
        assert (list(requested.target.values()), requested.reading.deployment.node_views()) == (values, today), wording


@pytest.mark.parametrize(
    "words",
    [
        "Windows Server 2019 file server cluster built in 2022, what should we do?",
        "Hyper-V cluster with one node on Windows Server 2019 and one on Windows Server 2022, what should we do?",
        "Exchange SE DAG on Windows Server 2019, we need domain controllers on Windows Server 2022",
        "SQL Server 2019 availability group with a linked server to SQL Server 2022",
        "RHEL 8.10 Pacemaker cluster, we need a quorum device for 9 services",
        "upgrade RHEL 8.10 Pacemaker cluster from 2 to 9 nodes",
        "PostgreSQL 14 Patroni cluster. Upgrade planned for 17 March",
    ],
)
def test_another_number_is_no_target(words):
    assert read_request(words, QUESTION).target == {}


@pytest.mark.parametrize(
    ("hosts", "target", "value"), [("ESXi 7", "8", "8.0"), ("Hyper-V 2019", "Hyper-V 2022", "2022"), ("Nutanix AOS 6.5", "7.0", "7.0")]
)
def test_the_target_of_the_hosts_is_not_that_of_their_guests(hosts, target, value):
    words = f"SQL Server 2019 FCI on Windows Server 2019 on {hosts} hosts, upgrade the hosts to {target}"
    assert list(read_request(words, QUESTION).target.values()) == [value]


def test_a_missing_start_is_asked_for():
    with pytest.raises(SupportableError) as raised:
        read_request("Upgrade our Proxmox cluster to Proxmox VE 9", QUESTION)
    assert "which release of Proxmox VE runs today?" in raised.value.hint


@pytest.mark.parametrize("wish", ["upgrade to 2028", "upgrade from 2 to 9 nodes", "change it to Enterprise edition"])
def test_an_unread_wish_is_quoted_and_never_needs_no_change(wish, command):
    done = command("plan", f"SQL Server 2022 availability group on Windows Server 2022, {wish}", *DATES)
    text = " ".join(done.stdout.split())
    assert done.returncode == 11 and f"`{wish}` was not understood" in text and "is needed" not in text


def test_coexistence_does_not_hide_the_ended_release(plan):
    words = "Exchange SE in coexistence with 2016"
    assert "Exchange Server 2016 ended" in plan(words) and "Move the mailboxes" in plan(words)
    assert read_description(words, QUESTION).values["workload.release"] == "2016"
    both_supported = "SQL Server 2022 side by side with SQL Server 2019"
    assert read_description(both_supported, QUESTION).values["workload.release"] == "sql-server-2022"


@pytest.mark.parametrize(
    ("words", "first_step"),
    [
        ("SQL Server 2017 Always On, 3 replicas, we want 2022", "Upgrade to SQL Server 2022"),
        ("Proxmox VE 8 cluster with Ceph Quincy", "Update the nodes to Ceph 18"),
    ],
)
def test_a_guessed_number_of_nodes_costs_no_replica_or_feature(words, first_step, plan):
    assert f" 1. {first_step}" in plan(words)


def test_a_wanted_update_belongs_to_the_installed_release(plan):
    assert "SE CU15" not in plan("Apply CU15 to our Exchange 2019 CU13 DAG")
    text = plan("Update PostgreSQL 14.2 to 14.9 with Patroni on RHEL 9")
    assert "1. Update to PostgreSQL 14.9" in text and "This remains: - Support for PostgreSQL 14 ended" in text


def test_a_rolling_upgrade_is_planned_where_there_is_one(plan):
    assert "2. Upgrade the nodes to Windows Server 2025" in plan("Rolling upgrade of a Hyper-V cluster from Windows Server 2019 to 2025")
    assert "1. Build a new cluster on RHEL 9" in plan("Rolling upgrade of a RHEL 7.9 Pacemaker cluster to RHEL 9")


def test_a_way_known_at_second_hand_lets_no_script_pass(command, tmp_path):
    file = tmp_path / "system.yaml"
    for old, new in (("RHEL 8.10", "RHEL 9"), ("RHEL 9.8", "RHEL 10")):
        file.write_text(f"os: {old}\ncluster: Pacemaker\nnodes: 2\n")
        done = command("check", str(file), "--change", new, *DATES)
        assert done.returncode == 11 and "7012677" in done.stdout
