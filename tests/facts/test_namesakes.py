"""Two different full names in one list are two nodes, on every way in. Otherwise a name's domain does not count."""

import json

import pytest
import yaml

from prerequisites import INPUTS
from supportable import Advisor, deployment_from, read_evidence, read_files
from supportable.evidence.exported_values import values_from
from supportable.evidence.merging import merge_deployments
from supportable.evidence.plain_values import with_answers
from supportable.facts import snapshot
from supportable.facts.updating import update_deployment

DAYS = {"as_of": "2027-01-02", "known": "2027-01-02"}
FOLDER = INPUTS / "namesakes"
NORTH, SOUTH = NAMES = ["db.north.example.com", "db.south.example.com"]
PATRONI = f"""+ Cluster: shop (7300000000000000000) ---------+---------+-----------+----+-----------+
| Member               | Host     | Role    | State     | TL | Lag in MB |
+----------------------+----------+---------+-----------+----+-----------+
| {NORTH} | 10.0.0.1 | Leader  | running   |  1 |           |
| {SOUTH} | 10.0.0.2 | Replica | streaming |  1 |         0 |
+----------------------+----------+---------+-----------+----+-----------+
"""
TWO_SYSTEMS = [{"name": NORTH, "os": "RHEL 8"}, {"name": SOUTH, "os": "RHEL 9"}]


def list_names(deployment) -> list[str]:
    return [node.name for node in deployment.nodes]


def list_systems(deployment) -> dict:
    return {node.name: node.values.get("nodes.os.release") for node in deployment.nodes}


@pytest.mark.parametrize(
    "files",
    [
        {"a.yaml": f"nodes: [{NORTH}, {SOUTH}]"},
        {"a.yaml": f"nodes: {{partial: true, items: [{{name: {NORTH}}}, {{name: {SOUTH}}}]}}"},
        {"patroni.txt": PATRONI},
        {"galera.cnf": f"[galera]\nwsrep_on=ON\nwsrep_cluster_address=gcomm://{NORTH},{SOUTH}\n"},
        {"patroni.txt": PATRONI, "node.txt": "[root@db ~]# cat /etc/redhat-release\nRed Hat Enterprise Linux release 9.8 (Plow)\n"},
    ],
    ids=["a file", "a partial list", "patronictl", "galera.cnf", "with a prompt that fits both"],
)
def test_two_full_names_in_one_list_are_two_nodes(files):
    assert list_names(read_files(files).deployment) == NAMES


@pytest.mark.parametrize(
    "texts",
    [
        ["nodes: [db1.example.com, db2.example.com]", "nodes: {partial: true, items: [{name: DB1, os: RHEL 9}]}"],
        ["nodes: [db1.example.com, db2.example.com]", "nodes: [db1.hb.example.com, db2.hb.example.com]"],
    ],
    ids=["a short name", "a second domain for the heartbeat"],
)
def test_names_in_different_lists_match_by_host(texts):
    nodes = read_files({f"{number}.yaml": text for number, text in enumerate(texts)}).deployment.node_list

    assert (len(nodes.items), nodes.complete) == (2, True)


@pytest.mark.parametrize(
    ("name", "group", "words"),
    [
        ("two-sites.txt", "act-now", "RHEL 7 ended"),
        ("two-sites.yaml", "act-now", "on sql.fra.example.com ended"),
        ("three-sites.yaml", "unknown", "possible owners"),
    ],
)
def test_each_node_is_judged(name, group, words):
    answer = Advisor().check(read_evidence(FOLDER / name), **DAYS).answer

    assert answer.group == group and words in answer.headline
    assert not any("single" in problem.text for problem in answer.findings)


def test_they_stay_apart_when_facts_are_stored_exported_merged_or_updated():
    both = deployment_from({"nodes": TWO_SYSTEMS})
    one = deployment_from({"nodes": {"partial": True, "items": [{"name": SOUTH, "os": "RHEL 10"}]}})
    stored = snapshot.restore_snapshot(json.loads(json.dumps(snapshot.snapshot_of(both))))
    exported = deployment_from(yaml.safe_load(yaml.safe_dump(values_from(both))))
    virtual = with_answers(stored, {"nodes.virtual": True})

    assert list_systems(exported) == list_systems(merge_deployments([stored, both])) == {NORTH: "rhel-8", SOUTH: "rhel-9"}
    assert list_systems(update_deployment(stored, one)) == {NORTH: "rhel-8", SOUTH: "rhel-10"}
    assert [node.values["nodes.virtual"] for node in virtual.nodes] == [True, True]


def test_a_plan_names_the_node_that_is_behind_and_changes_its_line(command, tmp_path):
    file = tmp_path / "cluster.yaml"
    file.write_text((FOLDER / "two-sites.yaml").read_text())

    done = command("plan", file, "--apply-to", file, "--yes", "--as-of", DAYS["as_of"])

    assert "On sql.fra.example.com: upgrade to SQL Server 2022" in done.stdout, done.stderr
    assert "replace sql.fra.example.com and sql.ams.example.com" in " ".join(done.stdout.split())
    after = read_evidence(file)
    assert len(after.deployment.nodes) == 2 and Advisor().check(after, **DAYS).answer.group == "fine"
