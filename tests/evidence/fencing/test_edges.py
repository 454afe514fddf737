"""Excerpts, a status without resources, agents that cannot fence, and the replies of `stonith_admin --list`."""

import pytest

from prerequisites import INPUTS
from supportable.advisor import Advisor
from supportable.evidence.read import read_files


def load(name):
    return (INPUTS / "neighbours" / name).read_text()


def answer_for(text):
    return Advisor().check(read_files({"a.txt": text}), as_of="2026-12-31").answer


def reply(host, target, *devices):
    lines = [f"[root@{host} ~]# stonith_admin --list {target}", *devices, f"{len(devices)} fence device{'s' * (len(devices) != 1)} found"]
    return "\n".join(lines) + "\n"


TWO_NODES = load("remark.txt")
THREE_NODES = TWO_NODES.replace("2 nodes", "3 nodes").replace("n1 n2", "n1 n2 n3")
ON_SLES = load("suicide.txt").replace("node 3: n3\n", "").replace("suicide", "fence_xvm")
CASES = {
    "one of two devices quoted": (load("one-device.md"), "supported"),
    "no resources": (load("no-resources.txt"), "open"),
    "suicide": (load("suicide.txt"), "not-supported"),
    "fence_ironic": (load("suicide.txt").replace("suicide", "fence_ironic"), "not-supported"),
    "the only peer has none": (load("stonith-admin.txt"), "not-supported"),
    "in the words of Pacemaker 1": (TWO_NODES + "[root@n1 ~]# stonith_admin -l n2\nNo devices found\n", "not-supported"),
    "none for itself": (TWO_NODES + reply("n1", "n1"), "supported"),
    "none for a name that no member has": (TWO_NODES + reply("n1", "n9"), "supported"),
    "one of two peers has none": (THREE_NODES + reply("n1", "n2"), "open"),
    "a device for one node says nothing of another": (THREE_NODES + reply("n1", "n1", "f1") + reply("n1", "n2"), "open"),
    "none, and the members are not known": (load("stonith-admin.txt").replace("Node List", "Node\0List"), "open"),
    "the other peer has one": (THREE_NODES + reply("n1", "n2") + reply("n3", "n2", "f2"), "supported"),
    "both peers have none": (THREE_NODES + reply("n1", "n2") + reply("n3", "n2"), "not-supported"),
    "only fence_kdump": (TWO_NODES.replace("fence_ipmilan", "fence_kdump", 1) + reply("n1", "n2", "f1"), "not-supported"),
    "a listed agent that cannot fence": (load("suicide.txt") + reply("n1", "n1", "st"), "not-supported"),
    "none on SLES": (ON_SLES + reply("n1", "n2"), "limited"),
}


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("case", CASES)
def test_the_status(case):
    text, status = CASES[case]
    answer = answer_for(text)

    assert answer.status == status, answer.headline


def test_the_requested_output_ends_the_request():
    before, after = answer_for(TWO_NODES), answer_for(TWO_NODES + reply("n1", "n2", "f2") + reply("n2", "n1", "f1"))

    assert [any("nodes.fencing_device" in entry.fields for entry in answer.assumed) for answer in (before, after)] == [True, False]


def test_an_excerpt_does_not_dispute_the_count():
    assert read_files({"a.md": load("one-device.md")}).deployment.values["cluster.fencing_devices"] == 2


def test_a_single_node_may_fence_itself():
    alone = load("suicide.txt").replace("node 2: n2\nnode 3: n3\n", "")

    assert read_files({"a.txt": alone}).deployment.nodes[0].values.get("nodes.fencing_device") is not False


@pytest.mark.parametrize("case", ["the only peer has none", "none, and the members are not known"])
def test_a_file_that_counts_two_nodes_makes_one_reply_decisive(case):
    reading = read_files({"a.yaml": "deployment: web\nnodes: 2\n", "b.txt": CASES[case][0]})

    assert Advisor().check(reading, as_of="2026-12-31").answer.status == "not-supported"
