"""The interfaces of corosync's links, the layers of SBD disks, file systems and repositories: what follows, and what stays unknown."""

import pytest

from mock_nodes import INTERFACES
from reading import said
from supportable.evidence.read import read_files
from supportable.evidence.readers.linux.devices import database_file_system, sbd_disk_layers
from supportable.facts.fact import ABSENT, Source

MORE = """\
6: bond0.7@bond0: <BROADCAST,UP> mtu 1500 qdisc noqueue state UP
    vlan protocol 802.1Q id 7 <REORDER_HDR>
    inet 203.0.113.1/25 scope global bond0.7
    inet6 2001:db8::1/64 scope global dynamic
7: br0: <BROADCAST,UP> mtu 1500 qdisc noqueue state UP
    inet 203.0.113.129/25 scope global br0
"""


def pasted(address: str, kind: str = "none", *, after: str = "", interfaces: str = INTERFACES) -> tuple[object, object]:
    """Return the redundancy, and whether the address is leased, from a terminal."""
    printed = {
        "corosync-cfgtool -s": f"Local node ID 1\nRING ID 0\n\tid\t= {address}\n",
        f"ip -d a{after}": interfaces.format(at=1) + MORE,
        "systemd-detect-virt": f"{kind}\n",
        "uname -m": "x86_64\n",
    }
    text = "".join(f"[root@n1 ~]# {line}\n{output}" for line, output in printed.items())
    deployment = read_files({"n1.txt": text.encode()}).deployment
    return deployment.values.get("cluster.link_redundancy"), deployment.nodes[0].values.get("nodes.address_by_dhcp")


@pytest.mark.parametrize(
    ("address", "kind", "expected"),
    [
        ("192.0.2.1", "none", ("bonding", False)),
        ("203.0.113.1", "none", ("bonding", False)),
        ("2001:db8::1", "none", ("bonding", None)),
        ("203.0.113.129", "none", (None, False)),
        ("198.51.100.1", "none", (ABSENT, True)),
        ("198.51.100.1", "vmware", (None, True)),
        ("198.51.100.1", "amazon", (None, None)),
        ("192.0.2.99", "none", (None, None)),
    ],
)
def test_only_the_interface_of_a_link_counts(address, kind, expected):
    """A VLAN is followed to its bond. A bridge or a virtual adapter may have several paths below it."""
    assert pasted(address, kind) == expected


def test_filtered_output_and_a_bond_of_one_adapter_show_no_redundancy():
    """Neither is an accusation."""
    assert pasted("192.0.2.1", after=" | grep bond") == (None, None)
    assert pasted("192.0.2.1", interfaces=INTERFACES.replace("master bond0 ", "", 1)) == (None, False)


@pytest.mark.parametrize(
    ("name", "kind", "content", "plain"),
    [("sdb1", "part", "", [True]), ("md0", "raid1", "", [False]), ("drbd0", "disk", "", [False]), ("sdb", "disk", "xfs", [])],
)
def test_one_layer_decides_for_the_sbd_disks(name, kind, content, plain):
    """Only its name shows a DRBD device."""
    text = f'KNAME="sda" TYPE="disk" FSTYPE=""\nKNAME="{name}" TYPE="{kind}" FSTYPE="{content}"'

    assert [hint.value for hint in sbd_disk_layers(text, Source("a"))] == plain


@pytest.mark.parametrize(("text", "values"), [("xfs\nxfs", ["xfs"]), ("xfs\nzfs", ["zfs"]), ("xfs\nnfs4", [])])
def test_the_unusual_file_system_decides(text, values):
    """Some versions of NFS are allowed, and the output has no version."""
    assert [hint.value for hint in database_file_system(text, Source("a"))] == values


def test_the_longer_of_two_update_streams_counts():
    """Two values would make the fact unknown."""
    text = "[rhel-9-for-x86_64-baseos-eus-rpms]\nenabled=1\n[rhel-9-for-x86_64-baseos-e4s-rpms]\nenabled = True\n"

    assert said("repositories", text) == {"nodes.os.extended_support": "update-services-for-sap"}
