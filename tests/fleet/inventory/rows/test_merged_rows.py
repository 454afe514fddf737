"""Merging several rows of one deployment."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from arrow_tables import row_of
from strategies import deployments
from supportable.fleet.rows.merging import merge_rows
from supportable.fleet.rows.normal_form import deployment_of_row


@given(deployments())
def test_merging_a_row_with_itself_changes_nothing(deployment):
    """The result is the same deployment, without conflicts."""
    row = row_of(deployment)
    merged, disagreements = merge_rows([row, dict(row)])
    again, once = deployment_of_row(merged), deployment_of_row(row)

    assert disagreements == ()
    assert again.values == once.values
    for name, listing in once.listings.items():
        assert again.listing(name).items == listing.items and again.listing(name).complete == listing.complete


@pytest.mark.sampled(one_in=5)
@given(st.lists(deployments(), min_size=2, max_size=3))
def test_a_merged_row_has_only_uncontradicted_facts(parts):
    """Each merged fact comes from some row and conflicts with none; a list is complete only if it is complete in some row."""
    rows = [row_of(deployment) for deployment in parts]
    merged = deployment_of_row(merge_rows(rows)[0])

    for name, value in merged.values.items():
        row_values = [deployment.values[name] for deployment in map(deployment_of_row, rows) if name in deployment.values]
        assert value in row_values
        assert name.endswith("build") or set(map(repr, row_values)) == {repr(value)}
    for name, listing in merged.listings.items():
        row_listings = [deployment.listings[name] for deployment in map(deployment_of_row, rows) if name in deployment.listings]
        assert not listing.complete or any(source.complete for source in row_listings)
