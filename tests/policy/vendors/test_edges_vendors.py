"""Answers by the packs of cluster vendors and community projects, each as its document gives it."""

from supportable import Advisor
from supportable.evidence.read import read_files

DAY = "2026-12-26"
ADVISOR = Advisor()
GALERA = "workload: MariaDB 11.4 Galera; os: RHEL 9.6"
HOSTS = "os: Proxmox VE 9; cluster: {quorum_devices: %d}; uses: [%s]"

# The facts, the number of nodes, the status, and the rule that must be among those that fail.
DEPLOYMENTS = (
    (f"{GALERA}; cluster: {{quorum_devices: 0}}", 2, "limited", "galera-variants.odd-members"),
    (f"{GALERA}; cluster: {{quorum_devices: 0, sites: 3}}", 8, "limited", "galera-variants.odd-members"),
    (f"{GALERA}; cluster: {{quorum_devices: 0}}", 8, "supported", ""),
    (f"{GALERA}; cluster: {{quorum_devices: 1, sites: 3}}", 3, "limited", "galera-variants.arbitrator"),
    (f"{GALERA}; cluster: {{quorum_devices: 1}}", 3, "supported", ""),
    (f"{GALERA}; cluster: {{quorum_devices: 1}}", 8, "supported", ""),
    (GALERA, 3, "supported", ""),
    ("workload: MariaDB 11.2 Galera; os: RHEL 9.6", 3, "not-supported", "endoflife-mariadb.within-life-cycle"),
    ("workload: MariaDB 11.8 Galera; os: Debian 13", 3, "supported", ""),
    ("workload: PostgreSQL 17; cluster: Patroni; os: Rocky Linux 9", 3, "supported", ""),
    (HOSTS % (0, "proxmox-ha"), 2, "limited", "pve-ha.three-nodes"),
    (HOSTS % (1, "proxmox-ha"), 2, "supported", ""),
    (HOSTS % (1, "proxmox-ceph"), 2, "limited", "pve-ceph.three"),
    ("os: Proxmox VE 9; cluster: {round_trip_ms: 20}", 3, "limited", "pve-cluster-manager.round-trip"),
    ("os: Proxmox VE 9; cluster: {geographically_dispersed: true, round_trip_ms: 2}", 3, "supported", ""),
    ("os: Proxmox VE 9", 2, "supported", ""),
    ("workload: PostgreSQL 18; cluster: EXPRESSCLUSTER X 5.3; os: Windows Server 2025", 2, "not-covered", ""),
    ("workload: PostgreSQL 17; cluster: EXPRESSCLUSTER X 5.3; os: Windows Server 2025", 2, "not-covered", ""),
    ("workload: other; cluster: InfoScale 8.0.2; os: RHEL 9.6", 2, "not-covered", ""),
    ("workload: other; cluster: DxEnterprise; os: RHEL 9.6", 2, "not-covered", ""),
)
QUESTIONS = (
    ("Can I use NBO with Galera on MariaDB Community Server?", "not-supported"),
    ("Galera rolling schema upgrade", "supported"),
    ("Patroni with Citus 9.5", "not-supported"),
    ("Patroni 2.1.7 with Citus", "not-supported"),
    ("Patroni standby cluster with the same member names", "limited"),
    ("Patroni with synchronous replication and two data nodes", "open"),
    ("Proxmox VE 9 on Debian 13 with 3 nodes", "supported"),
    ("LifeKeeper on a minimal install of RHEL 8", "not-supported"),
    ("Can DxEnterprise fail over a Windows service?", "supported"),
)


def answer_for(facts: str, nodes: int, day: str = DAY):
    text = "\n".join(["deployment: d", *facts.split("; "), f"nodes: [{', '.join(f'n{number}' for number in range(nodes))}]"])
    return ADVISOR.check(read_files({"d.yaml": text.encode()}), as_of=day, known=DAY).answer


def test_deployments_get_the_status_that_the_document_gives() -> None:
    """A partly transcribed table never gives a failure, and grants no support beyond its rows."""
    for facts, nodes, status, rule in DEPLOYMENTS:
        answer = answer_for(facts, nodes)

        assert answer.status == status, (facts, nodes)
        assert not rule or rule in [finding.rule for finding in answer.findings], (facts, nodes)


def test_questions_get_the_status_that_the_document_gives() -> None:
    """Topic rules are triggered by the words of a question."""
    assert tuple((question, ADVISOR.ask(question, as_of=DAY, known=DAY).answer.status) for question, _ in QUESTIONS) == QUESTIONS


def test_the_vendors_own_end_of_support_date_takes_precedence() -> None:
    """Support for XCP-ng 8.2 was extended beyond the day that endoflife.date has."""
    assert [answer_for("os: XCP-ng 8.2", 2, day).status for day in ("2025-09-16", "2025-09-17")] == ["supported", "not-supported"]
