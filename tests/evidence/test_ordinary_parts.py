"""Ordinary parts cost no yes within their scope, and hide no fault outside it."""

import pytest

from supportable import Advisor
from supportable.evidence.phrases.features import read_parts
from supportable.evidence.phrases.phrase_index import phrases_for

DAY = "2026-12-31"
WINDOWS = {"os": "Windows Server 2022", "cluster": "WSFC", "nodes": 2, "witness": "file share"}
GROUP = {**WINDOWS, "application": "SQL Server 2022 Enterprise", "topology": "availability group"}
BASIC_GROUP = {**WINDOWS, "application": "SQL Server 2022 Standard", "topology": "basic availability group"}
INSTANCE = {**GROUP, "topology": "failover cluster instance"}
DAG = {**WINDOWS, "application": "Exchange Server SE", "topology": "DAG"}
POOL = {**WINDOWS, "os": "Windows Server 2022 Datacenter", "application": "Hyper-V", "storage": "Storage Spaces Direct", "virtual": False}
PATRONI = {"application": "PostgreSQL 17", "os": "Ubuntu 24.04", "cluster": "Patroni", "nodes": 3}
HANA = {"application": "SAP HANA 2.0 SPS08", "os": "SLES for SAP 15 SP7", "cluster": "Pacemaker", "topology": "HSR", "nodes": 2}
PACEMAKER = {"os": "RHEL 9", "cluster": "Pacemaker", "nodes": 2, "fencing": "fence_ipmilan"}
CENTRAL_SERVICES = {**PACEMAKER, "application": "S/4HANA 2023 ASCS/ERS", "os": "SLES for SAP 15 SP7"}
PROXMOX = {"os": "Proxmox VE 9", "nodes": 3, "platform": "bare metal"}


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize(
    ("system", "details", "status"),
    [
        (INSTANCE, {"storage": "HPE Nimble iSCSI"}, "supported"),
        (POOL, {"array": "HPE Nimble"}, "open"),
        (POOL, {"drives": "8 x 3.84 TB NVMe"}, "supported"),
        (POOL, {"drive_type": "1 x NVMe"}, "open"),
        (GROUP, {"cloud": "AWS", "storage": "EBS gp3"}, "supported"),
        (INSTANCE, {"cloud": "AWS", "storage": "EBS gp3"}, "not-supported"),
        (INSTANCE, {"cloud": "AWS", "storage": "EBS gp3", "third_party": ["SIOS DataKeeper"]}, "supported"),
        (INSTANCE, {"cloud": "AWS", "storage": "EBS gp3", "shared_storage": "FSx for Windows File Server"}, "supported"),
        (INSTANCE, {"storage": "NVMe"}, "not-supported"),
        (INSTANCE, {"storage": "Dell PowerStore all-flash NVMe"}, "supported"),
        (INSTANCE, {"storage": "Dell PowerStore", "disk_type": "SSD"}, "supported"),
        (INSTANCE, {"storage": "VMDK on Dell PowerStore", "hypervisor": "ESXi 8"}, "open"),
        (WINDOWS, {"application": "Hyper-V", "storage": "iSCSI", "uses": ["dynamic memory"]}, "supported"),
        (DAG, {"storage": "Dell PowerScale"}, "not-supported"),
        (DAG, {"storage": "Synology iSCSI"}, "supported"),
        (DAG, {"storage": "NetApp AFF A250"}, "supported"),
        (DAG, {"storage": "NetApp AFF NFS"}, "not-supported"),
        (DAG, {"backup_storage": "Dell PowerScale"}, "open"),
        (DAG, {"old_storage": "Dell PowerScale"}, "open"),
        (DAG, {"uses": ["network load balancer"]}, "open"),
        (DAG, {"uses": ["Extended Protection"]}, "supported"),
        (DAG, {"uses": ["Extended Protection", "SSL offloading"]}, "not-supported"),
        (DAG, {"uses": ["Defender for Endpoint"], "third_party": ["Veeam"]}, "supported"),
        (POOL, {"rdma": "RoCEv2"}, "supported"),
        (DAG, {"mailboxes": 1200, "jumbo_frames": False}, "supported"),
        (DAG, {"mailboxes": "on a filer"}, "open"),
        (BASIC_GROUP, {"backup_preference": "secondary"}, "not-supported"),
        (GROUP, {"collation": "Latin1_General_CI_AS"}, "supported"),
        (GROUP, {"collation": ["Latin1_General_CI_AS", "Latin1_General_BIN"]}, "open"),
        (GROUP, {"uses": ["PgBouncer"]}, "open"),
        (PATRONI, {"pooler": "PgBouncer", "extensions": ["PostGIS", "pgaudit"]}, "supported"),
        (PATRONI, {"extensions": ["PostGIS", "Acme"]}, "open"),
        (HANA, {"cloud": "AWS", "instance_type": "r6i.8xlarge"}, "supported"),
        (HANA, {"cloud": "AWS", "instance_type": "t3.micro"}, "open"),
        (HANA, {"cloud": "AWS", "storage": "EFS"}, "open"),
        (HANA, {"uses": ["no chrony"]}, "open"),
        # Storage must be named, and be possible.
        (POOL, {"storage": "S2D on Dell PowerStore"}, "not-supported"),
        (POOL, {"storage": "S2D on shared SAS disks"}, "not-supported"),
        (POOL, {"storage": "S2D on SAS disks"}, "supported"),
        (INSTANCE, {"storage": "Synology"}, "open"),
        (INSTANCE, {"storage": "10 GbE"}, "open"),
        (INSTANCE, {"cloud": "AWS", "storage": "Premium SSD"}, "open"),
        (INSTANCE, {"storage": "data and logs on dedicated volumes"}, "open"),
        (GROUP, {"storage": "data and logs on dedicated volumes"}, "supported"),
        (INSTANCE, {"storage": "iSCSI LUNs for data, log and tempdb"}, "supported"),
        (INSTANCE, {"storage": "NVMe for data, log and tempdb"}, "not-supported"),
        # Neutral words.
        (PATRONI, {"uses": ["HAProxy on ports 5000 and 5001", "PgBouncer 1.24 on each node"]}, "supported"),
        (PATRONI, {"uses": ["Acme on each node"]}, "open"),
        (PATRONI, {"uses": ["on each node"]}, "open"),
        (DAG, {"hypervisor": "Hyper-V", "uses": ["dynamic memory on all nodes"]}, "not-supported"),
        (CENTRAL_SERVICES, {"storage": "NFS for /sapmnt"}, "supported"),
        (CENTRAL_SERVICES, {"storage": "/sapmnt on NFS on the cluster nodes"}, "open"),
        # Witnesses and fencing.
        (DAG, {"witness": "file share on a utility server at the head office"}, "supported"),
        (DAG, {"witness": "file share on a separate Linux server"}, "open"),
        (DAG, {"witness": "file share witness on a member server"}, "supported"),
        (DAG, {"witness": "FSW on a member server of the domain"}, "supported"),
        (DAG, {"witness": "file share witness on a member server of the DAG"}, "not-supported"),
        (DAG, {"witness": "file share witness on a DAG member server"}, "not-supported"),
        (PROXMOX, {"nodes": 2, "witness": "qnetd on both nodes"}, "limited"),
        (PROXMOX, {"nodes": 2, "witness": "qdevice on both nodes"}, "supported"),
        (PACEMAKER, {"witness": "qnetd on both nodes"}, "open"),
        (DAG, {"witness": "1 GB quorum disk"}, "limited"),
        (POOL, {"witness": "file share on a management VM"}, "open"),
        (PACEMAKER, {"fencing": "fence_ipmilan over the management network"}, "supported"),
        (PACEMAKER, {"witness": "qdevice on a third machine in another room"}, "supported"),
        (PACEMAKER, {"application": "shared GFS2"}, "supported"),
        (PACEMAKER, {"application": "shared GFS2", "os": "RHEL 10"}, "not-supported"),
        (PROXMOX, {"application": "VMs and containers"}, "supported"),
        (PROXMOX, {"application": "VMs", "cluster": "PVE HA manager"}, "supported"),
    ],
)
def test_a_part_counts_within_its_scope(advisor, system, details, status):
    assert advisor.check(system | details, as_of=DAY).answer.status == status


def test_software_that_mirrors_local_disks_is_no_problem(advisor):
    system = INSTANCE | {"storage": "local disks", "third_party": ["StarWind Virtual SAN"]}
    answer = advisor.check(system, as_of=DAY).answer
    assert answer.findings == ()
    assert advisor.check(system | {"accept_unchecked": list(answer.typed_words.acceptable)}, as_of=DAY).answer.status == "supported"


def test_parts_are_named_as_not_judged(advisor):
    advice = advisor.check(DAG | {"uses": ["jumbo frames"], "namespace": "mail.example.com"}, as_of=DAY)
    assert "uses.ordinary-parts" in advice.not_judged
    assert "`jumbo frames`; `namespace`" in advice.render(width=200)


@pytest.mark.parametrize(("design", "status"), [("availability group", "supported"), ("FCI", "not-supported")])
def test_a_description_is_read_like_a_file(advisor, design, status):
    words = f"SQL Server 2022 Enterprise {design} on Windows Server 2022 in AWS, 2 nodes, EBS gp3, jumbo frames"
    advice = advisor.ask(words, as_of=DAY)
    assert (advice.answer.status, advice.answer.not_understood) == (status, ())


def test_the_disks_of_another_thing_make_no_problem(advisor):
    words = "SQL Server 2022 FCI on Windows Server 2022 in AWS, 2 nodes, jumbo frames, a web shop using EBS gp3"
    assert advisor.ask(words, as_of=DAY).answer.findings == ()


def test_a_question_about_a_part_gets_no_yes(advisor):
    assert advisor.ask("Is PgBouncer supported with PostgreSQL 17 and Patroni on Ubuntu 24.04?", as_of=DAY).answer.status != "supported"


def test_each_example_is_read_in_some_system():
    systems = [
        {"nodes.os.release": "rhel-9", "cluster.service": "pacemaker", "nodes.hypervisor": "vmware", "workload.product": "postgresql"},
        {"nodes.os.release": "windows-server-2022", "workload.topology": "availability-group"},
        {"workload.release": "subscription-edition"},
        *({"nodes.cloud": cloud} for cloud in ("aws", "azure", "google-cloud")),
        *({"workload.product": product} for product in ("hyper-v", "sap-hana", "mariadb", "oracle-database")),
    ]
    examples = [example for part in phrases_for("parts") for example in part.matches]
    assert examples
    assert [example for example in examples if not any(read_parts(example, system) for system in systems)] == []
