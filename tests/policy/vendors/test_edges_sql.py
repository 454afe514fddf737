"""Answers about SQL Server, and about SAP in Azure, each as Microsoft's document gives it."""

import pytest

from supportable import Advisor, read_files

DAY = "2026-12-26"
ADVISOR = Advisor()
WINDOWS, RHEL, UBUNTU = "os: {release: windows-server-2022}", "os: {release: rhel-9}", "os: {release: ubuntu-22.04}"
ALONE, GROUP = "release: sql-server-2022, topology: none", "release: sql-server-2022, topology: availability-group"
NEWEST = "release: sql-server-2025, topology: none"
GUEST = f"{UBUNTU}, virtual: true, hypervisor: hyper-v, hypervisor_version:"

# The workload, the cluster, the nodes, the status, and the rule that must be among those that fail.
DEPLOYMENTS = (
    (f"{NEWEST}, edition: web", "service: none", [WINDOWS], "not-supported", "sql-server-2025-upgrades.no-web-edition"),
    (f"{NEWEST}, edition: web", "service: none", [RHEL], "not-supported", "sql-server-2025-upgrades.no-web-edition"),
    (NEWEST, "service: none", [WINDOWS], "supported", ""),
    (NEWEST, "service: none", [f"{WINDOWS}, domain_role: domain-controller"], "supported", ""),
    (ALONE, "service: none", [f"{GUEST} 2012 R2"], "limited", "kb956893.host-within-life-cycle"),
    (ALONE, "service: none", [f"{GUEST} 2022"], "supported", ""),
    (ALONE, "service: none", ["os: {release: rocky-linux-9}"], "limited", "sql-linux-installation.platforms"),
    (f"{ALONE}, edition: developer, production: true", "service: none", [WINDOWS], "not-supported", "sql-server-2017-editions.developer"),
    (GROUP, "service: pacemaker, nodes_share_host: true", [f"{GUEST} 2022"] * 3, "supported", ""),
    (
        f"{GROUP}, edition: express, configuration_only_replica: true",
        "service: pacemaker",
        [RHEL] * 3,
        "not-supported",
        "sql-linux-features.not-web-or-express",
    ),
    (f"{GROUP}, replicas: 12", "service: none", [RHEL], "not-supported", "sql-linux-groups-overview.nine-replicas"),
    (
        f"{GROUP}, edition: enterprise, basic_availability_group: true",
        "service: mscs",
        [WINDOWS] * 2,
        "not-supported",
        "basic-availability-groups.standard-edition",
    ),
    (f"{GROUP}, edition: standard, databases: 3", "service: dxenterprise", [RHEL] * 2, "not-supported", "sql-linux-features.basic-groups"),
    (f"{GROUP}, edition: web", "service: serviceguard", [RHEL] * 2, "not-supported", "sql-linux-features.not-web-or-express"),
    (f"{GROUP}, edition: standard, replicas: 3, configuration_only_replica: true", "service: none", [RHEL] * 3, "supported", ""),
    (GROUP, "service: mscs", [f"{WINDOWS}, workload_build: 16.0.{build}.1" for build in (4265, 4100)], "supported", ""),
)
QUESTIONS = (
    ("SQL 2022 FCI in Azure on premium file shares", "supported"),
    ("SQL 2022 on an Azure VM with databases on Azure Files", "not-supported"),
    ("SQL 2022 AG on Azure VMs across availability zones", "supported"),
    ("SQL 2022 AG in Azure in a single subnet without a load balancer or DNN", "limited"),
    ("SQL 2022 AG with a generic service in the AG role", "supported"),
    ("SQL 2022 AG with a database in single-user mode", "not-supported"),
    ("SQL 2022 AG between two FCIs", "supported"),
    ("SQL 2022 FCI on volume GUID paths", "not-supported"),
    ("SAP HANA on SLES 15 SP7 in Azure on a storage soft appliance", "not-supported"),
)


def test_deployments_get_the_status_that_the_document_gives() -> None:
    """Rules and exceptions apply exactly as far as their source sentences, and recommendations do not lower the status."""
    wrong = []
    for workload, cluster, nodes, status, rule in DEPLOYMENTS:
        lines = [
            f"workload: {{product: sql-server, {workload}}}",
            f"cluster: {{{cluster}}}",
            "nodes:",
            *(f"  - {{{node}}}" for node in nodes),
        ]
        answer = ADVISOR.check(read_files({"d.yaml": "\n".join(lines).encode()}), as_of=DAY, known=DAY).answer
        if answer.status != status or (rule and rule not in [finding.rule for finding in answer.findings]):
            wrong.append(f"{workload}; {cluster}: {answer.headline}")

    assert wrong == []


@pytest.mark.system("needs many answers")
def test_questions_get_the_status_that_the_document_gives() -> None:
    """Topic rules are triggered by the words of a question."""
    assert tuple((question, ADVISOR.ask(question, as_of=DAY, known=DAY).answer.status) for question, _ in QUESTIONS) == QUESTIONS
