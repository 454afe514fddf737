"""What the Linux collectors gather is read, what is read is gathered, and little is left to assume."""

from fnmatch import fnmatch

import pytest

from command_runs import json_answer
from mock_nodes import CLUSTERS, mock_cluster
from supportable.evidence.collectors.items import Copy, CopySettings, RunCommand
from supportable.evidence.collectors.linux import ITEMS
from supportable.evidence.collectors.script import windows_script
from supportable.evidence.pasted.sessions import split_session
from supportable.evidence.read import read_evidence
from supportable.evidence.readers import open_reader
from supportable.evidence.readers.formats import FORMATS
from supportable.evidence.readers.reader import Evidence

WAYS = [way for item in ITEMS for way in item.ways]
SAVED_OUTPUTS = {way.file for way in WAYS if isinstance(way, RunCommand)}
SAVED_FILES = {way.path for way in WAYS if isinstance(way, Copy)} | {
    path for way in WAYS if isinstance(way, CopySettings) for path in way.paths
}
COMMANDS = [command for form in FORMATS for command in form.commands]
FILES = [path for form in FORMATS for path in form.files]

NOT_COLLECTED = {
    "the CIB has the same facts": ("pcs stonith config", "crm configure show", "crm_mon -1", "systemctl is-enabled sbd"),
    "it may log in to the fence devices": ("stonith_admin --list NODE",),
    "corosync.conf has the same facts": ("pcs quorum config",),
    "corosync.conf has the same facts, and the command fails without a device": ("corosync-qdevice-tool -s -v",),
    "cluster.conf has the members": ("clustat",),
    "the package list shows the product": ("SUSEConnect --status", "/etc/products.d/baseproduct", "saptune --format json status"),
    "it has serial numbers or machine ids; single values are collected instead": ("dmidecode", "hostnamectl"),
    "`uname -a` and `systemd-detect-virt` have the same facts": ("hostname -f", "lscpu"),
    "/proc/modules has the same facts": ("lsmod", "drbdadm status"),
    "cmdlets and CIM classes have the same facts": ("driverquery", "systeminfo", "cluster node", "cluster resource"),
    "a validation can take disks offline": ("Test-Cluster",),
}

WHY_ASSUMED = {
    "cluster.geographically_dispersed": "a node does not know where it stands",
    "cluster.disaster_recovery_site": "only its owner knows what a cluster is for",
    "workload.production": "only its owner knows what a cluster is for",
    "cluster.rolling_upgrade": "nodes show their releases, but not whether an upgrade has begun",
    "hardware.rhel_certified": "a node shows its model, and the vendor's catalogue is not in the packs",
    "cluster.resilient_storage": "the CIB and `dlm_tool ls` show DLM in use, but not a volume outside the CIB that is not mounted now",
    "cluster.knet_transport": "there is nothing to show: the transport is not knet",
    "cluster.broadcast_over_ipv6": "there is nothing to show: the transport does not broadcast",
    "cluster.links_on_different_networks": "there is nothing to show: the cluster has one link",
    "cluster.quorum_device_heuristics": "there is nothing to show: the cluster has no quorum device",
    "cluster.stack": "there is nothing to show: Galera has its own messaging",
    "nodes.address_by_dhcp": "there is nothing to show: it is about the interface of corosync, which does not run",
    "workload.product": "EXPRESSCLUSTER starts applications with the user's own scripts",
    "workload.topology": "EXPRESSCLUSTER starts applications with the user's own scripts",
}
OF_PACEMAKER = {
    "cluster.geographically_dispersed",
    "cluster.disaster_recovery_site",
    "cluster.resilient_storage",
    "cluster.broadcast_over_ipv6",
    "cluster.links_on_different_networks",
    "cluster.quorum_device_heuristics",
}
OF_OTHERS_ON_RHEL = {"hardware.rhel_certified", "nodes.address_by_dhcp", "cluster.rolling_upgrade"}
STILL_ASSUMED = {
    "sap-hana": OF_PACEMAKER | {"cluster.knet_transport"},
    "sql-server": OF_PACEMAKER | {"hardware.rhel_certified"},
    "proxmox-ve": {"cluster.geographically_dispersed"},
    "patroni": OF_OTHERS_ON_RHEL,
    "galera": OF_OTHERS_ON_RHEL | {"cluster.stack", "cluster.geographically_dispersed"},
    "oracle-rac": {"cluster.geographically_dispersed", "workload.production"},
    "expresscluster": OF_OTHERS_ON_RHEL | {"workload.product", "workload.topology"},
}


def test_every_collected_item_has_a_reader():
    """A command has a file name exactly if it is collected."""
    assert {command.file for command in COMMANDS if command.file} == SAVED_OUTPUTS
    assert [path for path in SAVED_FILES if not any(fnmatch(path, pattern) for pattern in FILES)] == []


def test_every_command_and_file_of_a_reader_is_collected_or_has_a_reason():
    """A new reader fails this until somebody has decided."""
    left = {command.line for command in COMMANDS if not command.file}
    left -= {command.line for command in COMMANDS if command.on_windows and f"{command.line.split()[0]}.exe" in windows_script().lower()}
    left |= {pattern for pattern in FILES if not any(fnmatch(path, pattern) for path in SAVED_FILES)}

    assert left == {name for names in NOT_COLLECTED.values() for name in names}


def test_a_lone_prompt_is_recognised_before_every_declared_command():
    """A comment that only begins with the same word stays a comment."""
    lines = [command.line for command in COMMANDS if not command.on_windows]

    assert [line for line in lines if not split_session(Evidence("a.txt", f"# {line}\ntext\n"))] == []
    assert split_session(Evidence("a.txt", "# ip address of the node\n# find the hostname\ntext\n")) is None


def test_hints_know_a_reader_by_the_name_of_its_module():
    """They do not import it."""
    assert all(open_reader(form.name).READER.name == form.name.replace("_", "-") for form in FORMATS if form.shows_all)


@pytest.mark.sampled(one_in=7)
@pytest.mark.parametrize("product", CLUSTERS)
def test_complete_bundles_are_read_and_leave_at_most_eight_assumptions(product, tmp_path):
    """Fields are counted, so merging assumptions would not help."""
    places = [node.collect(login=True).place for node in mock_cluster(product, tmp_path)]
    answer = json_answer("check", *places, "--as-of", "2026-12-23")
    assumed = {field for assumption in answer["assumed"] for field in assumption["fields"]}

    assert assumed == STILL_ASSUMED[product]
    assert assumed <= WHY_ASSUMED.keys() and len(assumed) <= 8
    assert [entry for entry in read_evidence(places[:1]).unread if not entry.file.endswith("MANIFEST.json")] == []
