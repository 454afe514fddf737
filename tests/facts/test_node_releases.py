"""The application's release and those of its nodes are kept in step."""

import pytest

from supportable import Deployment, Known, deployment_from
from supportable.evidence.plain_values import with_answers
from supportable.facts import snapshot
from supportable.facts.deployment import derive
from supportable.facts.field_names import NODE_WORKLOAD_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.updating import derive_again, update_deployment

OLD, NEW = "postgresql-12", "postgresql-17"


def cluster(*releases: str | None, partial: bool = False) -> Deployment:
    nodes = [{"name": f"n{number}", "workload_release": release} for number, release in enumerate(releases)]
    return deployment_from({"nodes": {"partial": partial, "items": nodes}})


def releases_of(deployment: Deployment) -> list[object]:
    return [deployment.values.get(WORKLOAD_RELEASE), *(node.values.get(NODE_WORKLOAD_RELEASE) for node in deployment.nodes)]


def test_agreeing_nodes_give_the_release_and_its_product():
    """The release cites the nodes, and further facts follow from it."""
    deployment = cluster(OLD, OLD)

    assert (deployment.values[WORKLOAD_RELEASE], derive(deployment, for_answer=True).values[WORKLOAD_PRODUCT]) == (OLD, "postgresql")
    assert deployment.fact(WORKLOAD_RELEASE).sources


@pytest.mark.parametrize("second", [NEW, None])
def test_other_nodes_leave_the_release_unknown(second):
    """A node with another release, or with none, does not agree."""
    assert WORKLOAD_RELEASE not in derive(cluster(OLD, second), for_answer=True).values


def test_only_an_answer_takes_a_partial_list_for_all_nodes():
    """A node that is not listed may differ, so a strict verdict gets no release."""
    deployment = cluster(OLD, OLD, partial=True)

    assert WORKLOAD_RELEASE not in deployment.values
    assert derive(deployment, for_answer=True).values[WORKLOAD_RELEASE] == OLD


def test_the_release_takes_the_nodes_along():
    """Setting or removing it does the same on the nodes that name their own."""
    assert releases_of(cluster(OLD, NEW, None).with_facts({WORKLOAD_RELEASE: Known(NEW)})) == [NEW, NEW, NEW, None]
    assert releases_of(derive(cluster(OLD, OLD).without([WORKLOAD_RELEASE]))) == [None, None, None]


def test_the_derived_release_follows_the_nodes():
    """This also holds after the deployment was stored."""
    old = snapshot.restore_snapshot(snapshot.snapshot_of(cluster(OLD, OLD)))
    one_upgraded = old.with_facts({NODE_WORKLOAD_RELEASE: Known(NEW)}, on=["n0"])

    assert releases_of(derive_again(one_upgraded, newer=[NODE_WORKLOAD_RELEASE], before=old)) == [None, NEW, OLD]
    assert releases_of(update_deployment(old, cluster(NEW, NEW))) == [NEW, NEW, NEW]
    assert releases_of(with_answers(old, {NODE_WORKLOAD_RELEASE: NEW})) == [NEW, NEW, NEW]


def test_an_answer_does_not_hide_that_nodes_differ():
    """Only agreeing nodes take the release that the user answers."""
    assert releases_of(with_answers(cluster(OLD, OLD), {WORKLOAD_RELEASE: NEW})) == [NEW, NEW, NEW]
    assert releases_of(with_answers(cluster(OLD, NEW), {WORKLOAD_RELEASE: NEW})) == [NEW, OLD, NEW]
