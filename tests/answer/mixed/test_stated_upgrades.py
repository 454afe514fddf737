"""`cluster.rolling_upgrade: true` is an upgrade of whatever differs between the nodes, on every way in."""

import json
from functools import cache
from itertools import product

import pyarrow as pa
import pytest

from arrow_tables import row_of
from prerequisites import INPUTS
from supportable import Advisor, deployment_from, read_files
from supportable.answer.moved_deployment import with_new_releases
from supportable.facts import snapshot
from supportable.facts.conditions import InMatrix, Is, Matrix, Not, Row
from supportable.facts.deployment import deployment_of, derive
from supportable.facts.fact import ABSENT, Known
from supportable.facts.field_names import BOTH_LAYERS, IN_PROGRESS, OS_RELEASE, ROLLING_UPGRADE, WORKLOAD_RELEASE
from supportable.facts.scopes import fits
from supportable.facts.truth import FALSE, TRUE
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.engines.derived import with_derived
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.engine.value_classes import classes_of

DAY = "2027-01-02"
OLD = {"name": "old", "app": "SQL Server 2019", "os": "Windows Server 2019"}
NEWER_SYSTEM, NEWER_APPLICATION = {"os": "Windows Server 2022"}, {"app": "SQL Server 2022"}
NEWER = NEWER_SYSTEM | NEWER_APPLICATION
LAYERS = [({}, IN_PROGRESS), (NEWER_SYSTEM, "operating-system"), (NEWER_APPLICATION, "workload"), (NEWER, BOTH_LAYERS)]
REPLACING = "If old is being replaced, move its roles, remove it from the cluster and the file, and plan again."

advisor = cache(Advisor)


def cluster(new, upgrade=True, **more):
    stated = {} if upgrade is None else {ROLLING_UPGRADE: upgrade}
    return {"type": "failover cluster instance", "cluster": "WSFC", "nodes": [OLD, OLD | {"name": "new"} | new], **stated, **more}


def check(system):
    return advisor().check(system, as_of=DAY, known=DAY)


def check_file(name, more=""):
    return check(read_files({name: (INPUTS / "mixed" / name).read_text() + more}))


def list_failed(system):
    return [problem.clause for problem in check(system).answer.findings]


@pytest.mark.parametrize(("new", "value"), LAYERS)
def test_it_counts_as_what_differs(new, value):
    as_json = read_files({"cluster.json": json.dumps(cluster(new))}).deployment
    as_yaml = read_files({"cluster.yaml": json.dumps(cluster(new, "yes"))}).deployment

    assert {read.values[ROLLING_UPGRADE] for read in (deployment_from(cluster(new)), as_json, as_yaml)} == {value}


def test_false_is_no_upgrade():
    assert deployment_from(cluster(NEWER, False)).values[ROLLING_UPGRADE] is ABSENT


def test_a_fleet_has_the_same_values():
    systems = [cluster(new, upgrade) for (new, _), upgrade in product(LAYERS, (True, "workload", None))]
    systems.append(cluster(NEWER_SYSTEM, uses=["different-sql-releases"]))
    systems.append({"app": "SQL Server 2019", "nodes": [{"name": "a"}, {"name": "b", **NEWER_APPLICATION}], ROLLING_UPGRADE: True})
    deployments = list(map(deployment_from, systems))
    rows = [row_of(deployment) for deployment in deployments]
    as_written = [
        row | {ROLLING_UPGRADE: IN_PROGRESS} if system.get(ROLLING_UPGRADE) is True else row
        for row, system in zip(rows, systems, strict=True)
    ]

    derived = (
        with_derived(pa.RecordBatch.from_pylist(as_written, schema_of(topics=["uses.different-sql-releases"])))
        .column(ROLLING_UPGRADE)
        .to_pylist()
    )

    assert derived == [deployment.values.get(ROLLING_UPGRADE) for deployment in deployments]
    assert derived[-2:] == [BOTH_LAYERS, "workload"]


def test_it_keeps_following_the_nodes_after_it_was_stored():
    stored = snapshot.restore_snapshot(snapshot.snapshot_of(deployment_from(cluster(NEWER_SYSTEM))))
    finished = with_new_releases(stored, {OS_RELEASE: "windows-server-2022"})
    next_begun = derive(finished.with_facts({"nodes.workload_release": Known("sql-server-2022")}, on=["new"]))

    assert (finished.values[ROLLING_UPGRADE], next_begun.values[ROLLING_UPGRADE]) == (IN_PROGRESS, "workload")
    assert with_new_releases(next_begun, {WORKLOAD_RELEASE: "sql-server-2022"}).values[ROLLING_UPGRADE] == IN_PROGRESS


@pytest.mark.parametrize(
    ("values", "expected"),
    [(("workload",), True), (("operating-system",), True), ((ABSENT,), False), ((ABSENT, "workload"), False)],
)
def test_every_kind_of_condition_takes_both_layers_for_each(values, expected):
    test, both = Is(ROLLING_UPGRADE, values), deployment_of("", {ROLLING_UPGRADE: Known(BOTH_LAYERS)})
    tables = {"table": Matrix("table", (ROLLING_UPGRADE,), (Row("row", (test,)),), FALSE)}
    classes = classes_of(ROLLING_UPGRADE, [test])

    assert fits(test, both.values) is expected
    assert (evaluate(InMatrix("table"), both, tables).truth is TRUE) is expected
    assert (evaluate(Not(test), both, {}).truth is FALSE) is expected
    assert (classes.truths[test][classes.of(BOTH_LAYERS)] == int(TRUE)) is expected


def test_new_nodes_may_differ_in_both_layers():
    assert check(cluster(NEWER)).answer.status == "supported"
    assert list_failed(cluster(NEWER, "operating-system")) == ["failover-cluster-instances.same-sql-server"]
    assert "create-failover-cluster.one-release" in list_failed(cluster(NEWER, "workload"))


@pytest.mark.parametrize(("new", "fails"), [(NEWER, True), (NEWER_SYSTEM, True), (NEWER_APPLICATION, False), ({}, False)])
def test_guests_on_a_shared_virtual_disk_escape_no_rule(new, fails):
    guests = cluster(new, hypervisor="Hyper-V", shared_storage="shared-vhdx")

    assert ("cluster-rolling-upgrade.no-shared-virtual-disks" in list_failed(guests)) is fails


def test_the_reply_suggests_it():
    assert "`cluster.rolling_upgrade: true`" in check(read_files({"cluster.yaml": json.dumps(cluster(NEWER, None))})).render("text")


def test_a_fix_names_the_other_ways_out():
    (problem,) = check(cluster(NEWER, "operating-system")).answer.findings

    assert problem.fix.endswith(f"state `cluster.rolling_upgrade: true`. {REPLACING}")
    assert "old" not in problem.general_fix


@pytest.mark.parametrize(
    ("line", "status"),
    [
        ("", "open"),
        (f"{ROLLING_UPGRADE}: true", "supported"),
        (f"{ROLLING_UPGRADE}: workload", "supported"),
        (f"{ROLLING_UPGRADE}: none", "not-covered"),
    ],
)
def test_a_rolling_procedure_allows_its_mix_meanwhile(line, status):
    checked = check_file("galera-first-node.yaml", line)

    assert checked.answer.status == status
    assert status != "supported" or "Unchecked" not in checked.render("text")


def test_a_rolling_procedure_allows_no_third_release():
    more = f"  - {{name: db4, app: MariaDB 11.8}}\n{ROLLING_UPGRADE}: true"

    assert check_file("galera-first-node.yaml", more).answer.status == "not-covered"


def test_a_service_pack_with_included_support_keeps_its_date_in_a_mix():
    (row,) = [row for row in check_file("hana-first-node.yaml").answer.stack if row.product == "SLES 15 SP6 for SAP"]

    assert (row.ended, row.until) == ("", "2028-12-31")
