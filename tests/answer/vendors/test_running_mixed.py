"""What vendors say about nodes with different releases, and about older Exchange servers beside Subscription Edition."""

import json
from itertools import combinations

import pytest

from command_runs import json_answer, this_process
from supportable.facts.derived import add_derived_facts
from supportable.facts.fact import Known
from supportable.facts.fields import FIELDS

DAY = ("--as-of", "2027-01-02")
PHYSICAL_REPLICATION = "postgresql-standby.major-releases.physical-replication"
POSTGRESQL = {"app": "PostgreSQL", "os": "Ubuntu 24.04"}
PATRONI = {**POSTGRESQL, "service": "Patroni"}
GALERA = {"app": "MariaDB 10.11", "type": "Galera", "os": "Ubuntu 24.04"}
VSAN = {"hypervisor": "vmware", "hypervisor_host": True, "storage": "vsan"}


@pytest.fixture
def file(tmp_path):
    def write(facts, *values, field="workload_release"):
        nodes = [{"name": f"n{number}", field: value} for number, value in enumerate(values, 1)]
        path = tmp_path / "cluster.yaml"
        path.write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in {**facts, "nodes": nodes or 3}.items()))
        return path

    return write


def printed(*arguments):
    run = this_process(*arguments, *DAY)
    assert run.stdout, run.stderr
    return " ".join(run.stdout.split())


@pytest.mark.parametrize("design", [{"service": "Patroni"}, {"service": "Pacemaker", "type": "streaming replication"}])
def test_physical_replication_across_major_releases_fails(file, design):
    answer = json_answer("check", file(POSTGRESQL | design, "PostgreSQL 16", "PostgreSQL 17"), *DAY)

    assert (answer["status"], answer["group"]) == ("not-supported", "act-now")
    assert PHYSICAL_REPLICATION in str(answer["findings"])


def test_logical_replication_across_major_releases_does_not_fail(file):
    path = file(PATRONI | {"uses": ["logical-replication"]}, "PostgreSQL 16", "PostgreSQL 17")

    assert not json_answer("check", path, *DAY)["findings"]


@pytest.mark.parametrize("releases", [(), ("PostgreSQL 17", "PostgreSQL 17")], ids=["unstated", "equal"])
def test_the_rule_is_in_no_answer_or_verdict_unless_releases_are_known_to_differ(file, releases):
    report = printed("check", file(PATRONI | {"app": "PostgreSQL 17"}, *releases), "--format", "json")

    assert json.loads(report)["answer"]["group"] == "fine"
    assert PHYSICAL_REPLICATION not in report


def test_any_two_releases_of_postgresql_are_seen_to_differ():
    def differ(pair):
        whole = {}
        add_derived_facts(whole, [{"nodes.workload_release": Known(release, ())} for release in pair])
        return "uses.different-postgresql-releases" in whole

    releases = [release for release in FIELDS["workload.release"].values if release.startswith("postgresql-")]
    missed = [pair for pair in combinations(releases, 2) if not differ(pair)]

    assert releases and not missed, "add an entry to postgresql-platforms/vocabulary/standbys.yaml"


def test_an_upgrade_settles_different_releases_of_postgresql(file):
    plan = printed("plan", file(PATRONI, "PostgreSQL 16", "PostgreSQL 17"))

    assert "Result Supported" in " ".join(plan.split())
    assert "different major releases of PostgreSQL on the nodes" not in plan


@pytest.mark.parametrize(("other", "is_advised"), [("MariaDB 11.4", True), ("MariaDB 10.11", False)])
def test_mixed_galera_nodes_get_only_advice(file, other, is_advised):
    answer = json_answer("check", file(GALERA, "MariaDB 10.11", other, other), *DAY)

    assert not answer["findings"]
    assert ("use no new feature" in str(answer.get("advice"))) == is_advised


@pytest.mark.parametrize(("other", "is_advised"), [("8.0.2", True), ("8.0.3", False)])
def test_mixed_vsan_hosts_get_only_advice(file, other, is_advised):
    answer = json_answer("check", file(VSAN, "8.0.3", "8.0.3", other, field="hypervisor_version"), *DAY)

    assert answer["group"] == "fine"
    assert ("same build" in str(answer.get("advice"))) == is_advised


@pytest.mark.parametrize(
    ("facts", "note"),
    [
        (GALERA | {"app": "MariaDB 10.6", "os": "RHEL 9"}, "use no new feature"),
        ({"app": "SQL Server 2017", "type": "availability group", "os": "Windows Server 2022"}, "receives no data"),
        ({"service": "Pacemaker", "os": "RHEL 9.3"}, "different cluster packages"),
        (VSAN | {"hypervisor_version": "7.0.3"}, "one build on all hosts"),
    ],
)
def test_a_plan_says_what_holds_while_nodes_differ(file, facts, note):
    assert note in printed("plan", file(facts))


def test_exchange_has_one_deadline_for_coexistence(file):
    beside = {"app": "Exchange SE", "os": "Windows Server 2022", "uses": [{"beside-release": "2016"}]}
    texts = [
        printed("ask", "Can Exchange 2016 coexist with Exchange SE?"),
        printed("check", file(beside)),
        printed("plan", file({"app": "Exchange 2016 CU23 DAG", "os": "Windows Server 2016"})),
    ]

    for text in texts:
        assert "before SE CU1" in text
        assert "SE CU2" not in text
        assert "but that is not supported" not in text


@pytest.mark.parametrize("design", ["availability group", "failover cluster instance"])
def test_builds_that_differ_on_patch_day_get_advice(file, tmp_path, design):
    """So they do in the registry of each node."""
    system, builds = {"app": f"SQL Server {design}", "os": "Windows Server 2022", "cluster": "WSFC"}, ("16.0.4205.1", "16.0.4215.2")
    written = json_answer("check", file(system, *builds, field="workload_build"), *DAY)
    for number, build in enumerate(builds, 1):
        (tmp_path / f"n{number}.txt").write_text(f"PatchLevel : {build}\nEdition : Enterprise Edition\nPSComputerName : n{number}\n")
    file(system, *["member server"] * 2, field="domain_role")
    collected = json_answer("check", tmp_path, *DAY)

    for answer in (written, collected):
        assert answer["group"] == "fine" and "different builds" in str(answer["advice"])
