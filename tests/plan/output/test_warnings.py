"""Steps warn of what their target release breaks, and say whether there is a way back."""

import json
import re

import pytest

from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems
from supportable.policy.parsing.parse_procedures import parse_procedure_notes
from supportable.policy.tables.procedures import NoteKind, procedure_notes

HYPER_V = "role: Hyper-V\nos: Windows Server "
SQL = "application: SQL Server 2016 SP3 Enterprise\ntype: availability group\nos: Windows Server "
PATRONI = "database: PostgreSQL 17\nos: Ubuntu 20.04\ncluster:\n  service: Patroni"
CEPH = "os: Proxmox VE 8.2\nstorage: Ceph Quincy"
GALERA = "database: MariaDB 10.2\nos: RHEL 8.10\ntype: Galera"
RAC = "database: Oracle Database 19c Enterprise\nos: RHEL 7.9\ntype: RAC"


@pytest.fixture
def output(tmp_path, command):
    """Return a function that runs a command on a cluster of three nodes, and gives its output on one line."""

    def run(name: str, text: str, *options: str) -> str:
        path = tmp_path / "cluster.yaml"
        path.write_text(f"{text}\nnodes: 3\n")
        return " ".join(command(name, str(path), "--as-of", "2026-12-31", *options).stdout.split())

    return run


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("system", "expected"),
    [
        (HYPER_V + "2012 R2", "Warning: Guests below configuration version 8.0"),
        ("application: Exchange 2019 CU13\nos: Windows Server 2022\ntype: DAG", "Warning: Setup enables Extended Protection"),
        (SQL + "2019", "Warning: Full-text queries fail"),
        (SQL + "2012 R2", "Warning: Full-text queries fail"),
        (PATRONI, "API v2 is off"),
        (PATRONI + "\n  configuration_store: etcd 3.2", "API v2 is off"),
        ("role: file server\nos: Windows Server 2012 R2", "Storage Migration Service"),
        ("role: file server\nos: Windows Server 2008 R2", "Copy the files, shares and permissions"),
        ("role: NFS server\nos: RHEL 7.9\ncluster: Pacemaker", "Copy the files, shares and permissions"),
        ("os: CentOS 7\ncluster: Pacemaker", "Before the cutover, fence each new node"),
        ("os: Ubuntu 18.04\ncluster: Pacemaker", "Warning: Pacemaker 2"),
        (RAC, "Warning: Apply a current Release Update"),
        (RAC, "needs Release Update 19.19"),
        (CEPH, "require-osd-release"),
        (GALERA, "Warning: Statements with `EXCEPT`"),
        (GALERA, "Warning: Percona XtraBackup"),
        ("os: Debian 10\ncluster: Pacemaker", "Warning: XFS"),
    ],
)
def test_the_short_plan_says_what_prevents_an_outage(output, system, expected):
    """In place or on a new cluster. No step says it twice."""
    short, full = output("plan", system), json.loads(output("plan", system, "--format", "json"))
    steps = [step for phase in full["advice"]["phases"] for step in (*phase["steps"], *phase["instead"])]
    assert max(step["how"].count(expected) for step in steps) == 1
    assert expected.removeprefix("Warning: ") in short


@pytest.mark.parametrize("system", ["application: SQL Server 2022\nos: Windows Server 2016"])
def test_other_designs_are_not_warned(output, system):
    """They get the same operating system."""
    plan = output("plan", system)
    assert "Back up, rehearse" in plan
    of_windows = "- The last step, `Update-ClusterFunctionalLevel`, cannot be undone."
    of_sql_server = "- With a clustered instance, a reinstalled node cannot run the instance until SQL Server Setup adds it."
    of_any_move = r"- Two clusters must never have access to the same disk\.[^-]* - Whatever is written [^.]*\. Stop all writes[^.]*\."
    assert not re.search(f"Warning (?!({of_windows} {of_sql_server}|{of_any_move}) [A-Z])", plan)


def test_a_change_warns_only_at_the_release_that_breaks_something(output):
    """The warning does not forbid it."""
    first = ("--change", "Windows Server 2019")
    assert "LBFO" not in output("check", HYPER_V + "2016", *first)
    both = output("check", HYPER_V + "2016", *first, "--change", "Windows Server 2022")
    assert "- Virtual switches cannot use LBFO" in both.partition("Warnings (Windows Server 2022):")[2].partition("Before you start")[0]
    assert "Way back (Windows Server 2022): - Until you run `Update-ClusterFunctionalLevel`" in both
    assert "not allowed" not in both


def test_the_long_formats_have_the_way_back(output):
    """Where no source states one, they say so."""
    assert "Way back" not in output("plan", CEPH)
    full = output("plan", CEPH, "--full")
    assert full.count("Way back None.") == 2
    assert full.count("Way back Ask the vendor.") == 1
    assert '"way_back": "None.' in json.dumps(json.loads(output("plan", CEPH, "--format", "json")))
    page = output("plan", CEPH, "--format", "html")
    assert "<dt>Way back</dt><dd>None." in page
    assert re.search("<dt>Warning</dt><dd><ul>((?!</ul>).)*<li>FileStore", page)


@pytest.mark.parametrize(
    ("windows", "expected"),
    [("2019", "Way back The first failover to an upgraded replica"), ("2012 R2", "Way back The old release cannot restore")],
)
def test_sql_server_says_what_limits_the_way_back(output, windows, expected):
    """Microsoft's pages promise none, in place or on a new cluster."""
    assert expected in output("plan", SQL + windows, "--full")


def test_rac_skips_no_rhel_release_in_place(output):
    """Leapp leads only to the next one."""
    plan = output("plan", RAC, "--keep", "workload.release")
    assert plan.index("to RHEL 8") < plan.index("to RHEL 9")
    assert "In place: not allowed Leapp" in output("check", RAC, "--change", "RHEL 9 in place")


def test_a_known_release_update_needs_no_warning(output):
    assert "Release Update" not in output("plan", RAC.replace("19c", "19.24"))


def test_a_new_installation_is_not_called_an_upgrade_in_place(output):
    system = RAC.replace("RHEL", "Oracle Linux")
    plan = output("plan", system, "--in-place")
    assert "1. Reinstall" in plan and ", in place." not in plan
    assert "Oracle Linux 9 (by reinstalling" in output("check", system)
    assert "only by reinstalling each node" in output("check", system, "--change", "Oracle Linux 9")


def test_a_node_that_catches_up_has_no_cutover(tmp_path, command):
    path = tmp_path / "cluster.yaml"
    path.write_text("cluster: Pacemaker\nuses: GFS2\nnodes: [{name: a, os: RHEL 9.8}, {name: b, os: RHEL 9.8}, {name: c, os: RHEL 8.10}]")
    for name, *options in (["plan"], ["check", "--change", "RHEL 9.8"]):
        text = command(name, str(path), "--as-of", "2026-12-31", *options).stdout
        assert "scratch" in text and "cutover" not in text


def test_each_warning_and_way_back_links_to_its_source():
    """A change board can look it up."""
    notes = [note for note in procedure_notes() if note.kind is not NoteKind.PREREQUISITE]
    assert notes
    assert [note.says for note in notes if not note.source.address] == []


@pytest.mark.parametrize("kind", ["caution", "[warning]"])
def test_an_unknown_kind_is_reported(kind):
    """It is not taken for a prerequisite."""
    text = f"procedure_notes: [{{field: nodes.os.release, kind: {kind}, says: a, source: b}}]"
    problems = Problems()
    parse_procedure_notes(parse_yaml_tree(text, "procedures.yaml")[0], problems)
    assert problems
