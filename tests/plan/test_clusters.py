"""Sixteen typical clusters, whose plans were checked step by step against the documents that the steps cite."""

import json
from pathlib import Path

import pytest

CLUSTERS = Path(__file__).parent / "clusters"
DATES = ("--as-of", "2026-12-26", "--known", "2026-12-26")
NOW, NO_DOCUMENT = None, "Confirm this"

CHECKED = {
    "exchange-2016": [
        (NOW, "Build a new cluster on Windows Server 2025 to replace ex1 and ex2", "Disable Credential Guard"),
        (NOW, "Migrate to Exchange Server SE", "Move the mailboxes"),
    ],
    "exchange-2019": [
        (NOW, "Update to Exchange Server 2019 CU15", "only over CU14 or CU15"),
        (NOW, "Upgrade to Exchange Server SE in place", "installs over your CU15"),
    ],
    "file-server-2012-r2": [
        (NOW, "Build a new cluster on Windows Server 2025 to replace fs1 and fs2, and migrate", "one release at a time"),
        ("or", "Upgrade fs1 and fs2 to Windows Server 2016", "within four weeks"),
        ("or", "Upgrade fs1 and fs2 to Windows Server 2019", "within four weeks"),
    ],
    "hyper-v-2016-s2d": [
        ("2027-01-12", "Build a new cluster on Windows Server 2025 to replace hv1, hv2, hv3 and hv4, and migrate", "all their disks"),
        ("or", "Upgrade hv1, hv2, hv3 and hv4 to Windows Server 2019", "firmware", "maintenance mode", "repair jobs", "Update-StoragePool"),
    ],
    "mariadb-10.5-galera": [
        (NOW, "Upgrade to MariaDB 10.6", "gcache", "One node at a time"),
        (NOW, "Upgrade to MariaDB 10.11", "gcache"),
        ("2028-02-16", "Upgrade to MariaDB 11.4", "gcache"),
    ],
    "oracle-12.2-rac": [
        (NOW, "Upgrade to Oracle Database 19c (version 19.19 or later)", "AutoUpgrade", "Grid Infrastructure first"),
        (NOW, "Reinstall rac1 and rac2 with Oracle Linux 9", "within 24 hours"),
    ],
    "postgresql-13-patroni": [
        (NOW, "Upgrade to PostgreSQL 18", "pg_upgrade", "checksums"),
        ("2027-06-01", "Upgrade pg1, pg2 and pg3 to Ubuntu 24.04", "Rebuild the indexes"),
        ("2029-05-31", "Upgrade pg1, pg2 and pg3 to Ubuntu 26.04", "do-release-upgrade"),
    ],
    "proxmox-7": [
        (NOW, "Upgrade the hosts to Proxmox VE 8", "none for skipping", "pve7to8", "no quorum"),
        (NOW, "Upgrade the hosts to Proxmox VE 9", "8.4", "pve8to9"),
    ],
    "rhel-7": [(NOW, "Build a new cluster on RHEL 10 to replace n1 and n2, and migrate", "does not support upgrading cluster members")],
    "rhel-8-no-fencing": [
        (NOW, "Set up fencing devices that reach every node", "pcs stonith create"),
        (NOW, "Enable fencing", "stonith-enabled=true"),
        (NOW, "Update w1 and w2 to RHEL 8.10", "stop the cluster software"),
        ("2027-10-11", "Upgrade the hosts to vSphere 9.1", "and vCenter, in this order"),
        ("2028-08-12", "Build a new cluster on RHEL 10 to replace w1 and w2, and migrate"),
        ("or", "Upgrade w1 and w2 to RHEL 9", "articles/7012677", NO_DOCUMENT),
    ],
    "sles-12-hana": [
        (NOW, "Upgrade h1 and h2 to SLES 15 SP6", "Stop the whole cluster", "SAP Note 2235581", NO_DOCUMENT),
        (NOW, "Update to SAP HANA 2.0 SPS 08", "secondary site first", NO_DOCUMENT),
        ("2028-11-30", "Update h1 and h2 to SLES 15 SP7", "within a week"),
    ],
    "sles-15-sp3": [
        (NOW, "Update nfs1 and nfs2 to SLES 15 SP6", "At most two service packs", "Stop the whole cluster", "LTSS"),
        (NOW, "Update nfs1 and nfs2 to SLES 15 SP7", "One node at a time"),
    ],
    "sql-2016-fci": [
        (NOW, "Build a new cluster on Windows Server 2025 to replace sql1 and sql2"),
        (NOW, "Migrate to SQL Server 2025", "Restore or attach"),
        ("or", "Upgrade to SQL Server 2022", "the passive ones first"),
        ("or", "Upgrade sql1 and sql2 to Windows Server 2019", "within four weeks"),
    ],
    "sql-2017-on-linux": [
        ("2027-10-12", "Upgrade to SQL Server 2022", "location constraint"),
        ("2029-05-31", "Build a new cluster on RHEL 9 to replace sql1, sql2 and sql3, and migrate", "fence each new node"),
        ("or", "Upgrade sql1, sql2 and sql3 to RHEL 9", "articles/7012677", NO_DOCUMENT),
    ],
    "sql-2019-on-vsphere-7": [
        (NOW, "Upgrade the hosts to vSphere 8.0", "Upgrade vCenter.", NO_DOCUMENT),
        ("2027-10-11", "Upgrade the hosts to vSphere 9.1", "subscription"),
        ("2028-08-12", "Upgrade ag1 and ag2 to Windows Server 2022", "Update-ClusterFunctionalLevel"),
    ],
    "sql-2022-on-vsphere-6.7": [
        (NOW, "Upgrade the hosts to vSphere 8.0", "Upgrade vCenter.", NO_DOCUMENT),
        ("2027-10-11", "Upgrade the hosts to vSphere 9.1", "and vCenter, in this order"),
    ],
}
"""By cluster, each step: its last day ("or" for a rolling upgrade beside a migration), its title, and words of its instruction."""


def steps_of(command, name: str, *arguments: str) -> list[tuple[str | None, dict]]:
    result = command("plan", CLUSTERS / f"{name}.yaml", *DATES, "--format", "json", *arguments)
    assert result.returncode == 0, result.stderr
    phases = json.loads(result.stdout)["advice"]["phases"]
    return [(by, step) for phase in phases for by, key in ((phase["by"], "steps"), ("or", "instead")) for step in phase[key]]


@pytest.mark.sampled(one_in=16)
@pytest.mark.parametrize("name", sorted(path.stem for path in CLUSTERS.glob("*.yaml")))
def test_the_steps_match_the_reviewed_ones(command, name):
    """Dates, titles and instructions are as reviewed, and exactly the steps without a vendor document say so."""
    steps = steps_of(command, name)
    assert [(by, step["title"]) for by, step in steps] == [checked[:2] for checked in CHECKED[name]]
    for (_, step), (_, _, *words) in zip(steps, CHECKED[name], strict=True):
        assert all(word in step["how"] for word in words), step["how"]
        assert step["documented"] == (NO_DOCUMENT not in words), step["title"]


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    ("name", "want", "title"),
    [
        ("sql-2016-fci", "workload.release=2022", "Upgrade to SQL Server 2022"),
        ("sql-2016-fci", "workload.release=SQL Server 2025", "Migrate to SQL Server 2025"),
        ("sql-2022-on-vsphere-6.7", "nodes.hypervisor_version=9", "Upgrade the hosts to vSphere 9.0"),
        ("hyper-v-2016-s2d", "nodes.os.release=2019", "Upgrade hv1, hv2, hv3 and hv4 to Windows Server 2019"),
    ],
)
def test_wanted_values_are_parsed_for_the_installed_product(command, name, want, title):
    """A bare number is parsed as a release of the installed product, even if another product has the same release."""
    assert title in [entry[1]["title"] for entry in steps_of(command, name, "--want", want)]


@pytest.mark.parametrize(
    ("want", "listed", "other"),
    [("nodes.hypervisor_version=2025", "vSphere 9.1", "Hyper-V"), ("workload.release=2031", "SQL Server 2025", "Exchange")],
)
def test_an_unknown_release_is_refused_with_the_products_releases(command, want, listed, other):
    """The hint names the releases of the product, and of no other."""
    result = command("plan", CLUSTERS / "sql-2019-on-vsphere-7.yaml", *DATES, "--want", want)
    assert result.returncode == 2 and listed in result.stderr and other not in result.stderr


def test_lack_of_time_removes_no_alternative(command):
    """Four nodes take four working days, which is more than remains until the end of support."""
    result = command("plan", CLUSTERS / "hyper-v-2016-s2d.yaml", "--as-of", "2027-01-10", "--known", "2026-12-26")
    assert "Build a new cluster" in result.stdout and "postpone the migration" in result.stdout and "Time is short" in result.stdout
