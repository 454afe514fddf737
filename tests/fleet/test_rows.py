"""The normal form of a fleet."""

import pytest
from hypothesis import given, settings

from arrow_tables import row_of
from strategies import deployments, packs
from supportable.facts.fact import Unknown
from supportable.fleet.rows.normal_form import DOUBTS, deployment_of_row, deployment_with_doubts, unread_mark
from supportable.policy.engine.compile import compile_pack, listings_of

pytestmark = pytest.mark.quick


@pytest.mark.sampled(one_in=5)
@settings(max_examples=150)
@given(deployments(), packs())
def test_a_deployment_round_trips_through_a_row(deployment, pack):
    """It has the same values and outcomes afterwards, and unknown facts stay unknown."""
    again = deployment_of_row(row_of(deployment))
    run = compile_pack(pack).run

    assert again.values == deployment.values
    assert run(again.values, listings_of(again)) == run(deployment.values, listings_of(deployment))
    assert [name for name, fact in deployment.facts.items() if isinstance(fact, Unknown) and name in again.facts] == []


def test_an_unrecognised_cell_is_no_dispute_between_sources():
    """Only rows that differ are disputed."""
    marks = ["workload.product", unread_mark("workload.product", "Zorbledger"), "cluster.service"]

    deployment = deployment_with_doubts({"key": "a", DOUBTS: " ".join(marks)})

    assert deployment.fact("workload.product").sources and not deployment.fact("workload.product").disputed
    assert deployment.fact("cluster.service").disputed
