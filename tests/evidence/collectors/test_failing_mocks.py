"""Each fact that the Linux collectors gather beyond the cluster's configuration changes the answer for a mock cluster."""

from collections.abc import Callable

import pytest

from collecting import Node, everything_in
from mock_nodes import mock_cluster, program
from shell_collecting import assert_same_bundle, collect_by_script

Change = Callable[[Node], None]


def replacing(path: str, old: str, new: str) -> Change:
    def change(node: Node) -> None:
        text = (node.root / path).read_text()
        assert old in text
        node.write(path, text.replace(old, new))

    return change


def on_vsphere(node: Node) -> None:
    """The output follows the tests of `open_vm_tools` in RedHatInsights/insights-core."""
    node.write("/sys/class/dmi/id/sys_vendor", "VMware, Inc.\n")
    node.write("/sys/class/dmi/id/product_name", "VMware Virtual Platform\n")
    program(node, "systemd-detect-virt", "vmware\n")
    program(node, "vmware-toolbox-cmd", "session = 4004861987670969122\nhost = esx7\nversion = VMware ESX 6.7.0 build-17700523\n")


def with_second_link_in_the_same_network(node: Node) -> None:
    at = node.host[-1]
    replacing("usr/bin/ip", "198.51.100.", "192.0.2.1")(node)
    replacing("usr/bin/ip", " dynamic", "")(node)
    replacing("usr/bin/corosync-cfgtool", f".2.{at}\n", f".2.{at}\nLINK ID 1 udp\n\taddr\t= 192.0.2.1{at}\n")(node)
    replacing("etc/corosync/corosync.conf", "    nodeid", "    ring1_addr: second\n    nodeid")(node)


def with_an_older_replica(node: Node) -> None:
    (node.root / "opt/mssql-tools18/bin/sqlcmd").unlink()
    if node.host == "n2":
        replacing("usr/bin/rpm", "16.0.4215.2", "15.0.4430.1")(node)


def with_a_distributed_contained_group(node: Node) -> None:
    replacing("opt/mssql-tools18/bin/sqlcmd", f"{'0':17}{'0':15}external", f"{'1':17}{'1':15}external")(node)


def with_drbd(node: Node) -> None:
    """The lines follow drbd/drbd_proc.c in LINBIT/drbd."""
    node.write("/proc/drbd", "version: 8.4.11 (api:1/proto:86-101)\n 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate A r-----\n")


def with_dlm_on_rhel_10(node: Node) -> None:
    """The output follows `do_list` in dlm_tool's source."""
    program(node, "dlm_tool", "dlm lockspaces\nname          payroll\nid            0x1a2b3c4d\n")
    for path in ("etc/os-release", "etc/redhat-release", "opt/mssql-tools18/bin/sqlcmd"):
        replacing(path, "9.6", "10.0")(node)
    replacing("usr/bin/uname", "5.14.0-570.12.1.el9_6", "6.12.0-55.9.1.el10_0")(node)
    replacing("usr/bin/rpm", "el9", "el10")(node)


ON_ONE_ADAPTER = replacing("usr/bin/corosync-cfgtool", "192.0.2.", "198.51.100.")
FAULTS: dict[str, tuple[str, Change, str]] = {
    "vsphere": ("sql-server", on_vsphere, "Not supported by Broadcom: All support for vSphere 6.5 and 6.7 ended"),
    "btrfs": ("sql-server", replacing("usr/bin/find", "ext4", "btrfs"), "does not support this file system"),
    "dhcp": ("sql-server", ON_ONE_ADAPTER, "a DHCP address, which Red Hat ruled out for RHEL 6?"),
    "one network": ("sql-server", with_second_link_in_the_same_network, "Several corosync links share one network"),
    "bonding mode": ("sql-server", replacing("usr/bin/ip", "active-backup", "broadcast"), "Is the bonding mode broadcast"),
    "lacp": ("sql-server", replacing("usr/bin/ip", "active-backup", "802.3ad"), "that Red Hat's article 3068841 still lists"),
    "dlm": ("sql-server", with_dlm_on_rhel_10, "The cluster uses Resilient Storage"),
    "older replica": ("sql-server", with_an_older_replica, "SQL Server 2019 on n2"),
    "distributed and contained": ("sql-server", with_a_distributed_contained_group, "Not supported by Microsoft"),
    "drbd": ("sql-server", with_drbd, "DRBD LINBIT"),
    "one adapter": ("sap-hana", ON_ONE_ADAPTER, "Not supported by SUSE: The nodes are connected by one path only"),
    "sbd on lvm": ("sap-hana", replacing("usr/bin/lsblk", '"mpath"', '"lvm"'), "An SBD disk is not a plain shared disk"),
    "softdog": ("sap-hana", replacing("sys/class/watchdog/watchdog0/identity", "iTCO_wdt", "Software Watchdog"), "no hardware watchdog"),
}


def checked(nodes: list[Node], command, *, login: bool) -> str:
    places = [node.collect(login=login).place for node in nodes]
    return " ".join(command("check", *places, "--as-of", "2026-12-23").stdout.split())


@pytest.mark.sampled(one_in=13)
@pytest.mark.parametrize("fault", FAULTS)
def test_a_fault_on_the_nodes_reaches_the_answer(fault, tmp_path, command):
    """Without the fault, each of these clusters is supported."""
    product, change, expected = FAULTS[fault]
    nodes = mock_cluster(product, tmp_path)[:2]
    for node in nodes:
        change(node)

    assert expected in checked(nodes, command, login=True)


@pytest.mark.parametrize("enabled", [0, 1])
def test_an_enabled_repository_of_extended_updates_removes_the_caveat(enabled, tmp_path, command):
    """The file also lists the repositories that are not in use."""
    node = mock_cluster("patroni", tmp_path)[0]
    replacing("etc/yum.repos.d/redhat.repo", "enabled = 0", f"enabled = {enabled}")(node)

    assert ("updates for RHEL 9.6 ended" in checked([node], command, login=False)) == (not enabled)


def test_rac_is_checked_without_a_login(tmp_path, command):
    """Clusterware's resources show the instances."""
    assert "Supported by Oracle" in checked(mock_cluster("oracle-rac", tmp_path), command, login=False)


@pytest.mark.system("needs shells and awks")
def test_both_collectors_report_a_missing_client_and_save_only_the_lines_that_are_read(tmp_path):
    """Of the SBD disks, those that exist are listed, each once. An empty file of repositories is no failure, nor is a stopped DLM."""
    node = mock_cluster("sql-server", tmp_path)[0]
    on_vsphere(node)
    (node.root / "opt/mssql-tools18/bin/sqlcmd").unlink()
    node.write("/etc/sysconfig/sbd", 'SBD_DEVICE="/dev/a; /dev/b c;/dev/gone;-x;/dev/a;"\nSBD_WATCHDOG_DEV=/dev/watchdog1\n')
    node.write("/sys/class/watchdog/watchdog0/state", "active\n")
    for path in ("/dev/a", "/dev/b c", "/etc/yum.repos.d/rh-cloud.repo"):
        node.write(path, "")
    program(node, "lsblk", 'KNAME="a" TYPE="disk" FSTYPE=""\n')
    program(node, "dlm_tool", "", first="exit 1")
    collection = node.collect(login=True)
    saved = everything_in(collection)

    assert [entry.reason for entry in collection.manifest.with_outcome("failed")] == ["command `sqlcmd` not found: add its folder to PATH"]
    assert f"FSTYPE {node.root}/dev/a '{node.root}/dev/b c'\"" in saved
    assert [text for text in ("esx7", "00:00:5e", "mirror.example", "watchdog0") if text in saved] == []
    assert_same_bundle(collection, collect_by_script(node, "dash", "--login"))
