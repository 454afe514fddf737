"""Collecting on the nodes of a real three-node cluster, while fencing is switched, a node is cut off, and a node dies."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from prerequisites import program
from real_cluster import COMMAND, Cluster, alone, cluster_script
from supportable.checking import read_evidence
from supportable.evidence.read import Reading
from supportable.facts.fact import Known, Unknown


@pytest.fixture(scope="module")
def cluster(shared, tmp_path_factory):
    """One start of the cluster for every test here; without virtualised `/tmp`, its nodes write where the test can read."""
    script = cluster_script(shared)
    with alone():
        started = Cluster(script, tmp_path_factory.mktemp("cluster"))
        try:
            started.run("up")
            yield started
        finally:
            started.run("down", check=False)


def value(reading: Reading, field: str) -> object:
    fact = reading.deployment.fact(field)
    return fact.value if isinstance(fact, Known) else fact


def test_the_facts_change_as_the_cluster_does(cluster):
    """Fencing on and off, a cut link and a dead node are what the bundles say, each node from its own side, all of it one deployment."""
    cluster.fence(True)
    on = read_evidence(cluster.collect("on", 1, 2, 3))
    cluster.fence(False)
    off = read_evidence(cluster.collect("off", 1, 2, 3))

    for reading, enabled in ((on, True), (off, False)):
        assert value(reading, "cluster.fencing_enabled") is enabled
        assert value(reading, "cluster.have_quorum") is True
        assert value(reading, "cluster.service") == "pacemaker"
        nodes = reading.deployment.listing("nodes")
        assert nodes.complete and {node.name for node in nodes.items} == {"node1", "node2", "node3"}
        assert reading.deployment.unattributed == ()
        assert all(isinstance(node.fact("nodes.cluster_stack_version"), Known) for node in nodes.items)
        disagree = [name for name, fact in reading.deployment.facts.items() if isinstance(fact, Unknown)]
        assert disagree == []

    cluster.link(3, "down")
    cluster.wait(1, r"OFFLINE: \[ node3 \]|node3: (?:OFFLINE|UNCLEAN)")
    cluster.wait(3, "partition WITHOUT quorum")
    cut = cluster.collect("cut", 1, 2, 3)
    sides = [value(read_evidence([node]), "cluster.have_quorum") for node in cut]
    together = read_evidence(cut).deployment.fact("cluster.have_quorum")
    assert sides == [True, True, False]
    assert isinstance(together, Unknown) and "cut-1.tar.gz" in together.reason and "cut-3.tar.gz" in together.reason

    cluster.link(3, "up")
    cluster.wait(1, r"Online: \[ node1 node2 node3 \]")
    before = states(cluster.collect("whole", 1)[0])
    cluster.run("on", 3, "pkill", "-KILL", "corosync", check=False)
    cluster.wait(1, r"OFFLINE: \[ node3 \]|node3: (?:OFFLINE|UNCLEAN)")
    down = cluster.collect("down", 1, 2)
    reading = read_evidence(down)
    assert before == {"node1": "true", "node2": "true", "node3": "true"}
    assert states(down[0]) == states(down[1]) == {"node1": "true", "node2": "true", "node3": "false"}
    assert value(reading, "cluster.have_quorum") is True
    nodes = reading.deployment.listing("nodes")
    seen = {node.name: isinstance(node.fact("nodes.cluster_stack_version"), Known) for node in nodes.items}
    assert nodes.complete and seen == {"node1": True, "node2": True, "node3": False}


def states(bundle: Path) -> dict[str, str]:
    """Which nodes the bundle's `crm_mon` shows online."""
    from supportable.evidence.bundles import Member, open_bundle

    data = next(
        member.data for member in open_bundle(bundle) if isinstance(member, Member) and member.name.endswith("crm_mon.xml")
    ).decode()
    return dict(re.findall(r'<node name="(\w+)" id="\d+" online="(\w+)"', data))


def test_collecting_on_a_node_writes_nothing_but_the_bundle(cluster):
    """Every file that the command and all its children open for writing, make, rename or remove is the bundle, a null device, or a queue
    between a query and the daemon that answers it."""
    program("strace")
    trace, place = cluster.folder / "trace", cluster.folder / "traced.tar.gz"
    calls = (
        "trace=open,openat,creat,unlink,unlinkat,rename,renameat,renameat2,mkdir,mkdirat,rmdir,link,linkat,symlink,symlinkat,"
        "chmod,fchmodat,chown,fchownat,truncate,mknod,mknodat,utimensat"
    )
    strace = ["strace", "-f", "-qq", "-o", str(trace), "-e", calls]
    cluster.run("on", 1, "env", "PYTHONDONTWRITEBYTECODE=1", *strace, COMMAND, "collect", "-o", place, check=False)

    writes = []
    for line in trace.read_text(errors="replace").splitlines():
        told = re.search(r"(\w+)\((?:AT_FDCWD, )?\"([^\"]*)\"(.*)", line)
        if told is None or "ENOENT" in line:
            continue
        call, path, rest = told.groups()
        if call in ("open", "openat") and not re.search("O_WRONLY|O_RDWR|O_CREAT|O_TRUNC|O_APPEND", rest):
            continue
        writes.append(path)

    ours = [path for path in writes if path.startswith(str(cluster.folder))]
    assert place.is_file() and ours
    assert {path for path in writes if path not in ours and not re.match(r"/dev/(null|tty)$|/dev/shm/qb-", path)} == set()
