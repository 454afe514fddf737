"""A support archive gives its present state, however it is packed and whatever else it holds."""

import posixpath
import random

import pytest

from evidence_samples import PCS_STATUS, SQL_SERVER
from mock_nodes import INTERFACES
from support_archives import (
    CIB,
    COROSYNC,
    FORMS,
    KINDS,
    OLD_CIB,
    RHEL,
    crm_report,
    insights,
    packed,
    saved,
    section,
    sos,
    supportconfig,
    uname,
    under,
)
from supportable.errors import DeploymentFileError
from supportable.evidence.read import read_evidence, read_files
from supportable.facts.fact import FileProblem

EXAMPLE = COROSYNC.replace(b"web", b"node")
MAKEFILE = b"OUT = build\n\nchanges:\n\techo $(OUT)\n"
LXD = b"environment:\n  server: lxd\n  server_version: 5.0.3\n"
MISLEADING = (OLD_CIB, EXAMPLE, MAKEFILE, LXD, PCS_STATUS, SQL_SERVER, RHEL.replace(b"9.6", b"7.9"), b"nodes: [\n", b"waivers: 1\n", b"\0")
HISTORY = (
    section("Configuration File", "/var/lib/pacemaker/cib/cib.xml", OLD_CIB)
    + section("Configuration File", "/var/lib/pacemaker/cib/cib-30.raw", OLD_CIB)
    + section("Configuration File", "/etc/corosync/corosync.conf.example", EXAMPLE)
    + section("Log File", "/var/log/pacemaker/pacemaker.log - Last 500 Lines", PCS_STATUS)
)
FENCING = "cluster.fencing_enabled"


def read(files):
    return read_files({"a.tgz": packed("gz", under("report", files))})


def systems(reading):
    return {node.name for node in reading.deployment.nodes if "nodes.os.release" in node.values}


def with_clutter(files, chance):
    more = {
        "backup/cib.xml": OLD_CIB,
        "etc/corosync/corosync.conf.example": EXAMPLE,
        "root/deployment.yaml": b"cluster: {fencing_enabled: true}\n",
        "sos.old.tar.xz": packed("xz", under("old", sos("node9"))),
        "var/lib/pacemaker/cib/cib-1.raw": OLD_CIB,
        **under("crm_report-last-month", crm_report("node8")),
    }
    for name in files:
        folder, base = posixpath.split(name)
        for other in (f"{base}.bak", f"{base}.rpmnew", f"{base}.1", f"._{base}", "Makefile", "notes.txt", "messages"):
            more[posixpath.join(folder, other)] = chance.choice(MISLEADING)
        more[f"{folder or 'top'}.bak/{base}"] = OLD_CIB
        more[f"home/copy/{name}"] = chance.choice(MISLEADING)
    if "ha.txt" in files:
        more["ha.txt"] = files["ha.txt"] + HISTORY
    everything = list((files | more).items())
    chance.shuffle(everything)
    return dict(everything)


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("kind", KINDS)
def test_examples_backups_history_logs_and_unrelated_files_change_nothing(kind, form, tmp_path):
    """Not a fact, a source or the list of unread files, in any order of the files."""
    clean = read_evidence([saved("folder", tmp_path / "renamed", under("top", kind()))])
    (record,) = clean.deployment.collected

    assert (clean.deployment.name, clean.deployment.values[FENCING], systems(clean), clean.unread) == ("web", False, {"web1"}, ())
    assert (record.machine, record.date, record.gaps) == ("web1", "2026-12-01", ())
    for seed in range(3):
        files = with_clutter(kind(), random.Random(f"{form} {seed}"))
        assert read_evidence([saved(form, tmp_path / str(seed) / "renamed", under("top", files))]) == clean


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("outer", ["folder", "zip", "xz"])
@pytest.mark.parametrize("inner", ["zip", "tar", "bz2"])
@pytest.mark.parametrize("kind", KINDS)
def test_several_archives_and_a_deployment_file_are_one_deployment(kind, inner, outer, tmp_path):
    """One is packed without a top folder or an extension, and the other is unpacked."""
    files = {"first": packed(inner, kind("web1")), **under("second", kind("web2")), "shop.yaml": b"deployment: shop\n"}
    reading = read_evidence([saved(outer, tmp_path / "case", files)])

    assert (reading.deployment.name, systems(reading), reading.unread) == ("shop", {"web1", "web2"}, ())


def test_the_archive_of_sos_collect_is_read_even_in_a_zip():
    """Its own logs and the checksums are not reported."""
    files = {f"sosreport-{host}.tar.xz": packed("xz", under(host, sos(host))) for host in ("web1", "web2")}
    files |= {"sos_logs/sos.log": b"x", "sos_reports/manifest.json": b"{}", "checksums/sosreport-web1.tar.xz.sha256": b"0"}
    reading = read_files({"case.zip": packed("zip", {"all.tar.xz": packed("xz", under("sos-collector", files))})})

    assert (systems(reading), reading.unread) == ({"web1", "web2"}, ())


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("kind", KINDS)
def test_no_content_of_a_listed_file_stops_the_check(kind):
    """Not even one that looks like a deployment file with mistakes."""
    for name in kind():
        for data in (b"nodes: [\n", b"waivers: 1\n", b"\0\xff", b"", CIB[:150], name, "/etc/os-release"):
            assert read(kind() | {name: data}).deployment.collected


def test_a_deployment_file_counts_in_the_top_folder():
    """Its mistakes are raised only if it lies beside the archive."""
    assert read(sos() | {"mine.yaml": b"deployment: shop\n"}).deployment.name == "shop"
    assert "with mistakes" in read(sos() | {"mine.yaml": b"nodes: [\n"}).unread[0].reason
    with pytest.raises(DeploymentFileError):
        read_files({"a.tgz": packed("gz", sos()), "mine.yaml": b"nodes: [\n"})


def test_only_expected_files_are_missed():
    """A machine without a cluster lacks no CIB."""
    without_cib = {name: data for name, data in sos().items() if "cib" not in name}
    alone = {name: data for name, data in without_cib.items() if "corosync" not in name and "rpm" not in name}

    assert [gap[1:] for gap in read(without_cib).deployment.collected[0].gaps] == [("cib.xml", FileProblem.MISSING)]
    assert [gap.name for gap in read(alone).deployment.collected[0].gaps] == ["the package list"]


def test_the_cib_on_disk_counts_only_without_a_running_one():
    """That holds for a failed command, for a stopped node, and for `ha.txt` by itself."""
    failed = section("Command", "/usr/sbin/cibadmin -Q", b"Signon to CIB failed\n")
    stopped = {"web2/STOPPED": b"", "web2/cib.xml": OLD_CIB}

    assert read(supportconfig() | {"ha.txt": failed + HISTORY}).deployment.values[FENCING] is True
    assert read(crm_report() | stopped).deployment.values[FENCING] is False
    assert read_files({"web1.txt": supportconfig()["ha.txt"] + HISTORY}).deployment.values[FENCING] is False


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_section_cites_its_line_wherever_a_chunk_ends(encoding):
    """The file is read in chunks of 64 KiB, and may have been saved on Windows."""
    for length in range(64_990, 65_540, 23):
        text = (section("Log File", "/var/log/x", b"x" * length + b"\n") + supportconfig()["ha.txt"]).decode().replace("\n", "\r\n")
        deployment = read(supportconfig() | {"ha.txt": text.encode(encoding)}).deployment

        assert "stonith-enabled" in text.splitlines()[deployment.fact(FENCING).sources[0].line - 1]
        assert deployment.values["cluster.transport"] == "knet"


def test_an_archive_is_of_one_machine_under_its_name_in_the_cluster():
    """Its files may give other names."""
    quorum = b"Membership information\n----------------------\n    Nodeid      Votes Name\n         2          1 web2 (local)\n"
    renamed = read(insights() | {"data/insights_commands/uname_-a": uname("template")})
    other_name = read(sos("vm17") | {"sos_commands/corosync/corosync-quorumtool_-l": quorum})

    assert renamed.deployment.node_list.complete and other_name.deployment.node_list.complete
    assert (systems(renamed), systems(other_name)) == ({"web1"}, {"web2"})


@pytest.mark.parametrize(("line", "virtual"), [(b"Virtualization type:  full\n", True), (b"Virtualization:  VT-x\n", None)])
def test_without_firmware_tables_the_processor_shows_a_virtual_machine(line, virtual):
    """A container has no such tables."""
    deployment = read(sos() | {"sos_commands/processor/lscpu": b"Architecture:  x86_64\n" + line}).deployment

    assert deployment.nodes[0].values.get("nodes.virtual") is virtual


def test_a_link_never_leads_out_of_the_archive(tmp_path):
    """The file is missing instead."""
    (tmp_path / "os-release").write_bytes(RHEL)
    for number, target in enumerate((str(tmp_path / "os-release"), "../../../os-release")):
        reading = read_evidence([saved("folder", tmp_path / str(number), insights() | {"data/etc/os-release": target})])

        assert not systems(reading) and [gap.name for gap in reading.deployment.collected[0].gaps] == ["os-release"]


@pytest.mark.parametrize(
    "data",
    [MAKEFILE, b"cluster: build\n\tkind create cluster\n", b"name: a\nversion: 1\nchanges: [b]\n", LXD, b'{\n"server_version": "5.0.3"\n}'],
)
def test_other_programs_files_give_no_facts_when_loose_either(data):
    """One familiar key does not make a deployment file or a result of PostgreSQL."""
    assert read_files({"file": data}).deployment.values == {}


def test_an_old_hb_report_gives_its_system():
    """It has no headings, and quotes the release file."""
    sysinfo = b"""Platform: Linux\nKernel release: 3.12.49-11-default\nArchitecture: x86_64
Distribution: /etc/SuSE-release SUSE Linux Enterprise Server 12 (x86_64)\nVERSION = 12\nPATCHLEVEL = 1\n"""
    values = read(crm_report() | {"sysinfo.txt": sysinfo}).deployment.nodes[0].values

    assert (values["nodes.os.release"], values["nodes.os.service_pack"]) == ("sles-12", 1)


def test_an_sos_report_shows_the_bond_dlm_and_extended_updates():
    """They are not assumed, as with a collected bundle."""
    files = {
        "sos_commands/corosync/corosync-cfgtool_-s": b"Local node ID 1, transport knet\nLINK ID 0 udp\n\taddr\t= 192.0.2.1\n",
        "sos_commands/networking/ip_-d_address": INTERFACES.format(at=1).replace("active-backup", "802.3ad").encode(),
        "sos_commands/dlm/dlm_tool_ls_-n": b"dlm lockspaces\nname          data\n",
        "etc/yum.repos.d/redhat.repo": b"[rhel-9-for-x86_64-baseos-eus-rpms]\nenabled = 1\n",
    }
    shown = read(sos() | files).deployment.node_views()[0]

    assert (shown["cluster.bonding_mode"], shown["nodes.address_by_dhcp"]) == ("802.3ad", False)
    assert (shown["cluster.resilient_storage"], shown["nodes.os.extended_support"]) == (True, "eus")


def test_an_sos_report_without_dlm_or_repositories_has_no_unread_file():
    """Both files are then without content."""
    files = {"sos_commands/dlm/dlm_tool_ls_-n": b"", "etc/yum.repos.d/redhat.repo": b"#\n# Managed by subscription-manager\n#\n"}

    assert read(sos() | files).unread == read(sos()).unread
