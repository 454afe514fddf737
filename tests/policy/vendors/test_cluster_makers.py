"""Third-party cluster software is judged by its maker's documents. The labels are model-labelled, from those documents."""

import shutil
from pathlib import Path

import pytest
import yaml

from prerequisites import INPUTS
from supportable import Advisor, read_evidence

DAY = "2026-12-27"
ADVISOR = Advisor()
GROUP = "workload: SQL Server 2022 availability group"


def answer_for(facts: str, day: str = DAY):
    return ADVISOR.check({"nodes": 3} | yaml.load(f"{{{facts}}}", yaml.BaseLoader), as_of=day, known=DAY).answer


def row_of(answer, vendor: str):
    """Return the lowest of a vendor's rows in the stack."""
    return next(row for row in reversed(answer.stack) if row.vendor == vendor)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("facts", "status", "maker", "row"),
    [
        (f"{GROUP}, cluster: Serviceguard 15.00, os: RHEL 8.6", "limited", "HPE", "supported"),
        (f"{GROUP}, cluster: {{service: Serviceguard, version: A.15.00.00}}, os: RHEL 8.6", "limited", "HPE", "supported"),
        (f"{GROUP}, cluster: Serviceguard 15.00, os: RHEL 8.10", "not-covered", "HPE", "not-checked"),
        (f"{GROUP}, cluster: Serviceguard 15.20, os: RHEL 8.6", "limited", "HPE", "not-checked"),
        ("workload: Db2 11.5.9 HADR, cluster: integrated Pacemaker, os: RHEL 8.10", "supported", "IBM", "supported"),
        ("workload: Db2 11.5.6 HADR, cluster: integrated Pacemaker, os: RHEL 8.10", "not-supported", "IBM", "not-supported"),
        ("workload: Db2 11.5 HADR, cluster: integrated Pacemaker, os: RHEL 8.10", "not-covered", "IBM", "not-checked"),
        ("workload: Db2 12.1 HADR, cluster: integrated Pacemaker, os: RHEL 9.6", "not-covered", "IBM", "not-checked"),
        ("workload: Db2 11.5.6 HADR, cluster: Pacemaker, os: RHEL 8.10", "not-covered", "IBM", "supported"),
        ("workload: Db2 11.5.6 HADR, cluster: Pacemaker, os: RHEL 8.10, cloud: Azure", "supported", "IBM", "supported"),
        ("workload: MySQL 8.4 InnoDB Cluster, os: RHEL 9.6, nodes: 9", "supported", "Oracle", "supported"),
        ("cluster: Pacemaker, third_party: [DRBD], os: RHEL 9.6", "supported", "LINBIT", "supported"),
        ("cluster: InfoScale 7.4.2, os: RHEL 8.7", "limited", "Veritas", "supported"),
        ("cluster: InfoScale 7.4.2, os: RHEL 8.8", "not-covered", "Veritas", "not-checked"),
        ("cluster: InfoScale 8.0.2, os: RHEL 8.6", "limited", "Veritas", "not-checked"),
        ("workload: PostgreSQL 18, cluster: {service: EXPRESSCLUSTER X 5.3, storage: none}, os: Windows Server 2025",
         "not-covered", "NEC", "not-checked"),
    ],
)  # fmt: skip
def test_the_makers_row_says_what_its_documents_say(facts, status, maker, row):
    """A table affirms its rows, and is silent on later releases. A setup guide affirms nothing. RHEL 8.6 and 8.7 get no updates."""
    answer = answer_for(facts)

    assert (answer.status, row_of(answer, maker).status) == (status, row)


@pytest.mark.parametrize("system", ["RHEL 9.0", "RHEL 9.7"])
def test_a_setup_guide_is_no_support_matrix(system):
    """The minor release that NEC's guide happens to use gets the same answer as the current one."""
    answer = answer_for(f"workload: PostgreSQL 18, cluster: EXPRESSCLUSTER X 5.3, os: {system}", "2026-05-01")

    assert list(answer.not_covered) == ["Is PostgreSQL supported on NEC EXPRESSCLUSTER?"]


@pytest.mark.parametrize(
    ("file", "status", "maker", "row"),
    [
        ("serviceguard-11.19", "not-covered", "HPE", "not-checked"),
        ("db2-9.7", "not-supported", "IBM", "not-supported"),
        ("drbd-centos-7", "not-supported", "LINBIT", "not-checked"),
        ("postgresql-expresscluster", "limited", "NEC", "not-checked"),
    ],
)
def test_public_clusters_get_their_makers_view(file, status, maker, row):
    """Clusters that people described in public."""
    evidence = read_evidence([INPUTS / "public-clusters" / f"{file}.yaml"])
    answer = ADVISOR.check(evidence, as_of=DAY, known=DAY).answer

    assert (answer.status, row_of(answer, maker).status) == (status, row)


def test_a_users_pack_may_still_define_db2(command, tmp_path):
    """The authoring guide once told users to add this product."""
    pack = shutil.copytree(Path(__file__).parents[3] / "examples" / "powerha", tmp_path / "powerha")
    vocabulary = pack / "vocabulary.yaml"
    vocabulary.write_text(vocabulary.read_text().replace("informix", "db2").replace("Informix", "Db2"))
    (tmp_path / "d.yaml").write_text("deployment: d\nworkload: Db2\ncluster: PowerHA\nos: AIX 7.3\nnodes: [a, b]\n")

    run = command("facts", tmp_path / "d.yaml", "--pack", pack)

    assert run.returncode == 0 and "workload.product = db2" in run.stdout


@pytest.mark.parametrize(
    ("facts", "failed", "advised"),
    [
        ("nodes: 9", [], []),
        ("nodes: 10", ["group-replication-faq.members"], []),
        ("nodes: 2", [], ["group-replication-start.three-members"]),
        ("cluster: {stretched: yes}", [], ["innodb-cluster-limitations.local-network"]),
    ],
)
def test_an_innodb_cluster_has_one_limit_and_some_advice(facts, failed, advised):
    """A tenth member is refused. Two members or two sites give only a note."""
    answer = answer_for(f"workload: MySQL 8.4 InnoDB Cluster, os: RHEL 9.6, {facts}")

    assert ([finding.rule for finding in answer.findings], [advice.clause for advice in answer.advice]) == (failed, advised)


def test_clusters_described_in_public_get_their_labels():
    """The goal is 22 of the 24. Those that miss their label lack a document, and get no verdict instead of a wrong one."""
    lacking_a_document = ["sios-ascs-vmware", "pg-rhel94-scsi"]
    systems = yaml.load((INPUTS / "public-clusters/systems.yaml").read_text(), yaml.BaseLoader)
    missed = {}
    for system in systems:
        status = ADVISOR.check(system["deployment"], as_of=system["as_of"], known=DAY).answer.status
        is_right = status == system["status"] if "status" in system else status != system["not_status"]
        if not is_right:
            missed[system["deployment"]["deployment"]] = status

    assert len(systems) == 24
    assert missed.items() <= dict.fromkeys(lacking_a_document, "not-covered").items()
