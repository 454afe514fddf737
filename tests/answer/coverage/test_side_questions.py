"""A side question never costs the verdict, and never lifts a rule or a vendor's list."""

import pytest
import yaml

from supportable import Advisor
from supportable.facts.component_tables import products
from supportable.facts.named_components import of_product

DAY = "2026-12-28"
ADVISOR = Advisor()

PATRONI = "workload: PostgreSQL 16, service: Patroni"
GALERA = "workload: {release: MariaDB 11.8, topology: Galera}"
INNODB = "workload: MySQL 8.4 InnoDB Cluster, os: Oracle Linux 9"
RHEL_HA = "service: Pacemaker, os: RHEL 9"
SLES_HA = "service: Pacemaker, os: SLES 15 SP7"
HANA = "workload: SAP HANA 2.0 SPS08, service: Pacemaker, os: SLES for SAP 15 SP6, nodes: 2"
ASCS = "workload: SAP S/4HANA 2023, service: Pacemaker, nodes: 2"
DB2 = "workload: {release: Db2 11.5.9, topology: HADR}, service: integrated Pacemaker, quorum_devices: 1, os: RHEL 8.10, nodes: 2"
WINDOWS = "service: WSFC, os: Windows Server 2022"
GROUP = f"workload: {{release: SQL Server 2022, topology: availability group}}, {WINDOWS}"
INSTANCE_ON_VSAN = f"workload: {{release: SQL Server 2022, topology: FCI}}, {WINDOWS}, cloud: Azure VMware Solution, shared_storage: vsan"
DAG = "workload: Exchange SE DAG, os: Windows Server 2022"

DATABASES = [f"{cluster}, os: {name}" for cluster in (PATRONI, GALERA) for name in ("RHEL 9", "Rocky Linux 9", "Ubuntu 24.04", "Debian 13")]
HYPERVISORS = [f"hypervisor: {name}" for name in ("ESXi 8", "Hyper-V", "KVM", "Nutanix AHV", "Proxmox VE 9")]
PLATFORMS = ["virtual: no", *HYPERVISORS, "cloud: Azure", "cloud: AWS", "cloud: Google Cloud"]


def answer_for(*parts):
    """Return the answer for parts of a deployment file. It has three nodes, unless a part says otherwise."""
    facts = {"nodes": 3} | yaml.safe_load("{" + ", ".join(parts) + "}")
    return ADVISOR.check(facts, as_of=DAY, known=DAY).answer


def assumed(answer):
    return {field: assumption for assumption in answer.assumed for field in assumption.fields}


def asked(answer):
    return {field for question in answer.questions for field in question.fields}


@pytest.mark.swept(sample=8)
@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("agents", ["third_party: []", "third_party: [CrowdStrike]"])
@pytest.mark.parametrize("cluster", [RHEL_HA, SLES_HA, *DATABASES])
def test_each_cell_of_the_grid_is_decided_or_names_the_list_that_lacks_it(cluster, agents):
    """Only Red Hat and SUSE restrict the platforms of these clusters."""
    for platform in PLATFORMS:
        answer = answer_for(cluster, platform, agents)

        if cluster == RHEL_HA and platform in HYPERVISORS[1:]:
            assert answer.status == "not-covered", platform
            assert "article-3131111.listed-platforms-only" in {passage.clause for passage in answer.silent}
        elif cluster == SLES_HA and "Proxmox" in platform:
            assert answer.status == "open"
            assert "SUSE's YES database" in answer.questions[0].text
        else:
            assert answer.status == "supported", platform
        assert "nodes.hypervisor_host" not in asked(answer)


@pytest.mark.sampled(one_in=9)
@pytest.mark.parametrize("cluster", [RHEL_HA, SLES_HA, HANA, DB2, GROUP, DAG, DATABASES[0], DATABASES[-1], f"{RHEL_HA}, hypervisor: KVM"])
def test_a_component_that_no_rule_forbids_or_limits_changes_no_status(cluster):
    """One product stands for all that imply the same facts. Only a rule that fails or waits for a fact may change the status."""
    components = [of_product(product) for product in products() if product.name]
    names = {(found.kind.id, *found.implies.items()): found.item for found in components if not found.kind.single}
    before = answer_for(cluster)

    for name in [*names.values(), "Contoso Inventory"]:
        after = answer_for(cluster, f"third_party: ['{name}']")
        has_a_waiting_rule = any(row.status == "open" and row.clauses for row in after.stack)

        assert after.status == before.status or after.findings or has_a_waiting_rule, (name, after.not_covered)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("cluster", "facts", "status"),
    [
        (HANA, "cloud: Azure, sbd: yes, third_party: [Microsoft Defender for Endpoint, Azure Backup]", "supported"),
        (HANA, "cloud: AWS, instance_type_certified: no", "not-covered"),
        (DB2, "hypervisor: ESXi 8, third_party: [IBM Spectrum Protect]", "supported"),
        (DB2, "hypervisor: ESXi 8, nodes: [{listed_by_hypervisor_vendor: no}, {listed_by_hypervisor_vendor: yes}]", "not-covered"),
        (PATRONI, "os: Ubuntu 22.04, hypervisor: ESXi 8, live_migration: yes, third_party: [pgBackRest, HAProxy]", "supported"),
        (PATRONI, "os: RHEL 9, nodes: [{hypervisor: KVM}, {hypervisor: KVM}, {hypervisor: VirtualBox}]", "not-covered"),
        (PATRONI, "os: Ubuntu 24.04, cloud: AWS, uses: [availability-zones]", "supported"),
        ("os: ESXi 8", "uses: [vSphere HA]", "supported"),
        (DB2, "workload: Db2 11.5.9, hypervisor: ESXi 8", "supported"),
        (INNODB, "hypervisor: ESXi 8", "supported"),
        (INNODB, "hypervisor: ESXi 8, guest_listed: no, production: yes", "not-supported"),
        (RHEL_HA, "hypervisor: ESXi 8, guest_listed: no", "not-covered"),
        (RHEL_HA, "hypervisor: ESXi 8, live_migration: yes", "limited"),
        (RHEL_HA, "bonding_mode: LACP", "supported"),
        (RHEL_HA, "bonding_mode: LACP, bonding_mode_listed: no", "not-covered"),
        (RHEL_HA, "bonding_mode: broadcast", "not-covered"),
        (RHEL_HA, "address_by_dhcp: yes", "not-covered"),
        (SLES_HA, "os: SLES 16, bonding_mode: LACP, address_by_dhcp: yes, knet_transport: udp", "supported"),
        (GROUP, "service: Pacemaker, os: Ubuntu 22.04, bonding_mode: LACP", "supported"),
        (RHEL_HA, "hypervisor: ESXi 9.0", "not-covered"),
        (SLES_HA, "hypervisor: ESXi 9.0, guest_listed: no", "not-covered"),
        (ASCS, "os: RHEL 8.10, cloud: Azure, shared_storage: NFS", "supported"),
        (ASCS, "os: SLES for SAP 15 SP6, cloud: Google Cloud, uses: [nfs]", "supported"),
        (WINDOWS, "workload: Hyper-V, uses: [live migration]", "supported"),
        (WINDOWS, "workload: Hyper-V, uses: [live migration], hypervisor: ESXi 8", "not-supported"),
        (GROUP, "cloud: Azure, uses: [several-subnets]", "supported"),
        (INSTANCE_ON_VSAN, "geographically_dispersed: no", "supported"),
        (INSTANCE_ON_VSAN, "geographically_dispersed: yes", "not-supported"),
        (DAG, "hypervisor: ESXi 8, uses: [nfs]", "not-supported"),
    ],
)
def test_a_usual_design_is_supported_and_a_fact_against_it_counts(cluster, facts, status):
    """Each assumption gives way to a fact, also on a single node."""
    assert answer_for(cluster, facts).status == status


@pytest.mark.parametrize(
    ("facts", "field", "must_be_confirmed"),
    [
        (f"{DB2}, hypervisor: ESXi 8", "nodes.listed_by_hypervisor_vendor", False),
        (f"{DATABASES[0]}, cloud: AWS", "nodes.listed_by_hypervisor_vendor", False),
        (f"{DATABASES[0]}, hypervisor: ESXi 8", "cluster.shared_storage", False),
        (f"{HANA}, hypervisor: ESXi 8", "cluster.shared_storage", False),
        (f"{WINDOWS}, workload: Hyper-V, uses: [live migration]", "nodes.virtual", False),
        (f"{RHEL_HA}, hypervisor: ESXi 8", "nodes.guest_listed", True),
        (f"{SLES_HA}, hypervisor: ESXi 9.0", "nodes.guest_listed", True),
        (f"{RHEL_HA}, bonding_mode: LACP", "cluster.bonding_mode_listed", True),
        (f"{HANA}, cloud: AWS", "nodes.instance_type_certified", True),
    ],
)
def test_what_stands_in_for_a_rule_is_listed(facts, field, must_be_confirmed):
    """It is asked for only where a vendor's list decides."""
    answer = answer_for(facts)

    assert assumed(answer)[field].ask == (field in asked(answer)) == must_be_confirmed


@pytest.mark.parametrize("platform", ["hypervisor: KVM", "hypervisor: ESXi 8", "cloud: Azure"])
@pytest.mark.parametrize("sbd", ["sbd: yes", "sbd_devices: 3"])
def test_an_sbd_disk_is_a_shared_disk(platform, sbd):
    """The assumption that no disks are shared would contradict it."""
    answer = answer_for(SLES_HA, platform, sbd)

    assert answer.status == "supported"
    assert assumed(answer)["cluster.shared_storage"].value in (None, "in-guest-iscsi")


def test_an_ended_update_stream_is_no_worse_than_none():
    """Its repository stays enabled on the nodes. The answer says when the fixes ended."""
    answer = answer_for(RHEL_HA, "os: RHEL 9.4, nodes.os.extended_support: EUS")

    assert answer.status == answer_for(RHEL_HA, "os: RHEL 9.4, nodes.os.extended_support: none").status == "limited"
    assert [problem.text for problem in answer.findings] == ["Extended Update Support (EUS) for RHEL 9.4 ended on 30 April 2026."]
