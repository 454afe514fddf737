"""Patroni, Proxmox VE, SBD, cman and the other Linux outputs: what each says, alone and beside other files of its machine."""

import json

import pytest

from evidence_samples import CLPSTAT, CLUSTER_CONF, CRM_CONFIGURE, PATRONI_LIST, PATRONI_YML, PCS_STATUS, PVEVERSION, VIRTUALIZATION
from reading import said
from supportable.evidence.read import read_files
from supportable.facts.fact import ABSENT

UNAME = b"Linux db1 5.14.0-1.el9.x86_64 #1 SMP x86_64 GNU/Linux\n"
REDHAT = b"Red Hat Enterprise Linux release 9.4 (Plow)\n"


def nodes(files: dict[str, bytes]) -> dict[str, dict[str, object]]:
    return {node.name: node.values for node in read_files(files).deployment.listing("nodes").items}


def test_each_form_of_patronis_list_names_the_members():
    """TSV has no end, and so gives no complete list."""
    rows = [{"Cluster": "c1", "Member": name, "Host": "h", "Role": "Replica", "State": "running", "TL": 1} for name in ("n1", "n2")]
    tsv = "".join("\t".join(map(str, row)) + "\n" for row in (rows[0], *(row.values() for row in rows)))
    cluster = {
        "cluster.service": "patroni",
        "cluster.name": "c1",
        "workload.product": "postgresql",
        "workload.topology": "streaming-replication",
    }

    assert said("patronictl", PATRONI_LIST) == said("patronictl", json.dumps(rows)) == cluster | {"all nodes": ("n1", "n2")}
    assert said("patronictl", tsv) == cluster | {"nodes of n1": "n1", "nodes of n2": "n2"}


def test_a_member_of_patroni_is_the_machine_whose_configuration_names_it():
    """Its name in the cluster need not be the host name."""
    deployment = read_files({"a/list": PATRONI_LIST, "a/patroni.yml": PATRONI_YML, "a/uname": UNAME}).deployment

    assert sorted(node.name for node in deployment.listing("nodes").items) == ["db1", "n2"]
    assert deployment.listing("nodes").complete
    assert deployment.values["workload.release"] == "postgresql-16"


def test_an_installed_patroni_says_nothing_of_another_cluster_service():
    """Neither that it is the service, nor its version."""
    values = read_files({"a": b"patroni 3.0.2\n", "b": b"Stack: corosync\nOnline: [ a b ]\n"}).deployment.values

    assert (values["cluster.service"], values.get("cluster.version")) == ("pacemaker", None)


@pytest.mark.parametrize("below", [b"none\n", b"vmware\n"])
def test_a_host_of_proxmox_is_neither_debian_nor_a_guest(below):
    """Whether it runs on hardware or is nested."""
    debian = b'PRETTY_NAME="Debian GNU/Linux 11"\nVERSION_ID="11"\nID=debian\n'
    files = {"a/pveversion": PVEVERSION, "a/os-release": debian, "a/systemd-detect-virt": below, "a/uname": UNAME}
    host = nodes(files)["db1"]

    assert read_files(files).unread == ()
    assert (host["nodes.hypervisor"], host["nodes.hypervisor_version"], host["nodes.os.release"]) == ("proxmox-ve", "7.4", ABSENT)


def test_oracle_linux_outranks_the_redhat_release_of_its_own_machine_only():
    """The other node keeps RHEL."""
    oracle = {"a/uname": UNAME, "a/redhat-release": REDHAT, "a/oracle-release": b"Oracle Linux Server release 9.4\n"}
    found = nodes(oracle | {"b/uname": UNAME.replace(b"db1", b"db2"), "b/redhat-release": REDHAT})

    assert {name: (values["nodes.os.release"], values.get("nodes.os.minor_release")) for name, values in found.items()} == {
        "db1": ("oracle-linux-9", 4),
        "db2": ("rhel-9", 4),
    }


def test_a_remark_after_a_package_of_pveversion_changes_nothing():
    """People annotate what they paste."""
    assert said("pveversion", b"pve-manager: 8.1.4 # after the update\n")["nodes.hypervisor_version"] == "8.1.4"


@pytest.mark.parametrize(
    ("setting", "disks"),
    [(b'SBD_DEVICE="/dev/a;/dev/b;"', 2), (b'#SBD_DEVICE=""', 0), (b"SBD_DEVICE=$DISK", None), (b'SBD_DEVICE="/dev/XX;/dev/XX"', None)],
)
def test_the_disks_of_sbd_count_only_where_it_is_in_use(setting, disks):
    """Its package brings the file to machines that never run it."""
    file = {"etc/sysconfig/sbd": b"SBD_PACEMAKER=yes\n" + setting + b"\n"}

    assert read_files(file | {"cib.txt": CRM_CONFIGURE}).deployment.values.get("cluster.sbd_devices") == disks
    assert "cluster.sbd_devices" not in read_files(file).deployment.values


@pytest.mark.parametrize(
    ("version", "options", "enabled"),
    [("3.0.2", {"fencing-enabled": "false", "stonith-enabled": "true"}, False), ("2.1.9", {"fencing-enabled": "false"}, ABSENT)],
)
def test_the_new_name_of_the_fencing_option_counts_from_its_version(version, options, enabled):
    """In the CIB and in `pcs config`, which may end with its properties."""
    options = {"dc-version": version, "have-watchdog": "false", **options}
    pairs = "".join(f'<nvpair name="{name}" value="{text}"/>' for name, text in options.items())
    lines = "".join(f"  {name}={text}\n" for name, text in options.items())
    cib = f"<crm_config><cluster_property_set>{pairs}</cluster_property_set></crm_config>"
    config = f"Cluster Name: c\nCorosync Nodes:\n a\nPacemaker Nodes:\n a\n\nCluster Properties: cib-bootstrap-options\n{lines}"

    assert said("pacemaker_cib", cib)["cluster.fencing_enabled"] == said("pcs_config", config)["cluster.fencing_enabled"] == enabled


def test_fencing_devices_are_counted_beside_clones_that_cannot_be_one():
    """A short clone may be a fencing device unless it is promotable; a device that is cloned counts once."""
    status = PCS_STATUS.replace(b"No stonith devices and", b"").replace(
        b"Resources:\n", b"Resources:\n  * f\t(stonith:fence_xvm):\t Started n1\n"
    )
    cloned = status.replace(b"    * Started: [ n1 ]\n", b"    * dlm\t(stonith:fence_scsi):\t Started n1\n" * 2)
    texts = (status, status.replace(b"[dlm]", b"[dlm] (promotable)"), cloned)

    assert [said("pcs_status", text).get("cluster.fencing_devices") for text in texts] == [None, 1, 2]


def test_fencing_device_status_is_counted_only_as_complete_output():
    """The same lines appear in `pcs status`."""
    line = b"  * f\t(stonith:fence_xvm):\t Started n1\n"
    commands = (b"", b"# pcs stonith status\n", b"# pcs stonith status f\n")

    assert [read_files({"a": command + line}).deployment.values.get("cluster.fencing_devices") for command in commands] == [None, 1, None]


def test_cluster_conf_distinguishes_rgmanager_from_pacemaker():
    """Under Pacemaker, its only device delegates fencing."""
    own, handed_on = said("cman_cluster_conf", CLUSTER_CONF), said("cman_cluster_conf", CLUSTER_CONF.replace(b"fence_apc", b"fence_pcmk"))

    assert (own["cluster.service"], own["cluster.fencing_devices"], own["all nodes"]) == ("red-hat-cluster-suite", 1, ("n1", "n2"))
    assert (handed_on["cluster.service"], handed_on.get("cluster.fencing_devices")) == ("pacemaker", None)


def test_a_server_whose_name_fills_its_column_leaves_the_list_of_clpstat_open():
    """The name may be shortened."""
    assert said("clpstat", CLPSTAT)["all nodes"] == ("n1", "n2")
    assert not read_files({"a": CLPSTAT.replace(b"n2 ..............", b"n2-with-a-long-n ")}).deployment.listing("nodes").complete


def test_a_supportconfig_names_the_hypervisor_of_guests_only():
    """A host of Xen has one too."""
    assert said("supportconfig_virtualization", VIRTUALIZATION) == {"nodes.virtual": True, "nodes.hypervisor": "kvm"}
    assert said("supportconfig_virtualization", "Hypervisor:    Xen (/proc/xen)\nIdentity:      Virtual Machine Server - Dom0\n") == {}
