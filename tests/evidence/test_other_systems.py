"""An operating system that no policy covers becomes an unknown fact with a source."""

import pytest

from supportable.evidence.read import read_files
from supportable.evidence.updating import with_reading
from supportable.facts.fact import Unknown

RELEASE = "nodes.os.release"
OLD = {"a.yaml": b"deployment: d\nnodes:\n  - {name: n1, os: RHEL 8.6}\n  - {name: n2, os: RHEL 8.6}\n"}
OS_RELEASE = b'ID="fedora"\nVERSION_ID="41"\n'
N1_OUTPUTS = (
    b"Static hostname: n1\nOperating System: Fedora Linux 41\n",
    b"Host Name:    n1\nOS Name:    Microsoft Windows 11 Pro\n",
    b'{"ansible_hostname": "n1",\n"ansible_distribution": "Fedora", "ansible_distribution_version": "41"}',
    b'{"facterversion": "4", "hostname": "n1",\n"os": {"name": "Fedora", "release": {"full": "41"}}}',
    b"[root@n1 ~]# cat /etc/os-release\n" + OS_RELEASE + b"[root@n1 ~]# hostname\nn1\n",
    b"[root@n1 ~]# cat /etc/redhat-release\nRocky Linux release 99.3\n[root@n1 ~]# hostname\nn1\n",
)


def still_known(text: bytes) -> list[str]:
    """Return the nodes that still have facts about the old operating system after this text is added."""
    nodes = with_reading(read_files(OLD).deployment, read_files({"new.txt": text})).listing("nodes")
    assert nodes.complete
    return [item.name for item in nodes.items if any(name.startswith("nodes.os.") for name in item.values)]


@pytest.mark.parametrize("text", N1_OUTPUTS)
def test_an_uncovered_os_is_unknown_and_cites_its_line(text: bytes):
    """Each reader reports where it found the operating system, and the old one is cleared for that node only."""
    fact = read_files({"new.txt": text}).deployment.listing("nodes").items[0].fact(RELEASE)

    assert isinstance(fact, Unknown)
    assert [(source.file, source.line) for source in fact.sources] == [("new.txt", 2)]
    assert still_known(text) == ["n2"]


def test_an_uncovered_os_clears_the_old_os_of_each_possible_node():
    """A file without a machine name may be from any node; a text that names no system clears none."""
    assert still_known(OS_RELEASE) == []
    assert still_known(b"[root@n2 ~]# cat /etc/os-release\n" + OS_RELEASE) == ["n1"]
    assert still_known(b"Static hostname: n1\n") == ["n1", "n2"]


def test_a_deployment_file_can_set_the_equivalent_release():
    """A release in a deployment file is not contradicted by a name that no table knows."""
    assert read_files({**OLD, "new.txt": N1_OUTPUTS[0]}).deployment.listing("nodes").items[0].values[RELEASE] == "rhel-8"
