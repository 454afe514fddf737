"""A move says how the data and the clients get there, and what becomes of the old nodes. Work on each node says what to wait for."""

from functools import cache

import pytest

from checklist_laws import is_in_order, letters
from supportable import Advisor
from supportable.evidence.plain_values import deployment_from
from supportable.plan.library import plan_upgrade
from supportable.plan.output.step_instructions import ASK_ABOUT_MOVE
from supportable.policy.tables.procedures import PARTS_OF_A_MOVE, WorkPhase
from supportable.upgrades.checklist import LEFT_TO_THE_GUIDE

DAY = "2027-01-05"
PACEMAKER = {"application": "other", "cluster": "Pacemaker", "storage": "iSCSI"}
GFS2 = {**PACEMAKER, "uses": ["gfs2"]}
HANA = {"type": "HANA system replication", "cluster": "Pacemaker"}
SYSTEMS = {
    "gfs2 7": ({**GFS2, "os": "RHEL 7.9"}, "os=RHEL 9"),
    "gfs2 8": ({**GFS2, "os": "RHEL 8.10"}, "os=RHEL 9"),
    "gfs2 9": ({**GFS2, "os": "RHEL 9.8"}, "os=RHEL 10"),
    "gfs2 with a database": ({**GFS2, "application": "PostgreSQL 12", "os": "RHEL 7.9"}, "os=RHEL 9"),
    "gfs2 on one old node": ({**GFS2, "nodes": [{"os": "RHEL 9.6"}, {"os": "RHEL 9.6"}, {"os": "RHEL 7.9"}]}, ()),
    "ocfs2": ({**PACEMAKER, "application": "PostgreSQL 12", "os": "SLES 12 SP5", "uses": ["ocfs2"]}, ()),
    "two databases": ({"cluster": "Pacemaker", "storage": "iSCSI", "databases": ["PostgreSQL 12", "MariaDB 10.11"], "os": "RHEL 7.9"}, ()),
    "dag": ({"application": "Exchange Server SE", "type": "DAG", "os": "Windows Server 2019"}, "os=Windows Server 2025"),
    "dag 2016": ({"application": "Exchange 2016 CU23", "type": "DAG", "os": "Windows Server 2016"}, ()),
    "exchange server": ({"application": "Exchange 2016 CU23", "cluster": "none", "os": "Windows Server 2016", "nodes": 1}, ()),
    "rac": ({"application": "Oracle Database 12.2 Enterprise", "type": "Oracle RAC", "os": "Oracle Linux 7.9"}, ()),
    "group": ({"application": "SQL Server 2016 SP3 Enterprise", "type": "AG", "os": "Windows Server 2016"}, ()),
    "hana move": ({**HANA, "application": "SAP HANA 2.0 SPS05", "os": "RHEL 7.9"}, ()),
    "hana update": ({**HANA, "application": "SAP HANA 2.0 SPS08", "os": "RHEL for SAP Solutions 9.2"}, ()),
    "ceph": ({"os": "Proxmox VE 8.4", "storage": "Ceph", "ceph_version": "18.2.7", "nodes": 4}, ()),
    "hyper-v": ({"application": "Hyper-V", "os": "Windows Server 2016"}, ()),
    "s2d": ({"application": "Hyper-V", "storage": "Storage Spaces Direct", "os": "Windows Server 2022"}, "os=Windows Server 2025"),
    "db2": ({"application": "Db2 11.5", "type": "HADR", "cluster": "integrated Pacemaker", "os": "RHEL 7.9"}, ()),
    "veritas": ({"application": "other", "cluster": "Veritas Cluster Server", "os": "RHEL 7.9"}, ()),
    "controllers": ({"application": "SQL Server 2022", "type": "FCI", "os": "Windows Server 2022", "domain_role": "domain controller"}, ()),
    "server": ({"cluster": "none", "os": "CentOS 7", "nodes": 1}, ()),
    "drbd": ({**PACEMAKER, "os": "SLES 16.0", "uses": ["drbd"], "fencing": "none"}, ()),
}
HANDOVER = ("no access", "unmount GFS2 on every old node", "cut off", "tunegfs2", "address", "Shut the old cluster down")
EXCHANGE = ("certificate, and", "Receive connectors", "new DAG with", "incoming mail", "Move the mailboxes", "from its DAG", "Uninstall")
MAILBOXES = ("arbitration mailboxes first", "every remaining mailbox", "move requests", "migration batches", "Uninstall")
WORK = {
    "gfs2 7": HANDOVER,
    "gfs2 8": HANDOVER,
    "gfs2 9": ("copy the data from GFS2", "Unmount GFS2 on every old node", "address", "Shut the old cluster down"),
    "ocfs2": ("unmount OCFS2 on every old node", "o2cluster", "Switch the clients", "Shut the old cluster down"),
    "dag": EXCHANGE,
    "dag 2016": EXCHANGE,
    "exchange server": MAILBOXES,
    "rac": ("skips a release of Linux", "Install the new release"),
    "group": ("last log", "new availability group", "Redirect the clients", "Remove-Cluster"),
    "hana move": ("by system replication", "into maintenance", "Stop SAP HANA", "sr_takeover", "sr_register", "address", "Shut the old"),
    "hana update": ("Begin with the secondary", "Update the node", "fully synced", "pcs resource move", "sr_register", "Repeat"),
    "ceph": ("Restart the OSDs", "active+clean", "require-osd-release", "migrate or stop its guests", "active+clean", "Unset"),
    "hyper-v": ("Intel and AMD", "first stop the guest", "Move-VM", "compatibility off again", "Remove-Cluster"),
    "s2d": ("same computer name", "Get-StorageJob"),
    "db2": ("IBM requires a quorum device", "Restore", "qdevice HOST"),
    "veritas": (ASK_ABOUT_MOVE, LEFT_TO_THE_GUIDE[WorkPhase.WAIT]),
    "controllers": ("Add a member server", LEFT_TO_THE_GUIDE[WorkPhase.WAIT]),
    "server": tuple(LEFT_TO_THE_GUIDE[part] for part in PARTS_OF_A_MOVE),
}
advisor = cache(Advisor)


@cache
def plan(name):
    facts, want = SYSTEMS[name]
    return plan_upgrade(advisor(), deployment_from({"nodes": 2, "virtual": False, **facts}), want=want, as_of=DAY, known=DAY)


def whole_text(name):
    return " ".join(step.how for step in plan(name).steps)


@pytest.mark.parametrize("name", WORK)
def test_the_work_is_complete_and_in_order(name):
    assert is_in_order(WORK[name], letters(whole_text(name))), whole_text(name)


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("gfs2 7", "Only one cluster may mount GFS2"),
        ("gfs2 9", "Never mount GFS2 outside its cluster"),
        ("ocfs2", "Only one cluster may mount OCFS2"),
        ("two databases", "Two clusters that use one disk"),
        ("two databases", "The old system also runs MariaDB 10.11"),
        ("hana move", "two primaries"),
        ("dag", "holds no mailbox"),
        ("rac", "shared disks, such as those of ASM"),
        ("server", "after the last copy"),
    ],
)
def test_what_can_lose_data_is_a_warning_of_the_short_plan(name, words):
    assert any(words in warning for step in plan(name).steps for warning in step.checklist.warnings)
    assert letters(words) in letters(plan(name).render("text"))


def test_the_old_cluster_serves_until_the_step_that_moves_the_application():
    building, migration, *_ = plan("gfs2 with a database").steps
    for words in ("unmount", "Shut the old cluster down", "after the last copy"):
        assert words in migration.how and words not in building.how
    assert migration.how.count("Shut the old cluster down") == 1


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("gfs2 9", "tunegfs2"),
        ("gfs2 on one old node", "last copy"),
        ("dag", "Remove-Cluster"),
        ("dag", "last copy"),
        ("group", "same disk"),
        ("hana update", "vendor's guide"),
        ("server", "After each machine"),
        ("drbd", "Confirm this procedure"),
    ],
)
def test_a_plan_has_nothing_that_does_not_fit(name, words):
    assert plan(name).steps and words not in whole_text(name)
