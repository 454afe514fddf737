"""A deployment file that counts the nodes speaks of those that other files name."""

from pathlib import Path

import pytest

from supportable import Advisor, read_evidence, read_files

TESTS = Path(__file__).parents[2]
PATTERNS = ("inputs/command-outputs/[0-9]*", "inputs/neighbours/*.txt", "scenarios/exchange-20[01]*/evidence")
NAMED = "deployment: web\nnodes: [a, b]\n"


def test_the_true_count_changes_no_node_and_no_status(part, tmp_path):
    advisor, count = Advisor(), tmp_path / "count.yaml"
    readings = {path: read_evidence([path]) for pattern in PATTERNS for path in sorted(TESTS.glob(pattern))}
    clusters = [path for path, alone in readings.items() if alone.deployment.node_list.complete and len(alone.deployment.nodes) > 1]

    def describe(reading):
        return {node.name for node in reading.deployment.nodes}, advisor.check(reading, as_of="2026-12-28").answer.status

    assert len(clusters) > 20
    for path in part.of(clusters, one_in=8, key=lambda path: path.relative_to(TESTS).as_posix()):
        count.write_text(f"deployment: web\nnodes: {len(readings[path].deployment.nodes)}\n")
        assert describe(read_evidence([count, path])) == describe(readings[path]), path


def test_what_the_file_says_of_all_nodes_reaches_the_named_ones():
    nodes = read_files({"a.yaml": "os: RHEL 9\nnodes: 2\n", "b.yaml": NAMED}).deployment.nodes

    assert {node.name: node.values["nodes.os.release"] for node in nodes} == {"a": "rhel-9", "b": "rhel-9"}


@pytest.mark.parametrize("nodes", ["3", "[{os: RHEL 8}, {os: RHEL 9}]"])
def test_another_count_or_nodes_that_differ_are_not_paired(nodes):
    assert read_files({"a.yaml": f"deployment: web\nnodes: {nodes}\n", "b.yaml": NAMED}).deployment.node_list.disputed
