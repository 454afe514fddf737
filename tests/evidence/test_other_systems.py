"""A system that no policy names is an unknown fact with its source."""

from __future__ import annotations

import pytest

from supportable.evidence.read import read_files
from supportable.evidence.updating import with_reading
from supportable.facts.fact import Unknown

RELEASE = "nodes.os.release"
OLD = {"a.yaml": b"deployment: d\nnodes:\n  - {name: n1, os: RHEL 8.6}\n  - {name: n2, os: RHEL 8.6}\n"}
OS_RELEASE = b'ID="fedora"\nVERSION_ID="41"\n'
OF_N1 = (
    b"Static hostname: n1\nOperating System: Fedora Linux 41\n",
    b"Host Name:    n1\nOS Name:    Microsoft Windows 11 Pro\n",
    b'{"ansible_hostname": "n1",\n"ansible_distribution": "Fedora", "ansible_distribution_version": "41"}',
    b'{"facterversion": "4", "hostname": "n1",\n"os": {"name": "Fedora", "release": {"full": "41"}}}',
    b"[root@n1 ~]# cat /etc/os-release\n" + OS_RELEASE + b"[root@n1 ~]# hostname\nn1\n",
    b"[root@n1 ~]# cat /etc/redhat-release\nRocky Linux release 99.3\n[root@n1 ~]# hostname\nn1\n",
)


def still_known(text: bytes) -> list[str]:
    """The nodes of which anything is left of the old system after this text."""
    nodes = with_reading(read_files(OLD).deployment, read_files({"new.txt": text})).listing("nodes")
    assert nodes.complete
    return [item.name for item in nodes.items if any(name.startswith("nodes.os.") for name in item.values)]


@pytest.mark.parametrize("text", OF_N1)
def test_another_system_is_unknown_with_its_line(text: bytes):
    """Each reader reports where it found a system that no policy names, which clears the old system of that node only."""
    fact = read_files({"new.txt": text}).deployment.listing("nodes").items[0].fact(RELEASE)

    assert isinstance(fact, Unknown)
    assert [(source.file, source.line) for source in fact.sources] == [("new.txt", 2)]
    assert still_known(text) == ["n2"]


def test_another_system_clears_the_old_system_of_each_possible_node():
    """A file without a machine name may be from any node; a text that names no system clears none."""
    assert still_known(OS_RELEASE) == []
    assert still_known(b"[root@n2 ~]# cat /etc/os-release\n" + OS_RELEASE) == ["n1"]
    assert still_known(b"Static hostname: n1\n") == ["n1", "n2"]


def test_a_deployment_file_can_set_the_equivalent_release():
    """A release in a deployment file is not contradicted by a name that no table knows."""
    assert read_files({**OLD, "new.txt": OF_N1[0]}).deployment.listing("nodes").items[0].values[RELEASE] == "rhel-8"
