"""Files that contain several files, and machine archives: each part is read separately, with its original line numbers."""

from evidence_samples import HOSTNAMECTL, OS_RELEASE, PCS_CONFIG, PCS_STATUS, RPM
from supportable import read_evidence
from supportable.evidence.file_text import text_of
from supportable.evidence.readers.parsing.supportconfig_parts import split_supportconfig
from supportable.evidence.readers.reader import Evidence

LINE = b"#==[ %s ]===================================#\n"
BASIC = (
    b"=============================================================================\nSupport Utilities - Supportconfig\n\n"
    + LINE % b"Command"
    + b"# /bin/uname -a\nLinux n1 5.14.21-150500.53-default #1 SMP Wed May 10 07:56:26 UTC 2023 x86_64 x86_64 x86_64 GNU/Linux\n\n"
    + LINE % b"Configuration File"
    + b"# /etc/os-release\n"
    + OS_RELEASE
    + b"\n"
    + LINE % b"Configuration File"
    + b"# /etc/gone - File not found\n\n"
    + LINE % b"Command"
    + b"# /usr/bin/systemd-detect-virt\nkvm\n"
)


def test_the_parts_of_a_supportconfig_are_read_at_the_lines_of_the_file(tmp_path):
    """Each fact cites the original file and line."""
    (tmp_path / "basic-environment.txt").write_bytes(BASIC)
    reading = read_evidence([tmp_path / "basic-environment.txt"])
    (node,) = reading.deployment.listing("nodes").items
    release = node.facts["nodes.os.release"]

    assert node.name == "n1"
    assert node.values == {
        "nodes.os.architecture": "x64",
        "nodes.os.kernel": "5.14.21-150500.53-default",
        "nodes.os.release": "sles-15",
        "nodes.os.service_pack": 5,
        "nodes.virtual": True,
        "nodes.hypervisor": "kvm",
    }
    assert [BASIC.split(b"\n")[(source.line or 0) - 1] for source in release.sources] == [b'VERSION_ID="15.5"']
    assert [source.file for source in release.sources] == ["basic-environment.txt"]
    assert reading.read == (("basic-environment.txt", "machine-value, os-release"),)


def test_a_part_that_is_damaged_does_not_lose_the_others(tmp_path):
    """The file is listed with the part and the reason, and what the other parts say still counts."""
    broken = LINE % b"Command" + b"# /usr/sbin/crm_mon --output-as=xml\n<pacemaker-result request='crm_mon'><summary>\n"
    (tmp_path / "ha.txt").write_bytes(broken + LINE % b"Configuration File" + b"# /etc/os-release\n" + OS_RELEASE)
    reading = read_evidence([tmp_path])

    assert [skipped.file.rpartition("/")[2] for skipped in reading.unread] == ["ha.txt"]
    assert reading.unread[0].reason.startswith("crm_mon: ")
    assert reading.deployment.listing("nodes").items[0].values["nodes.os.release"] == "sles-15"


def test_a_supportconfig_without_a_known_part_says_so(tmp_path):
    """Unrecognised sections are reported, not silently ignored."""
    (tmp_path / "x.txt").write_bytes(LINE % b"Command" + b"# /bin/date\nMon Jan 1\n")

    assert [skipped.reason for skipped in read_evidence([tmp_path]).unread] == ["none of its sections has a recognised format"]


def test_other_text_is_one_piece():
    """A text with the marks of a section in its middle is not taken apart."""
    assert split_supportconfig(Evidence("a", text_of(b"x" * 500 + b"\n#==[ Command ]=====#\n# ls\n"))) is None
    assert split_supportconfig(Evidence("a", "")) is None


def test_the_directory_of_a_sos_report_is_read_file_by_file(tmp_path):
    """Files in a sos report are named after their commands, without extensions, and are recognised by content."""
    for name, data in (
        ("sos_commands/pacemaker/pcs_config", PCS_CONFIG),
        ("sos_commands/pacemaker/pcs_status_--full", PCS_STATUS.replace(b"Cluster name: c1", b"Cluster name: c1")),
        ("sos_commands/host/hostnamectl_status", HOSTNAMECTL),
        ("installed-rpms", RPM),
        ("sos_commands/date/date", b"Mon Jan 1\n"),
    ):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_bytes(data)
    reading = read_evidence([tmp_path])

    assert {reader for _, reader in reading.read} == {"pcs-config", "pcs-status", "hostnamectl", "package-list"}
    assert reading.deployment.values["cluster.name"] == "c1"
    assert [skipped.file.rpartition("/")[2] for skipped in reading.unread] == ["corosync.conf"]
    nodes = {node.name: node.values for node in reading.deployment.listing("nodes").items}
    assert nodes["n1"]["nodes.cluster_stack_version"] == "2.1.2-4.el8_6.2"
