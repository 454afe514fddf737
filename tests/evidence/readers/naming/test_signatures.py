"""The table of service names: only what a source names."""

import pytest

from supportable.evidence.readers.naming.cluster_services import SIGNATURES, cluster_product
from supportable.facts.fields import FIELDS


def test_every_signature_has_a_source_and_a_known_product():
    """Every name has a source, maps to a value of `cluster.service`, and is unique."""
    assert all(signature.source and signature.product in FIELDS["cluster.service"].values for signature in SIGNATURES)
    assert len({signature.service.casefold() for signature in SIGNATURES}) == len(SIGNATURES)


@pytest.mark.parametrize("service", ["ExtMirrSvc", "Double-Take", "Had", "cmcld", "W32Time", ""])
def test_what_no_source_names_is_not_recognised(service: str):
    """Replicators are no cluster services, and names known from memory only are not in the table."""
    assert cluster_product(service) is None
