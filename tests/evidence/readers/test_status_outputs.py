"""The status of Oracle's resources, of DRBD, of a quorum device and of corosync's members."""

import pytest

from evidence_samples import CRSCTL, DRBD_STATUS, PROC_DRBD, QDEVICE
from supportable.evidence.read import read_files
from supportable.facts.deployment import Deployment

HEADER = CRSCTL.decode().partition("ora.")[0]
MEMBERS = "Membership information\n----------------------\n    Nodeid      Votes Name\n 1  1 ring1 (local)\n 2  1 ring2\n"


def read(*texts: str | bytes) -> Deployment:
    return read_files({f"{at}.txt": text if isinstance(text, bytes) else text.encode() for at, text in enumerate(texts)}).deployment


def names(deployment: Deployment) -> list[str]:
    return [node.name for node in deployment.listing("nodes").items]


def test_two_instances_of_a_database_are_rac_and_the_nodes_are_not_all():
    """An instance that is down still counts; a node that is down has no row."""
    found = read(CRSCTL)

    assert found.values["workload.topology"] == "real-application-clusters" and found.values["cluster.service"] == "oracle-clusterware"
    assert names(found) == ["n1", "n2"] and not found.listing("nodes").complete


@pytest.mark.parametrize(
    "rows",
    [
        "ora.a.db\n 1 ONLINE ONLINE n1 Open\nora.b.db\n 2 ONLINE ONLINE n2 Open\n",
        "ora.a.db\n 1 ONLINE ONLINE n1 Open\nora.a.db\n 1 ONLINE ONLINE n2 Open\n",
        "ora.a.db\n 1 ONLINE ONLINE n1 Open\nora.a.web.svc\n 1 ONLINE ONLINE n1\n 2 ONLINE ONLINE n2\n",
        "ora.a.db\n 1 ONLINE ONLINE n1 Open\n...\n 2 ONLINE ONLINE n2 STABLE\n",
    ],
)
def test_one_instance_of_each_database_is_not_rac(rows: str):
    """Also if it moved, or if the next rows are another resource's."""
    values = read(HEADER + rows).values

    assert values["workload.product"] == "oracle-database" and "workload.topology" not in values


def test_oracle_restart_is_no_cluster():
    """It prints the same table on one server."""
    found = read(f"{HEADER}ora.ons\n OFFLINE OFFLINE one STABLE\nora.cssd\n 1 ONLINE ONLINE one STABLE\nora.a.db\n 1 ONLINE ONLINE one\n")

    assert found.values == {"workload.product": "oracle-database"}


@pytest.mark.parametrize(
    ("text", "timing"),
    [(DRBD_STATUS, None), (PROC_DRBD, "synchronous"), (PROC_DRBD.replace(b" C r", b" A r"), "asynchronous"), (PROC_DRBD[:36], None)],
)
def test_drbd_is_a_loaded_component_and_its_peers_are_no_nodes(text: bytes, timing: str | None):
    """Only `/proc/drbd` shows the protocol."""
    found = read(text)

    assert found.values["uses.drbd"] is True and found.values.get("replication.timing") == timing and names(found) == []


def test_a_quorum_device_has_heuristics_only_if_they_are_shown():
    """The short output leaves them out, whether they are on or off."""
    short = read(QDEVICE.replace(b"Heuristics:\t\tEnabled only on sync\n", b"")).values

    assert read(QDEVICE).values["cluster.quorum_device_heuristics"] is True
    assert (short["cluster.quorum_devices"], short["cluster.name"]) == (1, "c1") and "cluster.quorum_device_heuristics" not in short


def test_members_are_nodes_until_another_output_lists_them_all():
    """Corosync may know a node by the name of a link, and only `pvecm` shows that it is a Proxmox host."""
    listed = read(MEMBERS, "Stack: corosync\n2 nodes configured\nOnline: [ n1 n2 ]\n")
    hosts = read(f"root@ring1:~# pvecm nodes\n{MEMBERS}").listing("nodes")

    assert names(read(MEMBERS)) == ["ring1", "ring2"] and "nodes.hypervisor" not in read(MEMBERS).listing("nodes").items[0].values
    assert names(listed) == ["n1", "n2"] and listed.listing("nodes").complete
    assert [host.values["nodes.hypervisor"] for host in hosts.items] == ["proxmox-ve"] * 2 and not hosts.complete


def test_members_below_another_output_do_not_hide_it():
    """Also without prompts between them."""
    found = read(f"pve-manager/9.0.10/0123456789abcdef (running kernel: 6.14.11-2-pve)\n\n{MEMBERS}")

    assert "9.0.10" in [observation.value for observation in found.unattributed] and names(found) == ["ring1", "ring2"]
