"""Small support archives of each kind, for a cluster `web` with fencing off, and the ways in which people pack them."""

import io
import stat
import tarfile
import zipfile
from pathlib import Path

Files = dict[str, bytes | str]
"""Contents by path. A text is the target of a symbolic link."""

FORMS = ("folder", "zip", "tar", "gz", "bz2", "xz")
CIB = b"""<cib validate-with="pacemaker-3.9" have-quorum="1"><configuration><crm_config><cluster_property_set id="o">
<nvpair id="a" name="stonith-enabled" value="false"/>
<nvpair id="b" name="cluster-name" value="web"/>
</cluster_property_set></crm_config><nodes><node id="1" uname="web1"/><node id="2" uname="web2"/></nodes>
<resources/><constraints/></configuration><status/></cib>
"""
OLD_CIB = CIB.replace(b'"false"', b'"true"')
COROSYNC = b"""totem {
  version: 2
  cluster_name: web
  transport: knet
}
nodelist {
  node {
    ring0_addr: 192.0.2.1
    name: web1
    nodeid: 1
  }
  node {
    ring0_addr: 192.0.2.2
    name: web2
    nodeid: 2
  }
}
quorum {
  provider: corosync_votequorum
  two_node: 1
}
"""
RHEL = b'NAME="Red Hat Enterprise Linux"\nID="rhel"\nVERSION_ID="9.6"\n'
SLES = b'NAME="SLES"\nID="sles"\nVERSION_ID="15.7"\n'
PACKAGES = b"corosync-3.1.9-2.x86_64\npacemaker-2.1.9-1.x86_64\n"
DATE = b"Tue Dec  1 09:00:00 CET 2026\n"
SYSINFO = b"""#####Cluster related packages:
pacemaker 2.1.9-1 - SUSE Linux Enterprise 15 x86_64
#####System info:
Distribution: SUSE Linux Enterprise Server 15 SP7
"""


def section(kind: str, title: str, text: bytes) -> bytes:
    return f"#==[ {kind} ]===========================#\n# {title}\n".encode() + text + b"\n"


def uname(host: str) -> bytes:
    return f"Linux {host} 6.4.0-1 #1 SMP x86_64 x86_64 x86_64 GNU/Linux\n".encode()


def sos(host: str = "web1") -> Files:
    return {
        "etc/corosync/corosync.conf": COROSYNC,
        "etc/os-release": "../usr/lib/os-release",
        "installed-rpms": "sos_commands/rpm/sh_-c_rpm_--nodigest_-qa",
        "sos_commands/date/date": DATE,
        "sos_commands/kernel/uname_-a": uname(host),
        f"sos_commands/pacemaker/crm_report/{host}/cib.xml.live": CIB,
        "sos_commands/rpm/sh_-c_rpm_--nodigest_-qa": PACKAGES,
        "usr/lib/os-release": RHEL,
    }


def supportconfig(host: str = "web1") -> Files:
    commands = section("Command", "/bin/date", DATE) + section("Command", "/bin/uname -a", uname(host))
    corosync = section("Configuration File", "/etc/corosync/corosync.conf", COROSYNC)
    return {
        "basic-environment.txt": commands + section("Configuration File", "/etc/os-release", SLES),
        "ha.txt": corosync + section("Command", "/usr/sbin/cibadmin -Q", CIB),
        "rpm.txt": section("Command", "/bin/rpm -qa --last", PACKAGES),
    }


def crm_report(host: str = "web1") -> Files:
    return {
        "analysis.txt": b"",
        "corosync.conf": COROSYNC,
        "description.txt": b"Thank you.\n\nDate: " + DATE,
        "sysinfo.txt": SYSINFO,
        f"{host}/RUNNING": b"",
        f"{host}/cib.xml": CIB,
        f"{host}/corosync.conf": "../corosync.conf",
        f"{host}/sysinfo.txt": "../sysinfo.txt",
    }


def insights(host: str = "web1") -> Files:
    return {
        "data/etc/corosync/corosync.conf": COROSYNC,
        "data/etc/os-release": RHEL,
        "data/insights_commands/date": DATE,
        "data/insights_commands/hostname": host.encode(),
        "data/insights_commands/rpm_-qa_--qf_name": PACKAGES,
        "data/var/lib/pacemaker/cib/cib.xml": CIB,
    }


KINDS = (sos, supportconfig, crm_report, insights)


def under(folder: str, files: Files) -> Files:
    return {f"{folder}/{name}": data for name, data in files.items()}


def packed(form: str, files: Files) -> bytes:
    whole = io.BytesIO()
    if form == "zip":
        with zipfile.ZipFile(whole, "w") as archive:
            for name, data in files.items():
                info = zipfile.ZipInfo(name)
                info.external_attr = (stat.S_IFLNK if isinstance(data, str) else stat.S_IFREG) << 16
                archive.writestr(info, data, zipfile.ZIP_DEFLATED)
        return whole.getvalue()
    quickly = {"tar": {}, "xz": {"preset": 0}}.get(form, {"compresslevel": 1})
    with tarfile.open(fileobj=whole, mode=f"w:{form}", **quickly) as tar:
        for name, data in files.items():
            header = tarfile.TarInfo(name)
            if isinstance(data, str):
                header.type, header.linkname = tarfile.SYMTYPE, data
                tar.addfile(header)
            else:
                header.size = len(data)
                tar.addfile(header, io.BytesIO(data))
    return whole.getvalue()


def saved(form: str, path: Path, files: Files) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    if form != "folder":
        path.write_bytes(packed(form, files))
        return path
    for name, data in files.items():
        (path / name).parent.mkdir(parents=True, exist_ok=True)
        if isinstance(data, str):
            (path / name).symlink_to(data)
        else:
            (path / name).write_bytes(data)
    return path
