"""A node that the input only names is assumed to be like the others, whatever the kind of input."""

import pytest

from answer.systems import DAY, SYSTEMS, deployment
from supportable.advisor import Advisor
from supportable.answer.assuming.missing_nodes import fill_missing_nodes
from supportable.evidence.read import read_files
from supportable.facts.snapshot import restore_snapshot, snapshot_of

STATUS = "Stack: corosync\nCurrent DC: a (version 2.1.5) - partition with quorum\n2 nodes configured\nOnline: [ a b ]\n"
RHEL = 'NAME="Red Hat Enterprise Linux"\nID="rhel"\nVERSION_ID="9.6"\n'
OTHER = 'NAME="Zorblix"\nID="zorblix"\nVERSION_ID="3"\n'


def written(*nodes):
    return {"cluster.yaml": "cluster: {service: pacemaker}\nnodes:\n" + "".join(f"  - {{name: {node}}}\n" for node in nodes)}


def read(files):
    return read_files({name: text.encode() for name, text in files.items()}).deployment


@pytest.fixture(scope="module")
def answer():
    advisor = Advisor()
    return lambda system: advisor.check(system, as_of=DAY, known=DAY).answer


INPUTS = {
    "loose files": {"status": STATUS, "a/os-release": RHEL},
    "paste": {"paste.txt": f"[root@a ~]# crm_mon -1\n{STATUS}[root@a ~]# cat /etc/os-release\n{RHEL}"},
    "deployment file": written("a, os: RHEL 9.6", "b"),
}


@pytest.mark.parametrize("kind", INPUTS)
def test_the_missing_node_is_named_also_after_the_facts_were_stored(answer, kind):
    """Every kind of input names it in the first assumption, also on the server."""
    system = read(INPUTS[kind])
    found = answer(system)

    assert (found.status, found.assumed[0].text) == ("supported", "b is set up like a")
    assert found.questions[-1].text == "Is b set up like a?"
    assert answer(restore_snapshot(snapshot_of(system))).headline == found.headline


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("name", SYSTEMS)
def test_a_missing_node_changes_neither_the_status_nor_the_stack(answer, name):
    """Without the facts of its second node, a system has the same answer."""
    whole = deployment(SYSTEMS[name])
    found, expected = answer(whole.without(whole.nodes[1].facts, on=["B"])), answer(whole)

    assert (found.status, found.stack, found.until) == (expected.status, expected.stack, expected.until)


def test_a_node_on_another_platform_gets_only_the_operating_system():
    """It keeps its own facts, and does not get the version of another hypervisor."""
    system = read(written("a, os: RHEL 9.6, hypervisor: ESXi 8", "b, hypervisor: Hyper-V"))
    values = fill_missing_nodes(system).deployment.nodes[1].values

    assert system.nodes[1].values.items() <= values.items()
    assert values["nodes.os.release"] == "rhel-9" and "nodes.hypervisor_version" not in values


DOUBTFUL = {
    "unknown name": written("a, os: RHEL 9.6", "b, os: Zorblix 3"),
    "the others differ": written("a, os: RHEL 9.6", "b, os: RHEL 8.10", "c"),
    "unknown system": {"status": STATUS, "a/os-release": RHEL, "b/os-release": OTHER},
    "unknown system of an unnamed machine": {"status": STATUS, "one.txt": RHEL, "two.txt": OTHER},
    "disputed": {"status": STATUS, "a/os-release": RHEL, "a/old": RHEL.replace("9.6", "8.10")},
    "an unnamed machine differs": {"status": STATUS, "a/os-release": RHEL, "other": RHEL.replace("9.6", "8.10")},
}


@pytest.mark.parametrize("kind", DOUBTFUL)
def test_nothing_is_assumed_over_a_doubt(answer, kind):
    """A disputed or unrecognised value is not replaced by that of another node."""
    system = read(DOUBTFUL[kind])

    assert fill_missing_nodes(system).assumed == ()
    assert answer(system).status != "supported"
