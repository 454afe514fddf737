"""The way between two releases, and its agreement with the vendors' rules."""

from itertools import combinations

import pytest

from supportable import Advisor, check_change
from supportable.change.applying import node_views
from supportable.evidence.plain_values import deployment_from
from supportable.facts.fact import ABSENT
from supportable.upgrades.parts import Method, PrerequisiteState
from supportable.upgrades.upgrade_paths import find_upgrade_path

pytestmark = pytest.mark.quick

DAY = "2026-12-28"
SYSTEM, PACK, RELEASE, VERSION = "nodes.os.release", "nodes.os.service_pack", "workload.release", "nodes.hypervisor_version"
LEVELS = (SYSTEM, PACK, "nodes.os.minor_release", RELEASE, "workload.service_pack", "workload.cumulative_update")


@pytest.mark.parametrize(
    ("start", "target", "hops"),
    [
        (7, 7, []),
        (6, 7, [(7, "rolling")]),
        (4, 7, [(7, "offline")]),
        (1, 4, [(4, "offline")]),
        (3, 7, [(6, "offline"), (7, "rolling")]),
        (None, 7, [(7, "offline")]),
    ],
)
def test_only_the_next_service_pack_is_rolling(start, target, hops):
    """At most two are skipped, with the cluster stopped."""
    node = {"cluster.service": "pacemaker", SYSTEM: "sles-15"} | ({} if start is None else {PACK: start})
    assert [(hop.change[PACK], hop.method) for hop in find_upgrade_path([node], {PACK: target}).hops] == hops


def host(version, ceph=None):
    """Return a Proxmox VE host."""
    return {"nodes.hypervisor": "proxmox-ve", VERSION: version} | ({} if ceph is None else {"nodes.ceph_version": ceph})


def rac(release, **facts):
    """Return a node of Oracle RAC."""
    node = {"workload.product": "oracle-database", "workload.topology": "real-application-clusters"}
    node |= {"cluster.service": "oracle-clusterware", RELEASE: f"oracle-database-{release}"}
    return node | {f"{group}.version": version for group, version in facts.items()}


@pytest.mark.parametrize(
    ("nodes", "change", "word", "state"),
    [
        ([host("8.4.14")], {VERSION: "9"}, "VE 8.4", PrerequisiteState.MET),
        ([host("8.2.2")], {VERSION: "9"}, "VE 8.4", PrerequisiteState.CONTRADICTED),
        ([host("8")], {VERSION: "9"}, "VE 8.4", PrerequisiteState.UNCHECKED),
        ([host("7.4.3")], {VERSION: "9"}, "VE 8.4", PrerequisiteState.UNCHECKED),
        ([host("7.4.3", "16.2.9")], {VERSION: "8"}, "Ceph 17", PrerequisiteState.CONTRADICTED),
        ([host("8.4", "19.2.1"), host("8.4", ABSENT)], {VERSION: "9"}, "Ceph 19", PrerequisiteState.MET),
        ([host("8.4", "19.2.1"), host("8.4")], {VERSION: "9"}, "Ceph 19", PrerequisiteState.UNCHECKED),
        ([host("8.4", "19.2.1"), host("8.4", "18.2.7")], {VERSION: "9"}, "Ceph 19", PrerequisiteState.CONTRADICTED),
        ([{"nodes.hypervisor": "xcp-ng", VERSION: "8.2.0"}], {VERSION: "8.3"}, "8.2.1", PrerequisiteState.CONTRADICTED),
        ([{"nodes.hypervisor": "xcp-ng", VERSION: "8.2.1"}], {VERSION: "8.3"}, "8.2.1", PrerequisiteState.MET),
        ([rac("19c", cluster="19.25")], {RELEASE: "oracle-database-26ai"}, "Grid", PrerequisiteState.CONTRADICTED),
        ([rac("12.2", cluster="19.25")], {RELEASE: "oracle-database-19c"}, "Grid", PrerequisiteState.MET),
        ([rac("11.2", workload="11.2.0.3")], {RELEASE: "oracle-database-19c"}, "11.2.0.4", PrerequisiteState.CONTRADICTED),
        (
            [{RELEASE: "sap-hana-1.0", "workload.version": "1.00.112.07"}],
            {RELEASE: "sap-hana-2.0"},
            "122.04",
            PrerequisiteState.CONTRADICTED,
        ),
        ([{RELEASE: "sql-server-2016"}], {RELEASE: "sql-server-2022"}, "SP3", PrerequisiteState.UNCHECKED),
    ],
)
def test_a_prerequisite_is_decided_only_by_facts(nodes, change, word, state):
    """One node contradicts it, all must meet it, and a missing or imprecise version does neither."""
    assert [entry.state for entry in find_upgrade_path(nodes, change).prerequisites if word in entry.says] == [state]


WINDOWS = [f"Windows Server {year}" for year in ("2012", "2012 R2", "2016", "2019", "2022", "2025")]
SQL = [f"SQL Server {release}" for release in ("2012 SP4", "2014 SP1", "2016 SP2", "2017", "2019", "2022", "2025")]
SLES = [f"SLES {release}" for release in ("12 SP3", "12 SP5", "15 SP1", "15 SP3", "15 SP4", "15 SP7", "16")]
EXCHANGE = [f"Exchange {release}" for release in ("2013 CU23", "2016 CU20", "2019 CU12", "2019 CU15", "SE")]
LINES = {
    "windows": ("file server", "WSFC", "{}", WINDOWS),
    "shared-vhdx": ("file server", {"service": "WSFC", "shared_storage": "shared-vhdx"}, "{}", WINDOWS[2:5]),
    "workgroup": ("SQL Server 2022 AG", {"service": "WSFC", "workgroup": True}, "{}", WINDOWS[2:5]),
    "windows-with-exchange": ("Exchange SE DAG", "WSFC", "{}", WINDOWS[3:]),
    "sles": ("other", "Pacemaker", "{}", SLES),
    "rhel": ("other", "Pacemaker", "{}", ["RHEL 7.9", "RHEL 8.6", "RHEL 8.10", "RHEL 9.2", "RHEL 9.6"]),
    "ubuntu": ("other", "Pacemaker", "{}", ["Ubuntu 20.04", "Ubuntu 22.04", "Ubuntu 24.04"]),
    "sql-fci": ("{} FCI", "WSFC", WINDOWS[3], SQL),
    "sql-ag": ("{} AG", "WSFC", WINDOWS[3], SQL[1:5]),
    "exchange": ("{} DAG", "WSFC", WINDOWS[3], EXCHANGE),
    "postgresql": ("{}", "Patroni", "RHEL 9.6", ["PostgreSQL 14", "PostgreSQL 15", "PostgreSQL 17"]),
}


@pytest.fixture(scope="module")
def advisor():
    """One advisor for all tests."""
    return Advisor()


@pytest.mark.system("needs many answers")
@pytest.mark.swept(sample=4)
@pytest.mark.parametrize("line", LINES)
def test_no_rule_forbids_a_way(advisor, line, monkeypatch):
    """For every pair of releases: no rule forbids a hop in place, nor the mixed cluster of a rolling one."""
    monkeypatch.setattr("supportable.change.further.further_changes", lambda *_: ())
    workload, cluster, system, releases = LINES[line]

    def on(release):
        nodes = [{"name": name, "os": system.format(release), "hypervisor": "Hyper-V"} for name in "ab"]
        return deployment_from({"workload": workload.format(release), "cluster": cluster, "nodes": nodes})

    wrong = []
    for start, target in combinations(releases, 2):
        old, new = node_views(on(start))[0], node_views(on(target))[0]
        change = {field: new[field] for field in LEVELS if new.get(field, ABSENT) not in (ABSENT, old.get(field))}
        way = find_upgrade_path([old], change)
        comparison = check_change(advisor, on(start), target, as_of=DAY, known=DAY).comparison
        is_direct = not way.through and way.method is not Method.NEW_CLUSTER
        if is_direct and comparison.in_place.permission == "forbidden":
            wrong.append((start, target, comparison.in_place.reasons[0].text))
        if is_direct and way.method is Method.ROLLING and comparison.mixed.permission == "forbidden":
            wrong.append((start, target, comparison.mixed.reasons[0].text))
        if way.through and not comparison.in_place.objects:
            wrong.append((start, target, "a release is skipped"))
    assert wrong == []


@pytest.mark.parametrize(
    ("start", "service", "target", "stops"),
    [
        ("RHEL 8.4", "pacemaker", "rhel-9", [10]),
        ("RHEL 8.10", "pacemaker", "rhel-9", []),
        ("RHEL 7.6", "none", "rhel-8", [9]),
        ("RHEL 7.6", "pacemaker", "rhel-8", []),
        ("RHEL 8.4", "pacemaker", "rhel-10", []),
    ],
)
def test_leapp_needs_the_last_minor_release_and_a_new_cluster_does_not(start, service, target, stops):
    nodes = node_views(deployment_from({"os": start, "cluster": {"service": service}}))
    way = find_upgrade_path(nodes, {SYSTEM: target}, any_source=True)

    assert [hop.change["nodes.os.minor_release"] for hop in way.through] == stops


def test_a_documented_new_cluster_precedes_a_second_hand_upgrade():
    nodes = node_views(deployment_from({"os": "RHEL 8.10", "cluster": {"service": "pacemaker"}}))

    assert find_upgrade_path(nodes, {SYSTEM: "rhel-9"}).method is Method.NEW_CLUSTER
    assert find_upgrade_path(nodes, {SYSTEM: "rhel-9"}, in_place=True).method is Method.IN_PLACE
    assert find_upgrade_path(nodes, {SYSTEM: "rhel-9"}, any_source=True).method is Method.IN_PLACE
