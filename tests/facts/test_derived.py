"""Derived facts cite their sources, and stated facts take precedence."""

import pytest

from supportable.facts.assembly import assemble
from supportable.facts.deployment import derive
from supportable.facts.derived import derivation_rules
from supportable.facts.fact import ABSENT, Absent, Known, Observation, Source, Unknown
from supportable.facts.fields import FIELDS


def deployment_with(*said):
    """Return a deployment from a file with these facts, one per line; node facts apply to the node `n`."""
    seen = [
        Observation(field, value, Source("a.yaml", line), "n" if FIELDS[field].listing else None)
        for line, (field, value) in enumerate(said, 1)
    ]
    return assemble("a", seen)


def fact(deployment, field):
    """The fact of the deployment, or of its only node."""
    return deployment.listing("nodes").items[0].fact(field) if FIELDS[field].listing else deployment.fact(field)


def value(deployment, field):
    """The value of a fact, `None` for an unknown one."""
    found = fact(deployment, field)
    return found.value if isinstance(found, Known) else ABSENT if isinstance(found, Absent) else None


@pytest.mark.parametrize(
    ("said", "follows"),
    [
        ([("nodes.virtual", False)], {"nodes.hypervisor": ABSENT, "nodes.cloud": ABSENT, "nodes.live_migration": False}),
        ([("nodes.hypervisor", ABSENT)], {"nodes.virtual": False}),
        ([("nodes.hypervisor", "proxmox-ve")], {"nodes.virtual": True, "nodes.cloud": None}),
        ([("nodes.cloud", "azure")], {"nodes.hypervisor": "hyper-v", "nodes.virtual": True}),
        ([("nodes.cloud", "aws"), ("nodes.virtual", False)], {"nodes.hypervisor": ABSENT, "nodes.cloud": "aws"}),
        ([("nodes.os.release", "windows-server-2012")], {"nodes.os.service_pack": 0}),
        ([("nodes.os.release", "windows-server-2008-r2")], {"nodes.os.service_pack": None}),
        ([("nodes.os.release", "rhel-9")], {"nodes.os.service_pack": None, "cluster.stack": None}),
        ([("nodes.os.release", "rhel-9"), ("cluster.service", "pacemaker")], {"cluster.stack": "corosync"}),
        ([("nodes.os.release", "rhel-6"), ("cluster.service", "pacemaker")], {"cluster.stack": None}),
        ([("workload.topology", "database-availability-group")], {"cluster.service": "mscs", "cluster.shared_storage": ABSENT}),
        ([("workload.product", "sql-server"), ("workload.release", "sql-server-2016")], {"workload.service_pack": None}),
        ([("workload.product", "sql-server"), ("workload.release", "sql-server-2022")], {"workload.service_pack": 0}),
        ([("cluster.quorum", "node-and-file-share-majority")], {"cluster.witness.kind": "file-share"}),
    ],
)
def test_facts_that_follow_by_definition_are_derived(said, follows):
    """For example, a physical machine has no hypervisor, and a release has no service pack if the vendor issues none."""
    deployment = deployment_with(*said)

    assert {field: value(deployment, field) for field in follows} == follows


def test_a_stated_fact_wins():
    """A derived fact never replaces a stated one."""
    deployment = deployment_with(("workload.topology", "database-availability-group"), ("cluster.service", "expresscluster"))

    assert deployment.fact("cluster.service") == Known("expresscluster", (Source("a.yaml", 2),))


def test_a_derived_fact_cites_its_source():
    """The source is the line of the fact that it follows from, with the reason."""
    found = fact(deployment_with(("nodes.virtual", False)), "nodes.hypervisor")

    assert found == Absent((Source("a.yaml", 1, "a physical machine has no hypervisor"),))


@pytest.mark.parametrize(
    ("first", "second", "told"),
    [
        (("nodes.virtual", False), ("nodes.hypervisor", "vmware"), "`virtual: false` in a.yaml:1; `hypervisor: vmware` in a.yaml:2"),
        (("nodes.virtual", True), ("nodes.hypervisor", ABSENT), "`virtual: true` in a.yaml:1; `hypervisor: none` in a.yaml:2"),
    ],
)
def test_a_hypervisor_under_a_physical_machine_is_a_contradiction(first, second, told):
    """Both facts become unknown, citing both locations, and nothing is derived from either."""
    deployment = deployment_with(first, second)

    for field, _ in (first, second):
        assert fact(deployment, field) == Unknown(f"sources disagree: {told}", (Source("a.yaml", 1), Source("a.yaml", 2)))
    assert value(deployment, "nodes.cloud") is None


def test_usual_values_are_not_derived():
    """Usual values are derived only for the answer, never for strict verdicts."""
    deployment = deployment_with(
        ("workload.product", "exchange-server"), ("workload.release", "2019"), ("cluster.service", "mscs"), ("nodes.virtual", True)
    )

    assert value(deployment, "workload.topology") is None
    answer = derive(deployment, for_answer=True)
    assert value(answer, "workload.topology") == "database-availability-group"
    assert value(answer, "nodes.workload_release") == "2019"


@pytest.mark.parametrize("rule", derivation_rules(), ids=lambda rule: f"{rule.field}: {rule.why}")
def test_each_rule_gives_a_value_of_its_field(rule):
    """Every derivation rule uses existing fields and values, and has a reason."""
    for name, values in ((rule.field, (rule.value,)), *((field, getattr(test, "values", ())) for field, test in rule.when)):
        named = [value for value in values if isinstance(value, str)]
        assert FIELDS[name].kind != "name" or set(named) <= set(FIELDS[name].values)
    assert rule.why


def test_a_product_does_not_contradict_the_hypervisor_it_is_built_on():
    """A guest sees KVM, and Proxmox VE is more specific. Two products, or Xen under it, remain a contradiction."""
    kvm, proxmox, xen = (("nodes.hypervisor", hypervisor) for hypervisor in ("kvm", "proxmox-ve", "xen"))

    assert value(deployment_with(kvm, proxmox), "nodes.hypervisor") == "proxmox-ve"
    assert value(deployment_with(kvm, kvm), "nodes.hypervisor") == "kvm"
    assert value(deployment_with(xen, proxmox), "nodes.hypervisor") is None


def test_broadcast_implies_its_transport():
    """Otherwise the default transport would be assumed, to which the rule on broadcast does not apply."""
    deployment = deployment_with(("nodes.os.release", "rhel-9"), ("cluster.broadcast_over_ipv6", True))

    assert value(derive(deployment, for_answer=True), "cluster.transport") == "udp"
