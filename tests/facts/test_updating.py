"""Updating a deployment with newer evidence."""

from supportable import read_files
from supportable.evidence.plain_values import deployment_from
from supportable.facts.fact import Unknown
from supportable.facts.updating import update_deployment


def node(**facts):
    return deployment_from({"nodes": [{"name": "a", **facts}]})


def first(deployment):
    return dict(deployment.listing("nodes").items[0].values)


def test_new_facts_replace_old_ones_and_the_others_stay():
    """Facts that the new evidence does not mention are unchanged."""
    old = deployment_from({"cluster": {"service": "Pacemaker", "stonith": False}})

    found = update_deployment(old, deployment_from({"cluster": {"stonith": True}})).values

    assert (found["cluster.service"], found["cluster.fencing_enabled"]) == ("pacemaker", True)


def test_facts_that_depended_on_a_replaced_fact_are_dropped():
    """An old release's minor release and paid support, and the hypervisor of a node that is now physical, are dropped."""
    assert first(update_deployment(node(os="RHEL 8.10"), node(os="RHEL 9"))) == first(node(os="RHEL 9"))
    assert first(update_deployment(node(os="RHEL 9.4"), node(os="RHEL 9"))) == first(node(os="RHEL 9.4"))
    bought = node(os={"release": "Windows Server 2012 R2", "extended_support": "ESU"})
    assert first(update_deployment(bought, node(os="Windows Server 2016"))) == first(node(os="Windows Server 2016"))
    physical, other = node(virtual=False), node(hypervisor="VMware vSphere 8")
    assert (first(update_deployment(physical, other)), first(update_deployment(other, physical))) == (first(other), first(physical))


def test_a_disagreement_is_never_lost():
    """Sources that disagree leave a fact unknown, whether they are the old or the new evidence."""
    both = read_files({"a.yaml": b"cluster: {stonith: on}\n", "b.yaml": b"cluster: {stonith: off}\n"}).deployment

    for found in (update_deployment(deployment_from({"cluster": {"stonith": True}}), both), update_deployment(both, node(os="RHEL 9"))):
        assert isinstance(found.fact("cluster.fencing_enabled"), Unknown) and len(found.fact("cluster.fencing_enabled").sources) == 2


def test_only_a_complete_list_removes_nodes():
    """A complete new list replaces the nodes; an extra node in a partial list makes the merged list incomplete."""
    whole = update_deployment(node(), deployment_from({"nodes": [{"name": "b"}]})).listing("nodes")
    part = update_deployment(node(), deployment_from({"nodes": {"partial": True, "items": [{"name": "b", "os": "RHEL 9"}]}})).listing(
        "nodes"
    )

    assert [([item.name for item in listing.items], listing.complete) for listing in (whole, part)] == [(["b"], True), (["a", "b"], False)]
