"""A fact gets its new value however the file spells it, and every other fact stays."""

from itertools import product

import pytest

from supportable.errors import DeploymentFileError
from supportable.facts.field_names import HYPERVISOR_VERSION, OS_MINOR_RELEASE, OS_RELEASE
from supportable.plan.rewrite.deployment import parse_located
from supportable.plan.rewrite.spelling import with_values
from supportable.plan.rewrite.statements import contents_of

SYSTEMS = ("os: RHEL 8.4", "os: rhel-8", "os: {release: rhel-8, minor_release: 4}", "os:\n  name: RHEL\n  release: 8.4")
HOSTS = ("hypervisor: VMware ESXi 7.0 U3", "hypervisor: {type: VMware, version: 7}", "hypervisor: vmware\nhypervisor_version: 7")
NODES = ("nodes: 2", "nodes: [a, b]", "nodes: [a, {name: b}]", "nodes: {partial: true, items: [a, b]}", "nodes:\n- name: a\n- name: b")


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("changed_nodes", [1, 2])
@pytest.mark.parametrize("nodes", NODES)
def test_a_value_for_all_nodes_can_be_changed_for_some_or_all(nodes, changed_nodes):
    """The file then states exactly the old facts with the new values."""
    for system, hosts in product(SYSTEMS, HOSTS):
        text = f"cluster: Pacemaker  # ours\n{system}\n{hosts}\n{nodes}\n"
        before = contents_of(parse_located(text, "d.yaml"))
        values = {OS_RELEASE: "rhel-9", OS_MINOR_RELEASE: None, HYPERVISOR_VERSION: "8.0"}
        new = {(field, node): value for field, value in values.items() for node in before.nodes[:changed_nodes]}

        changed = with_values(text, "d.yaml", new)

        expected = {slot: value for slot, value in (before.values | new).items() if value is not None}
        assert contents_of(parse_located(changed, "d.yaml")).values == expected, changed
        assert changed.startswith("cluster: Pacemaker  # ours\n")


def test_a_comment_inside_a_value_is_not_dropped():
    """The user is asked to make that change by hand."""
    with pytest.raises(DeploymentFileError, match="without altering other parts"):
        with_values("os:\n  name: RHEL  # ours\n  release: 8.4\nnodes: [a]\n", "d.yaml", {(OS_RELEASE, "a"): "rhel-9"})
