"""A value counts only in its context: the machine that printed it, the commands after it, and the cluster that it belongs to."""

import pytest

from supportable.evidence.read import read_files
from supportable.facts.fact import ABSENT

DEBIAN = 'PRETTY_NAME="Debian GNU/Linux 11 (bullseye)"\nNAME="Debian GNU/Linux"\nVERSION_ID="11"\nID=debian\n'
CONFIGURED = (
    "n1:~ # crm configure show\nnode 1: n1\nnode 2: n2\nprimitive f stonith:fence_ipmilan\n"
    "property cib-bootstrap-options: \\\n\thave-watchdog=false \\\n\tstonith-enabled=true\n"
)


def reading(*texts: str):
    return read_files({f"{number}.txt": text.encode() for number, text in enumerate(texts)})


def releases(text: str) -> dict[str, object]:
    return {node.name: node.values.get("nodes.os.release") for node in reading(text).deployment.listing("nodes").items}


def status(name: str, *nodes: str) -> str:
    return f"Cluster name: {name}\nStack: corosync\n{len(nodes)} nodes configured\nOnline: [ {' '.join(nodes)} ]\n"


@pytest.mark.parametrize(
    "prompt",
    [
        "n1:~ # docker exec -it db",
        "n1:~ # sudo podman run --rm debian",
        "n1:~ # kubectl -n shop exec db-0 --",
        "n2:~ # ssh n1 docker compose exec db",
        "root@3f2a1b9c0d12:/#",
    ],
)
def test_the_system_of_a_container_is_not_that_of_a_node(prompt: str):
    """It adds no release and no node, and the reader is told."""
    text = f"{CONFIGURED}{prompt} cat /etc/os-release\n{DEBIAN}"

    assert releases(text) == {"n1": None, "n2": None}
    assert "container" in reading(text).unread[0].reason


def test_a_container_can_show_its_host_and_the_cluster():
    """`chroot /host` leaves the container, and a cluster's status is the same wherever its tool runs."""
    assert releases(f"n1:~ # podman run -v /:/host tools chroot /host cat /etc/os-release\n{DEBIAN}") == {"n1": "debian-11"}
    assert releases(f"host:~ # docker exec n1 pcs status\n{status('c', 'n1', 'n2')}") == {"n1": None, "n2": None}


@pytest.mark.parametrize(
    ("later", "field", "expected"),
    [
        ("n1:~ # crm configure property stonith-enabled=false\n", "cluster.fencing_enabled", False),
        ('n2:~ # sudo pcs property set a=b stonith-enabled="false" --force\nn2:~ #\n', "cluster.fencing_enabled", False),
        ("n1:~ # pcs property set stonith-enabled=0\nn1:~ # pcs property set stonith-enabled=1\n", "cluster.fencing_enabled", True),
        ("n1:~ # pcs property unset stonith-enabled\n", "cluster.fencing_enabled", ABSENT),
        ("n1:~ # pcs property set maintenance-mode=true\n", "cluster.fencing_enabled", True),
        ("n1:~ # pcs -f copy.xml property set stonith-enabled=false\n", "cluster.fencing_enabled", True),
        ("n1:~ # pcs property set stonith-enabled=false\nError: unable to get cib\n", "cluster.fencing_enabled", None),
        ("# pcs property set stonith-enabled=false\n", "cluster.fencing_enabled", None),
        ("# pcs property set stonith-enabled=true\n", "cluster.fencing_enabled", True),
        ("n1:~ # pcs stonith disable f\n", "cluster.fencing_devices", None),
    ],
)
def test_a_later_command_changes_the_value(later: str, field: str, expected: object):
    """If it may have failed, was only proposed, or does not show the result, the value is unknown."""
    assert reading(CONFIGURED + later).deployment.values.get(field) == expected


def test_a_changed_value_cites_the_command():
    """Its line, not that of the earlier output."""
    fact = reading(CONFIGURED + "n1:~ # pcs property set stonith-enabled=false\n").deployment.fact("cluster.fencing_enabled")

    assert [source.line for source in fact.sources] == [CONFIGURED.count("\n") + 1]


@pytest.mark.parametrize(
    "result",
    [
        "ProductVersion,ProductLevel,Edition\n12.0.2000.8,RTM,SQL Azure\n",
        "ProductVersion ProductLevel EngineEdition\n-------------- ------------ -------------\n12.0.2000.8    RTM                      8\n",
        "12.0.2000.8\tRTM\tSQL Azure\n",
    ],
)
def test_azure_sql_is_no_release_of_sql_server(result: str):
    """The same number from a server of one's own is SQL Server 2014."""
    managed = reading(result)
    own = reading(result.replace("SQL Azure", "Standard Edition").replace(" 8\n", " 2\n"))

    assert managed.deployment.values == {} and "managed service" in managed.unread[0].reason
    assert own.deployment.values["workload.release"] == "sql-server-2014"


@pytest.mark.parametrize(
    "texts",
    [
        (status("c", "a1", "a2"), status("c", "b1", "b2")),
        (status("one", "b1", "b2"), CONFIGURED.replace("have-watchdog=false", "cluster-name=two")),
    ],
)
def test_two_clusters_get_no_common_answer(texts: tuple[str, ...]):
    """The reason names the nodes of both, in one format or in two."""
    found = reading(*texts)

    assert found.deployment.values == {} and found.deployment.listing("nodes").items == ()
    assert "more than one cluster" in found.unread[0].reason and "b1, b2" in found.unread[0].reason


@pytest.mark.parametrize(
    "texts",
    [
        (status("c", "n1", "n2"), status("c", "n2", "n3")),
        (status("c", "ring1", "ring2"), CONFIGURED),
        (status("c", "n1", "n2"), "cluster: {name: other}\nnodes: [{name: x}, {name: y}]\n"),
    ],
)
def test_lists_that_may_be_of_one_cluster_are_only_disputed(texts: tuple[str, ...]):
    """A node was replaced, another format has other names, or a person wrote the list."""
    assert reading(*texts).deployment.listing("nodes").disputed
